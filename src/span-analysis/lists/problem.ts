/** The problem of a trace: the cause of its first finding, with a key that all traces with that cause share. */
import { memoize } from '../../base/structures/memoize';
import type { RecordedFrames } from '../../trace/source-location';
import type { SpanDetail } from '../../trace/span-report/explained';
import { SPAN_ROLE } from '../../trace/span-report/explanation';
import type { Explanation, Finding, SpanError, TraceProblem } from '../../trace/span-report/explanation';
import {
  TRACE_STATUSES,
  findingKind,
  isProblem,
  presentationOf,
  verdictOf,
} from '../../trace/span-report/finding-kinds';
import { generalLabel, operationName } from '../../trace/span-report/operation';
import { truncateMiddle } from '../../trace/span-report/short-reason';
import { findingFrames, stacksOf } from '../../trace/span-report/span-source';
import { hasOnlyStatus } from '../../trace/span-report/text';
import { isRefusal, isRefused } from './client-errors';
import { errorPattern, hasMessage, typeName } from './error-pattern';
import { ANY_PROBLEM } from './problem-keys';
import { throwKeysOf } from './throw-keys';

interface SpanReader {
  readonly errorOf: (span: number) => SpanError;
  readonly detail: (span: number) => SpanDetail;
  readonly sharedOccurrenceOf?: (finding: Finding) => TraceProblem['shared'];
}

const MAX_MESSAGE_CHARS = 2_000;
const MAX_FURTHER_FINDINGS = 20;
const MAX_ANCESTORS = 30;

/** Adds the problem or the client error to the summary, if the trace has one. */
export function withProblem(explanation: Explanation, reader: SpanReader): Explanation {
  const { summary, findings } = explanation;
  const wasRefused = isRefused(explanation);
  if (!wasRefused && !isProblem(summary.status) && summary.hasRecordedError !== true) return explanation;
  // A neutral finding, such as a retry that wrote once, is no problem.
  const harmful = findings.filter((finding) => isProblem(presentationOf(finding).status));
  const faults = wasRefused ? harmful.filter((finding) => !isRefusal(finding, explanation, reader.errorOf)) : harmful;
  if (wasRefused && faults.length === 0)
    return { ...explanation, summary: { ...summary, clientError: clientErrorOf(explanation, harmful[0]) } };
  // A loop runs in most requests of its route, so it would hide each handled error there.
  const loopsLast = faults.toSorted((a, b) => Number(a.kind === 'repeated') - Number(b.kind === 'repeated'));
  const [first = findings[0], ...further] = withBatchFailureFirst(loopsLast, reader).slice(0, MAX_FURTHER_FINDINGS);
  const cached = { errorOf: reader.errorOf, detail: memoize(reader.detail) };
  const furtherKeys = further.flatMap((finding) => [
    problemKeyOf(finding, explanation),
    ...throwKeysOfFinding(finding, explanation, cached),
  ]);
  if (loopsLast.length > MAX_FURTHER_FINDINGS) furtherKeys.push(ANY_PROBLEM);
  const problem = first === undefined ? problemOfStatus(explanation) : problemOf(first, explanation, cached);
  const shared = first && reader.sharedOccurrenceOf?.(first);
  const duplicate = first && furtherDuplicate(first, faults, explanation, { ...reader, ...cached });
  const whole = { ...problem, furtherKeys, ...(shared && { shared }), ...(duplicate && { duplicate }) };
  return { ...explanation, summary: { ...summary, problem: whole } };
}

/** Other findings usually follow from the first one. A double write needs a fix of its own, so it is listed too. */
function furtherDuplicate(
  first: Finding,
  faults: readonly Finding[],
  explanation: Explanation,
  reader: SpanReader,
): TraceProblem | undefined {
  const isDuplicate = (finding: Finding): boolean =>
    finding.kind === 'duplicate' ||
    (finding.kind === 'late' && finding.twice) ||
    (verdictOf(finding) ?? 'ran-twice') !== 'ran-twice';
  const finding = faults.find(isDuplicate);
  if (finding === undefined || isDuplicate(first)) return undefined;
  const shared = reader.sharedOccurrenceOf?.(finding);
  // The error of a failed retry would put it into the group of that error.
  const withoutError = finding.kind === 'retry' ? { ...finding, ok: true } : finding;
  return { ...problemOf(withoutError, explanation, reader), ...(shared && { shared }) };
}

/**
 * A failed batch repeats the writes for all its messages, but only the request that caused the failure has the error.
 * So that error is its first problem, and the repeated write is its further one.
 */
function withBatchFailureFirst(faults: readonly Finding[], { sharedOccurrenceOf }: SpanReader): readonly Finding[] {
  const [first] = faults;
  const verdict = first && errorOfFinding(first) === undefined ? verdictOf(first) : undefined;
  if (verdict === undefined || sharedOccurrenceOf?.(first!) === undefined) return faults;
  const cause = faults.find(
    (finding) => finding.kind === 'failure' && finding.isRecovered !== true && sharedOccurrenceOf(finding)?.isOwn,
  );
  return cause === undefined ? faults : [cause, ...faults.filter((finding) => finding !== cause)];
}

function problemOfStatus({ summary }: Explanation): TraceProblem {
  const { service, name } = summary;
  const kind = TRACE_STATUSES[summary.status!].text;
  const key = JSON.stringify([kind, service, name]);
  return { key, kind, category: 'other', service, name, label: generalLabel(summary), error: undefined };
}

function clientErrorOf({ summary, status }: Explanation, finding: Finding | undefined): TraceProblem {
  const { service, name } = summary;
  const { type, message } = (finding && errorOfFinding(finding)) ?? {};
  const error = { type, message, status };
  const key = JSON.stringify(['client', service, status, type, errorPattern(error)]);
  return { key, kind: `status ${status}`, category: 'other', service, name, error: shortened(error) };
}

function problemOf(finding: Finding, explanation: Explanation, reader: SpanReader): TraceProblem {
  const { service, name } = finding;
  const named = { key: problemKeyOf(finding, explanation), service, name, label: generalLabel(finding) };
  const own = errorOfFinding(finding);
  if (own === undefined) {
    const kind = kindText(finding, own) ?? TRACE_STATUSES[explanation.summary.status!].text;
    if (finding.kind !== 'repeated') return { ...named, kind, category: 'other', error: undefined };
    const originId = reader.detail(handlerOf(finding.spans[0]!, explanation)).id;
    return { ...named, kind, category: 'loop', error: undefined, originId };
  }
  const lineage = lineageOf(finding.spans[0]!, explanation);
  const error = shortened({ ...own, type: own.type ?? wrappingType(own, lineage.map(reader.errorOf)) });
  const recorded = findingFrames({ explanation, detail: reader.detail }, finding);
  const throwKeys = throwKeysOfFinding(finding, explanation, reader, recorded);
  const originId = dependsOnTiming(finding) ? undefined : reader.detail(finding.spans[0]!).id;
  const kind = kindText(finding, error) ?? 'failure';
  return { ...named, kind, category: 'error', error, recorded, throwKeys, originId };
}

/** A timeout, a lost connection or a deadlock often ends without a fix. */
function dependsOnTiming(finding: Finding): boolean {
  return ('fault' in finding && finding.fault !== undefined) || (finding.kind === 'failure' && finding.timedOut);
}

function throwKeysOfFinding(
  finding: Finding,
  explanation: Explanation,
  { detail }: SpanReader,
  recorded?: RecordedFrames,
): string[] {
  const error = errorOfFinding(finding);
  if (error === undefined || !hasMessage(error)) return [];
  const { spans } = explanation;
  const span = finding.spans[0]!;
  const { frames } = recorded ?? findingFrames({ explanation, detail }, finding);
  const hasStack = (each: number): boolean => stacksOf(detail(each)).length > 0;
  // The line that started a span or wrote a log record is the same for unrelated errors.
  if (frames.length === 0 || !lineageOf(span, explanation).some(hasStack)) return [];
  const callee = finding.caller === undefined ? undefined : spans.texts[spans.callee[span]!];
  const handler = operationName(spans, handlerOf(span, explanation)).name;
  // The status of a request is no code of the error that its handler has thrown.
  const status = finding.caller === undefined ? undefined : error.status;
  return throwKeysOf({ service: finding.service, callee, error: { ...error, status }, frames, handler });
}

/** Neither the route nor the line of an error is part of its key, because every edit moves lines. */
export function problemKeyOf(finding: Finding, explanation: Explanation): string {
  const { kind, service, name } = finding;
  const { spans } = explanation;
  const span = finding.spans[0]!;
  const peer = spans.texts[spans.callee[span]!];
  const { groupedBy } = findingKind(finding);
  if (groupedBy === 'handler')
    return JSON.stringify([kind, service, operationName(spans, handlerOf(span, explanation)).name]);
  if (groupedBy === 'peer') return JSON.stringify([kind, service, peer]);
  const error = errorOfFinding(finding);
  if (error !== undefined && hasMessage(error)) {
    const call = finding.caller === undefined ? undefined : [peer, error.status];
    return JSON.stringify(['error', service, error.type, errorPattern(error), call]);
  }
  const isRecovered = finding.kind === 'retry' ? finding.ok : finding.isRecovered === true;
  // One handler may have messages with different names.
  const operation = finding.queued === undefined ? name : [name, finding.queued.name];
  return JSON.stringify([kind, kindText(finding, error), service, operation, isRecovered, error?.type, error?.status]);
}

/** Returns the span of the route or the job in which a span runs. */
function handlerOf(inner: number, { spans: { parent, role } }: Explanation): number {
  let span = inner;
  while (parent[span]! >= 0 && role[span] !== SPAN_ROLE.server && role[span] !== SPAN_ROLE.consumer)
    span = parent[span]!;
  return span;
}

/** Returns a span and its ancestors in the same service, nearest first. */
function lineageOf(origin: number, { spans: { parent, service } }: Explanation): number[] {
  const lineage: number[] = [];
  for (let span = origin; service[span] === service[origin] && lineage.length < MAX_ANCESTORS; span = parent[span]!)
    lineage.push(span);
  return lineage;
}

/** A driver may record only a message, which the exception of its caller repeats. */
function wrappingType(error: SpanError, outer: readonly SpanError[]): string | undefined {
  if (!hasMessage(error)) return undefined;
  return outer.find(({ type, message }) => type !== undefined && message?.includes(error.message!))?.type;
}

export function errorOfFinding(finding: Finding): SpanError | undefined {
  if (finding.kind === 'retry') return finding.ok ? undefined : finding.error;
  if (finding.kind !== 'failure' && finding.kind !== 'recorded') return undefined;
  const { type, message, status } = finding;
  return { type, message, status };
}

function shortened(error: SpanError): SpanError {
  return { ...error, message: error.message && truncateMiddle(error.message, MAX_MESSAGE_CHARS) };
}

function kindText(finding: Finding, error: SpanError | undefined): string | undefined {
  const { status } = presentationOf(finding);
  const type = typeName(error);
  if (finding.kind === 'recorded') return `recorded ${type ?? 'error'}`;
  if (finding.kind === 'failure') {
    if (finding.timedOut) return 'timeout';
    if (!hasOnlyStatus(finding)) return type ?? 'failure';
    // The service of a call has only received the status.
    return `${finding.caller === undefined ? '' : 'call with '}status ${finding.status}`;
  }
  return findingKind(finding).term ?? (status && TRACE_STATUSES[status].text);
}
