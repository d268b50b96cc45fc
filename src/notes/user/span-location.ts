/** Converts between the events of a span trace and their stored identities. */
import { find } from '../../trace/match';
import type { EventRule } from '../../trace/match';
import { sourceFormat } from '../../trace/origin';
import {
  eventKeyOf,
  findEventByKey,
  shortEventKeyOf,
  shortTraceId,
  spanKeyOf,
} from '../../trace/span-report/event-keys';
import type { EventKey, SpanId } from '../../trace/span-report/event-keys';
import { spanAtEvent } from '../../trace/span-report/event-span';
import { explainedOf } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { requestLaneIds } from './request-lanes';
import type { SpanEventId } from './location-heading';

const ONCE_READ_AS_ZIPKIN: ReadonlySet<string | undefined> = new Set(['rows', 'otel-objects']);
const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'];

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
  const explanation = explainedOf(trace)?.explanation;
  const event = findEventByKey(trace, explanation, key);
  const span = event < 0 ? currentSpanKey(trace, key.span) : undefined;
  return span === undefined ? event : findEventByKey(trace, explanation, { ...key, span });
}

/** Returns the key of a span whose stored key comes from another reader of the same file, or from a lane of a request. */
function currentSpanKey(trace: Trace, storedKey: number): number | undefined {
  const { explanation, idOf } = explainedOf(trace) ?? {};
  if (idOf === undefined) return undefined;
  const earlierIds = ONCE_READ_AS_ZIPKIN.has(sourceFormat(trace.header)) ? withAnyKind : withoutKind;
  const idsOf = (span: number): SpanId[] => [
    ...earlierIds(idOf(span)),
    ...requestLaneIds(explanation!, span, idOf(span)),
  ];
  return explanation?.keys?.spans.find((_, span) => idsOf(span).some((id) => spanKeyOf(id) === storedKey));
}

/** The reader of rows finds no kind in the spans of most other formats. Some consumers are servers without their links. */
function withoutKind(id: SpanId): SpanId[] {
  return (id.kind === 'consumer' ? ['internal', 'server'] : ['internal']).map((kind) => ({ ...id, kind }));
}

/** The reader for Zipkin shortens the trace ID, and has other numbers for the kinds. */
function withAnyKind(id: SpanId): SpanId[] {
  return SPAN_KINDS.flatMap((kind) => [id.trace, shortTraceId(id.trace)].map((trace) => ({ ...id, trace, kind })));
}

/** Returns the event of another trace that has the same span and role, or undefined for an event without a span. */
export function sameSpanEvent(from: Trace, event: number, to: Trace): number | undefined {
  const key = eventKeyOf(from, explainedOf(from)?.explanation, event);
  return key && findSpanEvent(to, key);
}

/** Returns the event of a note's location, or -1. Its span takes precedence over its rule. */
export function findNoted(trace: Trace, rule: EventRule, id: SpanEventId | undefined): number {
  if (rule.line !== undefined) return find(trace, rule);
  const hasSpans = explainedOf(trace) !== undefined;
  if (id !== undefined && hasSpans) {
    const event = findSpanEvent(trace, keyOfId(id));
    // The reader of rows has stored the whole trace ID of a span that the reader for Zipkin now finds.
    return event >= 0
      ? event
      : findEventByKey(trace, explainedOf(trace)!.explanation, keyOfId({ ...id, trace: shortTraceId(id.trace) }));
  }
  return findByPosition(trace, (counted) => find(counted, rule));
}

/** Returns -1 if a note is on the whole run or a lane, or if its rule matches nothing. */
export function eventOfNote(
  { at, atSpan }: { readonly at?: EventRule | undefined; readonly atSpan?: SpanEventId | undefined },
  trace: Trace,
): number {
  return at === undefined ? -1 : findNoted(trace, at, atSpan);
}

/**
 * Resolves a reference of a release up to 0.14.0, which is an index or an ordinal. `eventIn` therefore gets the events
 * that such a release built, with either choice of lanes. Returns -1 if neither has the event.
 */
export function findByPosition(trace: Trace, eventIn: (counted: Trace) => number): number {
  const earlierTrace = explainedOf(trace)?.earlierTrace;
  if (earlierTrace === undefined) return eventIn(trace);
  for (const byService of [false, true]) {
    const earlier = earlierTrace(byService);
    const event = eventIn(earlier);
    if (event >= 0) return sameSpanEvent(earlier, event, trace) ?? eventIn(trace);
  }
  return -1;
}
