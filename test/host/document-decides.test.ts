// @module-tag slow
/** A document decides what is inserted, presented and printed. The real extension runs in a fake window. */
import { posix } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { summaryMarkdown } from '../../src/notes/course/summary-markdown';
import type { CardsUpdate, Deck } from '../../src/player/deck';
import { handoutOf } from '../../src/player/html/handout';
import type { TextDocument } from './walk/fake/documents';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { HtmlPanel } from './walk/fake/html-panel';
import type { Page } from './walk/fake/page';
import { Range, TabInputText, Uri } from './walk/fake/values';
import { FOLDER, FakeWindow } from './walk/fake/window';

const LOST = '## Networks\n\n- A **lost reply** makes the client retry, although the server has done the work.\n';
const PAUSE = '## Pauses\n\n- A **process pause** can outlast the lease that a node holds.\n';
const NOTES = `# DDIA, chapter 8\n\n${LOST}\n${PAUSE}`;
const WEEK = /\w+-(?:Anna|Boris|Vera)/g;

let extension: Extension;
let window: FakeWindow;
beforeAll(async () => void (extension = await loadExtension()));

const uriOf = (name: string): Uri => Uri.file(posix.join(FOLDER, name));
const textOf = (name = 'ddia.md'): string => window.documents.find(uriOf(name))?.text ?? window.disk.read(uriOf(name));
const run = (command: string, argument?: unknown) => settled(window.execute(`faultline.${command}`, argument));
const refresh = async () => run('refreshDiagrams', (await openText()).uri);
const snapshot = () => window.disk.uris().map(({ path }) => [path, textOf(posix.relative(FOLDER, path))]);
const titles = (): string[] => window.lists.splice(0).map(({ title }) => title);
const addedCount = ({ pages }: Deck): number => pages.filter(({ isAdded }) => isAdded).length;

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

function openWindow(files: Record<string, string> = { 'ddia.md': NOTES }): void {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  window.settings.set('notes.author', 'Anna');
  for (const [name, text] of Object.entries(files)) window.disk.files.set(uriOf(name).path, text);
}

async function openText(name = 'ddia.md'): Promise<TextDocument> {
  return Object.assign(await settled(window.documents.open(uriOf(name))), { languageId: 'markdown' });
}

async function edit(from: string | RegExp, to: string, name = 'ddia.md'): Promise<void> {
  const document = await openText(name);
  await settled(window.documents.edit(document, document.text.replace(from, to)));
  await settled(document.save());
}

async function openLesson(id = 'reply-lost'): Promise<Page> {
  const uri = new Uri('faultline', `/scenarios/ch8/${id}.scenario.yaml`);
  await settled(window.execute('vscode.open', uri));
  return window.tabs.activeTabGroup.activeTab!.panel!.page!;
}

async function writeNote(id: string, author: string, event: number, text: string, isPrivate = false): Promise<void> {
  const page = await openLesson(id);
  await settled(page.saveNote({ place: { on: 'event', event }, text, author, date: '', isPrivate }));
  window.settings.set('notes.author', 'Anna');
}

async function insert(id?: string): Promise<void> {
  await openLesson(id);
  await run('insertRun');
}

async function exported(): Promise<{ html: string; deck: Deck }> {
  await run('exportPlayer', { uri: uriOf('ddia.md'), target: uriOf('page.html') });
  return readExport();
}

function readExport(): { html: string; deck: Deck } {
  const page = new HtmlPanel('', '');
  page.webview.html = textOf('page.html');
  return { html: page.webview.html, deck: page.deck };
}

test('after a week of three members, each output has exactly the remarks of the document', async () => {
  openWindow();
  for (const id of ['reply-lost', 'lease-pause']) await insert(id);
  await writeNote('reply-lost', 'Anna', 3, 'kept-Anna');
  await writeNote('reply-lost', 'Boris', 14, 'deleted-Boris');
  await writeNote('reply-lost', 'Vera', 14, 'secret-Vera', true);
  await writeNote('reply-lost', 'Anna', 14, 'secret-Anna', true);
  await writeNote('lease-pause', 'Boris', 3, 'draft-Boris');
  await writeNote('lease-pause', 'Vera', 3, 'kept-Vera');
  await writeNote('lease-pause', 'Vera', 5, 'unselected-Vera');
  const page = await openLesson();
  await settled(page.send({ type: 'experiment', run: page.run, experiment: { params: { retries: 0 } } }));
  await writeNote('reply-lost', 'Boris', 3, 'whatif-Boris');

  window.lists.length = 0;
  window.pickItems = (items) => {
    expect(items.filter(({ picked }) => picked)).toEqual([]);
    return items.filter(({ label }) => !/unselected|whatif/.test(label));
  };
  await refresh();
  expect(window.lists.map(({ title, rows }) => [title, rows.join().match(WEEK)])).toEqual([
    [
      'Review the notes of ddia.md',
      ['kept-Anna', 'deleted-Boris', 'draft-Boris', 'kept-Vera', 'unselected-Vera', 'whatif-Boris'],
    ],
  ]);
  expect([window.notices.at(-1), window.questions]).toEqual(['Refreshed 2 diagrams. Inserted 4 notes.', []]);
  await edit(/.*deleted-Boris\n.*\n/, '');
  await edit('draft-Boris', 'edited-Boris');
  const remarks = ['edited-Boris', 'kept-Anna', 'kept-Vera'];
  expect(textOf().match(WEEK)!.sort()).toEqual(remarks);

  const { html, deck } = await exported();
  await run('present', uriOf('ddia.md'));
  const presented = window.htmlPanel!.deck;
  const printout = runToEnd(handoutOf(deck));
  for (const output of [JSON.stringify(deck), JSON.stringify(presented), printout, html.replace(/id="deck">[^<]*/, '')])
    expect(output.match(WEEK)!.sort()).toEqual(remarks);
  const missing = 'ddia.md lacks 3 public notes: 2 by Boris, 1 by Vera. To decide, run';
  expect(window.alerts).toEqual([expect.stringContaining(missing), expect.stringContaining(missing)]);
  expect(window.alerts[0]).not.toContain('Notes by');
});

test.each([
  ['deleted', /.*draft-Anna\n.*\n/],
  ['edited', 'draft-'],
])('the export of a folder warns that it has the note of a remark that was %s', async (_, removed) => {
  openWindow();
  await writeNote('reply-lost', 'Anna', 3, 'draft-Anna');
  await insert();
  await edit('Networks', 'Network faults');
  const exportFolder = () => run('exportPlayer', { uri: Uri.file(FOLDER), target: uriOf('page.html') });
  await exportFolder();
  await edit(removed, '');
  await exported();
  const warning = 'The export can include notes that are deleted, edited or missing in ddia.md';
  expect(window.alerts.splice(0).join()).not.toContain(warning);
  await exportFolder();
  expect(JSON.stringify(readExport().deck)).toContain('draft-Anna');
  expect(window.alerts).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['Public %% draft', 'ddia.md, line 3: A %% has no pair'],
  ['<<<<<<< HEAD\na\n=======\nb\n>>>>>>> main', 'ddia.md, line 3: A Git merge conflict'],
])('%j in a document stops Present and the export, which writes nothing', async (text, refusal) => {
  openWindow({ 'ddia.md': `# Notes\n\n${text}\n` });
  const before = snapshot();
  for (const uri of [uriOf('ddia.md'), Uri.file(FOLDER)]) {
    await run('present', uri);
    await run('exportPlayer', { uri, target: uriOf('page.html') });
  }
  expect([window.alerts, snapshot()]).toEqual([Array(4).fill(expect.stringContaining(refusal)), before]);
});

test('an ambiguous %% ends its note with a warning, and stops no export', async () => {
  openWindow();
  await writeNote('reply-lost', 'Anna', 3, 'kept-Anna %% draft-Anna\n\ndraft-Anna %% draft-Anna');
  await run('exportPlayer', { uri: Uri.file(FOLDER), target: uriOf('page.html') });
  await run('exportNotes', { of: [Uri.file(FOLDER)], form: 'document', target: uriOf('runs.md') });
  expect([JSON.stringify(readExport().deck).match(WEEK), textOf('runs.md').match(WEEK)]).toEqual([
    ['kept-Anna'],
    ['kept-Anna'],
  ]);
  expect(window.alerts).toEqual(
    Array(2).fill(expect.stringContaining('reply-lost.anna.notes.md, line 7: The note is truncated')),
  );
});

describe('Refresh', () => {
  test('shows no list for an edited remark, and replaces only the unedited remark of a changed note', async () => {
    openWindow();
    await writeNote('reply-lost', 'Anna', 3, 'One');
    await writeNote('reply-lost', 'Anna', 14, 'Two');
    await insert();
    await edit('One', 'Edited');
    window.lists.length = 0;
    expect([await refresh(), window.lists]).toEqual([1, []]);
    await edit(/One|Two/g, '$& changed', 'reply-lost.anna.notes.md');
    window.pickItems = (items) => items;
    await refresh();
    expect(textOf().match(/[A-Z] · Anna.*/g)).toEqual([
      'A · Anna:** Edited',
      'B · Anna:** Two changed',
      'A · Anna:** One changed',
    ]);
    window.lists.length = 0;
    expect([await refresh(), window.lists]).toEqual([1, []]);
  });

  test('gives a note to the first place of its run, and its letter to both diagrams there', async () => {
    openWindow();
    await insert();
    await settled((await openLesson()).send({ type: 'viewChanged', view: { tab: 'sequence' } }));
    await run('insertRun');
    await run('insertDiagram', { scenario: 'reply-lost', document: (await openText()).uri.toString() });
    await writeNote('reply-lost', 'Boris', 14, 'new-Boris');
    window.pickItems = (items) => items;
    await refresh();
    expect(textOf().match(/new-Boris|Pauses/g)).toEqual(['new-Boris', 'Pauses']);
    const pictures = textOf().match(/diagrams\S+svg/g)!;
    expect(pictures.map((path) => textOf(path).includes('class="remark-letter"'))).toEqual([true, true, false]);
  });
});

describe('the list', () => {
  test.each(['a what-if into a new file', 'a refresh'])('of %s changes no file if it is cancelled', async (kind) => {
    openWindow({});
    const page = await openLesson();
    if (kind === 'a refresh') {
      await insert();
      await writeNote('reply-lost', 'Boris', 14, 'new-Boris');
      await edit('<svg ', '<svg outdated="" ', 'diagrams/reply-lost.faultline.svg');
    } else await settled(page.send({ type: 'experiment', run: page.run, experiment: { params: { retries: 0 } } }));
    const before = snapshot();
    window.listActions = ['cancel'];
    await (kind === 'a refresh' ? run('refreshDiagrams', (await openText('study-notes.md')).uri) : run('insertRun'));
    expect([window.listActions, snapshot()]).toEqual([[], before]);
    expect(titles()[0]).toBe('Insert into study-notes.md (new file)');
  });

  test('proposes the visible file with the cursor, then an open quoted file, then the last one', async () => {
    openWindow({ 'ddia.md': NOTES, 'member.md': NOTES, 'agenda.md': '# Agenda\n\n## Monday\n\nx\n\n## Friday\n' });
    window.listActions = ['change'];
    window.pickItem = (items) => items.find(({ label }) => ['member.md', 'Pauses'].includes(label));
    await insert();
    expect([titles().at(-1), textOf()]).toEqual(['Insert into member.md, under “Pauses”', NOTES]);
    for (const tab of window.tabsOf(uriOf('member.md'))) await settled(window.tabs.close(tab));

    window.listActions = ['cancel', 'cancel', 'cancel'];
    await insert();
    await settled(window.tabs.open(new TabInputText((await openText()).uri)));
    await insert();
    const editor = { document: await openText('agenda.md'), selection: new Range(4, 1, 4, 1), visibleRanges: [] };
    window.visibleEditors.push({ ...editor, setDecorations() {} });
    await insert();
    expect(titles()).toEqual([
      'Insert into member.md, under “Pauses”',
      'Insert into ddia.md, under “Networks”',
      'Insert into agenda.md, under “Monday”',
    ]);
  });

  test('prefers the last file to a closed quoted file, unless that file has had an insertion', async () => {
    openWindow({ 'member.md': NOTES, 'club.md': '# Club\n\n## Monday\n' });
    const defaultAfterInsertionInto = async (file: string, heading: string): Promise<string | undefined> => {
      window.listActions = ['change'];
      window.pickItem = (items) => items.find(({ label }) => [file, heading].includes(label));
      await insert('clock-step');
      for (const tab of window.tabsOf(uriOf(file))) await settled(window.tabs.close(tab));
      window.listActions = ['cancel'];
      await insert();
      return titles().at(-1);
    };
    expect(await defaultAfterInsertionInto('club.md', 'Monday')).toContain('club.md');
    expect(await defaultAfterInsertionInto('member.md', 'Pauses')).toContain('member.md');
    expect(await defaultAfterInsertionInto('club.md', 'Monday')).toContain('member.md');
  });

  test('inserts under a selected heading, although another section has the picture', async () => {
    openWindow();
    await insert();
    window.listActions = ['change', 'accept', 'change'];
    window.pickItem = (items) => items.find(({ label }) => ['ddia.md', 'Pauses'].includes(label));
    await insert();
    await insert();
    expect(textOf().match(/Networks|Pauses|!\[/g)).toEqual(['Networks', '![', 'Pauses', '![']);
  });

  test('appears for an argument that names the place only if there are notes', async () => {
    openWindow();
    const place = { scenario: 'reply-lost', document: (await openText()).uri.toString(), line: 8 };
    await run('insertDiagram', place);
    await writeNote('reply-lost', 'Anna', 14, 'own-Anna');
    await run('insertDiagram', place);
    expect(window.lists).toEqual([{ title: 'Insert into ddia.md, under “Pauses”', rows: ['Anna: “own-Anna”'] }]);
  });
});

test('a note that is written during a presentation joins the remarks, but no earlier note does', async () => {
  openWindow();
  await writeNote('reply-lost', 'Anna', 3, 'kept-Anna');
  await writeNote('reply-lost', 'Boris', 3, 'unselected-Boris');
  await insert();
  await run('present', uriOf('ddia.md'));
  const panel = window.htmlPanel!;
  await settled(panel.messages.fire({ page: panel.deck.pages.find((page) => page.run)!.id, event: 14 }));
  await writeNote('reply-lost', 'Anna', 14, 'live-Anna');
  await writeNote('reply-lost', 'Anna', 14, 'secret-Anna', true);
  await settled(panel.viewState.fire(undefined));
  expect(JSON.stringify((panel.posted.at(-1) as CardsUpdate).cards).match(WEEK)).toEqual(['kept-Anna', 'live-Anna']);
});

describe('added diagrams', () => {
  const QUORUM = '- A **sloppy quorum** accepts a write on nodes that are not the home nodes of its key.\n';

  test('are omitted from a chapter with an inserted picture, until the user adds them', async () => {
    openWindow();
    await insert();
    await run('present', uriOf('ddia.md'));
    expect([addedCount(window.htmlPanel!.deck), addedCount((await exported()).deck)]).toEqual([0, 0]);
    for (const offer of window.offers.splice(0)) await settled(offer.select());
    expect([window.htmlPanel!.deck, readExport().deck].map((deck) => addedCount(deck) > 0)).toEqual([true, true]);
    expect(window.offers).toEqual([]);
  });

  test('stay in another chapter, and in a chapter that has only an inserted summary', async () => {
    openWindow({ 'ddia.md': `# DDIA\n\n# Chapter 5\n\n${QUORUM}\n# Chapter 8\n\n${LOST}\n${PAUSE}` });
    const addedTitles = async (): Promise<string> => {
      await run('present', uriOf('ddia.md'));
      return window.htmlPanel!.deck.pages.flatMap(({ isAdded, title }) => (isAdded ? title : [])).join();
    };
    await edit(/$/, `\n${summaryMarkdown('ch8', 'first', 2)}\n`);
    expect([await addedTitles(), window.offers]).toEqual([expect.stringMatching(/Sloppy quorum.*pause/i), []]);
    await insert();
    const added = await addedTitles();
    expect([/Sloppy quorum/.test(added), /pause/i.test(added), window.offers.length]).toEqual([true, false, 1]);
  });
});
