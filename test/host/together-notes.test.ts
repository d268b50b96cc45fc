// @module-tag slow
/** Notes, links and inserted pictures of the diagram of several requests, in a file and live. */
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { parseRunLocation } from '../../src/notes/user/location';
import { togetherReference } from '../../src/trace/file-parts';
import { explainedOf } from '../../src/trace/span-report/explained';
import { LOCK_WAIT, fileOf, requestLine, traceIdOf } from '../formats/together-spans';
import { receivedDiagram } from '../receiver/diagram';
import { batchOf } from '../receiver/requests';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { Uri } from './walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from './walk/fake/window';

const FILE = Uri.file(`${FOLDER}/shop.otlp.jsonl`);
const PAIR = [traceIdOf(1), traceIdOf(0)];

let extension: Extension;
let window: FakeWindow;
beforeAll(async () => void (extension = await loadExtension()));

const page = () => window.tabs.tabs.find(({ panel }) => panel !== undefined)!.panel!.page!;
const show = (traces: readonly string[]) => settled(page().send({ type: 'showTraces', traces }));

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

async function openPair() {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  window.settings.set('notes.author', 'Anna');
  await settled(window.disk.write(FILE, fileOf(LOCK_WAIT)));
  await settled(window.execute('vscode.openWith', FILE, RECORDING));
  await show(PAIR);
}

const notesFile = () => [...window.disk.files].find(([path]) => path.endsWith('.notes.md'))?.[1];

test('a note on a span follows that span, a link keeps its requests, and the note stays if its trace is missing', async () => {
  await openPair();
  await settled(window.execute('faultline.addNote', { event: 5, text: 'The lock' }));
  const written = notesFile();
  expect(written).toContain(`(in trace “${PAIR[1]}”)`);
  expect(written).toMatch(/^# Notes on \[shop[.\w]*\]\(/);
  const link = (await settled(window.execute('faultline.copyLink', { event: 5 }))) as string;
  const fragment = /#(span=[^\s)]+)/.exec(link)![1]!;
  expect(parseRunLocation(fragment)).toMatchObject({ place: { kind: 'span' }, part: togetherReference(PAIR) });

  const eventsWith = async (...requests: number[]) => {
    await show(requests.map(traceIdOf));
    return page().notes.map(({ event }) => event);
  };
  expect([await eventsWith(0), await eventsWith(2, 0, 1), await eventsWith(1, 2), await eventsWith(1)]).toEqual([
    [5],
    [5],
    [],
    [],
  ]);
  await settled(page().send({ type: 'openLink', href: `shop.otlp.jsonl#${fragment}`, base: '' }));
  expect(page().notes).toMatchObject([{ text: 'The lock', event: 5 }]);

  await settled(window.disk.write(FILE, fileOf(LOCK_WAIT).split('\n')[1]!));
  expect(page().notes).toMatchObject([{ text: 'The lock', event: -1, was: expect.stringContaining(PAIR[1]!) }]);
  expect(notesFile()).toBe(written);
});

test('a note on the whole diagram is listed beside each of its requests', async () => {
  await openPair();
  await settled(window.execute('faultline.addNoteToWhole', { text: 'The lock' }));
  expect(notesFile()).toContain(`(in trace “${PAIR[0]}” with ${PAIR[1]})`);
  await show([traceIdOf(2)]);
  expect(page().togetherNotes).toBeUndefined();
  for (const trace of PAIR) {
    await show([trace]);
    expect([page().notes, page().togetherNotes]).toMatchObject([
      [],
      [{ part: togetherReference(PAIR), text: 'The lock' }],
    ]);
    await settled(page().send({ type: 'showTogetherNote', note: page().togetherNotes![0]! }));
    expect(page().notes).toHaveLength(1);
  }
});

test.each(['', 'private/'])('an inserted picture of %sshop has no values, and outlasts a trace', async (folder) => {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  const [file, notes] = [`${folder}shop.otlp.jsonl`, 'incident.md'].map((name) => Uri.file(`${FOLDER}/${name}`));
  for (const [name, text] of Object.entries({
    '.git/HEAD': '',
    '.gitignore': 'private/\n',
    'incident.md': '# Incident\n',
  }))
    window.disk.files.set(`${FOLDER}/${name}`, text);
  await settled(window.disk.write(file!, fileOf(LOCK_WAIT)));
  await settled(window.execute('vscode.openWith', file, RECORDING));
  await show(PAIR);
  page().scene = { view: 'sequence' };
  window.pickItem = (items) => items.find(({ label }) => label === 'incident.md') ?? items[0];
  window.listActions = ['change'];
  await settled(window.execute('faultline.insertRecording'));
  const picture = () => [...window.disk.files].find(([path]) => path.endsWith('.svg'))![1];
  const [svg, { text }] = [picture(), await settled(window.documents.open(notes!))];
  expect(svg).toMatch(/UPDATE events[^]*after 605 ms/);
  expect(text).toContain('request 2: shop POST /orders');
  expect(svg + text).not.toContain('secret');
  expect((svg + text).includes('shop.otlp')).toBe(folder === '');

  Object.assign(window.documents.find(notes!)!, { languageId: 'markdown' });
  for (const requests of [LOCK_WAIT.slice(0, 2), LOCK_WAIT.slice(0, 1)]) {
    await settled(window.disk.write(file!, fileOf(requests)));
    await settled(window.execute('faultline.refreshDiagrams', notes));
    expect(picture()).toBe(svg);
  }
});

test('live, a late trace joins the list, and the diagram keeps and saves its requests', async () => {
  const { take, feed, next, updated } = receivedDiagram();
  const receive = (request: number) => take(batchOf(JSON.parse(requestLine(LOCK_WAIT[request]!, request)) as object));
  receive(1);
  const { receivedOverlaps } = await next(traceIdOf(1));
  expect((await receivedOverlaps!.of(0))!.requests).toEqual([]);
  receive(0);
  expect((await receivedOverlaps!.of(0))!.requests.map(({ summary }) => summary.trace)).toEqual([traceIdOf(0)]);
  expect(await receivedOverlaps!.lines()).toMatchObject([{ span: 0, count: 1 }]);

  feed.showPart(togetherReference(PAIR));
  await updated();
  receive(2);
  await updated();
  expect(explainedOf(feed.run!.trace)!.explanation.together!.reference).toBe(togetherReference(PAIR));
  const { marked } = explainedOf(feed.run!.trace)!.explanation.together!.lead!;
  const { requests } = (await feed.run!.receivedOverlaps!.of(marked.span))!;
  expect(requests.map(({ summary }) => summary.trace)).toEqual([0, 2].map(traceIdOf));
  expect(await feed.export('selected')).toMatchObject({ traces: 2 });
  expect(explainedOf((await next(traceIdOf(1))).trace)!.explanation.together).toBeUndefined();
});
