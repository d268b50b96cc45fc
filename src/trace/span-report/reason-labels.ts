/** The recorded reasons of the findings, which each picture of a span trace has as labels. */
import type { Explanation, Finding, SpanError } from './explanation';
import { errorsIn } from './finding-spans';
import { firstFindingSpan } from './named-spans';
import { shortReason } from './short-reason';
import { hasOnlyStatus, shortErrorLine } from './text';

/** No label has more space. A view truncates a reason again, which replaces the first ellipsis. */
const MAX_REASON_CHARS = 300;

const indexed = new WeakMap<Explanation, ReadonlyMap<number, string>>();

/** Returns the reason of each finding that has one, by its first span. A status alone is no reason. */
export function reasonLabels(explanation: Explanation): ReadonlyMap<number, string> {
  if (!indexed.has(explanation)) indexed.set(explanation, indexReasons(explanation));
  return indexed.get(explanation)!;
}

/** Returns the event that a truncated picture must keep: the end of the first finding's span, or -1. */
export function firstFindingEvent(explanation: Explanation | undefined): number {
  const span = explanation && firstFindingSpan(explanation);
  return span === undefined ? -1 : (explanation!.spans.lastEvent[span] ?? -1);
}

function indexReasons({ findings }: Explanation): ReadonlyMap<number, string> {
  const reasons = new Map<number, string>();
  for (const finding of findings) {
    const [first] = errorsIn(finding);
    const reason = first && (reasonText(first.error) ?? reportedText(finding));
    if (reason === undefined || reasons.has(first!.spans[0]!)) continue;
    reasons.set(first!.spans[0]!, finding.kind === 'recorded' ? `recorded: ${reason}` : reason);
  }
  return reasons;
}

function reasonText(error: SpanError): string | undefined {
  const line = hasOnlyStatus(error) ? undefined : shortErrorLine(error);
  return line ? shortReason(line, MAX_REASON_CHARS) : undefined;
}

/** The label says that a caller recorded this reason, because it is drawn at the span in which the failure began. */
function reportedText(finding: Finding): string | undefined {
  const reason = finding.kind === 'failure' && finding.outerError ? reasonText(finding.outerError.error) : undefined;
  return reason && `caller reports: ${reason}`;
}
