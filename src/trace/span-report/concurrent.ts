/** Finds the large work that overlaps a request off its critical path. Spans do not show whether the request waited for it. */
import { SLICE } from '../../base/job';
import { addTo } from '../../base/structures/collections';
import { MIN_SHARE, SPAN_FLAG } from './explanation';
import type { ConcurrentRow, CriticalPath, SpanTable, TimeRow, Timing } from './explanation';
import { operationKey } from './operation';
import type { Times } from './placement';
import { withQuerySuffixes } from './query-names';
import { sortSpans } from './sort-spans';
import { timeRowOf } from './time-table';
import type { Tree } from './tree';
import { isOpenWork } from './unfinished';

/** The times of these spans are estimates, or are no work. */
const NOT_WORK = SPAN_FLAG.listener | SPAN_FLAG.noStart | SPAN_FLAG.noEnd;
/** A smaller difference between two sums of times is a rounding error. */
const EPSILON_US = 0.01;

interface Input extends Times {
  readonly spans: SpanTable;
  readonly recorded: Tree;
  readonly tree: Tree;
  readonly top: number;
  readonly path: CriticalPath;
  readonly time: readonly TimeRow[];
  /** Earlier work is ignored. The default is the start of the path. */
  readonly fromUs?: number;
  /** The time from which work is large. */
  readonly largeUs: number;
}

type Visit = (from: number, to: number) => void;

export function* largeWorkOf(input: Input): Generator<void, Pick<Timing, 'concurrent' | 'largeSpans'>> {
  const { spans, recorded, path, time, largeUs } = input;
  if (path.length === 0) return { concurrent: [], largeSpans: [] };
  const minRowUs = (path.end[path.length - 1]! - path.start[0]!) * MIN_SHARE;
  const onPathUs = new Float64Array(spans.length);
  for (let n = 0; n < path.length; n++)
    if (path.wait[n] === 0) onPathUs[path.span[n]!]! += path.end[n]! - path.start[n]!;
  const ownUs = yield* ownTimes(input);
  const byOperation = new Map<number | string, number[]>();
  const largeSpans: number[] = [];
  for (let n = 0; n < spans.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const span = spans.sequence[n]!;
    // The table nests the span of a driver in that of its library, which represents their call.
    if (ownUs[span] === 0 || (spans.flags[span]! & NOT_WORK) !== 0 || spans.parent[span] !== recorded.parent[span])
      continue;
    if (ownUs[span]! >= largeUs) largeSpans.push(span);
    if (ownUs[span]! - onPathUs[span]! > EPSILON_US) addTo(byOperation, operationKey(spans, span), span);
  }
  const largeRows = time.filter(({ us, wait }) => us >= largeUs && (wait ?? 'pool') === 'pool');
  for (const { span } of largeRows) byOperation.delete(operationKey(spans, span));

  const concurrent: ConcurrentRow[] = [];
  let isSuperseded: Uint8Array | undefined;
  for (const group of byOperation.values()) {
    if (group.reduce((sum, span) => sum + ownUs[span]!, 0) < largeUs) continue;
    const coveredUs = yield* coveredOwnTime(input, group);
    const us = group.reduce((rest, span) => rest - onPathUs[span]!, coveredUs);
    const hasRow = coveredUs - us >= minRowUs;
    if ((hasRow ? us : coveredUs) < largeUs) continue;
    const byTime = yield* sortSpans(group, (span) => onPathUs[span]! - ownUs[span]!);
    const superseded = (isSuperseded ??= supersededWork(input));
    const isCancelled = group.every((span) => superseded[span] === 1);
    concurrent.push({ ...timeRowOf(spans, byTime[0]!, us), spans: byTime, ...(isCancelled && { isCancelled }) });
  }
  concurrent.sort((a, b) => b.us - a.us);
  return { concurrent: withQuerySuffixes(spans, concurrent), largeSpans };
}

/** Returns 1 for each superseded span and its descendants. */
function supersededWork({ spans: { flags }, tree: { order, parent } }: Input): Uint8Array {
  const isInside = new Uint8Array(order.length);
  for (const span of order)
    isInside[span] = (flags[span]! & SPAN_FLAG.superseded) === 0 ? (isInside[parent[span]!] ?? 0) : 1;
  return isInside;
}

/** Returns the time that each span below `top` spent outside its children during the path. */
function* ownTimes(input: Input): Generator<void, Float64Array> {
  const { tree, top } = input;
  const ownUs = new Float64Array(tree.order.length);
  const isInside = new Uint8Array(tree.order.length);
  let span = top;
  const add: Visit = (from, to) => void (ownUs[span]! += to - from);
  for (let n = 0; n < tree.order.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    span = tree.order[n]!;
    if (span !== top && isInside[tree.parent[span]!] !== 1) continue;
    isInside[span] = 1;
    visitOwnIntervals(input, span, add);
  }
  return ownUs;
}

function visitOwnIntervals(input: Input, span: number, visit: Visit): void {
  const { start, end, path } = input;
  const { firstChild } = input.tree;
  const until = Math.min(end[span]!, path.end[path.length - 1]!);
  const from = Math.max(start[span]!, input.fromUs ?? path.start[0]!);
  const hasChildren = firstChild[span] !== firstChild[span + 1];
  const tailFrom = hasChildren && from < until ? visitGaps(input, span, from, until, visit) : from;
  if (tailFrom < until) visit(tailFrom, until);
}

/**
 * Visits the intervals before each child in which no child runs, and returns the end of the children. The loop has its
 * own function, because V8 otherwise deoptimizes the code after it repeatedly for a span with many children.
 */
function visitGaps(input: Input, span: number, fromUs: number, until: number, visit: Visit): number {
  const { start, end, spans } = input;
  const children = childrenByStart(input, span);
  let from = fromUs;
  for (let n = 0; n < children.length; n++) {
    const child = children[n]!;
    if ((spans.flags[child]! & SPAN_FLAG.listener) !== 0) continue;
    const to = Math.min(start[child]!, until);
    if (from < to) visit(from, to);
    from = isOpenWork(spans, child) ? until : Math.max(from, end[child]!);
  }
  return from;
}

function childrenByStart({ tree: { firstChild, children }, start }: Input, span: number): Int32Array {
  const own = children.subarray(firstChild[span], firstChild[span + 1]);
  for (let n = 1; n < own.length; n++)
    if (start[own[n]!]! < start[own[n - 1]!]!) return own.toSorted((a, b) => start[a]! - start[b]!);
  return own;
}

/** Returns the time during which at least one of the spans did its own work. */
function* coveredOwnTime(input: Input, group: readonly number[]): Generator<void, number> {
  const [starts, ends]: [number[], number[]] = [[], []];
  const add: Visit = (from, to) => {
    starts.push(from);
    ends.push(to);
  };
  for (const span of group) visitOwnIntervals(input, span, add);
  let [coveredUs, until] = [0, -Infinity];
  for (const n of yield* sortSpans([...starts.keys()], (each) => starts[each]!)) {
    coveredUs += Math.max(0, ends[n]! - Math.max(until, starts[n]!));
    until = Math.max(until, ends[n]!);
  }
  return coveredUs;
}
