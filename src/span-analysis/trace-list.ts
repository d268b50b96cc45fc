/** Lists of traces: their summaries, their order, and the comparison of a trace with another one. */
import type { Explanation, TimeComparison, TraceSummary } from '../trace/span-report/explanation';
import { NOT_ANALYZED } from '../trace/span-report/text';
import { runToEnd } from '../base/job';
import { addTo } from '../base/structures/collections';
import { truncatedLine } from '../base/wording/text';
import type { LinkOptions } from '../spans/link-spans';
import { requestIdentityOf } from '../spans/request-identity';
import { startMsOf } from '../spans/span';
import type { Log, Span } from '../spans/span';
import { rootOf } from '../spans/trace-groups';
import { analyzeSpans, summarizeSpans } from './analyze';
import { createRequestSummarizer } from './batches/request-summaries';
import { createTraceSplitter } from './batches/trace-splitter';
import { compareTimes, comparedTraceOf } from './lists/trace-comparison';
import type { ComparedTrace } from './lists/trace-comparison';
import { withSlowProblems } from './lists/slow-requests';
import { worstFirst } from './lists/worst-first';
import { uneventfulSummary } from './uneventful';

export interface ListedTrace {
  readonly summary: TraceSummary;
  readonly spans: readonly Span[];
  readonly logs?: readonly Log[];
  /** The result of `analyzeSpans`, if the summary was taken from it. */
  readonly analysis?: Explanation | undefined;
}

/** Minimum number of similar traces for the automatic comparison. */
export const MIN_SIMILAR = 5;
const ABNORMAL: ReadonlySet<TraceSummary['status']> = new Set([
  'written-twice',
  'sent-twice',
  'maybe-written-twice',
  'ran-twice',
  'lost',
  'late',
  'twice',
  'exhausted',
  'retried',
  'one-write',
] as const);
/** A comparison analyzes at most this many traces, and fewer if they have more than this many spans. */
const MAX_COMPARED_TRACES = 201;
const MAX_COMPARED_SPANS = 20_000;
const SLICE = 2000;
const MIN_SLICED_SPANS = 200;
const MAX_REASON_CHARS = 200;

/** Summarizes at least one span. An exception becomes the problem of this trace, so that a list keeps the others. */
export function* summarizeTrace(
  spans: readonly Span[],
  options: LinkOptions = {},
  summarize = summarizeSpans,
): Generator<void, TraceSummary> {
  const root = rootOf(spans)!;
  try {
    const summary = uneventfulSummary(spans, root, options.logs ?? []) ?? (yield* summarize(spans, options));
    return Object.assign(summary, { request: requestIdentityOf(root, summary.name) });
  } catch (error) {
    return unanalyzedSummary(spans, root, truncatedLine(String(error), MAX_REASON_CHARS));
  }
}

/** Calls no analysis, because any part of it may have thrown. */
function unanalyzedSummary(spans: readonly Span[], root: Span, analysisError: string): TraceSummary {
  const { trace, process, start = 0, end = start, failed } = root;
  const named = { service: process.service, name: truncatedLine(root.name, MAX_REASON_CHARS) };
  const key = JSON.stringify([NOT_ANALYZED, named.service, analysisError]);
  return {
    ...named,
    trace,
    startMs: startMsOf(root),
    us: Math.max(0, end - start) / 1000,
    spans: spans.length,
    failed,
    lacksSuccess: !failed,
    late: false,
    analysisError,
    problem: {
      ...named,
      key,
      kind: NOT_ANALYZED,
      category: 'other',
      error: { type: undefined, message: analysisError },
    },
  };
}

/** Summarizes traces and returns them worst first. */
export function* listTraces(
  traces: readonly (readonly Span[])[],
  allLogs: readonly Log[] = [],
): Generator<void, ListedTrace[]> {
  const logsByTrace = new Map<string | undefined, Log[]>();
  for (const log of allLogs) addTo(logsByTrace, log.trace, log);
  const listed: ListedTrace[] = [];
  let work = 0;
  const [split, summarizeRequest] = [createTraceSplitter(logsByTrace), createRequestSummarizer(summarizeTrace)];
  for (const spans of traces) {
    const records = split(spans);
    const logs = allLogs.length === 0 ? [] : records.flatMap((each) => each.logs);
    const job = summarizeRequest(records);
    // Each pause passes through all callers, and a small trace needs none.
    listed.push({ summary: spans.length < MIN_SLICED_SPANS ? runToEnd(job) : yield* job, spans, logs });
    if ((work += spans.length) < SLICE) continue;
    work = 0;
    yield;
  }
  return (yield* withSlowProblems(listed)).sort((a, b) => worstFirst(a.summary, b.summary));
}

/** Lists the only trace of a recording. A report needs its whole analysis, so the summary is not computed separately. */
export function* listOnlyTrace(spans: readonly Span[], allLogs: readonly Log[]): Generator<void, ListedTrace[]> {
  const logs = allLogs.filter(({ trace }) => trace === spans[0]!.trace);
  let analysis: Explanation | undefined;
  const summary = yield* summarizeTrace(spans, { logs }, function* () {
    analysis = yield* analyzeSpans(spans, { logs });
    return { ...analysis.summary };
  });
  return [{ summary, spans, logs, analysis }];
}

/** Returns the other traces with the same root service and name that succeeded, fastest first. */
export function similarTraces(to: TraceSummary, traces: readonly ListedTrace[]): ListedTrace[] {
  return traces.filter(({ summary }) => isSimilar(summary, to)).sort((a, b) => a.summary.us - b.summary.us);
}

/** A request that lost a response or needed a retry is no baseline, even if its root span succeeded. */
export function isSimilar(other: TraceSummary, to: TraceSummary): boolean {
  const { trace, service, name, failed, lacksSuccess, status } = other;
  const hasSucceeded = !failed && lacksSuccess !== true && !ABNORMAL.has(status);
  return hasSucceeded && trace !== to.trace && service === to.service && name === to.name;
}

/** Returns the traces for a comparison: all of them, or an odd number that is evenly spread over their order. */
function comparedSample(sorted: readonly ListedTrace[]): readonly ListedTrace[] {
  const spanCount = sorted.reduce((sum, trace) => sum + trace.spans.length, 0);
  const affordable = Math.floor((sorted.length * MAX_COMPARED_SPANS) / spanCount);
  const length = Math.min(MAX_COMPARED_TRACES, Math.max(MIN_SIMILAR, affordable)) | 1;
  if (length >= sorted.length) return sorted;
  return Array.from({ length }, (_, n) => sorted[Math.floor(((n + 0.5) * sorted.length) / length)]!);
}

/** Compares a trace with the median of its similar traces, if there are enough of them. A failure ends a request early, so its times say nothing. */
export function* compareWithTypical(
  explanation: Explanation,
  traces: readonly ListedTrace[],
  options?: LinkOptions,
): Generator<void, TimeComparison | undefined> {
  const similar = explanation.summary.failed ? [] : similarTraces(explanation.summary, traces);
  return similar.length < MIN_SIMILAR ? undefined : yield* compareWithTraces(explanation, similar, options);
}

/** Compares a trace with at least one other. They are sorted by duration. */
export function* compareWithTraces(
  explanation: Explanation,
  sorted: readonly ListedTrace[],
  options?: LinkOptions,
): Generator<void, TimeComparison> {
  const others: ComparedTrace[] = [];
  for (const { spans, logs } of comparedSample(sorted))
    others.push(comparedTraceOf(yield* analyzeSpans(spans, { ...options, ...(logs && { logs }) })));
  return compareTimes(explanation, ...others);
}
