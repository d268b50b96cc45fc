/** *Insert Diagram…* and the passages that its pictures select, with the real extension in a fake window. */
// @module-tag slow
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { buildDeck } from '../../src/player/build-deck';
import { blocksHtml } from '../../src/player/html/blocks-html';
import { misread } from '../notes/misread';
import { memoryEnvironment } from '../player/environment';
import type { TextDocument } from './walk/fake/documents';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { Range, Uri } from './walk/fake/values';
import { FOLDER, FakeWindow } from './walk/fake/window';

/** An outliner's export, in which each picture is a list item, and its file is missing. */
const OUTLINE = `# DDIA: конспект клуба
## CHAPTER 8
- #### 🕸️ Networks
    - A call can fail in several ways
        - The server did the work, but **the response was delayed** by a full queue.
        - ![image.png](/assets/1.png)
            - A client that gets no answer can’t tell these cases apart
                - (a) the request was lost
                - (b) the server is down
- #### 🕐 Clocks
    - Several databases settle a conflict by **last write wins**, and ours is one of them
        - ![image.png](/assets/2.png)
    - A **process pause** can outlast the lease that a node holds.
- #### 🤔 Truth
    - A former leader doesn’t know that it was replaced
        - The storage stays correct if it checks the **fencing tokens** of all writes
            - ![image.png](/assets/3.png)
            - ![image.png](/assets/4.png)
    - **Nodes may lie**, which is called a Byzantine fault.
`;
const PAUSE = 'A **process pause** can outlast the lease that a node holds.';
const CHOSEN = 'Our billing job once wrote to the storage far too late.';
const NOTES = `# DDIA, chapter 8\n\n${PAUSE}\n\n## Ours\n\n${CHOSEN}\n`;

const fileUri = (name: string): Uri => Uri.file(`${FOLDER}/${name}`);
const bundledUri = (id: string): Uri => new Uri('faultline', `/scenarios/ch8/${id}.scenario.yaml`);

let extension: Extension;
let window: FakeWindow;
let document: TextDocument;
beforeAll(async () => {
  extension = await loadExtension();
});

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

/** The first file has the study notes. */
async function open(files: Record<string, string>): Promise<void> {
  window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: true });
  onTestFinished(() => window.close());
  for (const [name, text] of Object.entries(files)) window.disk.files.set(fileUri(name).path, text);
  const name = Object.keys(files)[0]!;
  document = await settled(window.documents.open(fileUri(name)));
  Object.assign(document, { languageId: name.endsWith('.md') ? 'markdown' : 'plaintext' });
  await settled(window.execute('faultline.addStudyNotes', document.uri));
}

/** Selects the first match, and accepts the first scenario for the query. */
async function insertAt(selected: RegExp, query: string): Promise<void> {
  const { 0: text, index } = selected.exec(document.text)!;
  const selection = new Range(document.positionAt(index), document.positionAt(index + text.length));
  window.textEditor = { document, selection };
  window.query = query;
  await settled(window.execute('faultline.insertDiagram'));
  window.textEditor = undefined;
}

async function quotedBy(scenario: Uri): Promise<{ html: string; isGuess: boolean | undefined }> {
  await settled(window.execute('vscode.open', scenario));
  const { quoted } = window.tabs.activeTabGroup.activeTab!.panel!.page!;
  return { html: blocksHtml(quoted?.passages[0]?.blocks ?? []), isGuess: quoted?.isGuess };
}

const chosen = (text: string) => ({ html: expect.stringContaining(text), isGuess: false });

test('four diagrams replace broken pictures, and quote their texts in the editor and in a lesson', async () => {
  const texts = {
    'cannot-tell-apart': 'can’t tell these cases apart',
    'last-write-loses': 'settle a conflict',
    'lease-pause': 'The storage stays correct',
    'lease-pause-fenced': 'The storage stays correct',
  };
  await open({ 'ddia.txt': misread(OUTLINE, 'macintosh') });
  for (const id of Object.keys(texts)) await insertAt(/!\[image.png\].*/, id);
  expect(document.text).not.toContain('image.png');
  for (const [id, text] of Object.entries(texts)) expect(await quotedBy(bundledUri(id))).toEqual(chosen(text));

  const files = { ...Object.fromEntries(window.disk.files), [document.uri.path]: document.text };
  const environment = { ...memoryEnvironment(files), studyPathOf: async (address: string) => address };
  const { deck, sources } = await buildDeck({ files: [document.uri.path] }, environment, false);
  for (const [id, text] of Object.entries(texts)) {
    const pages = deck.pages.filter((page) => sources.get(page.id)?.endsWith(bundledUri(id).path));
    expect(pages.map(({ run }) => run?.notes[0]?.html)).toEqual([expect.stringContaining(text)]);
  }
});

test.each([
  ['a line with a term', /can outlast/, /Process pause/],
  ['a picture below a term', /3\.png/, /Fencing token/],
  ['a line without a term', /several ways/, /repl|respons|request/i],
])('the first choice for %s is on its topic', async (_, selected, title) => {
  await open({ 'ddia.md': OUTLINE });
  await insertAt(selected, '');
  expect(/Space-time diagram: .*/.exec(document.text)?.[0]).toMatch(title);
});

test('each item below a picture has its scenario among the first choices', async () => {
  await open({ 'ddia.md': OUTLINE.replace('the server is down', 'the response was lost') });
  window.pickedRow = 1;
  await insertAt(/1\.png/, '');
  expect(/Space-time diagram: .*/.exec(document.text)?.[0]).toContain('(diagrams/reply-lost.faultline.svg)');
});

test('a scenario that is inserted twice quotes the passage of its upper diagram first', async () => {
  await open({ 'ddia.txt': misread(OUTLINE, 'macintosh') });
  await insertAt(/3\.png/, 'lease-expires');
  expect(await quotedBy(bundledUri('lease-expires'))).toEqual(chosen('The storage stays correct'));
  await insertAt(/can outlast/, 'lease-expires');
  expect(await quotedBy(bundledUri('lease-expires'))).toEqual(chosen('can outlast'));
});

test.each([
  ['exists', '![](own.png?raw=true)', /own/],
  ['is on the web', '![](https://example.org/own.png)', /own/],
  ['is not selected', 'See ![](gone.png)', /See/],
])('an image that %s stays', async (_, link, selected) => {
  await open({ 'ddia.md': `${NOTES}\n${link}\n`, 'own.png': 'PNG' });
  await insertAt(selected, 'lease-pause');
  expect(document.text).toContain(`${link}\n\n![Space-time diagram`);
});

test('a diagram replaces the guess of an open scenario', async () => {
  await open({ 'ddia.md': NOTES });
  expect(await quotedBy(bundledUri('lease-pause'))).toEqual({
    html: expect.stringContaining('outlast'),
    isGuess: true,
  });
  await insertAt(/billing/, 'lease-pause');
  expect(await quotedBy(bundledUri('lease-pause'))).toEqual(chosen(CHOSEN));
});

test.each([
  ['a picture of an earlier release', '![Space-time diagram: Old title](lease-pause-2.faultline.svg)\n\n*Old title*'],
  ['a picture whose file is missing', '![](lease-pause.faultline.svg)'],
  ['a block', '```faultline\nscenario: lease-pause\n```'],
])('%s selects the passage', async (_, figure) => {
  const svg =
    '<svg width="1">\n<metadata id="faultline-scenario">faultline%3A/scenarios/ch8/lease-pause.scenario.yaml</metadata></svg>';
  await open({ 'ddia.md': `${NOTES}\n${figure}\n`, 'lease-pause-2.faultline.svg': svg });
  expect(await quotedBy(bundledUri('lease-pause'))).toEqual(chosen(CHOSEN));
});

test.each(['extend: lease-pause', 'model: request-reply'])(
  'the diagram of a file with “%s” selects only its own passage',
  async (key) => {
    await open({ 'ddia.md': NOTES, 'lease-pause-mine.scenario.yaml': `faultline: 1\ntitle: Homework\n${key}\n` });
    await insertAt(/billing/, 'Homework');
    expect(await quotedBy(fileUri('lease-pause-mine.scenario.yaml'))).toEqual(chosen(CHOSEN));
    expect((await quotedBy(bundledUri('lease-pause'))).html).toContain('outlast');
  },
);
