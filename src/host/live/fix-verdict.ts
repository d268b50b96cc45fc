/** Decides whether one place of a problem has passed after an edit, and says why not. Independent of VS Code. */
import { truncatedLine } from '../../base/wording/text';
import type { FixEvidence, RepeatedRequest } from '../../receiver/receiving';

export type FixVerdict =
  | { readonly kind: 'passed' | 'timing' | 'no-place' | 'too-many-places' | 'incomplete' | 'no-edit' | 'recurred' }
  | { readonly kind: RepeatKind; readonly request: string }
  | { readonly kind: 'not-repeated'; readonly request: string; readonly operation: FixEvidence['operation'] };

type RepeatKind = 'succeeded-before' | 'same-process' | 'no-restart' | 'no-further-edit' | 'dropped' | 'awaits-logs';

/** Returns the time of the last edit of a source file before a time, or -Infinity. */
type LastEditBefore = (ms: number) => number;

export interface Edits {
  readonly anywhere: LastEditBefore;
  /** Counts only the files in the stack traces of the place. */
  readonly inStack: LastEditBefore;
}

type Failures = Pick<FixEvidence, 'firstFailureMs' | 'failures'>;

const MAX_NAME_CHARS = 100;

/** `sites` are the stack traces of the place, newest first, and `request` is that of its last failure. */
export function fixVerdictOf(sites: readonly FixEvidence[], request: string, edits: Edits): FixVerdict {
  const place: Failures = {
    firstFailureMs: Math.min(...sites.map(({ firstFailureMs }) => firstFailureMs)),
    failures: sites.flatMap(({ failures }) => failures),
  };
  const repeats = sites.flatMap((site) => site.repeats);
  const verdicts = repeats.flatMap((repeat) => verdictOfRepeat(repeat, place, edits) ?? []);
  // If one request has succeeded without a fix, the success of another one may be chance too.
  const verdict = verdicts.find(({ kind }) => kind !== 'passed') ?? verdicts[0];
  if (verdict?.kind === 'passed') return verdictOfMessages(sites);
  if (verdict !== undefined) return verdict;
  const waiting = repeats.find(({ awaitsLogs }) => awaitsLogs);
  if (waiting !== undefined) return { kind: 'awaits-logs', request: waiting.line };
  const editMs = edits.anywhere(Infinity);
  if (editMs <= place.firstFailureMs) return { kind: 'no-edit' };
  if (hasRecurredAfter(editMs, place)) return { kind: 'recurred' };
  return { kind: 'not-repeated', request, operation: sites[0]!.operation };
}

/** One throw has one row for all its messages, so each of them needs a success. */
function verdictOfMessages(sites: readonly FixEvidence[]): FixVerdict {
  const messages = sites.flatMap((site) => site.messages);
  const repeated = new Set(messages.flatMap(({ key, isRepeated }) => (isRepeated ? key : [])));
  const open = messages.find(({ key }) => !repeated.has(key));
  return open ? { kind: 'not-repeated', request: open.line, operation: sites[0]!.operation } : { kind: 'passed' };
}

/** Returns undefined if the successes of the request say nothing about the last failure. */
function verdictOfRepeat(repeat: RepeatedRequest, place: Failures, edits: Edits): FixVerdict | undefined {
  const {
    line: request,
    firstSuccessMs,
    firstDroppedMs,
    lastProofMs,
    lastFailureMs,
    processes,
    newestProcessMs,
  } = repeat;
  if (firstSuccessMs === Infinity) return undefined;
  // Only an edit before the first success can be the fix.
  const editMs = edits.anywhere(Math.min(firstSuccessMs, firstDroppedMs));
  const unproven: FixVerdict = { kind: firstDroppedMs < firstSuccessMs ? 'dropped' : 'succeeded-before', request };
  if (editMs <= place.firstFailureMs) return unproven;
  const hasNoRestart = place.failures.some(({ process, lastMs }) => lastMs > editMs && processes.includes(process));
  const hasRecurred = hasRecurredAfter(editMs, place);
  if (hasNoRestart || hasRecurred) {
    if (lastFailureMs <= editMs) return undefined;
    if (lastFailureMs > firstSuccessMs) return unproven;
    return { kind: hasRecurred ? 'no-further-edit' : 'same-process', request };
  }
  if (place.failures.some(({ lastMs }) => lastMs >= lastProofMs)) return undefined;
  // A running process may reload the file that has failed. For any other file, only a restart shows that its edit ran.
  const loadedMs = Math.max(edits.anywhere(Math.min(newestProcessMs, firstSuccessMs)), edits.inStack(firstSuccessMs));
  return loadedMs > place.firstFailureMs ? { kind: 'passed' } : { kind: 'no-restart', request };
}

/** Spans do not say when a process started. One without a span before the edit may have the edited code. */
function hasRecurredAfter(editMs: number, { failures }: Failures): boolean {
  return failures.some(({ lastMs, activeMs }) => lastMs > editMs && activeMs > editMs);
}

/** Says why a problem is open. */
export function fixVerdictText(verdict: FixVerdict): string | undefined {
  const request = 'request' in verdict ? truncatedLine(verdict.request, MAX_NAME_CHARS) : '';
  const dismiss = 'If you have fixed the problem, dismiss it.';
  switch (verdict.kind) {
    case 'passed':
      return undefined;
    case 'timing':
      return `This kind of problem depends on timing, so a success does not show a fix. ${dismiss}`;
    case 'no-place':
      return `No stack trace of this error names a file of the workspace, so Faultline cannot confirm a fix. ${dismiss}`;
    case 'too-many-places':
      return `This error has too many different stack traces for Faultline to confirm a fix. ${dismiss}`;
    case 'incomplete':
      return `The last failure lacks the span of its request or job, so Faultline cannot confirm a fix. ${dismiss}`;
    case 'no-edit':
      return 'No source file has changed since the first failure.';
    case 'recurred':
      return 'It has failed again, in a process whose first span is later than the last edit. It needs another edit.';
    case 'succeeded-before':
      return `For ${request}, the operation has succeeded both before and after a failure, or without an edit. So a success proves nothing. ${dismiss}`;
    case 'same-process':
      return `After the edit, ${request} has both failed and succeeded, and the spans show no restart in between. ${dismiss}`;
    case 'no-restart':
      return `${request} has succeeded, but in a process that was running before the edit. Restart it, and send the request again.`;
    case 'no-further-edit':
      return `${request} has succeeded, but it had failed in a process whose first span is later than the edit. That process may have had the edit too. ${dismiss}`;
    case 'dropped':
      return `The receiver has dropped traces in which ${request} may have succeeded before the edit. ${dismiss}`;
    case 'awaits-logs':
      return `${request} has succeeded. Faultline waits a few seconds for its log records.`;
    case 'not-repeated':
      return notRepeatedText(request, verdict.operation);
  }
}

function notRepeatedText(request: string, { service, label }: FixEvidence['operation']): string {
  if (label === '') return `${request} has not succeeded since the edit and the last failure. Send it again.`;
  const operation = `“${truncatedLine(label, MAX_NAME_CHARS)}” in ${truncatedLine(service, MAX_NAME_CHARS)}`;
  return (
    `Since the edit and the last failure, no successful ${request} has repeated ${operation}. ` +
    `Check that ${truncatedLine(service, MAX_NAME_CHARS)} is running, and send the request again. ` +
    'If your fix skips that operation or rejects the request, dismiss the problem.'
  );
}
