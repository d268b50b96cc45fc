/** The reader's notes as a section of a copied report. */
import { bylineOf } from '../../base/wording/byline';
import { lineClause } from '../../base/wording/note-location';
import type { PinnedNote } from '../../rpc/messages';
import type { Trace } from '../../trace/trace';
import { markdownText } from '../markdown/markdown-text';
import { captionOf, quotedNote } from './copied';

/** Returns '' if no note has a text. */
export function notesSection(trace: Trace, notes: readonly PinnedNote[]): string {
  const entries = notes
    .filter(({ text }) => text !== undefined)
    .map((note) => `\n${markdownText(locationOf(trace, note))}\n${quotedNote(signedText(note))}`);
  return entries.length === 0 ? '' : `\n**Notes**\n${entries.join('')}`;
}

function locationOf(trace: Trace, note: PinnedNote): string {
  const { event, lane, was, pin } = note;
  if (was !== undefined) return `Written ${was}, ${lineClause(note) ?? 'which does not occur in this trace'}`;
  if (lane !== undefined) return `Lane ${lane}`;
  return pin === undefined ? 'The whole trace' : captionOf(trace, event);
}

/** The author is a separate paragraph, because the note may end with a list or a code block. */
export function signedText(note: PinnedNote): string {
  const byline = bylineOf(note);
  return byline === undefined ? note.text! : `${note.text!}\n\n*— ${markdownText(byline)}*`;
}
