/** Analyzes the spans of one request: the critical path, the time table and the findings. */
import type { Explained, SpanDetail } from '../result/explained';
import { SPAN_FLAG } from '../result/explanation';
import type { Explanation, TraceSummary } from '../result/explanation';
import { rpcStatus, textOf } from '../../formats/spans/attributes';
import { linkSpans } from '../../formats/spans/link-spans';
import type { LinkOptions, LinkedSpans } from '../../formats/spans/link-spans';
import type { Span, SpanNote } from '../../formats/spans/span';
import { criticalPathOf } from './critical-path';
import { findingsOf } from './findings';
import { errorText, logText, spanError } from '../../formats/spans/span-error';
import { spanGraphOf } from './span-graph';
import type { SpanGraph } from './span-graph';
import { timeTableOf } from './time-table';

/** The relation between the spans and the events that were built from them. */
export interface SpanEvents {
  /** The time of the trace's time 0, in nanoseconds. */
  readonly origin: number;
  /** True if the events have the recorded times and not the corrected ones. */
  readonly asRecorded: boolean;
  readonly spanOfEvent: Int32Array;
  readonly firstEvent: Int32Array;
  readonly lastEvent: Int32Array;
  readonly peerLane: Int32Array;
}

/** Analyzes at least one span without building events. Times are relative to the root's start. */
export function* analyzeSpans(spans: readonly Span[], options: LinkOptions = {}): Generator<void, Explanation> {
  return (yield* explainSpans(yield* linkSpans(spans, options))).explanation;
}

export function* explainSpans(linked: LinkedSpans, events?: SpanEvents): Generator<void, Explained> {
  const graph = yield* spanGraphOf(linked);
  const { spans, root, parent, role, flags, texts, service, name, start, end } = graph;
  const logs = yield* logsBySpan(linked);
  const path = yield* criticalPathOf(graph);
  const time = yield* timeTableOf(graph, path);
  const findings = yield* findingsOf(graph, (span) => spanError(spans[span]!, logs.get(span)));
  yield;
  const lane = linked.lanes.of;
  const origin = events?.origin ?? start[root]!;
  const shifts = linked.lanes.lanes.map((_, n) => (events?.asRecorded === true ? linked.clockOffset(n) : 0) - origin);
  const onAxis = (ns: number, span: number): number => (ns + shifts[lane[span]!]!) / 1000;
  /** Converts times to the axis. `spanOf` has the span of each time, unless they are indexed by span. */
  const allOnAxis = (times: Float64Array, spanOf?: Int32Array): Float64Array => {
    const converted = new Float64Array(times.length);
    for (let n = 0; n < times.length; n++) converted[n] = onAxis(times[n]!, spanOf === undefined ? n : spanOf[n]!);
    return converted;
  };
  const none = new Int32Array(events === undefined ? spans.length : 0).fill(-1);
  const { attributes } = spans[root]!;
  const explanation: Explanation = {
    summary: summaryOf(
      graph,
      findings.some(({ kind }) => kind === 'late'),
    ),
    root,
    status: textOf(attributes, 'http.response.status_code') ?? rpcStatus(attributes),
    ...sizeOf(graph),
    spans: {
      length: spans.length,
      texts,
      service,
      name,
      lane,
      peerLane: events?.peerLane ?? none,
      start: allOnAxis(start),
      end: allOnAxis(end),
      parent,
      role,
      flags,
      firstEvent: events?.firstEvent ?? none,
      lastEvent: events?.lastEvent ?? none,
    },
    spanOfEvent: events?.spanOfEvent ?? new Int32Array(0),
    path: {
      ...path,
      start: allOnAxis(path.start, path.span),
      end: allOnAxis(path.end, path.span),
    },
    time,
    findings,
  };
  return { explanation, detail };

  function detail(i: number): SpanDetail {
    const span = spans[i]!;
    const offset = linked.clockOffset(lane[i]!);
    return {
      id: span.id,
      name: span.name,
      error: errorText(span, logs.get(i)),
      attributes: span.attributes,
      logs: [...span.notes, ...(logs.get(i) ?? [])]
        .sort((a, b) => (a.at ?? span.start ?? 0) - (b.at ?? span.start ?? 0))
        .map((note) => ({
          us: note.at === undefined ? undefined : onAxis(note.at - offset, i),
          text: logText(note),
          fields: note.fields,
        })),
      process: span.process.attributes,
    };
  }
}

export function summaryOf(
  { spans, root, texts, service, name, start, end, flags }: SpanGraph,
  late: boolean,
): TraceSummary {
  return {
    trace: spans[root]!.trace,
    service: texts[service[root]!]!,
    name: texts[name[root]!]!,
    us: (end[root]! - start[root]!) / 1000,
    spans: spans.length,
    failed: (flags[root]! & SPAN_FLAG.failed) !== 0,
    late,
  };
}

function sizeOf({ root, service, start, end }: SpanGraph): Pick<Explanation, 'services' | 'extentUs'> {
  const services = new Set<number>();
  let last = root;
  for (let i = 0; i < end.length; i++) {
    if (i === 0 || service[i] !== service[i - 1]) services.add(service[i]!);
    if (end[i]! > end[last]!) last = i;
  }
  return { services: services.size, extentUs: (end[last]! - start[root]!) / 1000 };
}

function* logsBySpan({ logs, ids }: LinkedSpans): Generator<void, ReadonlyMap<number, readonly SpanNote[]>> {
  const bySpan = new Map<number, SpanNote[]>();
  for (const [n, log] of logs.entries()) {
    if (n % 10_000 === 0) yield;
    const span = log.trace === undefined || log.span === undefined ? -1 : ids.first(log.trace, log.span);
    if (span < 0) continue;
    if (bySpan.has(span)) bySpan.get(span)!.push(log);
    else bySpan.set(span, [log]);
  }
  return bySpan;
}
