/**
 * Finds the spans that are linked to the work around them instead of being its children. A public endpoint starts a new
 * trace in this way, and Jaeger stores such a link as `FOLLOWS_FROM`.
 */
import { isSameProcess } from './span';
import type { Span, SpanIds } from './span';

/** The JavaScript SDK records start times in whole milliseconds. */
const TOLERANCE_NS = 1e6;

/** Returns the innermost link target that waited for a span without a parent, or -1. */
export function enclosingTarget(spans: readonly Span[], ids: SpanIds, i: number): number {
  const span = spans[i]!;
  if (span.parent !== undefined) return -1;
  let innermost = -1;
  for (const { trace, id } of span.links) {
    for (let target = ids.first(trace, id); target >= 0; target = ids.next(target)) {
      if (target === i || !isAwaitedBy(span, spans[target]!)) continue;
      if (innermost < 0 || durationOf(spans[target]!) < durationOf(spans[innermost]!)) innermost = target;
    }
  }
  return innermost;
}

/**
 * Within a trace, `FOLLOWS_FROM` is either a converted link or a statement that the parent does not wait. Short
 * background work also ends inside its parent, so only a handler or the larger part of the parent's time counts.
 */
export function isAwaitedFollower(span: Span, parent: Span | undefined): boolean {
  // A client span lasts until the response, whichever reference its server span has.
  if (span.kind === 'server' && parent?.kind === 'client') return span.isTriggered !== true;
  if (parent === undefined || !isAwaitedBy(span, parent)) return false;
  return span.kind === 'server' || durationOf(span) > durationOf(parent) / 2;
}

function durationOf({ start = NaN, end = NaN }: Span): number {
  return end - start;
}

/** True if a linked span runs inside its target. Only spans of one process have comparable times. */
export function isAwaitedBy(span: Span, target: Span): boolean {
  // A producer does not wait for the consumer of its message, however fast that is.
  if (span.kind === 'consumer' || target.kind === 'producer') return false;
  if (!isSameProcess(span.process, target.process)) return false;
  const { start = NaN, end = NaN } = span;
  const { start: targetStart = NaN, end: targetEnd = NaN } = target;
  // The tolerance must not admit a short span that starts when its target ends, such as the next attempt.
  return start >= targetStart - TOLERANCE_NS && start < targetEnd && end <= targetEnd + TOLERANCE_NS;
}
