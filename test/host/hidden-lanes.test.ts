// @module-tag slow
/** An output has nothing of a lane that its author has hidden: not in its texts, its pictures or its embedded trace. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fingerprintOf } from '../../src/base/hash';
import { openRun } from '../../src/player/run/open-run';
import { openSequence } from '../../src/player/run/open-sequence';
import { nameNote } from '../../src/rpc/named-note';
import { root } from '../bundled';
import { LOCK_WAIT, fileOf, traceIdOf } from '../formats/together-spans';
import { REVIEW, Sharer, pictureIn } from './share-window';
import type { Page } from './walk/fake/page';

const span = (id: string, service: string, name: string, ms: number, fields: object): object => ({
  traceId: 'a'.repeat(32),
  id: id.repeat(16),
  name,
  localEndpoint: { serviceName: service },
  timestamp: 1_800_000_000_000_000 + ms * 1000,
  duration: (100 - 2 * ms) * 1000,
  ...fields,
});
const FAILED = { tags: { error: 'true' } };
/** The request fails in the hidden service, after a write. */
const SPANS = JSON.stringify([
  span('1', 'shop', 'checkout', 0, { kind: 'SERVER', ...FAILED }),
  span('2', 'shop', 'charge', 5, { kind: 'CLIENT', parentId: '1'.repeat(16), ...FAILED }),
  span('3', 'unseen', 'charge', 10, { kind: 'SERVER', parentId: '2'.repeat(16), ...FAILED }),
  span('4', 'unseen', 'insert', 15, {
    kind: 'CLIENT',
    parentId: '3'.repeat(16),
    tags: { 'db.system': 'postgresql', 'db.statement': 'INSERT INTO unseen_payments VALUES (1)' },
  }),
  span('5', 'unseen', 'unseenCheck', 16, { parentId: '3'.repeat(16), ...FAILED }),
]);
const LOG = [
  { service: 'shop', event: 'send', to: 'mail', type: 'Notify', msg_id: 1 },
  { service: 'mail', event: 'receive', from: 'shop', type: 'Notify', msg_id: 1 },
  { service: 'mail', event: 'send', to: 'unseen', type: 'Letter', msg_id: 2 },
  { service: 'unseen', event: 'receive', from: 'mail', type: 'Letter', msg_id: 2 },
  { service: 'unseen', event: 'send', to: 'unseen', type: 'UnseenReminder', msg_id: 3 },
  { service: 'unseen', event: 'send', to: 'shop', type: 'Thanks', msg_id: 4 },
  { service: 'shop', event: 'receive', from: 'unseen', type: 'Thanks', msg_id: 4 },
]
  .map((line, k) => `${JSON.stringify({ time: `2026-09-21T14:13:2${k}.000Z`, ...line })}\n`)
  .join('');
const TIMELINE = { timeDirection: 'right', spacing: 'scale', story: true } as const;
const SEQUENCE = { view: 'sequence', story: true } as const;

test.each<[string, string, Page['scene']]>([
  ['the timeline of spans', SPANS, TIMELINE],
  ['the tree of spans', SPANS, { tree: { folds: undefined } }],
  ['the sequence diagram of spans', SPANS, SEQUENCE],
  ['a log', LOG, {}],
])('%s', async (_, content, scene) => {
  const sharer = await Sharer.open({ 'run.jsonl': content });
  await sharer.openRecording('run.jsonl');
  await sharer.club.run('addNoteToLane', { node: 'unseen', event: 0, text: 'Unseen note' });
  await sharer.club.run('addNote', { event: 0, text: 'Shown note' });
  await sharer.showView({ ...scene, hiddenLanes: ['of another run'] });
  expect((await sharer.share('present')).text).toMatch(/^(?=.*unseen)(?=.*Unseen note)/);

  await sharer.showView({ ...scene, hiddenLanes: ['unseen'] });
  for (const entry of ['present', 'exportPlayer', 'exportNotes']) {
    const { text } = await sharer.share(entry);
    expect.soft(text.match(/.{0,30}unseen.{0,30}/gi), entry).toBeNull();
    expect.soft(text, entry).toMatch(/^(?=[^]*shop)(?=[^]*Shown note)/);
  }
  for (const entry of ['exportPicture', 'copyMermaid', 'insertRecording']) {
    const { text } = await sharer.share(entry);
    expect.soft([text.includes('shop'), text.match(/.{0,30}unseen.{0,30}/g)], entry).toEqual([true, null]);
  }
  const { run, html } = (await sharer.share('present')).deck!.pages[0]!;
  if (content === SPANS) expect(html, 'the failure stays').toMatch(/hidden node 1 hidden operation \d failed/);
  if (run === undefined) return;
  const open = openRun(run, 900);
  expect([open.laneXs.length, openSequence(open).whole.heads.length]).toEqual([2, 2]);
});

/** Inserts the log with notes on the message to the hidden lane, on the steps up to its arrival, and on that lane. */
async function insertedWithNotes(): Promise<Sharer> {
  const sharer = await Sharer.open({ 'run.jsonl': LOG });
  await sharer.openRecording('run.jsonl');
  await sharer.club.run('addNote', { event: 2, text: 'Sent' });
  await sharer.club.run('addNoteToStretch', { event: 0, until: 3, text: 'Round trip' });
  await sharer.club.run('addNoteToLane', { node: 'unseen', event: 0, text: 'Slow' });
  await sharer.showView({ hiddenLanes: ['unseen'] });
  await sharer.share('insertRecording');
  return sharer;
}

const lettersIn = (sharer: Sharer): string[] => pictureIn(sharer).svg.match(/(?<="remark-letter"[^>]*>)\w+/g) ?? [];

test('an inserted note does not name a hidden node, is inserted once, and follows an edit of its note', async () => {
  const sharer = await insertedWithNotes();
  const { club, page } = sharer;
  const inserted = club.textOf(REVIEW);
  expect(inserted.match(/<!-- remark/g)).toHaveLength(3);
  expect((inserted + pictureIn(sharer).svg).match(/.{0,30}unseen.{0,30}/g)).toBeNull();
  expect([await club.refresh(undefined, REVIEW), club.textOf(REVIEW)]).toEqual([[], inserted]);
  expect(lettersIn(sharer).sort()).toEqual(['A', 'B']);

  for (const k of page.notes.keys())
    await club.run('editNote', { note: nameNote(page.notes, k), text: `${page.notes[k]!.text} again` });
  await club.refresh(() => 'select', REVIEW);
  expect(club.textOf(REVIEW).match(/again|<!-- remark|unseen/g)).toEqual(
    Array.from({ length: 3 }, () => ['again', '<!-- remark']).flat(),
  );
});

test('an export does not call the original of an edited inserted note gone if it has only changed', async () => {
  const { club, page } = await insertedWithNotes();
  const sent = page.notes.findIndex(({ text }) => text === 'Sent');
  await club.run('editNote', { note: nameNote(page.notes, sent), text: 'Posted' });
  await club.edit('** Sent', '** Sent, and edited here', REVIEW);
  const { deck, warning } = await club.exported(REVIEW);
  expect([deck.includes('edited here'), warning.includes('is gone')]).toEqual([true, false]);
});

test('an inserted note of 0.16.0 is recognized, and Refresh removes the names from its comment', async () => {
  const sharer = await insertedWithNotes();
  const { club } = sharer;
  await club.edit('** Sent', '** Sent, and edited here', REVIEW);
  const current = club.textOf(REVIEW);
  const names = new Map(['shop', 'mail', 'unseen'].map((name) => [`hash:${fingerprintOf(name)}`, name]));
  await club.edit(
    current,
    current.replace(/hash:\w+/g, (key) => names.get(key)!),
    REVIEW,
  );
  expect(club.textOf(REVIEW)).toMatch(/: At the first send from mail to unseen with branches line-/);
  expect(club.textOf(REVIEW)).toContain(': Lane unseen -->');

  expect((await club.exported(REVIEW)).warning).not.toContain('lacks');
  expect([await club.refresh(undefined, REVIEW), club.textOf(REVIEW)]).toEqual([[], current]);
  expect(lettersIn(sharer).sort()).toEqual(['A', 'B']);
});

test.for([
  ['redis1', 'Failover from hidden node 1 to redis3'],
  ['master', 'A text that may name a hidden node is omitted.'],
] as const)('the findings of a cluster with the hidden node “%s”', async ([name, finding]) => {
  const log = readFileSync(join(root, 'media/traces/clusters/redis-split-brain.log'), 'utf8');
  const sharer = await Sharer.open({ 'cluster.log': log.replaceAll('redis1', name) });
  await sharer.openRecording('cluster.log');
  await sharer.showView({ hiddenLanes: [name] });
  const { text } = await sharer.share('insertRecording');
  expect(text).toContain(finding);
  expect(text).not.toMatch(/redis1|from master|both hidden node/);
  for (const entry of ['present', 'exportPicture', 'copyMermaid'])
    expect.soft((await sharer.share(entry)).text.match(/.{0,40}redis1.{0,40}/g), entry).toBeNull();
});

test('the diagram of several requests', async () => {
  const read = { statement: 'hget cart', from: 706, to: 709 };
  const requests = LOCK_WAIT.map(({ route, calls }) => ({ route, calls: [...calls, read] }));
  const sharer = await Sharer.open({ 'shop.otlp.jsonl': fileOf(requests) });
  await sharer.openRecording('shop.otlp.jsonl');
  await sharer.showTraces([1, 0].map(traceIdOf));
  await sharer.showView(SEQUENCE);
  expect((await sharer.share('present')).text).toMatch(/redis/);
  await sharer.showView({ ...SEQUENCE, hiddenLanes: ['redis'] });
  const { text } = await sharer.share('present');
  expect([text.match(/redis|hget/gi), text.includes('UPDATE events')]).toEqual([null, true]);
});
