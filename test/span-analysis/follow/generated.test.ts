// @module-tag slow
/** Follows the orders of generated shops, whose generator knows the requests of each order and its race. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { followIdentifier } from '../../../src/span-analysis/follow/first-requests';
import type { OrderFact } from '../../../src/span-analysis/follow/order-fact';
import { recordedOrder } from '../../../src/span-analysis/follow/recorded-order';
import type { ListedTrace } from '../../../src/span-analysis/trace-list';
import { seeds } from '../../sampling';
import type { RecordedSpan } from '../programs/recorder';
import { generateTraffic } from '../programs/traffic/generate';
import { interpretTraffic } from '../programs/traffic/interpret';
import { spanFile } from '../spans';
import { RACES, encodeShop, generateShop, withHalfOfTraces, withSkewedClocks } from './shop';
import type { TrueOrder } from './shop';

const SEEDS = seeds(140, 4);

type Change = (spans: readonly RecordedSpan[], seed: number) => readonly RecordedSpan[];
const AS_RECORDED: Change = (spans) => spans;

function tracesOf(spans: readonly RecordedSpan[]): readonly ListedTrace[] {
  return spanFile(encodeShop(spans)).traces;
}

/** Returns the facts of the first diagram of an order. As in the editor, they depend only on its trace IDs. */
function factsOfOrder({ id }: TrueOrder, traces: readonly ListedTrace[]): readonly OrderFact[] {
  const { drawn } = runToEnd(followIdentifier({ kind: 'order', value: id }, traces));
  return drawn.length === 0 ? [] : runToEnd(recordedOrder(drawn, traces)).facts;
}

it('finds exactly the requests of each order, and draws at most four', () => {
  for (const seed of SEEDS) {
    const { spans, orders } = generateShop(seed);
    const traces = tracesOf(spans);
    for (const { id, requests } of orders) {
      const followed = runToEnd(followIdentifier({ kind: 'order', value: id }, traces));
      expect(
        followed.requests.map(({ summary }) => summary.trace),
        `seed ${seed}`,
      ).toEqual(requests);
      expect(followed.drawn).toHaveLength(4);
    }
  }
});

function marksOf(orders: readonly TrueOrder[], spans: readonly RecordedSpan[]): string[][] {
  const traces = tracesOf(spans);
  return orders.map((order) => factsOfOrder(order, traces).map(({ kind, at }) => `${kind} ${at.id}`));
}

it.for(RACES)('states the planted race %s, and nothing about the other orders', (race) => {
  for (const seed of SEEDS) {
    const { spans, orders } = generateShop(seed, race);
    const planted = orders.map(({ marked }) => (marked === undefined ? [] : [`${race} ${marked.id}`]));
    expect(marksOf(orders, spans), `seed ${seed}`).toEqual(planted);
    // Only messages reach the consumers, so their skew can hide a race. It can also move a publish to the end of the
    // recording, where its message may still be on its way. It must not create a statement.
    const hidden = orders.map(() => []);
    const allowed = race === 'overtaken' || race === 'no-consumer' ? [planted, hidden] : [planted];
    expect(allowed, `seed ${seed}, skewed`).toContainEqual(marksOf(orders, withSkewedClocks(spans, seed)));
  }
});

it('gives a batch to none of its orders', () => {
  const traffic = seeds(140, 14).map((seed) => interpretTraffic(generateTraffic(seed)));
  expect(
    traffic.some(({ messages }) => messages.some((each) => each.deliveries.some(({ batchSize }) => batchSize > 1))),
  ).toBe(true);
  for (const { spans, messages } of traffic) {
    const traces = tracesOf(spans);
    for (const { request, root } of messages) {
      const { requests } = runToEnd(followIdentifier({ kind: 'order', value: String(request.order) }, traces));
      const served = requests.filter((each) => each.summary.service === 'web');
      expect(served.map(({ summary }) => summary.trace)).toEqual([root.trace]);
    }
  }
});

it.for<[string, Change]>([
  ['as recorded', AS_RECORDED],
  ['with half of the traces', withHalfOfTraces],
  ['with skewed clocks', withSkewedClocks],
  ['with an untraced consumer', (spans) => spans.filter(({ service }) => service !== 'mailer')],
])('states nothing about serial requests, %s', ([, change]) => {
  for (const seed of SEEDS) {
    const { spans, orders } = generateShop(seed);
    const traces = tracesOf(change(spans, seed));
    for (const { id } of orders) {
      const { requests } = runToEnd(followIdentifier({ kind: 'order', value: id }, traces));
      const facts = requests.length === 0 ? [] : runToEnd(recordedOrder(requests, traces)).facts;
      expect(
        facts.map(({ kind }) => kind),
        `seed ${seed}, order ${id}`,
      ).toEqual([]);
    }
  }
});
