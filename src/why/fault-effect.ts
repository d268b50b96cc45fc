/** The effect of the faults that a what-if adds: the run is compared with one that has the same settings, but lacks them. */
import type { FaultSpec } from '../kernel/api/spec';
import { continuedMilestones, milestonesOf } from '../scenario/run/milestones';
import type { Milestones } from '../scenario/run/milestones';
import type { Lab } from './experiment';
import { stepMissingFrom } from './missing-step';
import type { MissingStep } from './missing-step';
import { violationsIn } from './property';
import { without } from './suspects';
import { skippedCrash } from './work-done';

/** Plain data, so a worker can return it. */
export interface FaultEffect {
  readonly missingStep: MissingStep | undefined;
  /** Whether the run without these faults has a violation. */
  readonly hidesViolation: boolean;
  readonly skippedCrash: MissingStep | undefined;
  /** Absent if the run without these faults is the original. */
  readonly withoutFaults?: Milestones;
}

/** Returns the indices of the faults that the original lacks. A fault with another time or length is the old fault. */
export function extraFaults(faults: readonly FaultSpec[], original: readonly FaultSpec[]): number[] {
  const unpaired = original.map(untimedKey);
  return [...faults.keys()].filter((index) => {
    const partner = unpaired.indexOf(untimedKey(faults[index]!));
    if (partner >= 0) unpaired.splice(partner, 1);
    return partner < 0;
  });
}

/** Returns undefined without such faults, and for a run with a violation, which matters more. */
export function* findFaultEffect(lab: Lab, faults: readonly number[]): Generator<void, FaultEffect | undefined> {
  if (faults.length === 0 || lab.violated.size > 0 || !lab.affords(1)) return undefined;
  const removals = faults.map((index) => ({ of: 'fault', index }) as const);
  const scenario = { ...lab.scenario, world: without(lab.scenario.world, removals) };
  const trial = yield* lab.run(scenario.world);
  if (trial === undefined) return undefined;
  const drawn = milestonesOf(scenario.world, trial.trace);
  const isPending = drawn.operations.some(({ status }) => status === 'unanswered');
  return {
    withoutFaults: (isPending ? yield* continuedMilestones(scenario) : undefined) ?? drawn,
    skippedCrash: skippedCrash(lab, { scenario, trace: trial.trace }),
    missingStep: yield* stepMissingFrom(lab, trial.trace),
    hidesViolation: violationsIn({ scenario, trace: trial.trace }).length > 0,
  };
}

function untimedKey(fault: FaultSpec): string {
  return JSON.stringify(fault, (key, value: unknown) => (key.endsWith('Us') ? 0 : value));
}
