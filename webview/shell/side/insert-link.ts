/** The link that inserts a scenario's diagram into the reader's study notes. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import type { Transport } from '../../store/host/transport';
import { isLesson } from '../../store/steps/lesson';
import type { Run } from '../../store/store';

export function insertLink(transport: Transport, run: Run): TemplateResult {
  const insert = (): void => transport.send({ type: 'hostCommand', command: 'insertRun' });
  const title = `Insert this diagram${isLesson(run) ? ', the takeaway' : ''} and your notes on this run`;
  return html`<button class="link insert-run" title=${title} @click=${insert}>Insert into ${run.info.kind === 'trace' ? 'a document' : 'study notes'}</button>`;
}
