/** The text below the picture of a finding: its cause in brief, and then its result. The report has the details. */
import { grouped } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation, FailureFinding, Finding, RetryFinding, SpanError } from '../span-report/explanation';
import { isNeutral } from '../span-report/finding-kinds';
import { spanLabel } from '../span-report/operation';
import { ownName } from '../span-report/party-names';
import { shortReason } from '../span-report/short-reason';
import { findingPhrase, findingText, hasOnlyStatus, shortErrorLine, shortName } from '../span-report/text';
import { hasTimes } from '../span-report/tree-rows';
import { messageSpanOf } from './message-spans';
import { failsEveryDelivery, lateReturnOf, lateWorkOf, retryBehind } from './related-findings';

const MAX_ERROR_CHARS = 120;
const MAX_WRITES = 2;
const NO_ERROR: SpanError = { type: undefined, message: undefined, detail: undefined };
const ADDRESS = /:\d+$|^[\d.]+$/;

export function barText(explanation: Explanation, finding: Finding): string {
  if (finding.kind === 'failure') return failureText(explanation, finding);
  if (finding.kind === 'recorded') return findingText(finding);
  const retry = retryBehind(explanation, finding);
  const { before, subject, after, warning = '', verdict } = findingPhrase(briefFinding(finding));
  const cause = publishCause(explanation, finding) ?? (retry && retryCause(explanation, retry));
  const isRetriedCall = cause !== undefined && finding.queued === undefined && retry?.queued === undefined;
  // The rows show how the attempts of a call ended, so a repeated write needs only the fact of the retry.
  const course =
    isRetriedCall && (finding.operations?.length ?? 0) > 0
      ? retryText(retry!)
      : `${before}${subject}${after}${warning}`;
  return sentences(cause, course, verdict?.text ?? sideEffectText(explanation, finding));
}

/** The error precedes an address and a quoted statement, which are long. A late write is the result of a timeout. */
function failureText(explanation: Explanation, whole: FailureFinding): string {
  const { spans, statement, statementLabel } = explanation;
  const isQuoted = statementLabel !== undefined && whole.name === statement;
  const finding = { ...whole, ...(whole.timedOut && timeoutError(whole)), ...(isQuoted && { label: statementLabel }) };
  const { before, subject, after, warning = '' } = findingPhrase(finding);
  const { callee = '', caller, callers, cancellation, lane = finding.service, label, name } = finding;
  const isQuery = (spans.flags[finding.spans[0]!]! & SPAN_FLAG.query) !== 0;
  const omitsCallee = caller === lane && !callers && !cancellation && (isQuery || ADDRESS.test(callee));
  const origin = omitsCallee
    ? `In ${lane}, ${isQuery ? '' : 'the call '}${shortName(label || name)}`
    : `${before}${subject}`;
  const late = lateWorkOf(explanation, finding.spans);
  return sentences(
    `${origin}${after}`.trimEnd(),
    late === undefined ? (lateReturnText(explanation, whole) ?? warning) : findingText(briefFinding(late)),
    isQuoted ? `Statement: ${shortName(whole.name)}` : undefined,
  );
}

/** The timeout is the reason, so a long error adds little to its status. Any other failure keeps the whole quotation. */
function timeoutError(error: SpanError): SpanError {
  const isLong = (shortErrorLine(error) ?? '').length > MAX_ERROR_CHARS;
  return isLong && error.status !== undefined ? NO_ERROR : briefError(error);
}

function lateReturnText(explanation: Explanation, finding: FailureFinding): string | undefined {
  const late = lateReturnOf(explanation, finding);
  if (late === undefined) return undefined;
  const { spans } = explanation;
  const { consumer, delivery } = late;
  const messageAt = (span: number): string =>
    `${shortName(messageSpanOf(explanation, span)?.message.name ?? '')} message`.trim();
  const later = formatDuration(spans.start[delivery]! - spans.end[finding.spans[0]!]!);
  const running = `${ownName(spans, [consumer])} was still handling the ${messageAt(consumer)}.`;
  return `${running} Its ${messageAt(delivery)} reached ${ownName(spans, [delivery])} ${later} later.`;
}

function publishCause({ spans }: Explanation, { queued }: Finding): string | undefined {
  if (queued?.failure === undefined) return undefined;
  const { span, error } = queued.failure;
  const name = shortName(spanLabel(spans, span));
  return `In ${ownName(spans, [span])}, ${name} failed between two publishes${errorEnding(error)}.`;
}

/** Says how the first attempt ended, unless it has no failure. */
function retryCause(explanation: Explanation, retry: RetryFinding): string | undefined {
  const { spans } = explanation;
  const [{ result, error, peer }, span] = [retry.attempts[0]!, retry.spans[0]!];
  if (result !== 'failed' && result !== 'no-response') return undefined;
  const subject = firstAttemptName(retry, peer ?? retry.callee);
  const after = hasTimes(spans, span) ? ` after ${formatDuration(spans.end[span]! - spans.start[span]!)}` : '';
  // The timeout of a handler is that of a call inside it, which its error names.
  if (retry.fault === 'timeout' && (spans.flags[span]! & SPAN_FLAG.abandoned) !== 0)
    return `${subject} timed out${after}.`;
  const ending = errorEnding(calleeError(explanation, span, error) ?? error);
  return `${subject} ${result === 'no-response' && ending === '' ? `got no response${after}` : `failed${ending}`}.`;
}

function firstAttemptName(retry: RetryFinding, callee: string | undefined): string {
  const { service, lane = service, caller = lane, delivery, isRerun, queued } = retry;
  if (delivery !== undefined) return `In ${lane}, delivery ${queued?.numbers[0] ?? 1}`;
  if (queued !== undefined) return `In ${lane}, a publish`;
  if (isRerun === true) return `In ${lane}, a run`;
  return `A call from ${caller}${!callee || ADDRESS.test(callee) ? '' : ` to ${shortName(callee)}`}`;
}

/** A caller that has only a status lacks the reason, which the server span of its call may have. */
function calleeError({ errorOfSpan, errors, spans }: Explanation, call: number, own: SpanError): SpanError | undefined {
  if (!hasOnlyStatus(own) || (spans.flags[call]! & SPAN_FLAG.hasServer) === 0) return undefined;
  return errors[errorOfSpan[spans.parent.indexOf(call)] ?? -1];
}

function retryText({ service, lane = service, caller = lane, isProven, isRerun, spans }: RetryFinding): string {
  const again = spans.length === 2 ? 'again' : `${grouped(spans.length - 1)} more times`;
  if (isRerun === true) return `${lane} ran the handler ${again}.`;
  return isProven ? `${caller} retried${spans.length === 2 ? '' : ` ${again}`}.` : `${caller} called ${again}.`;
}

/** A message whose deliveries all failed may still have repeated a write. */
function sideEffectText(explanation: Explanation, finding: Finding): string | undefined {
  if (finding.kind !== 'retry' || !failsEveryDelivery(finding)) return undefined;
  const repeat = explanation.findings.find(
    (each) => each.operations?.[0] && !isNeutral(each.operations) && retryBehind(explanation, each) === finding,
  );
  return repeat && findingPhrase(briefFinding(repeat)).verdict?.text;
}

/** Omits the ID of a message, the errors that the cause has, and the further writes that may be idempotent. */
function briefFinding(whole: Finding): Finding {
  const queued = whole.queued && { ...whole.queued, id: undefined, failure: undefined };
  const operations = whole.operations?.filter((each, n) => n === 0 || (n < MAX_WRITES && !isNeutral([each])));
  const finding = { ...whole, operations, queued };
  if (finding.kind !== 'retry') return finding;
  return {
    ...finding,
    callee: finding.attempts[0]!.peer === undefined ? finding.callee : undefined,
    attempts: [{ peer: undefined, result: 'succeeded', error: NO_ERROR }],
  };
}

function briefError(error: SpanError): SpanError {
  const line = hasOnlyStatus(error) ? undefined : shortErrorLine(error);
  return line === undefined ? error : { ...NO_ERROR, message: shortReason(line, MAX_ERROR_CHARS) };
}

/** The row of an attempt has the second message of its error, such as how the consumer rejected the message. */
function errorEnding(error: SpanError): string {
  if (hasOnlyStatus(error)) return ` with status ${error.status}`;
  const { message } = briefError(error.message === undefined ? error : { ...error, detail: undefined });
  return message === undefined ? '' : `: “${message}”`;
}

function sentences(...texts: readonly (string | undefined)[]): string {
  return texts.filter(Boolean).join(' ');
}
