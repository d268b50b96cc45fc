/** In a shared copy of a HAR file, only requests with the same path have the same label. */
import { expect, test } from 'vitest';
import { readAll } from '../../src/formats/format';
import { har } from '../../src/formats/vendors/har';
import { quotationsOf, sharedCopy } from '../../src/sharing/shared-copy';
import { KIND, labelOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';

function payments(...orders: number[]): Trace {
  const entries = orders.map((order, n) => ({
    startedDateTime: `2026-03-02T10:00:0${n}.000Z`,
    time: 80,
    request: { method: 'POST', url: `https://shop.example/orders/${order}/pay?token=s` },
    response: { status: n === 0 ? 503 : 200 },
  }));
  return readAll(har.read!({}), JSON.stringify({ log: { entries } })).trace;
}

const eventsOf = ({ length }: Trace): number[] => Array.from({ length }, (_, event) => event);
const requestsOf = (trace: Trace, kind: number = KIND.send): string[] =>
  eventsOf(trace)
    .flatMap((event) => (trace.kind[event] === kind ? labelOf(trace, event) : []))
    .filter((label) => label.startsWith('POST'));

test('two orders get different labels, and a retry gets the label of its first attempt', () => {
  const copy = sharedCopy(payments(116, 117, 116));
  const expected = ['POST /orders/… (1)', 'POST /orders/… (2)', 'POST /orders/… (1)'];
  expect([requestsOf(copy), requestsOf(copy, KIND.deliver)]).toEqual([expected, expected]);
  expect(JSON.stringify([copy.labels, eventsOf(copy).map(copy.detail)])).not.toMatch(/11[67]|token/);
  expect(requestsOf(sharedCopy(payments(116, 116)))).toEqual(['POST /orders/…', 'POST /orders/…']);
});

test('a selected name restores the ID of its order, but no query string', () => {
  const trace = payments(116, 117);
  const { key } = quotationsOf(trace, { events: eventsOf(trace) }).find(({ text }) => text.endsWith('/117/pay'))!;
  expect(requestsOf(sharedCopy(trace, new Set([key])))).toEqual(['POST /orders/… (1)', 'POST /orders/117/pay']);
});
