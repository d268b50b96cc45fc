/** The trees of the side bar, the variants of a scenario, and the references that follow a rename, with the real extension in a fake window. */
// @module-tag slow
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { ReaderSummary, SummaryRequest } from '../../src/player/summary';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { Uri } from './walk/fake/values';
import { FOLDER, FakeWindow } from './walk/fake/window';
import { misread } from '../notes/misread';

const ORIGINAL = Uri.file(`${FOLDER}/mine.scenario.yaml`);
const SCENARIO = 'faultline: 1\ntitle: Mine\nmodel: request-reply\n';

let extension: Extension;
beforeAll(async () => {
  extension = await loadExtension();
});

function openWindow(files: Record<string, string>): FakeWindow {
  const window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false, showsTrees: true });
  onTestFinished(() => window.close());
  for (const [name, text] of Object.entries(files)) window.disk.files.set(`${FOLDER}/${name}`, text);
  return window;
}

async function settled<T>(window: FakeWindow, action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

/** Returns what a screen reader gets for each row without children. */
async function myNotes(window: FakeWindow, parent?: unknown): Promise<string[]> {
  const tree = window.trees.get('faultline.myNotes')!;
  const labels: string[] = [];
  for (const item of await settled(window, tree.getChildren(parent))) {
    const { accessibilityInformation } = tree.getTreeItem(item) as { accessibilityInformation?: { label: string } };
    labels.push(...(accessibilityInformation ? [accessibilityInformation.label] : await myNotes(window, item)));
  }
  return labels;
}

/** Keeps a what-if of the original as a variant, and returns the path of its file. */
async function keepVariant(window: FakeWindow): Promise<string> {
  await settled(window, window.execute('vscode.open', ORIGINAL));
  await settled(window, window.execute('faultline.crashHere', { event: 3 }));
  await settled(window, window.execute('faultline.keepVariant'));
  return [...window.disk.files.keys()].find((path) => path.startsWith(`${FOLDER}/mine-`))!;
}

test.each([
  ['has more than 1,000,000 characters', `## Whole run\n\n${'<!-- padding -->\n'.repeat(60_000)}`],
  ['has more than 2,000 notes', Array.from({ length: 2_001 }, (_, k) => `## Whole run\n\nNote ${k}\n\n`).join('')],
  ['', 'x'.repeat(20_000_000)],
])('My Notes has a row for a notes file beyond a limit (%#)', async (reason, body) => {
  const notes = `# Notes on [mine](mine.scenario.yaml)\n\n${body}`;
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO, 'mine.anna.notes.md': notes });
  const tree = window.trees.get('faultline.myNotes')!;
  const [firstGroup] = await settled(window, tree.getChildren());
  expect(await myNotes(window, firstGroup)).toEqual([
    expect.stringContaining(`mine.anna.notes.md, the file ${reason}`),
  ]);
});

test('My Notes omits the link note of a variant, until the user adds to its text', async () => {
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO });
  const variant = Uri.file(await keepVariant(window));
  const text = window.disk.read(variant);
  expect(text).toContain('](mine.scenario.yaml).');
  expect(await myNotes(window)).toEqual([]);

  await settled(window, window.disk.write(variant, text.replace('.yaml).', '.yaml). See **mine**.')));
  expect(await myNotes(window)).toEqual(['This run is a variant of mine. See mine.']);
});

test.each([
  ['renamed.scenario.yaml', 'renamed.scenario.yaml'],
  ['week 2/повтор.scenario.yaml', 'week%202/повтор.scenario.yaml'],
])('the link of a variant follows its original to %s', async (name, link) => {
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO });
  const variant = await keepVariant(window);
  await settled(window, window.rename({ oldUri: ORIGINAL, newUri: Uri.file(`${FOLDER}/${name}`) }));
  expect(window.disk.files.get(variant)).toContain(`](${link}).`);
  expect(window.disk.files.get(variant)).not.toContain('mine.scenario.yaml');
  expect(await myNotes(window)).toEqual([]);
});

test('a block that names a file by its id follows a rename, and one that names a bundled scenario stays', async () => {
  const block = (name: string): string => `\`\`\`faultline\nscenario: ${name}\n\`\`\`\n`;
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO, 'a.md': block('mine') + block('reply-lost') });
  await settled(window, window.rename({ oldUri: ORIGINAL, newUri: Uri.file(`${FOLDER}/new.scenario.yaml`) }));
  expect(window.disk.files.get(`${FOLDER}/a.md`)).toBe(block('new.scenario.yaml') + block('reply-lost'));
});

interface Row {
  readonly label: string;
  readonly description?: string;
  readonly accessibilityInformation?: { readonly label: string };
  readonly resourceUri?: Uri;
  readonly command?: { readonly command: string; readonly arguments: unknown[] };
}

/** Resolves to the rows of a tree below the rows whose labels start with `path`. */
async function rowsOf(window: FakeWindow, view: string, ...path: string[]): Promise<Row[]> {
  const tree = window.trees.get(`faultline.${view}`)!;
  let parent: unknown;
  for (let depth = 0; ; depth++) {
    const items = await settled(window, tree.getChildren(parent));
    const rows = (await settled(window, Promise.all(items.map(async (item) => tree.getTreeItem(item))))) as Row[];
    if (depth === path.length) return rows;
    parent = items[rows.findIndex(({ label }) => label.startsWith(path[depth]!))];
    expect(parent, path[depth]).toBeDefined();
  }
}

const activeTab = ({ tabs }: FakeWindow) => tabs.activeTabGroup.activeTab!;
const pageOf = (window: FakeWindow) => activeTab(window).panel!.page!;
const click = (window: FakeWindow, { command }: Row) =>
  settled(window, window.execute(command!.command, ...command!.arguments));

async function summaryRow(window: FakeWindow, chapter: string): Promise<Row> {
  return (await rowsOf(window, 'gallery', chapter)).find(({ label }) => label === 'Summary')!;
}

async function openSummary(window: FakeWindow, chapter: string): Promise<ReaderSummary> {
  await click(window, await summaryRow(window, chapter));
  return window.htmlPanel!.deck.readerSummary!;
}

const clickInSummary = (window: FakeWindow, request: SummaryRequest) =>
  settled(window, window.htmlPanel!.messages.fire(request));

async function testRow(window: FakeWindow, chapter: string): Promise<Row> {
  return (await rowsOf(window, 'gallery', chapter)).find(({ label }) => label === 'Test yourself')!;
}

test('a started chapter offers Continue, and its last scenario leads to the test, the summary and the next chapter', async () => {
  const window = openWindow({});
  expect(await labelsOf(rowsOf(window, 'gallery', '8.'))).toEqual([
    'Unreliable networks',
    'Unreliable clocks',
    'Knowledge, truth and lies',
    'Test yourself',
    'Summary',
    'Puzzles and more scenarios',
  ]);
  await click(window, (await rowsOf(window, 'gallery', '8.', 'Knowledge')).at(-1)!);
  await settled(window, window.execute('faultline.openItem', 'split-brain'));
  const [first] = await rowsOf(window, 'gallery', '8.');
  expect(first).toMatchObject({ label: 'Continue', description: 'Safety and liveness' });
  await click(window, first!);
  await settled(window, pageOf(window).send({ type: 'predicted', how: 'right' }));
  await settled(window, pageOf(window).send({ type: 'openNext' }));
  expect(window.htmlPanel!.deck.isReaderTest).toBe(true);
  await settled(window, window.htmlPanel!.messages.fire({ type: 'summary' }));
  const { rules } = window.htmlPanel!.deck.readerSummary!;
  expect([rules[0]!.name, rules.at(-1)!.name]).toEqual(['Lost reply', 'Safety and liveness']);
  expect(rules.find(({ id }) => id === 'reply-lost')!.rule).toContain('A retry is safe only if');
  await clickInSummary(window, { type: 'next' });
  expect(activeTab(window).file.path).toContain('later-reader-sees-less');
});

test.each([
  ['lease-expires', true],
  ['shop-down', false],
])('Open Scenario… starts a first visit of %s: %s', async (id, isVisit) => {
  const window = openWindow({});
  window.query = id;
  await settled(window, window.execute('faultline.openScenario'));
  expect(activeTab(window).file.path).toContain(`/${id}.`);
  expect(pageOf(window).commands.includes('predict')).toBe(isVisit);
});

test('a reload restores the summary', async () => {
  const window = openWindow({});
  const summary = await openSummary(window, '8.');
  const before = window.htmlPanel;
  await settled(window, window.reload());
  expect(window.htmlPanel).not.toBe(before);
  expect(window.htmlPanel!.deck.readerSummary).toEqual(summary);
});

test('the summary has the notes of its chapter as text, also if git ignores them', async () => {
  const window = openWindow({
    '.gitignore': '*.md\n',
    'a.notes.md': notesOn(QUORUM, 'Anna', '2026-12-10', 'Is `<b>` **stale**?'),
  });
  expect((await openSummary(window, '8.')).notes).toEqual([]);
  const { notes } = await openSummary(window, '9.');
  expect(notes).toMatchObject([{ name: 'Quorum', html: expect.stringMatching(/Anna.*&#60;b.*<strong>stale/) }]);
  await clickInSummary(window, { type: 'notes', id: notes[0]!.id });
  expect(activeTab(window).file.path).toContain('quorum-not-linearizable');
});

test.each([true, false])('the summary has the note on a new variant (file watcher: %s)', async (isWatched) => {
  const window = openWindow({});
  if (!isWatched) vi.spyOn(window.disk.changed, 'fire').mockImplementation(() => {});
  await click(window, (await rowsOf(window, 'gallery', '5.', 'Leaderless'))[0]!);
  await settled(window, window.execute('faultline.crashHere', { event: 3 }));
  await settled(window, window.execute('faultline.keepVariant'));
  const variant = [...window.disk.files.keys()].find((path) => path.endsWith('.scenario.yaml'))!;
  const notes = Uri.file(`${FOLDER}/a.notes.md`);
  vi.restoreAllMocks();
  await settled(
    window,
    window.disk.write(notes, notesOn(variant.slice(FOLDER.length + 1), 'Anna', '2026-12-10', 'Stale?')),
  );
  expect((await openSummary(window, '5.')).notes).toMatchObject([{ html: expect.stringContaining('Stale?') }]);
});

test('a first visit is finished by a step to the end, and not by its answer or a jump', async () => {
  const window = openWindow({});
  const firstRow = async (): Promise<Row> => (await rowsOf(window, 'gallery', '8.', 'Unreliable networks'))[0]!;
  const labelAfter = async (...steps: number[]): Promise<string> => {
    const page = pageOf(window);
    for (const row of steps)
      await settled(window, page.send({ type: 'stepped', run: page.run, step: row, story: { row, rows: 8 } }));
    return (await firstRow()).accessibilityInformation!.label;
  };
  await click(window, await firstRow());
  await settled(window, pageOf(window).send({ type: 'predicted', how: 'right' }));
  expect(await labelAfter(2, 3, 4, 5, 6, 8)).not.toContain('finished');
  await settled(window, window.reload());
  expect(await labelAfter(7, 8)).toBe('Lost reply, finished');
});

test('Next finishes a lesson, although it skips the steps before the last', async () => {
  const window = openWindow({});
  const firstRow = async (): Promise<Row> => (await rowsOf(window, 'gallery', '8.', 'Unreliable networks'))[0]!;
  await click(window, await firstRow());
  await settled(window, pageOf(window).send({ type: 'predicted', how: 'right' }));
  await settled(window, pageOf(window).send({ type: 'readToEnd' }));
  expect((await firstRow()).accessibilityInformation!.label).toBe('Lost reply, finished');
});

test('a chapter marks its missed questions, and Test yourself records new answers', async () => {
  const window = openWindow({});
  const chapter = (): Promise<Row[]> => rowsOf(window, 'gallery', '8.', 'Unreliable networks');
  const answer = async (how: 'right' | 'wrong' | 'seen'): Promise<void> => {
    expect(pageOf(window).commands.splice(0)).toContain('predict');
    await settled(window, pageOf(window).send({ type: 'predicted', how }));
  };
  for (const [k, how] of (['wrong', 'right', 'wrong'] as const).entries()) {
    await click(window, (await chapter())[k]!);
    await answer(how);
  }
  const labels = (await chapter()).map((row) => row.accessibilityInformation!.label);
  expect(labels.filter((label) => label.endsWith('another try'))).toEqual([
    'Lost reply, worth another try',
    'Partial failure, worth another try',
  ]);
  expect(labels).toContain('Short timeout, unread');
  expect((await testRow(window, '8.')).description).toBe('2 to try again');

  await click(window, await testRow(window, '8.'));
  await settled(window, window.reload());
  const { posted, webview, messages } = window.htmlPanel!;
  const { html } = webview;
  await settled(window, messages.fire({ type: 'round' }));
  expect(posted).toMatchObject([
    { round: ['reply-lost', 'reply-lost-with-key', 'cannot-tell-apart'].map((id) => ({ id })) },
  ]);
  await settled(window, messages.fire({ type: 'tested', id: 'reply-lost', isRight: true, kind: 'question' }));
  expect((await testRow(window, '8.')).description).toBe('1 to try again');
  expect((await rowsOf(window, 'gallery')).find(({ label }) => label.startsWith('8.'))!.description).toBe('1 missed');
  await settled(window, messages.fire({ type: 'round' }));
  expect(posted.at(-1)).toMatchObject({ round: [{ kind: 'rule' }, { kind: 'question' }, { kind: 'question' }] });
  expect(webview.html === html, 'an answer keeps the page').toBe(true);
});

test('an open Test yourself follows the progress until its first answer', async () => {
  const window = openWindow({});
  await click(window, await testRow(window, '8.'));
  const { posted, messages } = window.htmlPanel!;
  const miss = async (id: string): Promise<void> => {
    await settled(window, window.execute('faultline.openItem', id));
    await settled(window, pageOf(window).send({ type: 'predicted', how: 'wrong' }));
  };
  await settled(window, messages.fire({ type: 'round' }));
  await miss('frame-lost-udp');
  expect(posted).toMatchObject([{ round: { length: 8 } }, { round: [{ id: 'frame-lost-udp' }] }]);
  await settled(window, messages.fire({ type: 'tested', id: 'frame-lost-udp', isRight: true, kind: 'question' }));
  await miss('reply-lost');
  expect(posted).toHaveLength(2);
});

test('Test yourself counts neither a prediction outside the path nor a question of the notes', async () => {
  const window = openWindow({});
  const question = 'ch9/linearizability#linearization-points:1';
  await settled(window, window.execute('faultline.openItem', 'quorum-write-back'));
  await settled(window, pageOf(window).send({ type: 'answered', question, how: 'wrong' }));
  await settled(window, pageOf(window).send({ type: 'predicted', how: 'wrong' }));
  expect((await testRow(window, '9.')).description).toBe('');
});

test('a note that is requested for a replaced run opens its form in the what-if', async () => {
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  const page = pageOf(window);
  const { run } = page;
  await settled(window, window.execute('faultline.anotherSeed'));
  await settled(window, page.send({ type: 'note', what: 'addNote', run, event: 0 }));
  expect([page.run === run, page.offer?.run, window.alerts]).toEqual([false, page.run, []]);
});

const QUORUM = 'faultline:/scenarios/ch5/quorum-not-linearizable.scenario.yaml';

const variantOf = (link: string, title: string, rest = 'model: request-reply\n'): string =>
  `faultline: 1\ntitle: ${title}\n${rest}notes:\n  - text: "The original run has its own notes: [it](${link})."\n`;

const notesOn = (link: string, author: string, date: string, text: string): string =>
  `# Notes on [it](${link})\n\n## The whole run\n\n*— ${author}, ${date}*\n\n${text}\n`;

const labelsOf = async (rows: Promise<Row[]>): Promise<string[]> => (await rows).map(({ label }) => label);

test('Chapters and My Notes have the notes of a variant at its original, in the chapter of its path', async () => {
  const window = openWindow({
    'week/a.scenario.yaml': variantOf(QUORUM, 'First'),
    'week/b.scenario.yaml': variantOf('a.scenario.yaml', 'Second'),
    'week/b.anna.notes.md': notesOn('b.scenario.yaml', 'Anna', '2026-12-10', 'Reply.'),
    'week/b.maria.notes.md': notesOn('b.scenario.yaml', 'Maria', '2026-12-01', 'Question.'),
  });
  await settled(window, undefined);
  const badges = async (...path: string[]): Promise<string[]> =>
    (await rowsOf(window, 'gallery', ...path)).flatMap(({ label, resourceUri }) =>
      resourceUri ? `${label.slice(0, 2)}${resourceUri.path}` : [],
    );
  await settled(
    window,
    window.disk.write(Uri.file(`${FOLDER}/c.notes.md`), notesOn(QUORUM, 'Boris', '2026-12-02', 'C.')),
  );
  expect(await badges()).toEqual(['5./✎3', '9./✎3']);
  expect(await badges('9.', 'Linearizability')).toHaveLength(1);
  expect(await labelsOf(rowsOf(window, 'myNotes', 'Chapter 9', ''))).toEqual(['Boris: C.', 'Second']);
  expect(await labelsOf(rowsOf(window, 'myNotes', 'Chapter 9', '', 'Second'))).toEqual([
    'Maria: Question.',
    'Anna: Reply.',
  ]);
});

test('equal notes of two authors are shown in order of date, and the selected one is deleted', async () => {
  const window = openWindow({
    'mine.scenario.yaml': SCENARIO,
    'mine.anna.notes.md': notesOn('mine.scenario.yaml', 'Anna', '2026-12-10', 'Yes.'),
    'mine.maria.notes.md': notesOn('mine.scenario.yaml', 'Maria', '2026-12-01', 'Yes.'),
  });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  const authors = (): unknown[] => pageOf(window).notes.map(({ author }) => author);
  expect(authors()).toEqual(['Maria', 'Anna']);
  await settled(window, window.execute('faultline.deleteNote', { note: { text: 'Yes.', side: true, after: 0 } }));
  expect(authors()).toEqual(['Anna']);
});

test('a what-if and its presentation have the notes of the original and the equal variants, each once', async () => {
  const variant = 'faultline: 1\nextend: mine.scenario.yaml\nseed: 8\n';
  const window = openWindow({
    'mine.scenario.yaml': `${SCENARIO}seed: 7\n`,
    'mine.maria.notes.md': notesOn('mine.scenario.yaml', 'Maria', '2026-12-01', 'On the original.'),
    'a.scenario.yaml': variant,
    'a.anna.notes.md': notesOn('a.scenario.yaml', 'Anna', '2026-12-10', 'On the variant.'),
    'b.scenario.yaml': variant,
    'b.anna.notes.md': notesOn('b.scenario.yaml', 'Anna', '2026-12-10', 'On the variant.'),
  });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  await settled(window, window.execute('faultline.anotherSeed'));
  expect(pageOf(window).notes.map(({ text }) => text)).toEqual(['On the original.', 'On the variant.']);
  const target = Uri.file(`${FOLDER}/page.html`);
  await settled(window, window.execute('faultline.exportPlayer', { uri: ORIGINAL, target }));
  const html = window.disk.read(target);
  expect([html.includes('On the variant.'), html.includes('On the original.')]).toEqual([true, true]);
});

test('an export does not warn about a fault that its what-if prevents', async () => {
  const setup = 'workload: [{ at: 50ms, client: alice, op: charge }]\nfaults: [{ lose: { type: Reply, nth: 1 } }]\n';
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO + setup });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  await settled(window, window.execute('faultline.crashHere', { event: 1 }));
  const target = Uri.file(`${FOLDER}/page.html`);
  await settled(window, window.execute('faultline.exportPlayer', { uri: ORIGINAL, target }));
  expect(window.disk.read(target).includes('crashes')).toBe(true);
  expect(window.alerts.join()).not.toContain('matched no message');
});

test('a notes file that two variants show is counted once', async () => {
  const window = openWindow({
    'mine.scenario.yaml': SCENARIO,
    'a.scenario.yaml': variantOf('mine.scenario.yaml', 'A'),
    'b.scenario.yaml': variantOf('mine.scenario.yaml', 'B'),
    'b.notes.md': notesOn('a.scenario.yaml', 'Anna', '2026-12-10', 'Mine.'),
  });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  expect(pageOf(window).variants!.notes).toBe(1);
});

test('Keep writes a variant if a scenario in another folder extends the file', async () => {
  const window = openWindow({ 'mine.scenario.yaml': 'faultline: 1\nmodel: request-reply\n' });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  await settled(window, window.execute('faultline.anotherSeed'));
  expect(pageOf(window).keepTarget).toBe('file');
  const extending = 'faultline: 1\nextend: ../mine.scenario.yaml\n';
  await settled(window, window.disk.write(Uri.file(`${FOLDER}/week/a.scenario.yaml`), extending));
  await settled(window, window.execute('faultline.anotherSeed'));
  expect(pageOf(window).keepTarget).toBe('variant');
});

test('the original lists each variant with the outcome of its run, and follows their files', async () => {
  const lesson = 'faultline: 1\nextend: mine.scenario.yaml\n';
  const window = openWindow({
    'mine.scenario.yaml': `${SCENARIO}workload: [{ at: 0ms, client: alice, op: charge }]\nuntil: 1s\n`,
    'a.scenario.yaml': `${lesson}seed: 2\n`,
    '_site/a.scenario.yaml': variantOf('../mine.scenario.yaml', 'Copied'),
    'b.scenario.yaml': `${lesson}faults: [{ lose: { type: Reply, nth: 1 } }]\n`,
    'c.scenario.yaml': variantOf('mine.scenario.yaml', 'Broken', 'model: missing\n'),
    'c.anna.notes.md': notesOn('c.scenario.yaml', 'Anna', '2026-12-10', 'Mine.'),
  });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  const page = pageOf(window);
  const listed = async (): Promise<string[]> => {
    const lines: string[] = [];
    for (const { address, title, notes } of page.variants!.rows) {
      await settled(window, page.requestOutcome(address));
      lines.push(`${title}|${notes}|${page.outcome!.kind}|${page.outcome!.text}`);
    }
    return lines;
  };
  expect(await listed()).toEqual([
    expect.stringMatching(/^Broken\|1 note by Anna\|problem\|it does not run: .*missing/),
    'a||neutral|The run has no violation.',
    expect.stringMatching(/^b\|\|failure\|.*charged twice/),
  ]);
  await settled(window, window.disk.write(Uri.file(`${FOLDER}/c.scenario.yaml`), `${lesson}title: Fixed\n`));
  await settled(window, window.disk.delete(Uri.file(`${FOLDER}/b.scenario.yaml`)));
  expect((await listed()).map((line) => line.split('|', 3).join())).toEqual([
    'Fixed,1 note by Anna,neutral',
    'a,,neutral',
  ]);
});

test.each([
  [variantOf('gone.scenario.yaml', 'A'), /^Its original gone is missing$/],
  ['faultline: 1\nextend: gone.scenario.yaml\n', /^Its original gone is missing$/],
  [`${variantOf(QUORUM, 'A')}until: [\n`, /^It does not run: ./],
])('My Notes lists a bad variant with its notes and the reason (%#)', async (text, reason) => {
  const notes = notesOn('a.scenario.yaml', 'Anna', '2026-12-10', 'Mine.');
  const window = openWindow({ 'a.scenario.yaml': text, 'a.anna.notes.md': notes });
  expect(await myNotes(window)).toEqual([expect.stringMatching(reason), expect.stringContaining('Anna: Mine.')]);
});

test('In This Workspace has one row for each puzzle answer', async () => {
  const names = ['payment.scenario.yaml', 'payment-equal.scenario.yaml', 'payment.puzzle.ts'];
  const paths = ['payment.anna', 'payment.борис', 'payment'].flatMap((folder) =>
    names.map((name) => [`puzzles/${folder}/${name}`, SCENARIO]),
  );
  const window = openWindow({ ...Object.fromEntries(paths), 'payment.scenario.yaml': SCENARIO });
  expect(await labelsOf(rowsOf(window, 'workspace'))).toEqual([
    'Mine',
    'anna: Exactly-once payment',
    'борис: Exactly-once payment',
    'Puzzle: Exactly-once payment',
  ]);
});

test.each([
  ['homework', SCENARIO],
  ['a variant', 'faultline: 1\ntitle: Mine\nextend: reply-lost\n'],
])('Chapters and My Notes have %s in the chapter of its folder', async (_, scenario) => {
  const window = openWindow({
    'ch9/mine.scenario.yaml': scenario,
    'ch9/mine.anna.notes.md': notesOn('mine.scenario.yaml', 'Anna', '2026-12-10', 'Done.'),
  });
  await settled(window, undefined);
  const marked = (await rowsOf(window, 'gallery')).filter(({ resourceUri }) => resourceUri?.path === '/✎1');
  expect(marked.map(({ label }) => label)).toEqual(['9. Consistency and Consensus']);
  expect(await labelsOf(rowsOf(window, 'myNotes', 'Chapter 9'))).toEqual(['Mine']);
  expect((await labelsOf(rowsOf(window, 'myNotes'))).at(-1)).toBe('Add my study notes…');
});

test('My Notes lists a .txt file only after it is added, and omits an excluded file', async () => {
  const damaged = misread('# DDIA\n\n- кворум\n', 'macintosh');
  const window = openWindow({ 'a.md': '# DDIA\n', 'b.txt': damaged });
  const uriOf = (name: string): Uri => Uri.file(`${FOLDER}/${name}`);
  const read = vi.spyOn(window.disk, 'read');
  expect(await myNotes(window)).toEqual(['a.md']);
  expect(new Set(read.mock.calls.map(([{ path }]) => path))).toEqual(new Set([`${FOLDER}/a.md`]));

  await settled(window, window.execute('faultline.addStudyNotes', uriOf('b.txt')));
  await settled(window, window.execute('faultline.excludeStudyNotes', uriOf('a.md')));
  expect(await myNotes(window)).toEqual(['b.txt, damaged encoding']);
  await settled(window, window.offers[0]!.select());
  await settled(window, window.rename({ oldUri: uriOf('b.txt'), newUri: uriOf('c.txt') }));
  await settled(window, window.reload());
  expect(await myNotes(window)).toEqual(['a.md', 'c.txt, damaged encoding']);
  expect(window.disk.read(uriOf('c.txt'))).toBe(damaged);
});

test('Present builds the chapter at the cursor, and another one when the presenter opens it', async () => {
  const window = openWindow({ 'a.md': '## Chapter 5\n\nFirst text.\n\n## Chapter 7\n\nSecond text.\n' });
  const texts = (): string[] => window.htmlPanel!.deck.pages.flatMap(({ html }) => html.match(/\w+ text/g) ?? []);
  const uri = Uri.file(`${FOLDER}/a.md`);
  await settled(window, window.execute('vscode.open', uri));
  window.textEditor = { document: window.documents.find(uri)!, selection: { active: { line: 2 } } };
  await settled(window, window.execute('faultline.present'));
  expect(texts()).toEqual(['First text']);
  await settled(window, window.htmlPanel!.messages.fire({ type: 'chapter', number: 7 }));
  expect([texts(), window.htmlPanel!.deck.start]).toEqual([['Second text'], 'chapter-7']);
  await settled(window, window.htmlPanel!.messages.fire({ type: 'chapter' }));
  expect(texts()).toEqual(['First text', 'Second text']);
});

test('Present has the pages of an export, but no handout', async () => {
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO });
  const target = Uri.file(`${FOLDER}/mine.html`);
  await settled(window, window.execute('faultline.present', ORIGINAL));
  await settled(window, window.execute('faultline.exportPlayer', { uri: ORIGINAL, target }));
  const [presented, exported] = [window.htmlPanel!.webview.html, window.disk.read(target)];
  expect(exported).toContain('Space-time diagram');
  expect(presented).toBe(exported.replace(/(?<=<main id="handout">).*(?=<\/main>)/s, ''));
});

test.each(['\n', '\r\n'])('a repair is one unsaved edit of the damaged lines (%j)', async (lineEnd) => {
  const lines = ['# DDIA', '- кворум 📍', '', 'Эта строка цела.', '- репликация'];
  const damaged = lines.map((line) => (line.startsWith('-') ? misread(line, 'macintosh') : line)).join(lineEnd);
  const window = openWindow({ 'notes.txt': damaged });
  const uri = Uri.file(`${FOLDER}/notes.txt`);
  const replace = vi.spyOn(window.documents, 'replace');
  await settled(window, window.execute('faultline.repairEncoding', uri));
  const editedLines = replace.mock.calls.map(([edit]) => edit.replacements.map(({ range }) => range.start.line));
  expect(editedLines).toEqual([[1, 4]]);
  expect([window.documents.find(uri)!.text, window.disk.read(uri)]).toEqual([lines.join(lineEnd), damaged]);
});

test.each([
  ['has no damage', 'кворум', 'utf8'],
  ['Reopen with Encoding', '\uFFFD\uFFFD\uFFFD', 'utf8'],
  ['reopen it with UTF-8', misread('кворум', 'windows-1251'), 'windows1251'],
])('a repair that cannot help says “%s”', async (advice, word, encoding) => {
  const window = openWindow({ 'notes.txt': `# DDIA\n\n- ${word}\n` });
  const document = await settled(window, window.documents.open(Uri.file(`${FOLDER}/notes.txt`)));
  document.encoding = encoding;
  await settled(window, window.execute('faultline.repairEncoding', document.uri));
  expect(window.notices).toContainEqual(expect.stringContaining(advice));
  expect(document.isDirty).toBe(false);
});

test('a lesson lists the notes on the run that it replaces, and opens that run', async () => {
  const earlier = 'faultline:/scenarios/ch5/quorum-overlaps.scenario.yaml';
  const window = openWindow({ 'a.notes.md': notesOn(earlier, 'Anna', '2026-12-10', 'Mine.') });
  await settled(window, window.execute('faultline.openItem', 'quorum-small'));
  expect(pageOf(window).variants).toBeUndefined();
  const lesson = (await rowsOf(window, 'gallery', '5.', 'Leaderless')).find(
    ({ resourceUri }) => resourceUri?.path === '/✎1',
  );
  await click(window, lesson!);
  const page = pageOf(window);
  expect(page.variants!.rows).toEqual([
    { address: earlier, title: 'Earlier version of this lesson', notes: '1 note by Anna' },
  ]);
  await settled(window, page.requestOutcome(earlier));
  expect(page.outcome!.kind).toBe('remedy');
  await settled(window, page.send({ type: 'openVariant', address: earlier }));
  expect(pageOf(window).notes.map(({ text }) => text)).toContain('Mine.');
});

const showChapters = (window: FakeWindow) => settled(window, window.treeVisibility.fire({ visible: true }));

test('a new profile opens the first lesson when it shows Chapters, but only once', async () => {
  const window = openWindow({});
  await showChapters(window);
  expect(activeTab(window).panel!.title).toBe('Lost reply');
  expect(pageOf(window).commands).toContain('predict');
  await settled(window, window.tabs.close(activeTab(window)));
  await settled(window, window.execute('faultline.resetProgress'));
  await showChapters(window);
  expect(window.tabs.tabs).toEqual([]);
});

test('beside an open file, Chapters offers the first lesson as a row', async () => {
  const window = openWindow({ 'mine.scenario.yaml': SCENARIO });
  await settled(window, window.execute('vscode.open', ORIGINAL));
  await showChapters(window);
  expect(window.tabs.tabs.map(({ panel }) => panel!.title)).toEqual([undefined]);
  const [first] = await rowsOf(window, 'gallery');
  expect(first).toMatchObject({ label: 'Start here', description: 'Lost reply' });
  await click(window, first!);
  expect(pageOf(window).commands).toContain('predict');
});

test('a returning reader is not offered the first lesson', async () => {
  const window = openWindow({});
  await settled(window, window.execute('faultline.openItem', 'request-lost'));
  expect(activeTab(window).panel!.title).toBe('Lost request: the retry succeeds');
  await settled(window, window.tabs.close(activeTab(window)));
  await showChapters(window);
  expect(window.tabs.tabs).toEqual([]);
  expect(await labelsOf(rowsOf(window, 'gallery'))).not.toContain('Start here');
});

test.each([
  ['diagram', [['faultline-course diagram', 'file text'], ['file diagram']]],
  ['text', [['faultline-course diagram', 'file diagram'], ['file text']]],
])('Edit a Copy in the %s of a lesson leaves two columns', async (origin, columns) => {
  const window = openWindow({});
  await settled(window, window.execute('faultline.openItem', 'reply-lost'));
  if (origin === 'text') await settled(window, window.execute('faultline.openSource'));
  await settled(window, window.execute('faultline.copyToWorkspace'));
  expect(
    window.tabs.all.map(({ tabs }) =>
      tabs.map(({ input, panel }) => `${input.uri.scheme} ${panel ? 'diagram' : 'text'}`),
    ),
  ).toEqual(columns);
});
