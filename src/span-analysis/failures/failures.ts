/** Finds the spans in which failures begin, groups them, and identifies the group that made the request fail. */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { DISCONNECT_LEAD_NS } from '../../spans/call-outcomes';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanError } from '../../trace/span-report/explanation';
import { sortSpans } from '../../trace/span-report/sort-spans';
import { causeOf, isInterruption, isMiss, namesCancellation, reasonOf } from './causes';
import { sourcesOf } from './failure-sources';
import { messagePattern } from './message-pattern';
import { isHandler } from '../repeats/reruns';
import type { Retries } from '../repeats/retries';
import { hasFlag, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

/** A cancellation closes the connections of its work within this time. One that breaks later has its own cause. */
const MAX_DISCONNECT_DELAY_NS = 100e6;

export interface FailureGroup {
  /** In order of their start. */
  readonly spans: readonly number[];
  /** True if a chain of causes leads from one of the spans to the root. */
  readonly fatal: boolean;
  /** True if the group has the source of the root's failure. */
  readonly leads: boolean;
  /** True if the spans have only a status, and their source is in another group. */
  readonly areCallers: boolean;
  /** The span whose error the finding quotes. */
  readonly example: number;
  /** The nearest span that failed because of `example` and has the reason that `example` lacks, or -1. */
  readonly reporter: number;
}

/** Returns the failed descendant that made each span fail, or -1. It sets the flag `waitedForFailure` in the graph. */
export function* causesOf(
  graph: SpanGraph,
  retries: Retries,
  errorOf: (span: number) => SpanError,
): Generator<void, Int32Array> {
  const { order, parent, flags } = graph;
  const cause = new Int32Array(flags.length).fill(-1);
  const isCandidate = (span: number): boolean =>
    !isOvercome(graph, retries, span) && !sendsErrorResponse(graph, span) && !hasFlag(graph, span, SPAN_FLAG.cancelled);
  // Descendants come first, because the cause of a span depends on their causes.
  const failed: number[] = [];
  for (let n = order.length - 1; n >= 0; n--) if (hasFlag(graph, order[n]!, SPAN_FLAG.failed)) failed.push(order[n]!);
  for (const [n, span] of failed.entries()) {
    if (n % (SLICE / 4) === 0) yield;
    cause[span] = causeOf(graph, span, cause, isCandidate, errorOf);
    for (let at = cause[span]; at >= 0 && at !== span; at = parent[at]!)
      flags[parent[at]!]! |= SPAN_FLAG.waitedForFailure;
  }
  return cause;
}

function isOvercome(graph: SpanGraph, { chains, chainOf }: Retries, span: number): boolean {
  return chainOf[span]! >= 0 && hasFlag(graph, chains[chainOf[span]!]!.at(-1)!, SPAN_FLAG.succeeded);
}

/** An ASGI server records the sending of its response as a span, which only repeats the status of the request. */
function sendsErrorResponse(graph: SpanGraph, span: number): boolean {
  const { part, result } = graph.facts[span]!;
  if (part !== 'response' || !(result.httpCode >= 500)) return false;
  return hasFlag(graph, graph.scope[span]!, SPAN_FLAG.failed);
}

/** Returns the groups, and sets the flag `failureOrigin` in the graph. Without `hasRoot`, no failure is fatal. */
export function* failuresOf(
  graph: SpanGraph,
  retries: Retries,
  cause: Int32Array,
  hasRoot: boolean,
  errorOf: (span: number) => SpanError,
): Generator<void, FailureGroup[]> {
  const { root, parent, service, role, flags, end } = graph;
  const { chainOf } = retries;
  const failed = spansWith(graph, SPAN_FLAG.failed);
  if (failed.length === 0) return [];
  let fatal = hasRoot && hasFlag(graph, root, SPAN_FLAG.failed) ? root : -1;
  while (fatal >= 0 && cause[fatal]! >= 0) fatal = cause[fatal]!;

  const isHarmless = harmlessFailures(graph, cause);
  const source = yield* sourcesOf(graph, {
    cause,
    errorOf,
    isHarmless,
    isOvercome: (span) => isOvercome(graph, retries, span),
  });
  const lead = fatal < 0 ? -1 : source[fatal]!;
  const messageKey = groupKeys(graph, errorOf);
  const keyOf = (span: number): string =>
    source[span] === span ? messageKey(span) : `above ${messageKey(source[span]!)}`;
  const byMessage = new Map<string, number[]>();
  for (const [n, span] of failed.entries()) {
    if (n % (SLICE / 4) === 0) yield;
    if (cause[span]! >= 0 || (span !== fatal && isHarmless(span))) continue;
    flags[span]! |= SPAN_FLAG.failureOrigin;
    addTo(byMessage, keyOf(span), span);
  }
  const [fatalKey, leadKey] = fatal < 0 ? [] : [keyOf(fatal), keyOf(lead)];
  const isCall = (span: number): boolean => hasFlag(graph, span, SPAN_FLAG.call);
  const isConsequence = (span: number): boolean =>
    lead >= 0 &&
    service[span] === service[lead] &&
    role[span] === SPAN_ROLE.internal &&
    !isCall(span) &&
    end[span]! > end[lead]! &&
    end[span]! <= end[root]!;

  /** The finding of a retry has the error of its calls. A server span counts if it adds nothing to that, unless it is rerun. */
  const isAttempt = (span: number): boolean => {
    if (chainOf[span]! >= 0 && isHandler(graph, span)) return false;
    const call = parent[span]!;
    if (role[span] !== SPAN_ROLE.server || !(chainOf[call]! >= 0) || cause[call] !== span) return chainOf[span]! >= 0;
    const { message, status } = errorOf(span);
    return message === undefined || message === status || errorOf(call).message?.includes(message) === true;
  };

  const effectOf = new Map(failed.map((span) => [cause[span]!, span]));
  const reporterOf = (origin: number): number => {
    let span = origin;
    while (span >= 0 && reasonOf(errorOf(span)) === undefined) span = effectOf.get(span) ?? -1;
    return span === origin ? -1 : span;
  };

  const failures: FailureGroup[] = [];
  let count = 0;
  for (const [key, group] of byMessage) {
    if (++count % (SLICE / 4) === 0) yield;
    const [isFatal, leads, areCallers] = [key === fatalKey, key === leadKey, source[group[0]!] !== group[0]];
    const main = isFatal ? fatal : leads ? lead : -1;
    const own = main >= 0 ? group : group.filter((span) => !isConsequence(span));
    const spans = !areCallers && own.some(isCall) ? own.filter(isCall) : own;
    if (main < 0 && spans.every(isAttempt)) continue;
    const sorted = spans.length === 1 ? spans : yield* inOrderOfStart(graph, spans);
    const quotesMain = main >= 0 && (areCallers || errorOf(main).message !== errorOf(sorted[0]!).message);
    const example = quotesMain ? main : sorted[0]!;
    const reporter = reporterOf(main >= 0 ? main : example);
    failures.push({ spans: sorted, fatal: isFatal, leads, areCallers, example, reporter });
  }
  return failures;
}

/** The finding names the first span, so the order of the file must not choose it among spans that start together. */
function* inOrderOfStart({ spans, start }: SpanGraph, group: readonly number[]): Generator<void, number[]> {
  const sorted = yield* sortSpans([...group], (span) => start[span]!);
  const tied = sorted.filter((span) => start[span] === start[sorted[0]!]);
  const first = tied.reduce((min, span) => (spans[span]!.id < spans[min]!.id ? span : min));
  return [first, ...sorted.filter((span) => span !== first)];
}

/**
 * Changes the flags of the failures that no finding reports, so that no view counts them. A miss is then no failure, and
 * interrupted work is `cancelled`. It needs the flag `failureOrigin`.
 */
export function clearHarmlessFailures(graph: SpanGraph, { chainOf }: Retries, cause: Int32Array): void {
  const { spans, order, flags } = graph;
  /** The span in which each unreported failure begins. */
  const originOf = new Map<number, number>();
  for (let n = order.length - 1; n >= 0; n--) {
    const i = order[n]!;
    if (!hasFlag(graph, i, SPAN_FLAG.failed) || hasFlag(graph, i, SPAN_FLAG.failureOrigin) || chainOf[i]! >= 0)
      continue;
    const origin = cause[i]! < 0 ? i : originOf.get(cause[i]!);
    if (origin === undefined) continue;
    originOf.set(i, origin);
    if (hasFlag(graph, origin, SPAN_FLAG.cancelled) || isInterruption(spans[origin]!))
      flags[i]! |= SPAN_FLAG.cancelled | SPAN_FLAG.recovered;
    else flags[i]! &= ~(SPAN_FLAG.failed | SPAN_FLAG.abandoned);
    if (factsOf(spans[i]!).result.httpCode === 404) flags[i]! |= SPAN_FLAG.notFound;
  }
}

/** Failures of a service share a key if their messages are equal, or differ in their arguments but have one callee. */
function groupKeys(
  { service, name, callee, request }: SpanGraph,
  errorOf: (span: number) => SpanError,
): (span: number) => string {
  const keyOfMessage = new Map<string, string>();
  return (span) => {
    const { message, status } = errorOf(span);
    // A status alone does not show that two operations failed for one reason.
    if (message === undefined || message === status) return `${service[span]}#${name[span]} ${request[span]} ${status}`;
    const exact = `${service[span]} ${message}`;
    if (!keyOfMessage.has(exact))
      keyOfMessage.set(exact, `${service[span]} ${callee[span]} ${messagePattern(message)}`);
    return keyOfMessage.get(exact)!;
  };
}

/**
 * Returns a predicate for the failures that are no problem of their own: a miss that led to no other failure, the
 * exception with which a server responds 404, and work that was cancelled because its caller had given up.
 */
function harmlessFailures(graph: SpanGraph, cause: Int32Array): (span: number) => boolean {
  const { spans, order, parent, scope, role, end } = graph;
  /** The earliest time at which a caller above each span gave up. */
  const abandonedAt = new Float64Array(order.length).fill(Infinity);
  /** The time at which the nearest such caller gave up. */
  const nearestLeftAt = abandonedAt.slice();
  /** The outermost span that each failure made fail, or -1. */
  const effect = new Int32Array(order.length).fill(-1);
  for (let n = 0; n < order.length; n++) {
    const i = order[n]!;
    if (cause[i]! >= 0) effect[cause[i]!] = effect[i]! < 0 ? i : effect[i]!;
    const up = parent[i]!;
    if (up < 0 || role[i] === SPAN_ROLE.consumer) continue;
    const isCallee = role[i] === SPAN_ROLE.server && hasFlag(graph, up, SPAN_FLAG.abandoned);
    abandonedAt[i] = isCallee ? Math.min(abandonedAt[up]!, end[up]!) : abandonedAt[up]!;
    nearestLeftAt[i] = isCallee ? end[up]! : nearestLeftAt[up]!;
  }
  const followsLeaving = (span: number, leftAt: number): boolean =>
    end[span]! >= leftAt - DISCONNECT_LEAD_NS &&
    (end[span]! <= leftAt + MAX_DISCONNECT_DELAY_NS || namesCancellation(spans[span]!));
  const isAbandonedWork = (span: number): boolean =>
    (followsLeaving(span, abandonedAt[span]!) || followsLeaving(span, nearestLeftAt[span]!)) &&
    isInterruption(spans[span]!);
  const isNotFound = (span: number): boolean => {
    const outer = scope[span]!;
    const isInner = role[span] === SPAN_ROLE.internal && !hasFlag(graph, span, SPAN_FLAG.call);
    return (
      isMiss(spans[span]!) ||
      (isInner && role[outer] === SPAN_ROLE.server && factsOf(spans[outer]!).result.httpCode === 404)
    );
  };
  return (span) =>
    hasFlag(graph, span, SPAN_FLAG.cancelled) ||
    sendsErrorResponse(graph, span) ||
    (isNotFound(span) && (effect[span]! < 0 || isNotFound(effect[span]!))) ||
    isAbandonedWork(span);
}
