/**
 * Measures opening a trace of spans, until the first rows and until all rows, against `JSON.parse` of the same text.
 * Reads like the extension host. Uses CPU time, to exclude other load on the machine.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runToEnd } from '../../src/base/job';
import { explainSpans } from '../../src/span-analysis/analyze';
import { linkSpans } from '../../src/spans/link-spans';
import type { Span } from '../../src/spans/span';
import { spanWith } from '../../src/formats/vendors/spans';
import { formatById } from '../../src/formats/formats';
import { detectReader } from '../../src/host/recording/trace-run';
import { explainedOf } from '../../src/trace/span-report/explained';
import { treeRowsOf } from '../../src/trace/span-report/tree-rows';
import { root as repository } from '../bundled';
import { median } from './figure';
import type { Figure } from './figure';
import { parseUsageOf, usageOf } from './process-usage';
import { RECORDINGS, repeatedRecording, rowsAsCsv } from './recorded-days';

const SPANS = 100_000;
/** Produces a single JSON value of about 500 MB. */
const MANY_SPANS = 830_000;
const CHUNK_BYTES = 256 * 1024;
const RUNS = 3;

export async function bench(): Promise<Figure[]> {
  const bytes = traceOf(SPANS);
  const text = bytes.toString();
  openTrace(traceOf(2000));
  const parse = Array.from({ length: RUNS }, () => {
    const start = process.cpuUsage();
    JSON.parse(text);
    return cpuMsSince(start);
  });
  const runs = Array.from({ length: RUNS }, () => openTrace(bytes));
  const previews = Array.from({ length: RUNS }, () => {
    const start = process.cpuUsage();
    detectReader('spans.json', bytes.subarray(0, CHUNK_BYTES)).preview();
    return cpuMsSince(start);
  });
  const note = `${(bytes.length / 1e6).toFixed(0)} MB`;
  const name = 'trace with 100 k spans';
  const roundedMedian = (values: readonly number[]): number => Math.round(median(values));
  return [
    { name: `${name}: JSON.parse of the text`, value: roundedMedian(parse), unit: 'ms', note },
    {
      name: `${name}: picture of the beginning`,
      value: roundedMedian(previews),
      unit: 'ms',
      note: 'shown while the rest is read',
    },
    {
      name: `${name}: first rows of the whole`,
      value: roundedMedian(runs.map(({ firstMs }) => firstMs)),
      unit: 'ms',
      note,
    },
    {
      name: `${name}: from spans to all rows`,
      value: roundedMedian(runs.map(({ rowsMs, readMs }) => rowsMs - readMs)),
      unit: 'ms',
      note: 'aim: no longer than JSON.parse',
    },
    {
      name: `${name}: analysis`,
      value: roundedMedian(runs.map(({ allMs, rowsMs }) => allMs - rowsMs)),
      unit: 'ms',
      note: 'after the last row; aim: at most half of JSON.parse',
    },
    { name: `${name}: all read`, value: roundedMedian(runs.map(({ allMs }) => allMs)), unit: 'ms', note },
    {
      name: `${name}: longest step`,
      value: roundedMedian(runs.map(({ longestMs }) => longestMs)),
      unit: 'ms',
      note: 'aim: under 50',
    },
    {
      name: `${name}: memory`,
      value: memoryOf(bytes),
      unit: 'times the file',
      note: 'the most in use at once; aim: 4',
    },
    {
      name: `${name}: rows of the tree`,
      value: Math.round((100 * treeRowsMs(bytes)) / median(parse)) / 100,
      unit: 'times JSON.parse',
      note: 'aim: 0.25',
    },
    ...shapes(roundedMedian(parse)),
    ...Object.entries(RECORDINGS).flatMap(([shape, fixture]) => recordedDay(shape, fixture)),
    ...largeFile(),
  ];
}

/** Measures a file with many small traces, whose list takes most of the time. Each run alternates with `JSON.parse`. */
function recordedDay(shape: string, fixture: string): Figure[] {
  const bytes = repeatedRecording(fixture, SPANS);
  const folder = mkdtempSync(join(tmpdir(), 'faultline-spans-'));
  const file = 'day.otlp.jsonl';
  const figure = (place: string, measure: () => readonly [ms: number, parseMs: number]): Figure => {
    const runs = Array.from({ length: RUNS }, measure);
    const value = Math.round(10 * median(runs.map(([ms, parseMs]) => ms / parseMs))) / 10;
    const note = `${Math.round(median(runs.map(([ms]) => ms)))} ms, ${(bytes.length / 1e6).toFixed(0)} MB; aim: 1.5`;
    return { name: `100 k spans of ${shape}: ${place}`, value, unit: 'times JSON.parse', note };
  };
  const explain = (input: string) => (): [number, number] => [
    1000 * usageOf(folder, join(repository, 'dist', 'cli.js'), 'explain', input).seconds,
    1000 * parseUsageOf(folder, file).seconds,
  ];
  try {
    writeFileSync(join(folder, file), bytes);
    writeFileSync(join(folder, 'day.csv'), rowsAsCsv(bytes));
    return [
      figure('editor', () => {
        const start = process.cpuUsage();
        for (const line of bytes.toString().split('\n')) if (line !== '') JSON.parse(line);
        const parseMs = cpuMsSince(start);
        return [openTrace(bytes).allMs, parseMs];
      }),
      figure('command line', explain(file)),
      figure('command line, as CSV', explain('day.csv')),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function treeRowsMs(bytes: Uint8Array): number {
  const reader = formatById('otlp')!.read!({});
  reader.feed(bytes);
  reader.finish();
  while (!reader.step());
  const { explanation } = explainedOf(reader.trace)!;
  const times = Array.from({ length: RUNS }, () => {
    const start = process.cpuUsage();
    treeRowsOf(explanation);
    return cpuMsSince(start);
  });
  return median(times);
}

/** Measures the analysis of deep, wide and failing traces, and its growth from a quarter of the spans. */
function shapes(parseMs: number): Figure[] {
  const analysisMs = (spans: readonly Span[]): number => {
    const linked = runToEnd(linkSpans(spans, {}));
    return median(
      Array.from({ length: RUNS }, () => {
        const start = process.cpuUsage();
        runToEnd(explainSpans(linked));
        return cpuMsSince(start);
      }),
    );
  };
  return Object.entries(SHAPES).flatMap(([shape, spanAt]) => {
    const [small, large] = [SPANS / 4, SPANS].map((count) =>
      analysisMs([span('r', 0, 10 * count), ...Array.from({ length: count }, (_, n) => spanAt(n, count))]),
    ) as [number, number];
    const name = `analysis of 100 k spans, ${shape}`;
    return [
      { name, value: Math.round((100 * large) / parseMs) / 100, unit: 'times JSON.parse', note: 'aim: under 1' },
      { name: `${name}: growth`, value: Math.round((10 * large) / small) / 10, unit: 'times 25 k', note: 'aim: 4' },
    ];
  });
}

const [WEB, API] = [
  { service: 'web', attributes: {} },
  { service: 'api', attributes: {} },
];

/** `path` is `id` or `parent/id`. Times are in milliseconds. */
function span(path: string, start: number, end: number, fields: Partial<Span> = {}): Span {
  const [id = '', parent] = path.split('/').reverse();
  const times = { start: start * 1e6, end: end * 1e6 };
  return spanWith({ trace: 't', id, parent, kind: 'internal', name: 'work', process: WEB, ...times, ...fields });
}

const post = (path: string) => ({ 'http.request.method': 'POST', 'url.full': `http://api/${path}` });
const SHAPES: { readonly [shape: string]: (n: number, count: number) => Span } = {
  'deep and failing': (n, count) =>
    span(`${n === 0 ? 'r' : n - 1}/${n}`, n, 2 * count - n, { name: 'nested', failed: true, message: 'no' }),
  'wide, with keys': (n) =>
    span(`r/${n}`, 2 * n, 2 * n + 2, {
      kind: 'client',
      attributes: { 'db.system': 'redis', 'db.statement': `get post:k${n.toString(36)}` },
    }),
  // Each request times out, finishes late, and is retried.
  'retried and late': (n) => {
    const [at, isRetry] = [5 * n - 5 * (n % 2), n % 4 >= 2];
    if (n % 2 === 1) return span(`${n - 1}/${n}`, at + 1, at + (isRetry ? 4 : 9), { kind: 'server', process: API });
    const attributes = { ...post(`pay?n=${n >> 2}`), ...(isRetry && { 'http.response.status_code': 200 }) };
    return span(`r/${n}`, at, at + 5, {
      kind: 'client',
      attributes,
      failed: !isRetry,
      message: isRetry ? undefined : 'timeout',
    });
  },
};

function largeFile(): Figure[] {
  const bytes = traceOf(MANY_SPANS);
  // The generator leaves 2 GB of garbage, whose collection would block one step for 0.5 s.
  globalThis.gc?.();
  const { allMs, longestMs } = openTrace(bytes);
  const name = `one JSON value of ${(bytes.length / 1e6).toFixed(0)} MB`;
  return [
    { name: `${name}: all read`, value: Math.round(allMs), unit: 'ms', note: 'in pieces of 256 KB' },
    { name: `${name}: longest step`, value: Math.round(longestMs), unit: 'ms', note: 'aim: under 50' },
  ];
}

function memoryOf(bytes: Uint8Array): number {
  const used = (): number => {
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  globalThis.gc?.();
  const before = used();
  let peak = before;
  openTrace(bytes, () => void (peak = Math.max(peak, used())));
  return Math.round((10 * (peak - before)) / bytes.length) / 10;
}

function openTrace(
  bytes: Uint8Array,
  afterStep?: () => void,
): Record<'firstMs' | 'readMs' | 'rowsMs' | 'allMs' | 'longestMs', number> {
  const reader = formatById('otlp')!.read!({});
  const start = process.cpuUsage();
  let [firstMs, rowsMs, longestMs] = [0, 0, 0];
  const step = (): boolean => {
    // Use wall time here, because CPU time includes the garbage collector's background threads.
    const fromMs = performance.now();
    const rows = reader.trace.length;
    const done = reader.step();
    longestMs = Math.max(longestMs, performance.now() - fromMs);
    afterStep?.();
    if (firstMs === 0 && reader.trace.length > 0) firstMs = cpuMsSince(start);
    if (reader.trace.length > rows) rowsMs = cpuMsSince(start);
    return done;
  };
  for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
    reader.feed(bytes.subarray(offset, offset + CHUNK_BYTES));
    while (!step());
  }
  reader.finish();
  const readMs = cpuMsSince(start);
  while (!step());
  return { firstMs, readMs, rowsMs, allMs: cpuMsSince(start), longestMs };
}

/** Returns the CPU time since `start`, in milliseconds. */
function cpuMsSince(start: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/** Generates an OTLP trace of sequential calls, each with a client, a server and an internal span. */
function traceOf(count: number): Buffer {
  const services = ['web', 'cart', 'stock', 'pay', 'mail'];
  const spans: string[][] = services.map(() => []);
  let id = 0;
  const add = (service: number, parent: string, kind: number, name: string, fromUs: number, toUs: number): string => {
    const spanId = (++id).toString(16).padStart(16, '0');
    const time = (us: number): string => `1790000${String(us).padStart(9, '0')}000`;
    spans[service]!.push(
      JSON.stringify({
        traceId: '4f9db7f8e5068a3ed09c4bdf2ddd980a',
        spanId,
        parentSpanId: parent,
        name,
        kind,
        startTimeUnixNano: time(fromUs),
        endTimeUnixNano: time(toUs),
        attributes: [
          { key: 'http.request.method', value: { stringValue: 'GET' } },
          { key: 'url.path', value: { stringValue: `/items/${id}` } },
          { key: 'user_agent.original', value: { stringValue: 'Mozilla/5.0 (X11; Linux x86_64)' } },
          { key: 'http.response.status_code', value: { intValue: '200' } },
          { key: 'server.address', value: { stringValue: services[service] } },
          { key: 'network.protocol.version', value: { stringValue: '1.1' } },
        ],
        status: {},
      }),
    );
    return spanId;
  };
  const root = add(0, '', 2, 'GET /', 0, count * 100);
  for (let at = 50; id < count; at += 100) {
    const call = add(0, root, 3, 'GET', at, at + 80);
    const serverSpan = add(1 + (id % 4), call, 2, 'GET /items', at + 20, at + 60);
    add(1 + ((id - 1) % 4), serverSpan, 1, 'query', at + 30, at + 50);
  }
  const scopes = services.map(
    (name, n) =>
      `{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"${name}"}}]},"scopeSpans":[{"scope":{},"spans":[${spans[n]!.join(',')}]}]}`,
  );
  return Buffer.concat(
    ['{"resourceSpans":[', ...scopes.map((scope, n) => (n === 0 ? scope : `,${scope}`)), ']}'].map((text) =>
      Buffer.from(text),
    ),
  );
}
