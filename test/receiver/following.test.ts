/** Tests which trace the live view shows while traces arrive. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { childrenOf } from '../../src/host/live/received-tree';
import { isHealthCheck } from '../../src/receiver/routes';
import { explainedOf } from '../../src/trace/span-report/explained';
import { noFindingsText } from '../../src/trace/span-report/text';
import { span } from '../span-analysis/spans';
import { receivedDiagram } from './diagram';
import type { Diagram } from './diagram';
import { batchOf, request, traceId } from './requests';

let diagram: Diagram;
beforeEach(() => {
  vi.useFakeTimers({ now: 1_800_009_000_000 });
  diagram = receivedDiagram({ records: 300, bytes: 1e6 });
});
afterEach(() => void vi.useRealTimers());

/** Receives requests, and returns the number of the trace that the view shows a second later. */
function shownAfter(...requests: readonly object[]): number | undefined {
  for (const each of requests) diagram.take(batchOf(each));
  vi.advanceTimersByTime(1000);
  const { run } = diagram.feed;
  const trace = run && explainedOf(run.trace)?.explanation.summary.trace;
  return trace === undefined ? undefined : Number(trace.slice(8));
}

function byService({ resourceSpans: [web, payments] }: ReturnType<typeof request>): { web: object; payments: object } {
  return { web: { resourceSpans: [web] }, payments: { resourceSpans: [payments] } };
}

test('follows the newest trace until the user selects one, and resumes on request', () => {
  expect([shownAfter(request(1, { outcome: 'failed' })), shownAfter(request(2))]).toEqual([1, 2]);
  diagram.feed.show(traceId(1));
  expect([shownAfter(request(3)), diagram.feed.run!.info.executions!.isFollowing]).toEqual([1, false]);
  diagram.feed.follow();
  expect([shownAfter(), shownAfter(request(4))]).toEqual([3, 4]);
});

test('pins a trace without redrawing it, and returns to it if a newer one was in transit', () => {
  shownAfter(request(1));
  const { run } = diagram.feed;
  diagram.feed.pin();
  shownAfter(request(2));
  expect(diagram.feed.run).toBe(run);
  diagram.feed.follow();
  expect(shownAfter()).toBe(2);
  diagram.feed.pin(traceId(1));
  expect(shownAfter()).toBe(1);
});

test('stays on the newest request if the spans of older ones arrive late, and gives no all-clear', () => {
  const { web, payments } = byService(request(2));
  expect([web, request(3), payments, request(1)].map((each) => shownAfter(each))).toEqual([2, 3, 3, 3]);
  expect(noFindingsText(explainedOf(diagram.feed.run!.trace)!.explanation)).toContain('More spans may arrive');
});

test('leaves a trace whose clock is ahead', () =>
  expect([shownAfter(request(99_000)), shownAfter(request(9001))]).toEqual([99_000, 9001]));

test('shows no health check, even if its inner spans arrive first', () => {
  const health = (n: number): object[] => Object.values(byService(request(n, { name: 'GET /health' }))).reverse();
  const shown = [...health(1), request(2), ...health(3)].map((each) => shownAfter(each));
  expect(shown).toEqual([undefined, undefined, 2, 2, 2]);
});

/** Returns a trace of one span at second `n`, in the process `pid` of the service `jobs`. */
function single(
  n: number,
  pid: number,
  kind: 'INTERNAL' | 'CLIENT' | 'PRODUCER' | 'SERVER',
  hasFailed = false,
): object {
  const attributes = [
    { key: 'service.name', value: { stringValue: 'jobs' } },
    { key: 'process.pid', value: { intValue: pid } },
  ];
  const root = {
    traceId: traceId(n),
    spanId: '1'.repeat(16),
    name: kind,
    kind: `SPAN_KIND_${kind}`,
    startTimeUnixNano: `${1_800_000_000 + n}000000000`,
    endTimeUnixNano: `${1_800_000_000 + n}005000000`,
    status: { code: hasFailed ? 2 : 0 },
  };
  return { resourceSpans: [{ resource: { attributes }, scopeSpans: [{ spans: [root] }] }] };
}

test('stays on a request during the housekeeping of its server, unless that fails', () => {
  const traces = [
    single(1, 7, 'SERVER'),
    single(2, 7, 'INTERNAL'),
    single(3, 7, 'CLIENT'),
    single(4, 7, 'CLIENT', true),
  ];
  expect(traces.map((each) => shownAfter(each))).toEqual([1, 1, 1, 4]);
});

test('offers the polls of a server after its requests, unless they fail', () => {
  const kinds = ['SERVER', 'CLIENT', 'SERVER', 'CLIENT'] as const;
  shownAfter(...kinds.map((kind, n) => single(n + 1, 7, kind)), single(5, 7, 'CLIENT', true));
  const { labels } = diagram.feed.run!.info.executions!;
  expect(labels.slice(1).map((label) => /SERVER|CLIENT/.exec(label)?.[0])).toEqual([
    'CLIENT',
    'SERVER',
    'SERVER',
    'CLIENT',
    'CLIENT',
  ]);
});

test('stays on a request while another process runs a timer', () => {
  const tick = (n: number): object => single(n, 8, 'INTERNAL');
  expect(shownAfter(tick(30), tick(60), request(70), tick(90))).toBe(70);
  expect(shownAfter(tick(120))).toBe(70);
});

test.each(['INTERNAL', 'CLIENT', 'PRODUCER'] as const)('follows each run of a script whose root is %s', (kind) => {
  shownAfter(single(1, 7, 'SERVER'));
  expect([2, 3, 4, 5].map((n) => shownAfter(single(n, 100 + n, kind)))).toEqual([2, 3, 4, 5]);
});

test('shows a trace whose root span never arrives', () => {
  expect(shownAfter(request(1), byService(request(2)).payments)).toBe(1);
  vi.advanceTimersByTime(10_000);
  expect([shownAfter(), vi.getTimerCount()]).toEqual([2, 0]);
});

test('neither shows, lists nor counts a hidden route', async () => {
  const { feed } = diagram;
  const poll = (n: number): object => request(n, { name: 'poll', outcome: 'failed' });
  const state = async (...requests: object[]): Promise<unknown[]> => [
    shownAfter(...requests),
    (await childrenOf(feed, { all: feed.listedTraces, isExpanded: true })).length,
    feed.receivedProblems.problems.length,
  ];
  expect(await state(request(1, { outcome: 'late' }), request(2), poll(3))).toEqual([3, 3, 2]);
  feed.setHiddenRoutes([{ service: 'web', name: 'poll' }]);
  expect(await state(poll(4))).toEqual([2, 2, 1]);
  feed.clear();
  expect(await state(poll(5))).toEqual([undefined, 0, 0]);
  feed.setHiddenRoutes([]);
  expect(await state()).toEqual([5, 1, 1]);
});

test('changes the view once a second during a burst, and keeps only the traces that fit', { tags: 'slow' }, () => {
  let changes = 0;
  diagram.feed.changed(() => changes++);
  for (let n = 1; n <= 450; n++) {
    diagram.take(batchOf(request(n)));
    vi.advanceTimersByTime(10);
  }
  expect([changes, shownAfter(), diagram.feed.traces]).toEqual([5, 450, 100]);
});

test('recognizes health checks, and no ordinary request', () => {
  const isProbe = (line: string): boolean => {
    const [method, path] = line.split(' ') as [string, string];
    return isHealthCheck(span('r', 0, 1, { attributes: { 'http.method': method, 'http.target': path } }));
  };
  const probes = [
    'GET /healthz?v',
    'HEAD /api/v1/ping',
    'GET /actuator/health/liveness',
    'GET /-/ready',
    'GET /shop/_health/',
  ];
  const others = [
    'GET /',
    'POST /health',
    'GET /orders/7/ready',
    'GET /healthcare',
    'GET /health/records',
    'GET /pets/7/health',
  ];
  expect([...probes, ...others].filter(isProbe)).toEqual(probes);
});
