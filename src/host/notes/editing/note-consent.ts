/** Asks before a note or a file of another author is changed. */
import { window } from 'vscode';
import { isNamedFor, isSameAuthor } from '../../../notes/user/notes-name';
import type { ReaderNote } from '../../../notes/user/notes-file';
import type { NotesFile } from '../../documents/notes-files';
import { authorOf } from '../../documents/notes-target';
import { nameOf } from '../../files';
import { configuredAuthor } from '../../documents/note-author';

export type NoteChange = 'Change' | 'Delete';

export const NOT_CONFIRMED = 'the change to another author’s note was not confirmed';

/** Resolves to whether a note may be changed in all `files` that have it. A copy can be in another author's file. */
export async function mayChangeStoredNote(
  change: NoteChange,
  files: readonly NotesFile[],
  note: ReaderNote,
): Promise<boolean> {
  const subject = files.map((file) => subjectToConfirm(file, note)).find((each) => each !== undefined);
  const names = new Set(files.map(({ uri }) => nameOf(uri)));
  return subject === undefined || confirm(change, subject, [...names].join(' and '));
}

/** Returns the words for the question, or undefined if both the note and the file are the user's. */
function subjectToConfirm(file: NotesFile, note: ReaderNote): string | undefined {
  const user = configuredAuthor();
  const fileAuthor = isNamedFor(file.uri.path, file.runs[0]!, user) ? user : (authorOf(file) ?? '');
  const author = note.author ?? fileAuthor;
  if (!isSameAuthor(author, user)) return author === '' ? 'an unsigned note' : `${author}’s note`;
  const isOthersFile = fileAuthor !== '' && !isSameAuthor(fileAuthor, user);
  return isOthersFile ? `your note in ${fileAuthor}’s file` : undefined;
}

/** Resolves to whether a note under `notes:` may be changed. An unsigned one is a part of the scenario. */
export async function mayChangeScenarioNote(change: NoteChange, fileName: string, author = ''): Promise<boolean> {
  return author === '' || isSameAuthor(author, configuredAuthor()) || confirm(change, `${author}’s note`, fileName);
}

async function confirm(change: NoteChange, subject: string, fileName: string): Promise<boolean> {
  const detail = `This edits ${fileName}. If another member edits that file too, Git can report a merge conflict.`;
  return (await window.showWarningMessage(`${change} ${subject}?`, { modal: true, detail }, change)) === change;
}
