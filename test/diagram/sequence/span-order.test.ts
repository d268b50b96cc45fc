/** The loops and the order of calls in the sequence diagram of a span trace. */
import { expect, it } from 'vitest';
import { traceOfSpans } from '../timeline/drawn';
import type { SpanSketch } from '../timeline/drawn';
import { writeMermaid } from '../../writers';

const ROOT: SpanSketch = { on: 'web', kind: 'server', name: 'request', ms: [0, 200] };
const call = (name: string, start: number, end: number, more: Partial<SpanSketch> = {}): SpanSketch => ({
  on: 'web',
  kind: 'client',
  peer: 'db',
  name,
  parent: 0,
  ms: [start, end],
  ...more,
});
const times = <T>(count: number, create: (k: number) => T[]): T[] =>
  Array.from({ length: count }, (_, k) => create(k)).flat();

function linesOf(spans: SpanSketch[], story = false): string[] {
  const trace = traceOfSpans(spans);
  return [...writeMermaid(trace, { story })]
    .join('')
    .split('\n')
    .map((line) => line.trim());
}

/** Returns the sender and the receiver of each arrow among all events, such as `01`. */
function arrowsOf(spans: SpanSketch[]): string {
  return linesOf(spans)
    .flatMap((line) => /^n(\d)-\S*?n(\d):/.exec(line)?.slice(1).join('') ?? [])
    .join(' ');
}

it('draws the rounds of a sequence of calls once, in a frame', () => {
  const round = (k: number): SpanSketch[] => [call('read', 9 * k + 1, 9 * k + 4), call('write', 9 * k + 5, 9 * k + 8)];
  const lines = linesOf([ROOT, ...times(20, round)], true);
  expect(lines.filter((line) => /^loop|: (?:read|write)/.test(line))).toEqual([
    'loop 20 times',
    'n1->>n2: read',
    'n1->>n2: write',
  ]);
});

it.each([
  ['0.6 ms', 20.6, '01 10 01 10 01 10'],
  ['2 ms', 22, '01 01 10 10 01 10'],
])('orders calls that overlap by %s', (_, end, arrows) =>
  expect(arrowsOf([ROOT, call('read', 10, end), call('write', 20, 30.4), call('commit', 30, 31)])).toBe(arrows),
);

it('keeps the order of calls that start together', () =>
  expect(arrowsOf([ROOT, call('read', 10, 10.4), call('write', 10, 10.8)])).toBe('01 01 10 10'));

it('moves the work of a callee with its response', () => {
  const served: SpanSketch = { on: 'shop', kind: 'server', name: 'buy', parent: 1, ms: [11, 20.6] };
  const query = call('read', 12, 20.5, { on: 'shop', parent: 2 });
  expect(arrowsOf([ROOT, call('buy', 10, 20.8, { peer: 'shop' }), served, query, call('write', 20, 30)])).toBe(
    '01 12 21 10 02 20',
  );
});
