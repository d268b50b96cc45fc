/** Runs a scenario with additional faults and checks the goals. */
import { errorMessage } from '../../base/problem';
import type { CodeProblem } from '../../kernel/api/user-code';
import type { WorldSpec } from '../../kernel/api/spec';
import { runLonger } from '../../kernel/longer-run';
import { createWorld, forkWorld, runBefore, runToEnd } from '../../kernel/world';
import type { World, WorldOptions } from '../../kernel/world';
import { headerOf } from '../../scenario/run/run';
import type { Scenario } from '../../scenario/scenario';
import { traceOf } from '../../trace/trace';
import type { Trace, TraceHeader } from '../../trace/trace';
import { awaitsTimeout } from './clock-probes';
import type { SharedEvents } from './coverage';
import { findViolation, NO_ERROR } from '../goal';
import type { Goal } from '../goal';
import { faultEndsBy } from '../faults/fault-end';
import type { IdleRuns } from './idle-runs';
import { repetitionsOf } from '../faults/moments';
import { faultStartUs, toFaultSpecs, withObservations } from '../faults/search-fault';
import type { SearchFault } from '../faults/search-fault';
import { isVaried, withVariation } from './variation';
import type { Variation } from './variation';

export interface TrialResult {
  readonly faults: readonly SearchFault[];
  readonly variation?: Variation;
  readonly trace: Trace;
  readonly shared?: SharedEvents;
  /** The first violated goal, and the event that violates it. */
  readonly broken?: { readonly goal: Goal; readonly event: number };
  /** The error message, if the model threw an exception. */
  readonly defect?: string;
  /** The error in user-written code, if `NO_ERROR` is violated. */
  readonly error?: CodeProblem;
  readonly isTruncated?: true;
  /** A rule about the end fails only because its work awaits a timeout that is longer than the run. */
  readonly isPending?: true;
  /** For a violated rule about the end, if the code keeps running: the time until which the rule was observed. */
  readonly observedUs?: number;
}

/** Runs trials of one scenario and counts them. */
export interface Trials {
  run(faults: readonly SearchFault[], variation?: Variation): TrialResult;
  /** Repeats an earlier trial, without checking or counting it. */
  replay(faults: readonly SearchFault[]): TrialResult;
  /** Returns a run of these faults that other trials can start from. */
  prefix(faults: readonly SearchFault[]): Prefix;
  /** Calls `finish`, which advances a run, and checks that run with its final schedule. It need not have ended. */
  follow(finish: () => void, run: FollowedRun): TrialResult;
  readonly count: number;
  /** The events of all runs, which measure their cost on any machine. */
  readonly events: number;
  /** Whether a checked run has stopped at a limit of the scenario, so that its rest is unknown. */
  readonly isTruncated: boolean;
  /** Whether a schedule has lost, delayed or duplicated a message. */
  readonly hasMessageFaults: boolean;
  /** The first trial with `isPending`. */
  readonly pending: TrialResult | undefined;
}

export interface Prefix {
  /**
   * Runs a schedule that behaves like the prefix before `untilUs`. The common part is simulated only once if the calls
   * have ascending times. With `skipGoals`, the goals are not checked.
   */
  run(faults: readonly SearchFault[], untilUs: number, skipGoals?: true): TrialResult;
  /** Returns the prefix of a longer schedule. */
  branch(faults: readonly SearchFault[]): Prefix;
}

interface FollowedRun {
  readonly world: World;
  readonly schedule: { readonly faults: readonly SearchFault[]; readonly variation: Variation };
}

/** Extra trace capacity for the next run. One more fault rarely adds more events than this. */
const SPARE_EVENTS = 100;
/** With fewer repeated events in a run, looking for an idle loop costs more than it saves. */
const MIN_IDLE_EVENTS = 100;

/** Returns a scenario with the same runs, which is faster because it does not track the lines of a user's code. */
export function withoutLines(scenario: Scenario): Scenario {
  const model = scenario.world.model.withoutLines?.();
  return model === undefined ? scenario : { ...scenario, world: { ...scenario.world, model } };
}

export function createTrials(original: Scenario, goals: readonly Goal[], idleRuns?: IdleRuns): Trials {
  const scenario = withoutLines(original);
  const header = headerOf(scenario);
  let options: WorldOptions = {};
  let count = 0;
  let events = 0;
  let isTruncated = false;
  let hasMessageFaults = false;
  let pending: TrialResult | undefined;
  let maxEvents = MIN_IDLE_EVENTS;
  let idle: IdleRuns | undefined;
  const noted = (trial: TrialResult): TrialResult => {
    events += trial.trace.length;
    if (trial.isPending === true) pending ??= trial;
    return trial;
  };
  const run = (faults: readonly SearchFault[], checked: readonly Goal[], start?: World): TrialResult => {
    const trial = finishRun(scenario, faults, checked, header, (spec) => start ?? createWorld(spec, options), idle);
    if (idle !== idleRuns && trial.trace.length > maxEvents && hasLongIdleLoop(trial.trace)) idle = idleRuns;
    maxEvents = Math.max(maxEvents, trial.trace.length);
    options = { events: trial.trace.length + SPARE_EVENTS };
    hasMessageFaults ||= faults.some(({ kind }) => kind === 'lose' || kind === 'delay' || kind === 'duplicate');
    isTruncated ||= checked.length > 0 && trial.isTruncated === true;
    return noted(trial);
  };
  const safetyGoals = goals.filter(({ needsEnd }) => !needsEnd);
  // A goal about the end can rely on the times of operations, such as a last read after all faults.
  const goalsFor = ({ timesUs }: Variation = {}): readonly Goal[] =>
    timesUs === undefined || original.explore?.startTimes === 'any' ? goals : safetyGoals;
  /** A run that has been forked, amended or shortened proves no failure, so a failure is repeated from the start. */
  const confirmed = (trial: TrialResult, variation?: Variation): TrialResult => {
    if (!trialFailed(trial)) return noted(trial);
    const faults = trial.faults.map(({ arrivalUs: _, ...fault }: SearchFault & { arrivalUs?: number }) => fault);
    const fresh = tryRun(withVariation(original, variation), faults, goalsFor(variation));
    return isVaried(variation) ? { ...fresh, variation } : fresh;
  };
  const specOf = (faults: readonly SearchFault[]): WorldSpec => withFaults(scenario, faults).world;
  const prefixAt = (world: World): Prefix => ({
    run(faults, untilUs, skipGoals) {
      count++;
      runBefore(world, untilUs);
      const fork = forkWorld(world, specOf(faults), options);
      const trial = run(faults, skipGoals === true ? [] : goals, fork);
      if (trialFailed(trial)) return confirmed(trial);
      return fork === undefined ? trial : { ...trial, shared: { source: world, events: world.log.length } };
    },
    branch: (faults) => prefixAt(forkWorld(world, specOf(faults), options) ?? createWorld(specOf(faults), options)),
  });
  return {
    run(faults, variation) {
      count++;
      if (isVaried(variation))
        return noted({ ...tryRun(withVariation(scenario, variation), faults, goalsFor(variation)), variation });
      const trial = run(faults, goals);
      return idle?.ignoresHistory === true ? confirmed(trial) : trial;
    },
    replay: (faults) => run(faults, []),
    prefix: (faults) => prefixAt(createWorld(specOf(faults), options)),
    follow(finish, followed) {
      count++;
      try {
        finish();
      } catch (error) {
        const { faults, variation } = followed.schedule;
        return confirmed({ faults, trace: EMPTY_TRACE, defect: errorMessage(error) }, variation);
      }
      const { world, schedule } = followed;
      const checked = world.over === undefined ? safetyGoals : goalsFor(schedule.variation);
      const varied = withVariation(scenario, schedule.variation);
      return confirmed(
        checkGoals(varied, schedule.faults, checked, world, traceOf(header, world.log)),
        schedule.variation,
      );
    },
    get isTruncated() {
      return isTruncated;
    },
    get hasMessageFaults() {
      return hasMessageFaults;
    },
    get pending() {
      return pending;
    },
    get events() {
      return events;
    },
    get count() {
      return count;
    },
  };
}

function hasLongIdleLoop(trace: Trace): boolean {
  return repetitionsOf(trace).reduce((sum, mark) => sum + mark, 0) >= MIN_IDLE_EVENTS;
}

export function tryRun(
  scenario: Scenario,
  schedule: readonly SearchFault[],
  goals: readonly Goal[],
  options: WorldOptions = {},
): TrialResult {
  return finishRun(scenario, schedule, goals, headerOf(scenario), (spec) => createWorld(spec, options));
}

/** Runs the world that `start` returns to its end, and checks the goals. */
function finishRun(
  scenario: Scenario,
  schedule: readonly SearchFault[],
  goals: readonly Goal[],
  header: TraceHeader,
  start: (spec: WorldSpec) => World,
  idleRuns?: IdleRuns,
): TrialResult {
  let world: World;
  let signature: string | undefined;
  let trace = EMPTY_TRACE;
  try {
    world = start(withFaults(scenario, schedule).world);
    trace = traceOf(header, world.log);
    if (idleRuns === undefined) runToEnd(world);
    else signature = idleRuns.finish(world, trace);
  } catch (error) {
    const faults = trace === EMPTY_TRACE ? schedule : withObservations(schedule, trace);
    return { faults, trace, defect: errorMessage(error) };
  }
  const pendingRules = signature === undefined ? undefined : idleRuns?.pendingRules(signature);
  return checkGoals(scenario, schedule, goals, world, trace, pendingRules);
}

function checkGoals(
  scenario: Scenario,
  schedule: readonly SearchFault[],
  goals: readonly Goal[],
  world: World,
  trace: Trace,
  pendingRules?: Set<string>,
): TrialResult {
  const faults = withObservations(schedule, trace);
  const error = world.over?.error;
  if (error !== undefined)
    return goals.length === 0 || startsTooLate(scenario, faults, trace)
      ? { faults, trace }
      : { faults, trace, error, broken: { goal: NO_ERROR, event: trace.length - 1 } };
  let passed: TrialResult = { faults, trace };
  for (const goal of goals) {
    if (goal.needsEnd && !faults.every((fault) => faultEndsBy(fault, world.spec.untilUs / 2))) continue;
    const event = findViolation(goal, trace);
    if (event < 0 || startsTooLate(scenario, faults, trace)) continue;
    const broken = { faults, trace, broken: { goal, event } };
    if (goal.property.kind !== 'invariant') return broken;
    const isOwnEndRule = goal.needsEnd && isOwnCode(scenario);
    if (isOwnEndRule && (pendingRules?.has(goal.id) === true || awaitsTimeout(world.spec, trace, goal.id))) {
      pendingRules?.add(goal.id);
      passed = { ...passed, isPending: true };
      continue;
    }
    // An end-of-run invariant that holds in a longer run is not violated: the run ends too early.
    const longer = runLonger(world.spec, [goal.id]);
    if (longer?.holdsFrom.has(goal.id) === true) continue;
    return isOwnEndRule && longer?.world.over?.reason === 'until'
      ? { ...broken, observedUs: longer.world.nowUs }
      : broken;
  }
  return world.over?.reason === 'limit' ? { ...passed, isTruncated: true } : passed;
}

export function withFaults(scenario: Scenario, faults: readonly SearchFault[]): Scenario {
  return { ...scenario, world: { ...scenario.world, faults: [...scenario.world.faults, ...toFaultSpecs(faults)] } };
}

/** A fault that counts events can move beyond `explore.until` when another fault is added or removed. */
function startsTooLate({ explore }: Scenario, faults: readonly SearchFault[], trace: Trace): boolean {
  const untilUs = explore?.until;
  return untilUs !== undefined && faults.some((fault) => faultStartUs(fault, trace) >= untilUs);
}

/** The answer to a puzzle does not count, because it must make progress within the puzzle's run. */
export function isOwnCode({ world: { model } }: Scenario): boolean {
  return model.sources?.entries.length === 1;
}

export function trialFailed({ broken, defect }: TrialResult): boolean {
  return broken !== undefined || defect !== undefined;
}

const EMPTY_TRACE = { length: 0 } as Trace;
