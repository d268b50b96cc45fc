/** A retry is labelled by its writes. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import { listTraces, similarTraces } from '../../src/span-analysis/trace-list';
import type { Span } from '../../src/spans/span';
import { explainedOf } from '../../src/trace/span-report/explained';
import type { Explanation } from '../../src/trace/span-report/explanation';
import { firstOutsideLibraries } from '../../src/trace/source-location';
import { spanFrames } from '../../src/trace/span-report/span-source';
import { findingText, noFindingsText } from '../../src/trace/span-report/text';
import { open } from '../formats/drawn';
import { seeds } from '../sampling';
import { retriedRequest } from './retried-writes';
import { explainAll, recorded, span, spanFile } from './spans';

const ENTRY = 'INSERT entries';
const analyze = (spans: readonly Span[]): Explanation => runToEnd(analyzeSpans(spans));
const spansOf = (name: string): readonly Span[] => spanFile(recorded(`${name}.otlp.jsonl`)).traces[0]!.spans;

/** Returns what the report says about the writes. */
function claimOf(spans: readonly Span[]): 'twice' | 'once' | 'unknown' {
  const text = analyze(spans).findings.map(findingText).join('\n');
  const [isTwice, isOnce] = [/was written (?:at least )?(?:twice|\d)/.test(text), text.includes('One write seen')];
  expect(isOnce && /twice/.test(text), text).toBe(false);
  return isTwice ? 'twice' : isOnce ? 'once' : 'unknown';
}

/** Returns the spans of each service in the order in which it exports them. */
function exportsOf(spans: readonly Span[]): Span[][] {
  const services = new Set(spans.map(({ process }) => process.service));
  const sorted = spans.toSorted((a, b) => a.end! - b.end!);
  return [...services].map((service) => sorted.filter(({ process }) => process.service === service));
}

it('does not count the first call among the calls after a failure', () => {
  const attributes = { 'http.request.method': 'POST', 'url.full': 'http://seats/reserve' };
  const calls = [0, 1, 2].map((n) =>
    span(`r/c${n}`, 20 * n, 20 * n + 10, { kind: 'client', name: 'POST', attributes, failed: n < 2 }),
  );
  const { findings } = analyze([span('r', 0, 60), ...calls]);
  expect(findings.map(findingText).join()).toContain('2 more times, each time after a failure');
});

describe('recorded services', () => {
  it('have no finding for one charge', () => expect(analyze(spansOf('ledger-none')).findings).toEqual([]));

  it.each([
    ['slow', 'duplicate'],
    ['slowfirst', 'late'],
  ])('write twice in the mode %s', (mode, kind) => {
    const spans = spansOf(`ledger-${mode}`);
    expect(analyze(spans).summary.status).toBe('written-twice');
    const text = expect.stringContaining(`${ENTRY} was written twice.`);
    expect(explainAll(spans)).toMatchObject({
      status: 'twice',
      findings: [{ kind, twice: true, writtenTwice: true, text }, { kind: 'retry' }],
    });
  });

  it('list the writes by attempt, even if the first attempt writes last', () => {
    const spans = spansOf('ledger-slowfirst');
    const writes = spans.filter(({ name }) => name === 'INSERT entries').sort((a, b) => b.start! - a.start!);
    for (const input of [spans, spans.toReversed()])
      expect(explainAll(input).findings[0]).toMatchObject({ write: { spans: writes.map(({ id }) => id) } });
  });

  it('have a retry with one write in the mode idem', () =>
    expect(explainAll(spansOf('ledger-idem'))).toMatchObject({
      status: 'retried',
      findings: [{ kind: 'retry', text: expect.stringContaining(`One write seen: ${ENTRY}.`) }],
    }));

  it('link an exception to its line', () => {
    const { explanation, detail } = explainedOf(open(recorded('ledger-throw.otlp.jsonl')).trace)!;
    expect(explanation.findings).toMatchObject([{ type: 'TypeError', fatal: true }]);
    expect(
      firstOutsideLibraries(spanFrames({ explanation, detail }, explanation.findings[0]!.spans[0]!).frames),
    ).toMatchObject({
      path: '/app/checkout.cjs',
      line: 5,
    });
  });

  it.each([
    ['ledger-idem', 'one-write'],
    ['idempotent-retry', 'one-write'],
    ['on-conflict', 'ran-twice'],
    ['error-after-write', 'maybe-written-twice'],
    ['reset-after-write', 'written-twice'],
    ['query-timeout', 'maybe-written-twice'],
    ['pg-double', 'written-twice'],
    ['pg-conflict', 'ran-twice'],
    ['pg-unique', 'one-write'],
    ['pg-check', 'one-write'],
    ['pg-key', 'ran-twice'],
  ])('%s has the status %s', (name, status) => expect(analyze(spansOf(name)).summary.status).toBe(status));

  it.each([
    ['slow', 'twice'],
    ['slowfirst', 'twice'],
    ['idem', 'once'],
  ])('get no wrong label while the spans of %s arrive', { tags: 'slow' }, (mode, truth) => {
    let states: Span[][] = [[]];
    for (const own of exportsOf(spansOf(`ledger-${mode}`)))
      states = states.flatMap((state) => [state, ...own.map((_, n) => [...state, ...own.slice(0, n + 1)])]);
    expect(new Set(states.slice(1).map(claimOf))).toEqual(new Set(['unknown', truth]));
  });
});

describe('generated retries', { tags: 'slow' }, () => {
  function chooser(seed: number): (n: number) => number {
    let state = Math.imul(seed + 1, 0x9e3779b1);
    return (n) => {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      return Math.floor((state / 2 ** 32) * n);
    };
  }

  it('have the label that the database confirms', () => {
    const claims = new Set<string>();
    for (const seed of seeds(3000, 300)) {
      const choose = chooser(seed);
      const { spans, charges, isObservable } = retriedRequest(choose);
      const shuffled: Span[] = [];
      for (const each of spans) shuffled.splice(choose(shuffled.length + 1), 0, each);
      const claim = claimOf(shuffled);
      claims.add(claim);
      if (isObservable || claim !== 'unknown') expect(claim, `seed ${seed}`).toBe(charges > 1 ? 'twice' : 'once');
      if (claim !== 'unknown')
        expect(analyze(spans).summary.status, `seed ${seed}`).toBe(charges > 1 ? 'written-twice' : 'one-write');
    }
    expect(claims.size).toBe(3);
  });

  it('have no wrong label if spans are late, or if a parent is missing', () => {
    for (const seed of seeds(3000, 300)) {
      const choose = chooser(seed);
      const { spans, charges } = retriedRequest(choose);
      const arrived = exportsOf(spans).flatMap((own, n) => (n === 0 ? own : own.slice(0, choose(own.length + 1))));
      const { parent } = spans[choose(spans.length)]!;
      for (const [how, part] of Object.entries({ arrived, missing: spans.filter(({ id }) => id !== parent) }))
        expect(claimOf(part), `seed ${seed}, ${how}`).not.toBe(charges > 1 ? 'once' : 'twice');
    }
  });
});

it.each([
  [['UPDATE t SET n = $1'], ['UPDATE t SET n = $1'], 'unknown'],
  [['incr total'], ['incr total'], 'twice'],
  [["INSERT INTO t VALUES (1) /*traceparent='00-a'*/"], ["INSERT INTO t VALUES (1) /*traceparent='00-b'*/"], 'twice'],
  [
    ['UPDATE t SET paid = true WHERE NOT paid', 'INSERT INTO u'],
    ['UPDATE t SET paid = true WHERE NOT paid'],
    'unknown',
  ],
  [["INSERT INTO log VALUES ('charged')"], ["INSERT INTO log VALUES ('skipped')"], 'unknown'],
  [['INSERT INTO t'], ['INSERT INTO u'], 'unknown'],
  [['INSERT INTO t'], ['CALL charge($1)'], 'unknown'],
  [['set k [1 other arguments]'], ['set k [1 other arguments]'], 'unknown'],
  [['setnx k ?', 'incr total'], ['setnx k ?'], 'unknown'],
  [[], [], 'unknown'],
])('labels the statements %j, retried with %j, as %s', (first, second, claim) => {
  const attempt = (id: string, at: number, statements: readonly string[], failed: boolean): Span[] => [
    span(`r/${id}`, at, at + 20, { kind: 'client', name: 'Charge', failed }),
    span(`${id}/${id}s`, at + 1, at + 19, { kind: 'server', name: 'Charge', service: 'api' }),
    ...statements.map((text, n) =>
      span(`${id}s/${id}${n}`, at + 2 + n, at + 3 + n, {
        kind: 'client',
        service: 'api',
        attributes: { 'db.statement': text },
      }),
    ),
  ];
  expect(claimOf([span('r', 0, 99), ...attempt('a', 1, first, true), ...attempt('b', 30, second, false)])).toBe(claim);
});

it('gives no all-clear to a trace with a missing span', () =>
  expect(noFindingsText(analyze([span('r', 0, 9), span('missing/a', 1, 2)]))).toContain('the trace is incomplete'));

it('lists a double write before a possible one, and compares only with requests that succeeded', () => {
  const healthy = spansOf('ledger-none');
  const root = healthy.find(({ parent }) => parent === undefined)!;
  const rejected = { ...root, trace: 'rejected', attributes: { ...root.attributes, 'http.response.status_code': 404 } };
  const late = spansOf('ledger-slowfirst')
    .filter(({ process }) => process.service !== 'ledger')
    .map((each) => ({ ...each, end: each.parent === undefined ? each.end! + 1e9 : each.end }));
  const others = ['slow', 'idem', 'throw'].map((mode) => spansOf(`ledger-${mode}`));
  const traces = runToEnd(listTraces([healthy, [rejected], late, ...others]));
  expect(traces.flatMap(({ summary }) => summary.status ?? [])).toEqual([
    'failed',
    'written-twice',
    'maybe-written-twice',
    'one-write',
  ]);
  expect(similarTraces(traces[0]!.summary, traces).map(({ spans }) => spans)).toEqual([healthy]);
});
