// @module-tag slow
/** Remarks with letters, and inserted recordings, with the real extension in a fake window. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import MarkdownIt from 'markdown-it';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { remarksIn } from '../../src/notes/remarks/inserted-remarks';
import { pinRemarks } from '../../src/notes/remarks/letters';
import { handoutOf } from '../../src/player/html/handout';
import { nameNote } from '../../src/rpc/named-note';
import type { PictureScene } from '../../src/rpc/picture';
import { matches } from '../../src/trace/match';
import { root } from '../bundled';
import { open } from '../formats/drawn';
import { cloneForEach, git } from '../git-club';
import { memoryEnvironment } from '../player/environment';
import type { TextDocument } from './walk/fake/documents';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import type { Page } from './walk/fake/page';
import { TextDocumentChangeReason, Uri } from './walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from './walk/fake/window';
import { REPLY_LOST } from './walk/reader';
import { buildDeck } from '../../src/player/build-deck';

const NOTES =
  '# DDIA, chapter 8\n\n- A **lost reply** makes the client retry, although the server has done the work.\n- Конец.\n';
const BASE = { '.gitignore': 'private/\n', 'ddia.md': NOTES, 'incident.md': '# Incident\n' };
const TREE = { tree: { folds: undefined } };
const TIMELINE = { timeDirection: 'right', spacing: 'scale' } as const;
const SEQUENCE = { view: 'sequence' } as const;

let extension: Extension;
let window: FakeWindow;
/** Events of the lesson. */
let [request, retry, loss] = [0, 0, 0];
beforeAll(async () => {
  extension = await loadExtension();
  const { trace } = await memoryEnvironment().loadRun('media/scenarios/ch8/reply-lost.scenario.yaml');
  [request = 0, retry = 0] = matches(trace, { kind: 'deliver', type: 'Charge' });
  [loss = 0] = matches(trace, { kind: 'lose' });
});

const uriOf = (name: string): Uri => Uri.file(posix.join(FOLDER, name));
const textOf = (name: string): string => window.documents.find(uriOf(name))?.text ?? window.disk.read(uriOf(name));
const run = (command: string, argument?: unknown) => settled(window.execute(`faultline.${command}`, argument));
const write = (name: string, text: string) => settled(window.disk.write(uriOf(name), text));
const refresh = async (name = 'ddia.md') => run('refreshDiagrams', (await openText(name)).uri);
const linksIn = (name = 'ddia.md'): string[] => textOf(name).match(/(?<=\()[^()]+\.svg/g) ?? [];
const lettersOf = (svg: string): string =>
  Array.from(svg.matchAll(/"remark-letter"[^>]*>(\w+)/g), ([, letter]) => letter).join('');
const drawnLetters = (name = 'ddia.md'): string[] => linksIn(name).map((path) => lettersOf(textOf(path)));
/** The remarks as GitHub renders them. */
const rendered = (name = 'ddia.md'): string[] =>
  Array.from(
    new MarkdownIt({ html: true }).render(textOf(name)).matchAll(/<strong>(?!Rule|Report)(.*:)<\/strong>(.*)<\/p>/g),
    ([, label, text]) => label! + text!,
  );

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

function openWindow(files: Record<string, string> = {}, author = 'Anna'): void {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  window.settings.set('notes.author', author);
  window.pickItem = (items) => items.find(({ label }) => label === 'incident.md') ?? items[0];
  for (const [name, text] of Object.entries({ '.git/HEAD': '', ...BASE, ...files }))
    window.disk.files.set(uriOf(name).path, text);
}

async function openText(name: string): Promise<TextDocument> {
  return Object.assign(await settled(window.documents.open(uriOf(name))), { languageId: 'markdown' });
}

async function edit(from: string | RegExp, to: string, name = 'ddia.md'): Promise<void> {
  await settled(window.documents.edit(await openText(name), textOf(name).replace(from, to)));
}

async function openLesson(): Promise<Page> {
  await settled(window.execute('vscode.open', REPLY_LOST));
  return window.tabsOf(REPLY_LOST)[0]!.panel!.page!;
}

async function insertLesson(...notes: (readonly [event: number, text: string])[]): Promise<void> {
  await openLesson();
  for (const [event, text] of notes) await run('addNote', { event, text });
  await run('insertRun');
}

/** Changes the target of the list to `incident.md`. */
async function insertRecording(): Promise<void> {
  window.listActions = ['change'];
  await run('insertRecording');
}

async function openRecording(name: string, scene: Partial<PictureScene> = {}): Promise<Page> {
  await settled(window.execute('vscode.openWith', uriOf(name), RECORDING));
  return Object.assign(window.tabsOf(uriOf(name))[0]!.panel!.page!, { scene });
}

/** A request that calls three services in turn, as Zipkin JSON. */
function zipkin(...ids: string[]): string {
  const spansOf = (id: string) => {
    const span = (number: number, name: string, atMs: number, ms: number) => ({
      traceId: id.repeat(16),
      id: String(number).repeat(16),
      name,
      timestamp: 1.7e15 + atMs * 1e3,
      duration: ms * 1e3,
      localEndpoint: { serviceName: 'shop' },
      tags: { 'user.email': 'hidden@example.org' },
    });
    const calls = ['stock', 'bank', 'mail'].map((serviceName, k) => ({
      ...span(k + 2, `call-${serviceName}`, 10 + k * 30, 20),
      parentId: '1'.repeat(16),
      kind: 'CLIENT',
      remoteEndpoint: { serviceName },
    }));
    return [{ ...span(1, `<b>*order-${id}* @all`, 0, 100), kind: 'SERVER' }, ...calls];
  };
  return JSON.stringify(ids.flatMap(spansOf));
}

function notesFile(link: string, author: string, heading: string, text: string): string {
  const title = link.startsWith('faultline:') ? `<!-- ${link} -->` : `on [the run](${link})`;
  return `# Notes ${title}\n\n## ${heading}\n\n*— ${author}, 2026-11-23*\n\n${text}\n`;
}

test('three members insert, merge, refresh, present and print', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-remarks-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const members = [
    { name: 'Anna', event: loss, callee: 'stock' },
    { name: 'Boris', event: request, callee: 'bank' },
    { name: 'Vera', event: loss, callee: 'mail' },
  ];
  const clones = cloneForEach(
    parent,
    members.map(({ name }) => name),
  );
  const filesOf = (clone: string): Record<string, string> =>
    Object.fromEntries(
      git(clone, 'ls-files')
        .trim()
        .split('\n')
        .map((name) => [name, readFileSync(join(clone, name), 'utf8')]),
    );
  const commit = (clone: string, files: Record<string, string>): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(clone, name)), { recursive: true });
      writeFileSync(join(clone, name), text);
    }
    git(clone, 'add', '.');
    git(clone, 'commit', '-m', 'Homework');
  };
  const windowFiles = (): Record<string, string> => {
    const names = window.disk.uris().map(({ path }) => posix.relative(FOLDER, path));
    return Object.fromEntries(names.filter((name) => !name.startsWith('.')).map((name) => [name, textOf(name)]));
  };
  const secret = {
    'private/reply-lost.vera.notes.md': notesFile(
      `faultline:${REPLY_LOST.path}`,
      'Vera',
      'At the first timer',
      'Secret',
    ),
  };
  commit(clones[0]!, { ...BASE, 'trace.json': zipkin('a') });
  git(clones[0]!, 'push');
  for (const clone of clones) git(clone, 'pull');

  for (const [k, { name, event, callee }] of members.entries()) {
    const clone = clones[k]!;
    const onTrace = notesFile('trace.json', name, `At the first send to ${callee}`, `trace-${name}`);
    openWindow({ ...filesOf(clone), [`trace.json.${name.toLowerCase()}.notes.md`]: onTrace }, name);
    const page = await openLesson();
    await run('addNote', { event, text: `lesson-${name}` });
    if (name === 'Vera') await write(...Object.entries(secret)[0]!);
    await run('insertRun');
    await settled(page.send({ type: 'experiment', run: page.run, experiment: { params: { retries: 0 } } }));
    await run('addNote', { event, text: `whatif-${name}` });
    for (const { panel } of window.tabs.tabs)
      await settled(panel?.page?.send({ type: 'viewChanged', view: { tab: 'sequence' } }));
    await run('insertRun');
    await openRecording('trace.json', TREE);
    await insertRecording();
    expect(window.alerts).toEqual([]);
    commit(clone, windowFiles());
    if (k > 0) {
      expect(() => git(clone, '-c', 'merge.conflictStyle=merge', 'pull', '--no-rebase', '--no-edit')).toThrow();
      const both = Object.entries(filesOf(clone)).map(([path, text]) => [path, text.replace(/^[<=>]{7}.*\n/gm, '')]);
      commit(clone, Object.fromEntries(both));
    }
    git(clone, 'push');
  }

  openWindow({ ...filesOf(clones[2]!), ...secret }, 'Vera');
  expect([await refresh(), await refresh('incident.md'), window.alerts]).toEqual([2, 1, []]);
  const remarksOn = (subject: string, letters: string) =>
    ['Vera', 'Boris', 'Anna'].map((name, k) => `${letters[k]} · ${name}: ${subject}-${name}`);
  expect(rendered()).toEqual([...remarksOn('lesson', 'ABA'), ...remarksOn('whatif', 'ABA')]);
  expect(rendered('incident.md')).toEqual(remarksOn('trace', 'ABC'));
  expect(drawnLetters()).toEqual(['AB', 'AB']);
  const tree = textOf(linksIn('incident.md')[0]!).replace(/<[^>]*>/g, ' ');
  expect(tree.match(/call-\w+|\b[ABC]\b/g)).toEqual(['call-stock', 'C', 'call-bank', 'B', 'call-mail', 'A']);
  for (const path of [...linksIn(), ...linksIn('incident.md')])
    expect(textOf(path)).not.toMatch(/Anna|Boris|Vera|Secret/);

  for (const name of ['incident.md', 'ddia.md']) {
    await run('present', uriOf(name));
    const { deck } = window.htmlPanel!;
    const texts = rendered(name).map((remark) => remark.split(': ')[1]);
    for (const output of [JSON.stringify(deck.pages), runToEnd(handoutOf(deck))])
      expect(output.match(/\w+-(?:Anna|Boris|Vera)|Secret|hidden@/g)!.sort()).toEqual(texts.sort());
  }
  const { deck } = window.htmlPanel!;
  expect(deck.pages.flatMap(({ view }) => view ?? [])).toEqual(['space-time', 'sequence']);
  const cards = deck.pages.flatMap((page) => page.run?.notes ?? []).filter(({ byline }) => byline);
  expect(cards.map(({ letter, event }) => [letter, event])).toEqual(
    [...'ABAABA'].map((letter) => [letter, letter === 'A' ? loss : request]),
  );
  expect(lettersOf(runToEnd(handoutOf(deck)))).toBe('ABAB');
  expect(window.alerts.join()).not.toMatch(/plain text|note by|inserted note/i);
  commit(clones[2]!, windowFiles());
  expect(JSON.stringify(filesOf(clones[2]!))).not.toContain('Secret');
});

describe('letters', () => {
  test('follow the events, stay, and appear in both diagrams; the shared picture is kept', async () => {
    openWindow();
    await insertLesson();
    const shared = textOf('diagrams/reply-lost.faultline.svg');
    await insertLesson([retry, 'x'], [loss, 'y']);
    await settled((await openLesson()).send({ type: 'viewChanged', view: { tab: 'sequence' } }));
    await insertLesson([request, 'z'], [loss, 'w']);
    expect(rendered()).toEqual(['A · Anna: y', 'B · Anna: x', 'C · Anna: z', 'A · Anna: w']);
    expect(linksIn()).toEqual([
      'diagrams/reply-lost.ddia.faultline.svg',
      'diagrams/reply-lost-sequence.ddia.faultline.svg',
    ]);
    expect([drawnLetters(), window.questions]).toEqual([['ABC', 'ABC'], []]);
    await edit(/.*B · .*\n.*\n/, '');
    await refresh();
    expect([drawnLetters(), textOf('diagrams/reply-lost.faultline.svg')]).toEqual([['AC', 'AC'], shared]);
  });

  test('of a copied document or a second place overwrite no others', async () => {
    openWindow();
    await insertLesson([request, 'x'], [loss, 'y']);
    const copy = textOf('ddia.md').replace(/.*B · .*\n.*\n/, '');
    await write('copy.md', copy);
    await refresh('copy.md');
    expect([drawnLetters(), drawnLetters('copy.md')]).toEqual([['AB'], ['A']]);
    await edit(/$/, `\n${copy}`);
    await refresh();
    expect(drawnLetters()).toEqual(['AB', 'A']);
  });

  test('of a renamed document stay in its picture', async () => {
    openWindow();
    await insertLesson([request, 'x'], [loss, 'y']);
    const links = linksIn();
    await settled(window.rename({ oldUri: uriOf('ddia.md'), newUri: uriOf('week.md') }));
    await edit(/.*B · .*\n.*\n/, '', 'week.md');
    await refresh('week.md');
    expect([linksIn('week.md'), drawnLetters('week.md')]).toEqual([links, ['A']]);
  });

  test('are removed by Undo, and restored by Redo', async () => {
    openWindow();
    await insertLesson([request, 'x']);
    const first = textOf('ddia.md');
    await insertLesson([loss, 'y']);
    const [second, document] = [textOf('ddia.md'), await openText('ddia.md')];
    await settled(window.documents.edit(document, first, TextDocumentChangeReason.Undo));
    expect(drawnLetters()).toEqual(['A']);
    await settled(window.documents.edit(document, second, TextDocumentChangeReason.Redo));
    expect(drawnLetters()).toEqual(['AB']);
  });

  test('follow a renamed scenario', async () => {
    openWindow({ 'mine.scenario.yaml': 'faultline: 1\nextend: reply-lost\n' });
    await settled(window.execute('vscode.open', uriOf('mine.scenario.yaml')));
    await run('addNote', { event: loss, text: 'x' });
    await run('insertRun');
    await settled(window.rename({ oldUri: uriOf('mine.scenario.yaml'), newUri: uriOf('ours.scenario.yaml') }));
    expect([await refresh(), drawnLetters(), window.alerts]).toEqual([1, ['A'], []]);
  });

  test('are replaced by words below a main panel', async () => {
    openWindow();
    await run('openItem', 'rebalance-mod');
    await run('addNote', { event: 3, text: 'x' });
    await run('insertRun');
    expect(rendered()).toEqual([expect.stringMatching(/^Anna \(at “.+”\): x$/)]);
  });

  test.each([
    ['first lose', 'frist lose', 'damaged or missing'],
    [/.*<!-- remark.*\n/, '', 'damaged or missing'],
    ['sent first', 'sent 9th', 'does not have its event'],
  ])('a comment with %s changed to “%s” keeps its text, and gets a message', async (from, to, message) => {
    openWindow();
    await insertLesson([loss, 'Kept']);
    await edit(from, to);
    const text = textOf('ddia.md');
    await refresh();
    expect([textOf('ddia.md'), drawnLetters()]).toEqual([text, ['']]);
    const files = Object.fromEntries(['ddia.md', ...linksIn()].map((name) => [name, textOf(name)]));
    const { deck, warnings } = await buildDeck({ files: ['ddia.md'] }, memoryEnvironment(files), false);
    expect([...window.alerts, ...warnings]).toEqual([
      expect.stringContaining(message),
      expect.stringContaining(message),
    ]);
    expect(JSON.stringify(deck.pages).match(/Kept/g)).toHaveLength(1);
    await run('present', uriOf('ddia.md'));
    expect(window.alerts.slice(1)).toEqual([expect.stringContaining(message)]);
  });

  test('Refresh removes a copy and moves a stray remark only on request', async () => {
    openWindow();
    await insertLesson([request, 'x'], [loss, 'y']);
    const page = await openLesson();
    await settled(page.send({ type: 'experiment', run: page.run, experiment: { params: { retries: 0 } } }));
    await run('insertRun');
    const original = textOf('ddia.md');
    const [first = '', second = ''] = original.match(/.* · Anna.*\n.*\n/g)!;
    await edit(`\n${second}`, first);
    await edit('- Конец', `${second}\n- Конец`);
    const merged = textOf('ddia.md');
    for (const confirms of [false, true]) {
      window.confirms = confirms;
      await refresh();
      expect([textOf('ddia.md'), drawnLetters()]).toEqual([confirms ? original : merged, ['AB', '']]);
    }
  });
});

test.each([
  ['Kept %% lost\n\nlost %% lost', 'Kept', 'is truncated at a %% that has no pair in its paragraph'],
  ['Kept\n\n%% lost', 'Kept', 'is truncated at a %% that starts a line and is not closed'],
  ['Kept %%lost%%', 'Kept', 'omits an Obsidian comment'],
  ['Kept %% lost', 'Kept', 'is truncated at a %% that has no pair in its paragraph'],
])('an insertion and Refresh report the effect of the delimiters in the note %j', async (text, remark, warning) => {
  openWindow();
  await insertLesson([request, text]);
  await openLesson();
  for (const event of [loss, 3]) await run('addNote', { event, text });
  window.pickItems = (items) => items;
  await refresh();
  expect(rendered()).toEqual(['A', 'B', 'C'].map((letter) => `${letter} · Anna: ${remark}`));
  expect(window.alerts).toEqual([
    expect.stringMatching(`^The note by Anna \\(step .*\\) ${warning}`),
    expect.stringContaining(`, like 1 other note, ${warning}`),
  ]);
});

test('an insertion reports a truncated remark before an omitted comment', async () => {
  openWindow();
  await insertLesson([request, 'Kept %%lost%%'], [loss, 'Kept\n\n%% lost']);
  expect(window.alerts).toEqual([expect.stringMatching(/is truncated.*omits an Obsidian comment/)]);
});

test('the public notes of other members are offered, but not preselected', async () => {
  const link = `faultline:${REPLY_LOST.path}`;
  openWindow({
    'reply-lost.boris.notes.md': notesFile(link, 'Boris', 'Lane shop', 'Public %%Secret%%'),
    'private/reply-lost.vera.notes.md': notesFile(link, 'Vera', 'The whole run', 'Secret'),
  });
  await insertLesson([loss, 'x']);
  expect(rendered()).toEqual(['A · Anna: x']);
  window.pickItems = (items) => items;
  await insertLesson();
  expect([rendered(), window.questions]).toEqual([['A · Anna: x', 'Boris (lane shop): Public'], []]);
});

test.each([
  ['Old text', 'New text'],
  ['Old words', 'Old words'],
  ['Old *text*', 'Old *text*'],
])('a changed note turns the remark “%s” into “%s”', async (remark, expected) => {
  openWindow({ 'ddia.md': NOTES.replaceAll('\n', '\r\n') });
  await insertLesson([request, 'Old text'], [loss, 'y']);
  await edit('Old text', remark);
  const withoutComments = (): string => textOf('ddia.md').replace(/<!--.*-->/g, '');
  const before = withoutComments();
  await edit('Old', 'New', 'reply-lost.anna.notes.md');
  await insertLesson();
  expect([withoutComments(), window.questions.length]).toEqual([before.replace(remark, expected), 1]);
});

test('a term in an Obsidian comment does not attract the picture', async () => {
  openWindow({ 'ddia.md': '# DDIA\n\n%%\nlost reply\n\nx\n%%\n\nThe end.\n' });
  await insertLesson();
  expect(textOf('ddia.md')).toMatch(/The end\.\n\n!\[/);
});

describe('a recording', () => {
  const LOG = readFileSync(join(root, 'media/traces/clusters/redis-split-brain.log'), 'utf8');
  const DIAGRAM =
    'sequenceDiagram\nalice->>shop: pay\nalt ok\nshop-->>alice: paid\nelse no\nshop-->>alice: declined\nend\n';
  const picture = (): string => textOf(linksIn('incident.md')[0]!);

  test.each([
    ['Span tree', 'a.json', TREE, zipkin('a'), 'Where the time went'],
    ['Timeline', 'a.json', TIMELINE, zipkin('a'), 'Where the time went'],
    ['Sequence diagram', 'a.json', SEQUENCE, zipkin('a'), 'Where the time went'],
    ['Space-time diagram', 'a.json', {}, zipkin('a'), 'Where the time went'],
    ['Space-time diagram', 'a.log', {}, LOG, 'Findings'],
    ['Sequence diagram', 'a.mmd', SEQUENCE, DIAGRAM, 'Source'],
  ])('%s of %s is inserted once, and is redrawn after a move', async (kind, name, scene, content, text) => {
    openWindow({ [name]: content });
    await openRecording(name, scene);
    await run('addNote', { event: 2, text: 'x' });
    await insertRecording();
    await insertRecording();
    const html = new MarkdownIt({ html: true }).render(textOf('incident.md'));
    for (const part of [`alt="${kind}: `, text]) expect(html.split(part)).toHaveLength(2);
    expect(html + picture()).not.toMatch(/hidden@|<b>|<em>order|<h3/);
    expect([rendered('incident.md'), drawnLetters('incident.md')]).toEqual([['A · Anna: x'], ['A']]);

    await settled(window.rename({ oldUri: uriOf(name), newUri: uriOf(`data/${name}`) }));
    expect(textOf('incident.md')).toContain(`](data/${name}#step=0`);
    const svg = picture();
    await write(linksIn('incident.md')[0]!, svg.replace('remark-letter', 'outdated'));
    expect([await refresh('incident.md'), picture(), window.alerts]).toEqual([1, svg, []]);
  });

  test('states that its input is incomplete, also after Refresh', async () => {
    openWindow({ 'a.puml': '@startuml\nalice -> shop: pay\n' });
    await openRecording('a.puml', SEQUENCE);
    await insertRecording();
    expect(picture()).toContain('>The trace is incomplete.');
    await refresh('incident.md');
    expect(picture()).toContain('>The trace is incomplete.');
  });

  const diagrams = (...names: string[]): string =>
    names.map((name) => `@startuml\ntitle Flow ${name}\nalice -> shop: order-${name}\n@enduml\n`).join('');

  test.each([
    ['a.json', zipkin, ['b']],
    ['a.json', zipkin, ['b', 'c']],
    ['a.puml', diagrams, ['b', 'c']],
  ])('the links to a part of %s follow that part, or report that it is missing', async (name, contentOf, ids) => {
    openWindow({ [name]: contentOf(...ids) });
    await openRecording(name, SEQUENCE);
    await insertRecording();
    const links = [/\]\((a\.\w+#.*)\)/.exec(textOf('incident.md'))![1]!];
    links.push((await run('copyLink')) as string);
    const follow = (link: string) => run('openPlace', { uri: uriOf(name).toString(), place: link.split('#')[1] });
    for (const link of links)
      for (const order of ['abc', 'cab', 'b']) {
        await write(name, contentOf(...order));
        expect(await follow(link)).toBe(true);
        expect(await run('copyMarkdown')).toMatch(/order-b|Flow%20b/);
      }
    await write(name, contentOf('a', 'c'));
    expect([await follow(links[0]!), window.alerts]).toEqual([false, [expect.stringContaining('no such trace')]]);
  });

  test('has its remarks directly below its picture, also on its page, and Refresh collects later ones', async () => {
    openWindow({ 'a.json': zipkin('a'), 'incident.md': `# Incident\n\n${'What happened.\n\n'.repeat(4)}` });
    await openRecording('a.json', TREE);
    await insertRecording();
    const texts = ['First', 'Second', 'Third', 'Fourth', 'Fifth', 'Sixth'];
    for (const [k, text] of texts.entries())
      await run('addNote', { event: k + 1, text: `${text} ${'word '.repeat(20)}` });
    await run('present', uriOf('incident.md'));
    expect(window.alerts.splice(0)).toEqual([expect.stringContaining('incident.md lacks 6 public notes')]);
    window.pickItems = (items) => items.slice(0, 2);
    await insertRecording();
    window.pickItems = (items) => items;
    await refresh('incident.md');
    const parts = new RegExp(['!\\[', 'Source:', 'Report', ...texts].join('|'), 'g');
    expect(textOf('incident.md').match(parts)).toEqual(['![', ...texts, 'Source:', 'Report']);
    await run('present', uriOf('incident.md'));
    const { html } = window.htmlPanel!.deck.pages.find((page) => page.html.includes('<img'))!;
    expect(html.match(parts)).toEqual(texts);
    expect(window.alerts.join()).not.toContain('lacks');
  });

  test('a letter follows its line in a story, and returns with a note that is attached again', async () => {
    const story = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
    const [pay, busy, timeout] = ['alice->>shop: pay', 'shop-->>alice: busy', 'Note over alice: timeout'];
    const letterY = (): number =>
      Number(/<text[^>]*"remark-letter"[^>]*>/.exec(picture())?.[0].match(/ y="([\d.]+)"/)?.[1]);
    openWindow({ 'a.mmd': story(pay, timeout, pay) });
    await openRecording('a.mmd', SEQUENCE);
    await run('addNote', { event: 3, text: 'x' });
    await insertRecording();
    const before = letterY();
    await write('a.mmd', story(pay, busy, pay, timeout, pay));
    await refresh('incident.md');
    expect(letterY()).toBeGreaterThan(before);

    await write('a.mmd', story(pay, busy, pay, timeout));
    await refresh('incident.md');
    expect([rendered('incident.md'), drawnLetters('incident.md')]).toEqual([['A · Anna: x'], ['']]);
    expect(window.alerts.splice(0)).toEqual([expect.stringContaining('Inserted note A at line')]);

    const page = await openRecording('a.mmd', SEQUENCE);
    const note = {
      note: nameNote(page.notes, 0),
      text: 'x',
      author: 'Anna',
      date: '',
      place: { on: 'event', event: 6 },
    } as const;
    await settled(page.saveNote(note));
    window.pickItems = (items) => items;
    await refresh('incident.md');
    expect([rendered('incident.md'), drawnLetters('incident.md'), window.alerts]).toEqual([['A · Anna: x'], ['A'], []]);
  });

  describe('a remark of 0.15.0', () => {
    const story = (...lines: string[]): string => ['sequenceDiagram', ...lines, ''].join('\n');
    const LINES = ['a->>b: pay', 'b-->>a: ok', 'Note over a: timeout', 'a->>b: pay', 'b-->>a: ok'];
    const EDITED = story('a->>b: balance?', 'b-->>a: ok', ...LINES);
    const ORDINALS = ['first', 'second'];

    /** Inserts the story with a note on each “ok”, and gives the remarks the addresses of that release. */
    async function insertOlder(texts: readonly string[]): Promise<Page> {
      const notes = ORDINALS.map((nth, k) => `## At the ${nth} send of ok from b to a\n\n*— Anna*\n\n${texts[k]}\n`);
      openWindow({ 'a.mmd': story(...LINES), 'a.mmd.anna.notes.md': ['# [Run](a.mmd)\n', ...notes].join('\n') });
      const page = await openRecording('a.mmd', SEQUENCE);
      const older = textOf('a.mmd.anna.notes.md');
      await confirm(page);
      await insertRecording();
      await write('a.mmd.anna.notes.md', older);
      for (const nth of ORDINALS) {
        const address = `At the ${nth} send from b to a with name hash:c00edc`;
        await edit(/At the \w+ send of ok .* -->/, `${address} -->`, 'incident.md');
      }
      return page;
    }

    async function confirm(page: Page): Promise<void> {
      for (const k of page.notes.keys()) {
        const { text = '', likely } = page.notes[k]!;
        const place = { on: 'event', event: likely!.event } as const;
        await settled(page.saveNote({ note: nameNote(page.notes, k), text, author: 'Anna', date: '', place }));
      }
    }

    const remarkEvents = (): number[] =>
      pinRemarks(remarksIn(textOf('incident.md')), open(textOf('a.mmd')).trace).map(({ event }) => event);

    test.each([
      ['before the edit', ['x', 'y']],
      ['after the edit', ['x', 'y']],
      ['after the edit', ['x', 'x']],
    ])('gets the line of its note at a refresh %s, with the texts %j', async (time, texts) => {
      const page = await insertOlder(texts);
      await confirm(page);
      await edit('Anna:** x', 'Anna:** x, edited', 'incident.md');
      if (time === 'before the edit') await refresh('incident.md');
      await write('a.mmd', EDITED);
      await refresh('incident.md');
      const sends = matches(open(EDITED).trace, { kind: 'send', type: 'ok' }).slice(1);
      expect([remarkEvents(), page.notes.map(({ event }) => event)]).toEqual([sends, sends]);
      expect(rendered('incident.md')).toEqual(['A · Anna: x, edited', `B · Anna: ${texts[1]}`]);
      expect([drawnLetters('incident.md'), window.alerts]).toEqual([['AB'], []]);
    });

    test('keeps its text, and has no mark, while its note is not confirmed', async () => {
      await insertOlder(['x', 'y']);
      const before = textOf('incident.md');
      await refresh('incident.md');
      expect([textOf('incident.md'), drawnLetters('incident.md')]).toEqual([before, ['']]);
      expect(window.alerts.splice(0)).toEqual([expect.stringContaining('Inserted note A at line')]);
    });

    test('gets a letter after a confirmation if it was inserted before that', async () => {
      const notes = '# [Run](a.mmd)\n\n## At the second send of ok from b to a\n\n*— Anna*\n\nx\n';
      openWindow({ 'a.mmd': story(...LINES), 'a.mmd.anna.notes.md': notes });
      const page = await openRecording('a.mmd', SEQUENCE);
      await insertRecording();
      expect(textOf('incident.md')).not.toContain('line-');
      await confirm(page);
      window.pickItems = (items) => items;
      await refresh('incident.md');
      expect([rendered('incident.md'), drawnLetters('incident.md')]).toEqual([['A · Anna: x'], ['A']]);
    });
  });

  test('lists the evidence of a failover in the order of time', async () => {
    openWindow({ 'a.log': LOG });
    await openRecording('a.log');
    await insertRecording();
    const entries = textOf('incident.md').match(/(?<=^> {3}- ).*/gm)!;
    expect(entries).toEqual(entries.toSorted((a, b) => a.slice(0, 12).localeCompare(b.slice(0, 12))));
    expect(entries.map((entry) => entry.replace(/^[\d:.]{12} /, ''))).toEqual(
      expect.arrayContaining(['sentinel1 reported redis1 unreachable.', 'sentinel2 stood for election.']),
    );
    expect([entries[0], entries.at(-1)]).toEqual([
      expect.stringContaining('redis1 last logged.'),
      '18:48:34.138 redis3 became the master in epoch 1.',
    ]);
  });

  test('of a subtree has no all-clear for the notes that it lacks', async () => {
    openWindow({ 'a.json': zipkin('b') });
    await openRecording('a.json', { ...TREE, focusSpan: 2 });
    await insertRecording();
    await run('addNote', { event: 5, text: 'Later' });
    await run('present', uriOf('incident.md'));
    expect(window.alerts.splice(0)).toEqual([
      expect.stringContaining('incident.md shows a part of a recording, and does not include 1 public note'),
    ]);
    window.pickItems = (items) => items;
    await refresh('incident.md');
    await run('present', uriOf('incident.md'));
    expect([rendered('incident.md'), window.alerts.join().includes('lack')]).toEqual([['A · Anna: Later'], false]);
  });

  test('keeps its trace and its subtree, and stays if they are missing', async () => {
    openWindow({ 'a.json': zipkin('b') });
    await openRecording('a.json', { ...TREE, focusSpan: 2 });
    await insertRecording();
    const svg = picture();
    expect(new Set(svg.match(/call-\w+/g))).toEqual(new Set(['call-bank']));
    await write('a.json', zipkin('a', 'b', 'c'));
    expect([await refresh('incident.md'), picture()]).toEqual([1, svg]);
    for (const content of [zipkin('a'), zipkin('b').replace('call-bank', 'other'), '{']) {
      await write('a.json', content);
      expect([await refresh('incident.md'), picture()]).toEqual([0, svg]);
    }
    window.disk.files.delete(uriOf('a.json').path);
    await refresh('incident.md');
    expect(window.alerts).toEqual(
      ['has trace', 'its span', 'Skipped 1', 'does not exist'].map((text) => expect.stringContaining(text)),
    );
  });

  test.each([
    ['private/acme.log', 'private/acme.log'],
    ['../acme.log', '../acme.log'],
    ['acme', 'acme/db.ignored.log'],
  ])('%s needs a confirmation, leaves no path, and is not redrawn', async (name, file) => {
    openWindow({ [file]: LOG, '.gitignore': 'private/\n*.ignored.log\n' });
    await openRecording(name);
    for (const confirms of [false, true]) {
      window.confirms = confirms;
      await insertRecording();
      expect(linksIn('incident.md')).toHaveLength(Number(confirms));
    }
    expect(textOf('incident.md') + picture()).not.toMatch(/acme|private|\.log/);
    expect([await refresh('incident.md'), window.alerts]).toEqual([0, []]);
  });

  test('does not replace the picture of another diagram with the same file name', async () => {
    openWindow({ 'old/a.mmd': DIAGRAM, 'new/a.mmd': DIAGRAM.replace('pay', 'refund') });
    for (const name of ['old/a.mmd', 'new/a.mmd']) {
      await openRecording(name, SEQUENCE);
      await insertRecording();
    }
    expect(linksIn('incident.md').map((path) => textOf(path).includes('refund'))).toEqual([false, true]);
  });

  test('gets no remark on a trace that its file no longer has', async () => {
    openWindow({ 'a.json': zipkin('a', 'b') });
    await openRecording('a.json');
    await run('addNote', { event: 2, text: 'old' });
    await write('a.json', zipkin('c', 'd', 'e'));
    await run('addNote', { event: 2, text: 'new' });
    await insertRecording();
    expect(textOf('incident.md')).toContain('order-c');
    expect(rendered('incident.md')).toEqual(['A · Anna: new']);
  });

  test('is presented without the text and the letter of a remark whose note is private', async () => {
    openWindow({ 'a.json': zipkin('a'), '.gitignore': 'private/\n' });
    await openRecording('a.json', TREE);
    await run('addNote', { event: 1, text: 'Secret' });
    await insertRecording();
    const presented = async () => {
      await run('present', uriOf('incident.md'));
      const pages = JSON.stringify(window.htmlPanel!.deck.pages);
      const svg = atob(/base64,([\w+/=]+)/.exec(pages)![1]!);
      return [pages.includes('Secret'), /class="remark-(?:letter|disc|leader)"/.test(svg)];
    };
    expect(await presented()).toEqual([true, true]);
    const notes = 'a.json.anna.notes.md';
    await settled(window.rename({ oldUri: uriOf(notes), newUri: uriOf(`private/${notes}`) }));
    expect(await presented()).toEqual([false, false]);
  });

  test('with %% in its labels and remarks is presented completely', async () => {
    // A shared copy keeps the names of services whole.
    openWindow({ 'a.json': zipkin('a').replaceAll('"shop"', '"%%all%%"') });
    await openRecording('a.json', TREE);
    for (const event of [1, 2]) await run('addNote', { event, text: `Use \\%% in query ${event}` });
    await insertRecording();
    await run('present', uriOf('incident.md'));
    const pages = JSON.stringify(window.htmlPanel!.deck.pages);
    for (const text of ['%%all%% ', 'Use %% in query 1', 'Use %% in query 2']) expect(pages).toContain(text);
  });

  test('is not redrawn once Git ignores it', async () => {
    openWindow({ 'a.json': zipkin('a') });
    await openRecording('a.json', TREE);
    await insertRecording();
    await write('.gitignore', '*.json\n');
    expect([await refresh('incident.md'), window.alerts]).toEqual([0, [expect.stringContaining('is private')]]);
  });
});
