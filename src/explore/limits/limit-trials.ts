/** Tries a few real runs that pass a limit. They are affordable even if a whole search of that length is not. */
import type { Scenario } from '../../scenario/scenario';
import type { Bounds } from '../faults/candidate';
import { withEnd } from '../faults/choices';
import { faultEndsBy } from '../faults/fault-end';
import type { SearchFault } from '../faults/search-fault';
import type { Goal } from '../goal';
import { trialFailed, tryRun } from '../runs/try-run';
import type { TrialResult } from '../runs/try-run';
import { isVaried, withVariation } from '../runs/variation';
import type { Variation } from '../runs/variation';
import type { CodeLimit, Experiment } from './code-limit';

const MAX_EVENTS = 30_000;
/** The consequences of a limit, such as a cancellation, get this share of its time. */
const MARGIN = 0.05;

/** Returns a failure with a fault that outlasts the limit, or with an operation that starts after it. */
export function* tryPastLimit(
  scenario: Scenario,
  goals: readonly Goal[],
  bounds: Bounds,
  { dueUs, experiment }: CodeLimit,
  experiments: readonly Experiment[],
  untilUs: number,
): Generator<void, TrialResult | undefined, void> {
  const lateUs = Math.ceil(dueUs * (1 + MARGIN));
  const length: Variation = untilUs > scenario.world.untilUs ? { untilUs } : {};
  const starts = bounds.variesStarts === true ? lateStarts(scenario, lateUs, untilUs / 2) : [];
  let events = 0;
  for (const { faults } of new Set([experiment, ...experiments])) {
    const schedules = [
      { faults: faults.map((fault) => withEnd(fault, lateUs) ?? fault), variation: length },
      { faults, variation: length },
      ...starts.map((timesUs) => ({ faults, variation: { ...length, timesUs } })),
    ];
    for (const { faults: added, variation } of schedules) {
      if (!added.every((fault) => isAllowed(fault, bounds, untilUs))) continue;
      const trial = tryRun(withVariation(scenario, variation), added, goals);
      yield;
      if (trialFailed(trial)) return isVaried(variation) ? { ...trial, variation } : trial;
      events += trial.trace.length;
      if (events > MAX_EVENTS) return undefined;
    }
  }
  return undefined;
}

function isAllowed(fault: SearchFault, { only }: Bounds, untilUs: number): boolean {
  const isPermanentCrash = fault.kind === 'crash' && !faultEndsBy(fault, Infinity);
  return only.some((kind) => kind === fault.kind) && (isPermanentCrash || faultEndsBy(fault, untilUs - 1));
}

/** Moves each operation to `lateUs`, together with the later ones of its client. */
function lateStarts({ world }: Scenario, lateUs: number, maxUs: number): NonNullable<Variation['timesUs']>[] {
  const timed = [...world.workload.entries()].filter(([, { after }]) => after === undefined);
  timed.sort(([, a], [, b]) => a.atUs - b.atUs);
  return timed.flatMap(([, first], position) => {
    const moved = timed.slice(position).filter(([, { client }]) => client === first.client);
    const times = moved.map(([item, { atUs }]) => [item, lateUs + atUs - first.atUs] as const);
    return first.atUs < lateUs && times.every(([, us]) => us <= maxUs) ? [Object.fromEntries(times)] : [];
  });
}
