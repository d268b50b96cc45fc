/** Decides whether one place of a problem has passed after an edit, and says why not. Independent of VS Code. */
import { truncatedLine } from '../../base/wording/text';
import type { FixEvidence, RepeatedRequest } from '../../receiver/receiving';

export type FixVerdict =
  | { readonly kind: 'passed' | 'timing' | 'no-place' | 'too-many-places' | 'incomplete' | 'no-edit' | 'recurred' }
  | { readonly kind: RepeatKind; readonly request: string }
  | { readonly kind: 'not-repeated'; readonly request: string; readonly operation: FixEvidence['operation'] };

type RepeatKind = 'succeeded-before' | 'same-process' | 'dropped' | 'awaits-logs';

/** Returns the time of the last edit of a source file before a time, or -Infinity. */
export type LastEditBefore = (ms: number) => number;

type Failures = Pick<FixEvidence, 'firstFailureMs' | 'failures'>;

const MAX_NAME_CHARS = 100;

/** `sites` are the stack traces of the place, newest first, and `request` is that of its last failure. */
export function fixVerdictOf(sites: readonly FixEvidence[], request: string, lastEdit: LastEditBefore): FixVerdict {
  const place: Failures = {
    firstFailureMs: Math.min(...sites.map(({ firstFailureMs }) => firstFailureMs)),
    failures: sites.flatMap(({ failures }) => failures),
  };
  const repeats = sites.flatMap((site) => site.repeats);
  const verdicts = repeats.flatMap((repeat) => verdictOfRepeat(repeat, place, lastEdit) ?? []);
  // If one request has succeeded without a fix, the success of another one may be chance too.
  const verdict = verdicts.find(({ kind }) => kind !== 'passed') ?? verdicts[0];
  if (verdict !== undefined) return verdict;
  const waiting = repeats.find(({ awaitsLogs }) => awaitsLogs);
  if (waiting !== undefined) return { kind: 'awaits-logs', request: waiting.line };
  const editMs = lastEdit(Infinity);
  if (editMs <= place.firstFailureMs) return { kind: 'no-edit' };
  if (hasRecurredAfter(editMs, place)) return { kind: 'recurred' };
  return { kind: 'not-repeated', request, operation: sites[0]!.operation };
}

/** Returns undefined if the successes of the request say nothing about the last failure. */
function verdictOfRepeat(repeat: RepeatedRequest, place: Failures, lastEdit: LastEditBefore): FixVerdict | undefined {
  const { line: request, firstSuccessMs, firstDroppedMs, lastProofMs, lastFailureMs, processes } = repeat;
  if (firstSuccessMs === Infinity) return undefined;
  // Only an edit before the first success can be the fix.
  const editMs = lastEdit(Math.min(firstSuccessMs, firstDroppedMs));
  const unproven: FixVerdict = { kind: firstDroppedMs < firstSuccessMs ? 'dropped' : 'succeeded-before', request };
  if (editMs <= place.firstFailureMs) return unproven;
  const hasNoRestart = place.failures.some(({ process, lastMs }) => lastMs > editMs && processes.includes(process));
  const hasRecurred = hasRecurredAfter(editMs, place);
  if (hasNoRestart || hasRecurred) {
    if (lastFailureMs <= editMs) return undefined;
    return hasRecurred || lastFailureMs > firstSuccessMs ? unproven : { kind: 'same-process', request };
  }
  return place.failures.every(({ lastMs }) => lastMs < lastProofMs) ? { kind: 'passed' } : undefined;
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
      return `For ${request}, the operation has also succeeded before its last failure, or without an edit after it. So a success proves nothing. ${dismiss}`;
    case 'same-process':
      return `After the edit, ${request} has both failed and succeeded, and the spans show no restart in between. ${dismiss}`;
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
    'Send the request again. If your fix skips that operation or rejects the request, dismiss the problem.'
  );
}
