/**
 * A reference to an event of a span trace by its index or its ordinal, without the ID of its span.
 *
 *     ## At the second send of `"GET /quotes"` from shop to payments
 *     orders.otlp.json#step=3&part=trace%20%E2%80%9Cfb2aa7%E2%80%9D
 *
 * It counts the events of the *counted trace*, which the other files of this folder rebuild. Those events must never
 * change, even where the current reading of the same spans is more correct.
 */
import { tracesOfReference } from '../../trace/file-parts';
import { eventKeyOf, findEventByKey, shortTraceId } from '../../trace/span-report/event-keys';
import { explainedOf } from '../../trace/span-report/explained';
import type { CountedTrace } from '../../trace/span-report/explained';
import type { Trace } from '../../trace/trace';
import { currentSpanKey } from '../span-key';

type EventFinder = (counted: Trace) => number;

/**
 * `eventIn` gets the counted trace that the stored `part` names. The links of a vendor can join several counted traces
 * in one request, so without a part exactly one of them must have the event. Otherwise the result is -1.
 */
export function findByPosition(trace: Trace, part: string | undefined, eventIn: EventFinder): number {
  const all = explainedOf(trace)?.countedTraces?.();
  if (all === undefined) return eventIn(trace);
  if (explainedOf(trace)!.explanation.together !== undefined) return findInSeveralRequests(trace, eventIn);
  const named = namedTrace(all, part);
  const events = (named === undefined ? all : [named]).map((each) => currentEvent(trace, each, eventIn));
  const [event = -1, other] = events.filter((each) => each >= 0);
  return other === undefined ? event : -1;
}

/** A reference that fits no event of several requests may count the events on the lane of one request. */
export function findInSeveralRequests(trace: Trace, eventIn: EventFinder): number {
  const { explanation, countedTraces } = explainedOf(trace) ?? {};
  const event = eventIn(trace);
  const [counted] = event < 0 && explanation?.together !== undefined ? (countedTraces?.() ?? []) : [];
  return counted === undefined ? event : currentEvent(trace, counted, eventIn);
}

/** Sorts spans as a stored ordinal counts them: those of the counted trace that `part` names come first. */
export function inCountedOrder(trace: Trace, part: string | undefined, spans: readonly number[]): readonly number[] {
  const { countedTraces, idOf } = explainedOf(trace) ?? {};
  if (spans.length < 2 || countedTraces === undefined || idOf === undefined) return spans;
  const ids = new Set(namedTrace(countedTraces(), part)?.traceIds);
  const rankOf = (span: number): number => (ids.has(idOf(span).trace) ? 0 : 1);
  return spans.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Another reader of the same file can have stored the ID with another length. */
function namedTrace(all: readonly CountedTrace[], part: string | undefined): CountedTrace | undefined {
  const [id] = tracesOfReference(part).map(shortTraceId);
  return all.find(({ traceIds }) => traceIds.some((each) => shortTraceId(each) === id));
}

/** Tries both choices of lanes, because a reference does not store that choice. */
function currentEvent(trace: Trace, { build }: CountedTrace, eventIn: EventFinder): number {
  for (const byService of [false, true]) {
    const counted = build(byService);
    const event = eventIn(counted);
    if (event < 0) continue;
    const key = eventKeyOf(counted, explainedOf(counted)?.explanation, event);
    if (key === undefined) return eventIn(trace);
    return findEventByKey(trace, explainedOf(trace)?.explanation, { ...key, span: currentSpanKey(trace, key.span) });
  }
  return -1;
}
