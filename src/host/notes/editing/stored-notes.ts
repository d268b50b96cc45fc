/**
 * Changes and deletes the notes of notes files. An identical note in several files is shown once, so each change goes
 * to all of them; otherwise the old text would reappear from a copy.
 */
import type { Uri } from 'vscode';
import { byOriginality, noteKey } from '../../../notes/user/identical-notes';
import { removeReaderNote, restoreReaderNote } from '../../../notes/user/edit-notes-file';
import type { NotesFileEdit } from '../../../notes/user/edit-notes-file';
import type { ParsedNotesFile, ReaderNote } from '../../../notes/user/notes-file';
import { inDateOrder, pinOf } from '../../../notes/user/pins';
import type { PinnedNote } from '../../../rpc/messages';
import { findNote } from '../../../rpc/named-note';
import type { NamedNote } from '../../../rpc/named-note';
import { applyEdit, editBetween } from '../../../scenario/edit/text-edit';
import { notesFilesOfAll } from '../../documents/notes-files';
import type { NotesFile } from '../../documents/notes-files';
import { NOT_CONFIRMED, mayChangeStoredNote } from './note-consent';
import type { NoteChange } from './note-consent';
import { offerUndo } from './note-undo';
import { ignoreIfPrivate } from '../../documents/private-folder';
import type { Host } from '../../host';
import { reasonOf, writeNotesFile } from './write-notes-file';
import { splitPart } from '../../../notes/user/part-heading';
import { parseNotesFile } from '../../../notes/user/notes-file';
import { uriAt } from '../../documents/notes-index';

export const NOTE_CHANGED = 'the note has changed in the meantime';

export type Plan = (file: ParsedNotesFile, index: number) => NotesFileEdit;
export type AppendPlan = (file: ParsedNotesFile) => NotesFileEdit;
/** Adds a note to a file on `run`. Resolves to the reason for a failure, or to undefined. */
type Append = (run: Uri, plan: AppendPlan) => Promise<string | undefined>;

interface StoredNote {
  readonly file: NotesFile;
  readonly note: ReaderNote;
}

interface EditedFile {
  readonly uri: Uri;
  readonly before: ParsedNotesFile;
  readonly index: number;
  readonly textAfter: string;
}

interface Outcome {
  readonly edited: readonly EditedFile[];
  readonly problem?: string;
}

/** Resolves to the reason for a failure, or to undefined. */
export async function changeStoredNote(
  host: Host,
  runs: readonly Uri[],
  named: NamedNote,
  plan: Plan,
): Promise<string | undefined> {
  const file = await fileOfStoredNote(runs, named);
  const exposure = file && (await ignoreIfPrivate(host, file.uri).then(() => undefined, reasonOf));
  return exposure ?? (await editNote(runs, named, 'Change', plan)).problem;
}

/** Resolves to the reason for a failure, or to undefined. */
export async function deleteStoredNote(runs: readonly Uri[], named: NamedNote): Promise<string | undefined> {
  const { edited, problem } = await editNote(runs, named, 'Delete', removeReaderNote);
  if (edited.length > 0) offerUndo(() => restoreAll(edited));
  return problem;
}

/**
 * Changes a note, and moves it to the file that `append` writes. The changed text never reaches its former files.
 * Resolves to the reason for a failure, or to undefined.
 */
export async function moveStoredNote(
  runs: readonly Uri[],
  named: NamedNote,
  plan: Plan,
  append: Append,
): Promise<string | undefined> {
  const copy = async ({ file, note }: StoredNote): Promise<string | undefined> => {
    const before = parseNotesFile(file.source);
    const index = file.storedNotes.findIndex(({ span, bodySpan }) => span === note.span && bodySpan === note.bodySpan);
    const change = plan(before, index);
    if (!change.ok) return change.message;
    const changed = parseNotesFile(applyEdit(before.source, change.edit));
    return append(uriAt(file.runs[0]!), (target) => restoreReaderNote(target, changed, index));
  };
  return (await editNote(runs, named, 'Change', removeReaderNote, copy)).problem;
}

export async function fileOfStoredNote(runs: readonly Uri[], named: NamedNote): Promise<NotesFile | undefined> {
  return findStored(await notesFilesOfAll(runs), named)?.file;
}

function findStored(files: readonly NotesFile[], named: NamedNote): StoredNote | undefined {
  // Equal texts are told apart by their position, so the order must be that of the view.
  const shown = inDateOrder(
    files.flatMap((file) => file.notes.map((note) => ({ ...identityOf(note), date: note.date, file, note }))),
  );
  return shown[findNote(shown, named)];
}

/** `prepare` runs before the first edit, and can refuse it with a reason. */
async function editNote(
  runs: readonly Uri[],
  named: NamedNote,
  change: NoteChange,
  plan: Plan,
  prepare?: (found: StoredNote) => Promise<string | undefined>,
): Promise<Outcome> {
  const files = await notesFilesOfAll(runs);
  const found = findStored(files, named);
  if (found === undefined) return { edited: [], problem: NOTE_CHANGED };

  const key = noteKey(found.note);
  const occurrence = found.file.storedNotes.filter((note) => noteKey(note) === key).indexOf(found.note);
  const holders = files.filter(({ storedNotes }) => indicesOf(storedNotes, key).length > occurrence);
  holders.sort((a, b) => byOriginality(a.address, b.address));
  if (!(await mayChangeStoredNote(change, holders, found.note))) return { edited: [], problem: NOT_CONFIRMED };
  const refusal = await prepare?.(found);
  if (refusal !== undefined) return { edited: [], problem: refusal };

  const edited: EditedFile[] = [];
  for (const { uri } of holders) {
    let planned: EditedFile | undefined;
    const problem = await writeNotesFile(uri, (before) => {
      const index = indicesOf(before.notes, key)[occurrence];
      if (index === undefined) return { ok: false, message: NOTE_CHANGED };
      const result = plan(before, index);
      if (result.ok) planned = { uri, before, index, textAfter: applyEdit(before.source, result.edit) };
      return result;
    });
    if (problem === undefined) edited.push(planned!);
    else if (edited.length === 0 && prepare === undefined) return { edited, problem };
    // A symbolic link to an edited file already has the change.
    else if (problem !== NOTE_CHANGED || edited.length === 0)
      return { edited, problem: `a copy still has the old note, because ${problem}` };
  }
  return { edited };
}

async function restoreAll(edited: readonly EditedFile[]): Promise<string | undefined> {
  for (const file of edited) {
    const problem = await writeNotesFile(file.uri, (current) => restoration(current, file), file.textAfter);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** An unchanged file gets its previous text. After other changes, the note is appended unless it is back already. */
function restoration(current: ParsedNotesFile, { before, index, textAfter }: EditedFile): NotesFileEdit {
  const { source } = current;
  if (source === textAfter) return { ok: true, edit: editBetween(source, before.source) };
  const key = noteKey(before.notes[index]!);
  const isBack = indicesOf(current.notes, key).length >= indicesOf(before.notes, key).length;
  return isBack ? { ok: false, message: 'its file already has it again' } : restoreReaderNote(current, before, index);
}

function indicesOf(notes: readonly ReaderNote[], key: string): number[] {
  return notes.flatMap((note, index) => (noteKey(note) === key ? index : []));
}

function identityOf({ text, place, heading }: ReaderNote): Pick<PinnedNote, 'text' | 'pin' | 'part' | 'isInNotesFile'> {
  const { part } = splitPart(heading);
  return {
    text,
    ...(part !== undefined && { part }),
    ...(place === undefined ? { pin: heading } : pinOf(place)),
    isInNotesFile: true,
  };
}
