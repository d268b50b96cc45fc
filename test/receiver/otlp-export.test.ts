/** Tests that saving writes every kept record, and that reading the file returns the same records. */
import { expect, test } from 'vitest';
import { otlpLogs, otlpSpans } from '../../src/formats/otlp/json';
import { createOrigin } from '../../src/spans/span';
import type { Log, Span } from '../../src/spans/span';
import { decodeBatch } from '../../src/receiver/records';
import { fixture, open } from '../formats/drawn';
import { receivedDiagram } from './diagram';
import { batchOf, request, traceId } from './requests';

const origin = createOrigin();
origin.at(1_800_000_000, 0);

function recordsIn(values: readonly unknown[]): { spans: Span[]; logs: Log[] } {
  return {
    spans: values.flatMap((value) => [...otlpSpans(value, origin)]),
    logs: values.flatMap((value) => [...otlpLogs(value, origin)]),
  };
}
const linesOf = (bytes: Uint8Array): unknown[] =>
  new TextDecoder()
    .decode(bytes)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);

test('saves more spans than the diagram shows, also while one trace is selected', { tags: 'slow' }, async () => {
  const { feed, take, next } = receivedDiagram();
  for (let n = 1; n <= 2000; n++) take(batchOf(request(n)));
  await next(traceId(7));
  const { bytes, ...counts } = await feed.export();
  expect(counts).toEqual({ traces: 2000, spans: 6000, logs: 0, holes: [] });
  expect(new Set(recordsIn(linesOf(bytes)).spans.map(({ trace, id }) => trace + id)).size).toBe(6000);
  expect(open(bytes).executions).toHaveLength(2000);
});

test('a saved trace states that the buffer has rejected some of its records', async () => {
  const { feed, take, next } = receivedDiagram({ records: 4, bytes: 1e6 });
  take(batchOf(request(1)));
  await next(traceId(1));
  expect(open((await feed.export()).bytes).trace.holes).toEqual([]);
  take(batchOf(JSON.parse(JSON.stringify(request(1)).replace(/(?<="spanId":")../g, 'ff')) as object));
  expect(open((await feed.export()).bytes).trace.holes).toEqual(['2 records did not fit into the buffer.']);
});

test('preserves attributes, events, links, status, nanoseconds and log records', async () => {
  const attributes = [
    { key: 'text', value: { stringValue: 'é "x"' } },
    { key: 'count', value: { intValue: '7' } },
    { key: 'ratio', value: { doubleValue: 0.5 } },
    { key: 'list', value: { arrayValue: { values: [{ boolValue: false }, {}] } } },
    { key: 'map', value: { kvlistValue: { values: [{ key: 'a', value: { intValue: '-1' } }] } } },
  ];
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'web' } }, ...attributes] };
  const ids = { traceId: traceId(1), spanId: '00000000000000ab' };
  const timeUnixNano = '1800000000123456789';
  const span = {
    ...ids,
    name: 'work',
    kind: 1,
    startTimeUnixNano: timeUnixNano,
    attributes,
    events: [{ timeUnixNano, name: 'exception', attributes }],
    links: [{ traceId: traceId(2), spanId: '00000000000000cd', attributes }],
    status: { code: 2, message: 'no' },
  };
  const logRecords = [
    { ...ids, timeUnixNano, severityNumber: 17, body: { stringValue: 'declined' }, attributes },
    { timeUnixNano, eventName: 'started', body: attributes[4]!.value },
  ];
  const traces = {
    resourceSpans: [
      { resource, scopeSpans: [{ spans: [span, { ...span, spanId: '00000000000000ac', status: { code: 1 } }] }] },
    ],
  };
  const logs = { resourceLogs: [{ resource, scopeLogs: [{ logRecords }] }] };
  const { feed, take } = receivedDiagram();
  take(batchOf(traces));
  take(batchOf(logs, 'logs'));
  expect(recordsIn(linesOf((await feed.export()).bytes))).toEqual(recordsIn([traces, logs]));
});

test('saves spans that arrived as protobuf', async () => {
  const batch = { signal: 'traces', encoding: 'protobuf', body: fixture('spans/skew.otlp.pb') } as const;
  const { feed, take } = receivedDiagram();
  take(batch);
  const { spans } = decodeBatch(batch, origin, Infinity);
  const saved = linesOf((await feed.export()).bytes).flatMap((line) => [...otlpSpans(line, origin)]);
  expect(saved).toEqual(spans);
});
