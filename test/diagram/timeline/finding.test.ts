// @module-tag slow
/** A picture says what failed or was slow: its sentence, its axis, its fills and its legend. */
import { expect, test } from 'vitest';
import { textWidthPx } from '../../../src/diagram/layout/labels';
import { timeScaleOf } from '../../../src/diagram/timeline/time-scale';
import { barShapes, extentOf, treeScaleOf } from '../../../src/diagram/tree/tree-bars';
import type { SvgOptions } from '../../../src/formats/svg/options';
import { sharedCopy } from '../../../src/sharing/shared-copy';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { treeRowsOf } from '../../../src/trace/span-report/tree-rows';
import type { Trace } from '../../../src/trace/trace';
import { open } from '../../formats/drawn';
import { unstyled } from '../../formats/unstyled';
import { freshSeeds } from '../../sampling';
import { encode } from '../../span-analysis/programs/encode';
import type { Execution } from '../../span-analysis/programs/interpret';
import type { Spelling } from '../../span-analysis/programs/program';
import { counterexample } from '../../span-analysis/programs/shrink';
import { writeSvg } from '../../writers';
import { draw, recorded, timelineOf, traceOfSpans } from './drawn';
import type { SpanSketch } from './drawn';

const OTLP = { format: 'otlp', errors: 'status' } as Spelling;
const AS_TREE = { tree: { folds: undefined } };
const svgOf = (trace: Trace, options?: SvgOptions): string => unstyled([...writeSvg(trace, options)].join(''));
const textsOf = (svg: string, className: string): string[] =>
  Array.from(svg.matchAll(new RegExp(`<text class="${className}[^>]*>([^<]*)<`, 'g')), ([, text]) => text!);
const headlineOf = (svg: string): string => textsOf(svg, 'page-headline').join(' ');
const legendOf = (svg: string): string[] => textsOf(/<g class="page-legend">.*?<\/g>/s.exec(svg)![0], 'page-facts');
const request = (endMs: number): SpanSketch => ({ on: 'web', kind: 'server', name: 'GET /cart', ms: [0, endMs] });
const query = (text: string, startMs: number, endMs: number, parent = 0): SpanSketch => ({
  ...{ on: 'web', kind: 'client', parent, ms: [startMs, endMs] },
  attributes: { 'db.system.name': 'postgresql', 'db.query.text': text },
});

/** Without a span of its own, the planted delay is own time of its parent, between the other children. */
function hiddenWork({ spans, planted }: Execution): string[] {
  const timeline = timelineOf(
    open(
      encode(
        spans.filter((span) => !planted?.spans.includes(span)),
        OTLP,
      ),
    ).trace,
  );
  const { extent, explanation } = timeline;
  const scale = timeScaleOf(timeline, true, 1000, 1);
  const axisPx = scale.xOf(extent.end) - scale.xOf(extent.start);
  const isShrunk = (start: number, end: number): boolean =>
    (scale.xOf(end) - scale.xOf(start)) / axisPx < (0.95 * (end - start)) / (extent.end - extent.start);
  const { path, time } = explanation;
  const own = Array.from(path.span.keys()).filter((k) => path.span[k] === time[0]!.span && path.wait[k] === 0);
  return [
    ...(own.some((k) => isShrunk(path.start[k]!, path.end[k]!)) ? ['the first row of the time table is shrunk'] : []),
    ...spans.flatMap(({ name, start, end }) =>
      extent.gaps.some((gap) => gap.start < end * 1000 - 1 && gap.end > start * 1000 + 1) &&
      !planted?.spans.some((span) => span.name === name)
        ? `${name} runs in a break`
        : [],
    ),
  ];
}

test('in a generated program, the first row of the time table covers its share of the axis', () => {
  expect(counterexample(freshSeeds(400, 60), hiddenWork, 'slow')).toBeUndefined();
});

function wrongRedFills({ planted, hasFailed }: Execution, file: string): string[] {
  if (!hasFailed) return [];
  const { trace } = open(file);
  const { explanation, detail } = explainedOf(trace)!;
  const { frame, outlines } = draw(timelineOf(trace), { widthPx: 4000, heightPx: 10_000 });
  const red = outlines.filter(({ className }) => className.includes('origin'));
  const { innermost, localOf, remoteOf } = frame.timeline.bars;
  const inTimeline = red.flatMap(({ x1, y1 }) =>
    frame.regions.flatMap(({ left, top, target }) =>
      left === x1 && top === y1 && 'span' in target ? target.span : [],
    ),
  );
  const rows = treeRowsOf(explanation);
  const scale = treeScaleOf(extentOf(rows), 1000);
  const inTree = Array.from(rows.span.subarray(0, rows.length)).filter(
    (_, row) =>
      rows.isGroup[row] === 0 && barShapes(rows, row, scale).some(({ className }) => className.includes('origin')),
  );
  const isPlanted = (span: number): boolean => planted!.spans.some(({ id }) => id === detail(span).id);
  return Object.entries({
    // A span that covers nearly all of its parent shares its bar.
    timeline: inTimeline.map((span) => innermost.get(remoteOf[span]! < 0 ? localOf[span]! : -1) ?? span),
    tree: inTree,
  }).flatMap(([view, spans]) => [
    ...(spans.length === 0 ? [`the ${view} has no red bar`] : []),
    ...spans.filter((span) => !isPlanted(span)).map((span) => `the ${view} fills ${detail(span).name} red`),
  ]);
}

test('in a generated program, only the origin of the failure is filled red', () => {
  expect(counterexample(freshSeeds(400, 60), wrongRedFills, 'reason')).toBeUndefined();
});

test.each([undefined, AS_TREE])('the legend names each fill, and no other (%j)', (options) => {
  const failed = { failed: true, message: 'disk full' };
  const trace = traceOfSpans([
    { ...request(30), ...failed },
    { ...query('SELECT * FROM a', 2, 8) },
    { ...query('SELECT * FROM b', 10, 29), ...failed },
  ]);
  const plain = ['critical path: what the response waited for', 'waits for a child span, or concurrent'];
  expect(legendOf(svgOf(trace, options))).toEqual([
    'failure began here',
    'also failed',
    ...(options === undefined ? ['outcome not recorded'] : []),
    ...plain,
  ]);
  expect(legendOf(svgOf(traceOfSpans([request(30), query('SELECT * FROM a', 2, 8)]), options))).toEqual(plain);
});

test('a callee whose caller gave up has an outline until then, and a failed statement of 0.1 ms is 6 px wide', () => {
  const trace = traceOfSpans([
    request(1000),
    { on: 'web', kind: 'client', parent: 0, ms: [1, 300], failed: true, message: 'timeout' },
    { on: 'pay', kind: 'server', parent: 1, ms: [2, 900] },
    { ...query('SELECT * FROM a', 950, 950.1), failed: true, message: 'no such table' },
  ]);
  const bars = draw(timelineOf(trace)).outlines.filter(({ className }) => className.startsWith('span-bar'));
  expect(bars.map(({ className }) => className)).toEqual([
    'span-bar',
    'span-bar',
    'span-bar failed',
    'span-bar failed origin',
  ]);
  expect(bars[2]!.x2).toBeCloseTo(bars[0]!.x1 + 0.3 * (bars[0]!.x2 + 1 - bars[0]!.x1), 0);
  expect(bars[3]!.x2 - bars[3]!.x1).toBe(6);
});

test.each([undefined, AS_TREE])('a saved picture states its first finding, and marks its row (%j)', (options) => {
  const svg = svgOf(recorded('history-n-plus-one.otlp.jsonl'), options);
  expect(headlineOf(svg)).toBe(
    'N+1 queries: orders calls postgresql shop SELECT items 25 times, sequentially: 1.96 s.',
  );
  expect(svg.match(/class="span-band"/g)).toHaveLength(2);
});

test('a picture without a finding names the operation with the most time', () => {
  const trace = traceOfSpans([request(3000), query('SELECT * FROM a', 2, 302)]);
  expect(headlineOf(svgOf(trace))).toBe('Most time on the critical path: web GET /cart, 2.7 s of 3 s (90%).');
});

test('a picture also states a second failure', () => {
  const trace = traceOfSpans([
    { ...request(900), failed: true, message: 'could not save' },
    { ...query('SELECT * FROM a', 2, 500), failed: true, message: 'disk full' },
    query('SELECT * FROM c', 510, 520),
  ]);
  expect(headlineOf(svgOf(trace))).toMatch(
    /“could not save”.*SELECT a failed: “disk full”.* Most time on the critical path: .*SELECT a, 498 ms/,
  );
});

test('a picture of a timeout also states the late work', () => {
  const trace = traceOfSpans([
    { ...request(310), failed: true },
    { on: 'web', kind: 'client', parent: 0, ms: [1, 300], failed: true, message: 'timeout' },
    { on: 'pay', kind: 'server', parent: 1, ms: [2, 900] },
    { ...query('INSERT INTO a VALUES (1)', 880, 890, 2), on: 'pay' },
  ]);
  expect(headlineOf(svgOf(trace))).toMatch(/timed out after 299 ms.* pay finished .* after web had given up.*INSERT a/);
});

test('a quoted statement appears once, and its row keeps its short name', () => {
  const text = 'SELECT id, name FROM users WHERE id = 7';
  const trace = traceOfSpans([request(30), { ...query(text, 2, 8), failed: true, message: 'disk full' }]);
  const svg = svgOf(sharedCopy(trace, 'all'));
  expect(headlineOf(svg)).toMatch(
    /SELECT users failed: “disk full”.* Statement: SELECT id, name FROM users WHERE id = 7/,
  );
  expect(textsOf(svg, 'span-operation')).toContain('SELECT users');
  expect(svgOf(sharedCopy(trace, new Set()))).not.toMatch(/disk full|id, name/);
});

test.each([' ', ''])(
  'a long finding stays within the page, and keeps its start and its end (separator %j)',
  (space) => {
    const message = `first${space}${`WWWW${space}`.repeat(120)}last`;
    const svg = svgOf(traceOfSpans([{ ...request(30), name: 'n'.repeat(500), failed: true, message }]), {
      pagePx: 600,
    });
    const lines = textsOf(svg, 'page-headline first');
    expect(lines.length).toBeLessThanOrEqual(5);
    expect(Math.max(...lines.map((line) => textWidthPx(line, 13 * 1.13)))).toBeLessThan(600 - 2 * 16);
    expect(lines.join('')).toMatch(/^web n.*first.*….*last”\.$/);
  },
);

test('a tree is unfolded at a repeated write, however many rows precede it', () => {
  const delivery = (k: number): SpanSketch[] => [
    {
      on: 'web',
      kind: 'consumer',
      name: 'process mail',
      parent: 1,
      ms: [100 * k, 100 * k + 50],
      attributes: { 'messaging.message.id': 'm1' },
    },
    query('INSERT INTO inbox VALUES (1)', 100 * k + 1, 100 * k + 3, 2 * k),
  ];
  const trace = traceOfSpans([
    request(60),
    { on: 'web', kind: 'producer', name: 'send mail', parent: 0, ms: [50, 51] },
    ...[1, 2, 3].flatMap(delivery),
    ...Array.from({ length: 30 }, (_, k) => query(`SELECT * FROM t${'x'.repeat(k)}`, k, k + 1)),
  ]);
  const svg = svgOf(trace, AS_TREE);
  expect(svg.match(/INSERT inbox<\/tspan> <tspan[^>]*>(?:may have )?written 3 times/g)).toHaveLength(3);
});
