// @module-tag slow
/** An output has nothing of a lane that its author has hidden: not in its texts, its pictures or its embedded trace. */
import { expect, test } from 'vitest';
import { openRun } from '../../src/player/run/open-run';
import { openSequence } from '../../src/player/run/open-sequence';
import { LOCK_WAIT, fileOf, traceIdOf } from '../formats/together-spans';
import { Sharer } from './share-window';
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
