/** Edits a notes file. */
import { window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { parseNotesFile } from '../../../notes/user/notes-file';
import type { NotesFileEdit } from '../../../notes/user/edit-notes-file';
import type { ParsedNotesFile } from '../../../notes/user/notes-file';
import { editFile } from '../../documents/edit-file';
import { notesIndex } from '../../documents/notes-index';
import { nameOf, unsavedTextOf } from '../../files';
import { WriteError } from '../../write-file';

/** A new file starts with `initialText`. Resolves to the reason for a failure, or to undefined. */
export async function writeNotesFile(
  uri: Uri,
  plan: (file: ParsedNotesFile) => NotesFileEdit,
  initialText = '',
): Promise<string | undefined> {
  const problem = await editFile(uri, (text) => plan(parseNotesFile(text)), initialText)
    .catch(reasonOf)
    .finally(() => notesIndex().update(uri));
  if (problem === undefined && unsavedTextOf(uri) !== undefined) warnOfUnsavedNote(uri);
  return problem;
}

/** Faultline does not save the user's own edits unasked, so a note in such a file is only in the editor. */
export function warnOfUnsavedNote(uri: Uri): void {
  const action = 'Save File';
  const message = `The change to the note is not on disk yet, because ${nameOf(uri)} has unsaved edits.`;
  void window.showWarningMessage(message, action).then(async (choice) => {
    if (choice === action) await workspace.save(uri);
  });
}

export function reasonOf(error: unknown): string {
  if (error instanceof WriteError) return error.message;
  throw error;
}
