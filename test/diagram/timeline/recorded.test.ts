/** The first screen of traces that were recorded from real programs. */
import { expect, test } from 'vitest';
import { highlightOf, mainRowOf } from '../../../src/diagram/timeline/highlight';
import { targetAt } from '../../../src/diagram/timeline/hit';
import { rowName } from '../../../src/diagram/timeline/row-names';
import { omittedText } from '../../../src/diagram/timeline/timeline';
import { reportLines } from '../../../src/trace/span-report/report';
import { findingSelection } from '../../../src/trace/span-report/selection';
import { storyEvents } from '../../../src/trace/story/story';
import { KIND, labelOf } from '../../../src/trace/trace';
import { ROOT, call, told } from '../../span-analysis/told';
import { countOf, draw, recorded, rowCounts, timelineOf, traceOfSpans, wordsOf } from './drawn';
import type { SpanSketch } from './drawn';

const linesOf = (name: string): string[] => wordsOf(draw(timelineOf(recorded(name)))).slice(1);

test('HotROD: one row for each operation, and only the ends and the failures of a series have arrows', () => {
  const timeline = timelineOf(recorded('hotrod.jaeger.json'));
  const drawn = draw(timeline);
  expect(wordsOf(drawn).slice(1)).toEqual([
    'frontend',
    'GET /dispatch · 725 ms',
    'customer',
    'GET /customer · 291 ms',
    'mysql',
    'SELECT customer · 291 ms',
    'driver',
    'FindNearest · 206 ms',
    'redis',
    'FindDriverIDs · 25 ms',
    '12 × GetDriver · 181 ms',
    '2 times: redis timeout',
    'N+1 calls',
    'route',
    '10 × GET /route · 218 ms',
    'N+1 calls',
  ]);
  expect(countOf(drawn, 'span-bar failed origin')).toBe(2);
  expect(countOf(drawn, 'span-arrow')).toBe(2 * (4 + 2 + 2));
  expect(omittedText(timeline)).toBe('Not shown: 11 inner spans, 117 log lines');
  expect(drawn.crowded).toBe(false);
});

test('a timeout: the failed call, the retry, the late response and the wait in the queue', () => {
  const drawn = draw(timelineOf(recorded('checkout-timeout.otlp.jsonl')));
  expect(wordsOf(drawn)).toEqual(
    expect.arrayContaining([
      'attempt 1: the call timed out after 301 ms: The operation was aborted due to timeout',
      '› authorize card · attempt 1 · attempt 2',
      'attempt 1: ends 178 ms after the caller gave up',
      'waited 158 ms in the queue after send receipts',
      '3 × GET /stock/:id · 58 ms',
      'INSERT orders · 14 ms',
    ]),
  );
  expect([countOf(drawn, 'span-arrow late'), countOf(drawn, 'mark lose')]).toEqual([1, 1]);
});

test('the row, the caption and the report have the same wait in a queue', () => {
  const { captions, explanation } = told(recorded('checkout-ok.otlp.jsonl'));
  expect(linesOf('checkout-ok.otlp.jsonl')).toContain('waited 159 ms in the queue after send receipts');
  expect(captions).toContainEqual(expect.stringContaining(', 159 ms after it was published'));
  expect(reportLines(explanation)).toContainEqual(
    expect.stringContaining('in the queue before process receipts: 159 ms'),
  );
});

test('a row that has only some spans of its operation also counts the others', () => {
  const step = (start: number, failed: boolean): SpanSketch => ({
    on: 'web',
    name: 'load',
    parent: 0,
    ms: [start, start + 1],
    failed,
  });
  const steps = [true, false, false, false, true, false, false].map((failed, k) => step(10 * k, failed));
  const timeline = timelineOf(traceOfSpans([ROOT, ...steps, call('GET', 100, 9_999)]));
  expect(wordsOf(draw(timeline))).toContainEqual(expect.stringMatching(/^4 of 7 × load/));
});

test('the uses of a pool count those that open a connection instead of waiting', () => {
  const use = (start: number, end: number): SpanSketch =>
    call('pg-pool.connect', start, end, { attributes: { 'db.system': 'postgresql' } });
  const opening = call('pg.connect', 1, 2, { parent: 1, attributes: { 'db.system': 'postgresql' } });
  const spans = [ROOT, use(0, 3), opening, use(5, 6), use(10, 4_000), use(4_100, 9_000)];
  expect(wordsOf(draw(timelineOf(traceOfSpans(spans))))).toContainEqual(expect.stringMatching(/^\d of 4 × pg-pool/));
});

test('a lost reply: an inferred lane names its caller instead of having arrows, and the verdict has the highlight', () => {
  const timeline = timelineOf(recorded('commit-reply-lost.otlp.jsonl'));
  const highlight = highlightOf(timeline, findingSelection(timeline.explanation, 0));
  const drawn = draw(timeline, { highlight });
  expect(wordsOf(drawn).slice(-9, -2)).toEqual([
    'postgresql postgres · called by orders',
    '2 × pg.connect · 57 ms',
    '2 × BEGIN · 21 ms',
    '2 × INSERT orders · 19 ms',
    'may have written twice',
    '2 × COMMIT · 21 ms',
    'Connection terminated unexpectedly',
  ]);
  expect(drawn.frame.lines).toHaveLength(4);
  expect([...highlight.rows].map((row) => rowName(timeline, row).name)).toEqual(['INSERT orders']);
});

test('a refused connection gets a cross and no bar on the lane that it never reached', () => {
  const drawn = draw(timelineOf(recorded('checkout-refused.otlp.jsonl')));
  const [name, attempts, reason] = wordsOf(drawn).slice(-3);
  expect([name, reason]).toEqual([
    '3 × POST /label · 13 ms',
    'attempts 1–3: not sent: connect ECONNREFUSED 127.0.0.1:7009',
  ]);
  expect(attempts).toMatch(/1 · .*2 · .*3$/);
  expect([countOf(drawn, 'span-arrow lost'), countOf(drawn, 'mark lose')]).toEqual([3, 3]);
  const { top } = drawn.texts.find(({ text }) => text === '3 × POST /label')!;
  expect(drawn.outlines.filter(({ className, y2 }) => className.startsWith('span-bar') && y2 > top)).toEqual([]);
});

test('the attempts of a nested retry are numbered within each request', () => {
  expect(linesOf('retry-storm.otlp.jsonl')).toContain('attempt · 1 · 2 · 3 · 1 · 2 · 3 · 1 · 2 · 3');
});

test('the story has the inner spans that the report names, and no other inner span or log', () => {
  const trace = recorded('checkout-exception.otlp.jsonl');
  const story = storyEvents(trace);
  const begun = story.filter((event) => trace.kind[event] === KIND.begin).map((event) => labelOf(trace, event));
  expect(begun.filter((name) => !/^(GET|POST)/.test(name))).toEqual([
    'request handler - /checkout',
    'convert currency',
  ]);
  expect(story.filter((event) => trace.kind[event] === KIND.note)).toEqual([]);
  expect(linesOf('checkout-exception.otlp.jsonl').join('\n')).toMatch(/^convert currency · .*\nKeyError: 'CHF'$/m);
  const log = trace.kind.indexOf(KIND.note);
  expect(storyEvents(trace, [log])).toContain(log);
});

test('N+1 queries: the first query is separate from the 25 repeated ones', () => {
  const trace = recorded('history-n-plus-one.otlp.jsonl');
  expect(Object.values(rowCounts(trace))).toEqual([1, 1, 2]);
  expect(wordsOf(draw(timelineOf(trace)))).toEqual(
    expect.arrayContaining(['25 × SELECT items · 1.96 s', 'SELECT orders · 12 ms']),
  );
});

test('everything: each span has a bar and each log has a mark', () => {
  const timeline = timelineOf(recorded('hotrod.jaeger.json'), true);
  expect(new Set(timeline.bars.span.subarray(0, timeline.bars.length)).size).toBe(50);
  expect(countOf(draw(timeline, { heightPx: 2000 }), 'span-log')).toBe(117);
  expect(omittedText(timeline)).toBe('');
});

test('a publish highlights the row of its publisher, and not that of its consumer', () => {
  const timeline = timelineOf(
    traceOfSpans([
      { on: 'shop', ms: [0, 30], kind: 'server' },
      { on: 'shop', ms: [5, 25], kind: 'producer', parent: 0 },
      { on: 'billing', ms: [40, 60], kind: 'consumer', parent: 1 },
    ]),
  );
  const rowsOf = (span: number): number[] => [
    ...highlightOf(timeline, { spans: [span] }).rows,
    mainRowOf(timeline, { spans: [span] }),
  ];
  expect([0, 1, 2].map(rowsOf)).toEqual([
    [0, 0],
    [0, 0],
    [1, 1],
  ]);
});

test('a selection highlights its rows, and outlines its bars only if the row has others', () => {
  const hotrod = timelineOf(recorded('hotrod.jaeger.json'));
  const counts = (finding: number): number[] => {
    const drawn = draw(hotrod, { highlight: highlightOf(hotrod, findingSelection(hotrod.explanation, finding)) });
    return [countOf(drawn, 'span-band'), countOf(drawn, 'span-selected')];
  };
  expect([counts(0), counts(1)]).toEqual([
    [1, 2],
    [1, 0],
  ]);
});

test('a point hits the span of its bar, or the row of its name', () => {
  const timeline = timelineOf(recorded('hotrod.jaeger.json'));
  const { frame, texts } = draw(timeline);
  const { left, top } = texts.find(({ text }) => text === 'GET /dispatch')!;
  expect(targetAt(frame, left + 5, top + 5)).toEqual({ row: 0 });
  expect(targetAt(frame, 500, top + 5)).toMatchObject({ span: timeline.explanation.root });
  expect(targetAt(frame, 100, frame.heightPx - 5)).toBeUndefined();
});

test.each(['slow', 'slowfirst'])('a repeated write has its verdict below its row: %s', (mode) => {
  expect(linesOf(`ledger-${mode}.otlp.jsonl`).join('\n')).toMatch(/^2 × INSERT .*\nwritten twice$/m);
});

test('a trace opens to scale if its idle periods are short', () => {
  expect(draw(timelineOf(recorded('server-dies.otlp.jsonl')), { widthPx: 640 }).frame.scale.breaks).toEqual([]);
});

test('the wait between two attempts is a solid part of the bar of their caller', () => {
  const { outlines, frame } = draw(timelineOf(recorded('commit-reply-lost.otlp.jsonl')));
  const [x, y] = [frame.scale.xOf(130_000), frame.lanes.rowBox(0).barsTop];
  expect(
    outlines
      .filter(({ x1, x2, y1 }) => x1 < x && x2 > x && y1 === y)
      .map(({ className }) => className)
      .sort(),
  ).toEqual(['critical-path', 'span-bar']);
});
