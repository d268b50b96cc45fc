/**
 * Builds the counted trace of several requests. It has a lane for each request, and one for each store that they share.
 * Each request is one span, whose children are its calls to those stores and the attempts inside which those calls ran.
 *
 *     ## At the second send from `"request 1"` to `"postgresql"` (in trace “4bf92f” with 7a01c3)
 */
import { runToEnd } from '../../base/job';
import { memoize } from '../../base/structures/memoize';
import { mapSpans } from '../../formats/spans/map';
import { inStartOrder } from '../../span-analysis/follow/identifier-index';
import { TOLERANCE_NS, spanGraphOf } from '../../span-analysis/graph/span-graph';
import type { SpanGraph } from '../../span-analysis/graph/span-graph';
import { isWholeHandler } from '../../span-analysis/overlaps/sessions';
import type { ListedTrace } from '../../span-analysis/trace-list';
import { factsOf, readFacts, withFacts } from '../../spans/facts/read-facts';
import { linkSpans } from '../../spans/link-spans';
import { isConnectionWait, isPoolWait } from '../../spans/queues';
import { NO_LINKS, NO_NOTES } from '../../spans/span';
import type { Span } from '../../spans/span';
import { createTraceBuilder } from '../../trace/builder';
import { explainedOf } from '../../trace/span-report/explained';
import type { CountedTrace } from '../../trace/span-report/explained';
import { operationText } from '../../trace/span-report/operation';
import { requestName } from '../../trace/span-report/together';
import type { Trace } from '../../trace/trace';
import { GAP_NS, attemptsAround, placed, sharedCallsOf } from './shared-calls';
import type { SharedCall } from './shared-calls';

const REQUEST_SPAN_ID = 'request';

export function requestLaneTraceOf(requests: readonly ListedTrace[]): () => readonly CountedTrace[] {
  const build = memoize<void, Trace>(() => buildTrace(inStartOrder(requests)));
  return () => [{ traceIds: requests.map(({ summary }) => summary.trace), isWholeFile: false, build: () => build() }];
}

function buildTrace(requests: readonly ListedTrace[]): Trace {
  const graphs = requests.map(({ spans }) => runToEnd(spanGraphOf(runToEnd(linkSpans(spans, {})))));
  const calls = sharedCallsOf(graphs);
  const spans = requests.flatMap((request, n) => spansOnLane(requestName(n + 1), request, graphs[n]!, calls[n]!));
  const builder = createTraceBuilder({ title: '', source: 'otlp' });
  runToEnd(mapSpans(spans, builder, { explain: { others: [] } }));
  for (const [span, event] of explainedOf(builder.trace)!.explanation.spans.firstEvent.entries())
    if (spans[span]!.parent !== undefined && isConnectionWait(spans[span]!))
      builder.relabel(event, 'waits for a connection');
  return builder.trace;
}

function spansOnLane(lane: string, { summary }: ListedTrace, graph: SpanGraph, calls: readonly SharedCall[]): Span[] {
  const [rootSpan, root] = [graph.spans[graph.root]!, placed(graph, graph.root)];
  const common = {
    trace: summary.trace,
    origin: rootSpan.origin,
    process: { service: lane, attributes: {} },
    links: NO_LINKS,
    follows: undefined,
  };
  const blank = { ...common, attributes: {}, notes: NO_NOTES };
  const start = Math.min(root.start ?? Infinity, (calls[0]?.start ?? Infinity) - GAP_NS);
  // The consumer of a message may call a store long after the request has ended.
  const ownEnds = calls.flatMap(({ end }) => (end !== undefined && end < root.end! + TOLERANCE_NS ? end + GAP_NS : []));
  const request: Span = {
    ...blank,
    id: REQUEST_SPAN_ID,
    kind: 'server',
    name: operationText(summary),
    start: Number.isFinite(start) ? start : undefined,
    end: isWholeHandler(rootSpan) ? ownEnds.reduce<number | undefined>((a, b) => Math.max(a!, b), root.end) : undefined,
    failed: summary.failed,
  };
  const copyOf = ({ index, store, ...times }: SharedCall): Span => {
    const span = graph.spans[index]!;
    const copy: Span = {
      ...span,
      ...common,
      ...times,
      parent: REQUEST_SPAN_ID,
      kind: store !== undefined || isPoolWait(span) ? 'client' : 'internal',
      peer: store,
      notes: span.notes.map((note) => ({ ...note, at: note.at && note.at + times.start - span.start! })),
    };
    const { db } = factsOf(span);
    return withFacts(copy, { ...readFacts(copy), db: db && { ...db, acquiredAt: undefined, transactionEnds: [] } });
  };
  const attempts = attemptsAround(graph, calls).map((attempt): Span => ({
    ...blank,
    ...attempt,
    parent: REQUEST_SPAN_ID,
    kind: 'internal',
  }));
  return [request, ...calls.map(copyOf), ...attempts];
}
