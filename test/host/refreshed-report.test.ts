// @module-tag slow
/** After *Refresh*, the picture of a recording and its unedited report describe the same spans. */
import { expect, test } from 'vitest';
import { fingerprintOf } from '../../src/base/hash';
import { LOCK_WAIT, fileOf, traceIdOf } from '../formats/together-spans';
import { uriOf } from './club-window';
import { REVIEW, Sharer, pictureIn } from './share-window';

const TRACE = 'shop.otlp.jsonl';
const LATER = { statement: 'DELETE FROM carts', from: 706, to: 800, error: 'Mark-token' };
const GROWN = LOCK_WAIT.with(1, { ...LOCK_WAIT[1]!, calls: [...LOCK_WAIT[1]!.calls, LATER] });

async function inserted(change: (text: string) => string): Promise<Sharer> {
  const sharer = await Sharer.open({ [TRACE]: fileOf(LOCK_WAIT) });
  await sharer.openRecording(TRACE);
  await sharer.showTraces([traceIdOf(1)]);
  await sharer.showView({ timeDirection: 'right', spacing: 'scale', story: true });
  await sharer.share('insertRecording');
  await sharer.club.edit(/^[^]*$/, change(sharer.club.textOf(REVIEW)), REVIEW);
  return sharer;
}

async function grow(sharer: Sharer): Promise<void> {
  await sharer.club.settled(sharer.window.disk.write(uriOf(TRACE), fileOf(GROWN)));
  await sharer.refresh();
}

/** The comment of 0.16.0 has the fingerprint of the whole insertion. */
function withOlderComment(text: string): string {
  return text.replace(
    /(!\[[^]*)\n> <!-- report .*/,
    (_, lines: string) => `${lines}\n> <!-- end ${fingerprintOf(lines)} -->`,
  );
}

test.each([
  ['as inserted', (text: string) => text],
  ['after a formatter', (text: string) => text.replaceAll('> - ', '> * ').replaceAll('\n', '\r\n')],
  ['with an older comment', withOlderComment],
])('a report %s follows its recording, and gains no quotation', async (_, change) => {
  const sharer = await inserted(change);
  const before = sharer.club.textOf(REVIEW);
  expect(before).toMatch(/2 spans[^]*At the same time/);
  await sharer.refresh();
  expect(sharer.club.textOf(REVIEW), 'with the same recording').toBe(before);

  await grow(sharer);
  const text = sharer.club.textOf(REVIEW);
  expect(pictureIn(sharer).svg).toContain('3 spans');
  expect(text).toMatch(/3 spans[^]*DELETE carts[^]*At the same time/);
  expect([text.match(/2 spans|Mark-token/g), text.match(/\*\*Report/g)!.length]).toEqual([null, 1]);
  expect(sharer.window.questions).toEqual([]);
});

test.each([
  ['a word', (text: string) => text.replace('**Findings**', '**My findings**')],
  ['a link', (text: string) => text.replace('2 spans', '[2 spans](https://example.org)')],
  ['a line after its comment', (text: string) => text.replace(/<!-- report .*/, '$&\n> My conclusion.')],
  ['a word, and an older comment', (text: string) => withOlderComment(text).replace('**Findings**', '**Mine**')],
])('a report with %s of its reader stays, and Refresh says so', async (_, change) => {
  const sharer = await inserted(change);
  const before = sharer.club.textOf(REVIEW);
  await sharer.refresh();
  expect(sharer.window.notices.at(-1)).toBe('Refreshed 1 diagram.');
  await grow(sharer);
  expect(sharer.club.textOf(REVIEW)).toBe(before.replace('608 ms]', '703 ms]'));
  expect(sharer.window.notices.at(-1)).toMatch(/The report at line \d+ is not updated/);
});

test.each([
  ['gets the new duration', (text: string) => text, /^Timeline: [^:]*: 2(?:\.\d+)? s$/],
  ['stays if its reader has edited it', (text: string) => text.replace('](', ', too slow]('), / \d+ ms, too slow$/],
])('the alt text of a picture %s', async (_, change, expected) => {
  const sharer = await inserted(change);
  const longer = LOCK_WAIT.with(1, {
    ...LOCK_WAIT[1]!,
    calls: [...LOCK_WAIT[1]!.calls, { ...LATER, to: 2100, error: undefined }],
  });
  await sharer.club.settled(sharer.window.disk.write(uriOf(TRACE), fileOf(longer)));
  await sharer.refresh();
  expect(/!\[(.*?)\]\(/.exec(sharer.club.textOf(REVIEW))![1]).toMatch(expected);
});
