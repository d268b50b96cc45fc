/** The labels of the events of spans, HAR files and packets in a shared copy. */
import { isOwnStatement, shortSpanName } from '../span-analysis/shortened-names';
import type { IsRoute } from '../span-analysis/shortened-names';
import { recordedFacts } from '../spans/facts/recorded-facts';
import { spanAtEvent } from '../trace/span-report/event-span';
import type { Explained } from '../trace/span-report/explained';
import { KIND, labelOf } from '../trace/trace';
import type { PlainObject, Trace } from '../trace/trace';
import { distinctNames } from './shared-names';
import type { SharedNames } from './shared-names';
import { sourceFormat } from '../trace/origin';

/** Each label of a HAR file that has a path is a request. */
export const HTTP_CALL = recordedFacts({ attributes: { 'http.request.method': 'GET' } });

/** Returns the first event that has each label. */
export function firstEventsOf({ length, label, labels }: Trace): Int32Array {
  const first = new Int32Array(labels.length).fill(-1);
  for (let event = length - 1; event >= 0; event--) first[label[event]!] = event;
  return first;
}

/** An event that is named after the operation of its span has the shared name of that operation. */
export function analyzedLabels(trace: Trace, { explanation, detail }: Explained, names: SharedNames): string[] {
  const { spans } = explanation;
  const ids = new Map(Array.from(new Set(spans.name), (id) => [spans.texts[id]!, id]));
  const first = firstEventsOf(trace);
  return trace.labels.map((label, n) => {
    const span = first[n]! < 0 ? -1 : spanAtEvent(trace, explanation, first[n]!);
    if (span < 0) return first[n]! < 0 ? '' : shortSpanName(label, {}, names.isRoute);
    const id = label === spans.texts[spans.name[span]!] ? spans.name[span] : ids.get(label);
    if (id !== undefined) return names.table.texts[id]!;
    const facts = recordedFacts(detail(span));
    const isStatement = isOwnStatement(label, facts);
    return isStatement ? names.table.texts[spans.name[span]!]! : shortSpanName(label, facts, names.isRoute);
  });
}

/** For a trace without an analysis, such as a saved one. The attributes of its spans are in the bodies of its events. */
export function savedLabels(trace: Trace): string[] {
  const bodyOf = (event: number): PlainObject | undefined => (trace.detail(event) as { body?: PlainObject }).body;
  const routes = new Set<string | undefined>();
  for (let event = 0; event < trace.length; event++)
    if (trace.kind[event] === KIND.begin) routes.add(recordedFacts({ attributes: bodyOf(event) ?? {} }).http?.route);
  const isRoute: IsRoute = (path) => routes.has(path);
  const shortened = new Map<string, string>();
  for (const event of firstEventsOf(trace)) {
    if (event < 0) continue;
    // The attributes of a span with a bar are in the event that causes its request.
    const cause = trace.cause[event]!;
    const isFromBar = trace.kind[event] === KIND.send && trace.kind[cause] === KIND.begin;
    const own = bodyOf(event) ?? {};
    const recorded = isFromBar && Object.keys(own).length === 0 ? (bodyOf(cause) ?? {}) : own;
    const facts = sourceFormat(trace.header) === 'har' ? HTTP_CALL : recordedFacts({ attributes: recorded });
    routes.add(facts.http?.route);
    shortened.set(labelOf(trace, event), shortSpanName(labelOf(trace, event), facts, isRoute));
  }
  const distinct = distinctNames(shortened);
  return trace.labels.map((label) => distinct.get(label) ?? '');
}
