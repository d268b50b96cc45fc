/** Unsigned notes of all members go into one file, `RUN.notes.md`, so they conflict in a merge. */
import { workspace } from 'vscode';
import type { Memento, Uri } from 'vscode';
import { folderKeyOf, publishHost } from '../../documents/ignored-files';
import { cleanAuthor } from '../../documents/note-author';
import { defaultFoldersOf } from '../../documents/notes-files';
import { isInRepository } from '../../documents/repository';
import type { Host } from '../../host';

/** Prefix of the key that records the warning for a workspace folder. */
const WARNED_KEY = 'faultline.warnedOfUnsignedNotes ';
const WARNING =
  'unsigned notes of two members conflict in Git. Type your name and save again. Without a name, the note stays unsigned';

/** Resolves to a warning for the first unsigned note in a repository, and to undefined for every other one. */
export async function unsignedNoteWarning(memory: Memento, run: Uri): Promise<string | undefined> {
  const folder = await unwarnedRepository(memory, run);
  if (folder === undefined) return undefined;
  await memory.update(warnedKeyOf(folder), true);
  return WARNING;
}

/** Resolves to Git's `user.name`, unless the user has already saved the form without a name in this repository. */
export async function proposedAuthor(host: Host, run: Uri): Promise<string | undefined> {
  const folder = await unwarnedRepository(host.memory, run);
  const name = folder && (await publishHost(host).git?.run(folderKeyOf(folder), ['config', '--get', 'user.name']));
  return cleanAuthor(name?.trim() ?? '') || undefined;
}

async function unwarnedRepository(memory: Memento, run: Uri): Promise<Uri | undefined> {
  const [folder] = defaultFoldersOf(run);
  if (folder === undefined || memory.get(warnedKeyOf(folder)) === true) return undefined;
  return (await isInRepository(folder)) ? folder : undefined;
}

function warnedKeyOf(folder: Uri): string {
  return WARNED_KEY + (workspace.getWorkspaceFolder(folder)?.uri ?? folder).toString();
}
