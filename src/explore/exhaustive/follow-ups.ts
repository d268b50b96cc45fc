/** Examines the passing runs of a task for what faults alone do not vary: the timeouts of pollers, and random values. */
import type { Scenario } from '../../scenario/scenario';
import { DEFAULT_UNTIL_US } from '../../scenario/schema/limits';
import { KIND } from '../../trace/trace';
import type { Bounds } from '../faults/candidate';
import { dependsOnClock, PENDING_ROUNDS, pollingCost, pollsWithClock, probeTimeouts } from '../runs/clock-probes';
import type { PollingCost, ProbedTimeout } from '../runs/clock-probes';
import { timeoutWarning } from '../report/limit-warnings';
import type { LimitWarning } from '../report/limit-warnings';
import { behaviorOf, distinctEvents, hasRunningTimer } from '../faults/moments';
import { lengthFor, MAX_RUN_EVENTS } from '../runs/run-length';
import { trialFailed, withFaults } from '../runs/try-run';
import type { TrialResult, Trials } from '../runs/try-run';
import { isVaried } from '../runs/variation';
import type { Variation } from '../runs/variation';
import type { SeedRepeat } from './seed-repeats';

/** The seeds that were tried without faults, and those of them with which the single faults are repeated. */
export interface SeedSample {
  readonly count: number;
  readonly selected: readonly number[];
}

/** The number of other seeds for a schedule. Between the limits, their runs have about `events` events together. */
const SEEDS = {
  scenario: { min: 7, max: 99, events: 10_000 },
  schedule: { min: 0, max: 15, events: 2_000 },
};
const SELECTED_SEEDS = { min: 2, max: 4 };
/** Runs with the same distinct events of these kinds have the same pending timeouts. */
const PATH_KINDS: ReadonlySet<number> = new Set([KIND.state, KIND.send, KIND.crash, KIND.restart, KIND.heal]);

type Trying = Generator<void, TrialResult | undefined, void>;

export class FollowUps {
  /** The length of the run that the timeouts need, as far as the search can afford it. */
  neededUs = 0;
  /** The warning about the longest timeout that outlasts the run. */
  warning: LimitWarning | undefined;
  seeds: SeedSample | undefined;
  /** The schedules that later tasks repeat with other seeds. */
  readonly repeats: SeedRepeat[] = [];
  private readonly examined = new Set<string>();
  private readonly probed = new Set<string>();
  private ownCost: PollingCost | undefined;
  private hasDependence = false;
  private hasTriedLongRun = false;

  /** `scenario` already has the `variation`. */
  constructor(
    private readonly scenario: Scenario,
    private readonly variation: Variation,
    private readonly trials: Trials,
    private readonly bounds: Bounds,
  ) {}

  /** Returns a failure of the same faults in a longer run or with another seed. `origin` identifies the added fault. */
  *examine(trial: TrialResult, origin: string): Trying {
    const { trace, faults } = trial;
    const polls = this.bounds.probesClocks === true && pollsWithClock(trace);
    const triesSeeds = this.needsSeeds(faults.length);
    if (!polls && !triesSeeds) return undefined;
    const events = [...distinctEvents(trace)].filter(([, event]) => PATH_KINDS.has(trace.kind[event]!));
    const path = events
      .map(([key]) => key)
      .sort()
      .join();
    if (!addNew(this.examined, origin + path)) return undefined;
    const lastChangeUs = trace.t[events.at(-1)?.[1] ?? 0]!;
    if (polls) this.checkDependence(trial, lastChangeUs);
    if (polls && addNew(this.probed, path)) {
      const failure = this.probe(trial, lastChangeUs);
      if (failure !== undefined) return failure;
    }
    return triesSeeds ? yield* this.trySeeds(trial) : undefined;
  }

  /** A run that passed only because its work awaits a timeout always leads to a longer run or to a warning. */
  addPending({ faults, trace }: TrialResult): void {
    const { world } = withFaults(this.scenario, faults);
    if (this.warning !== undefined) return;
    const [timeout] = probeTimeouts(world, trace, world.untilUs, world.untilUs);
    this.addTimeout(timeout?.waitUs ?? PENDING_ROUNDS * world.untilUs, this.costOf({ faults, trace }, world.untilUs));
  }

  /** A handler can compare an age that no poll reads, so such code gets the long run of code that does not poll. */
  private checkDependence({ faults, trace }: TrialResult, atUs: number): void {
    const { world } = withFaults(this.scenario, faults);
    if (this.bounds.extendsRun !== true || faults.length > 1 || 2 * world.untilUs > DEFAULT_UNTIL_US) return;
    if (this.hasDependence || !dependsOnClock(world, trace)) return;
    this.hasDependence = true;
    const { usPerEvent, isBusy } = this.costOf({ faults, trace }, atUs);
    const lengthUs = lengthFor(Math.min(DEFAULT_UNTIL_US, usPerEvent * MAX_RUN_EVENTS.unknownTimeout), 1);
    if (!isBusy && lengthUs >= 2 * world.untilUs) this.neededUs = Math.max(this.neededUs, lengthUs);
  }

  /** A fault can start or stop a poller, so this is the higher cost of the runs with and without it. */
  private costOf({ faults, trace }: TrialResult, atUs: number): PollingCost {
    const own = (this.ownCost ??= pollingCost(this.scenario.world, trace, atUs));
    const { usPerEvent, isBusy } = pollingCost(withFaults(this.scenario, faults).world, trace, atUs);
    return { usPerEvent: Math.min(usPerEvent, own.usPerEvent), isBusy: isBusy || own.isBusy };
  }

  private probe({ faults, trace }: TrialResult, atUs: number): TrialResult | undefined {
    const { world } = withFaults(this.scenario, faults);
    // A run that has been extended is not extended again for a slightly higher estimate of the same timeout.
    const minWaitUs = Math.floor(world.untilUs / (this.variation.untilUs === undefined ? 4 : 2));
    const timeouts = probeTimeouts(world, trace, atUs, minWaitUs);
    if (timeouts.length === 0) return undefined;
    const cost = this.costOf({ faults, trace }, atUs);
    for (const { waitUs } of timeouts) this.addTimeout(waitUs, cost);
    const violating = timeouts.find(({ violates }) => violates);
    return violating && this.tryLongRun({ faults, trace }, violating, cost);
  }

  /** Repeats the violation of a probe in a real run, which is affordable even if a whole search of that length is not. */
  private tryLongRun(
    { faults }: TrialResult,
    { waitUs }: ProbedTimeout,
    { usPerEvent }: PollingCost,
  ): TrialResult | undefined {
    if (this.bounds.extendsRun !== true || this.hasTriedLongRun) return undefined;
    const untilUs = lengthFor(this.scenario.world.untilUs + waitUs, 1.2);
    if (untilUs > usPerEvent * MAX_RUN_EVENTS.singleRun) return undefined;
    this.hasTriedLongRun = true;
    const trial = this.trials.run(faults, { ...this.variation, untilUs });
    return trialFailed(trial) ? trial : undefined;
  }

  private addTimeout(waitUs: number, cost: PollingCost): void {
    const lengthUs = lengthFor(waitUs);
    if (lengthUs <= cost.usPerEvent * (cost.isBusy ? MAX_RUN_EVENTS.busy : MAX_RUN_EVENTS.idle))
      this.neededUs = Math.max(this.neededUs, lengthUs);
    if (waitUs > (this.warning?.neededUs ?? this.scenario.world.untilUs)) this.warning = timeoutWarning(waitUs, cost);
  }

  private needsSeeds(faults: number): boolean {
    const { variesSeed, varies } = this.bounds;
    if (variesSeed !== true || this.variation.seed !== undefined) return false;
    // The deep search combines faults with its own seeds.
    return faults <= (varies === true ? 0 : 1);
  }

  private *trySeeds({ faults, trace }: TrialResult): Trying {
    const isScenario = faults.length === 0 && !isVaried(this.variation);
    const { min, max, events } = isScenario ? SEEDS.scenario : SEEDS.schedule;
    const { seed: ownSeed, untilUs } = this.scenario.world;
    // The trace of a poller may end at its idle loop.
    const share = hasRunningTimer(trace) ? (trace.t[trace.length - 1]! + 1) / untilUs : 1;
    const count = Math.max(min, Math.min(max, Math.floor((share * events) / trace.length)));
    const seeds = Array.from({ length: count }, (_, i) => (i + 1 < ownSeed ? i + 1 : i + 2));
    if (!isScenario) {
      if (count > 0) this.repeats.push({ faults, seeds });
      return undefined;
    }
    const behaviors = new Set([behaviorOf(trace)]);
    const selected = new Set<number>();
    for (const seed of seeds) {
      const trial = this.trials.run(faults, { ...this.variation, seed });
      yield;
      if (trialFailed(trial)) return trial;
      if (selected.size < SELECTED_SEEDS.max && addNew(behaviors, behaviorOf(trial.trace))) selected.add(seed);
    }
    for (const seed of seeds) if (selected.size < SELECTED_SEEDS.min) selected.add(seed);
    this.seeds = { count: count + 1, selected: this.bounds.varies === true ? [] : [...selected] };
    return undefined;
  }
}

/** Adds a key, and returns whether it is new. */
function addNew(set: Set<string>, key: string): boolean {
  return set.size < set.add(key).size;
}
