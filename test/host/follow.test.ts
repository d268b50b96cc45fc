// @module-tag slow
/** Following an identifier in an open file, and among received traces. */
import { expect, test, vi } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { openTrace } from '../../src/host/recording/open-trace';
import { spanDetailOf } from '../../src/host/view/explain-queries';
import type { LiveRun } from '../../src/host/view/feed';
import { togetherReference } from '../../src/trace/file-parts';
import { explainedOf } from '../../src/trace/span-report/explained';
import { fileOf, requestLine, traceIdOf } from '../formats/together-spans';
import type { StoreRequest } from '../formats/together-spans';
import { receivedDiagram } from '../receiver/diagram';
import { batchOf } from '../receiver/requests';

const ORDER = { kind: 'order', value: '116' };
const REQUESTS = [116, 116, 7, 116, 116].map((order, n): StoreRequest => ({
  route: 'PUT /orders',
  calls: [{ statement: `UPDATE orders SET note = ? WHERE id = ${order}`, from: 100 * n + 5, to: 100 * n + 10 }],
}));

function drawnTraces(run: LiveRun | undefined): string[] {
  const { together, summary } = explainedOf(run!.trace)!.explanation;
  return together?.requests.map(({ trace }) => trace) ?? [summary.trace];
}

test('an open file follows the identifier of a span without reading the file again, and keeps its notes', async () => {
  const bytes = vi.fn(async () => new TextEncoder().encode(`${fileOf(REQUESTS)}{not JSON}\n`));
  const onError = vi.fn();
  const source = { path: 'shop.otlp.jsonl', bytes, layout: () => undefined, promptLayout: async () => undefined };
  const file = openTrace({ ...source, onLoadStart() {}, onRead() {}, onError });
  await file.settled();
  const { holes } = file.run!.trace;
  file.showPart(togetherReference([traceIdOf(1)]));
  await file.settled();
  expect(spanDetailOf(file.run!, 0).identifiers).toEqual([ORDER]);

  const { traces } = runToEnd(file.run!.trace.filePart!.identifiers!.follow(ORDER, traceIdOf(1)));
  file.showPart(togetherReference(traces));
  await file.settled();
  expect([traces[0], drawnTraces(file.run)]).toEqual([traceIdOf(1), [0, 1, 3, 4].map(traceIdOf)]);
  expect([holes.length, file.run!.trace.holes]).toEqual([1, holes]);
  expect([bytes.mock.calls.length, onError.mock.calls]).toEqual([1, []]);

  file.reload();
  file.showPart(togetherReference([traceIdOf(2)]));
  await file.settled();
  expect([bytes.mock.calls.length, drawnTraces(file.run)]).toEqual([2, [traceIdOf(2)]]);
});

test('a received request of the identifier joins its diagram, until the user selects another trace', async () => {
  const { take, feed, next, updated } = receivedDiagram();
  const receive = (n: number) => take(batchOf(JSON.parse(requestLine(REQUESTS[n]!, n)) as object));
  receive(0);
  await updated();
  expect((await feed.lookUp('116')).found).toEqual([{ ...ORDER, requestCount: 1 }]);
  expect((await feed.followIdentifier(ORDER)).message).toBe('Only one request records order 116.');
  [1, 2].forEach(receive);
  await updated();
  expect(drawnTraces(feed.run)).toEqual([0, 1].map(traceIdOf));
  receive(3);
  await updated();
  expect(drawnTraces(feed.run)).toEqual([0, 1, 3].map(traceIdOf));
  await next(traceIdOf(2));
  receive(4);
  await updated();
  expect(drawnTraces(feed.run)).toEqual([traceIdOf(2)]);
});

test('the request that last wrote a cache key is offered, and adding it continues the follow', async () => {
  const { take, feed, updated } = receivedDiagram();
  const reads = (n: number): StoreRequest => ({
    ...REQUESTS[n]!,
    calls: [...REQUESTS[n]!.calls, { statement: 'get rates', from: 100 * n + 20, to: 100 * n + 21 }],
  });
  const fill = { route: 'POST /refresh', calls: [{ statement: 'set rates ?', from: 2, to: 3 }] };
  for (const [n, request] of [reads(0), reads(1), fill].entries())
    take(batchOf(JSON.parse(requestLine(request, n)) as object));
  await updated();
  await feed.followIdentifier(ORDER);
  await updated();
  expect(explainedOf(feed.run!.trace)!.explanation.together!.keyWriters).toMatchObject([{ trace: traceIdOf(2) }]);
  feed.showPart(togetherReference([0, 1, 2].map(traceIdOf)));
  await updated();
  expect(feed.run!.trace.header.title).toBe('order 116 · 2 requests, and 1 that wrote the same key');
});
