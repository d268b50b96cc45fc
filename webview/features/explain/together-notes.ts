/** In the *Notes* tab of a request: the notes on the diagrams that show it with other requests. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import { tracesOfReference } from '../../../src/trace/file-parts';
import type { TogetherNote } from '../../../src/trace/file-parts';
import type { Transport } from '../../store/host/transport';
import type { Run } from '../../store/store';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';

const MAX_TEXT_CHARS = 300;

export function togetherNoteList({ togetherNotes }: Run, transport: Transport): TemplateResult | typeof nothing {
  if (togetherNotes === undefined) return nothing;
  const show = (note: TogetherNote): void => {
    // The next run replaces the clicked button.
    focusDiagram();
    transport.send({ type: 'showTogetherNote', note });
  };
  const item = (note: TogetherNote): TemplateResult =>
    html`<li><p dir="auto">${truncatedLine(note.text, MAX_TEXT_CHARS)}</p>
      <button class="link" @click=${() => show(note)}>Draw ${tracesOfReference(note.part).length} requests together</button></li>`;
  return html`<section class="variants" aria-labelledby="together-notes-title">
    <h2 id="together-notes-title">Notes on several requests</h2><ul role="list">${togetherNotes.map(item)}</ul>
  </section>`;
}
