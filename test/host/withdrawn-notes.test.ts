// @module-tag slow
/** A note that becomes private after its insertion leaves the shared documents too, also in the other clones. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { nameNote } from '../../src/rpc/named-note';
import { cloneForEach, git } from '../git-club';
import { Club, DOCUMENT, uriOf } from './club-window';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';

const ANNA = 'reply-lost.anna.notes.md';
const [REMOVE, KEEP, CANCEL] = [0, 1, 2];
const wordsIn = (text: string): string[] => [...new Set(text.match(/(?:secret|public)(?=-text)/g))].sort();
const ANNAS_REMARK = /\n *> \*\*.*Anna[^]*?-->\n/;

let extension: Extension;
beforeAll(async () => void (extension = await loadExtension()));

function openClub(files: Record<string, string>, member?: string): Club {
  const club = new Club(extension, files, member);
  onTestFinished(() => club.window.close());
  return club;
}

/** Resolves to the files of a workspace whose study notes have a remark by Anna and one by Boris. */
async function inserted(): Promise<Record<string, string>> {
  const club = openClub({ 'ddia.md': DOCUMENT });
  await club.insert('reply-lost');
  await club.writeNote('reply-lost', 'secret-text');
  await club.writeNote('reply-lost', 'public-text', { author: 'Boris' });
  await club.refresh(() => 'select');
  const { files } = club;
  club.window.close();
  return files;
}

async function checkPrivate(club: Club, text = 'secret-text'): Promise<void> {
  const page = await club.open('reply-lost');
  const note = nameNote(
    page.notes,
    page.notes.findIndex((each) => each.text === 'secret-text'),
  );
  await club.settled(page.saveNote({ note, text, author: 'Anna', date: '', isPrivate: true }));
}

const ROUTES = {
  checkbox: (club: Club) => checkPrivate(club),
  'checkbox, with a new text': (club: Club) => checkPrivate(club, 'Quite different words'),
  move: (club: Club) => club.rename(ANNA, `private/${ANNA}`),
};

test.each([
  ['checkbox', REMOVE, ['public']],
  ['move', REMOVE, ['public']],
  ['checkbox', KEEP, ['public', 'secret']],
  ['move', CANCEL, ['public', 'secret']],
] as const)('two clones, after the %s and the button %i', async (route, button, exported) => {
  const parent = mkdtempSync(join(tmpdir(), 'faultline-withdrawn-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const [anna, moderator] = cloneForEach(parent, ['anna', 'moderator']) as [string, string];
  const share = (files: Record<string, string>): void => {
    git(anna, 'rm', '-r', '--ignore-unmatch', '.');
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(anna, name)), { recursive: true });
      writeFileSync(join(anna, name), text);
    }
    git(anna, 'add', '-A');
    git(anna, 'commit', '-m', 'Work');
    git(anna, 'push');
    git(moderator, 'pull', '--ff-only');
  };
  const files = { ...(await inserted()), '.gitignore': 'private/\n' };
  share(files);

  const author = openClub(files);
  author.window.pickedButton = button;
  await ROUTES[route](author);
  expect(author.window.questions).toEqual(['Also remove 1 inserted note from ddia.md?']);
  expect(wordsIn((await author.exported()).deck)).toEqual(button === KEEP ? exported : ['public']);
  // Only the saved files are committed.
  share(Object.fromEntries(Object.keys(author.files).map((name) => [name, author.window.disk.read(uriOf(name))])));
  author.window.close();

  const names = git(moderator, 'ls-files', '-z').split('\0').filter(Boolean);
  const pulled = Object.fromEntries(names.map((name) => [name, readFileSync(join(moderator, name), 'utf8')]));
  const { deck, warning } = await openClub(pulled, 'Moderator').exported();
  expect([wordsIn(Object.values(pulled).join()), wordsIn(deck)]).toEqual([exported, exported]);
  expect(warning).toMatch(
    button === REMOVE ? /^$/ : /1 inserted note whose original is gone, at line \d+\. That text is included\./,
  );
});

test.each(Object.entries(ROUTES))('the %s changes only the remark, in each shared document', async (_, makePrivate) => {
  const files = await inserted();
  const study = files['ddia.md']!;
  const mixed = (text: string): string => text.replace(/(?<=#.*|-->)\n/g, '\r\n');
  const edited = study.replace('secret-text', 'My own wording');
  const club = openClub({ ...files, 'mixed.md': mixed(study), 'edited.md': edited, 'private/own.md': study });
  await makePrivate(club);
  const expected = study.replace(ANNAS_REMARK, '');
  expect(wordsIn(expected)).toEqual(['public']);
  expect(club.window.questions).toEqual(['Also remove 3 inserted notes from ddia.md, edited.md and mixed.md?']);
  expect(club.files).toMatchObject({
    'ddia.md': expected,
    'edited.md': expected,
    'mixed.md': mixed(expected),
    'private/own.md': study,
  });
});

test('the picture loses the letter of the remark', async () => {
  const club = openClub({ 'ddia.md': DOCUMENT });
  await club.writeNote('reply-lost', 'secret-text');
  await club.writeNote('reply-lost', 'public-text', { event: 5 });
  await club.insert('reply-lost');
  await club.refresh();
  const picture = (): string => club.textOf(/diagrams\S+svg/.exec(club.textOf())![0]);
  const letters = (): string[] => picture().match(/(?<=class="remark-letter"[^>]*>)\w+/g)!;
  expect(letters()).toEqual(['A', 'B']);
  await checkPrivate(club);
  expect([letters(), (await club.exported()).warning]).toEqual([['B'], '']);
});

test('a note without a remark becomes private without a question', async () => {
  const club = openClub({ 'ddia.md': DOCUMENT });
  await club.writeNote('reply-lost', 'secret-text');
  await checkPrivate(club);
  expect([club.window.questions, wordsIn(club.textOf(`private/${ANNA}`))]).toEqual([[], ['secret']]);
});

test.each<[string, (files: Record<string, string>) => Record<string, string>]>([
  ['is edited', (files) => ({ ...files, 'ddia.md': files['ddia.md']!.replace('secret-text', 'secret-text, I think') })],
  ['is in a clone without notes files', ({ 'reply-lost.boris.notes.md': _, ...files }) => files],
])('an export reports a remark without a note that %s', async (_, change) => {
  const { [ANNA]: _gone, ...files } = await inserted();
  expect((await openClub(change(files)).exported()).warning).toMatch(
    / gone, at lines? [\d, ]+\. That text is included\./,
  );
});

test('an export does not report a remark that it omits as a comment', async () => {
  const { [ANNA]: _gone, ...files } = await inserted();
  const commented = files['ddia.md']!.replace(ANNAS_REMARK, '\n  %%\n$&\n  %%\n');
  const { deck, warning } = await openClub({ ...files, 'ddia.md': commented }).exported();
  expect([wordsIn(deck), warning.includes('is included')]).toEqual([['public'], false]);
});
