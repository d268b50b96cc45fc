/** What a span trace shows when it opens: reported traces, the limits of each rule, and generated traces. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { fittedRange } from '../../src/diagram/tree/fitted-range';
import { TREE_ROW_PX } from '../../src/diagram/tree/tree-bars';
import { rowOffsets, stickyRows, topShowing, treeColumns } from '../../src/diagram/tree/tree-layout';
import { mapSpans } from '../../src/formats/spans/map';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import type { Span } from '../../src/spans/span';
import { createTraceBuilder } from '../../src/trace/builder';
import { explainedOf } from '../../src/trace/span-report/explained';
import type { Explanation } from '../../src/trace/span-report/explanation';
import { reportLines } from '../../src/trace/span-report/report';
import { initialSelection } from '../../src/trace/span-report/selection';
import { findingText, missingText, rowName } from '../../src/trace/span-report/text';
import {
  FOLD,
  firstFolds,
  outlineOf,
  restoreFolds,
  saveFolds,
  unfoldAncestors,
  visibleRows,
} from '../../src/trace/span-report/tree-folds';
import { treeRowsOf } from '../../src/trace/span-report/tree-rows';
import { rowOfSelection } from '../../src/trace/span-report/tree-targets';
import { reasonPositions, splitName, treeLines } from '../../src/trace/span-report/tree-text';
import { fixture, open } from '../formats/drawn';
import { span } from './spans';
import type { SpanOptions } from './spans';
import { scaled } from '../sampling';

const explained = (file: string | Uint8Array): Explanation => explainedOf(open(file).trace)!.explanation;
const reported = (name: string): Explanation => explained(fixture(`explained/first-view/${name}.otlp.json`));
const analyze = (...spans: readonly Span[]): Explanation => runToEnd(analyzeSpans(spans));
const times = <T>(length: number, item: (k: number) => T): T[] => Array.from({ length }, (_, k) => item(k));
const callTo = (host: string): SpanOptions => ({
  kind: 'client',
  name: 'ping',
  attributes: { 'server.address': host },
});

/** Returns the rows of the first view, without their durations and indents. */
function firstRows(explanation: Explanation, windowRows?: number): string[] {
  const rows = treeRowsOf(explanation);
  return Array.from(treeLines(rows, firstFolds(rows, windowRows)), (line) => line.slice(10).replace(/^[ ▸▾]+/, ''));
}

describe('the first view', () => {
  it.each([
    ['a-middleware', 'SELECT overdue_loans'],
    ['a-agent-steps', 'tool find_hotel'],
    ['a-page-load', 'wait for the first byte'],
  ])('of %s has %s', (name, slowest) => {
    expect(firstRows(reported(name)).slice(0, 20)).toContainEqual(expect.stringContaining(slowest));
  });

  it('folds a chain of wrappers into one row, but no span in which a failure begins', () => {
    const chain = (failing: number): Span[] =>
      times(8, (k) => span(`w${k}/w${k + 1}`, k + 1, 999 - k, { failed: k + 1 === failing }));
    expect(firstRows(analyze(span('w0', 0, 1000), ...chain(0)))).toEqual(['web w0', 'w1 +6 wrappers', 'w8']);
    expect(firstRows(analyze(span('w0', 0, 1000), ...chain(5)))).toContain('w5, ✕ failed');
  });

  it('shows only the member of a large group that contains the failure', () => {
    const members = times(143, (k) => span(`r/m${k}`, k, k + 1, { name: 'step' }));
    const rows = firstRows(analyze(span('r', 0, 143), ...members, span('m90/save', 90, 91, { failed: true })));
    expect(rows).toEqual(['web r', '143 × step (1 shown), 1 failed inside', 'step', 'save, ✕ failed']);
  });

  it('selects a dominant span before repeated calls, but not before a fatal failure', () => {
    const calls = times(13, (k) => span(`r/c${k}`, 10 * k, 10 * k + 10, callTo('cache')));
    const spans = [span('r', 0, 1000), span('r/report', 200, 940), ...calls];
    expect(analyze(...spans).findings.map(({ kind }) => kind)).toEqual(['repeated']);
    expect(initialSelection(analyze(...spans))).toEqual({ spans: [1], row: 0 });
    const withFailure = analyze(
      ...spans.with(0, span('r', 0, 1000, { failed: true })),
      span('r/save', 950, 999, { failed: true }),
    );
    expect(initialSelection(withFailure).spans).toEqual([spans.length]);
  });

  it('keeps the class of a qualified name', () => {
    const names = reported('h-qualified-names').spans.texts.map((name) => splitName(name).start);
    expect(names).toContain('StageNumber25Handler.handleRequest');
  });

  it('escapes control and direction characters', () => {
    const explanation = analyze(span('r', 0, 9, { name: 'a\u202eb', service: 'c\u0007' }));
    expect(firstRows(explanation)).toEqual(['c\\u0007 a\\u202eb']);
    expect(rowName(explanation.time[0]!)).toBe('a\\u202eb');
  });
});

describe('a call', () => {
  it('names its peer in the tree and in the time table', () => {
    const explanation = reported('b-three-peers');
    const peers = firstRows(explanation).map((row) => row.split(' ')[0]);
    expect(peers.slice(1)).toEqual(['redis', 'billing.example', 'profile.example', 'adverts.example']);
    expect(rowName(explanation.time[0]!)).toBe('→ adverts.example GET /v1/status');
  });

  it('shares a folded row with equal calls to its peer', () => {
    const calls = times(4, (k) => span(`r/c${k}`, k, k + 1, callTo('cache')));
    expect(firstRows(analyze(span('r', 0, 4), ...calls))).toEqual(['web r', '4 × cache ping']);
  });

  it('counts once if its client and its server share an ID', () => {
    const half = (
      id: string,
      parentId: string | undefined,
      kind: string | undefined,
      serviceName: string,
      duration: number,
    ) => ({
      traceId: 'a'.repeat(16),
      id: id.repeat(16),
      parentId: parentId?.repeat(16),
      kind,
      name: `op${id}`,
      timestamp: 1e15,
      duration,
      localEndpoint: { serviceName },
    });
    const call = [half('3', '2', 'CLIENT', 'web', 20), { ...half('3', '2', 'SERVER', 'api', 19), shared: true }];
    const spans = [half('1', undefined, 'SERVER', 'web', 900), half('2', '1', undefined, 'web', 30), ...call];
    expect(firstRows(explained(JSON.stringify(spans)), 2)).toEqual(['web op1', 'op2 +1']);
  });
});

describe('the report', () => {
  it('names the exception before an error page as the cause', () => {
    expect(findingText(reported('d-error-page').findings[0]!)).toMatch(
      /KeyError: currency.*propagated to the root span/,
    );
  });

  it.each<[string, boolean, Span[]]>([
    ['a hook', true, [span('r/next', 51, 51.02)]],
    ['a computation', false, [span('r/next', 51, 58)]],
    ['a fast call', false, [span('r/next', 51, 51.02, callTo('cache'))]],
    ['a hook with a call', false, [span('r/next', 51, 51.2), span('next/call', 51.1, 51.2, callTo('cache'))]],
  ])('takes a failure before %s as the cause of a 500: %s', (_, fatal, later) => {
    const root = span('r', 0, 60, { failed: true, attributes: { 'http.response.status_code': 500 } });
    const { findings } = analyze(root, span('r/view', 1, 45, { failed: true, message: 'no rate' }), ...later);
    expect(findings.find(({ name }) => name === 'view')).toMatchObject({ fatal });
  });

  it('has one finding for one error with six IDs', () => {
    expect(reported('e-ids-in-errors').findings.map(findingText)).toEqual([
      expect.stringMatching(/6 times, for example: “[^”?]+”/),
    ]);
  });

  it.each([
    ['order 17 not found', 'order 2041 not found', 1],
    ['no customer cus_9aK2x', 'no customer cus_77bQe', 1],
    ['order 17 not found', 'order 17 is locked', 2],
    ['upstream returned 502', 'upstream returned 429', 2],
    ['refused by 10.0.0.1:5432', 'refused by 10.0.0.1:6379', 2],
  ])('groups %j and %j into %i', (first, second, count) => {
    const failures = [first, second].map((message, k) => span(`r/f${k}`, k, k + 2, { failed: true, message }));
    expect(analyze(span('r', 0, 9), ...failures).findings).toHaveLength(count);
  });

  it('keeps the timeouts of two peers apart', () => {
    const timeout = (host: string, ms: number): Span =>
      span(`r/${host}`, 0, ms, { ...callTo(host), failed: true, message: `timed out after ${ms} ms` });
    expect(analyze(span('r', 0, 300), timeout('pay', 100), timeout('rates', 200)).findings).toHaveLength(2);
  });

  it.each([
    [0.4, false],
    [40, true],
  ])('mentions a clock correction of %d ms: %s', (ms, isMentioned) => {
    const server = span('call/get', 100 - ms, 110 - ms, { kind: 'server', service: 'api', machine: 'b' });
    const builder = createTraceBuilder({ title: 'skew' });
    const onClocks = vi.fn<() => void>();
    runToEnd(mapSpans([span('call', 100, 110, { kind: 'client', machine: 'a' }), server], builder, { onClocks }));
    expect(builder.trace.header.clocks).toBeDefined();
    expect(onClocks).toHaveBeenCalledTimes(Number(isMentioned));
  });

  it('calls the outcome unknown only without a server span that has a status', () => {
    const report = reportLines(reported('f-behind-a-balancer')).join('\n');
    expect(report).toContain('The caller of GET /openings is not in the trace.');
    expect(report).not.toMatch(/unknown|missing/);
    expect(missingText(analyze(span('x/a', 0, 1), span('x/b', 1, 2)))).toContain('The root span is missing');
  });
});

describe('the bars', () => {
  it.each([300, 650, 1600])('get a third of %i px', (widthPx) => {
    expect(treeColumns(widthPx).barsPx).toBeGreaterThanOrEqual(widthPx / 3);
  });

  it('fit the rows in view if work continues long after the response', () => {
    const job = span('b/job', 60_000, 60_050, { kind: 'consumer' });
    const rows = treeRowsOf(
      analyze(span('r', 0, 100), span('r/a', 0, 50), span('r/b', 50, 90), job, span('job/save', 60_010, 60_040)),
    );
    const whole = { start: 0, end: 60_050_000 };
    expect(fittedRange(rows, whole, Int32Array.of(0, 1, 2, 3), 1)).toEqual({ start: 0, end: 100_000 });
    expect(fittedRange(rows, whole, Int32Array.of(3, 4), 1)).toEqual({ start: 60_000_000, end: 60_050_000 });
  });

  it('do not fit a request that leaves most rows in view without a bar', () => {
    const later = [span('r/b', 10_000, 10_001), span('b/c', 20_000, 20_001), span('c/d', 30_000, 30_001)];
    const rows = treeRowsOf(analyze(span('r', 0, 100), span('r/a', 0, 50), ...later));
    const whole = { start: 0, end: 30_001_000 };
    expect(fittedRange(rows, whole, Int32Array.of(0, 1, 2, 3, 4), 1)).toEqual(whole);
  });
});

describe('a generated trace', () => {
  /** Each part adds a chain or a row of siblings below an earlier span. */
  const parts = fc.array(
    fc.record({
      below: fc.nat(),
      shape: fc.constantFrom('chain', 'equal', 'distinct'),
      size: fc.integer({ min: 1, max: 30 }),
    }),
    { minLength: 1, maxLength: 6 },
  );
  /** The spans run sequentially, and the own time of each is 1 ms. One planted span fails or takes 10 s. */
  const traces = fc.tuple(parts, fc.nat(), fc.boolean()).map(([all, position, fails]) => {
    const nodes = [{ parent: -1, name: 'root' }];
    for (const { below, shape, size } of all) {
      const top = below % nodes.length;
      for (let k = 0; k < size; k++)
        nodes.push({
          parent: shape === 'chain' && k > 0 ? nodes.length - 1 : top,
          name: shape === 'equal' ? 'step' : `op${nodes.length}`,
        });
    }
    const planted = position % nodes.length;
    const spans: Span[] = [];
    const place = (index: number, start: number): number => {
      let end = start + (index === planted && !fails ? 10_000 : 1);
      for (const [child, { parent }] of nodes.entries()) if (parent === index) end = place(child, end);
      const { parent, name } = nodes[index]!;
      spans[index] = span(parent < 0 ? '0' : `${parent}/${index}`, start, end, {
        name,
        failed: index === planted && fails,
      });
      return end;
    };
    place(0, 0);
    return { spans, planted };
  });

  it('opens with the planted span selected, in the window and below the sticky rows', async () => {
    await fc.assert(
      fc.property(traces, fc.integer({ min: 8, max: 40 }), ({ spans, planted }, windowRows) => {
        const rows = treeRowsOf(analyze(...spans));
        const unfolded = firstFolds(rows, windowRows);
        const visible = visibleRows(rows, unfolded);
        const opening = rowOfSelection(rows, initialSelection(rows.explanation));
        expect(opening).toBe(rows.rowOf[planted]);
        const offsets = rowOffsets(visible.length, reasonPositions(rows, unfolded, visible));
        const topPx = topShowing(offsets, visible.indexOf(opening), 4, 0, windowRows * TREE_ROW_PX);
        const [first, end] = [offsets.positionAt(topPx), offsets.positionAt(topPx + windowRows * TREE_ROW_PX)];
        const covered = stickyRows(outlineOf(rows, unfolded, visible), visible, first).length;
        expect([...visible.subarray(first + covered, end)]).toContain(opening);
        expect(restoreFolds(rows, saveFolds(rows, unfolded))).toEqual(unfolded);
      }),
      { numRuns: scaled(2_000) },
    );
  });

  it('reveals any row, from the first view and with all rows folded', async () => {
    await fc.assert(
      fc.property(traces, fc.nat(), ({ spans }, position) => {
        const rows = treeRowsOf(analyze(...spans));
        for (const unfolded of [firstFolds(rows), new Uint8Array(rows.length).fill(FOLD.closed)]) {
          const expected = [...visibleRows(rows, unfolded), position % rows.length];
          unfoldAncestors(rows, unfolded, position % rows.length);
          expect([...visibleRows(rows, unfolded)]).toEqual(expect.arrayContaining(expected));
        }
      }),
      { numRuns: scaled(1_000) },
    );
  });
});
