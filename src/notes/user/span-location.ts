/** Converts between the events of a span trace and their stored identities. */
import { find } from '../../trace/match';
import type { EventRule } from '../../trace/match';
import {
  eventKeyOf,
  findEventByKey,
  shortEventKeyOf,
  shortTraceId,
  spanKeyOf,
} from '../../trace/span-report/event-keys';
import type { EventKey } from '../../trace/span-report/event-keys';
import { spanAtEvent } from '../../trace/span-report/event-span';
import { explainedOf } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { currentSpanKey } from '../../old-forms/span-key';
import { findByPosition } from '../../old-forms/span-position/find';
import type { SpanEventId } from './location-heading';

/** Returns undefined for an event without a span. */
export function spanEventIdOf(trace: Trace, event: number): SpanEventId | undefined {
  const { explanation, idOf } = explainedOf(trace) ?? {};
  const key = explanation && shortEventKeyOf(trace, explanation, event);
  if (key === undefined || idOf === undefined) return undefined;
  const { trace: traceId, id, kind } = idOf(spanAtEvent(trace, explanation!, event));
  return { trace: traceId, id, kind, role: key.role, ...(key.variant !== undefined && { variant: key.variant }) };
}

export function keyOfId(id: SpanEventId): EventKey {
  return { span: spanKeyOf(id), role: id.role, variant: id.variant };
}

/** Returns -1 if the trace lacks the span. */
export function findSpanEvent(trace: Trace, key: EventKey): number {
  return findEventByKey(trace, explainedOf(trace)?.explanation, { ...key, span: currentSpanKey(trace, key.span) });
}

/** Returns the event of another trace that has the same span and role, or undefined for an event without a span. */
export function sameSpanEvent(from: Trace, event: number, to: Trace): number | undefined {
  const key = eventKeyOf(from, explainedOf(from)?.explanation, event);
  return key && findSpanEvent(to, key);
}

/** Returns the event of a note's location, or -1. Its span takes precedence over its rule, which counts in `part`. */
export function findNoted(trace: Trace, rule: EventRule, id: SpanEventId | undefined, part?: string): number {
  if (rule.line !== undefined) return find(trace, rule);
  const hasSpans = explainedOf(trace) !== undefined;
  if (id !== undefined && hasSpans) {
    const event = findSpanEvent(trace, keyOfId(id));
    // The reader of rows has stored the whole trace ID of a span that the reader for Zipkin now finds.
    return event >= 0
      ? event
      : findEventByKey(trace, explainedOf(trace)!.explanation, keyOfId({ ...id, trace: shortTraceId(id.trace) }));
  }
  return findByPosition(trace, part, (counted) => find(counted, rule));
}

/** Returns -1 if a note is on the whole run or a lane, or if its rule matches nothing. */
export function eventOfNote(
  { at, atSpan }: { readonly at?: EventRule | undefined; readonly atSpan?: SpanEventId | undefined },
  trace: Trace,
  part?: string,
): number {
  return at === undefined ? -1 : findNoted(trace, at, atSpan, part);
}
