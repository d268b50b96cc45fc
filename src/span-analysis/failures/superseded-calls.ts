/**
 * Finds the calls that their caller cancelled because a concurrent call had failed or had won. Such a call is no cause,
 * and the request did not wait for it.
 */
import { SLICE } from '../../base/job';
import { firstWhere } from '../../base/structures/binary-search';
import { addTo } from '../../base/structures/collections';
import { DISCONNECT_LEAD_NS } from '../../spans/call-outcomes';
import { hasUnknownError } from '../../spans/outcome';
import { spanError } from '../../spans/span-error';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { hasTimes } from '../../trace/span-report/tree-rows';
import { TOLERANCE_NS, hasFlag, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { requestKey } from '../repeats/retries';
import type { Retries } from '../repeats/retries';
import { hasTimedOut, isCancellation, isInterruption, isMiss, repeats } from './causes';
import { SPAN_LIMITS } from '../../trace/span-report/limits';

/** A cancellation follows its trigger within this time. A later one may be a time limit, which .NET records alike. */
const MAX_DELAY_NS = 10e6;
/** An exception or an equal call may precede it by this share of the call, up to the longer time. */
const MAX_DELAY_SHARE = 0.25;
const MAX_LONG_DELAY_NS = 50e6;

/** Sets the flag `superseded`. After a failure, it also sets `cancelled` and `recovered`. */
export function* markSupersededCalls(graph: SpanGraph, { chainOf }: Retries): Generator<void, void> {
  const { scope, end } = graph;
  const candidates = spansWith(graph, SPAN_FLAG.abandoned | SPAN_FLAG.failed).filter(
    (span) =>
      hasFlag(graph, span, SPAN_FLAG.call) &&
      hasTimes(graph, span) &&
      chainOf[span]! < 0 &&
      mayBeCancelled(graph, span),
  );
  if (candidates.length === 0) return;
  const byScope = new Map(candidates.map((call): [number, number[]] => [scope[call]!, []]));
  for (const span of spansWith(graph, SPAN_FLAG.call | SPAN_FLAG.failed))
    if (byScope.has(scope[span]!) && hasTimes(graph, span) && hasOwnResult(graph, span))
      addTo(byScope, scope[span]!, span);
  for (const spans of byScope.values()) spans.sort((a, b) => end[a]! - end[b]!);
  for (const [n, call] of candidates.entries()) {
    if (n % (SLICE / 10) === 0) yield;
    const others = byScope.get(scope[call]!)!;
    const ended = firstWhere(0, others.length, (at) => end[others[at]!]! > end[call]! + TOLERANCE_NS);
    const first = Math.max(0, ended - SPAN_LIMITS.endedCalls);
    const trigger = others
      .slice(first, ended)
      .findLast((other) => other !== call && mayFollow(graph, other, call) && isTriggerOf(graph, other, call));
    if (trigger !== undefined) markBranch(graph, call, trigger);
    else if (first > 0 && mayFollow(graph, others[first - 1]!, call)) graph.limits.add('endedCalls');
  }
}

/** Go gives a cancelled call the error that caused the cancellation, so its own text may not say so. */
function mayBeCancelled(graph: SpanGraph, call: number): boolean {
  if (hasFlag(graph, call, SPAN_FLAG.abandoned) && hasTimedOut(graph, call)) return false;
  return isCancellation(graph.spans[call]!) || lostCallerEarly(graph, call);
}

/** Returns whether an HTTP call failed without a response, while its server, if it has a span, was still working. */
function lostCallerEarly(graph: SpanGraph, call: number): boolean {
  const { facts, server, end } = graph;
  const { http, result } = facts[call]!;
  if (http?.method === undefined || result.hasStatus || !hasFlag(graph, call, SPAN_FLAG.abandoned)) return false;
  return server[call]! < 0
    ? hasUnknownError(graph.spans[call]!)
    : end[server[call]!]! >= end[call]! - DISCONNECT_LEAD_NS;
}

function hasOwnResult(graph: SpanGraph, span: number): boolean {
  if (hasFlag(graph, span, SPAN_FLAG.succeeded)) return true;
  const recorded = graph.spans[span]!;
  return hasFlag(graph, span, SPAN_FLAG.failed) && !isCancellation(recorded) && !isMiss(recorded);
}

/** Returns whether another span ends during a call, and shortly enough before its end to have cancelled it. */
function mayFollow({ start, end }: SpanGraph, other: number, call: number): boolean {
  const longDelayNs = Math.min(MAX_LONG_DELAY_NS, (end[call]! - start[call]!) * MAX_DELAY_SHARE);
  return end[other]! > start[call]! + TOLERANCE_NS && end[call]! - end[other]! <= Math.max(MAX_DELAY_NS, longDelayNs);
}

function isTriggerOf(graph: SpanGraph, other: number, call: number): boolean {
  const { spans, scope, root, end } = graph;
  const delayNs = end[call]! - end[other]!;
  if (wrappersOf(graph, call).includes(other)) return false;
  if (hasFlag(graph, other, SPAN_FLAG.superseded)) return false;
  const saysCancelled = isCancellation(spans[call]!);
  if (hasFlag(graph, other, SPAN_FLAG.succeeded)) {
    // In a request that failed, the cancellation may be the time limit that made it fail.
    if (!saysCancelled || hasFlag(graph, scope[call]! < 0 ? root : scope[call]!, SPAN_FLAG.failed)) return false;
    return delayNs <= MAX_DELAY_NS || requestKey(graph, other) === requestKey(graph, call);
  }
  if (saysCancelled) return true;
  // Two calls that lack a response may have one fault, such as a proxy that went down.
  if (delayNs < 0 || delayNs > MAX_DELAY_NS || lostCallerEarly(graph, other)) return false;
  return hasUnknownError(spans[call]!) || repeats(spanError(spans[call]!), spanError(spans[other]!));
}

/** Returns the inner spans around a span within its scope, innermost first. */
function wrappersOf({ parent, role, scope, limits }: SpanGraph, span: number): number[] {
  const wrappers: number[] = [];
  for (let at = parent[span]!; at !== scope[span] && role[at] === SPAN_ROLE.internal; at = parent[at]!) {
    if (wrappers.length === SPAN_LIMITS.wrappers) {
      limits.add('wrappers');
      break;
    }
    wrappers.push(at);
  }
  return wrappers;
}

/** Marks a call, and the tasks around it that ended with it and do not contain its trigger. */
function markBranch(graph: SpanGraph, call: number, trigger: number): void {
  const { spans, flags, end } = graph;
  const shared = new Set(wrappersOf(graph, trigger));
  const neutral = hasFlag(graph, trigger, SPAN_FLAG.failed) ? SPAN_FLAG.cancelled | SPAN_FLAG.recovered : 0;
  flags[call]! |= SPAN_FLAG.superseded | neutral;
  for (const task of wrappersOf(graph, call)) {
    if (shared.has(task) || end[task]! - end[call]! > MAX_DELAY_NS) return;
    const hasFailed = hasFlag(graph, task, SPAN_FLAG.failed);
    if (hasFailed && !isInterruption(spans[task]!) && !repeats(spanError(spans[task]!), spanError(spans[call]!)))
      return;
    flags[task]! |= SPAN_FLAG.superseded | (hasFailed ? neutral : 0);
  }
}
