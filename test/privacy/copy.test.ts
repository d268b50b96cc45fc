/** The owner's view of a span trace, and what its shared copy says in its place. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { readAll } from '../../src/formats/format';
import { detectFormat, formatById } from '../../src/formats/formats';
import type { SpanReadOptions } from '../../src/formats/spans/read';
import { writeSvg } from '../../src/formats/svg/write';
import { MAX_QUOTATION_CHARS } from '../../src/sharing/quotations';
import type { Quoted } from '../../src/sharing/quotations';
import { quotationsOf, sharedCopy } from '../../src/sharing/shared-copy';
import { togetherReference } from '../../src/trace/file-parts';
import { sharedExplanationOf } from '../../src/trace/shared-trace';
import { ownerReportMarkdown, reportLines, reportMarkdown } from '../../src/trace/span-report/report';
import { labelOf } from '../../src/trace/trace';
import type { Trace } from '../../src/trace/trace';
import { root } from '../bundled';
import { explainedOf } from '../../src/trace/span-report/explained';

interface Call {
  readonly name?: string;
  readonly tags: Record<string, string>;
  readonly atMs?: number;
  readonly ms?: number;
}

const traceId = (request: number): string => String(request + 1).repeat(16);
const redis = (statement: string, error?: string): Call['tags'] => ({
  ...{ 'db.system': 'redis', 'db.statement': statement },
  ...(error && { error }),
});
const sql = (statement: string, error?: string): Call['tags'] => ({ ...redis(statement, error), 'db.system': 'mysql' });
const get = (path: string): Call['tags'] => ({ 'http.method': 'GET', 'http.url': `https://crm.org${path}` });

function spansOf(calls: readonly Call[], request: number): object[] {
  const common = { traceId: traceId(request), localEndpoint: { serviceName: 'shop', ipv4: '10.0.0.1' } };
  const id = (n: number): string => `${request + 1}${n}`.padStart(16, '0');
  return [
    { ...common, id: id(0), kind: 'SERVER', name: 'POST /buy/ann', timestamp: 1e15, duration: 500_000 },
    ...calls.map(({ name = 'call', tags, atMs, ms = 90 }, n) => ({
      ...common,
      ...{ id: id(n + 1), parentId: id(0), kind: 'CLIENT', name, tags },
      ...{ timestamp: 1e15 + (atMs ?? 5 + n * 95) * 1000, duration: ms * 1000 },
    })),
  ];
}

function traceOf(requests: readonly (readonly Call[])[], options: SpanReadOptions = {}): Trace {
  return readAll(formatById('zipkin')!.read!(options), JSON.stringify(requests.flatMap(spansOf))).trace;
}

const unescaped = (markdown: string): string => markdown.replaceAll('\\', '');
const ownerReport = (trace: Trace): string => unescaped(ownerReportMarkdown(explainedOf(trace)!.explanation));
const sharedReport = (trace: Trace, quoted?: Quoted): string =>
  unescaped(reportMarkdown(sharedExplanationOf(sharedCopy(trace, quoted))!));

test('a row has its key or path for the owner if all its calls have the same', () => {
  const tags = [redis('GET cart:42'), redis('GET cart:42'), get('/users/7'), redis('DEL tab:1'), redis('DEL tab:2')];
  const trace = traceOf([tags.map((each) => ({ tags: each }))]);
  const rows = (report: string): string[] => report.match(/(?<=→ \S+ ).*(?=: )/g)!.sort();
  expect(rows(ownerReport(trace))).toEqual(['DEL tab:?', 'GET /users/7', 'GET cart:42']);
  expect(rows(sharedReport(trace))).toEqual(['DEL tab:…', 'GET /users/…', 'GET cart:…']);
});

test.for<[lane: string, tags: Call['tags']]>([
  ['rabbitmq', { 'messaging.system': 'rabbitmq', 'messaging.destination.name': 'anna@example.org' }],
  ['recipient', { 'peer.service': 'анна@почта.рф' }],
])('a peer whose name is an email address has the lane “%s”', ([lane, tags]) => {
  const shared = sharedCopy(traceOf([[{ tags: { ...tags, error: 'refused' } }]]));
  expect(shared.header.nodes.map(({ id }) => id)).toEqual(['shop', lane]);
  expect(JSON.stringify(explainedOf(shared)!.explanation)).not.toContain('@');
});

test('a report has the shortened name of a queue or a database, and keeps the address of a host', () => {
  const calls: Call['tags'][] = [
    { ...sql('UPDATE a SET b = 1', 'refused'), 'db.name': 'tenant_48213' },
    { ...sql('UPDATE a SET b = 1'), 'db.name': 'tenant_48214' },
    { 'messaging.system': 'kafka', 'messaging.destination.name': 'orders.48213', error: 'refused' },
    { 'http.method': 'GET', 'http.url': 'http://10.0.0.123:8080/' },
    { 'peer.service': 'office365' },
  ];
  const trace = traceOf([1, 2, 3, 4, 5, 6].map(() => calls.map((tags) => ({ tags }))));
  const lanes = ['shop', 'mysql tenant_… (1)', 'mysql tenant_… (2)', 'orders.…', '10.0.0.123:8080', 'office365'];
  expect(sharedCopy(trace).header.nodes.map(({ id }) => id)).toEqual(lanes);
  expect(JSON.stringify([sharedCopy(trace).header, sharedExplanationOf(sharedCopy(trace))])).not.toMatch(/[_.]4821/);
  const report = (quoted?: 'names'): string => reportLines(sharedExplanationOf(sharedCopy(trace, quoted))!).join();
  expect(lanes.filter((lane) => !report().includes(lane))).toEqual([]);
  expect(report('names')).toContain('mysql tenant_48214');
});

test('a restored name is that of the owner’s row, and the other names keep their numbers', () => {
  const trace = traceOf([[get('/users/7'), get('/users/ann'), redis('SET cart:42 ann')].map((tags) => ({ tags }))]);
  const rows = (report: string): string[] => report.match(/(?<=→ \S+ ).*(?=: )/g)!.sort();
  expect(rows(sharedReport(trace, 'names'))).toEqual(['GET /users/7', 'GET /users/ann', 'SET cart:42']);
  const { key } = quotationsOf(trace).find(({ text }) => text === 'GET /users/7')!;
  expect(rows(sharedReport(trace, new Set([key])))).toEqual(['GET /users/7', 'GET /users/… (2)', 'SET cart:…']);
});

test('shortened names that would be equal get numbers', () => {
  const report = sharedReport(traceOf([[{ tags: get('/contacts/ann') }, { tags: get('/contacts/bob') }]]));
  expect(report.match(/GET \/contacts[^:]*/g)!.sort()).toEqual(['GET /contacts/… (1)', 'GET /contacts/… (2)']);
});

test('a span does not get the statement of another span with the same name', () => {
  const common = {
    traceId: traceId(0),
    name: 'GET',
    timestamp: 1e15,
    duration: 9000,
    localEndpoint: { serviceName: 'a' },
  };
  const spans = [redis('AUTH s'), get('/users')].map((tags, n) => ({
    ...common,
    ...{ id: `${n + 1}`.repeat(16), timestamp: 1e15 + n * 1000, tags },
  }));
  const copy = sharedCopy(readAll(formatById('zipkin')!.read!({}), JSON.stringify(spans)).trace);
  const begins = Array.from(explainedOf(copy)!.explanation.spans.firstEvent, (event) => labelOf(copy, event));
  expect(begins).toEqual(['GET', 'GET']);
});

test('a call that timed out says so, although its message is omitted', () => {
  const path = join(root, 'test/fixtures/recorded/checkout-timeout.otlp.jsonl.gz');
  const text = gunzipSync(readFileSync(path))
    .toString()
    .replaceAll('The operation was aborted due to timeout', 'Timeout for ann');
  const svg = [...writeSvg(sharedCopy(readAll(detectFormat(text)!.read!({}), text).trace))].join('');
  expect([svg.includes('the call timed out after'), svg.includes('for ann')]).toEqual([true, false]);
});

test('a comparison joins the rows of an operation whose keys differ between the traces', () => {
  const trace = traceOf([1, 2, 3, 4, 5, 6].map((n) => [{ tags: redis(`GET cart:${n}`) }]));
  const rows = explainedOf(trace)!.explanation.comparison!.time.filter(({ name }) => name.startsWith('GET'));
  expect(rows).toMatchObject([{ us: 90_000, otherUs: 90_000 }]);
});

test('the list has the errors and the statement of the first finding, and each can be selected alone', () => {
  const statement = `UPDATE users SET mail = 'ann@example.org', ${'a = 1, '.repeat(20)}b = 2`;
  const trace = traceOf([
    [{ tags: sql(statement, 'login --password Hunter2 refused') }, { tags: sql("SELECT 'bob'") }],
  ]);
  const [error, query, ...others] = quotationsOf(trace);
  expect([error, query, others]).toMatchObject([
    { kind: 'error', text: 'login --password Hunter2 refused', placeholder: 'error (text 1)' },
    { kind: 'statement', text: statement, placeholder: 'UPDATE users' },
    [{ kind: 'name', text: 'POST /buy/ann', placeholder: 'POST /buy/…' }],
  ]);
  const shown = (report: string): boolean[] => [error!.text, statement, 'bob'].map((text) => report.includes(text));
  expect(shown(sharedReport(trace))).toEqual([false, false, false]);
  expect(shown(sharedReport(trace, new Set([error!.key])))).toEqual([true, false, false]);
  expect(shown(sharedReport(trace, new Set([query!.key])))).toEqual([false, true, false]);
  expect(ownerReport(trace)).toContain(error!.text);
  const reports = [sharedReport(trace), sharedReport(trace, 'all'), ownerReport(trace)];
  expect(reports.map((report) => report.includes('“(text N)” stands for'))).toEqual([true, false, false]);
});

test('the sentences about other requests have shortened keys and paths', () => {
  const requests = [
    [
      { tags: redis('GET lock:ann'), ms: 5 },
      { tags: redis('SET lock:ann 1', 'held by ann'), atMs: 100, ms: 300 },
    ],
    [{ tags: redis('SET lock:ann 2'), atMs: 50, ms: 200 }],
  ];
  const trace = traceOf(requests, { trace: traceId(0) });
  const overlapLines = runToEnd(explainedOf(trace)!.overlaps!.lines());
  expect(overlapLines[0]!.text).toContain('lock:ann');
  const report = reportMarkdown({ ...sharedExplanationOf(sharedCopy(trace))!, overlapLines });
  expect([/ann\b/.test(report), report.includes('on lock:… during')]).toEqual([false, true]);

  const together = traceOf(requests, { part: togetherReference([0, 1].map(traceId)) });
  expect(explainedOf(together)!.explanation.together!.facts.join(' ')).toContain('lock:ann');
  const copy = sharedCopy(together);
  const [{ header, labels }, explained] = [copy, explainedOf(copy)];
  expect(JSON.stringify([header, labels, explained])).not.toMatch(/\bann\b/);
  expect(explained!.explanation.together!.facts.join(' ')).toMatch(/Request 2: SET lock:… /);
});

test.each([
  ['a story', 'sequenceDiagram\n  alice->>bob: pay ann@example.org\n'],
  ['a history', '{:type :invoke, :f :write, :value 1, :process 0}\n{:type :ok, :f :write, :value 1, :process 0}\n'],
])('%s keeps its values', (_, text) => {
  const { trace } = readAll(detectFormat(text)!.read!({}), text);
  expect([trace.length > 0, sharedCopy(trace) === trace, quotationsOf(trace, { events: [0] })]).toEqual([
    true,
    true,
    [],
  ]);
});

/** 10 MB. An expression that needs stack space for each character overflows below that. */
const LONG = 'abcd '.repeat(2_000_000);

test.each<[string, Call]>([
  ['error', { tags: sql('INSERT INTO a VALUES (1)', `INSERT INTO a VALUES ('${LONG.repeat(5)}') failed`) }],
  ['statement', { tags: sql(`INSERT INTO a VALUES ('${LONG}')`, 'refused') }],
  ['document', { tags: { ...sql(`{"insert":"a","v":"${LONG}"}`, 'refused'), 'db.system': 'mongodb' } }],
  ['command', { tags: redis(`SET a ${LONG}`, 'refused') }],
  ['name', { name: `load ${LONG}`, tags: { error: 'refused' } }],
  ['URL', { tags: { ...get(`/a/${LONG}@?b=c`), error: 'refused' } }],
])('a very long %s gets a report and a picture', { tags: 'slow' }, (_, call) => {
  const trace = traceOf([[call]]);
  for (const report of [ownerReport(trace), sharedReport(trace), sharedReport(trace, 'all')])
    expect([report.includes('failed'), report.length < 2 * MAX_QUOTATION_CHARS]).toEqual([true, true]);
  expect([...writeSvg(sharedCopy(trace, 'all'))].join('').length).toBeLessThan(200_000);
});
