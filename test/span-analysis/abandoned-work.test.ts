/** Which failures only follow from a caller that has given up, and how a span with several calls is named and drawn. */
import { expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { fittedRange } from '../../src/diagram/tree/fitted-range';
import { extentOf } from '../../src/diagram/tree/tree-bars';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import type { Span } from '../../src/spans/span';
import { treeRowsOf } from '../../src/trace/span-report/tree-rows';
import { explainAll, span } from './spans';

const POST = { 'http.request.method': 'POST' };
const served = (route: string) => ({ ...POST, 'http.route': route, 'http.response.status_code': 200 });

/** The proxy gives up at 1 s. The shop continues, and its call to the mail service fails. */
function abandoned(endMs: number, message: string): Span[] {
  return [
    span('proxy', 0, 1001, { service: 'proxy', attributes: { ...POST, 'http.response.status_code': 504 } }),
    span('proxy/call', 0, 1000, {
      service: 'proxy',
      kind: 'client',
      attributes: POST,
      failed: true,
      message: 'timeout',
    }),
    span('call/shop', 1, endMs + 5, { kind: 'server', attributes: served('/orders') }),
    span('shop/mail', 10, endMs, { kind: 'client', attributes: POST, failed: true, message }),
  ];
}
const isQuoted = (spans: readonly Span[], message: string): boolean =>
  explainAll(spans).findings.some(({ text }) => text.includes(message));

it.each([
  'read: connection reset by peer',
  'socket hang up',
  'unexpected EOF',
  "('Connection aborted.', RemoteDisconnected('Remote end closed connection without response'))",
  'Server disconnected',
  'The operation was aborted due to timeout',
  'net/http: request canceled (Client.Timeout exceeded while awaiting headers)',
  'canceling statement due to statement timeout',
  'current transaction is aborted',
])('“%s” is a cancellation only within 100 ms of the caller leaving', (message) => {
  const quoted = [1000, 1100, 1101, 5000].map((endMs) => isQuoted(abandoned(endMs, message), message));
  expect(quoted).toEqual([false, false, true, true]);
});

it.each([
  'order 7 is already cancelled',
  'cannot pay a cancelled order',
  'OrderCancelledError',
  'cancellation fee is missing',
  'the payment deadline has passed',
])('“%s” is an error of the application, and no cancellation', (message) =>
  expect([1050, 5000].map((endMs) => isQuoted(abandoned(endMs, message), message))).toEqual([true, true]),
);

it.each([
  'context canceled',
  'context deadline exceeded',
  'ClientAbortException: Broken pipe',
  'canceled',
  '1 CANCELLED: Cancelled on client',
  'rpc error: code = Canceled desc = grpc: the client connection is closing',
  'asyncio.exceptions.CancelledError',
  'System.OperationCanceledException',
  'StandaloneCoroutine was cancelled',
  'canceling statement due to user request',
])('“%s” is a cancellation at any later time', (message) =>
  expect(isQuoted(abandoned(5000, message), message)).toBe(false),
);

it('a connection that is lost when a nearer caller leaves is a cancellation', () => {
  const spans = [
    ...abandoned(5000, 'timeout'),
    span('mail/server', 11, 5030, { service: 'mail', kind: 'server', attributes: served('/send') }),
    span('server/smtp', 12, 5020, { service: 'mail', kind: 'client', failed: true, message: 'socket hang up' }),
  ];
  expect(isQuoted(spans, 'socket hang up')).toBe(false);
});

it('a client span keeps its name if the servers below it have different routes', () => {
  const nameWith = (route: string, attributes = {}): string =>
    explainAll([
      span('user_checkout', 0, 100, { kind: 'client', attributes }),
      span('user_checkout/add_to_cart', 1, 20, { kind: 'client' }),
      span('add_to_cart/cart', 2, 19, { service: 'shop', kind: 'server', attributes: served(route) }),
      span('user_checkout/checkout', 30, 99, { service: 'shop', kind: 'server', attributes: served('/checkout') }),
    ]).name;
  expect([nameWith('/cart'), nameWith('/checkout'), nameWith('/token', POST)]).toEqual([
    'user_checkout',
    'POST /checkout',
    'POST /checkout',
  ]);
});

it('a span whose clock is behind stretches the axis of the tree only while its row is in view', () => {
  const spans = [span('root', 0, 15_000), span('root/step', 10, 20), span('step/early', -28_000, -27_999)];
  const rows = treeRowsOf(runToEnd(analyzeSpans(spans)));
  const startOf = (...inView: number[]): number => fittedRange(rows, extentOf(rows), Int32Array.from(inView), 0).start;
  expect([startOf(0, 1), startOf(0, 1, 2)]).toEqual([0, -28e6]);
});
