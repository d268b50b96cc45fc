/** The order of a list of traces. It imports no analysis, because the side bar loads it at activation. */
import type { TraceSummary } from '../../trace/span-report/explanation';
import { HEALTHY_RANK, TRACE_STATUSES } from '../../trace/span-report/finding-kinds';

/** Orders traces by the rank of their status, and then by duration, longest first. A file opens its first trace, so one without an analysis is last. */
export function worstFirst(a: TraceSummary, b: TraceSummary): number {
  const rank = ({ failed, status, hasRecordedError, analysisError }: TraceSummary): number => {
    if (analysisError !== undefined) return Number.MAX_SAFE_INTEGER;
    const own = failed ? 0 : status === undefined ? HEALTHY_RANK : TRACE_STATUSES[status].rank;
    return hasRecordedError === true ? Math.min(own, TRACE_STATUSES.recorded.rank) : own;
  };
  return rank(a) - rank(b) || blameOf(b) - blameOf(a) || b.us - a.us || tieInBatch(a, b);
}

/** Of the requests in a failed batch, the one with the bad message is first. It fails most often, or the error names it. */
function blameOf({ problem, isInFailedBatch }: TraceSummary): number {
  if (problem?.shared === undefined) return Number.MAX_SAFE_INTEGER;
  if (problem.shared.isOwn) return Number.MAX_SAFE_INTEGER - Number(isInFailedBatch === true);
  return 2 * problem.shared.failures + Number(problem.shared.isNamedInError === true);
}

/** The list of traces and the list of problems must open the same request, whatever the order of their input. */
function tieInBatch(a: TraceSummary, b: TraceSummary): number {
  return a.problem?.shared && b.problem?.shared ? Number(a.trace > b.trace) - Number(a.trace < b.trace) : 0;
}
