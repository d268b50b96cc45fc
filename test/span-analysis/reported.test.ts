/** The explanations of traces that users reported, and of a recording of Traefik, Express, PostgreSQL and Valkey. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { analyzeSpans } from '../../src/span-analysis/analyze';
import { explainedOf } from '../../src/trace/span-report/explained';
import { callersOf, focusOn, namesOf } from '../../src/trace/span-report/focus';
import { reportLines } from '../../src/trace/span-report/report';
import { findingText, traceLabel } from '../../src/trace/span-report/text';
import { mapSpans } from '../../src/formats/spans/map';
import { createTraceBuilder } from '../../src/trace/builder';
import type { TraceReader } from '../../src/formats/format';
import { fixture, messages } from '../formats/drawn';
import { explainAll, recorded, spanFile } from './spans';

const PROPAGATED = ' The failure propagated to the root span.';

describe('a reported trace', () => {
  const explain = (name: string) =>
    runToEnd(analyzeSpans(spanFile(fixture(`explained/reported/${name}.json`)).traces[0]!.spans));

  it.each([
    ['a-failed-job', 'worker jobs process failed: “out of memory”. The root request, desk POST /export, succeeded.'],
    ['a-no-root', 'job step three failed: “disk full”.'],
    ['b-cache-miss', expect.stringMatching(/too many connections”\. The failure propagated/)],
    ['b-own-exception', expect.stringMatching(/^gate GET \/order failed: “TypeError: [^”]+”\.$/)],
    ['c-status-500.jaeger', `stock GET /item/4 failed with status 500.${PROPAGATED}`],
    ['c-cancelled', expect.stringContaining('timed out after 500 ms with status DEADLINE_EXCEEDED')],
    ['c-error-log.jaeger', expect.stringContaining('“SocketException: Connection reset by peer”')],
    ['c-proxy-timeout.jaeger', expect.stringMatching(/timed out after 3 s with status 504.*response_flags: UT/)],
    ['d-inner-retry', expect.stringContaining('3 times, which added 6.39 s. The last attempt succeeded.')],
    ['e-redis-keys', 'desk calls redis get post:? 30 times, sequentially: 120 ms.'],
    ['e-names-in-path.jaeger', 'trips calls stations GET /api/v1/stations/id/? 8 times, sequentially: 142 ms.'],
  ])('%s has one finding', (name, text) => expect(explain(name).findings.map(findingText)).toEqual([text]));

  it('has a duplicate and a retry for a redelivery', () =>
    expect(explain('d-redelivery').findings.map(findingText)).toEqual([
      '“bank POST /debit” ran twice, and may have written twice. sorter ran the handler “parcels process” twice for the parcels message “m-1”.',
      'The parcels message “m-1” was delivered twice to sorter parcels process. The last delivery recorded no error.',
    ]));

  it('has a duplicate one hop below its retry', () =>
    expect(explain('d-gateway').findings[0]).toMatchObject({ kind: 'late', service: 'bank', twice: true }));

  it.each([
    ['a-missing-parent', '1 span is missing.', 'ledger → postgresql main SELECT rows: 945 ms'],
    ['a-no-root', 'job (root span missing): 1 s', 'job step two: 875 ms'],
    [
      'a-job',
      'in the queue before run/make_export: 1.19 s',
      'After the response\n  worker → postgresql main SELECT ledger: 3.69 s',
    ],
    ['a-click', 'page click: 842 ms', 'UPDATE accounts: 730 ms'],
    [
      'f-background',
      'went\n  desk → postgresql main SELECT big: 94 ms',
      'After the response\n  desk → audit POST /log: 800 ms',
    ],
  ])('%s has all its time explained', (name, first, second) => {
    const report = reportLines(explain(name)).join('\n');
    expect(report).toContain(first);
    expect(report).toContain(second);
  });
});

describe('the recording', () => {
  const { traces } = spanFile(recorded('traefik-shop.otlp.jsonl'));
  const spansOf = (label: string) => traces.find(({ summary }) => traceLabel(summary).includes(label))!.spans;
  const draw = (spans: ReturnType<typeof spansOf>) => {
    const builder = createTraceBuilder({ title: '', source: 'otlp' });
    const notes = runToEnd(mapSpans(spans, builder, { explain: { others: [] } }));
    const { trace } = builder;
    return { notes, messages: messages({ trace } as TraceReader), ...explainedOf(trace)! };
  };

  it('has findings only for its faults, and one clock', () => {
    expect(traces.filter(({ summary }) => summary.status !== undefined)).toHaveLength(14);
    const healthy = traces.filter(({ summary }) => summary.status === undefined).map(({ spans }) => draw(spans));
    expect(healthy.filter(({ explanation }) => explanation.after !== undefined)).toEqual([]);
    expect(healthy.flatMap(({ notes }) => notes).filter((note) => note.includes('clock'))).toEqual([]);
  });

  it.each([
    ['POST /slow', 1, '523 ms after traefik had given up with status 504. UPDATE orders completed'],
    ['written twice', 0, '331 ms after shop had given up.'],
    ['written twice', 0, 'INSERT charges was written twice.'],
    ['POST /transfer · 1.25 s', 0, '“deadlock detected”'],
    ['GET /profile · 1.01 s', 0, '“timeout exceeded when trying to connect'],
    ['pool wait', 0, 'shop waited 510 ms for a connection from its pool'],
  ])('explains %s', (label, index, text) =>
    expect(findingText(draw(spansOf(label)).explanation.findings[index]!)).toContain(text),
  );

  it('draws no response that a proxy generated or that a disconnect prevented, and no request to a pool', () => {
    const between = (label: string, pattern: RegExp): string[] =>
      draw(spansOf(label)).messages.filter((message) => pattern.test(message));
    expect(between('POST /slow', /^shop → traefik/)).toEqual([]);
    expect(between('GET /legacy', /./).map((message) => message.at(-1))).toEqual(['?', '?', '?']);
    expect(between('GET /profile · 1.01 s', /postgresql/)).toEqual([]);
  });

  it('narrows an explanation to one span, and widens it again', () => {
    const { explanation } = draw(spansOf('written twice'));
    const focused = runToEnd(focusOn(explanation, explanation.findings[0]!.spans[0]!));
    expect(focused.summary).toMatchObject({ service: 'payments', name: 'POST /charge', spans: 6 });
    expect(focused.findings.map(({ kind }) => kind)).toEqual(['late']);
    expect(focused.time.reduce((sum, { us }) => sum + us, 0)).toBeCloseTo(focused.summary.us);
    expect(callersOf(focused).map((span) => namesOf(focused.spans, span).service)).toEqual(['traefik', 'shop']);
    expect(runToEnd(focusOn(focused, explanation.root))).toBe(explanation);
  });
});

const reportedSpans = (name: string) => spanFile(fixture(`explained/reported/${name}.otlp.json`)).traces[0]!.spans;

it('a listener for a disconnect is not on the critical path', () =>
  expect(explainAll(reportedSpans('d-streaming')).time[0]).toMatchObject({
    name: 'call model',
    within: 'POST /ask',
    ms: 2999,
  }));

describe('a retry that repeats an idempotent write', () => {
  const spans = reportedSpans('d-idempotent');

  it('is no duplicate if its other request succeeds once', () =>
    expect(
      explainAll(spans)
        .findings.map(({ kind }) => kind)
        .sort(),
    ).toEqual(['failure', 'retry']));

  it('is a duplicate of its other request if that succeeds twice', () => {
    const { attributes } = spans.findLast((each) => each.attributes['http.url'] === 'http://search/index')!;
    const twice = spans.map((each) =>
      each.attributes['http.url'] === attributes['http.url'] ? { ...each, attributes, failed: false } : each,
    );
    expect(explainAll(twice).findings[0]).toMatchObject({
      kind: 'duplicate',
      write: { name: expect.stringContaining('search') },
    });
  });
});
