/** Pins the notes of a run's side file to the events of its trace, for exports. */
import type { Uri } from 'vscode';
import type { PinnedNote } from '../../rpc/messages';
import type { Trace } from '../../trace/trace';
import { latestTextOf, readSide } from './side-notes';

export async function pinnedSideNotes(uri: Uri, trace: Trace): Promise<PinnedNote[]> {
  const side = await readSide(uri, latestTextOf);
  if (side === undefined) return [];
  const { pinSideNote } = await import('../../notes/own/pins');
  return side.file.notes.map((note) => pinSideNote(note, trace));
}
