/** Shapes of public traces that gave a false name, cause or time. */
import { expect, it } from 'vitest';
import { spanDetailOf } from '../../src/host/view/explain-queries';
import type { LiveRun } from '../../src/host/view/feed';
import { reportLines } from '../../src/trace/span-report/report';
import { FOLD } from '../../src/trace/span-report/tree-folds';
import { labelText, rowLabel } from '../../src/trace/span-report/tree-text';
import { draw, timelineOf, traceOfSpans, wordsOf } from '../diagram/timeline/drawn';
import type { SpanSketch } from '../diagram/timeline/drawn';
import { fixture, open } from '../formats/drawn';
import { ROOT, call, told } from './told';

const reportOf = (spans: readonly SpanSketch[]): string => reportLines(told(spans).explanation).join('\n');
const server = (on: string, name: string, ms: [number, number], parent?: number): SpanSketch => ({
  on,
  kind: 'server',
  name,
  ms,
  ...(parent !== undefined && { parent }),
});

it('a client span with several servers keeps its own name', () => {
  const page: SpanSketch = { on: 'browser', kind: 'client', name: 'checkout', ms: [0, 210] };
  const cart = server('cart', 'GetCart', [2, 8], 0);
  expect(told([page, cart, server('orders', 'PlaceOrder', [10, 205], 0)]).explanation.summary.name).toBe('checkout');
  expect(told([page, cart]).explanation.summary.name).toBe('GetCart');
});

const treeOf = (spans: readonly SpanSketch[]): string[] => {
  const { rows } = told(spans);
  return Array.from({ length: rows.length }, (_, row) => labelText(rowLabel(rows, row, FOLD.open)));
};

it('the tree names no single callee for a client span with servers in several services', () => {
  const page: SpanSketch = { on: 'browser', kind: 'client', name: 'checkout', ms: [0, 210] };
  const cart = server('cart', 'GetCart', [2, 8], 0);
  const several = treeOf([page, cart, server('orders', 'PlaceOrder', [10, 205], 0)]);
  expect(several).toEqual(['browser checkout', 'cart GetCart', 'orders PlaceOrder']);
  expect(treeOf([page, cart, server('cart', 'SaveCart', [10, 205], 0)])[0]).toBe('browser → cart checkout');
});

it.each(['GetCart', 'PlaceOrder'])('no text names one callee for a call to GetCart and to %s elsewhere', (name) => {
  const page: SpanSketch = { ...call('checkout', 1, 900), peer: undefined, failed: true, message: 'no address' };
  const spans = [server('web', 'GET /', [0, 1000]), page, server('cart', 'GetCart', [2, 8], 1)];
  const several = [...spans, server('orders', name, [10, 205], 1)];
  const { findings, captions } = told(several);
  const shown = name === 'GetCart' ? name : 'checkout';
  expect(findings[0]).toBe(`The call from web to ${shown} failed: “no address”.`);
  expect(reportOf(several)).toContain(`web on the way to and from several services (${shown})`);
  expect(captions.filter((caption) => caption.includes('no address')).join()).not.toContain('cart');
  expect(told(spans).findings[0]).toContain('from web to cart GetCart');
});

it('a write of a failed call to several services names no single callee', () => {
  const insert = { 'db.system': 'postgresql', 'db.statement': 'INSERT INTO orders VALUES (1)' };
  const { findings } = told([
    server('web', 'GET /', [0, 1000]),
    { ...call('POST /checkout', 1, 900), peer: undefined, failed: true, message: 'no address' },
    server('orders', 'POST /orders', [2, 80], 1),
    call('query', 3, 9, { on: 'orders', parent: 2, attributes: insert }),
    server('cart', 'POST /cart', [90, 200], 1),
  ]);
  expect(findings.filter((text) => text.includes('INSERT'))).toEqual([
    expect.stringContaining('the call from web to POST /checkout failed'),
  ]);
});

it('different queries with one label have different rows, numbered by their first use', () => {
  const query = (text: string, start: number, end: number): SpanSketch =>
    call('query', start, end, { attributes: { 'db.system': 'postgresql', 'db.statement': text } });
  const queries = [
    query('SELECT * FROM job WHERE owner = 7', 3000, 7000),
    query('SELECT * FROM job WHERE id = 1', 0, 1000),
    query('SELECT * FROM job WHERE id = 2', 1000, 3000),
    query('SELECT * FROM worker WHERE id = 2', 7000, 9000),
  ];
  for (const spans of [queries, queries.toReversed()]) {
    const names = wordsOf(draw(timelineOf(traceOfSpans([ROOT, ...spans])))).filter((text) => text.includes('SELECT'));
    expect(names).toEqual(['2 × SELECT job (query 1) · 3 s', 'SELECT job (query 2) · 4 s', 'SELECT worker · 2 s']);
    expect(reportOf([ROOT, ...spans])).toMatch(/job \(query 2\): 4 s.*\n.*job \(query 1\): 3 s.*\n.*worker: 2 s/);
  }
  expect(reportOf([ROOT, queries[0]!, query('SELECT id FROM job', 0, 1)])).toContain('SELECT job: 4 s');
});

it('the tree says that a call without a status was cancelled', () => {
  const attributes = { 'http.request.method': 'POST' };
  const spans = [server('web', 'POST /buy', [0, 620]), call('POST', 2, 606, { attributes })];
  expect(treeOf([...spans, server('bank', 'POST /pay', [4, 971], 1)])[1]).toBe(
    'bank POST /pay, call cancelled, finished late',
  );
});

it('a failure does not propagate through a span that succeeded', () => {
  const request = { ...server('web', 'GET /p', [0, 60]), failed: true };
  const load: SpanSketch = { on: 'web', name: 'load profile', parent: 0, ms: [2, 30] };
  const query = call('GET', 3, 20, { parent: 1, failed: true, message: 'connection refused' });
  const { findings } = told([request, load, query]);
  expect(findings[0]).toContain('connection refused');
  expect(findings.join('\n')).not.toContain('propagated');
  expect(told([request, { ...load, failed: true }, query]).findings[0]).toContain('propagated');
  expect(told([{ ...request, message: 'connection refused' }, load, query]).findings[0]).toContain('propagated');
});

it('a cold start before its parent is on the critical path, and counts once', () => {
  const report = reportOf([
    server('fn', 'Lambda', [0, 780]),
    server('fn', 'Function', [520, 778], 0),
    { on: 'fn', name: 'Initialization', parent: 1, ms: [160, 518] },
  ]);
  expect(report).toMatch(/Where the time went\n {2}fn .*Initialization: 358 ms/);
  expect(report).not.toContain('Concurrent work');
});

it('the calls that take most of the time have steps inside a few equal tasks', () => {
  const tasks = [0, 1, 2].flatMap((n): SpanSketch[] => [
    { on: 'crew', name: 'task', parent: 0, ms: [n * 100, n * 100 + 99] },
    ...[1, 50].map((at): SpanSketch => ({
      on: 'crew',
      name: 'completion',
      parent: 1 + n * 3,
      ms: [n * 100 + at, n * 100 + at + 48],
    })),
  ]);
  const { captions } = told([{ on: 'crew', name: 'workflow', ms: [0, 300] }, ...tasks]);
  expect(JSON.stringify(captions)).toContain('completion');
});

it('the brackets of a list of Python spans are no other output', () => {
  const span = {
    name: 'GET /',
    context: { trace_id: `0x${'a'.repeat(32)}`, span_id: `0x${'b'.repeat(16)}`, trace_state: '[]' },
    kind: 'SpanKind.SERVER',
    parent_id: null,
    start_time: '2026-03-02T10:00:00.000000Z',
    end_time: '2026-03-02T10:00:01.000000Z',
  };
  const { trace, missing } = open(`[${JSON.stringify(span, undefined, 4)}\n]\n`);
  expect([trace.length, missing]).toEqual([2, []]);
});

it('the detail of a span reaches the view with its date', () => {
  const { trace } = open(fixture('spans/linked.otlp.jsonl'));
  const { startMs } = spanDetailOf({ trace } as LiveRun, 0);
  expect(new Date(startMs!).getUTCFullYear()).toBe(2027);
});
