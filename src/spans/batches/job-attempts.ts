/** Finds the traces that are attempts of one job, so that a limit keeps them together, and a list counts them once. */
import { addTo } from '../../base/structures/collections';
import { factsOf } from '../facts/read-facts';
import type { Span } from '../span';
import { compareTexts } from '../span-order';
import { batchSizeOf } from './batch-spans';

/** More consumers of one span are a fan-out whose messages have no IDs. */
const MAX_ATTEMPTS = 30;

/** Maps each trace of a job that has failed to all traces of that job, earliest first. `linking` have links. */
export function attemptsOfFailedJobs(
  linking: readonly Span[],
  hasFailure: (trace: string) => boolean,
): Map<string, readonly string[]> {
  const jobs = new Map<string, Span[]>();
  for (const span of linking) {
    if (span.kind !== 'consumer' || batchSizeOf(span) !== 1) continue;
    const [{ trace, id }, { message }] = [span.links[0]!, factsOf(span)];
    addTo(jobs, [trace, id, span.process.service, message?.group, message?.id].join('\n'), span);
  }
  const attempts = new Map<string, readonly string[]>();
  for (const spans of jobs.values()) {
    if (spans.length < 2 || spans.length > MAX_ATTEMPTS) continue;
    spans.sort((a, b) => (a.start ?? 0) - (b.start ?? 0) || compareTexts(a.trace, b.trace));
    const traces = [...new Set(spans.map(({ trace }) => trace))];
    if (traces.some(hasFailure)) for (const trace of traces) attempts.set(trace, traces);
  }
  return attempts;
}
