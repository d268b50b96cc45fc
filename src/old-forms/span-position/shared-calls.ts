/** Selects and orders the spans that the counted trace of several requests has on the lane of each request. */
import { runToEnd } from '../../base/job';
import { TOLERANCE_NS } from '../../span-analysis/graph/span-graph';
import type { SpanGraph } from '../../span-analysis/graph/span-graph';
import { isSameStore, isStoreCall, storeOf } from '../../span-analysis/overlaps/store';
import type { Store } from '../../span-analysis/overlaps/store';
import { retriesOf } from '../../span-analysis/repeats/retries';
import { factsOf } from '../../spans/facts/read-facts';
import { isConnectionWait, isEnqueue } from '../../spans/queues';
import type { Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import { operationName, operationText } from '../../trace/span-report/operation';

interface Times {
  readonly start: number | undefined;
  readonly end: number | undefined;
}

export interface SharedCall extends Times {
  /** The index of its span in the graph of its request. */
  readonly index: number;
  readonly start: number;
  /** The name of the store's lane. Undefined for a wait for a connection. */
  readonly store: string | undefined;
}

interface StoreLane {
  readonly store: Store;
  readonly name: string;
  readonly users: Set<SpanGraph>;
}

/** Keeps two events in order. */
export const GAP_NS = 1;
/** Max number of consecutive calls of a request that are expected in one millisecond. */
const MAX_TIED = 50;

/** Returns the calls of each request to the stores that two of the requests use, in the order of that request. */
export function sharedCallsOf(graphs: readonly SpanGraph[]): SharedCall[][] {
  const allCalls = graphs.map(storeCallsOf);
  const laneOf = sharedLanes(graphs, allCalls);
  return graphs.map((graph, n) => {
    const calls = allCalls[n]!.flatMap((index): SharedCall | [] => {
      const [store, { start, end }] = [laneOf(graph.spans[index]!), placed(graph, index)];
      return store !== undefined || isConnectionWait(graph.spans[index]!) ? { index, store, start: start!, end } : [];
    });
    return inOwnOrder(graph, calls);
  });
}

/** Returns the times of a span after the correction of its clock. */
export function placed(graph: SpanGraph, index: number): Times {
  const { start, end } = graph.spans[index]!;
  const shift = start === undefined ? 0 : graph.start[index]! - start;
  return { start: start === undefined ? undefined : start + shift, end: end === undefined ? undefined : end + shift };
}

/** Returns all attempts of each retried call that encloses one of the calls. */
export function attemptsAround(
  graph: SpanGraph,
  calls: readonly SharedCall[],
): (Times & Pick<Span, 'id' | 'name' | 'failed'>)[] {
  const { spans, parent } = graph;
  const { chains, chainOf } = runToEnd(retriesOf(graph));
  const enclosing = new Set(calls.map(({ index }) => index));
  for (const span of enclosing) if (parent[span]! >= 0) enclosing.add(parent[span]!);
  const attempts = [...enclosing].filter((span) => chainOf[span]! >= 0 && isCountedAttempt(graph, span));
  return [...new Set(attempts.map((span) => chains[chainOf[span]!]!))].flatMap((chain) =>
    chain.map((attempt, n) => ({
      ...(n === 0 ? placed(graph, attempt) : after(placed(graph, chain[n - 1]!), placed(graph, attempt))),
      id: spans[attempt]!.id,
      name: operationText(operationName(graph, attempt)),
      failed: hasFailed(spans[attempt]!),
    })),
  );
}

/** A statement is no attempt here, and neither is a delivery that only a link relates to its message. */
function isCountedAttempt({ spans, parent }: SpanGraph, index: number): boolean {
  const [span, sender] = [spans[index]!, spans[parent[index]!]];
  if (span.kind !== 'consumer') return !isStoreCall(span);
  const { isBatch, message } = factsOf(span);
  return message?.id !== undefined || (sender !== undefined && isEnqueue(sender) && !isBatch);
}

/** A truncated start can precede the end of the previous attempt. */
function after({ end: previousEnd = -Infinity }: Times, attempt: Times): Times {
  const { start = Infinity, end } = attempt;
  const overlapNs = previousEnd - start;
  if (overlapNs < 0 || overlapNs > TOLERANCE_NS) return attempt;
  return { start: previousEnd + GAP_NS, end: end === undefined ? undefined : end + overlapNs + GAP_NS };
}

/** A library and its driver may both record a call, and a pool may open a connection. Each has one span here. */
function storeCallsOf({ spans, parent, order }: SpanGraph): number[] {
  const isCall = (span: number): boolean => spans[span]!.start !== undefined && isStoreCall(spans[span]!);
  const hasStatement = (span: number): boolean => factsOf(spans[span]!).db?.query !== undefined;
  const wrapsStatement = new Uint8Array(spans.length);
  for (const span of order.toReversed())
    if (parent[span]! >= 0 && (wrapsStatement[span] === 1 || (isCall(span) && hasStatement(span))))
      wrapsStatement[parent[span]!] = 1;
  const isInsideCall = new Uint8Array(spans.length);
  const isDrawn = (span: number): boolean =>
    isCall(span) && isInsideCall[span] === 0 && (wrapsStatement[span] === 0 || isConnectionWait(spans[span]!));
  for (const span of order) {
    const up = parent[span]!;
    if (up >= 0 && !hasStatement(span) && (isInsideCall[up] === 1 || isDrawn(up))) isInsideCall[span] = 1;
  }
  return [...spans.keys()].filter((span) => isDrawn(span) && !isInstantConnect(spans[span]!));
}

/** A pool that has a free connection answers within the precision of the times. */
function isInstantConnect(span: Span): boolean {
  return isConnectionWait(span) && isShort(span) && !hasFailed(span);
}

/** Returns whether the next call of a request can have the same truncated start. */
function isShort({ start = 0, end = Infinity }: Times | Span): boolean {
  return end - start < TOLERANCE_NS;
}

/** Returns the lane of a call's store, if it is drawn. Requests without a common store keep all their stores. */
function sharedLanes(graphs: readonly SpanGraph[], calls: readonly number[][]): (span: Span) => string | undefined {
  const lanes: StoreLane[] = [];
  const bySpan = new Map<Span, StoreLane>();
  const all = graphs.flatMap((graph, n) => calls[n]!.map((call) => ({ graph, span: graph.spans[call]! })));
  for (const { graph, span } of all.filter((call) => !isConnectionWait(call.span))) {
    const store = storeOf(span);
    let lane = lanes.find((each) => isSameStore(each.store, store));
    if (lane === undefined) lanes.push((lane = { store, name: factsOf(span).peer ?? 'database', users: new Set() }));
    bySpan.set(span, lane);
    lane.users.add(graph);
  }
  // A request that got no connection has no statement, but it has used the pool.
  for (const { graph, span } of all.filter((call) => isConnectionWait(call.span)))
    lanes.find(({ store }) => isSameStore(store, storeOf(span)))?.users.add(graph);
  const minUsers = lanes.some(({ users }) => users.size > 1) ? 2 : 1;
  return (span) => ((bySpan.get(span)?.users.size ?? 0) >= minUsers ? bySpan.get(span)!.name : undefined);
}

/**
 * Orders calls by start, then by export order. An export groups its spans by library, so among equal starts a call that
 * outlasts that millisecond comes last.
 *
 * A truncated start can precede the end of the previous call. Such a call keeps its duration and follows that end,
 * which is still no later than its true start.
 */
function inOwnOrder(graph: SpanGraph, calls: readonly SharedCall[]): SharedCall[] {
  const ordered: SharedCall[] = [];
  for (const call of calls.toSorted((a, b) => a.start - b.start || Number(isShort(b)) - Number(isShort(a)))) {
    const { start = -Infinity, end = Infinity } = ordered.at(-1) ?? {};
    // A short call of another library with this start may really be the later one, and end in the next millisecond.
    const toleranceNs = followsTie(graph, ordered, call) ? 2 * TOLERANCE_NS : TOLERANCE_NS;
    const isConsecutive = end - call.start <= toleranceNs + ordered.length * GAP_NS;
    const delay = Math.max(0, (isConsecutive ? Math.max(start, end) : start) + GAP_NS - call.start);
    ordered.push({ ...call, start: call.start + delay, end: call.end === undefined ? undefined : call.end + delay });
  }
  return ordered;
}

function followsTie({ spans }: SpanGraph, ordered: readonly SharedCall[], call: SharedCall): boolean {
  const tied = ordered.slice(-MAX_TIED).filter(({ index }) => spans[index]!.start === spans[call.index]!.start);
  return isShort(call) && tied.some(({ store }) => store !== call.store);
}
