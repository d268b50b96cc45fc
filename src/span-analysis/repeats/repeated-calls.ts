/** Finds the calls that a span repeats with different keys, and the long waits for a connection pool. */
import { addTo } from '../../base/structures/collections';
import { SLICE, inRanges } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { generalQuery } from '../../spans/general-name';
import { isKeyValueCommand } from '../../spans/key-value-commands';
import { isConnectionWait } from '../../spans/queues';
import { durationOf } from '../../spans/span';
import type { Span } from '../../spans/span';
import { readSql } from '../../spans/sql/query';
import { AGENT_STEP, SPAN_FLAG } from '../../trace/span-report/explanation';
import { sortSpans } from '../../trace/span-report/sort-spans';
import { renameByKey } from '../graph/key-names';
import { isQuery } from '../writes/operations';
import type { Retries } from './retries';
import { TOLERANCE_NS, hasFlag, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

interface CoveredTime {
  /** In order of their start. A retried call is represented by its first attempt. */
  readonly spans: readonly number[];
  readonly coveredNs: number;
}

export interface RepeatedCalls extends CoveredTime {
  readonly atOnce: number;
  readonly mayDiffer: boolean;
}

/** The count is that of Sentry's detector for N+1 queries. */
const MIN_REPEATED = 5;
/** Repeats and pool waits are reported from this share of the request. */
const MIN_COVERED_SHARE = 0.1;
/** This many equal queries are reported at any duration, because a local database hides their cost. */
const MANY_QUERIES = 10;
/** The statements that accompany each query of a loop. */
const SESSION_STATEMENT = /^(?:begin|start transaction|commit|rollback|savepoint|release|select \?;?$)/i;
/** Statements without a key, such as `SELECT count(*) FROM ?`, are more likely to have different tables than to be a loop. */
const TAKES_KEY = /\b(?:where|values)\b/i;
/** Calls with this median pause are no loop. A timer of one second leaves slightly less between its calls. */
const MIN_POLLING_PAUSE_NS = 0.9e9;
/** A shorter wait for a pool may be a delay of the event loop. */
const MIN_POOL_WAIT_NS = 20e6;
const MIN_POOL_TOTAL_NS = 50e6;

/** Returns false if no service has enough calls that may get one name. Only SQL has its final name before the graph. */
export function mayRepeatCalls(spans: readonly Span[]): boolean {
  if (spans.length < MIN_REPEATED) return false;
  const counts = new Map<string, number>();
  return spans.some((span) => {
    const { db, part } = factsOf(span);
    const { query, system = '' } = db ?? {};
    if (query === undefined && (span.kind !== 'client' || part === 'pool-wait')) return false;
    const isSql = query !== undefined && !isKeyValueCommand(query, system);
    const key = `${span.process.service} ${isSql ? generalQuery(query, system) : db === undefined}`;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count >= MIN_REPEATED;
  });
}

export function mayWaitForPool(span: Span): boolean {
  return isConnectionWait(span) && durationOf(span) >= MIN_POOL_WAIT_NS;
}

/** Also renames the calls that differ only in a key, in the graph. */
export function* repeatedCallsOf(graph: SpanGraph, { chains, chainOf }: Retries): Generator<void, RepeatedCalls[]> {
  const { root, start, end } = graph;
  const repeated: RepeatedCalls[] = [];
  let work = 0;
  for (const group of yield* alikeCalls(graph)) {
    if ((work += group.length) > SLICE) {
      work = 0;
      yield;
    }
    const calls = yield* sortSpans(group, (call) => start[call]!);
    const spans = calls.filter(
      (call) => !hasFlag(graph, call, SPAN_FLAG.besideStatement) && (chains[chainOf[call]!]?.[0] ?? call) === call,
    );
    if (spans.length < MIN_REPEATED || isPolling(graph, spans)) continue;
    const mayDiffer = hidesTables(graph, spans);
    if (mayDiffer && !TAKES_KEY.test(graph.texts[graph.name[spans[0]!]!]!)) continue;
    const coveredNs = coveredTime(graph, calls);
    const isSlow = coveredNs > 0 && coveredNs >= requestNs(calls[0]!) * MIN_COVERED_SHARE;
    if (!isSlow && !areManyQueries(graph, spans)) continue;
    const atOnce = yield* maxConcurrency(
      graph,
      calls.filter((call) => !hasFlag(graph, call, SPAN_FLAG.besideStatement)),
    );
    if (2 * atOnce <= spans.length) repeated.push({ spans, coveredNs, atOnce, mayDiffer });
  }
  return repeated;

  /** A job may last much longer than the root that started it. */
  function requestNs(call: number): number {
    const scope = graph.scope[call]! < 0 ? root : graph.scope[call]!;
    return Math.max(end[root]! - start[root]!, end[scope]! - start[scope]!);
  }
}

/** Statements that are equal without their tables may be different queries. */
function hidesTables(graph: SpanGraph, calls: readonly number[]): boolean {
  const { query, system = '' } = graph.facts[calls[0]!]!.db ?? {};
  if (query === undefined || haveSameTable(graph, calls)) return false;
  return readSql(graph.texts[graph.name[calls[0]!]!]!, system).hidesTables;
}

/** A timer can keep all its runs in one trace. The calls are in order of their start. */
function isPolling({ start, end }: SpanGraph, calls: readonly number[]): boolean {
  const longPauses = calls.filter((call, n) => n > 0 && start[call]! - end[calls[n - 1]!]! >= MIN_POLLING_PAUSE_NS);
  return 2 * longPauses.length >= calls.length - 1;
}

function areManyQueries(graph: SpanGraph, calls: readonly number[]): boolean {
  const first = calls[0]!;
  if (calls.length < MANY_QUERIES || !isQuery(graph, first)) return false;
  if ((graph.facts[first]!.part ?? 'execute') !== 'execute' || SESSION_STATEMENT.test(graph.texts[graph.name[first]!]!))
    return false;
  return hasFlag(graph, first, SPAN_FLAG.query) || haveSameTable(graph, calls);
}

/** Without a statement, a span may be named after its database, so equal names do not show equal queries. */
function haveSameTable({ spans }: SpanGraph, calls: readonly number[]): boolean {
  const tables = new Set(calls.map((call) => factsOf(spans[call]!).db?.collection));
  return tables.size === 1 && !tables.has(undefined);
}

/** Each turn of an agent depends on the previous one, so calls in different turns cannot be batched. */
function loopScopes({ scope, flags, order, parent }: SpanGraph): Int32Array {
  if (!flags.some((own) => (own & AGENT_STEP) !== 0)) return scope;
  const scopes = scope.slice();
  for (const span of order) {
    const up = parent[span]!;
    if (up >= 0 && scope[span] !== up) scopes[span] = (flags[up]! & AGENT_STEP) !== 0 ? up : scopes[up]!;
  }
  return scopes;
}

/** Groups the timed calls by scope, service, name and callee, and returns the large groups. */
function* alikeCalls(graph: SpanGraph): Generator<void, number[][]> {
  const { flags } = graph;
  const scope = loopScopes(graph);
  const byScope = new Map<number, number[]>();
  yield* inRanges(scope.length, (from, to) => {
    for (const i of graph.sequence.subarray(from, to))
      if ((flags[i]! & (SPAN_FLAG.call | SPAN_FLAG.noStart | AGENT_STEP)) === SPAN_FLAG.call)
        addTo(byScope, scope[i]!, i);
  });
  const groups: number[][] = [];
  let count = 0;
  for (const calls of byScope.values()) {
    if (calls.length < MIN_REPEATED) continue;
    yield* renameByKey(graph, calls, MIN_REPEATED);
    const byName = new Map<number, number[]>();
    for (const call of calls) {
      if (++count % SLICE === 0) yield;
      addTo(byName, nameKey(graph, call), call);
    }
    for (const sameName of byName.values()) {
      const byCallee = new Map<number, number[]>();
      for (const call of sameName.length < MIN_REPEATED ? [] : sameName) {
        if (++count % SLICE === 0) yield;
        addTo(byCallee, graph.callee[call]!, call);
      }
      for (const group of byCallee.values()) if (group.length >= MIN_REPEATED) groups.push(group);
    }
  }
  return groups;
}

/** Returns the long waits of each pool. A wait with a child span opens a new connection, so its pool is not full. */
export function* poolWaitsOf(graph: SpanGraph): Generator<void, CoveredTime[]> {
  const { root, firstChild, start, end } = graph;
  const byPool = new Map<number, number[]>();
  // A failed `connect` has its own finding, and may be an outage.
  const isWait = (span: number): boolean =>
    hasFlag(graph, span, SPAN_FLAG.poolWait) ||
    (hasFlag(graph, span, SPAN_FLAG.succeeded) && isConnectionWait(graph.spans[span]!));
  for (const span of graph.sequence) {
    const isLong = end[span]! - start[span]! >= MIN_POOL_WAIT_NS && !hasFlag(graph, span, SPAN_FLAG.noStart);
    if (isLong && firstChild[span] === firstChild[span + 1] && isWait(span)) addTo(byPool, nameKey(graph, span), span);
  }
  const waits: CoveredTime[] = [];
  for (const group of byPool.values()) {
    const spans = yield* sortSpans(group, (span) => start[span]!);
    const coveredNs = coveredTime(graph, spans);
    if (coveredNs >= Math.max(MIN_POOL_TOTAL_NS, (end[root]! - start[root]!) * MIN_COVERED_SHARE))
      waits.push({ spans, coveredNs });
  }
  return waits;
}

/** Returns the length of the union of the calls, which are in order of their start. */
function coveredTime({ start, end }: SpanGraph, calls: readonly number[]): number {
  let covered = 0;
  let until = -Infinity;
  for (const call of calls) {
    covered += Math.max(0, end[call]! - Math.max(until, start[call]!));
    until = Math.max(until, end[call]!);
  }
  return covered;
}

/** Returns the maximum number of calls that overlap by the tolerance or more. They are in order of their start. */
function* maxConcurrency({ start, end }: SpanGraph, calls: readonly number[]): Generator<void, number> {
  const long = calls.filter((call) => end[call]! - start[call]! >= TOLERANCE_NS);
  const byEnd = yield* sortSpans([...long], (call) => end[call]!);
  let max = 1;
  for (let started = 0, ended = 0; started < long.length; started++) {
    while (end[byEnd[ended]!]! - start[long[started]!]! < TOLERANCE_NS) ended++;
    max = Math.max(max, started + 1 - ended);
  }
  return max;
}
