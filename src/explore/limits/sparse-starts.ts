/** Thins the start times in a run that is extended for a limit. Each iteration of a loop gives another start order. */
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Bounds } from '../faults/candidate';
import { repetitionsOf } from '../faults/moments';
import { sampleKey } from '../first-pass/sampled-starts';
import type { TrialResult } from '../runs/try-run';

const MIN_BUSY_TIMERS = 30;

/** Returns a filter of trials. It rejects a start that only the extension allows, unless its outcome is new. */
export function sparseStarts(
  denseUs: number,
  untilUs: number,
  { readsClock }: Bounds,
): (trial: TrialResult) => boolean {
  if (untilUs <= denseUs) return () => true;
  const outcomes = new Set<string>();
  return ({ trace, variation }) => {
    const isNew = outcomes.size < outcomes.add(sampleKey(trace, untilUs)).size;
    const isEarly = Object.values(variation?.timesUs ?? {}).every((us) => 2 * us <= denseUs);
    // The starts after an expiry move with the length of the run, so they keep all their orders.
    return isNew || isEarly || (readsClock === true && !hasBusyLoop(trace));
  };
}

function hasBusyLoop(trace: Trace): boolean {
  const timers = repetitionsOf(trace).filter((mark, event) => mark === 0 && trace.kind[event] === KIND.timer);
  return timers.length >= MIN_BUSY_TIMERS;
}
