/** A full receiver keeps what went wrong, and drops healthy traffic first. */
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { fixture } from '../formats/drawn';
import { servedRequest, times, traceIdOf } from '../span-analysis/lists/traffic';
import type { Served } from '../span-analysis/lists/traffic';
import { receivedDiagram } from './diagram';
import type { Diagram } from './diagram';
import { batchOf } from './requests';
import { explainedOf } from '../../src/trace/span-report/explained';

const FAILED: Served = { line: 'GET /a?p=1', error: { message: 'no stock' } };
const OTHER: Served = { line: 'GET /other' };

/** Each request has two spans and its calls. */
async function receive(records: number, requests: readonly Served[]): Promise<Diagram> {
  const diagram = receivedDiagram({ records, bytes: 1e8 });
  for (const [n, each] of requests.entries()) diagram.take(batchOf(servedRequest(n, each)));
  await diagram.next(traceIdOf(requests.length - 1));
  return diagram;
}

/** Returns the numbers of the kept requests, oldest first. */
async function keptOf({ feed }: Diagram, filter = ''): Promise<number[]> {
  const { traces } = await feed.list({ from: 0, count: 1000, filter, newestFirst: true });
  return traces.map(({ trace }) => Number(trace) - 1).reverse();
}

test('an early deadlock still opens with its rival', async () => {
  const lines = gunzipSync(fixture('overlaps/deadlock.otlp.jsonl.gz')).toString().trim().split('\n');
  const records = lines.join('').split('"spanId"').length;
  const { feed, take, next } = receivedDiagram({ records, bytes: 1e8 });
  for (const line of lines) take(batchOf(JSON.parse(line) as object));
  for (let n = 0; n < records; n++) take(batchOf(servedRequest(n)));
  await next(traceIdOf(records - 1));
  const [deadlock] = feed.receivedProblems.problems;
  const overlaps = (await next(deadlock!.last.trace)).receivedOverlaps!;
  const { requests } = (await overlaps.of((await overlaps.lines())[0]!.span))!;
  expect(requests.map(({ summary }) => summary.trace.slice(0, 8))).toContain('58ae9dd5');
  expect(feed.dropped).toMatch(/older traces dropped/);
});

test('a problem keeps its first and five latest traces, its count and its later successes', async () => {
  const failures = Array.from({ length: 40 }, (_, n) => ({ ...FAILED, line: `GET /a?p=${n}` }));
  const diagram = await receive(40, [...failures, ...times(3, { line: 'GET /a?p=39' }), ...times(60, OTHER)]);
  expect(await keptOf(diagram, '/a')).toEqual([0, 35, 36, 37, 38, 39]);
  expect(diagram.feed.receivedProblems.problems).toMatchObject([{ count: 40, keptCount: 6, okSince: 3 }]);
  diagram.take(batchOf(servedRequest(200, FAILED)));
  await diagram.next(traceIdOf(200));
  expect(diagram.feed.receivedProblems.problems).toMatchObject([{ count: 41, okSince: 0 }]);
});

test('health checks are dropped before older requests', async () => {
  expect(await keptOf(await receive(20, [OTHER, OTHER, ...times(50, { line: 'GET /healthz' })]), 'other')).toEqual([
    0, 1,
  ]);
});

test('the oldest problems lose their traces if problems fill half of the buffer', async () => {
  const failures = [...'abcd'].map((letter): Served => ({ error: { message: `no ${letter}` } }));
  const { feed } = await receive(12, [...failures, ...times(20, OTHER)]);
  expect(
    feed.receivedProblems.problems.map(({ problem, count, keptCount }) => [problem.error!.message, count, keptCount]),
  ).toEqual([
    ['no d', 1, 1],
    ['no c', 1, 1],
    ['no b', 1, 1],
    ['no a', 1, 0],
  ]);
});

test('a route keeps its usual time', async () => {
  const update = (ms: number): Served => ({ calls: [{ sql: 'UPDATE stock SET n = 1', ms }] });
  const diagram = await receive(20, [...times(5, update(9)), ...times(30, OTHER), update(900)]);
  expect(await keptOf(diagram, 'stock')).toEqual([35]);
  expect(diagram.feed.receivedProblems.problems).toMatchObject([{ problem: { kind: 'slow', usualUs: 20_000 } }]);
});

test('a very large trace is trimmed instead of displacing the requests, and says so', async () => {
  const worker: Served = { calls: times(390, { sql: 'SELECT 1', pauseMs: 1000 }) };
  const diagram = await receive(400, [...times(20, OTHER), worker]);
  expect((await keptOf(diagram)).length).toBe(21);
  expect(diagram.feed.run!.trace.holes).toEqual([expect.stringMatching(/^\d+ records did not fit/)]);
  expect((await diagram.feed.export()).holes).toEqual(diagram.feed.run!.trace.holes);
});

test('a trimmed trace keeps an early failure', async () => {
  const poll = { sql: 'SELECT 1', pauseMs: 1000 };
  const calls = [...times(5, poll), { sql: 'DELETE FROM jobs', error: { message: 'disk full' } }, ...times(385, poll)];
  const { trace } = (await receive(400, [...times(20, OTHER), { calls }])).feed.run!;
  expect(trace.holes).toEqual([expect.stringMatching(/did not fit/)]);
  expect(explainedOf(trace)!.explanation.errors).toMatchObject([{ message: 'disk full' }]);
});
