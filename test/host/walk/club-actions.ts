/** The actions of the walk in a shared repository: two members, moved notes files, merges and other tools. */
import { posix } from 'node:path';
import { expect } from 'vitest';
import { nameNote } from '../../../src/rpc/named-note';
import { Uri } from './fake/values';
import { FOLDER } from './fake/window';
import { COPY_FOLDERS, GIT_HEAD, MEMBERS } from './reader';
import type { Action, Asked, Note, Reader } from './reader';
import { TOOL_ACTIONS } from './tool-actions';

const AUTHORS = ['', 'Anna', 'Борис', '../a:b'];
const NOTES_FOLDERS = [`${FOLDER}/ch8`, `${FOLDER}/club/week 1`];
const NOTES_FILE = /\.notes\.md$/;
const WRITES: Asked = { writes: NOTES_FILE, isByTool: true };

const originalsOf = ({ notesFiles }: Reader): Uri[] =>
  notesFiles.filter(({ path }) => !COPY_FOLDERS.some((folder) => path.startsWith(`${folder}/`)));
const canMove = (reader: Reader): boolean => reader.window.options.hasFolder && originalsOf(reader).length > 0;
const notesOf = (reader: Reader): Note[] => (reader.page && reader.notes.get(reader.notesPath)) ?? [];
const othersNotes = (reader: Reader): Note[] => notesOf(reader).filter(({ author }) => author !== reader.lastAuthor);

/** Some moves also give the file a name of the reader's choice. */
function moveNotes(move: (reader: Reader, oldUri: Uri, newUri: Uri) => unknown): Action {
  const run: Action['run'] = (reader, choice) => {
    const originals = originalsOf(reader);
    const oldUri = originals[choice % originals.length]!;
    const folder = NOTES_FOLDERS[choice % 2]!;
    const path = `${folder}/${posix.basename(oldUri.path)}`;
    const isRenamed = choice % 5 === 4 || reader.window.disk.files.has(path);
    const newUri = Uri.file(isRenamed ? `${folder}/${reader.unique('mine')}.notes.md` : path);
    return reader.act(WRITES, () => move(reader, oldUri, newUri));
  };
  return { weight: 2, applies: canMove, run };
}

/** Returns the notes of the active run that are in one file only, which is therefore a file of that run. */
function uncopiedNotes(reader: Reader): { note: Note; uri: Uri }[] {
  return notesOf(reader).flatMap((note) => {
    const files = reader.notesFiles.filter((uri) => reader.window.disk.read(uri).includes(note.text));
    return files.length === 1 ? { note, uri: files[0]! } : [];
  });
}

/** Another member has annotated the same step: in their own file, or in the same file with both changes kept. */
function merge(reader: Reader, choice: number): Promise<void> {
  const { disk } = reader.window;
  const notes = uncopiedNotes(reader);
  const { note, uri } = notes[choice % notes.length]!;
  const [author, text, source] = [reader.unique('member'), `${reader.unique('Merged')}.`, disk.read(uri)];
  const theirs = `*— ${author}, 2026-11-23*\n\n${text}`;
  const lines = source.slice(0, source.indexOf(note.text)).split('\n');
  const ownFile = `${lines[0]}\n\n${lines.findLast((line) => line.startsWith('## '))}\n\n${theirs}\n`;
  const pull = (): void =>
    choice % 2 === 0
      ? disk.write(Uri.file(uri.path.replace(/notes\.md$/, `${author}.notes.md`)), ownFile)
      : disk.write(uri, source.replace(note.text, `${note.text}\n${theirs}`));
  return reader.act(WRITES, pull, () => reader.notes.get(reader.notesPath)!.push({ ...note, text, author }));
}

function requestDeletion({ page }: Reader, { text }: Note): void {
  const index = page!.notes.findIndex((each) => each.text === text);
  page!.send({ type: 'note', what: 'deleteNote', run: page!.run, note: nameNote(page!.notes, index) });
}

/** The user answers the question with Cancel, so no file changes. */
async function cancelDeletion(reader: Reader, choice: number): Promise<void> {
  const notes = othersNotes(reader);
  reader.window.confirms = false;
  await reader.act({}, () => requestDeletion(reader, notes[choice % notes.length]!));
  reader.window.confirms = true;
  expect(reader.window.questions, 'questions').toHaveLength(1);
}

/** Sometimes a formatter changes the file before the user selects Undo. */
async function deleteAndUndo(reader: Reader, choice: number): Promise<void> {
  const [{ window }, notes] = [reader, notesOf(reader)];
  const note = notes[choice % notes.length]!;
  const before = new Map(window.disk.files);
  window.offers = [];
  await reader.act(
    { writes: NOTES_FILE },
    () => requestDeletion(reader, note),
    () => void notes.splice(notes.indexOf(note), 1),
  );
  if (note.author === reader.lastAuthor && note.author !== '') expect(window.questions, 'questions').toEqual([]);
  expect(window.offers.map(({ action }) => action)).toEqual(['Undo']);
  const isFormatted = choice % 3 === 2;
  if (isFormatted) await TOOL_ACTIONS.format.run(reader, choice);
  await reader.act(WRITES, window.offers[0]!.select, () => void notes.push(note));
  if (!isFormatted) expect(window.disk.files, 'the files after Undo').toEqual(before);
}

/** An unsaved document, which a failed save also leaves, has priority over its file. So the user saves before using Git. */
function afterSaving(action: Action): Action {
  const run: Action['run'] = async (reader, choice) => {
    const documents = reader.notesFiles.flatMap((uri) => reader.window.documents.find(uri) ?? []);
    await reader.act({ isByTool: true }, () => Promise.all(documents.map((document) => document.save())));
    await action.run(reader, choice);
  };
  return { ...action, run };
}

/**
 * Each note of each author is in the presentation of its run's original. The export has the same pages as *Present*.
 * An original with a what-if is skipped, because its presentation shows only that what-if.
 */
export async function presentOriginals(reader: Reader): Promise<void> {
  const { window, originals } = reader;
  if (!window.options.hasFolder) return;
  const rootOf = (path: string): string => (originals.has(path) ? rootOf(originals.get(path)!) : path);
  const annotated = [...reader.notes].filter(([, notes]) => notes.length > 0);
  const target = Uri.file(`${FOLDER}/page.html`);
  for (const root of new Set(annotated.map(([path]) => rootOf(path)))) {
    if (reader.whatIfs.has(root)) continue;
    const uri = root.startsWith(`${FOLDER}/`) ? Uri.file(root) : new Uri('faultline', root);
    await reader.act({ writes: /\.html$/ }, () => window.execute('faultline.exportPlayer', { uri, target }));
    const html = window.disk.read(target);
    const notes = annotated.flatMap(([path, own]) => (rootOf(path) === root ? own : []));
    const missing = notes.filter(({ text, author }) => !html.includes(text) || !html.includes(author));
    expect(missing, `notes that the presentation of ${root} lacks`).toEqual([]);
  }
}

export const CLUB_ACTIONS = {
  present: { weight: 2, applies: ({ notes }) => notes.size > 0, run: presentOriginals },
  // The buttons of an open what-if follow only at its next change.
  gitInit: {
    weight: 1,
    applies: ({ window, whatIfs }) => window.options.hasFolder && whatIfs.size === 0,
    run: async ({ window }) => void window.disk.files.set(GIT_HEAD, ''),
  },
  author: {
    weight: 4,
    applies: () => true,
    run: async (reader, choice) => void (reader.author = AUTHORS[choice % AUTHORS.length]!),
  },
  otherMember: {
    weight: 5,
    applies: () => true,
    run: async (reader) => reader.become(MEMBERS.find((member) => member !== reader.lastAuthor)!),
  },
  cancelDeletion: { weight: 2, applies: (reader) => othersNotes(reader).length > 0, run: cancelDeletion },
  deleteAndUndo: afterSaving({ weight: 2, applies: (reader) => notesOf(reader).length > 0, run: deleteAndUndo }),
  format: afterSaving(TOOL_ACTIONS.format),
  byteOrderMark: afterSaving(TOOL_ACTIONS.byteOrderMark),
  copyFolder: afterSaving(TOOL_ACTIONS.copyFolder),
  skippedCopy: afterSaving(TOOL_ACTIONS.skippedCopy),
  moveNotes: moveNotes(({ window }, oldUri, newUri) => window.rename({ oldUri, newUri })),
  gitMove: afterSaving(
    moveNotes(({ window: { disk } }, oldUri, newUri) => {
      disk.write(newUri, disk.read(oldUri));
      disk.delete(oldUri);
    }),
  ),
  merge: afterSaving({ weight: 4, applies: (reader) => uncopiedNotes(reader).length > 0, run: merge }),
} satisfies Record<string, Action>;
