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
import { applyEdit, minimizeEdit } from '../../../scenario/edit/text-edit';
import { notesFilesOfAll } from '../../documents/notes-files';
import type { NotesFile } from '../../documents/notes-files';
import { NOT_CONFIRMED, mayChangeStoredNote } from './note-consent';
import type { NoteChange } from './note-consent';
import { offerUndo } from './note-undo';
import { writeNotesFile } from './write-notes-file';
import { splitPart } from '../../../notes/user/part-heading';

export const NOTE_CHANGED = 'the note has changed in the meantime';

type Plan = (file: ParsedNotesFile, index: number) => NotesFileEdit;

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
  runs: readonly Uri[],
  named: NamedNote,
  plan: Plan,
): Promise<string | undefined> {
  return (await editNote(runs, named, 'Change', plan)).problem;
}

/** Resolves to the reason for a failure, or to undefined. */
export async function deleteStoredNote(runs: readonly Uri[], named: NamedNote): Promise<string | undefined> {
  const { edited, problem } = await editNote(runs, named, 'Delete', removeReaderNote);
  if (edited.length > 0) offerUndo(() => restoreAll(edited));
  return problem;
}

export async function fileOfStoredNote(runs: readonly Uri[], named: NamedNote): Promise<Uri | undefined> {
  return findStored(await notesFilesOfAll(runs), named)?.file.uri;
}

function findStored(files: readonly NotesFile[], named: NamedNote): { file: NotesFile; note: ReaderNote } | undefined {
  // Equal texts are told apart by their position, so the order must be that of the view.
  const shown = inDateOrder(
    files.flatMap((file) => file.notes.map((note) => ({ ...identityOf(note), date: note.date, file, note }))),
  );
  return shown[findNote(shown, named)];
}

async function editNote(runs: readonly Uri[], named: NamedNote, change: NoteChange, plan: Plan): Promise<Outcome> {
  const files = await notesFilesOfAll(runs);
  const found = findStored(files, named);
  if (found === undefined) return { edited: [], problem: NOTE_CHANGED };

  const key = noteKey(found.note);
  const occurrence = found.file.storedNotes.filter((note) => noteKey(note) === key).indexOf(found.note);
  const holders = files.filter(({ storedNotes }) => indicesOf(storedNotes, key).length > occurrence);
  holders.sort((a, b) => byOriginality(a.address, b.address));
  if (!(await mayChangeStoredNote(change, holders, found.note))) return { edited: [], problem: NOT_CONFIRMED };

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
    else if (edited.length === 0) return { edited, problem };
    // A symbolic link to an edited file already has the change.
    else if (problem !== NOTE_CHANGED) return { edited, problem: `a copy still has the old note, because ${problem}` };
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
  if (source === textAfter)
    return { ok: true, edit: minimizeEdit(source, { start: 0, end: source.length, text: before.source }) };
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
