// @module-tag slow
/** Notes on a story that its author edits, with the real extension in a fake window. */
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { nameNote } from '../../src/rpc/named-note';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { Uri } from './walk/fake/values';
import { FOLDER, FakeWindow, RECORDING } from './walk/fake/window';

const FILE = Uri.file(`${FOLDER}/retry.mmd`);
const NOTES = Uri.file(`${FOLDER}/retry.mmd.anna.notes.md`);
const ATTEMPT = ['alice->>shop: charge', 'shop-->>alice: ok'];
const RETRY = [...ATTEMPT, 'Note over alice: timeout', ...ATTEMPT];
const EARLIER = ['alice->>shop: charge', 'shop-->>alice: busy'];
/** The second charge. An arrow has two events, and a note has one. */
const RETRIED = 5;

let extension: Extension;
let window: FakeWindow;
beforeAll(async () => void (extension = await loadExtension()));

const page = () => window.tabs.tabs[0]!.panel!.page!;
const run = (command: string, argument?: unknown) => settled(window.execute(`faultline.${command}`, argument));
const write = (lines: readonly string[]) =>
  settled(window.disk.write(FILE, ['sequenceDiagram', ...lines, ''].join('\n')));

async function settled<T>(action: T | Promise<T>): Promise<T> {
  const [result] = await Promise.all([action, window.clock.settle()]);
  expect(window.logged).toEqual([]);
  return result;
}

async function openStory(notes?: string): Promise<void> {
  const opened = (window = new FakeWindow(extension, { hasFolder: true, hasAutoSave: false }));
  onTestFinished(() => opened.close());
  window.settings.set('notes.author', 'Anna');
  if (notes !== undefined) window.disk.files.set(NOTES.path, `# [Run](retry.mmd)\n\n${notes}`);
  await write(RETRY);
  await settled(window.execute('vscode.openWith', FILE, RECORDING));
}

test('a note follows its line, has no step without it, and returns with it', async () => {
  await openStory();
  await run('addNote', { event: RETRIED, text: 'The retry' });
  await write([...EARLIER, ...RETRY]);
  expect(page().notes).toMatchObject([{ text: 'The retry', event: RETRIED + 4 }]);
  await write([...EARLIER, ...RETRY.toSpliced(3, 1)]);
  await run('editNote', { note: nameNote(page().notes, 0), text: 'Edited' });
  expect(page().notes).toMatchObject([{ text: 'Edited', event: -1, isDetached: true }]);
  await write(RETRY);
  expect(page().notes).toMatchObject([{ text: 'Edited', event: RETRIED }]);
});

describe('an older note', () => {
  const older = (location: string): string =>
    `## alice sends “charge” to shop <!-- ${location} -->\n\n*— Anna*\n\nOlder\n`;
  const stored = (): string => window.disk.read(NOTES);
  const edit = () => run('editNote', { note: nameNote(page().notes, 0), text: 'Edited' });

  test('on the only line that fits gets its identity when it is edited', async () => {
    await openStory(older('At the first send of charge from alice to shop'));
    await write(ATTEMPT);
    expect(page().notes).toMatchObject([{ event: 0 }]);
    await edit();
    await write([...EARLIER, ...ATTEMPT]);
    expect(page().notes).toMatchObject([{ text: 'Edited', event: 4 }]);
  });

  test('on one of two equal lines gets an identity only when its step is confirmed', async () => {
    await openStory(older('At the second send of charge from alice to shop'));
    await edit();
    expect(page().notes).toMatchObject([{ text: 'Edited', event: -1, likely: { event: RETRIED } }]);
    expect(stored()).not.toContain('line-');

    const place = { on: 'stretch', event: RETRIED, until: RETRIED } as const;
    await settled(
      page().saveNote({ note: nameNote(page().notes, 0), text: 'Edited', author: 'Anna', date: '', place }),
    );
    await write([...EARLIER, ...RETRY]);
    expect([page().notes, window.alerts]).toMatchObject([[{ text: 'Edited', author: 'Anna', event: RETRIED + 4 }], []]);
  });
});
