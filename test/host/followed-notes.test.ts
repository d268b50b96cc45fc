// @module-tag slow
/** *Insert* and *Refresh* offer a note on a span in each diagram that has the span. */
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
