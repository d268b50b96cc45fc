/**
 * <fl-note-card>: one note in full, with its author and its actions.
 *
 * Properties:
 * - `note`
 * - `named`: the reference for editing the note, unless it is read-only
 * - `isInDiagram`: the diagram shows the text, so the card refers to it, and has it only for screen readers
 * - `target`: the description of the note's target, for a card in a list. Such a card also offers *Delete*.
 *
 * Events: `write-note` {what, note, attaches}, `confirm-note` {note}, `go` {index}, `open-link` {href, base}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { bylineOf } from '../../../src/base/wording/byline';
import { truncatedLine } from '../../../src/base/wording/text';
import type { LikelyStep, PinnedNote } from '../../../src/rpc/messages';
import type { NamedNote } from '../../../src/rpc/named-note';
import { emit } from '../../ui/emit';
import { panelStyles } from '../../ui/styles/panel-styles';
import { noteStyles } from './note-styles';
import { describeNoteTarget, noteText } from './pinned-notes';

const LOST_LINE = 'Its line was deleted or changed, or cannot be told from an equal line.';

class NoteCard extends LitElement {
  static override properties = {
    note: { attribute: false },
    named: { attribute: false },
    isInDiagram: { attribute: false },
    target: {},
  };
  declare note: PinnedNote;
  declare named: NamedNote | undefined;
  declare isInDiagram: boolean | undefined;
  declare target: string | undefined;

  protected override render(): TemplateResult {
    const { note, named, target } = this;
    const author = truncatedLine(bylineOf(note) ?? '', 60);
    const action = (what: 'editNote' | 'deleteNote', label: string): TemplateResult =>
      html`<button class="see" @click=${() => emit(this, 'write-note', { what, note: named! })}>${label}</button>`;
    const parts = [
      ...(target === undefined ? [] : [this.#targetLink(target)]),
      ...[author, truncatedLine(note.date ?? '', 10)].filter((fact) => fact !== ''),
      ...(named === undefined ? [] : [action('editNote', 'Edit')]),
      ...(named === undefined || target === undefined ? [] : [action('deleteNote', 'Delete')]),
    ];
    return html`<div class=${note.isInNotesFile === true ? 'own' : ''} role="note">
      <div class="written ${this.isInDiagram === true ? 'unseen' : ''}" dir="auto">${noteText(note, this)}</div>
      ${note.writtenAt === undefined ? nothing : html`<p class="quiet facts">Written at “${truncatedLine(note.writtenAt, 200)}”</p>`}
      ${note.isDetached === true || note.likely !== undefined ? this.#detachment() : nothing}
      <p class="quiet facts">${parts.map((part, k) => html`${k === 0 ? nothing : ' · '}${part}`)}</p>
    </div>`;
  }

  #detachment(): TemplateResult {
    const { named } = this;
    const { likely } = this.note;
    const attach = (): void => emit(this, 'write-note', { what: 'editNote', note: named!, attaches: true });
    return html`<p class="quiet facts">${likely === undefined ? LOST_LINE : this.#proposal(likely)}
      ${named === undefined ? nothing : html`<button class="see" @click=${attach}>Attach Again</button>`}</p>`;
  }

  #proposal(likely: LikelyStep): TemplateResult {
    const { named } = this;
    const go = (): void => emit(this, 'go', { index: likely.event });
    const confirm = (): void => emit(this, 'confirm-note', { note: named! });
    const cause =
      this.note.isDetached === true ? 'The lines around this note have changed.' : 'This note does not store its line.';
    return html`${cause} It probably belongs to
      <button class="see" @click=${go}>${describeNoteTarget(likely)}</button>
      ${named === undefined ? nothing : html`· <button class="see" @click=${confirm}>Confirm</button> ·`}`;
  }

  #targetLink(target: string): TemplateResult | string {
    const { event } = this.note;
    return event < 0
      ? target
      : html`<button class="see" @click=${() => emit(this, 'go', { index: event })}>${target}</button>`;
  }

  static override styles = [
    panelStyles,
    noteStyles,
    css`
      :host {
        margin: 8px 12px;
        overflow-wrap: anywhere;
      }
      [role='note'] {
        padding: 2px 8px 0;
        border-inline-start: 3px solid var(--line);
      }
      [role='note'].own {
        border-color: var(--vscode-charts-purple, var(--vscode-focusBorder));
        background: var(--vscode-textBlockQuote-background);
      }
      .facts {
        font-size: 0.92em;
      }
      /* Screen readers get the text itself, so this reference has no alternative text. */
      .written.unseen ~ .facts:last-child::before {
        content: 'Note shown in the diagram' / '';
        display: block;
        font-style: italic;
      }
      .own .facts {
        color: inherit;
      }
    `,
  ];
}

if (!customElements.get('fl-note-card')) customElements.define('fl-note-card', NoteCard);
