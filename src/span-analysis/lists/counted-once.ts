/** Counts a problem of a batch once, although each request in that batch has it. */
import type { TraceSummary } from '../../trace/span-report/explanation';
import { worstFirst } from './worst-first';

/**
 * Takes the traces of one problem, and keeps one request for each batch: the one that the failure names, or else the
 * one whose message has failed most often. Two requests that failures name are two occurrences.
 */
export function countedOnce(traces: readonly TraceSummary[]): TraceSummary[] {
  if (!traces.some(({ problem }) => problem?.shared !== undefined)) return [...traces];
  const counted = new Set<string>();
  return traces.toSorted(mostLikelyFirst).filter(({ trace, problem }) => {
    // A batch may have its own entry too.
    const { batches = [trace], isOwn = false } = problem?.shared ?? {};
    const isNew = isOwn || !batches.some((batch) => counted.has(batch));
    if (isNew) for (const batch of batches) counted.add(batch);
    return isNew;
  });
}

function mostLikelyFirst(a: TraceSummary, b: TraceSummary): number {
  const rank = ({ problem }: TraceSummary): number =>
    problem?.shared === undefined ? 1 : problem.shared.isOwn ? 0 : 2;
  const failures = ({ problem }: TraceSummary): number => problem?.shared?.failures ?? 0;
  return rank(a) - rank(b) || failures(b) - failures(a) || worstFirst(a, b) || (a.trace < b.trace ? -1 : 1);
}
