/** Which rows a finding selects, what its folds count, and what its steps say. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readAll } from '../../../src/formats/format';
import { detectReader } from '../../../src/host/recording/trace-run';
import { findingLead } from '../../../src/trace/incident/finding-leads';
import type { IncidentOptions } from '../../../src/trace/incident/incident';
import { openingFinding, opensAsSequence } from '../../../src/trace/incident/opening';
import { selectIncident } from '../../../src/trace/incident/select-incident';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { spanLabel } from '../../../src/trace/span-report/operation';
import type { Trace } from '../../../src/trace/trace';
import { root } from '../../bundled';
import { recorded, traceOfSpans } from '../../diagram/timeline/drawn';
import type { SpanSketch } from '../../diagram/timeline/drawn';
import { ROOT, call } from '../../span-analysis/told';

/** `rows` has the name of each drawn call, with the count of its loop. */
function pictureOf(source: Trace | readonly SpanSketch[], options: IncidentOptions = {}) {
  const trace = 'header' in source ? source : traceOfSpans(source);
  const { explanation } = explainedOf(trace)!;
  const finding = openingFinding(explanation);
  const lead = finding === undefined ? undefined : findingLead(explanation, finding);
  const incident = selectIncident(trace, explanation, { lead, ...options });
  const rows = incident.calls.map(({ span }) => {
    const repeat = incident.folds.find((fold) => fold.kind === 'repeat' && fold.rounds[0]!.includes(span));
    return `${repeat?.kind === 'repeat' ? `${repeat.rounds.length} × ` : ''}${spanLabel(explanation.spans, span)}`;
  });
  const lanes = new Set(incident.calls.flatMap(({ from, to }) => [from, to])).size;
  return { ...incident, trace, explanation, rows, lanes, captions: incident.steps.map(({ caption }) => caption) };
}

const query = (sql: string, start: number, end: number, rest: Partial<SpanSketch> = {}): SpanSketch =>
  call('query', start, end, { attributes: { 'db.system': 'postgresql', 'db.statement': sql }, ...rest });
const sequential = (names: string): SpanSketch[] => [...names].map((name, n) => call(name, 1 + 10 * n, 9 + 10 * n));
const NO_LEAD = { lead: undefined };

/** The first attempt times out, and both attempts insert a row. */
function doubleCharge(): SpanSketch[] {
  const http = { 'http.method': 'POST', 'http.url': 'http://bank/charges' };
  const spans: SpanSketch[] = [{ ...ROOT, ms: [0, 2000] }];
  for (const [start, isLate] of [[100, true] as const, [1200, false] as const]) {
    const outcome = isLate ? { failed: true, message: 'request timed out' } : {};
    const attributes = { ...http, ...(!isLate && { 'http.status_code': 200 }) };
    const client = spans.push(call('POST', start, start + 500, { peer: undefined, attributes, ...outcome })) - 1;
    const ms = [start + 5, start + (isLate ? 900 : 490)] as const;
    const served = { ...http, 'http.status_code': 200 };
    const parent =
      spans.push({ on: 'bank', kind: 'server', name: 'POST /charges', parent: client, ms, attributes: served }) - 1;
    spans.push(query('INSERT INTO charges VALUES (1)', ms[1] - 30, ms[1] - 20, { on: 'bank', parent }));
  }
  const reads = [...'abcdefghijklmnop'].map((table, n) => query(`SELECT * FROM ${table}`, 1 + 5 * n, 4 + 5 * n));
  return [...spans, ...reads];
}

it('draws both runs of a repeated write, numbers them, and counts the other calls', () => {
  const { calls, rows, folds, result, captions, trace } = pictureOf(doubleCharge());
  expect(rows.filter((row) => !row.startsWith('POST'))).toEqual(['INSERT charges', 'INSERT charges']);
  expect(calls.map(({ ordinal, execution }) => [ordinal, execution])).toEqual([
    [undefined, 0],
    [1, 0],
    [undefined, 1],
    [2, 1],
  ]);
  expect(folds).toEqual([expect.objectContaining({ kind: 'inner', span: 0, calls: 16 })]);
  expect(result).toMatchObject({ label: 'INSERT charges: written twice', tone: 'problem' });
  expect(trace.partner[result!.event]).toBe(calls.at(-1)!.request);
  expect(captions).toEqual([
    'web receives the request “GET /”.',
    'The call “POST /charges” from web ends without a reply after 500 ms: “request timed out”.',
    'bank sends “INSERT charges” for the first time.',
    'bank finishes “POST /charges”, 400 ms after its caller stopped waiting.',
    'web calls bank again, 1.1 s later.',
    'bank sends “INSERT charges” for the second time, 690 ms later.',
  ]);
});

it('does not say that an instance repeats the write of another instance', () => {
  const bytes = readFileSync(join(root, 'media/traces/spans/shop.otlp.jsonl'));
  const { captions } = pictureOf(readAll(detectReader('shop.otlp.jsonl', bytes, {}).reader!, bytes).trace);
  expect(captions.slice(1)).toEqual([
    expect.stringContaining('shipping-1 sends “INSERT shipments” for the first time.'),
    'shipping-2 also receives the same message, 1.26 s later.',
    '“INSERT shipments” is sent for the second time, by shipping-2, 1.26 s later.',
  ]);
});

it('opens a fold, draws an annotated call, and folds a hidden lane', () => {
  const { folds, explanation, calls } = pictureOf(doubleCharge());
  expect(pictureOf(doubleCharge(), { opened: [folds[0]!.id] })).toMatchObject({ folds: [], calls: { length: 20 } });
  const annotated = pictureOf(doubleCharge(), { pinned: [explanation.spans.lastEvent[9]!] });
  expect([annotated.rows[0], annotated.folds[0]!.calls]).toEqual(['SELECT c', 15]);
  const hidden = pictureOf(doubleCharge(), { hiddenLanes: [calls.at(-1)!.to] });
  expect([hidden.calls.length, hidden.result!.event]).toEqual([2, -1]);
  expect(hidden.folds.reduce((sum, fold) => sum + fold.calls, 0)).toBe(18);
});

it.each([
  ['a timeout with a late response', true, () => recorded('checkout-timeout.otlp.jsonl')],
  [
    'a failure in a consumer',
    true,
    () =>
      traceOfSpans([
        ROOT,
        { on: 'web', kind: 'producer', parent: 0, ms: [1, 2] },
        { on: 'job', kind: 'consumer', parent: 1, ms: [3, 9000], failed: true, message: 'no row' },
      ]),
  ],
  ['an exception', false, () => recorded('checkout-exception.otlp.jsonl')],
  ['a loop', false, () => traceOfSpans([{ ...ROOT, ms: [0, 310] }, ...sequential('a'.repeat(30))])],
  [
    'a late response without a write, after a failure',
    false,
    () =>
      traceOfSpans([
        { ...ROOT, failed: true },
        call('quote', 1, 50, { failed: true, message: 'timed out' }),
        { on: 'rates', kind: 'server', parent: 1, ms: [2, 400] },
      ]),
  ],
  ['a healthy request', false, () => traceOfSpans([ROOT, ...sequential('ab')])],
])('for %s, the sequence diagram opens first: %s', (_, isFirst, traceOf) => {
  expect(opensAsSequence(explainedOf(traceOf())!.explanation)).toBe(isFirst);
});

it.each([
  ['aaab', ['a', 'a', 'a', 'b']],
  [`${'a'.repeat(12)}b${'a'.repeat(11)}`, ['12 × a', 'b', '11 × a']],
  ['ab'.repeat(12), ['12 × a', '12 × b']],
  [`${'a'.repeat(12)}${'b'.repeat(11)}`, ['12 × a', '11 × b']],
])('without a finding, folds %s only if it is too long, and keeps its order', (names, rows) => {
  expect(pictureOf([ROOT, ...sequential(names)], NO_LEAD).rows).toEqual(rows);
});

it('says that irregular loops are interleaved', () => {
  const { rows, folds } = pictureOf([ROOT, ...sequential('ababbabbb'.repeat(3))], NO_LEAD);
  expect(rows).toEqual(['9 × a', '18 × b']);
  expect(folds).toMatchObject([{ isInterleaved: true }, { isInterleaved: true }]);
});

it('draws a second loop beside the marked one', () => {
  const { rows, result } = pictureOf([{ ...ROOT, ms: [0, 600] }, ...sequential(`${'a'.repeat(30)}${'b'.repeat(25)}`)]);
  expect([rows, result!.label]).toEqual([['30 × a', '25 × b'], '30 equal calls: 240 ms']);
});

it('keeps a slow call out of the loop of its equals', () => {
  const after = sequential('a'.repeat(12)).map((span) => ({
    ...span,
    ms: [span.ms[0]! + 9000, span.ms[1]! + 9000] as const,
  }));
  const spans = [ROOT, ...sequential('a'.repeat(12)), call('a', 200, 8000), ...after];
  expect(pictureOf(spans, NO_LEAD).rows).toEqual(['12 × a', 'a', '12 × a']);
});

it('keeps each service of a long healthy trace, and folds only calls to stores', () => {
  const spans: SpanSketch[] = [ROOT];
  for (let n = 0; n < 10; n++) {
    const [on, at] = [`service-${n}`, 100 * n];
    const client = spans.push(call(`get ${n}`, at + 1, at + 99, { peer: undefined })) - 1;
    const parent = spans.push({ on, kind: 'server', name: `get ${n}`, parent: client, ms: [at + 2, at + 98] }) - 1;
    for (const [k, table] of [...'abcd'].entries())
      spans.push(query(`SELECT * FROM ${table}`, at + 10 + 10 * k, at + 15 + 10 * k, { on, parent }));
  }
  const { rows, foldedLanes, result } = pictureOf(spans);
  expect(rows.filter((row) => row.startsWith('get'))).toHaveLength(10);
  expect([rows.length, foldedLanes, result]).toEqual([20, [], undefined]);
});

it('stays legible with 5,000 spans in a finding', { tags: ['slow'] }, () => {
  const failed = (n: number): SpanSketch =>
    call(`op${n % 700}`, 1 + n, 1.5 + n, { failed: true, message: 'no such row' });
  const { calls, result, steps } = pictureOf([ROOT, ...Array.from({ length: 5000 }, (_, n) => failed(n))]);
  expect(result!.event).toBeGreaterThan(0);
  expect(Math.max(calls.length, steps.length)).toBeLessThanOrEqual(20);
});

it('stays legible with 200 services, and an error of 10,000 characters', () => {
  const chain = (error: Partial<SpanSketch>): SpanSketch[] =>
    Array.from({ length: 200 }, (_, n) => ({
      on: `service-${n}`,
      kind: 'server',
      ms: [n, 1000 - n],
      ...(n > 0 && { parent: n - 1 }),
      ...error,
    }));
  expect(pictureOf(chain({})).lanes).toBeLessThanOrEqual(24);
  const { lanes, result, captions, calls, work } = pictureOf(chain({ failed: true, message: 'no row '.repeat(1430) }));
  expect(lanes).toBeLessThanOrEqual(8);
  expect(Math.max(...[result!.sentence, ...captions].map(({ length }) => length))).toBeLessThan(450);
  expect([...calls, ...work].flatMap(({ reason }) => reason ?? [])).toEqual([expect.stringMatching(/^.{1,90}$/)]);
});
