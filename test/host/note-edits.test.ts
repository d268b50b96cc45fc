// @module-tag slow
/** Notes on one of several diagrams, and inserted remarks, with the real extension in a fake window. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { nameNote } from '../../src/rpc/named-note';
import { legacyBytes, legacyText } from '../legacy-bytes';
import { section } from '../notes/user/several-diagrams';
import type { TextDocument } from './walk/fake/documents';
import { fromStored, toStored } from './walk/fake/encodings';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { TabInputCustom, Uri } from './walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from './walk/fake/window';
import { REPLY_LOST } from './walk/reader';

const NOTES = '# DDIA, chapter 8\n\n- A **lost reply** makes the client retry its request.\n- Магазин списал деньги.\n';
const SECRET = 'Клиент Acme → paid twice in May.';
const QUESTION = 'Insert this note too?';
const OWN_FILE = 'reply-lost.anna.notes.md';

let extension: Extension;
let window: FakeWindow;
beforeAll(async () => void (extension = await loadExtension()));

const uriOf = (name: string): Uri => Uri.file(`${FOLDER}/${name}`);
const run = (command: string, argument?: unknown) => settled(window.execute(`faultline.${command}`, argument));
const edit = (document: TextDocument, from: string | RegExp, to: string) =>
  settled(window.documents.edit(document, document.text.replace(from, to)));

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

/** Opens a window, and a file of the given kind. */
async function openFile(name: string, text: string, kind = 'plain'): Promise<TextDocument> {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  window.settings.set('notes.author', 'Anna');
  const uri = uriOf(kind === 'ignored' ? `private/${name}` : name);
  const saved = kind === 'CRLF' ? text.replaceAll('\n', '\r\n') : text;
  if (kind === 'Windows-1251') window.documents.defaultEncoding = 'windows1251';
  window.disk.files.set(uriOf('.git/HEAD').path, '');
  window.disk.files.set(uriOf('.gitignore').path, 'private/\n');
  window.disk.files.set(uri.path, kind === 'Windows-1251' ? toStored(legacyBytes(saved)) : saved);
  const document = Object.assign(await settled(window.documents.open(uri)), { languageId: 'markdown' });
  if (kind === 'unsaved') await edit(document, /$/, '\nTyped\n');
  return document;
}

/** Adds a note if there is a text, and inserts the lesson. Resolves to the questions. */
async function insert(text?: string, event = 3): Promise<string[]> {
  await settled(window.execute('vscode.open', REPLY_LOST));
  if (text !== undefined) await run('addNote', { event, text });
  await run('insertRun');
  return window.questions.splice(0);
}

describe.each(['CRLF', 'Windows-1251', 'unsaved', 'ignored'])('in a file that is %s', (kind) => {
  test('equal notes on two diagrams are added, changed and deleted separately', async () => {
    const title = `# [Run](${kind === 'ignored' ? '../' : ''}two.mmd)\n\n## Lane store\n\n*— Anna*\n\nСтарая заметка\n`;
    const document = await openFile('two.mmd.anna.notes.md', title, kind);
    const [before, file] = [document.text, uriOf('two.mmd')];
    await settled(window.disk.write(file, section('Пауза', 'ok') + section('Токен', 'no')));
    await settled(window.execute('vscode.openWith', file, RECORDING));
    const page = window.tabs.tabs[0]!.panel!.page!;
    const textsIn = async (execution: number) => {
      await settled(page.send({ type: 'showExecution', execution }));
      return page.notes.slice(1).map(({ text }) => text);
    };
    for (const execution of [1, 2]) {
      expect(await textsIn(execution)).toEqual([]);
      await run('addNote', { event: 0, text: 'Why?' });
    }
    await run('editNote', { note: nameNote(page.notes, 1), text: 'Почему?' });
    expect([await textsIn(2), await textsIn(1)]).toEqual([['Почему?'], ['Why?']]);
    expect(page.notes[1]).not.toHaveProperty('writtenAt');
    await run('deleteNote', { note: nameNote(page.notes, 1) });

    const stored = window.disk.read(document.uri);
    const saved = kind === 'Windows-1251' ? legacyText(fromStored(stored)) : stored;
    const after = kind === 'unsaved' ? document.text : saved;
    expect(after.slice(0, before.length)).toBe(before);
    expect(new Set(after.match(/\r?\n/g)).size).toBe(1);
    const [, where] = /## (.*\(in diagram “Токен”.*) <!--/.exec(after)!;
    await run('openOwnNote', { run: file, place: {}, where, text: 'Почему?' });
    expect(page.notes.slice(1)).toMatchObject([{ text: 'Почему?', event: 0 }]);
    expect(window.alerts.filter((text) => !text.includes('has unsaved edits'))).toEqual([]);
  });

  test('an edited remark returns only on request, and a private one that stays is reported', async () => {
    const document = await openFile('ddia.md', NOTES, kind);
    await run('addStudyNotes', document.uri);
    expect([await insert(SECRET), await insert()]).toEqual([[], []]);
    await edit(document, 'Acme ', '');
    const edited = document.text;
    // Another computer has no record of the insertion.
    expect([await insert(), document.text]).toEqual([[QUESTION], edited]);
    window.pickedButton = 1;
    await insert();
    const both = document.text;
    expect(both.match(/Acme|paid twice/g)).toEqual(['paid twice', 'Acme', 'paid twice']);
    expect(new Set(both.match(/\r?\n/g)).size).toBe(1);

    if (kind !== 'unsaved') await settled(document.save());
    Object.assign(window, { confirms: false, questions: [] });
    await settled(window.rename({ oldUri: uriOf(OWN_FILE), newUri: uriOf(`private/${OWN_FILE}`) }));
    const warning = expect.stringContaining('ddia.md has inserted notes that match private notes, at lines 9, 12.');
    expect(window.questions).toEqual(kind === 'ignored' ? [] : ['Also remove 2 inserted notes from ddia.md?']);
    await run('present', document.uri);
    expect([window.alerts, document.text]).toEqual([[warning], both]);
  });
});

test.each(['', 'title Write\n'])('a note on a Markdown diagram appears, and follows a rename (%j)', async (title) => {
  const text = (section('Pay', 'ok') + section('Refund', 'no')).replaceAll('sequenceDiagram\n', `$&${title}`);
  const { uri } = await openFile('flows.md', text);
  await settled(window.execute('vscode.openWith', uri, RECORDING));
  const page = window.tabs.tabs[0]!.panel!.page!;
  await run('addNote', { event: 0, text: 'Why?' });
  expect(page.notes).toMatchObject([{ text: 'Why?', event: 0 }]);
  await settled(page.send({ type: 'showExecution', execution: 2 }));
  expect(page.notes).toEqual([]);
  await settled(window.rename({ oldUri: uri, newUri: uriOf('shop.md') }));
  expect(window.disk.read(uriOf('shop.md.anna.notes.md'))).toContain('# Notes on [shop.md](shop.md)');
});

test.each([
  ['Lost reply: does a "retry" charge twice? ', 'Lost reply: does a "retry" charge twice?'],
  ['lost reply', 'Request and reply: what happens?'],
])('a new scenario for the query %j has the title %j', async (query, title) => {
  await openFile('ddia.md', NOTES);
  window.query = query;
  const uri = (await run('newScenario')) as Uri;
  expect(window.disk.read(uri)).toContain(`title: ${JSON.stringify(title)}`);
});

test.each(['Remark by Anna', 'Remark by Anna (step 1, before note 1, “alice sets “orders” to 1”)'])(
  'the old label %s is skipped, and needs a question once it is edited',
  async (label) => {
    const document = await openFile('ddia.md', NOTES);
    await insert(SECRET);
    await edit(document, /A · Anna(.*)\n.*<!--.*/, `${label}$1`);
    const old = document.text;
    expect([await insert(), document.text]).toEqual([[], old]);
    await edit(document, 'Acme', 'X');
    expect(await insert()).toEqual([QUESTION]);
  },
);

test('the same text at another step needs no question, and neither does a deleted remark', async () => {
  const document = await openFile('ddia.md', NOTES);
  expect([await insert('Why?', 14), await insert('Why?', 3)]).toEqual([[], []]);
  expect(new Set(document.text.match(/[A-Z] · /g)).size).toBe(2);
  await edit(document, /.*Why\?\n.*\n/, '');
  expect(await insert()).toEqual([]);
  expect(document.text.match(/Why\?/g)).toHaveLength(2);
});

test('two insertions are separate paragraphs after a merge that keeps both, and are presented once', async () => {
  const document = await openFile('ddia.md', NOTES);
  const folder = mkdtempSync(join(tmpdir(), 'faultline-merge-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'base'), NOTES);
  for (const author of ['Anna', 'Boris']) {
    window.settings.set('notes.author', author);
    await edit(document, /.*/s, NOTES);
    await insert(`Seen by ${author}.`);
    writeFileSync(join(folder, author), document.text);
  }
  const { stdout } = spawnSync('git', ['merge-file', '-p', '--union', 'Anna', 'base', 'Boris'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(new MarkdownIt({ html: true }).render(stdout).match(/<p><strong>A · .*<\/p>/g)).toHaveLength(2);
  // Releases up to 0.10.0 wrote no comment.
  for (const merged of [stdout, stdout.replace(/.*<!--.*\n/g, '').replaceAll('A · ', 'Remark by ')]) {
    await edit(document, /.*/s, merged);
    expect([await insert(), document.text]).toEqual([[], merged]);
    await run('present', document.uri);
    expect(window.alerts.join()).not.toContain('private');
    expect(JSON.stringify(window.htmlPanel!.deck.pages).match(/Seen by \w+|end [\da-f]{6}/g)).toEqual([
      'Seen by Anna',
      'Seen by Boris',
    ]);
  }
});

test('Present shows the file of the active preview, although a diagram is visible', async () => {
  const { uri } = await openFile('ddia.md', NOTES);
  await settled(window.execute('vscode.open', REPLY_LOST));
  const group = window.tabs.activeTabGroup;
  const input = new TabInputCustom(uri, 'vscode.markdown.preview.editor');
  window.tabs.activeTabGroup = { ...group, activeTab: { input, file: uri, group, state: {} } };
  await run('present');
  expect(window.htmlPanel!.title).toBe('DDIA, chapter 8');
});

test('a folder presents its PlantUML sequence diagram, and only omits another kind of diagram', async () => {
  await openFile('club/vote.puml', '@startuml\ntitle Vote\nalice -> bob: yes\n@enduml\n');
  await settled(window.disk.write(uriOf('club/types.puml'), '@startuml\nclass Ballot\n@enduml\n'));
  await run('present', uriOf('club'));
  expect(window.htmlPanel!.deck.pages.map(({ title }) => title)).toEqual(['Vote']);
  expect(window.alerts).toEqual([expect.stringContaining('types.puml')]);
});
