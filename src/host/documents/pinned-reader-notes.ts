/** Pins the notes of a run's notes files to the events of its trace. */
import type { Uri } from 'vscode';
import { pinReaderNotes } from '../../workspace/runs/reader-notes';
import type { PinnedNote } from '../../rpc/messages';
import type { Trace } from '../../trace/trace';
import { notesFilesOf } from './notes-files';
import { withPrivateMarks } from './private-notes';

/** `runNotes` are the notes of the scenario, on which its captions depend. */
export async function pinnedReaderNotes(
  uri: Uri,
  trace: Trace,
  runNotes: readonly PinnedNote[] = [],
): Promise<PinnedNote[]> {
  const files = await withPrivateMarks(await notesFilesOf(uri));
  const notes = files.flatMap((file) => file.notes);
  return pinReaderNotes(notes, trace, runNotes);
}
