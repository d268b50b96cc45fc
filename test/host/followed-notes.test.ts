// @module-tag slow
/** *Insert* and *Refresh* offer a note on a span in each diagram that has the span, and an export reports it. */
import { expect, test } from 'vitest';
import { fileOf, traceIdOf } from '../formats/together-spans';
import { REVIEW, Sharer } from './share-window';

const TRACE = 'shop.otlp.jsonl';
const FILL = [
  { statement: 'get order:4413', from: 2, to: 4 },
  { statement: 'set order:4413 json', from: 280, to: 282 },
];
const REQUESTS = [
  { route: 'GET /orders', calls: FILL },
  { route: 'PUT /orders', calls: [{ statement: 'del order:4413', from: 80, to: 82 }] },
  { route: 'GET /stock', calls: [{ statement: 'get stock', from: 400, to: 402 }] },
];

async function withBothRequests(): Promise<Sharer> {
  const sharer = await Sharer.open({ [TRACE]: fileOf(REQUESTS) });
  await sharer.openRecording(TRACE);
  await sharer.showTraces([traceIdOf(0), traceIdOf(1)]);
  await sharer.showView({ view: 'sequence', story: true });
  return sharer;
}

test('an insertion of several requests has the note on a span of one', async () => {
  const sharer = await withBothRequests();
  await sharer.club.writeNote(TRACE, 'Stale fill');
  await sharer.share('insertRecording');
  expect(sharer.club.textOf(REVIEW)).toMatch(/2 requests[^]*\*\*A · .*Stale fill/);
});

test('Refresh offers a note that such an insertion lacks', async () => {
  const sharer = await withBothRequests();
  await sharer.club.writeNote(TRACE, 'Stale fill');
  sharer.window.pickItems = () => [];
  await sharer.share('insertRecording');
  expect(sharer.club.textOf(REVIEW)).not.toContain('Stale fill');
  await sharer.club.refresh(() => 'select', REVIEW);
  expect(sharer.club.textOf(REVIEW)).toMatch(/2 requests[^]*\*\*A · .*Stale fill/);
});

/** Writes a note in the diagram of some requests, and inserts the first two requests. */
async function insertedAfterNote(requests: readonly number[], isSelected: boolean): Promise<Sharer> {
  const sharer = await withBothRequests();
  await sharer.showTraces(requests.map(traceIdOf));
  await sharer.club.writeNote(TRACE, 'Stale fill', { event: 1 });
  expect(Object.values(sharer.club.files).join()).toContain('Stale fill');
  await sharer.showTraces([0, 1].map(traceIdOf));
  if (!isSelected) sharer.window.pickItems = () => [];
  await sharer.share('insertRecording');
  expect(sharer.club.textOf(REVIEW)).toContain('2 requests');
  return sharer;
}

test.each([[0], [1, 0], [0, 2]])(
  'the export reports a missing note on a span of the picture: %#',
  async (...requests) => {
    const { club } = await insertedAfterNote(requests, false);
    expect((await club.exported(REVIEW)).warning).toContain('lacks 1 public note');
  },
);

test.each([0, 2])('the export reports no note that is inserted, or on another request: %#', async (request) => {
  const { club } = await insertedAfterNote([request], true);
  const { deck, warning } = await club.exported(REVIEW);
  expect(deck.includes('Stale fill')).toBe(request === 0);
  expect(warning).toBe('');
});
