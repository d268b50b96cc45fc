// @module-tag slow
/** Notes on a bundled recording, and the requests of a trace file in the export of a folder. */
import { expect, test } from 'vitest';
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
