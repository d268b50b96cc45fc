// @module-tag slow
/** Notes on a bundled recording or a log, and the requests of a trace file in the export of a folder. */
import { expect, test } from 'vitest';
import type { Deck } from '../../src/player/deck';
import { traceReference } from '../../src/trace/file-parts';
import { LOCK_WAIT, fileOf, traceIdOf } from '../formats/together-spans';
import { Sharer } from './share-window';
import { Uri } from './walk/fake/values';
import { RECORDING } from './walk/fake/window';

test.each(['spans/shop.otlp.jsonl', 'clusters/redis-split-brain.log'])(
  'the notes on the bundled %s are in one file, and in the export of the folder',
  async (path) => {
    const sharer = await Sharer.open({});
    const { club } = sharer;
    await club.settled(sharer.window.execute('vscode.openWith', new Uri('faultline', `/traces/${path}`), RECORDING));
    for (const text of ['First thought', 'Second thought'])
      await club.settled(sharer.page.saveNote({ place: { on: 'event', event: 3 }, text, author: 'Anna', date: '' }));
    expect(Object.keys(club.files).filter((name) => name.endsWith('.notes.md'))).toHaveLength(1);
    await club.closeTabs();
    const { deck, warning } = await club.exported('.');
    expect(deck).toMatch(/First thought.*Second thought/);
    expect(warning).not.toContain('is missing');
  },
);

test('the export of a folder shows only the annotated request of a trace file', async () => {
  const heading = `The request (in ${traceReference(traceIdOf(2))}) <!-- The whole run -->`;
  const { club } = await Sharer.open({
    'shop.otlp.jsonl': fileOf(LOCK_WAIT),
    'shop.otlp.anna.notes.md': `# Notes on [shop](shop.otlp.jsonl)\n\n## ${heading}\n\n*— Anna*\n\nMy thought\n`,
  });
  const { deck, warning } = await club.exported('.');
  expect(deck).toContain('My thought');
  expect(deck).not.toMatch(/reindex|POST \/orders/);
  expect(warning).not.toContain('on other traces');
});

const TEXT = '# Week 1\n\nWe have read a log.\n';
const LOG = 'n1 sent Vote to n2\nn2 sent Ack to n1\n';

function notesOn(run: string): string {
  return `# Notes on [the log](${run})\n\n## The whole run\n\n*— Anna*\n\nMy thought\n`;
}

test.each<{ folder: string; files: Record<string, string>; pageCount: number }>([
  { folder: '.', files: { 'text.md': TEXT, 'vote.log': LOG, 'vote.anna.notes.md': notesOn('vote.log') }, pageCount: 2 },
  {
    folder: '.',
    files: { 'text.md': TEXT, 'a/vote.log': LOG, 'a/vote.anna.notes.md': notesOn('vote.log') },
    pageCount: 2,
  },
  { folder: 'a', files: { 'a/vote.log': LOG, 'a/vote.anna.notes.md': notesOn('vote.log') }, pageCount: 1 },
])('the export of a folder has the notes on a log: %#', async ({ folder, files, pageCount }) => {
  const { club } = await Sharer.open(files);
  const { deck, warning } = await club.exported(folder);
  expect(deck).toContain('My thought');
  expect((JSON.parse(deck) as Deck).pages).toHaveLength(pageCount);
  expect(warning).not.toContain('Not included');
});

test('the export of a folder reports its notes on a recording outside it', async () => {
  const { club } = await Sharer.open({
    'vote.log': LOG,
    'a/text.md': TEXT,
    'a/vote.anna.notes.md': notesOn('../vote.log'),
  });
  const { deck, warning } = await club.exported('a');
  expect(deck).not.toContain('My thought');
  expect(warning).toMatch(/Not included, because .*: vote\.anna\.notes\.md/);
});

test('a document of the folder can add such a recording with its notes', async () => {
  const { club } = await Sharer.open({
    'vote.log': LOG,
    'a/text.md': `${TEXT}\n[The vote](../vote.log#step=1)\n`,
    'a/vote.anna.notes.md': notesOn('../vote.log'),
  });
  const { deck, warning } = await club.exported('a');
  expect(deck).toContain('My thought');
  expect(warning).not.toContain('Not included');
});
