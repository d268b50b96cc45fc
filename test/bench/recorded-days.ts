/** Makes large files with the shape of real ones: many small traces with statements, and some failures. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { otlpSpans } from '../../src/formats/otlp/json';
import { createOrigin, startMsOf } from '../../src/spans/span';
import { root } from '../bundled';

/** The recordings in `test/fixtures`, by what they show. */
export const RECORDINGS = {
  'a healthy shop': 'recorded/200-traces.otlp.jsonl.gz',
  'a day of development': 'problems/restart-and-fix.otlp.jsonl.gz',
  'a proxy with many failures': 'recorded/traefik-shop.otlp.jsonl.gz',
};
const PERIOD_NS = 600_000_000_000n;

/** Repeats a recording with new trace IDs and later times, until it has at least this many spans. */
export function repeatedRecording(fixture: string, spans: number): Buffer {
  const text = gunzipSync(readFileSync(join(root, 'test', 'fixtures', fixture))).toString();
  const copies = Math.ceil(spans / text.match(/"spanId"/g)!.length);
  const copyOf = (n: number): string =>
    text
      .replace(/"traceId":"\w{4}/g, `"traceId":"${(0x1000 + n).toString(16)}`)
      .replace(/(UnixNano":")(\d+)/g, (_, key: string, ns: string) => key + (BigInt(ns) + BigInt(n) * PERIOD_NS));
  return Buffer.concat(Array.from({ length: copies }, (_, n) => Buffer.from(copyOf(n))));
}

/** Converts lines of OTLP to the rows that ClickHouse exports from its table of spans. */
export function rowsAsCsv(otlp: Buffer): string {
  const origin = createOrigin();
  const lines = otlp.toString().trimEnd().split('\n');
  const rows = lines
    .flatMap((line) => [...otlpSpans(JSON.parse(line), origin)])
    .map((span) => ({
      Timestamp: new Date(startMsOf(span)!).toISOString().replace('T', ' ').replace('Z', ''),
      TraceId: span.trace,
      SpanId: span.id,
      ParentSpanId: span.parent ?? '',
      SpanName: span.name,
      SpanKind: span.kind,
      ServiceName: span.process.service,
      ResourceAttributes: JSON.stringify(span.process.attributes),
      SpanAttributes: JSON.stringify(span.attributes),
      Duration: String(Math.round(span.end! - span.start!)),
      StatusCode: span.failed ? 'Error' : 'Unset',
    }));
  const quoted = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;
  return [Object.keys(rows[0]!), ...rows.map(Object.values)].map((cells) => `${cells.map(quoted).join()}\n`).join('');
}
