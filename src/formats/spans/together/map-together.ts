/**
 * Draws several requests in one trace, with a lane for each request and for each store that they share. Each request
 * becomes one span, whose children are its calls to those stores, and the attempts inside which those ran.
 * The trace IDs alone determine the result.
 */
import { runToEnd } from '../../../base/job';
import { TOLERANCE_NS } from '../../../span-analysis/graph/span-graph';
import { clockDoubt } from '../../../span-analysis/overlaps/candidates';
import { conflictAmong } from '../../../span-analysis/overlaps/conflict';
import { isWholeHandler } from '../../../span-analysis/overlaps/sessions';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { factsOf, readFacts, withFacts } from '../../../spans/facts/read-facts';
import { isConnectionWait, isPoolWait } from '../../../spans/queues';
import { NO_LINKS, NO_NOTES, startMsOf } from '../../../spans/span';
import type { Span } from '../../../spans/span';
import { errorText, hasFailed } from '../../../spans/span-error';
import type { TraceBuilder } from '../../../trace/builder';
import { togetherReference } from '../../../trace/file-parts';
import { explainedOf } from '../../../trace/span-report/explained';
import type { Explained, SpanDetail } from '../../../trace/span-report/explained';
import type { Explanation, SpanTable } from '../../../trace/span-report/explanation';
import { operationText, spanLabel } from '../../../trace/span-report/operation';
import { CONFLICT_NOTES, POOL_NOTE } from '../../../trace/span-report/overlaps';
import type { BackgroundNote, Conflict } from '../../../trace/span-report/overlaps';
import { togetherTitle } from '../../../trace/span-report/together';
import type { DrawnRequest, Together } from '../../../trace/span-report/together';
import { KIND, labelOf, setOriginFacts } from '../../../trace/trace';
import type { Trace } from '../../../trace/trace';
import { mapSpans } from '../map';
import type { MapOptions } from '../map';
import { callLabelOf } from './call-labels';
import { outlineOf } from './outline';
import { overlapFacts } from './overlap-facts';
import { GAP_NS } from './placed-span';
import { processesOf, sharedCallsOf } from './shared-calls';
import type { SharedRequest } from './shared-calls';
import { togetherSteps } from './steps';
import { findingKind } from '../../../trace/span-report/finding-kinds';

interface TogetherOptions extends Pick<MapOptions, 'holes' | 'onHole'> {
  /** All traces of the recording. */
  readonly others: readonly ListedTrace[];
}

/** The ID of the span of each request. Unlike that of its root, it does not change when a late span arrives. */
const REQUEST_SPAN_ID = 'request';
const EMPTY_PATH: Explanation['path'] = {
  length: 0,
  span: new Int32Array(0),
  start: new Float64Array(0),
  end: new Float64Array(0),
  wait: new Uint8Array(0),
};

/** The first of `traces` is the one from which the reader has come. */
export function* mapTogether(
  traces: readonly ListedTrace[],
  builder: TraceBuilder,
  { others, ...options }: TogetherOptions,
): Generator<void, void> {
  const shared = yield* sharedCallsOf(traces);
  const spans = shared.flatMap(drawnSpansOf);
  const recorded = shared.flatMap(({ root, calls, attempts }) => [root, ...calls, ...attempts].map(({ span }) => span));
  yield* mapSpans(spans, builder, { ...options, explain: { others } });
  const { trace } = builder;
  const explained = explainedOf(trace)!;
  for (const [span, event] of explained.explanation.spans.firstEvent.entries())
    if (spans[span]!.parent !== undefined && isConnectionWait(spans[span]!))
      builder.relabel(event, 'waits for a connection');
  const table = withCallLabels(trace, explained.explanation, recorded, spans);
  const requests = shared.map((request) => drawnRequestOf(request, spans, table));
  // A critical path and findings belong to one request.
  const explanation: Explanation = {
    ...explained.explanation,
    summary: { ...traces[0]!.summary, spans: spans.length },
    spans: table,
    errors: explained.explanation.errors.map((error) => ({ ...error, message: firstLineOf(error.message) })),
    findings: [],
    path: EMPTY_PATH,
    time: [],
    concurrent: [],
    largeSpans: [],
    after: undefined,
    comparison: undefined,
  };
  const conflicting = conflictAmong(traces.map((each) => each.spans));
  const outline = outlineOf(explained.explanation.spans, requests, shared);
  const together: Together = {
    ...outline,
    reference: togetherReference(traces.map(({ summary }) => summary.trace)),
    requests,
    facts: yield* overlapFacts({ traces, requests, recorded, table }, conflicting?.span),
    steps: togetherSteps(trace, explanation, { ...outline, requests }, recorded),
    hosts: hostDoubtOf(shared),
    background: backgroundOf(conflicting?.conflict, explained.explanation),
  };
  builder.describe({ title: togetherTitle(together), show: { lanes: laneOrder(trace, requests) } });
  setOriginFacts(trace, {
    kind: 'spans',
    explained: {
      ...explained,
      explanation: { ...explanation, together },
      detail: (span) => recordedDetail(explained, span, recorded[span]!),
      overlaps: undefined,
      sharedTogether(copy) {
        const renamed = requests.map((request) => ({ ...request, name: spanLabel(copy.spans, request.span) }));
        const drawn = { traces, requests: renamed, recorded, table: copy.spans, isShared: true };
        const facts = runToEnd(overlapFacts(drawn, conflicting?.span));
        const steps = togetherSteps(trace, copy, { ...outline, requests: renamed }, recorded);
        return { ...together, requests: renamed, facts, steps };
      },
    },
  });
}

function drawnSpansOf({ listed: { summary }, root, calls, attempts }: SharedRequest, index: number): Span[] {
  const common = {
    trace: summary.trace,
    origin: root.span.origin,
    process: { service: `request ${index + 1}`, attributes: {} },
    links: NO_LINKS,
    follows: undefined,
  };
  const start = Math.min(root.start ?? Infinity, (calls[0]?.start ?? Infinity) - GAP_NS);
  // The consumer of a message may call a store long after the request has ended.
  const ownEnds = calls.flatMap(({ end }) => (end !== undefined && end < root.end! + TOLERANCE_NS ? end + GAP_NS : []));
  const request: Span = {
    ...common,
    id: REQUEST_SPAN_ID,
    kind: 'server',
    name: operationText(summary),
    start: Number.isFinite(start) ? start : undefined,
    end: isWholeHandler(root.span)
      ? ownEnds.reduce<number | undefined>((a, b) => Math.max(a!, b), root.end)
      : undefined,
    attributes: {},
    notes: NO_NOTES,
    failed: summary.failed,
    message: summary.failed ? firstLineOf(errorText(root.span)) : undefined,
  };
  return [
    request,
    ...calls.map(({ span, start: callStart, end, lane }) =>
      drawnCopyOf(span, {
        ...common,
        parent: REQUEST_SPAN_ID,
        // A wait sends no message.
        kind: lane !== undefined || isPoolWait(span) ? 'client' : 'internal',
        peer: lane,
        start: callStart,
        end,
        notes: span.notes.map((note) => ({ ...note, at: note.at && note.at + callStart - span.start! })),
      }),
    ),
    ...attempts.map(({ span, name, start: attemptStart, end }): Span => ({
      ...common,
      id: span.id,
      parent: REQUEST_SPAN_ID,
      kind: 'internal',
      name,
      start: attemptStart,
      end,
      attributes: {},
      notes: NO_NOTES,
      failed: hasFailed(span),
      message: firstLineOf(errorText(span)),
    })),
  ];
}

/** The copy keeps a statement that only another span recorded. Its times differ, so it has no time of its own events. */
function drawnCopyOf(span: Span, changes: Partial<Span>): Span {
  const copy = { ...span, ...changes };
  const { db } = factsOf(span);
  return withFacts(copy, { ...readFacts(copy), db: db && { ...db, acquiredAt: undefined, transactionEnds: [] } });
}

function drawnRequestOf(
  { listed: { summary } }: SharedRequest,
  spans: readonly Span[],
  table: SpanTable,
): DrawnRequest {
  const { trace, service, us, failed } = summary;
  const span = spans.findIndex((each) => each.trace === trace);
  const laneName = spans[span]!.process.service;
  return { trace, span, lane: table.lane[span]!, laneName, service, name: operationText(summary), us, failed };
}

/** Gives each call its own name and label. The analysis gives one name to a series of calls with different keys. */
function withCallLabels(
  trace: Trace,
  explanation: Explanation,
  recorded: readonly Span[],
  drawn: readonly Span[],
): SpanTable {
  const { spans: table, spanOfEvent } = explanation;
  /** The event whose label names each call: its request, or else its start. */
  const named = new Map<number, number>();
  for (const [event, span] of spanOfEvent.entries()) {
    const isRequest = trace.kind[event] === KIND.send && trace.node[event] === table.lane[span];
    if (drawn[span]?.parent !== undefined && (isRequest || !named.has(span))) named.set(span, event);
  }
  const [texts, labels, name] = [[...table.texts], [...table.labels], table.name.slice()];
  for (const [call, event] of named) {
    name[call] = texts.push(labelOf(trace, event)) - 1;
    labels.push(callLabelOf(recorded[call]!) ?? table.labels[table.name[call]!]!);
  }
  return { ...table, texts, labels, name };
}

/** As in the book's figures, the stores are between the first request and the others. */
function laneOrder({ header: { nodes } }: Trace, requests: readonly DrawnRequest[]): string[] {
  const [first, ...others] = requests.map(({ lane }) => lane);
  const stores = [...nodes.keys()].filter((lane) => lane !== first && !others.includes(lane));
  return [first!, ...stores, ...others].map((lane) => nodes[lane]!.id);
}

function hostDoubtOf(requests: readonly SharedRequest[]): Together['hosts'] {
  const callers = requests.map(({ calls }) => processesOf(calls.map(({ span }) => span)));
  const doubts = callers.flatMap((own, n) =>
    callers.slice(n + 1).flatMap((others) => own.flatMap((a) => others.map((b) => clockDoubt(a, b)))),
  );
  return (['different-hosts', 'unknown-hosts'] as const).find((doubt) => doubts.includes(doubt));
}

function backgroundOf(conflict: Conflict | undefined, { findings }: Explanation): BackgroundNote | undefined {
  if (conflict !== undefined) return CONFLICT_NOTES[conflict];
  return findings.some((finding) => findingKind(finding).waitsForPool) ? POOL_NOTE : undefined;
}

/** The further lines of a database's error would fill the diagram. The details of the span have them. */
function firstLineOf(message: string | undefined): string | undefined {
  return message?.trimStart().split('\n', 1)[0];
}

function recordedDetail({ detail }: Explained, index: number, span: Span): SpanDetail {
  const { id, name, attributes, process } = span;
  return {
    ...detail(index),
    id,
    name,
    error: errorText(span),
    attributes,
    process: process.attributes,
    startMs: startMsOf(span),
  };
}
