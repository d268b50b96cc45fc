/** The tasks of the deep search, which samples schedules with many faults. walk.ts chooses the faults. */
import { createWorld, runBefore, step as runStep } from '../../kernel/world';
import type { Scenario } from '../../scenario/scenario';
import type { Bounds } from '../candidate';
import type { Goal } from '../goal';
import { Random } from '../random';
import { trialFailed } from '../try-run';
import type { TrialResult, Trials } from '../try-run';
import type { Frequencies, Observations, Witness } from './corpus';
import { SteeredRun } from './steered-run';
import type { Schedule } from './steered-run';
import { StepReader } from './steps';
import type { Step } from './steps';
import { Walk } from './walk';
import type { WalkSetting } from './walk';

/** Properties of the run without added faults, from which the search derives its scales. */
export interface RunProfile {
  readonly events: number;
  readonly steps: number;
  readonly shapes: number;
  readonly spanUs: number;
}

export interface DeepTask {
  readonly kind: 'deep';
  /** Selects the random stream. */
  readonly number: number;
  readonly profile: RunProfile;
  readonly frequencies: Frequencies;
  /** The witnesses to continue; undefined stands for the start of the run. */
  readonly starts: readonly (Witness | undefined)[];
}

/** The walks of one start share the run up to it. */
export const WALKS_PER_START = 2;
const MAX_FAULTS = 64;
/** Within a limit, a walk may add this many further faults. Its failure counts if it does not need them. */
const SPARE_FAULTS = 6;
const MAX_SEED = 1_000;

export function profileOf({ world: spec }: Scenario): RunProfile {
  const world = createWorld(spec);
  const reader = StepReader.startingAt(world);
  const shapes = new Set<number>();
  let steps = 0;
  let spanUs = 1;
  while (runStep(world)) {
    const step = reader.read(world);
    if (step === undefined) continue;
    steps++;
    shapes.add(step.shape);
    spanUs = Math.max(spanUs, world.nowUs);
  }
  return { events: world.log.length, steps, shapes: Math.max(1, shapes.size), spanUs };
}

/** Yields after each walk. */
export function* searchDeeply(
  scenario: Scenario,
  goals: readonly Goal[],
  bounds: Bounds,
  { number, profile, frequencies, starts }: DeepTask,
  trials: Trials,
  observations: Observations,
): Generator<void, TrialResult | undefined, void> {
  const random = new Random(scenario.world.seed, number);
  const varies = bounds.varies === true && allowsVariation(goals, bounds);
  const endGoals = goals.filter(({ needsEnd }) => needsEnd).length;
  const setting: WalkSetting = {
    ...profile,
    scenario,
    bounds,
    frequencies,
    maxFaults: bounds.isDeep === true ? MAX_FAULTS : bounds.faults + SPARE_FAULTS,
    healingShare: endGoals === 0 ? 0 : endGoals === goals.length ? 1 : 0.5,
    // The scenario's own faults are timed to its operations, such as a failover that an operator starts after a crash.
    movesOperations: varies && scenario.world.faults.length === 0,
  };
  for (const witness of starts) {
    const variation = varies && random.chance(0.5) ? { seed: 1 + random.below(MAX_SEED) } : {};
    const start = SteeredRun.start(scenario, witness?.schedule ?? { faults: [], variation });
    const reader = StepReader.startingAt(start.world);
    const focus = witness && runToStep(start, reader, witness);
    for (let i = 0; i < WALKS_PER_START; i++) {
      const run = start.branch();
      const walk = new Walk(setting, run, reader.clone(), random, observations);
      const trial = trials.follow(() => walk.finish(focus), run);
      yield;
      if (!trialFailed(trial)) continue;
      // Only a fresh run proves a failure.
      const repeated = trials.run(plainFaults(run.schedule), run.schedule.variation);
      if (!trialFailed(repeated)) continue;
      const failure = bounds.isDeep === true ? repeated : yield* withoutSpareFaults(repeated, trials);
      if (bounds.isDeep === true || failure.faults.length <= bounds.faults) return failure;
    }
  }
  return undefined;
}

/**
 * Another seed or operation time changes the timing, as a delay does, so it is tried only if delays are. An expected
 * event or final state describes one particular workload.
 */
function allowsVariation(goals: readonly Goal[], { only }: Bounds): boolean {
  return only.includes('delay') && goals.every(({ needsEnd, property }) => !needsEnd || property.kind === 'invariant');
}

function* withoutSpareFaults(failure: TrialResult, trials: Trials): Generator<void, TrialResult, void> {
  let smallest = failure;
  for (let i = failure.faults.length - 1; i >= 0; i--) {
    const trial = trials.run(smallest.faults.filter((_, k) => k !== i));
    yield;
    if (trialFailed(trial)) smallest = trial;
  }
  return smallest;
}

function runToStep(run: SteeredRun, reader: StepReader, { event, atUs }: Witness): Step | undefined {
  runBefore(run.world, atUs, () => void reader.read(run.world));
  run.addCheckpoint();
  let step: Step | undefined;
  while (run.world.log.length <= event && runStep(run.world)) step = reader.read(run.world);
  return step;
}

function plainFaults({ faults }: Schedule): Schedule['faults'] {
  return faults.map(({ arrivalUs: _, ...fault }) => fault);
}
