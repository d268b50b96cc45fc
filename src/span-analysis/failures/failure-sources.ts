/**
 * Finds the error that a reader needs for each failed span. A compensation, a caught error or a background task breaks
 * the chain of causes, and leaves a caller with only a status. Its source is then the last unrecovered failure that
 * ended inside it. That is an order of reading, and no claim that one failure caused the other.
 */
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { DEFECT } from '../../spans/error-patterns';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanError } from '../../trace/span-report/explanation';
import { childrenOf } from '../../trace/span-report/tree';
import { isInterruption, reasonOf, repeats } from './causes';
import { TOLERANCE_NS, hasFlag, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

interface SourceInput {
  /** The failed descendant that made each span fail, or -1. */
  readonly cause: Int32Array;
  errorOf(span: number): SpanError;
  /** Returns whether a retry of a span succeeded. */
  isOvercome(span: number): boolean;
  isHarmless(span: number): boolean;
}

interface InnerFailure {
  readonly span: number;
  /** The number of spans around it that did not fail, or did not wait for it. Each may have recovered from it. */
  readonly distance: number;
}

/** Returns the source of each failed span, which may be the span itself. */
export function* sourcesOf(graph: SpanGraph, input: SourceInput): Generator<void, Int32Array> {
  const { spans, order, start, end } = graph;
  const { cause, errorOf, isOvercome, isHarmless } = input;
  const source = new Int32Array(order.length).fill(-1);
  const hasReason = (span: number): boolean => {
    const error = errorOf(span);
    return (reasonOf(error) ?? error.detail) !== undefined || DEFECT.test(error.type ?? '');
  };
  const isTelling = (span: number): boolean => hasReason(span) && !isInterruption(spans[span]!);
  // Descendants come first, because the source of a span depends on their sources.
  for (let n = order.length - 1; n >= 0; n--) {
    if (n % (SLICE / 4) === 0) yield;
    const span = order[n]!;
    if (!hasFlag(graph, span, SPAN_FLAG.failed)) continue;
    source[span] = cause[span]! >= 0 ? source[cause[span]!]! : (sourceInside(span) ?? span);
  }
  return source;

  function sourceInside(outer: number): number | undefined {
    if (graph.firstChild[outer] === graph.firstChild[outer + 1] || hasReason(outer)) return undefined;
    const isCandidate = ({ span }: InnerFailure): boolean =>
      end[source[span]!]! <= end[outer]! + TOLERANCE_NS && !isOvercome(span) && !isHarmless(source[span]!);
    const candidates = innerFailures(graph, outer).filter(isCandidate);
    if (candidates.length === 0) return undefined;
    const minDistance = candidates.reduce((min, { distance }) => Math.min(min, distance), Infinity);
    const nearest = candidates.filter(({ distance }) => distance === minDistance).map(({ span }) => span);
    const last = nearest.sort((a, b) => end[a]! - end[b]!).at(-1)!;
    // The caller went on after an error that precedes the last failure, so only a concurrent one can replace that.
    const concurrent = nearest
      .filter((span) => end[span]! > start[last]! || span === last)
      .map((span) => source[span]!);
    const reported =
      concurrent.findLast(isTelling) ?? concurrent.findLast(hasReason) ?? firstLasting(graph, concurrent);
    // A span that waits for a task records its error again.
    return concurrent.find((span) => span === reported || repeats(errorOf(reported), errorOf(span)));
  }
}

/**
 * Without client spans, a retry is not recognized. So a failed request yields to another failure if its caller sends an
 * equal request later, and that request succeeds.
 */
function firstLasting(graph: SpanGraph, failures: readonly number[]): number {
  const { parent, role, start, end } = graph;
  const keyOf = (span: number): string => `${parent[span]} ${nameKey(graph, span)}`;
  const requests = failures.length < 2 ? [] : failures.filter((span) => role[span] === SPAN_ROLE.server);
  const lastSuccess = new Map<string, number>();
  for (const caller of new Set(requests.map((span) => parent[span]!)))
    for (const span of childrenOf(graph, caller))
      if (role[span] === SPAN_ROLE.server && hasFlag(graph, span, SPAN_FLAG.succeeded))
        lastSuccess.set(keyOf(span), Math.max(start[span]!, lastSuccess.get(keyOf(span)) ?? -Infinity));
  return failures.find((span) => (lastSuccess.get(keyOf(span)) ?? -Infinity) < end[span]!) ?? failures[0]!;
}

/** Returns the nearest failed descendants of a span, except those that a request with a successful status handled. */
function innerFailures(graph: SpanGraph, outer: number): InnerFailure[] {
  const { spans, firstChild, children, role, end } = graph;
  const found: InnerFailure[] = [];
  const stack = [{ span: outer, distance: 0, handledUntil: -Infinity }];
  for (let around = stack.pop(); around !== undefined; around = stack.pop()) {
    for (let at = firstChild[around.span]!; at < firstChild[around.span + 1]!; at++) {
      const span = children[at]!;
      const isEnclosed = around.span !== outer && end[span]! <= end[around.span]!;
      const isDetached = role[span] === SPAN_ROLE.consumer || hasFlag(graph, span, SPAN_FLAG.follows);
      const distance = around.distance + Number(isEnclosed) + Number(isDetached);
      if (hasFlag(graph, span, SPAN_FLAG.failed)) {
        if (end[span]! > around.handledUntil) found.push({ span, distance });
        continue;
      }
      // A call can fail inside a successful HTTP response, so the server of the failed span proves nothing.
      const isRequest = role[span] === SPAN_ROLE.server && graph.outcomes.callee[outer] !== span;
      const hasHandled =
        isRequest && hasFlag(graph, span, SPAN_FLAG.succeeded) && factsOf(spans[span]!).result.hasStatus;
      const handledUntil = hasHandled ? Math.max(around.handledUntil, end[span]! + TOLERANCE_NS) : around.handledUntil;
      stack.push({ span, distance, handledUntil });
    }
  }
  return found;
}
