/** Measures the limits in a user's code, once per search. Each one leads to a failure, a longer run or a warning. */
import { MAX_UNTIL_US } from '../../kernel/api/spec';
import { createWorld, step } from '../../kernel/world';
import type { Scenario } from '../../scenario/scenario';
import { traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Bounds } from '../faults/candidate';
import { deadlinesOf, repetitionsOf, timersOf } from '../faults/moments';
import type { Goal } from '../goal';
import { codeLimitWarning } from '../report/limit-warnings';
import type { LimitWarning } from '../report/limit-warnings';
import { pollsWithClock, probeTimeouts } from '../runs/clock-probes';
import { lengthFor, lengthForActivity, lengthForWaits, MAX_RUN_EVENTS } from '../runs/run-length';
import { tryRun } from '../runs/try-run';
import type { TrialResult } from '../runs/try-run';
import { withVariation } from '../runs/variation';
import { attemptLimits } from './attempt-limits';
import type { CodeLimit, Experiment } from './code-limit';
import { experimentsOf } from './experiments';
import { expiryLimits } from './expiry-limits';
import { tryPastLimit } from './limit-trials';

interface ProbedLimits {
  readonly failure?: TrialResult;
  /** The length of the run that reaches the limits, as far as the search can afford it. */
  readonly neededUs?: number;
  /** The warning about the longest limit that the search does not reach. */
  readonly warning?: LimitWarning | undefined;
}

/** Faults end in the first half of a run. The start that represents all expiries is at its first quarter. */
const RUN_FACTORS = { attempts: 2.2, expiry: 4 };
/** Two measurements within this ratio are of the same limit. */
const SAME_LIMIT = 1.2;
const MAX_LIMITS = 6;
/** A loop that only a fault starts adds no further faults, so it costs less. */
const MAX_BUSY_EVENTS_WITH_FAULT = 1_500;

export function* probeLimits(
  scenario: Scenario,
  goals: readonly Goal[],
  bounds: Bounds,
): Generator<void, ProbedLimits, void> {
  const extendsRun = bounds.extendsRun === true;
  const probed = extendsRun ? withLengthForTimers(scenario) : scenario;
  const { untilUs } = probed.world;
  const experiments = yield* experimentsOf(probed, tryRun(probed, [], []).trace, bounds);
  const { limits: counts, loops } = yield* attemptLimits(experiments, bounds);
  const expiries = bounds.probesClocks === true ? yield* expiryLimits(experiments) : [];
  const limits = [...counts, ...expiries];
  // A longer run moves the late start past all limits, so then the earlier limits need their own trials too.
  if (limits.every((limit) => fitsInto(limit, untilUs))) return {};
  let neededUs = 0;
  let warning: LimitWarning | undefined;
  for (const limit of distinctLimits(limits)) {
    if (isStoredDeadline(limit, experiments[0]!) || isPolledTimeout(limit)) continue;
    const { kind, dueUs, experiment } = limit;
    const costly = [...new Set([experiment, ...loops])];
    const trialUs = extendsRun ? Math.max(untilUs, lengthFor(dueUs, RUN_FACTORS.attempts)) : untilUs;
    if (dueUs < trialUs && runWithin(experiment, trialUs, MAX_RUN_EVENTS.singleRun) !== undefined) {
      const failure = yield* tryPastLimit(scenario, goals, bounds, limit, experiments, trialUs);
      if (failure !== undefined) return { failure };
    }
    const lengthUs = lengthFor(dueUs, RUN_FACTORS[kind]);
    if (fitsInto(limit, untilUs)) continue;
    const isReachable =
      RUN_FACTORS[kind] * dueUs <= MAX_UNTIL_US && costly.every((each) => isAffordable(each, lengthUs));
    const isMissed = durationOf(limit) > (extendsRun || bounds.variesStarts === true ? untilUs / 2 : untilUs);
    if (extendsRun && isReachable) neededUs = Math.max(neededUs, lengthUs);
    else if (isMissed) warning ??= codeLimitWarning(limit, isReachable ? lengthUs : undefined);
    yield;
  }
  return { neededUs, warning };
}

function durationOf(limit: CodeLimit): number {
  return limit.kind === 'expiry' ? limit.ageUs : limit.dueUs;
}

function fitsInto(limit: CodeLimit, untilUs: number): boolean {
  return RUN_FACTORS[limit.kind] * durationOf(limit) <= untilUs;
}

/** The scenario's own run can end before its first poll. */
function withLengthForTimers(scenario: Scenario): Scenario {
  const { trace } = tryRun(scenario, [], []);
  const untilUs = Math.max(
    scenario.world.untilUs,
    lengthForWaits(trace, timersOf(trace)),
    lengthForActivity(scenario, trace),
  );
  return withVariation(scenario, { untilUs });
}

/** Returns the longest limits first. */
function distinctLimits(limits: readonly CodeLimit[]): CodeLimit[] {
  const distinct: CodeLimit[] = [];
  for (const limit of [...limits].sort((a, b) => durationOf(b) - durationOf(a)))
    if (!distinct.some(({ kind, dueUs }) => kind === limit.kind && isSameTime(dueUs, limit.dueUs)))
      distinct.push(limit);
  return distinct.slice(0, MAX_LIMITS);
}

function isSameTime(aUs: number, bUs: number): boolean {
  return Math.max(aUs, bUs) <= SAME_LIMIT * Math.min(aUs, bUs);
}

/** run-length.ts and limit-warnings.ts cover the deadlines that the run without faults stores. */
function isStoredDeadline({ dueUs }: CodeLimit, { trace }: Experiment): boolean {
  return deadlinesOf(trace).some((deadline) => isSameTime(deadline.dueUs, dueUs));
}

/** follow-ups.ts covers the timeouts that a poller checks. */
function isPolledTimeout({ dueUs, experiment: { spec, trace } }: CodeLimit): boolean {
  if (!pollsWithClock(trace)) return false;
  const atUs = Math.floor(Math.min(spec.untilUs, dueUs / 2));
  return probeTimeouts(spec, trace, atUs, 0).some(({ waitUs }) => isSameTime(atUs + waitUs, dueUs));
}

function isAffordable(experiment: Experiment, untilUs: number): boolean {
  const trace = runWithin(experiment, untilUs, MAX_RUN_EVENTS.idle);
  const maxBusy = experiment.faults.length === 0 ? MAX_RUN_EVENTS.busy : MAX_BUSY_EVENTS_WITH_FAULT;
  return trace !== undefined && repetitionsOf(trace).filter((mark) => mark === 0).length <= maxBusy;
}

/** Returns a longer run of an experiment, unless it has too many events. */
function runWithin({ spec, trace }: Experiment, untilUs: number, maxEvents: number): Trace | undefined {
  const world = createWorld({ ...spec, untilUs });
  while (step(world)) if (world.log.length > maxEvents) return undefined;
  return world.over?.reason === 'limit' ? undefined : traceOf(trace.header, world.log);
}
