/** The reader of last resort for rows of spans: their keys and units, and the files that it refuses or leaves. */
import { describe, expect, it } from 'vitest';
import { fingerprintOf } from '../../../src/base/hash';
import type { ReadOptions } from '../../../src/formats/format';
import { detectFormat, explainNoFormat } from '../../../src/formats/formats';
import { headOf } from '../../../src/formats/io/sniff';
import type { Unit } from '../../../src/formats/rows/units';
import type { SpanReadOptions } from '../../../src/formats/spans/read';
import { spanOf } from '../../../src/host/notes/pictures/recording-settings';
import { findSpanEvent, keyOfId, spanEventIdOf } from '../../../src/notes/user/span-location';
import type { Span } from '../../../src/spans/span';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { reportLines } from '../../../src/trace/span-report/report';
import { open } from '../drawn';
import { csvOf } from './row-dialects';

const START_MS = 1_790_000_000_000;
const lines = (rows: readonly object[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('');
const millisecondsIn = (text: string, options?: ReadOptions): number[][] =>
  spansIn(text, options).map(({ start, end }) => [start!, end!].map((ns) => Math.round(ns / 1e4) / 100));
const errorsIn = (text: string): string[] => open(text).problems.map(({ message }) => message);
const unknownUnit = (key: string): string =>
  `the unit of "${key}" is unknown; give it with --duration-unit ns, us, ms or s`;

function spansIn(text: string, options?: ReadOptions): readonly Span[] {
  let spans: readonly Span[] = [];
  const all: SpanReadOptions = { ...options, onSpans: ({ traces }) => (spans = traces[0]!.spans) };
  open(text, all);
  return spans;
}

/** A request of 120 ms with two queries. `times` returns the keys of a start and a duration in milliseconds. */
function rowsOf(times: (startMs: number, ms: number) => object, starts = [0, 10, 70]): object[] {
  return [120, 40, 30].map((ms, n) => ({
    trace_id: 't1',
    span_id: `s${n}`,
    parent_span_id: n === 0 ? null : 's0',
    name: n === 0 ? 'GET /cart' : 'SELECT',
    service: 'web',
    ...times(starts[n]!, ms),
  }));
}
const TIMES = [
  [0, 120],
  [10, 50],
  [70, 100],
];
const plain = (at: number, ms: number): object => ({ start_ms: START_MS + at, duration_ms: ms });

describe('a unit', () => {
  it.each<[string, (at: number, ms: number) => object]>([
    ['keys', plain],
    ['keys in another spelling', (at, ms) => ({ StartTimeUnixNano: `${START_MS + at}000000`, DURATION_US: ms * 1e3 })],
    ['keys of relative times', (at, ms) => ({ start_ms: at, end_ms: at + ms })],
    ['keys in seconds', (at, ms) => ({ start_s: (START_MS + at) / 1000, elapsedSeconds: ms / 1000 })],
    ['a text', (at, ms) => ({ time: new Date(START_MS + at).toISOString(), duration: `${ms}ms` })],
  ])('comes from %s', (_, times) => {
    const text = lines(rowsOf(times));
    expect([millisecondsIn(text), open(text).missing]).toEqual([TIMES, []]);
  });

  it.each<[Unit, number]>([
    ['seconds', 1e-3],
    ['milliseconds', 1],
    ['microseconds', 1e3],
    ['nanoseconds', 1e6],
  ])('of %s comes from the size of a timestamp, but that of a duration comes from the user', (unit, perMs) => {
    const text = lines(rowsOf((at, ms) => ({ timestamp: (START_MS + at) * perMs, duration: ms * perMs })));
    expect([open(text).trace.length, errorsIn(text)]).toEqual([0, [unknownUnit('duration')]]);
    expect(millisecondsIn(text, { durationUnit: unit })).toEqual(TIMES);
    expect(open(text, { durationUnit: unit }).missing).toEqual([
      `“duration” is read as ${unit}, the unit that was given for this file.`,
      `The rows name no unit: “timestamp” is read as ${unit}, because of its size.`,
    ]);
  });

  it('of the start is no evidence for the duration', () => {
    expect(errorsIn(lines(rowsOf((at, ms) => ({ start_ms: at, Duration: ms }))))).toEqual([unknownUnit('Duration')]);
  });

  it('that the user gives does not replace the one of a key, and is not needed with an end', () => {
    expect(millisecondsIn(lines(rowsOf(plain)), { durationUnit: 'seconds' })).toEqual(TIMES);
    expect(millisecondsIn(lines(rowsOf((at, ms) => ({ start_ms: at, end_ms: at + ms, duration: 7 }))))).toEqual(TIMES);
  });

  const clickHouse = (Duration: number): object => ({
    ...{ Timestamp: '2026-03-02 10:00:00', TraceId: 't1', SpanId: 's1', ParentSpanId: '' },
    ...{ SpanName: 'GET', ServiceName: 'web', Duration },
  });
  it('is asked for if the unit of a table would make every span shorter than any request', () => {
    expect(errorsIn(lines([clickHouse(250)]))).toEqual([unknownUnit('Duration')]);
    expect(millisecondsIn(lines([clickHouse(250)]), { durationUnit: 'milliseconds' })).toEqual([[0, 250]]);
    expect(errorsIn(lines([clickHouse(250), { ...clickHouse(3e5), SpanId: 's2' }]))).toEqual([]);
  });

  it('is asked for if the unit of a table would end each parent before its child starts', () => {
    const child = { ...clickHouse(9e4), Timestamp: '2026-03-02 10:00:00.005', SpanId: 's2', ParentSpanId: 's1' };
    expect(errorsIn(lines([clickHouse(25e4), child]))).toEqual([unknownUnit('Duration')]);
    expect(errorsIn(lines([clickHouse(25e4), { ...child, SpanKind: 'Consumer' }]))).toEqual([]);
    expect(errorsIn(lines([clickHouse(25e7), child]))).toEqual([]);
  });

  it('is asked for if only few children start inside their parent', () => {
    const children = ['0001', '005', '100'].map((fraction, n) => ({
      ...clickHouse(9e4),
      ...{ Timestamp: `2026-03-02 10:00:00.${fraction}`, SpanId: `c${n}`, ParentSpanId: 's1' },
    }));
    expect(errorsIn(lines([clickHouse(25e4), ...children]))).toEqual([unknownUnit('Duration')]);
    // The last child is background work.
    expect(errorsIn(lines([clickHouse(5e7), ...children]))).toEqual([]);
  });

  it('is asked for if the unit of a table would end a shorter child well after its parent', () => {
    const child = {
      ...clickHouse(24e5),
      Timestamp: '2026-03-02 10:00:00.001',
      SpanId: 's2',
      ParentSpanId: 's1',
      SpanKind: 'Client',
    };
    expect(errorsIn(lines([clickHouse(25e5), child]))).toEqual([unknownUnit('Duration')]);
    // Clock skew, a rounded start and long background work are no evidence.
    expect(errorsIn(lines([clickHouse(25e5), { ...child, ServiceName: 'other' }]))).toEqual([]);
    expect(errorsIn(lines([clickHouse(25e7), { ...child, Duration: 2495e5 }]))).toEqual([]);
    expect(errorsIn(lines([clickHouse(25e5), { ...child, Duration: 9e7 }]))).toEqual([]);
  });

  const jaegerKeys = { traceID: 't1', spanID: 's1', parentSpanID: '', operationName: 'GET', serviceName: 'web' };

  it.each<[string, object]>([
    ['ClickHouse', clickHouse(12e6)],
    ['Jaeger', { ...jaegerKeys, startTime: START_MS * 1000, startTimeMillis: START_MS, duration: 12e3 }],
    ['Grafana', { ...jaegerKeys, serviceTags: [], startTime: START_MS, duration: 12 }],
  ])('comes from the columns of %s, unless the user gives one', (name, row) => {
    for (const text of [lines([row]), csvOf([row])]) {
      expect(millisecondsIn(text)).toEqual([[0, 12]]);
      expect(open(text).missing).toContainEqual(
        expect.stringContaining(`as ${name} stores it. If your query converts`),
      );
      const value = Number(Object.entries(row).find(([key]) => /^duration$/i.test(key))![1]);
      expect(millisecondsIn(text, { durationUnit: 'seconds' })).toEqual([[0, value * 1000]]);
      expect(open(text, { durationUnit: 'seconds' }).missing).toContainEqual(expect.stringContaining(`${name} stores`));
    }
  });

  it('is asked for if the seconds of a query in Grafana would be read as milliseconds', () => {
    const parent = { ...jaegerKeys, serviceTags: [], startTime: START_MS, duration: 2.5 };
    const child = { ...parent, spanID: 's2', parentSpanID: 's1', startTime: START_MS + 100, duration: 2 };
    expect(errorsIn(lines([parent, child]))).toEqual([unknownUnit('duration')]);
  });

  it('does not come from similar columns, or from a table whose durations a query has converted', () => {
    expect(errorsIn(lines([{ ...jaegerKeys, startTime: START_MS, duration: 12 }]))).toEqual([unknownUnit('duration')]);
    const converted = lines([clickHouse(12), { ...clickHouse(0.5), SpanId: 's2', ParentSpanId: 's1' }]);
    expect(errorsIn(converted)).toEqual([unknownUnit('Duration')]);
    expect(millisecondsIn(converted, { durationUnit: 'milliseconds' }).map(([, end]) => end)).toEqual([12, 0.5]);
  });

  it('of a small timestamp is not guessed', () => {
    const { problems } = open(lines(rowsOf((at, ms) => ({ begin: at, end: at + ms }))));
    expect(problems.map(({ message }) => message)).toEqual([expect.stringMatching(/"begin" is unknown.*"start_ms"/)]);
  });
});

describe('a date or a number of a locale', () => {
  const withStarts = (...dates: string[]): string =>
    csvOf(dates.map((date, n) => ({ ...rowsOf(() => ({ start: `${date} 10:00:00`, duration_ms: 1 }))[n] })));
  const withDurations = (...texts: string[]): string =>
    csvOf(
      texts.map((text, n) => ({ ...rowsOf(plain)[n], duration_ms: text })),
      ';',
    );

  it.each([
    [['03/04/2026', '03/13/2026'], '2026-03-04'],
    [['03/04/2026', '13/04/2026'], '2026-04-03'],
    [['3-3-2026'], '2026-03-03'],
    [['03.04.2026'], '2026-04-03'],
  ])('is read if %j has one meaning', (dates, expected) => {
    const { origin } = spansIn(withStarts(...dates))[0]!;
    expect(new Date(Number(origin!.ns / 1_000_000n)).toISOString()).toBe(`${expected}T10:00:00.000Z`);
  });

  it.each([[['03/04/2026']], [['03-04-2026', '04-04-2026']], [['03/04/2026', '13/04/2026', '04/13/2026']]])(
    'is refused with its cause if %j has two',
    (dates) => {
      expect(errorsIn(withStarts(...dates))).toEqual([
        expect.stringMatching(/"03.04.2026 10:00:00" of "start" is ambiguous.*day/),
      ]);
    },
  );

  it('has a decimal comma or groups of digits, if another value shows which', () => {
    expect(millisecondsIn(withDurations('1,250', '0,5'))[0]).toEqual([0, 1.25]);
    expect(millisecondsIn(withDurations('1,250', '1,000.5'))[0]).toEqual([0, 1250]);
    for (const text of ['1.250,5', '1\u00a0250,5']) expect(millisecondsIn(withDurations(text))).toEqual([[0, 1250.5]]);
    expect(millisecondsIn(withDurations('1.250', '900,5'))[0]).toEqual([0, 1250]);
    for (const other of ['40', '1,000.5'])
      expect(millisecondsIn(withDurations('12.250', other))[0]).toEqual([0, 12.25]);
    // The child starts at 10 ms.
    expect(errorsIn(withDurations('1.250', '900'))).toEqual([expect.stringContaining('"1.250" of "duration_ms" is')]);
    expect(errorsIn(withDurations('1,250', '40'))).toEqual([expect.stringContaining('decimals or thousands')]);
  });

  it.each<[string[], number, boolean]>([
    [['12.250'], 12.25, true],
    [['12.250', '40'], 12.25, true],
    [['12.250', '3.125'], 12.25, true],
    [['12.250', '0.125'], 12.25, false],
    [['1.250', '40.5'], 1.25, false],
    [['1.250', '1,000.5'], 1.25, false],
    [['1.250', '900,5'], 1250, false],
    [['1.250', '1.000.000'], 1250, false],
  ])('in %j starts with %d ms, and has a note if that is not proven', (texts, ms, hasNote) => {
    const text = withDurations(...texts);
    expect(millisecondsIn(text)[0]).toEqual([0, ms]);
    expect(open(text).missing.some((note) => note.includes('read as decimal points'))).toBe(hasNote);
  });

  it('is reported if it cannot be read', () => {
    expect(errorsIn(withStarts('3/4/26'))).toEqual([
      expect.stringContaining('"3/4/26 10:00:00" of "start" cannot be read'),
    ]);
    expect(open(withDurations('120', 'long')).trace.holes).toContain(
      '1 value of the column “duration_ms” could not be read.',
    );
  });
});

describe('a timestamp', () => {
  const atEnd = (key: string): object[] => rowsOf((at, ms) => ({ [key]: START_MS + at + ms, duration_ms: ms }));
  const isReadAsEnd = (rows: readonly object[]): boolean =>
    open(lines(rows)).missing.some((note) => note.includes('read as the end'));

  it('is the end if that repairs the nesting', () => {
    expect(millisecondsIn(lines(atEnd('timestamp'))).map((times) => times.map((ms) => ms + 120))).toEqual(TIMES);
    expect(isReadAsEnd(atEnd('timestamp'))).toBe(true);
  });

  it.each<[string, object[]]>([
    ['its key names the start', atEnd('start_time')],
    ['the children are in another service', atEnd('time').map((row, n) => ({ ...row, service: `s${n}` }))],
    ['the children can be in another instance', atEnd('time').map((row) => ({ ...row, kind: 'server' }))],
    ['the nesting is intact', rowsOf((at, ms) => ({ time: START_MS + at, duration_ms: ms }))],
    ['only one of two children is early', rowsOf((at, ms) => ({ time: START_MS + at, duration_ms: ms }), [0, -1, 70])],
    [
      'the children would still be early',
      rowsOf((at, ms) => ({ time: START_MS + at, duration_ms: ms }), [0, -500, -400]),
    ],
  ])('is the start if %s', (_, rows) => {
    expect([isReadAsEnd(rows), millisecondsIn(lines(rows))]).toEqual([false, expect.arrayContaining([[0, 120]])]);
  });
});

describe('a row', () => {
  const spanWith = (fields: object): Span => spansIn(lines([{ ...rowsOf(plain)[0], ...fields }]))[0]!;

  it.each<[object, Partial<Span>]>([
    [
      { status: ' Error ', error_message: 'no stock' },
      { failed: true, message: 'no stock' },
    ],
    [{ error: 'no stock' }, { failed: true, message: 'no stock' }],
    [{ hasError: true }, { failed: true, message: undefined }],
    [
      { error: 0, status: 'success' },
      { failed: false, isOk: true },
    ],
    [{ status_code: 503 }, { failed: true, attributes: { 'http.response.status_code': 503 } }],
    [{ status: 'degraded' }, { failed: false, unknownStatus: '"degraded"' }],
    [{ tags: [{ key: 'span.kind', value: 'client' }] }, { kind: 'client' }],
    [{ 'db.system': 'redis', user_id: 7, note: '' }, { attributes: { 'db.system': 'redis', user_id: 7 } }],
    [{ parent_span_id: undefined, parent_run_id: 'A1' }, { parent: 'a1' }],
    [{ parent_span_id: undefined, references: [{ spanID: 'a1' }] }, { parent: 'a1' }],
    [{ parent_span_id: '0000000000000000' }, { parent: undefined }],
    [{ parent_span_id: 'root' }, { parent: undefined }],
    [{ status: '{"status_code": "ERROR", "description": "no stock"}' }, { failed: true, message: 'no stock' }],
    [{ attributes: "{'db.system': 'redis', 'cached': True}" }, { attributes: { 'db.system': 'redis', cached: true } }],
    [{ tags: ['blue'] }, { attributes: { tags: ['blue'] } }],
    [{ id: 'row-17', span_id: 'span-0000001' }, { id: 'span-0000001' }],
  ])('with %j is read', (fields, expected) => {
    expect(spanWith(fields)).toMatchObject(expected);
  });

  it.each(['events', 'attributes', 'links'])('with malformed %s makes the trace incomplete', (key) => {
    const { holes } = open(lines(rowsOf(plain).map((row) => ({ ...row, [key]: '[{"name": "exce' })))).trace;
    expect(holes).toEqual([`3 values of the column “${key}” could not be read.`]);
  });

  it('can have its children', () => {
    const [request, ...children] = rowsOf(plain);
    expect(millisecondsIn(JSON.stringify({ ...request, children }))).toEqual(TIMES);
  });

  it('without an end is unfinished', () => {
    const rows = rowsOf((at, ms) => ({ start_ms: START_MS + at, end_ms: at === 70 ? 0 : START_MS + at + ms }));
    expect(spansIn(lines(rows)).map(({ end }) => end)).toEqual([120e6, 50e6, undefined]);
  });
});

describe('a file', () => {
  const refusalOf = (text: string): string | undefined =>
    detectFormat(text) === undefined ? explainNoFormat(headOf(text)).message : undefined;

  it('without times is refused with that reason', () => {
    expect(refusalOf(lines(rowsOf(() => ({ message: 'done' }))))).toMatch(/^these rows of spans have no times/);
    const { problems, trace } = open(lines(rowsOf(() => ({ start_time: null, end_time: null }))));
    expect([trace.length, problems[0]!.message]).toEqual([0, expect.stringContaining('have no times')]);
  });

  it.each([',', ';', '\t'])('with the delimiter %j is read, unless it is a log or has no times', (delimiter) => {
    expect(millisecondsIn(`Spans of Monday\n\n${csvOf(rowsOf(plain), delimiter)}`)).toEqual(TIMES);
    expect(
      refusalOf(
        csvOf(
          rowsOf(() => ({ level: 'info', message: 'done' })),
          delimiter,
        ),
      ),
    ).toMatch(/No pattern matches/);
    expect(
      refusalOf(
        csvOf(
          rowsOf(() => ({})),
          delimiter,
        ),
      ),
    ).toMatch(/^these rows of spans have no times/);
  });

  it('in CSV can have several headers, and reports the line of a row with other cells', () => {
    const [first, ...others] = rowsOf(plain).map((row) => ({ ...row, note: 'two\nlines' }));
    const reversed = others.map((row) => Object.fromEntries(Object.entries(row).reverse()));
    const text = `${csvOf([first!])}t1,s9\n\ufeff${csvOf(reversed)}`;
    expect([millisecondsIn(text), open(text).problems]).toMatchObject([TIMES, [{ line: 4 }]]);
  });

  it('in CSV keeps cells that are longer than a part of the parser', () => {
    const rows = rowsOf((at, ms) => ({ ...plain(at, ms), note: '"a",\n'.repeat(at * 1000 + 1).trim() }));
    expect(spansIn(csvOf(rows)).map(({ attributes }) => attributes['note'])).toEqual(
      rows.map((row) => (row as { note: string }).note),
    );
  });

  it('with the IDs and kinds of Python’s exporter is not console output', () => {
    const rows = rowsOf(plain).map((row) => ({ name: '', ...row, trace_id: '0xa1', kind: 'SpanKind.CLIENT' }));
    expect(millisecondsIn(lines(rows))).toEqual(TIMES);
  });

  it('without a parent says so in its report', () => {
    const rows = rowsOf(plain).map((row) => ({ ...row, parent_span_id: undefined, kind: 'server' }));
    const report = reportLines(explainedOf(open(lines(rows)).trace)!.explanation);
    expect(report.join('\n')).toContain('No row names a parent');
  });

  it('needs a key for the parent, the kind or the end', () => {
    expect(detectFormat(lines(rowsOf(plain).map((row) => ({ ...row, parent_span_id: undefined }))))).toBeUndefined();
  });

  it('of log lines is not read as spans, and log lines between spans are counted', () => {
    const logs = rowsOf((at, ms) => ({ time: START_MS + at, duration_ms: ms, Level: 'info', msg: 'done' }));
    expect(detectFormat(lines(logs))).toBeUndefined();
    const { missing, problems } = open(lines([{ level: 'info', msg: 'ready' }, ...rowsOf(plain), { count: 3 }]));
    expect(problems).toMatchObject([{ line: 5, message: expect.stringContaining('not a span') }]);
    expect(missing).toContainEqual(expect.stringContaining('1 record with a level and a message'));
  });

  it('of a logger has spans if they name their start', () => {
    const logged = rowsOf(plain).map((row) => ({ ...row, level: 30, time: START_MS + 500, msg: 'span' }));
    expect(millisecondsIn(lines(logged))).toEqual(TIMES);
  });

  it('stays with another reader that opens or refuses it', () => {
    const zipkin = { traceId: 'a1', id: 'b2', name: 'get', timestamp: START_MS * 1000, duration: 5, kind: 'SERVER' };
    expect(detectFormat(JSON.stringify([{ ...zipkin, localEndpoint: { serviceName: 'web' } }]))!.id).toBe('zipkin');
    expect(refusalOf(JSON.stringify([{ ...zipkin, binaryAnnotations: [] }]))).toContain('version 1 of Zipkin');
  });

  it('that is one page of a result, or is truncated, says so', () => {
    const page = { hits: { total: { value: 9 }, hits: rowsOf(plain).map((row) => ({ _source: row })) } };
    expect(open(JSON.stringify({ responses: [page] })).trace.holes).toEqual([expect.stringContaining('3 of 9 hits')]);
    expect(open(JSON.stringify(rowsOf(plain)).slice(0, -20)).trace.holes).toEqual([
      'The file ends in the middle of span 3.',
    ]);
  });
});

it('reads the links of a row, and the fields of a nested object', () => {
  const [request, ...queries] = rowsOf(plain);
  const links = [{ trace_id: 't0', span_id: 'sender' }];
  const spans = spansIn(lines([{ ...request, links, status: { code: 'ERROR', message: 'no cart' } }, ...queries]));
  expect(spans.map((each) => each.links.length)).toEqual([1, 0, 0]);
  expect(spans[0]).toMatchObject({ failed: true, message: 'no cart' });
});

describe.each([120, 3000])('%i nested rows', (depth) => {
  const rowAt = (n: number): string =>
    JSON.stringify({
      trace_id: 't1',
      span_id: `s${n}`,
      parent_span_id: n === 0 ? null : `s${n - 1}`,
      name: 'work',
      ...plain(n, 2 * (depth - n)),
      ...(n === depth - 1 && { status: 'ERROR', status_message: 'disk full' }),
    });

  it.each<[string, (row: string) => string]>([
    ['in their rows', (row) => `${row.slice(0, -1)},"children":[`],
    ['beside their rows', (row) => `{"span":${row},"children":[`],
  ])('are all read, with the children %s', (_, opening) => {
    const spans = spansIn(Array.from({ length: depth }, (_each, n) => opening(rowAt(n))).join('') + ']}'.repeat(depth));
    expect(spans.map(({ id }) => id)).toEqual(Array.from({ length: depth }, (_each, n) => `s${n}`));
    expect(spans.at(-1)).toMatchObject({ failed: true, message: 'disk full' });
  });
});

it('reads a row whose process ID is an object', () => {
  const rows = rowsOf(plain).map((row) => ({ ...row, resource: { 'process.pid': { toString: 2 } } }));
  expect(open(lines(rows)).trace.header.nodes.map(({ id }) => id)).toEqual(['web']);
});

it('reports a nested span that lacks a name or a trace ID, but not the IDs of children', () => {
  const [root, child, other] = rowsOf(plain);
  const holesWith = (children: unknown[]): readonly string[] =>
    open(lines([{ ...root, children }, other!])).trace.holes;
  for (const key of ['name', 'trace_id'])
    expect(holesWith([{ ...child, [key]: undefined }])).toEqual([
      expect.stringContaining('1 record was not understood'),
    ]);
  expect([holesWith([child]), holesWith(['s2']), holesWith([{ span_id: 's2' }])]).toEqual([[], [], []]);
});

it('finds the service in a process that is stored as JSON text', () => {
  const process = JSON.stringify({ serviceName: 'shop' });
  const rows = rowsOf(plain).map((row) => ({ ...row, service: undefined, process }));
  expect(spansIn(lines(rows)).map((span) => span.process.service)).toEqual(['shop', 'shop', 'shop']);
});

describe('what release 0.15.0 stored', () => {
  it('finds a span whose kind that release did not read', () => {
    const { trace } = open(lines(rowsOf(plain).map((row) => ({ ...row, tag: { 'span@kind': 'client' } }))));
    const event = findSpanEvent(trace, keyOfId({ trace: 't1', id: 's2', kind: 'internal', role: 'start' }));
    expect(spanEventIdOf(trace, event)).toMatchObject({ id: 's2', kind: 'client' });
  });

  it.each([40, 40e6])('finds the span of a picture whose 40 ms that release read as %i µs', (us) => {
    const { trace } = open(lines(rowsOf(plain)));
    const span = spanOf(trace, [`${us}-${fingerprintOf('web SELECT')}`, 0]);
    expect(explainedOf(trace)!.detail(span).id).toBe('s1');
  });
});
