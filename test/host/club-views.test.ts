/** My Notes, and the references that follow a rename, with the real extension in a fake window. */
// @module-tag slow
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { Uri } from './walk/fake/values';
import { FOLDER, FakeWindow } from './walk/fake/window';

const ORIGINAL = Uri.file(`${FOLDER}/mine.scenario.yaml`);
const SCENARIO = 'faultline: 1\ntitle: Mine\nmodel: request-reply\n';

let extension: Extension;
beforeAll(async () => {
  extension = await loadExtension();
});

function openWindow(files: Record<string, string>): FakeWindow {
  const window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false });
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
  expect(await myNotes(window)).toEqual(['The original run has its own notes: mine. See mine.']);
});

test.each([
  ['renamed.scenario.yaml', 'renamed.scenario.yaml'],
  ['week 2/повтор.scenario.yaml', 'week%202/%D0%BF%D0%BE%D0%B2%D1%82%D0%BE%D1%80.scenario.yaml'],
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
  readonly command?: { readonly command: string; readonly arguments: unknown[] };
}

/** Resolves to the rows of a tree below the rows whose labels start with `path`. */
async function rowsOf(window: FakeWindow, view: string, ...path: string[]): Promise<Row[]> {
  const tree = window.trees.get(`faultline.${view}`)!;
  let parent: unknown;
  for (let depth = 0; ; depth++) {
    const items = await settled(window, tree.getChildren(parent));
    const rows = (await settled(window, Promise.all(items.map((item) => tree.getTreeItem(item))))) as Row[];
    if (depth === path.length) return rows;
    parent = items[rows.findIndex(({ label }) => label.startsWith(path[depth]!))];
    expect(parent, path[depth]).toBeDefined();
  }
}

const activeTab = ({ tabs }: FakeWindow) => tabs.activeTabGroup.activeTab!;
const pageOf = (window: FakeWindow) => activeTab(window).panel!.page!;
const click = (window: FakeWindow, { command }: Row) =>
  settled(window, window.execute(command!.command, ...command!.arguments));

test('a chapter marks its missed questions, and asks only those again', async () => {
  const window = openWindow({});
  const chapter = (): Promise<Row[]> => rowsOf(window, 'gallery', '8.');
  const answer = async (how: 'right' | 'wrong' | 'seen'): Promise<void> => {
    expect(pageOf(window).commands.splice(0)).toContain('predict');
    await settled(window, pageOf(window).send({ type: 'predicted', how }));
  };
  for (const [k, how] of (['wrong', 'right', 'wrong'] as const).entries()) {
    await click(window, (await chapter()).filter(({ label }) => !label.startsWith('Ask'))[k]!);
    await answer(how);
  }
  const [ask, ...rows] = await chapter();
  expect(ask!.label).toBe('Ask 2 missed questions again');
  expect(rows.slice(0, 3).map((row) => row.description)).toEqual([
    'question missed',
    'stepped through',
    'question missed',
  ]);

  await click(window, ask!);
  await settled(window, window.reload());
  await answer('right');
  await settled(window, pageOf(window).send({ type: 'openNext' }));
  expect(activeTab(window).input.uri.path).toContain('cannot-tell-apart');
  await answer('seen');
  expect((await chapter())[0]!.label).toBe('Ask 1 missed question again');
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
