// @module-tag slow
/** Tests that each file gets the reader of its own format, wherever its spans are, and alone or among others. */
import { describe, expect, it } from 'vitest';
import { readAll } from '../../../src/formats/format';
import type { ReadOptions, TraceReader } from '../../../src/formats/format';
import { detectFormat, formatById } from '../../../src/formats/formats';
import { headerOf } from '../../../src/formats/io/joined';
import { encodeUtf8 } from '../../../src/base/files/utf8';
import { findNoted, spanEventIdOf } from '../../../src/notes/user/span-location';
import { referenceOf, relationTo } from '../../../src/trace/file-parts';
import { lanes, messages, open } from '../drawn';
import { ENCODERS, printedNodeSpan } from './encoders';
import type { TestSpan } from './encoders';
import { explainedOf } from '../../../src/trace/span-report/explained';

const TRACE = '5b8aa5a2d2c872e8321cf37308d69df2';
const SECONDS = 1_772_445_600;
const CALL: readonly TestSpan[] = [
  { id: 1, service: 'shop', kind: 'client', start: 0, end: 40, peer: 'bank', status: 500, error: 'deadlock' },
  { id: 2, parent: 1, service: 'bank', kind: 'server', start: 5, end: 35, status: 500, error: 'deadlock' },
];

const json = (value: unknown): string => JSON.stringify(value);
const lines = (values: readonly unknown[]): string => values.map((value) => `${json(value)}\n`).join('');
const hex = (id: number | undefined): string | undefined => id?.toString(16).padStart(16, '0');
const us = (ms: number): number => SECONDS * 1e6 + ms * 1000;
const encoded = (name: string, spans = CALL): string => ENCODERS[name]!.encode(spans);
const joined = (...files: string[]): string => files.map((text, n) => `${headerOf(`${n}.json`)}${text}\n`).join('');
const readAs = (id: string, text: string, options: ReadOptions = {}): TraceReader =>
  readAll(formatById(id)!.read!(options), text);

function drawn(reader: TraceReader): unknown[] {
  const { trace, missing } = reader;
  return [lanes(reader), messages(reader), missing, Array.from({ length: trace.length }, (_, n) => trace.detail(n))];
}

function valuesIn(text: string): unknown[] | undefined {
  try {
    return text
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
  } catch {
    return undefined;
  }
}

/** A `ReadableSpan` after `JSON.stringify`. */
const readable = ({ id, parent, service, kind, start, end, error }: TestSpan, version: 1 | 2): object => ({
  _spanContext: { traceId: TRACE, spanId: hex(id) },
  ...(version === 1
    ? { parentSpanId: hex(parent), resource: { _attributes: { 'service.name': service } } }
    : {
        parentSpanContext: parent && { traceId: TRACE, spanId: hex(parent) },
        resource: {
          _rawAttributes: [
            ['service.name', {}],
            ['service.name', service],
            ['service.name', 'unknown'],
          ],
        },
      }),
  name: 'pay',
  kind: kind === 'server' ? 1 : 2,
  startTime: [SECONDS, start * 1e6],
  endTime: [SECONDS, end * 1e6],
  attributes: { 'http.response.status_code': 500 },
  status: { code: 2, message: error },
});

describe('a format under another key', () => {
  const inJson = Object.entries(ENCODERS).filter(
    ([name, { format }]) => !/^(?:har|rows|otel-console)/.test(format) && valuesIn(encoded(name)) !== undefined,
  );

  it.each(inJson)('is read like the plain file: %s', (name, { format }) => {
    const text = encoded(name);
    const values = valuesIn(text)!;
    const wrappers = [{ savedAt: 'Monday', data: { user: 1 }, saved: values }, [{ runs: { first: { body: values } } }]];
    for (const wrapped of wrappers.flatMap((each) => [json(each), JSON.stringify(each, undefined, 2)])) {
      expect(detectFormat(wrapped)?.id).toBe(format);
      expect(drawn(open(wrapped))).toEqual(drawn(open(text)));
    }
  });

  it.each(['OTLP', 'Jaeger', 'Zipkin'])('is found after a long member, and in a large file: %s', (name) => {
    const padding = 'x'.repeat(300_000);
    const file = encodeUtf8(
      `{"notes":"${padding}","saved":${encoded(name).replace('"pay"', `"pay","more":"${padding}"`)}}`,
    );
    expect(messages(open(file))).toEqual(messages(open(encoded(name))));
  });

  it('keeps the signs of missing spans', () => {
    const { data } = JSON.parse(encoded('Jaeger')) as { data: unknown[] };
    expect(open(json({ saved: [...data, { error: 'timeout' }] })).trace.holes).toEqual([
      expect.stringContaining('1 record was not understood'),
    ]);
    expect(open(json({ saved: { data, errors: [{ msg: 'shard down' }] } })).trace.holes).toEqual([
      expect.stringContaining('shard down'),
    ]);
  });

  it('says that the spans of a second format are not read', () => {
    const [otlp, zipkin] = ['OTLP', 'Zipkin'].map((name): unknown => JSON.parse(encoded(name)));
    const logs = [{ traceId: TRACE, spanId: hex(1), message: 'paid' }];
    for (const wrapper of [
      { otlp, zipkin },
      { zipkin, later: { otlp } },
    ])
      expect(open(json(wrapper)).trace.holes).toEqual([expect.stringContaining('spans of the other format')]);
    expect(open(json({ otlp, again: otlp, logs })).trace.holes).toEqual([]);
  });

  it('can be under a key that another format uses', () => {
    const { data } = JSON.parse(encoded('Jaeger')) as { data: unknown[] };
    expect(detectFormat(json({ batches: data }))?.id).toBe('jaeger');
  });
});

describe('the spans of Node’s SDK as JSON', () => {
  it.each<[string, object[]]>([
    ['the console exporter', CALL.map(printedNodeSpan)],
    [
      'the console exporter, with numbers as text',
      CALL.map((span) => JSON.parse(json(printedNodeSpan(span)).replace(/(?<=":)\d+/g, '"$&"')) as object),
    ],
    ['version 1', CALL.map((span) => readable(span, 1))],
    ['version 2', CALL.map((span) => readable(span, 2))],
  ])('have their services, kinds and errors in the layout of %s', (_, spans) => {
    for (const text of [lines(spans), json(spans), JSON.stringify({ spans }, undefined, 2)]) {
      const reader = open(text);
      expect([lanes(reader), reader.missing]).toEqual([['shop', 'bank'], []]);
      expect(messages(reader)).toEqual(['shop → bank (0 → 5)', 'bank → shop (35 → 40)']);
      expect(json(drawn(reader))).toContain('deadlock');
      expect(referenceOf(reader.trace)).toBe(`trace “${TRACE}”`);
    }
  });
});

it.each(['Python console', 'Go console'])('reads the objects of the %s under a key', (name) => {
  const spans = CALL.map((span): unknown => JSON.parse(encoded(name, [span])));
  expect(drawn(open(json({ spans })))).toEqual(drawn(open(encoded(name))));
});

describe('a table with the keys of another format', () => {
  const common = { name: 'pay', kind: 'server', service: 'shop', status: 'ERROR', duration: '40ms' };

  it.each<[string, object]>([
    ['Zipkin', { traceId: TRACE, id: 'a1', timestamp: us(0) }],
    ['Jaeger', { traceID: TRACE, spanID: 'a1', startTime: us(0) }],
    ['Datadog', { trace_id: TRACE, span_id: 'a1', start: '2026-03-02T10:00:00Z' }],
    ['X-Ray', { trace_id: '1-5b8aa5a2-d2c872e8321cf37308d69df2', span_id: 'a1', start_time: SECONDS }],
  ])('is read as rows: %s', (_, keys) => {
    expect(detectFormat(lines([{ ...common, ...keys }]))?.id).toBe('rows');
  });

  it('is Datadog’s without a resource only if it has decimal IDs and no other field', () => {
    const span = { trace_id: 7, span_id: 1, name: 'pay', service: 'shop', start: us(0) * 1000, duration: 40, error: 1 };
    expect(detectFormat(json([span]))?.id).toBe('datadog');
    expect(detectFormat(json([{ ...span, parent_id: null, status: 'ERROR' }]))?.id).not.toBe('datadog');
  });

  it('is Zipkin’s without an endpoint only if it has Zipkin’s fields and unit', () => {
    const span = { traceId: TRACE, id: 'a1', name: 'pay', kind: 'SERVER', timestamp: us(0), duration: 40, tags: {} };
    expect(detectFormat(json([span]))?.id).toBe('zipkin');
    expect(detectFormat(json([{ ...span, timestamp: SECONDS * 1000 }]))?.id).toBe('rows');
  });
});

describe('a field that the reader ignores', () => {
  const zipkin = (fields: object, n: number): object => ({
    ...{ traceId: TRACE, id: hex(n + 1), name: 'pay', timestamp: us(n), duration: 10 },
    ...{ localEndpoint: { serviceName: 'shop' }, ...fields },
  });
  const failed = { status: { code: 2 }, attributes: { user: 1 } };
  const holesOf = (...fields: object[]): readonly string[] => open(json(fields.map(zipkin))).trace.holes;

  it('is reported if most records have it', () => {
    expect(holesOf(failed, failed, {})).toEqual([
      'Most records have the fields “status”, “attributes”, which the reader for Zipkin ignores, so failures or details may be missing.',
    ]);
    expect(holesOf({ status: { code: 1 }, attributes: { user: 1 } }, {}, {})).toEqual([]);
    expect(holesOf({ attributes: {}, serviceName: 'shop' })).toEqual([]);
  });

  it.each([failed, { error: 'card declined' }])('is reported for one record if it is a failure: %j', (fields) => {
    expect(holesOf(fields, {}, {})).toEqual([expect.stringMatching(/ignores the failure .* of 1 record/)]);
    expect(holesOf({ ...fields, tags: { error: 'card declined' } }, {}, {})).toEqual([]);
  });

  it('is reported for rows that name their process in a way of their own', () => {
    const row = { trace_id: 't', span_id: 's', name: 'pay', start_ms: SECONDS * 1000, end_ms: SECONDS * 1000 + 5 };
    expect(open(lines([{ ...row, parent_id: null, processID: 'p1' }])).trace.holes).toEqual([
      expect.stringContaining('“processID”'),
    ]);
  });
});

it.each<[object, boolean]>([
  [{ success: false }, true],
  [{ success: 'False' }, true],
  [{ success: true }, false],
  [{ success: false, status: 'OK' }, false],
  [{ attributes: { success: false } }, false],
])('a row with %j has failed: %s', (fields, failed) => {
  const row = { trace_id: 't', span_id: 's', parent_id: null, name: 'pay', start_ms: SECONDS * 1000, duration_ms: 5 };
  expect(explainedOf(open(lines([{ ...row, ...fields }])).trace)!.explanation.summary.failed).toBe(failed);
});

describe('several files', () => {
  it('are detected like a single one', () => {
    const late = `${'starting\n'.repeat(8000)}${encoded('OTLP')}`;
    const alone = open(encodeUtf8(late));
    expect(messages(alone)).toHaveLength(2);
    expect(messages(open(joined(late, 'done\n'.repeat(14_000) + encoded('OTLP'))))).toEqual(messages(alone));
  });

  it('can be plain and wrapped', () => {
    const [client, server] = CALL.map((span) => encoded('Jaeger', [span]));
    expect(drawn(open(joined(client!, `{"saved":${server!}}`)))).toEqual(drawn(open(encoded('Jaeger'))));
  });

  it('are no logs because one is the error of a server', () => {
    const reader = open(joined(encoded('Jaeger'), '404 page not found'));
    expect([messages(reader).length, reader.trace.holes]).toEqual([2, [expect.stringContaining('1.json')]]);
    expect(open(joined('404 page not found', '404 page not found')).problems[0]!.message).toBe(
      '0.json: the server returned an error instead of a trace: “404 page not found”',
    );
  });
});

describe('a note from another reader of the same file', () => {
  it.each([
    ['zipkin', lines(CALL.map(printedNodeSpan))],
    ['rows', `{"saved":${encoded('Jaeger')}}`],
    ['rows', `{"saved":${encoded('Zipkin')}}`],
  ])('keeps its trace and its span after %s', (earlierFormat, text) => {
    const earlier = readAs(earlierFormat, text, { durationUnit: 'microseconds' }).trace;
    const { trace } = open(text);
    expect(relationTo(trace, referenceOf(earlier))).toBe('own');
    const stored = Array.from({ length: earlier.length }, (_, event) => spanEventIdOf(earlier, event)!);
    expect(new Set(stored.map(({ id }) => id)).size).toBe(2);
    for (const id of stored) expect(spanEventIdOf(trace, findNoted(trace, { kind: 'note' }, id))?.id).toBe(id.id);
  });
});
