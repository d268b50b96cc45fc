/** Unsigned notes of all members go into one file, `RUN.notes.md`, so they conflict in a merge. */
import { workspace } from 'vscode';
import type { Memento, Uri } from 'vscode';
import { defaultFoldersOf } from '../../documents/notes-files';
import { isInRepository } from '../../documents/repository';

/** Prefix of the key that records the warning for a workspace folder. */
const WARNED_KEY = 'faultline.warnedOfUnsignedNotes ';
const WARNING =
  'unsigned notes of two members conflict in Git. Type your name as the author, or save again to leave the note unsigned';

/** Resolves to a warning for the first unsigned note in a repository, and to undefined for every other one. */
export async function unsignedNoteWarning(memory: Memento, run: Uri): Promise<string | undefined> {
  const [folder] = defaultFoldersOf(run);
  if (folder === undefined) return undefined;
  const key = WARNED_KEY + (workspace.getWorkspaceFolder(folder)?.uri ?? folder).toString();
  if (memory.get(key) === true || !(await isInRepository(folder))) return undefined;
  await memory.update(key, true);
  return WARNING;
}
