/**
 * Looks for start times with which a failure needs no fault. The search tries faults before most start orders, so a
 * pause or a delay can take the place of a late start.
 */
import type { Scenario } from '../../scenario/scenario';
import type { Trace } from '../../trace/trace';
import { movesOf, orderKey, otherStarts } from '../exhaustive/start-orders';
import type { Bounds } from '../faults/candidate';
import { distinctEvents } from '../faults/moments';
import type { Goal } from '../goal';
import { lengthFor } from '../runs/run-length';
import { createTrials } from '../runs/try-run';
import type { TrialResult, Trials } from '../runs/try-run';
import type { Variation } from '../runs/variation';

/** The user is waiting for a failure that is already known, so this check is short. */
const MAX_EVENTS = 60_000;
const MAX_DELAYS = 4;

/** Returns a run that violates the goal without added faults, or undefined. Yields after each run. */
export function* faultFreeRace(
  original: Scenario,
  goal: Goal,
  bounds: Bounds,
  { trace, variation = {} }: Pick<TrialResult, 'trace' | 'variation'>,
): Generator<void, TrialResult | undefined, void> {
  if (bounds.variesStarts !== true || original.world.workload.length === 0) return undefined;
  const trials = createTrials(original, [goal]);
  const lastChangeUs = trace.t[[...distinctEvents(trace).values()].at(-1)!]!;
  // A fault can last into the second half of a run, where no operation starts.
  const isTooShort = bounds.extendsRun === true && 2 * lastChangeUs > (variation.untilUs ?? original.world.untilUs);
  const first = isTooShort ? { ...variation, untilUs: lengthFor(lastChangeUs, 2) } : variation;
  for (const runs of [
    delayedStarts(original, first, trials, trace),
    allStarts(original, first, trials, bounds, 2 * lastChangeUs),
  ])
    for (const trial of runs) {
      yield;
      if (trial.broken?.goal.id === goal.id) return trial;
      if (trials.events > MAX_EVENTS) return undefined;
    }
  return undefined;
}

/** Delays each operation by as much as the faults have delayed an event of the run `failing`. */
function* delayedStarts(
  original: Scenario,
  variation: Variation,
  trials: Trials,
  failing: Trace,
): Generator<TrialResult, void, void> {
  const own = trials.run([], variation).trace;
  const delaysUs = new Set<number>();
  for (const [key, event] of distinctEvents(failing)) {
    const ownEvent = distinctEvents(own).get(key);
    if (ownEvent !== undefined && failing.t[event]! > own.t[ownEvent]!)
      delaysUs.add(failing.t[event]! - own.t[ownEvent]!);
  }
  for (const delayUs of [...delaysUs].slice(0, MAX_DELAYS))
    for (const move of movesOf(original, variation))
      if (move.currentUs + delayUs <= move.latestUs) yield trials.run([], move.variationAt(move.currentUs + delayUs));
}

/** Tries the start orders up to `latestUs`, those with the fewest moves first. */
function* allStarts(
  original: Scenario,
  first: Variation,
  trials: Trials,
  bounds: Bounds,
  latestUs: number,
): Generator<TrialResult, void, void> {
  const orders = new Map([['', first]]);
  const skip = (startUs: number): number => (startUs > latestUs ? Infinity : 0);
  for (const current of orders.values()) {
    for (const trial of otherStarts(original, current, trials, bounds, skip)) {
      yield trial;
      if (trial.defect !== undefined) return;
      const key = orderKey(trial.trace, first.untilUs ?? original.world.untilUs, bounds);
      if (!orders.has(key)) orders.set(key, trial.variation!);
    }
    if (original.world.workload.length === 1) return;
  }
}
