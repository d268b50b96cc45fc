/** The wording of an explanation, shared by the view, the command line and the Markdown export. */
import { isDate, utcText } from '../../base/wording/clock-time';
import { countText, grouped, groupedCountText } from '../../base/wording/count';
import { truncateText, truncatedLine } from '../../base/wording/text';
import { formatDuration } from '../../base/wording/duration';
import type {
  Attempt,
  Cancellation,
  ComparedTimeRow,
  Doubt,
  DuplicateFinding,
  Explanation,
  FailedCaller,
  FailureFinding,
  Finding,
  LateFinding,
  Named,
  RecordedFinding,
  RepeatedOperation,
  RetryFinding,
  RowKind,
  SingleWrite,
  SpanError,
  SpanTable,
  TimeComparison,
  TimeRow,
  TraceSummary,
  Verdict,
  WriteFinding,
} from './explanation';
import { MIN_SHARE, SPAN_FLAG, SPAN_ROLE } from './explanation';
import { isSlowerThanUsual, TRACE_STATUSES, VERDICTS, isNeutral } from './finding-kinds';
import { operationName, operationText } from './operation';
import { shortReason } from './short-reason';
import { unfinishedSpans } from './unfinished';
import { limitTexts } from './limits';
import { batchText, deliveredText, evidenceSentences, timesText } from '../queues/repeat-text';
import type { MessageRepeat } from '../queues/queue-message';

/** A finding as a sentence around the name of its spans. */
export interface FindingPhrase {
  /** What the executions of a repeated request wrote. It precedes the sentence. */
  readonly verdict?: { readonly text: string; readonly isWarning: boolean };
  readonly before: string;
  readonly subject: string;
  readonly after: string;
  /** The consequence that the reader must not miss. It follows `after`. */
  readonly warning?: string;
}

export const NOT_ANALYZED = 'not analyzed';

/** Says why these traces have no diagram and no report. Returns undefined if all of them were analyzed. */
export function notAnalyzedText(traces: readonly { readonly summary: TraceSummary }[]): string | undefined {
  const { trace, analysisError } = traces.find(({ summary }) => summary.analysisError !== undefined)?.summary ?? {};
  return analysisError && `Trace ${trace} could not be analyzed or drawn: ${analysisError}`;
}
export const MORE_SPANS = 'More spans may arrive.';
const UNNAMED_OPERATION = 'an unnamed operation';
const MAX_CALLERS = 3;
const MAX_UNFINISHED_NAMES = 3;
const MAX_NAME_CHARS = 120;
const MAX_LABEL_NAME_CHARS = 60;
const MAX_MESSAGE_CHARS = 300;
const MAX_CHANGED_FINDINGS = 6;
const MAX_COMPARED_ROWS = 5;
const MAX_WRITE_NAMES = 3;
const MAX_OPERATIONS = 12;
const MAX_ATTEMPT_SENTENCES = 5;
/** `com.example.Cart.add`. The group has the class and the method. */
const QUALIFIED_METHOD = /^\/?(?:\w+(?:\.|::|\\)){2,}([A-Z][\w$]*(?:[./#]|::)[\w$<>]+(?:\(.*\))?)$/;
/** The package before the class of an exception, as in `java.net.` or `requests.exceptions.`. */
const EXCEPTION_PACKAGE = /^(?:\w+[.\\])+(?=[A-Z][\w$]*(?:Exception|Error|Timeout|Violation)(?:\$\w+)?(?::|$))/;
const CALL_WORDS = { verb: 'called', noun: 'call', success: 'got a successful response' };
const RERUN_WORDS = { verb: 'ran', noun: 'run', success: 'recorded a success' };
const TWICE = { text: 'The work may have been done twice.', isWarning: true };
/** The sentence of each verdict after the name of its operation. */
const VERDICT_TEXT: { readonly [V in Verdict]: (words: string, times: string) => string } = {
  'written-twice': (words) => `was ${words}`,
  'sent-twice': (words) => `was ${words}; the broker or the consumer may deduplicate it`,
  'maybe-written-twice': (words, times) => `ran ${times}, and ${words}`,
  'ran-twice': (words, times) =>
    `${words}; safe only if its key, value or condition makes ${times === 'twice' ? 'the second one' : 'the repeats'} harmless`,
};
const WAIT_TEXT = {
  queue: 'in the queue before',
  gap: 'delay before',
  retry: 'waiting between attempts of',
  pool: 'waiting for a connection in',
};
export const DOUBT_TEXT: { readonly [K in Doubt]: string } = {
  'no-response': 'no span shows a response to the statement',
  'no-commit-response': 'no span shows a response to the COMMIT',
  'failed-statement': 'another statement of the transaction failed',
  'unknown-error': 'the error does not show whether the database refused the statement',
  'no-transactions': 'no span shows a commit or a rollback',
  'unknown-transaction': 'no span shows whether a commit included it',
  'unknown-statement': 'no span shows which prepared statement was executed',
};

/** Returns the entry of a trace in a list: `storefront POST /checkout · 547 ms · late response · 37 spans`, and its start. */
export function traceLabel(summary: TraceSummary): string {
  const { us, spans } = summary;
  const trouble = statusTexts(summary);
  return [
    truncateText(qualifiedName(summary), MAX_LABEL_NAME_CHARS),
    formatDuration(us),
    ...trouble,
    spanCount(spans),
    ...startFacts(summary),
  ].join(' · ');
}

/** Returns the words for the problems of a trace in a list. A recorded error is marked beside any other status. */
export function statusTexts({ status, hasRecordedError, analysisError }: TraceSummary): string[] {
  if (analysisError !== undefined) return [`${NOT_ANALYZED} (${analysisError})`];
  const statuses = new Set([status, hasRecordedError === true ? 'recorded' : undefined] as const);
  return [...statuses].flatMap((each) => (each === undefined ? [] : [TRACE_STATUSES[each].text]));
}

/** Returns the start of a trace in UTC, or nothing if its times are relative. */
export function startFacts({ startMs }: TraceSummary): string[] {
  return startMs !== undefined && isDate(startMs) ? [utcText(startMs)] : [];
}

export function qualifiedName(operation: Named & Pick<Finding, 'service' | 'lane'>): string {
  return withOwner(shortName(operation.lane ?? operation.service), shownName(operation));
}

/** Some tracers name a span after its service or its peer, which is then said once. */
function withOwner(owner: string, name: string): string {
  return `${name} `.startsWith(`${owner} `) ? name : `${owner} ${name}`.trim();
}

function shownName({ name, label = name, within }: Named): string {
  return operationText({ name: shortName(label), within: within && shortName(within) });
}

/** Names a write in a sentence. It quotes the text of a write that has no label, or shares it with one of `others`. */
function writeName({ name, label }: Named, others: readonly Named[] = []): string {
  const isShared = others.some((other) => other.label === label && other.name !== name);
  return label === undefined || isShared ? quote(shortName(name)) : shortName(label);
}

export function shortName(name: string): string {
  return truncatedLine(name, MAX_NAME_CHARS);
}

/** Removes the package from the name of a method, for a narrow column. */
export function withoutPackage(name: string): string {
  return QUALIFIED_METHOD.exec(name)?.[1] ?? name;
}

/** Returns the facts that follow the root's name and duration in a title. */
export function titleFacts({ summary, services, status, after }: Explanation): string[] {
  return [
    spanCount(summary.spans),
    countText(services, 'service'),
    ...(status === undefined ? [] : [`status ${status}`]),
    ...(after === undefined ? [] : [`work continues until ${formatDuration(after.untilUs)}`]),
  ];
}

export function mayBeIncomplete(explanation: Explanation): boolean {
  const { holes = [], missingSpans, isLive } = explanation.focus?.whole ?? explanation;
  return holes.length > 0 || missingSpans > 0 || isLive === true || unfinishedSpans(explanation).length > 0;
}

export function noFindingsText(explanation: Explanation): string {
  const { summary, comparison } = explanation;
  const none = isSlowerThanUsual(explanation)
    ? `Slow: ${comparedText(summary.us, comparison!.other.us, comparison!)}. No other findings`
    : 'No findings';
  if (!mayBeIncomplete(explanation)) return `${none}.`;
  return (explanation.focus?.whole ?? explanation).isLive === true
    ? `${none} so far. ${MORE_SPANS}`
    : `${none} in the recorded spans, but the trace is incomplete.`;
}

/** Returns all that an explanation does not cover: the reader's holes, the missing or unfinished spans, and its limits. */
export function holesOf(explanation: Explanation): string[] {
  const { holes = [], limits = [] } = explanation.focus?.whole ?? explanation;
  return [...holes, missingSpansText(explanation), unfinishedText(explanation), ...limitTexts(limits)].filter(
    (text) => text !== undefined,
  );
}

/** Returns the holes as one paragraph. Undefined for a complete trace. */
export function missingText(explanation: Explanation): string | undefined {
  return holesOf(explanation).join(' ') || undefined;
}

function unfinishedText(explanation: Explanation): string | undefined {
  const { spans } = explanation;
  const unfinished = unfinishedSpans(explanation);
  if (unfinished.length === 0) return undefined;
  const names = new Set<string>();
  for (const span of unfinished) {
    const [service, callee] = [spans.texts[spans.service[span]!]!, spans.texts[spans.callee[span]!]];
    if (names.add(rowText({ service, callee, ...operationName(spans, span) })).size > MAX_UNFINISHED_NAMES) break;
  }
  const list = [...names].map((name, n) => (n < MAX_UNFINISHED_NAMES ? name : '…')).join(', ');
  if (unfinished.length === 1) return `The trace is unfinished: ${list} has no end time. Its time is an estimate.`;
  return `The trace is unfinished: ${spanCount(unfinished.length)} have no end time (${list}). Their times are estimates.`;
}

function missingSpansText({ summary, missingSpans, spans, root, status }: Explanation): string | undefined {
  if (summary.rootMissing !== true) return missingParentsText(missingSpans);
  const hasOutcome = spans.role[root] === SPAN_ROLE.server && status !== undefined;
  if (!hasOutcome) return 'The root span is missing, so the outcome of the request is unknown.';
  const caller = `The caller of ${shortName(summary.name)} is not in the trace.`;
  return `${caller} ${missingParentsText(missingSpans - 1) ?? ''}`.trim();
}

function missingParentsText(missingSpans: number): string | undefined {
  if (missingSpans === 0) return undefined;
  const [subject, owner] = missingSpans === 1 ? ['1 span is', 'Its'] : [`${grouped(missingSpans)} spans are`, 'Their'];
  return `${subject} missing. ${owner} children are placed by their times, which is a guess.`;
}

/** Returns an error as one line. It omits a type that is a bare code or that the message repeats. */
export function errorLine(error: SpanError): string | undefined {
  const { type, message, detail, status } = error;
  if (hasOnlyStatus(error)) return `status ${status}`;
  const isTypeShown = type !== undefined && !message?.includes(type) && !/^\d+$/.test(type);
  // For an exception without a message, Python's SDK writes the status `ReadTimeout: `.
  const isOnlyType = message === undefined || `.${type ?? ''}:`.endsWith(`.${message.trimEnd()}`);
  const line = isOnlyType ? type : isTypeShown ? `${type}: ${message}` : message;
  return line === undefined || detail === undefined ? (line ?? detail) : `${line} · ${detail}`;
}

/** Like `errorLine`, without the package of the exception, or a second message that repeats its type. */
export function shortErrorLine(error: SpanError): string | undefined {
  const repeatsType = error.detail !== undefined && error.type?.endsWith(error.detail) === true;
  return errorLine(repeatsType ? { ...error, detail: undefined } : error)?.replace(EXCEPTION_PACKAGE, '');
}

export function hasOnlyStatus({ type, message, status }: SpanError): boolean {
  return status !== undefined && (message ?? status) === status && (type ?? status) === status;
}

export function findingPhrase(recorded: Finding): FindingPhrase {
  const finding = withoutMessageLabel({ ...recorded, service: recorded.lane ?? recorded.service });
  const { service, name, caller = service, spans } = finding;
  const duration = formatDuration(finding.us);
  const times = `${grouped(spans.length)} times`;
  const target = targetName(finding);
  switch (finding.kind) {
    case 'failure':
      if (finding.callers !== undefined) return callersPhrase(finding, finding.callers);
      return finding.cancellation === undefined
        ? failurePhrase(finding)
        : cancellationPhrase(finding, finding.cancellation, target);
    case 'late':
      return latePhrase(finding);
    case 'duplicate':
      return duplicatePhrase(finding);
    case 'write':
      return writePhrase(finding);
    case 'recorded':
      return recordedPhrase(finding);
    case 'retry':
      return withOperations(retryPhrase(finding), finding.operations ?? []);
    case 'repeated': {
      const order = finding.atOnce > 1 ? `at most ${finding.atOnce} concurrently` : 'sequentially';
      const caveat = finding.mayDiffer ? ' The spans omit the tables, so these may be different queries.' : '';
      return { before: `${caller} calls `, subject: target, after: ` ${times}, ${order}: ${duration}.${caveat}` };
    }
    case 'pool': {
      const connections = spans.length > 1 ? 'connections' : 'a connection';
      const waits = spans.length > 1 ? ` (${grouped(spans.length)} waits).` : '.';
      return {
        before: finding.mayBeNetwork
          ? `${service} waited for ${connections} for ${duration}, in `
          : `${service} waited ${duration} for ${connections} from its pool, in `,
        subject: shortName(name),
        after: finding.mayBeNetwork ? `${waits} Its pool may have been exhausted, or the network slow.` : waits,
      };
    }
  }
}

function targetName(finding: Named & Pick<Finding, 'callee'>): string {
  return qualifiedName({ service: finding.callee ?? '', name: shownName(finding) }) || UNNAMED_OPERATION;
}

/** Names the operation in which a failure began. A call has the name of the callee's operation. */
export function failureOriginText(finding: Omit<FailedCaller, 'status'>): string {
  const { service, lane = service, caller } = finding;
  return caller === lane ? `the call from ${lane} to ${targetName(finding)}` : qualifiedName(finding);
}

function failurePhrase(finding: FailureFinding): FindingPhrase {
  const { spans, status, timedOut, otherNames, propagatedTo } = finding;
  const count = spans.length > 1 ? ` ${grouped(spans.length)} times${otherNames > 0 ? ' in total' : ''}` : '';
  const verb = timedOut ? `timed out${count || ` after ${formatDuration(finding.us)}`}` : `failed${count}`;
  const error = hasOnlyStatus(finding) ? undefined : shortErrorLine(finding);
  const withStatus = status !== undefined && (timedOut || error === undefined) ? ` with status ${status}` : '';
  const others = otherNames === 0 ? '' : ` and ${countText(otherNames, 'other operation')}`;
  const example = finding.spanErrors === undefined ? '' : ', for example';
  const after = `${others} ${verb}${withStatus}${error === undefined ? '' : `${example}: ${quoteError(error)}`}.${outerErrorText(finding)}`;
  const phrase = originPhrase(finding);
  if (propagatedTo !== undefined)
    return { ...phrase, after: `${after} `, warning: `The failure propagated to ${propagatedTo}.` };
  return { ...phrase, after: `${after}${rootText(finding)}` };
}

function recordedPhrase(finding: RecordedFinding): FindingPhrase {
  const { count, isExample, otherNames } = finding;
  const others = otherNames === 0 ? '' : ` and ${countText(otherNames, 'other operation')}`;
  const [one, noun] = finding.isHandledCancellation ? ['a cancellation', 'cancellations'] : ['an error', 'errors'];
  const errors = isExample
    ? `${grouped(count)} ${noun}, for example`
    : `${one}${count > 1 ? ` ${timesText(count)}` : ''}`;
  const error = shortErrorLine(finding);
  return { ...originPhrase(finding), after: `${others} recorded ${errors}${error ? `: ${quoteError(error)}` : ''}.` };
}

/** Example: `web POST /pay and cart POST /order also failed with status 500.` */
function callersPhrase(finding: FailureFinding, callers: readonly FailedCaller[]): FindingPhrase {
  const { status } = callers[0]!;
  const hasOneStatus = callers.every((caller) => caller.status === status);
  const ownStatus = (caller: FailedCaller): string =>
    hasOneStatus || caller.status === undefined ? '' : ` (status ${caller.status})`;
  const [first, ...shown] = callers.slice(0, MAX_CALLERS);
  const others = shown.map((caller) => `${failureOriginText(caller)}${ownStatus(caller)}`);
  if (callers.length > MAX_CALLERS) others.push(countText(callers.length - MAX_CALLERS, 'other operation'));
  const list = others.map((name, n) => `${n === others.length - 1 ? ' and' : ','} ${name}`).join('');
  const withStatus = hasOneStatus && status !== undefined ? ` with status ${status}` : '';
  const after = `${ownStatus(first!)}${list} also failed${withStatus}.${outerErrorText(finding)}${rootText(finding)}`;
  return { ...originPhrase(first!), after };
}

function originPhrase(origin: Omit<FailedCaller, 'status'>): Pick<FindingPhrase, 'before' | 'subject'> {
  const { service, lane = service, caller } = origin;
  return caller === lane
    ? { before: `The call from ${lane} to `, subject: targetName(origin) }
    : { before: '', subject: qualifiedName(origin) };
}

function rootText({ succeededRequest }: FailureFinding): string {
  return succeededRequest === undefined ? '' : ` The root request, ${succeededRequest}, succeeded.`;
}

function cancellationPhrase(finding: FailureFinding, cancellation: Cancellation, target: string): FindingPhrase {
  const { service, caller = service, spans } = finding;
  const error = hasOnlyStatus(finding) ? undefined : shortErrorLine(finding);
  const reason = error === undefined ? '' : `: ${quoteError(error)}`;
  return {
    before: `${caller} cancelled ${spans.length === 1 ? 'its call' : `${grouped(spans.length)} calls`} to `,
    subject: target,
    after: ` after ${responsesText(cancellation)}${reason}.${finishedText(cancellation, spans.length)}`,
  };
}

export function responsesText({ responses, calls }: Cancellation): string {
  return `${grouped(responses)} of ${grouped(calls)} responses`;
}

function finishedText({ finished }: Cancellation, cancelledCount: number): string {
  if (finished.length === 0) return '';
  if (cancelledCount === 1) return ` The server still finished it ${formatDuration(finished[0]!.us)} later.`;
  return ` The servers still finished ${grouped(finished.length)} of them.`;
}

function outerErrorText({ outerError }: FailureFinding): string {
  if (outerError === undefined) return '';
  return ` ${outerError.reporter} reported: ${quoteError(shortErrorLine(outerError.error)!)}.`;
}

function latePhrase(finding: LateFinding): FindingPhrase {
  const { service, us, caller, status, isDisconnected, write, isWriteLate, twice, spans, operations = [] } = finding;
  // A server span may end with its connection, before the work that it started.
  const outlastsSpan = finding.ends.some(({ lastSpan }, n) => lastSpan !== spans[n]);
  const phrase = {
    before: `${service} finished ${outlastsSpan ? 'the work of ' : ''}`,
    subject: shownName(finding) || UNNAMED_OPERATION,
  };
  const gaveUp = `${caller} had given up${status === undefined ? '' : ` with status ${status}`}`;
  const count = spans.length > 1 ? ` in ${grouped(spans.length)} attempts, up to` : '';
  const late = `${count} ${formatDuration(us)} after ${isDisconnected ? `its connection to ${caller} had broken` : gaveUp}.`;
  if (operations.length > 0) return withOperations({ ...phrase, after: late }, operations);
  if (finding.isRecovered === true) return { ...phrase, after: late };
  const written =
    write?.doubt === undefined
      ? write && `${writeName(write)} completed ${isWriteLate ? 'after' : 'before'} that.`
      : `The outcome of ${writeName(write)} is unknown, because ${DOUBT_TEXT[write.doubt]}.`;
  if (!twice)
    return written === undefined ? { ...phrase, after: late } : { ...phrase, after: `${late} `, warning: written };
  const other = `Another attempt ${(write?.spans.length ?? 0) < 2 ? `also ${successText(finding)}` : write!.doubt ? `${sentText(write!)} it too` : 'completed it too'}.`;
  return { ...phrase, after: [late, ...(written === undefined ? [] : [written]), other].join(' '), verdict: TWICE };
}

function sentText({ doubt }: { readonly doubt?: Doubt | undefined }): string {
  return doubt === 'unknown-statement' ? 'may have sent' : 'sent';
}

function successText({ isSuccessAssumed }: Finding): string {
  return isSuccessAssumed === true ? 'recorded no error' : 'succeeded';
}

function duplicatePhrase(finding: DuplicateFinding): FindingPhrase {
  const { service, spans, queued, write, operations = [] } = finding;
  const times = timesText(spans.length);
  const runs = spans.length === 2 ? 'Both runs' : 'All runs';
  const name = shownName(finding);
  // The name of a consumer's span, such as “shipping process”, reads like a part of the sentence.
  const [opening, closing] = queued === undefined || name === '' ? ['', ''] : ['the handler “', '”'];
  const ran = `${closing} ${times}${queued === undefined ? '.' : duplicateMessageText(queued, spans.length)}`;
  const phrase = { before: `${service} ran ${opening}`, subject: name || UNNAMED_OPERATION };
  if (operations.length > 0) return withOperations({ ...phrase, after: ran }, operations);
  const evidence =
    write === undefined
      ? successText(finding)
      : write.doubt === undefined
        ? `completed ${writeName(write)}`
        : `${sentText(write)} ${writeName(write)}. In at least one, ${DOUBT_TEXT[write.doubt]}. That outcome is unknown`;
  return {
    ...phrase,
    after: `${ran} ${runs} ${evidence}.`,
    verdict: TWICE,
  };
}

function duplicateMessageText(queued: MessageRepeat, runs: number): string {
  const { published, delivered } = queued;
  const counts = [
    ...(published > 1 ? [`published ${timesText(published)}`] : []),
    ...(delivered > runs && !queued.isOncePerPublish ? [`delivered ${timesText(delivered)}`] : []),
  ];
  const which = counts.length === 0 ? '' : `, which was ${counts.join(' and ')}`;
  return [` for the ${messageText(queued)}${batchText(queued)}${which}.`, ...repeatSentences(queued)].join(' ');
}

function messageText({ name, id }: MessageRepeat): string {
  return `${shortName(name)} message ${id === undefined ? '' : quote(id)}`.trim();
}

/** Returns the sentences that say why a message was repeated, and what its counts rest on. */
function repeatSentences(queued: MessageRepeat): string[] {
  const { failure } = queued;
  if (failure === undefined) return evidenceSentences(queued);
  const reason = errorQuotation(failure.error);
  const cause = `Between the publishes, ${shownName(failure) || UNNAMED_OPERATION} failed${reason ? `: ${reason}` : ''}.`;
  return [cause, ...evidenceSentences(queued)];
}

/** The label of a consumer has the name of its message, which the sentence has too. */
function withoutMessageLabel<F extends Finding>(finding: F): F {
  const { queued, label } = finding;
  return queued !== undefined && label?.includes(queued.name) === true ? { ...finding, label: undefined } : finding;
}

/** Returns the verdict on an operation with its count: `written 3 times`. */
export function verdictWords({ verdict, spans, runs }: RepeatedOperation): string {
  // No span shows that the other runs were undone.
  const bound = runs.length > spans.length ? 'at least ' : '';
  return VERDICTS[verdict].words(bound + timesText(spans.length));
}

/** Adds a verdict with a sentence for each repeated operation. It is a warning unless all may be idempotent. */
function withOperations(phrase: FindingPhrase, operations: readonly RepeatedOperation[]): FindingPhrase {
  if (operations.length === 0) return phrase;
  const sentences = operations
    .slice(0, MAX_OPERATIONS)
    .map((operation) => repeatedOperationText(operation, operations));
  const more = operations.length - sentences.length;
  if (more > 0) sentences.push(`The attempts repeated ${countText(more, 'more operation')}.`);
  return { ...phrase, verdict: { text: sentences.join(' '), isWarning: !isNeutral(operations) } };
}

function repeatedOperationText(operation: RepeatedOperation, all: readonly Named[]): string {
  const { verdict, executions, spans, doubt, undone } = operation;
  const times = timesText(executions.length);
  const runs = executions.length > spans.length ? `ran ${times}, and ` : '';
  const hasReason = verdict === 'maybe-written-twice' && doubt !== undefined && doubt !== 'no-transactions';
  const reason = hasReason ? `: ${DOUBT_TEXT[doubt]}` : '';
  const further = undone.length === 1 ? 'Another run' : `Another ${grouped(undone.length)} runs`;
  const omitted =
    undone.length === 0 ? '' : ` ${further} failed or ${undone.length === 1 ? 'was' : 'were'} rolled back.`;
  return `${writeName(operation, all)} ${runs}${VERDICT_TEXT[verdict](verdictWords(operation), times)}${reason}.${omitted}`;
}

function singleWriteText({ write, isComplete, hasUndecided }: SingleWrite): string {
  const { doubt } = write;
  if (hasUndecided === true)
    return `An attempt sent ${writeName(write)}. The recorded times do not show whether the writes of the other attempts were rolled back.`;
  if (!isComplete)
    return `An attempt sent ${writeName(write)}. The spans do not show all the work of the other attempts.`;
  const unknown = doubt === undefined ? '' : ` Its outcome is unknown, because ${DOUBT_TEXT[doubt]}.`;
  return `One write seen: ${writeName(write)}.${unknown}`;
}

function writePhrase({ service, names, request, doubt, hasCommit }: WriteFinding): FindingPhrase {
  const more = names.length - MAX_WRITE_NAMES;
  const later = [
    ...names.slice(1, MAX_WRITE_NAMES).map((name) => writeName(name, names)),
    ...(more > 0 ? [countText(more, 'more write')] : []),
  ];
  const call = request?.caller === undefined ? request?.target : `the call from ${request.caller} to ${request.target}`;
  const isSent = doubt !== 'unknown-statement';
  const [subject, others] = [
    shownName(names[0]!),
    later.map((name) => `${isSent ? ', then' : ' or'} ${name}`).join(''),
  ];
  if (doubt !== undefined)
    return {
      before: `${service} ${sentText({ doubt })} `,
      subject,
      after: `${others}, and ${call ?? 'the request'} failed. `,
      warning: `The outcome is unknown, because ${DOUBT_TEXT[doubt]}.${(doubt === 'no-transactions' || doubt === 'unknown-transaction') && later.length === 0 ? ' The write may remain.' : ''}`,
    };
  return {
    before: `${service} completed `,
    subject,
    after: `${others}, although ${call ?? 'the request'} failed. `,
    // A later write may be the compensation of an earlier one.
    warning:
      hasCommit === true
        ? `${later.length === 0 ? 'The write was' : 'The writes were'} committed.`
        : `No span shows a rollback of ${later.length === 0 ? 'this write, so it may remain' : 'these writes'}.`,
  };
}

function retryPhrase(finding: RetryFinding): FindingPhrase {
  const hasOnePeer = finding.attempts[0]!.peer === undefined;
  const target = targetName(hasOnePeer ? finding : { ...finding, callee: undefined });
  const { service, caller = service, spans, us, ok, isProven, delivery, queued } = finding;
  if (queued !== undefined && delivery === undefined) return republishedPhrase(service, queued);
  const count = `${grouped(spans.length)} times`;
  const repeats = isProven
    ? count
    : spans.length === 2
      ? 'again after a failure'
      : `${grouped(spans.length - 1)} more times, each time after a failure`;
  const words = finding.isRerun === true ? RERUN_WORDS : CALL_WORDS;
  const { verb, noun } = isProven ? { verb: 'tried', noun: 'attempt' } : words;
  const outcome = ok ? `The last ${noun} ${successText(finding)}.` : `No ${noun} ${words.success}.`;
  const first = attemptSentences(finding.attempts, delivery === undefined ? noun : 'delivery', queued?.numbers);
  const { single } = finding;
  const lead = single?.isComplete === true ? { verdict: { text: singleWriteText(single), isWarning: false } } : {};
  const written = single?.isComplete === false ? [singleWriteText(single)] : [];
  const nested = finding.nested.map((inner) => {
    const { length } = inner.chains[0]!;
    const isProduct = inner.chains.every((chain) => chain.length === length);
    const product = isProduct ? `: ${grouped(inner.chains.length)} × ${grouped(length)}` : '';
    const name = qualifiedName({ service: inner.callee ?? '', name: shownName(inner) });
    return `${inner.caller ?? inner.lane ?? inner.service} also retried ${name}, which makes ${grouped(inner.spans.length)} attempts${product}.`;
  });
  if (delivery !== undefined && queued !== undefined) {
    const hasAllSpans = queued.delivered === spans.length;
    const failure =
      delivery.successes > 0 || !hasAllSpans ? 'The last delivery did not succeed.' : 'No delivery succeeded.';
    const last =
      queued.numbers.at(-1) !== queued.delivered ? [] : [ok ? `The last delivery ${successText(finding)}.` : failure];
    return {
      ...lead,
      before: `The ${messageText(queued)} ${deliveredText(queued)} `,
      subject: qualifiedName(finding),
      after: [`${batchText(queued)}.`, ...repeatSentences(queued), ...nested, ...last, ...written, ...first].join(' '),
    };
  }
  return {
    ...lead,
    before: `${caller} ${verb} `,
    subject: target,
    after: [` ${repeats}, which added ${formatDuration(us)}.`, ...nested, outcome, ...written, ...first].join(' '),
  };
}

function republishedPhrase(service: string, queued: MessageRepeat): FindingPhrase {
  const id = queued.id === undefined ? '' : ` ${quote(queued.id)}`;
  const after = [` message${id} ${timesText(queued.published)}.`, ...repeatSentences(queued)].join(' ');
  return { before: `${service} published the `, subject: shortName(queued.name), after };
}

/** States the peer and the result of each attempt. Consecutive attempts that agree share a sentence. */
function attemptSentences(attempts: readonly Attempt[], noun: string, numbers?: readonly number[]): string[] {
  const [{ peer: firstPeer, result: firstResult, error }] = attempts as [Attempt];
  const rest = attempts.slice(1);
  // The sentence before these states the last success.
  if (firstPeer === undefined && (numbers?.[0] ?? 1) === 1 && rest.every(({ result }) => result === 'succeeded')) {
    if (errorQuotation(error) !== undefined) return [`First error: ${errorQuotation(error)}.`];
    if (firstResult !== 'no-response') return [];
  }
  const runs: { readonly from: number; to: number; readonly text: string }[] = [];
  for (const [n, attempt] of attempts.entries()) {
    const { peer, result } = attempt;
    if (peer === undefined && result === 'succeeded' && n === attempts.length - 1) break;
    const text = `${peer === undefined ? '' : ` to ${shortName(peer)}`}: ${attemptResult(attempt)}.`;
    const number = numbers?.[n] ?? n + 1;
    if (runs.at(-1)?.text === text && runs.at(-1)!.to === number - 1) runs.at(-1)!.to = number;
    else runs.push({ from: number, to: number, text });
  }
  const one = noun[0]!.toUpperCase() + noun.slice(1);
  const many = one.replace(/y$/, 'ie');
  const sentences = runs.map(({ from, to, text }) =>
    from === to ? `${one} ${from}${text}` : `${many}s ${from} ${to === from + 1 ? 'and' : 'to'} ${to}${text}`,
  );
  const omitted = sentences.length - MAX_ATTEMPT_SENTENCES;
  return omitted > 0 ? sentences.toSpliced(MAX_ATTEMPT_SENTENCES - 1, omitted, '…') : sentences;
}

function attemptResult({ result, error }: Attempt): string {
  if (result === 'succeeded') return result;
  return errorQuotation(error) ?? { failed: 'failed', 'no-response': 'no response', other: 'no result' }[result];
}

function errorQuotation(error: SpanError): string | undefined {
  const line = shortErrorLine(error);
  return line === undefined || hasOnlyStatus(error) ? line : quoteError(line);
}

export function findingText(finding: Finding): string {
  const { verdict, before, subject, after, warning = '' } = findingPhrase(finding);
  const sentence = `${before}${subject}${after}${warning}`;
  return verdict === undefined ? sentence : `${verdict.text} ${sentence}`;
}

/** Returns the description of a row that follows its service. */
export function rowName(row: RowKind & Named): string {
  const { callee, transitTo, wait } = row;
  const name = `${shownName(row) || 'unnamed'}${row.querySuffix ?? ''}`;
  const shown = `${name}${row.isUnfinished === true ? ' (unfinished)' : ''}`;
  if (wait !== undefined) return `${WAIT_TEXT[wait]} ${shown}`;
  if (callee !== undefined) return `→ ${withOwner(shortName(callee), shown)}`;
  if (transitTo === undefined) return shown;
  return `on the way to and from ${shortName(transitTo) || 'several services'} (${shown})`;
}

export function rowText(row: RowKind & Named & { readonly service: string }): string {
  return withOwner(shortName(row.service), rowName(row));
}

export function shareText(us: number, totalUs: number): string {
  return `${totalUs > 0 ? Math.round((100 * us) / totalUs) : 0}%`;
}

export function rowShareText({ us, isCancelled }: Pick<TimeRow, 'us' | 'isCancelled'>, totalUs: number): string {
  return isCancelled === true ? 'cancelled' : shareText(us, totalUs);
}

/** Returns the rows that differ by at least `MIN_SHARE` of the longer trace; at least the first one. */
export function mainDifferences({ time, other }: TimeComparison, totalUs: number): readonly ComparedTimeRow[] {
  const minUs = Math.max(totalUs, other.us) * MIN_SHARE;
  return time.slice(0, MAX_COMPARED_ROWS).filter(({ us, otherUs }, n) => n === 0 || Math.abs(us - otherUs) >= minUs);
}

/** Names the other trace of a comparison. */
export function comparisonTitle({ other, medianOf }: TimeComparison): string {
  return medianOf === undefined
    ? `trace ${other.trace.slice(0, 8)}`
    : `the median of ${grouped(medianOf)} similar traces`;
}

/** Formats a duration next to the other trace's: `1.42 s, usually 291 ms`. */
export function comparedText(us: number, otherUs: number, { medianOf }: TimeComparison): string {
  const text = (time: number): string => (time === 0 ? 'none' : formatDuration(time));
  return `${text(us)}, ${medianOf === undefined ? 'against' : 'usually'} ${text(otherUs)}`;
}

/** Returns a line for each changed number of calls, and for each finding that is gone or new. */
export function comparisonChanges({ calls, findings, medianOf }: TimeComparison): string[] {
  const relation = medianOf === undefined ? 'against' : 'usually';
  const omitted = findings.length - MAX_CHANGED_FINDINGS;
  return [
    ...calls.map(({ kind, count, otherCount }) => {
      const nouns = kind === 'query' ? 'Queries' : 'Calls other than queries';
      return `${nouns}: ${grouped(count)}, ${relation} ${grouped(otherCount)}`;
    }),
    ...findings
      .slice(0, MAX_CHANGED_FINDINGS)
      .map(
        ({ change, kind, subject }) =>
          `${change === 'gone' ? 'Gone' : 'New'}: ${kind}${subject ? ` (${subject})` : ''}`,
      ),
    ...(omitted > 0 ? [`… and ${groupedCountText(omitted, 'more changed finding')}`] : []),
  ];
}

export function comparedRowText(row: ComparedTimeRow, comparison: TimeComparison): string {
  return `${comparedText(row.us, row.otherUs, comparison)}${row.isChanged ? ' (the statement differs)' : ''}`;
}

function spanCount(count: number): string {
  return groupedCountText(count, 'span');
}

function quoteError(text: string): string {
  return `“${shortReason(text, MAX_MESSAGE_CHARS)}”`;
}

function quote(text: string): string {
  return `“${truncateText(text, MAX_MESSAGE_CHARS)}”`;
}

/** Returns the duration of a span, or which of its times the file lacks. */
export function durationText({ start, end, flags }: SpanTable, span: number): string {
  if ((flags[span]! & SPAN_FLAG.noStart) !== 0) return 'no start time';
  return (flags[span]! & SPAN_FLAG.noEnd) !== 0 ? 'no end time' : formatDuration(end[span]! - start[span]!);
}
