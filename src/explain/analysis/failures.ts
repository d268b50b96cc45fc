/** Finds the spans in which failures begin, groups them, and identifies the group that made the request fail. */
import { addTo } from '../../base/collections';
import { SPAN_FLAG, SPAN_ROLE } from '../result/explanation';
import { hasSucceeded } from './calls';
import type { Calls } from './calls';
import { sortSpans } from './sort-spans';
import type { SpanError } from '../../formats/spans/span-error';
import { SLICE } from '../../base/job';
import { TOLERANCE_NS } from './span-graph';
import type { SpanGraph } from './span-graph';

export interface FailureGroup {
  /** In order of their start. */
  readonly spans: readonly number[];
  readonly fatal: boolean;
}

/** Returns the groups, and sets the flag `failureOrigin` in the graph. */
export function* failuresOf(
  graph: SpanGraph,
  calls: Calls,
  errorOf: (span: number) => SpanError,
): Generator<void, FailureGroup[]> {
  const { service, name, role, flags, start, end } = graph;
  const byMessage = new Map<string, number[]>();
  for (const [n, span] of markOrigins(graph).entries()) {
    if (n % (SLICE / 4) === 0) yield;
    const { message } = errorOf(span);
    addTo(byMessage, message === undefined ? `${service[span]}#${name[span]}` : `${service[span]} ${message}`, span);
  }
  const isCall = (span: number): boolean => (flags[span]! & SPAN_FLAG.call) !== 0;
  const groups = [...byMessage.values()].map((group) => (group.some(isCall) ? group.filter(isCall) : group));
  yield;
  const propagates = propagatingSpans(graph, calls);
  let fatal = -1;
  let fatalGroup: number[] | undefined;
  for (const group of groups)
    for (const span of group)
      if (propagates[span] === 1 && (fatal < 0 || end[span]! < end[fatal]!)) [fatal, fatalGroup] = [span, group];
  const isConsequence = (span: number): boolean =>
    fatal >= 0 &&
    service[span] === service[fatal] &&
    role[span] === SPAN_ROLE.internal &&
    !isCall(span) &&
    end[span]! > end[fatal]!;

  const failures: FailureGroup[] = [];
  for (const [n, group] of groups.entries()) {
    if (n % SLICE === 0) yield;
    const spans = group === fatalGroup ? group : group.filter((span) => !isConsequence(span));
    if (group !== fatalGroup && spans.every((span) => calls.retryOf[span]! >= 0)) continue;
    const sorted = spans.length === 1 ? spans : yield* sortSpans(spans, (span) => start[span]!);
    failures.push({ spans: sorted, fatal: group === fatalGroup });
  }
  return failures;
}

/** Flags and returns the failed spans that have no failed descendant that ended before them. */
function markOrigins({ order, parent, flags, end }: SpanGraph): number[] {
  const origins: number[] = [];
  /** The earliest end of a failed descendant. */
  const firstFailure = new Float64Array(order.length).fill(Infinity);
  for (let n = order.length - 1; n >= 0; n--) {
    const i = order[n]!;
    let first = firstFailure[i]!;
    if ((flags[i]! & SPAN_FLAG.failed) !== 0) {
      if (first > end[i]! + TOLERANCE_NS) {
        flags[i]! |= SPAN_FLAG.failureOrigin;
        origins.push(i);
      }
      first = Math.min(first, end[i]!);
    }
    if (parent[i]! >= 0 && first < firstFailure[parent[i]!]!) firstFailure[parent[i]!] = first;
  }
  return origins.reverse();
}

/**
 * Returns 1 for each span from which a failure can have reached the failed root: every client and server span on the
 * way failed, and none is an attempt of a call that finally succeeded.
 */
function propagatingSpans(graph: SpanGraph, { retries, retryOf }: Calls): Uint8Array {
  const { root, order, parent, role, flags } = graph;
  const propagates = new Uint8Array(order.length);
  for (const i of order) {
    const failed = (flags[i]! & SPAN_FLAG.failed) !== 0;
    const isBoundary = i === root || role[i] === SPAN_ROLE.client || role[i] === SPAN_ROLE.server;
    const isRecovered = retryOf[i]! >= 0 && hasSucceeded(graph, retries[retryOf[i]!]!.at(-1)!);
    if ((i === root || propagates[parent[i]!] === 1) && (failed || !isBoundary) && !isRecovered) propagates[i] = 1;
  }
  return propagates;
}
