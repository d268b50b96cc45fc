/** Decides which finding a picture marks at first, and whether a trace opens as that picture or as its timeline. */
import { SPAN_FLAG, SPAN_ROLE } from '../span-report/explanation';
import type { Explanation, Finding } from '../span-report/explanation';
import { findingKind, isNeutral, verdictOf } from '../span-report/finding-kinds';
import { opensOnFinding } from '../span-report/selection';
import { failsEveryDelivery, lateReturnOf, retryBehind, writesNamedBy } from './related-findings';

/** A repeated write comes first, even before the error of a failed request, because that error is not its worst effect. */
export function openingFinding(explanation: Explanation): number | undefined {
  const { together, findings } = explanation;
  if (together !== undefined) return together.lead === undefined && findings.length > 0 ? 0 : undefined;
  const repeat = findings.findIndex(({ operations = [] }) => operations.length > 0 && !isNeutral(operations));
  if (repeat >= 0) return failedMessageBehind(explanation, findings[repeat]!) ?? repeat;
  return opensOnFinding(explanation) ? 0 : undefined;
}

/** A message that was never handled is a certain loss. It precedes a write that its deliveries only may have repeated. */
function failedMessageBehind(explanation: Explanation, repeat: Finding): number | undefined {
  const retry = verdictOf(repeat) === 'maybe-written-twice' ? retryBehind(explanation, repeat) : undefined;
  return retry !== undefined && failsEveryDelivery(retry) ? explanation.findings.indexOf(retry) : undefined;
}

/** The timeline is the better first view for latency, loops and ordinary errors, which have no order to follow. */
export function opensAsSequence(explanation: Explanation): boolean {
  if (explanation.together !== undefined) return true;
  const finding = explanation.findings[openingFinding(explanation) ?? -1];
  if (finding === undefined || findingKind(finding).costsOnlyTime) return false;
  if (finding.kind === 'late' || lateReturnOf(explanation, finding) !== undefined) return true;
  return (
    explanation.findings.some(isRepeatOrTimeout) || finding.spans.slice(0, 1).some((span) => isInJob(explanation, span))
  );
}

/** A late response without a write only follows from the failure that made its caller give up. */
function isRepeatOrTimeout(finding: Finding): boolean {
  if (finding.kind === 'duplicate' || (finding.operations?.length ?? 0) > 0) return true;
  if (finding.kind === 'late') return writesNamedBy(finding).length > 0;
  if (finding.kind !== 'retry') return false;
  return (
    finding.queued !== undefined ||
    finding.fault === 'timeout' ||
    finding.attempts.some(({ result }) => result === 'no-response')
  );
}

/** Returns whether a span runs in a consumer, or in a job that is linked to the request. */
function isInJob({ spans: { parent, role, flags } }: Explanation, span: number): boolean {
  for (let at = span; at >= 0; at = parent[at]!)
    if (role[at] === SPAN_ROLE.consumer || (flags[at]! & SPAN_FLAG.otherRoot) !== 0) return true;
  return false;
}
