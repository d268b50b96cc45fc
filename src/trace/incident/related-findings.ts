/** Links the findings that are the cause and the effect of one incident. */
import { SPAN_ROLE } from '../span-report/explanation';
import type { Explanation, Finding, LateFinding, RetryFinding } from '../span-report/explanation';

/** Returns the retry whose attempts ran the spans of a finding. Of nested retries, it is the innermost. */
export function retryBehind({ findings, spans }: Explanation, finding: Finding): RetryFinding | undefined {
  if (finding.kind === 'retry') return finding;
  if (finding.kind !== 'late' && finding.kind !== 'duplicate') return undefined;
  const retries = findings.filter((each) => each.kind === 'retry');
  const ofAttempt = new Map(retries.flatMap((retry) => retry.spans.map((span) => [span, retry] as const)));
  const attemptAround = (span: number): number => {
    let at = span;
    while (at >= 0 && !ofAttempt.has(at)) at = spans.parent[at]!;
    return at;
  };
  const runs = finding.operations?.[0]?.executions ?? finding.spans;
  const [first, last] = [attemptAround(runs[0]!), attemptAround(runs.at(-1)!)];
  // A repeat inside one attempt has another cause.
  const isExplained = runs.length === 1 ? spans.parent[runs[0]!] === first : first !== last;
  return isExplained && ofAttempt.get(first) === ofAttempt.get(last) ? ofAttempt.get(first) : undefined;
}

/** Returns the finding about the callee that continued after one of these calls had ended. */
export function lateWorkOf({ findings, spans }: Explanation, calls: readonly number[]): LateFinding | undefined {
  const isCall = new Set(calls);
  return findings.find(
    (each): each is LateFinding => each.kind === 'late' && each.spans.some((span) => isCall.has(spans.parent[span]!)),
  );
}

/** The consumer of a message that a failed span published, and the delivery of its message back to that span's lane. */
interface LateReturn {
  readonly consumer: number;
  readonly delivery: number;
}

/**
 * Finds a request through a broker whose consumer was still running when the requester failed, and which then sent a
 * message back. No span says that this message is a reply, so a picture states only the order.
 */
export function lateReturnOf({ messages, spans }: Explanation, finding: Finding): LateReturn | undefined {
  if (finding.kind !== 'failure' || finding.spans.length > 1) return undefined;
  const { end, lane, parent, role, start } = spans;
  const failed = finding.spans[0]!;
  const handlerAround = (span: number): number => {
    let at = parent[span] ?? -1;
    while (at >= 0 && at !== failed && role[at] !== SPAN_ROLE.consumer) at = parent[at]!;
    return at;
  };
  const isRunning = (consumer: number): boolean => start[consumer]! < end[failed]! && end[consumer]! > end[failed]!;
  return messages
    .flatMap(({ deliveries }) => deliveries)
    .filter(({ orphans, span }) => !orphans && lane[span] === lane[failed] && start[span]! > end[failed]!)
    .map(({ publish, span }) => ({ consumer: handlerAround(publish), delivery: span }))
    .find(
      ({ consumer }) => lane[consumer] !== lane[failed] && isRunning(consumer) && handlerAround(consumer) === failed,
    );
}

/** Returns whether each delivery of a message is recorded, and has failed. */
export function failsEveryDelivery({ attempts, delivery, queued }: RetryFinding): boolean {
  const isComplete = delivery !== undefined && queued?.delivered === attempts.length;
  return isComplete && attempts.every(({ result }) => result === 'failed');
}

/** Returns the spans of the writes that a finding calls repeated or late. */
export function writesNamedBy(finding: Finding): number[] {
  const own = finding.kind === 'late' || finding.kind === 'duplicate' ? (finding.write ?? []) : [];
  return [finding.operations ?? [], own].flat().flatMap(({ spans }) => spans);
}
