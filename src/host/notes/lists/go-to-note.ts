/** Goes to the step of a note in an open diagram. */
import type { Uri } from 'vscode';
import type { NoteLocation } from '../../../notes/user/location-heading';
import { find } from '../../../trace/match';
import { viewOfPart } from '../../documents/open-run';
import { pinnedReaderNotes } from '../../documents/pinned-reader-notes';
import type { Host } from '../../host';

interface NoteIdentity {
  readonly part: string | undefined;
  readonly pin: string | undefined;
  readonly text: string;
}

/** `at` locates a note that no notes file has. A note without an event in the run is shown in the list of notes. */
export async function goToNote(
  host: Host,
  run: Uri,
  { part, pin, text }: NoteIdentity,
  at?: NoteLocation['at'],
): Promise<void> {
  const view = await viewOfPart(host, run, part);
  if (view?.feed.run === undefined) return;
  const { trace, notes } = view.feed.run;
  const pinned = (await pinnedReaderNotes(run, trace, notes)).find(
    (note) => note.text === text && note.pin === pin && note.part === part,
  );
  const event = pinned?.event ?? (at ? find(trace, at) : -1);
  view.send(event < 0 ? { type: 'command', command: 'showNotes' } : { type: 'goTo', event });
}
