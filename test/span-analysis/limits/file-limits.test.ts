/** The limits for linked traces and for the spans of a file, and the records that an exporter has sent again. */
import { describe, expect, it } from 'vitest';
import { readAll } from '../../../src/formats/format';
import { bytesInput } from '../../../src/formats/io/reader';
import { spanRowsCsv } from '../../../src/formats/rows/csv-rows';
import { hasTooManyRows } from '../../../src/formats/spans/span-limit';
import { createSpansReader } from '../../../src/formats/spans/read';
import type { SpanReadOptions } from '../../../src/formats/spans/read';
import { explanationJson } from '../../../src/span-analysis/json';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { reportLines } from '../../../src/trace/span-report/report';
import type { Trace } from '../../../src/trace/trace';
import { open } from '../../formats/drawn';
import { receivedDiagram } from '../../receiver/diagram';
import { batchOf } from '../../receiver/requests';
import { span, spanFile } from '../spans';

const ids = (trace: number, id: number) => ({
  traceId: String(trace + 1).padStart(32, '0'),
  spanId: String(id + 1).padStart(16, '0'),
});
const nanos = (ms: number): string => `1790000${String(ms).padStart(6, '0')}000000`;
const resource = (service: string) => ({ attributes: [{ key: 'service.name', value: { stringValue: service } }] });
const KIND = { internal: 1, server: 2, producer: 4, consumer: 5 };
const range = (length: number): number[] => Array.from({ length }, (_, n) => n);

function otlpSpan(trace: number, id: number, kind: keyof typeof KIND, more: object = {}): object {
  const times = { startTimeUnixNano: nanos(kind === 'server' ? 1 : 2), endTimeUnixNano: nanos(9) };
  const parentSpanId = id === 0 ? '' : ids(trace, 0).spanId;
  return { ...ids(trace, id), parentSpanId, name: kind, kind: KIND[kind], ...times, ...more };
}
const request = (trace: number): object[] => [otlpSpan(trace, 0, 'server'), otlpSpan(trace, 1, 'producer')];
const job = (trace: number, links: readonly object[], message?: string): object =>
  otlpSpan(trace, 0, 'consumer', { links, ...(message !== undefined && { status: { code: 2, message } }) });
const batch = (spans: readonly object[]) => ({
  resourceSpans: [{ resource: resource('shop'), scopeSpans: [{ spans }] }],
});
const reportOf = (trace: Trace): string =>
  reportLines(explainedOf(trace)!.explanation).join(' ').replaceAll(/\s+/g, ' ');
const FIRST: SpanReadOptions = { trace: ids(0, 0).traceId };

describe('linked traces', () => {
  const jobs = (count: number, messageOf: (n: number) => string | undefined): object[] => [
    ...request(0),
    ...range(count).map((n) => job(n + 1, [ids(0, 1)], messageOf(n))),
  ];
  const lastFails = (count: number): object[] => jobs(count, (n) => (n === count - 1 ? 'disk full' : undefined));
  const ONE_OMITTED = '1 linked trace is left out, because of the limits for one request. It has no failed span.';

  function outputsOf(spans: readonly object[]): { report: string; incomplete: string[] | undefined } {
    const text = JSON.stringify(batch(spans));
    const { trace } = open(text, FIRST);
    const own = spanFile(new TextEncoder().encode(text)).traces.find(({ summary }) => summary.trace === FIRST.trace)!;
    return {
      report: reportOf(trace),
      incomplete: explanationJson(explainedOf(trace)!.explanation, own.spans, []).incomplete,
    };
  }

  it('are complete up to 99', () => {
    expect(outputsOf(lastFails(99))).toEqual({ report: expect.stringContaining('disk full'), incomplete: undefined });
  });

  it('keep a failed job, and the report counts the others', () => {
    const { report, incomplete } = outputsOf(lastFails(100));
    expect(report).toContain('disk full');
    expect(report).toContain(ONE_OMITTED);
    expect(incomplete).toEqual([ONE_OMITTED]);
  });

  it('are limited in the same way in the receiver, and in the file of one received request', async () => {
    const diagram = receivedDiagram();
    diagram.take(batchOf(batch(lastFails(100))));
    const live = (await diagram.next(FIRST.trace)).trace;
    for (const trace of [live, open((await diagram.feed.export('selected')).bytes).trace]) {
      expect(reportOf(trace)).toContain('disk full');
      expect(reportOf(trace)).toContain(ONE_OMITTED);
    }
  });

  it('keep a failed job that another job has started', () => {
    const spans = [...jobs(120, () => undefined), job(500, [ids(120, 0)], 'disk full')];
    expect(outputsOf(spans).report).toContain('disk full');
  });

  it('count the failed jobs that do not fit', () => {
    expect(outputsOf(jobs(102, (n) => (n > 0 ? 'disk full' : undefined))).incomplete).toEqual([
      '3 linked traces are left out, because of the limits for one request. 2 of them have a failed span.',
    ]);
  });

  it('name a batch that is too large to be shown with each of its requests', { tags: 'slow' }, () => {
    const withBatchOf = (spanCount: number): object[] => [
      ...range(101).flatMap(request),
      job(
        500,
        range(101).map((n) => ids(n, 1)),
        'deadlock detected',
      ),
      ...range(spanCount - 1).map((n) => otlpSpan(500, n + 1, 'internal')),
    ];
    const holesOf = (spanCount: number): string[] | undefined => {
      const file = spanFile(new TextEncoder().encode(JSON.stringify(batch(withBatchOf(spanCount)))));
      return file.holesOf(file.traces.find(({ summary }) => summary.trace === FIRST.trace)!.spans);
    };
    expect(holesOf(1000)).toEqual([]);
    expect(holesOf(1001)).toEqual([
      'A batch is too large to show with each request, so only 1 of its 1,001 spans is shown. It has its own entry in the list of traces.',
    ]);
  });
});

describe('a log record that was sent again', () => {
  const record = (ms: number) => ({
    ...ids(0, 0),
    timeUnixNano: nanos(ms),
    severityNumber: 17,
    body: { stringValue: 'card declined' },
  });
  const logs = (...times: number[]) => ({
    resourceLogs: [{ resource: resource('shop'), scopeLogs: [{ logRecords: times.map(record) }] }],
  });
  const countIn = (trace: Trace): unknown =>
    explainedOf(trace)!.explanation.findings.map((each) => each.kind === 'recorded' && each.count);

  it.each<[string, object[], number]>([
    ['counts once', [logs(2), logs(2), logs(2)], 1],
    ['counts once beside a new one', [logs(2, 3), logs(3, 4)], 3],
    ['differs from a line that a loop repeats in one millisecond', [logs(2, 2, 2)], 3],
    ['counts once if its batch has such a loop', [logs(2, 2), logs(2, 2)], 2],
  ])('%s: in a file, live, and in the saved file', async (_, batches, count) => {
    const spans = batch(request(0));
    const diagram = receivedDiagram();
    diagram.take(batchOf(spans));
    for (const each of batches) diagram.take(batchOf(each, 'logs'));
    const file = [spans, ...batches].map((each) => JSON.stringify(each)).join('\n');
    const traces = [
      open(file).trace,
      (await diagram.next(FIRST.trace)).trace,
      open((await diagram.feed.export()).bytes).trace,
    ];
    expect(traces.map(countIn)).toEqual([[count], [count], [count]]);
  });
});

describe('an input with more than a million spans', () => {
  const REFUSAL = expect.stringContaining('more than 1,000,000 spans');

  it('is refused before its rows are converted, which would report their invalid times', { tags: 'slow' }, () => {
    const header = 'trace_id,span_id,name,start_time,duration_ms\n';
    const { problems } = readAll(spanRowsCsv.read!({}), header + 'a,b,c,03/04/2026 10:00,1\n'.repeat(1_000_001));
    expect(problems.map(({ message }) => message)).toEqual([REFUSAL]);
  });

  it.each([
    ['at the limit', 'a\n'],
    ['with blank lines', 'a\n\n'],
    ['with line breaks in its cells', '"\n"\n'],
  ])('is not a table %s', (_, row) => expect(hasTooManyRows(`header\n${row.repeat(1_000_000)}`)).toBe(false));

  it('is refused at the first span past the limit', { tags: 'slow' }, () => {
    const one = span('root', 0, 1);
    let count = 0;
    function* endless(): Generator<typeof one> {
      for (;;) {
        count++;
        yield one;
      }
    }
    const { problems } = readAll(createSpansReader('otlp', {}, bytesInput(), endless), '');
    expect([problems.map(({ message }) => message), count]).toEqual([[REFUSAL], 1_000_001]);
  });
});
