/** Finds the exception events and error logs that no other finding quotes. Such a record fails no request. */
import { SLICE } from '../../base/job';
import { addTo } from '../../base/structures/collections';
import { factsOf } from '../../spans/facts/read-facts';
import { errorOfNote, finalException, isErrorNote } from '../../spans/error-notes';
import { CANCELLATION_TYPE, TIMEOUT } from '../../spans/error-patterns';
import type { Span, SpanNote } from '../../spans/span';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { FailureFinding, Finding, SpanError } from '../../trace/span-report/explanation';
import { TOLERANCE_NS, hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { reasonOf } from './causes';
import { messagePattern } from './message-pattern';
import { SPAN_LIMITS } from '../../trace/span-report/limits';

export interface ErrorSources {
  /** The failed descendant that made each span fail, or -1. */
  readonly cause: Int32Array;
  errorOf(span: number): SpanError;
  /** The log records of each span that has any. */
  readonly logs: ReadonlyMap<number, readonly SpanNote[]>;
}

export interface RecordedErrors {
  /** The span of `error` is first. */
  readonly spans: readonly number[];
  readonly error: SpanError;
  readonly count: number;
  /** True if the messages differ in their arguments. */
  readonly isExample: boolean;
  readonly leads: boolean;
  readonly isHandledCancellation: boolean;
}

interface ErrorRecord {
  readonly span: number;
  readonly error: SpanError;
  /** Nanoseconds, corrected for clock skew. */
  readonly at: number;
  readonly isLog: boolean;
  /** True for the exception with which its span failed. */
  readonly isFinal: boolean;
}

/** More texts that differ only in their arguments share a line. */
const MAX_VARIANTS = 3;
/** A shorter message may be part of another one by chance. */
const MIN_CONTAINED_CHARS = 8;

/** Without such a record, a trace has no recorded error. */
export function hasErrorRecord(spans: readonly Span[], logs: readonly SpanNote[]): boolean {
  return logs.some(isErrorNote) || spans.some(({ notes, errorRecords }) => errorRecords ?? notes.some(isErrorNote));
}

/** `findings` are all the others. It also sets the flag `recordedError` in the graph. */
export function* recordedErrorsOf(
  graph: SpanGraph,
  sources: ErrorSources,
  findings: readonly Finding[],
): Generator<void, RecordedErrors[]> {
  const all = yield* recordsOf(graph, sources);
  if (all.length === 0) return [];
  const isQuoted = createQuotationTest(graph, findings, sources);
  const propagatedFrom = propagationTimes(graph, sources, findings);
  const isTold = ({ span, at, error, isFinal }: ErrorRecord): boolean =>
    at >= propagatedFrom[span]! ||
    isQuoted(error) ||
    (isFinal && (isHarmless(graph, sources, span) || isQuoted(sources.errorOf(span))));
  const records = all.filter((record) => !isTold(record));
  for (const { span } of records) graph.flags[span]! |= SPAN_FLAG.recordedError;
  yield;
  const lead = leadingRecord(graph, records, findings);
  return groupsOf(records).map((group) => {
    const example = lead !== undefined && group.includes(lead) ? lead : group[0]!;
    const logCount = group.filter(({ isLog }) => isLog).length;
    return {
      spans: [...new Set([example, ...group].map(({ span }) => span))],
      error: example.error,
      // A program may both log and record one error.
      count: Math.max(logCount, group.length - logCount),
      isExample: group.some(({ error }) => textOf(error) !== textOf(example.error)),
      leads: example === lead,
      isHandledCancellation: group.every((record) => isHandledCancellation(graph, record)),
    };
  });
}

/** Returns the records in time order. */
function* recordsOf(graph: SpanGraph, { logs }: ErrorSources): Generator<void, ErrorRecord[]> {
  const { spans, start, end } = graph;
  const records: ErrorRecord[] = [];
  const add = (span: number, notes: readonly SpanNote[], isLog: boolean): void => {
    if (notes.length === 0) return;
    const final = hasFlag(graph, span, SPAN_FLAG.failed)
      ? finalException(spans[span]!, factsOf(spans[span]!).result.errorType, notes)
      : undefined;
    for (const note of notes) {
      if (!isErrorNote(note)) continue;
      const at = start[span]! + (note.at ?? NaN) - (spans[span]!.start ?? NaN);
      const error = errorOfNote(note);
      records.push({ span, error, at: Number.isNaN(at) ? end[span]! : at, isLog, isFinal: note === final });
    }
  };
  for (let n = 0; n < graph.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const span = graph.sequence[n]!;
    add(span, spans[span]!.notes, false);
  }
  if (logs.size > 0) for (const span of graph.sequence) add(span, logs.get(span) ?? [], true);
  return records.sort((a, b) => a.at - b.at || textOf(a.error).localeCompare(textOf(b.error), 'en'));
}

/** A program cancels a task that it no longer needs, such as a poll. A time limit or an error log is not routine. */
function isHandledCancellation(graph: SpanGraph, { span, error, isLog }: ErrorRecord): boolean {
  if (isLog || hasFlag(graph, span, SPAN_FLAG.failed) || hasFlag(graph, graph.root, SPAN_FLAG.failed)) return false;
  const { type = '', message = '', detail = '' } = error;
  return (CANCELLATION_TYPE.test(type) || message === 'context canceled') && !TIMEOUT.test(`${message} ${detail}`);
}

function textOf({ type, message }: SpanError): string {
  return message ?? type ?? '';
}

function createQuotationTest(
  { limits }: SpanGraph,
  findings: readonly Finding[],
  { errorOf }: ErrorSources,
): (error: SpanError) => boolean {
  const errors = findings.flatMap((finding) => {
    if (finding.kind === 'retry') return finding.spans.map(errorOf);
    if (finding.kind !== 'failure') return [];
    return [finding, ...finding.spans.map(errorOf), ...(finding.outerError ? [finding.outerError.error] : [])];
  });
  const quoted = new Set(errors.flatMap((error) => [textOf(error), error.detail ?? textOf(error)]));
  const allReasons = [...new Set(errors.flatMap((error) => reasonOf(error) ?? []))];
  const reasons = allReasons.slice(0, SPAN_LIMITS.quotations);
  const contains = (outer: string, inner: string): boolean =>
    inner.length >= MIN_CONTAINED_CHARS && outer.includes(inner);
  return (error) => {
    const text = textOf(error);
    if (quoted.has(text) || reasons.some((reason) => contains(text, reason) || contains(reason, text))) return true;
    if (allReasons.length > reasons.length) limits.add('quotations');
    return false;
  };
}

/** Returns for each span the time from which its records only repeat a failure that propagated through it. */
function propagationTimes(graph: SpanGraph, sources: ErrorSources, findings: readonly Finding[]): Float64Array {
  const { order, parent, role, start } = graph;
  const { cause, errorOf } = sources;
  const from = new Float64Array(order.length).fill(Infinity);
  /** For each failed span whose failure has a reason or is harmless: the start of the span in which it began. */
  const beganAt = new Float64Array(order.length).fill(Infinity);
  const failures = findings.filter((finding) => finding.kind === 'failure');
  const lead = failures.find((finding) => finding.leads === true && hasReason(finding));
  for (const span of lead === undefined ? [] : failures.flatMap(({ callers, spans }) => (callers ? spans : [])))
    beganAt[span] = from[span] = start[lead!.spans[0]!]!;
  for (const span of order.filter((each) => hasFlag(graph, each, SPAN_FLAG.failed)).reverse()) {
    const inner = cause[span]!;
    for (let at = inner; at >= 0 && at !== span; at = parent[at]!)
      from[parent[at]!] = Math.min(from[parent[at]!]!, beganAt[inner]!);
    const isTold = isHarmless(graph, sources, span) || reasonOf(errorOf(span)) !== undefined;
    beganAt[span] = Math.min(from[span]!, isTold ? start[span]! : Infinity);
  }
  // An error handler of a framework has a span of its own.
  for (const span of order) {
    const isInner = role[span] === SPAN_ROLE.internal && !hasFlag(graph, span, SPAN_FLAG.failed);
    if (isInner && start[span]! >= from[parent[span]!]!) from[span] = from[parent[span]!]!;
  }
  return from;
}

/** No finding reports a miss, or work that was cancelled because its caller had given up. */
function isHarmless(graph: SpanGraph, { cause }: ErrorSources, failed: number): boolean {
  return cause[failed]! < 0 && !hasFlag(graph, failed, SPAN_FLAG.failureOrigin);
}

function hasReason(finding: FailureFinding): boolean {
  const { type, detail, status, timedOut, outerError } = finding;
  const hasType = type !== undefined && type !== status && !/^\d+$/.test(type);
  return timedOut || hasType || (reasonOf(finding) ?? detail ?? outerError) !== undefined;
}

/** If a failed request has no reason, returns the last record inside its failure, or else the first one of a caller. */
function leadingRecord(
  graph: SpanGraph,
  records: readonly ErrorRecord[],
  findings: readonly Finding[],
): ErrorRecord | undefined {
  const { order, parent, role, end, root, spans } = graph;
  const failure = findings.find((each): each is FailureFinding => each.kind === 'failure' && each.leads === true);
  if (failure === undefined || hasReason(failure)) return undefined;
  const origin = failure.spans.reduce((last, span) => (end[span]! > end[last]! ? span : last));
  const isInside = new Uint8Array(order.length);
  for (const span of order) {
    const hasHandled =
      role[span] === SPAN_ROLE.server &&
      hasFlag(graph, span, SPAN_FLAG.succeeded) &&
      factsOf(spans[span]!).result.hasStatus;
    const isAwaited = role[span] !== SPAN_ROLE.consumer && !hasHandled;
    isInside[span] = Number(span === origin || (isInside[parent[span]!] === 1 && isAwaited));
  }
  const callers = new Set<number>();
  for (let at = parent[origin]!; at >= 0; at = parent[at]!) callers.add(at);
  const inTime = records.filter(({ at, error }) => at <= end[root]! + TOLERANCE_NS && !repeatsStatus(error));
  return (
    inTime.findLast(({ span }) => isInside[span] === 1) ??
    inTime.find(({ span, at }) => callers.has(span) && at >= end[origin]! - TOLERANCE_NS)
  );
}

/** An HTTP client throws “Request failed with status code 500”, which is no reason for that status. */
function repeatsStatus(error: SpanError): boolean {
  return /\b[45]\d\d\b/.test(error.message ?? '') && reasonOf(error) === undefined;
}

function groupsOf(records: readonly ErrorRecord[]): ErrorRecord[][] {
  const byText = new Map<string, ErrorRecord[]>();
  for (const record of records) addTo(byText, textOf(record.error), record);
  const byPattern = new Map<string, ErrorRecord[][]>();
  for (const [text, equal] of byText) addTo(byPattern, messagePattern(text), equal);
  return [...byPattern.values()].flatMap((variants) => (variants.length > MAX_VARIANTS ? [variants.flat()] : variants));
}
