/** An explanation in the JSON format of `faultline explain`. */
import { isoText } from '../base/wording/clock-time';
import { WAITS } from '../trace/span-report/explanation';
import type {
  ConcurrentRow,
  Explanation,
  Finding,
  SpanError,
  TimeRow,
  TraceStatus,
  TraceSummary,
  Write,
} from '../trace/span-report/explanation';
import { verdictOf } from '../trace/span-report/finding-kinds';
import { findingText, holesOf } from '../trace/span-report/text';
import { unfinishedSpans } from '../trace/span-report/unfinished';
import type { Span } from '../spans/span';
import { groupByProblem, listedProblem } from './lists/problem-groups';
import type { ProblemGroup } from './lists/problem-groups';
import { recordedPlacesOf } from './lists/problem-sites';
import { problemText } from './lists/problem-text';
import { messageJson, repeatJson } from './messages/json';

/** The values of `status` are an interface, so a more specific status has the value of the general one. */
const JSON_STATUSES: { readonly [S in TraceStatus]?: TraceStatus } = {
  'written-twice': 'twice',
  'sent-twice': 'twice',
  'maybe-written-twice': 'twice',
  exhausted: 'errors',
  'ran-twice': 'retried',
  'one-write': 'retried',
};

/** `explanation` must have times relative to the root's start. `traces` are all traces of the file. */
export function explanationJson(explanation: Explanation, spans: readonly Span[], traces: readonly TraceSummary[]) {
  const { summary, findings, messages, time, path, concurrent, after, missingSpans, comparison } = explanation;
  const unfinished = unfinishedSpans(explanation).map((span) => spans[span]!.id);
  const incomplete = holesOf(explanation);
  const whole = explanation.focus?.whole ?? explanation;
  return {
    ...summaryJson(summary),
    ...(incomplete.length > 0 && { incomplete }),
    missingSpans,
    clockShifts: whole.clockShifts?.map(({ lane, aheadUs }) => ({
      lane: whole.spans.laneNames[lane],
      aheadMs: toMs(aheadUs),
    })),
    batches: whole.batches?.map((batch) => ({ ...batch, span: spans[batch.span]!.id })),
    ...(unfinished.length > 0 && { unfinished }),
    findings: findings.map((finding) => ({
      kind: finding.kind,
      service: finding.service,
      name: finding.name,
      within: finding.within,
      count: finding.spans.length,
      ms: toMs(finding.us),
      spans: finding.spans.map((span) => spans[span]!.id),
      ...fieldsOfKind(finding, spans),
      ...operationsJson(finding),
      queueMessage: finding.queued && repeatJson(finding.queued, spans),
      text: findingText(finding),
    })),
    ...(messages.length > 0 && { messages: messages.map((message) => messageJson(message, spans)) }),
    time: time.map(rowJson),
    // Both ends are rounded before the subtraction, so that the segments have no gaps.
    path: Array.from(path.span, (span, n) => ({
      span: spans[span]!.id,
      startMs: toMs(path.start[n]!),
      ms: toMs(Math.round(path.end[n]!) - Math.round(path.start[n]!)),
      wait: WAITS[path.wait[n]!],
    })),
    concurrent: concurrentJson(concurrent, spans),
    after: after && {
      untilMs: toMs(after.untilUs),
      time: after.time.map(rowJson),
      concurrent: concurrentJson(after.concurrent, spans),
    },
    ...(comparison && {
      against: {
        trace: comparison.other.trace,
        ms: toMs(comparison.other.us),
        medianOf: comparison.medianOf,
        time: comparison.time.map(({ service, name, within, us, otherUs }) => ({
          service,
          name,
          within,
          ms: toMs(us),
          otherMs: toMs(otherUs),
        })),
        calls: comparison.calls,
        findings: comparison.findings,
      },
    }),
    problems: groupByProblem(traces).map(problemJson),
    traces: traces.map(summaryJson),
  };
}

function summaryJson(summary: TraceSummary) {
  const { trace, service, name, startMs, us, spans, failed, status, rootMissing = false, analysisError } = summary;
  return {
    trace,
    service,
    name,
    start: startMs === undefined ? undefined : isoText(startMs),
    ms: toMs(us),
    spans,
    failed,
    status: status && (JSON_STATUSES[status] ?? status),
    rootMissing,
    analysisError,
  };
}

function problemJson(group: ProblemGroup) {
  const { problem, routes, traces, count, okSince } = group;
  const { service, name } = problem;
  const text = problemText(listedProblem(group));
  const places = recordedPlacesOf(group).map(({ path, line }) => ({ path, line }));
  return { service, name, count, routes, traces: traces.map(({ trace }) => trace), text, okSince, places };
}

function operationsJson({ operations = [] }: Finding) {
  if (operations.length === 0) return {};
  return {
    operations: operations.map(({ name, executions, verdict }) => ({ name, count: executions.length, verdict })),
  };
}

function rowJson({ service, name, within, callee, transitTo, us, wait }: TimeRow) {
  return { service, name, within, callee: callee ?? (transitTo || undefined), ms: toMs(us), wait };
}

function concurrentJson(rows: readonly ConcurrentRow[], spans: readonly Span[]) {
  if (rows.length === 0) return undefined;
  return rows.map((row) => ({
    ...rowJson(row),
    cancelled: row.isCancelled,
    spans: row.spans.map((span) => spans[span]!.id),
  }));
}

/** Returns the additional fields of a finding. Those without a value are omitted by `JSON.stringify`. */
function fieldsOfKind(finding: Finding, spans: readonly Span[]): object {
  const errorJson = ({ type, message, detail, status }: SpanError): object => ({ type, message, detail, status });
  const writeJson = (write: Write | undefined): object | undefined =>
    write && { name: write.name, spans: write.spans.map((span) => spans[span]!.id), unknown: write.doubt };
  switch (finding.kind) {
    case 'failure': {
      const { fatal, cancellation } = finding;
      const cancelledAfter = cancellation && { responses: cancellation.responses, calls: cancellation.calls };
      return { ...errorJson(finding), fatal, ...(cancelledAfter && { cancelledAfter }) };
    }
    case 'late':
      return {
        twice: finding.twice,
        ...(verdictOf(finding) === 'written-twice' && { writtenTwice: true }),
        write: writeJson(finding.write),
      };
    case 'duplicate':
      return {
        twice: true,
        ...(verdictOf(finding) === 'written-twice' && { writtenTwice: true }),
        messageId: finding.queued?.id,
        write: writeJson(finding.write),
      };
    case 'write':
      return { write: writeJson(finding) };
    case 'retry': {
      const nested = finding.nested.map(({ service, name, spans: all }) => ({ service, name, count: all.length }));
      const oneWrite = finding.single?.isComplete === true ? writeJson(finding.single.write) : undefined;
      const attempts = finding.attempts.map(({ peer, result, error }) => ({ peer, result, ...errorJson(error) }));
      const { ok, error } = finding;
      return {
        ok,
        successAssumed: finding.isSuccessAssumed,
        oneWrite,
        ...errorJson(error),
        attempts,
        nested: nested.length > 0 ? nested : undefined,
      };
    }
    case 'recorded':
      return { ...errorJson(finding), records: finding.count };
    case 'repeated':
      return { atOnce: finding.atOnce };
    case 'pool':
      return {};
  }
}

export function toMs(us: number): number {
  return Math.round(us) / 1000;
}
