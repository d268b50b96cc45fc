/**
 * Assigns the lanes of spans, pairs the spans, estimates the clock offsets, and decides the outcome of each call. The
 * events and the analysis both build on this.
 */
import { factsOf } from './facts/read-facts';
import { readAllFacts } from './facts/join-facts';
import type { SpanFacts } from './facts/span-facts';
import { treeOf } from '../trace/span-report/tree';
import type { Tree } from '../trace/span-report/tree';
import { callOutcomesOf } from './call-outcomes';
import type { CallOutcomes } from './call-outcomes';
import { withCancelledCalls } from './cancelled-calls';
import { clockBoundsOf } from './clock-bounds';
import { estimateClocks, exceedsClockLimit } from './clocks';
import type { ClockBound, ClockEstimate, ClockShift } from './clocks';
import { lanesOf } from './lanes';
import type { Lanes } from './lanes';
import { overhangsOf } from './late-ends';
import type { Overhangs } from './late-ends';
import { cyclesOf } from './parent-cycles';
import type { Log, Span, SpanIds } from './span';
import { spanSequence } from './span-order';
import { pairSpans } from './span-pairs';
import type { SpanPairs } from './span-pairs';
import { indexSpanIds, rootOf } from './trace-groups';
import { withTriggeredWork } from './triggered-work';
import type { SpanLimit } from '../trace/span-report/limits';

export interface LinkOptions {
  readonly logs?: readonly Log[];
  /** Uses one lane per service, regardless of its instances or agents. */
  readonly byService?: boolean;
}

export interface LinkedSpans {
  readonly spans: readonly Span[];
  readonly facts: readonly SpanFacts[];
  readonly logs: readonly Log[];
  readonly ids: SpanIds;
  readonly lanes: Lanes;
  readonly pairs: SpanPairs;
  /** The earliest span without a parent in the file, or -1 if there are no spans. */
  readonly root: number;
  readonly tree: Tree;
  readonly outcomes: CallOutcomes;
  readonly overhangs: Overhangs;
  readonly clocks: ClockEstimate;
  /** Returns how far a lane's clock is ahead, in nanoseconds. */
  readonly clockOffset: (lane: number) => number;
  readonly limits: readonly SpanLimit[];
}

/** The JavaScript SDK records span start times in whole milliseconds. */
export const START_PRECISION_NS = 1e6;
/** A busy server may end its span this long after its response has arrived. */
const MAX_END_DELAY_NS = 10e6;

export function* linkSpans(
  recorded: readonly Span[],
  { logs = [], byService = false }: LinkOptions,
): Generator<void, LinkedSpans> {
  const ids = yield* indexSpanIds(recorded);
  yield* readAllFacts(recorded, ids);
  yield;
  const lanes = yield* lanesOf(recorded, recordedParentIn(recorded, ids), logs, byService);
  yield;
  const recordedPairs = yield* pairSpans(recorded, ids, lanes);
  const marked = withTriggeredWork(recorded, recordedPairs, lanes);
  const pairs = marked === recorded ? recordedPairs : yield* pairSpans(marked, ids, lanes);
  const spans = withCancelledCalls(marked, pairs);
  yield;
  const { root, facts, tree } = linkedTree(spans, pairs, yield* spanSequence(spans));
  yield;
  const asRecorded = yield* overhangsOf(spans, pairs, tree, () => 0);
  const bounds = yield* clockBoundsOf(spans, lanes, pairs, asRecorded);
  const { clocks, clockOffset } = laneClocks(bounds, lanes, 'smallest');
  yield;
  const offsetOf = (span: number): number => clockOffset(lanes.of[span]!);
  const overhangs = clocks.shifted.length === 0 ? asRecorded : yield* overhangsOf(spans, pairs, tree, offsetOf);
  const outcomes = yield* callOutcomesOf(spans, pairs, tree, offsetOf, overhangs);
  const limits = reachedLimits(ids, pairs, lanes, bounds);
  return { spans, facts, logs, ids, lanes, pairs, root, tree, outcomes, overhangs, clocks, clockOffset, limits };
}

/** Returns a function that finds the first span with the parent ID of a span, or -1. */
export function recordedParentIn(spans: readonly Span[], ids: SpanIds): (span: number) => number {
  return (span) => {
    const { trace, parent } = spans[span]!;
    return parent === undefined ? -1 : ids.first(trace, parent);
  };
}

/** Without a `sequence`, siblings keep the order of the file. */
export function linkedTree(
  spans: readonly Span[],
  pairs: SpanPairs,
  sequence?: Int32Array,
): Pick<LinkedSpans, 'root' | 'facts' | 'tree'> {
  const root = outermostOf(spans.indexOf(rootOf(spans)!), spans, pairs);
  const facts = spans.map(factsOf);
  return { root, facts, tree: treeOf(withoutHolders(parentsOf(spans, pairs, root), facts), sequence) };
}

export function laneClocks(
  bounds: readonly ClockBound[],
  lanes: Lanes,
  shift: ClockShift,
): Pick<LinkedSpans, 'clocks' | 'clockOffset'> {
  const clocks = clocksOf(bounds, lanes, shift);
  const offsets = new Map(clocks.shifted.map(({ lane, offset }) => [lane, offset]));
  return { clocks, clockOffset: (lane) => offsets.get(lane) ?? 0 };
}

function reachedLimits(ids: SpanIds, pairs: SpanPairs, { lanes }: Lanes, bounds: readonly ClockBound[]): SpanLimit[] {
  const limits: SpanLimit[] = [];
  if (ids.isTruncated) limits.push('sameId');
  if (pairs.skipsSiblings) limits.push('siblingCalls');
  // The limits of the clocks change nothing if the recorded times fit.
  const skewed = bounds.filter(({ min, max }) => min > START_PRECISION_NS || max < -START_PRECISION_NS);
  if (skewed.length === 0) return limits;
  if (exceedsClockLimit(bounds, 0)) limits.push('clocks');
  const hasManyClocks = (lane: number): boolean =>
    lanes[lane]!.hasManyInstances === true && lanes[lane]!.machines.size > 1;
  if (skewed.some(({ from, to }) => hasManyClocks(from) || hasManyClocks(to))) limits.push('instances');
  return limits;
}

/** A span that is only linked to the work around it can have the same start, and so be taken for the root. */
function outermostOf(root: number, spans: readonly Span[], { parents }: SpanPairs): number {
  const target = spans[root]?.parent === undefined ? (parents[root] ?? -1) : -1;
  if (target < 0) return root;
  const visited = new Set<number>();
  let outermost = target;
  // The links in a file can form a cycle.
  for (; parents[outermost]! >= 0 && !visited.has(outermost); outermost = parents[outermost]!) visited.add(outermost);
  return outermost;
}

/** Returns the parent of each span, without cycles. */
function parentsOf(spans: readonly Span[], pairs: SpanPairs, root: number): Int32Array {
  const parent = pairs.parents.slice();
  // In Zipkin's format, a server span has the id and the parent of its client span.
  pairs.servers.forEach((servers, client) => {
    for (let n = 0; n < servers.length; n++) parent[servers[n]!] = client;
  });
  // A consumer may also start its own trace, and only link to the producer.
  for (const [consumer, [producer = -1]] of pairs.producers) {
    const { id, kind, parent: parentId } = spans[consumer]!;
    if (spans[producer]?.id === id || (kind === 'consumer' && parentId === undefined)) parent[consumer] = producer;
  }
  parent[root] = -1;
  for (const [first] of cyclesOf(parent)) parent[first!] = -1;
  return parent;
}

/** An open connection or result set may be the parent of all that its handler does meanwhile. That is the handler's work. */
function withoutHolders(parent: Int32Array, facts: readonly SpanFacts[]): Int32Array {
  const isHolder = (span: number): boolean => {
    const { part, db } = facts[span]!;
    return part === 'connection' || part === 'fetch' || db?.acquiredAt !== undefined;
  };
  for (let span = 0; span < parent.length; span++) {
    let handler = parent[span]!;
    while (handler >= 0 && parent[handler]! >= 0 && isHolder(handler)) handler = parent[handler]!;
    // The holders on the way move too, so that each is passed once.
    for (let at = span; parent[at] !== handler;) {
      const holder = parent[at]!;
      parent[at] = handler;
      at = holder;
    }
  }
  return parent;
}

/** Estimates the offsets. A contradiction that the imprecision of spans explains is no evidence of a changed clock. */
function clocksOf(bounds: readonly ClockBound[], { lanes }: Lanes, shift: ClockShift): ClockEstimate {
  const machines = lanes.map((lane) => lane.machines);
  const strict = estimateClocks(bounds, machines, 0, shift);
  if (strict.inconsistent.length === 0) return strict;
  const widened = bounds.map((bound) => ({
    ...bound,
    min: bound.min - MAX_END_DELAY_NS,
    max: bound.max + START_PRECISION_NS,
  }));
  const tolerant = estimateClocks(widened, machines, 0, shift);
  return tolerant.inconsistent.length < strict.inconsistent.length ? tolerant : strict;
}
