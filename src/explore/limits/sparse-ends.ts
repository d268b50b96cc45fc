/** Thins the ends of a fault in a run that is extended for a limit. A counting loop adds similar ends in each iteration. */
import { addTo } from '../../base/structures/collections';
import type { Trace } from '../../trace/trace';
import type { FaultCandidate } from '../faults/candidate';
import { keyWithoutNumbers } from '../faults/moments';

/** The poll before a change keeps its ends: its timer, its request and its response. */
const STEPS_PER_POLL = 3;

/** Removes the ends after `denseUs` in the middle of a loop. `trace` is the run in which the fault never ends. */
export function sparseEnds(variants: FaultCandidate[], trace: Trace, denseUs: number): FaultCandidate[] {
  if (variants.every(({ endUs }) => endUs! <= denseUs)) return variants;
  const times = new Map<string, number[]>();
  for (let event = 0; event < trace.length; event++) addTo(times, keyWithoutNumbers(trace, event), trace.t[event]!);
  const middle = new Set([...times.values()].flat());
  for (const each of times.values()) for (const us of [each[0]!, each.at(-1)!]) middle.delete(us);
  const isDistinct = ({ endUs }: FaultCandidate): boolean => endUs! <= denseUs || !middle.has(endUs! - 1);
  return variants.filter((_, i) => variants.slice(i, i + 1 + STEPS_PER_POLL).some(isDistinct));
}
