/** Selects the start times with which the first pass repeats its faults. */
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Variation } from '../runs/variation';
import { outcomeOf } from './outcome';

const MAX_SAMPLED_STARTS = 6;
const START_GROWTH = 3;

/** Returns the min time of the next start. Each poll gives a new order, so the times grow exponentially up to a late one. */
export function nextSampledStartUs(startUs: number, untilUs: number): number {
  return isLate(startUs, untilUs) ? Infinity : Math.min(START_GROWTH * startUs, lateStartUs(untilUs));
}

/** A coarse `orderKey`. Runs have the same key if they have the same outcome, and the same operations start late. */
export function sampleKey(trace: Trace, untilUs: number): string {
  const lateLanes: number[] = [];
  for (let event = 0; event < trace.length; event++)
    if (trace.kind[event] === KIND.invoke && isLate(trace.t[event]!, untilUs)) lateLanes.push(trace.node[event]!);
  return `${lateLanes.join()}\n${outcomeOf(trace)}`;
}

/** Late starts come first, and among them the last client's, because its move keeps the order of the workload. */
export function sampledStarts(starts: ReadonlyMap<string, Variation>, untilUs: number): Map<string, Variation> {
  const rankOf = ({ timesUs = {} }: Variation): number =>
    Object.values(timesUs).some((us) => isLate(us, untilUs)) ? 0 : 1;
  const ranked = [...starts].reverse().sort(([, a], [, b]) => rankOf(a) - rankOf(b));
  return new Map(ranked.slice(0, MAX_SAMPLED_STARTS));
}

/** The timeouts of the code fit into the first quarter of a run, so a later start follows them. */
function lateStartUs(untilUs: number): number {
  return Math.floor(untilUs / 4) + 1;
}

function isLate(startUs: number, untilUs: number): boolean {
  return startUs >= lateStartUs(untilUs);
}
