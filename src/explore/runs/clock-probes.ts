/**
 * Experiments that reveal the timeouts of polling code, such as `now - lockedAt > 30_000`, which has neither a timer nor
 * a stored deadline. A probe advances all clocks, and observes whether the next polls behave differently. It is not a
 * run of the scenario, so it never proves a failure.
 */
import { MAX_UNTIL_US } from '../../kernel/api/spec';
import type { WorldSpec } from '../../kernel/api/spec';
import { advanceClocks, skipToEnd } from '../../kernel/idle-time';
import { cloneWorld, createWorld, runBefore, step } from '../../kernel/world';
import type { World } from '../../kernel/world';
import { KIND, labelOf, traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { behaviorOf, hasRunningTimer, payloadText, timersOf } from '../faults/moments';

export interface ProbedTimeout {
  /** The time from the start of the probe until the timeout acts, to within about one poll. */
  readonly waitUs: number;
  /** Whether a rule was violated after the timeout. */
  readonly violates: boolean;
}

/** More than a year. */
export const MAX_JUMP_US = 13 * MAX_UNTIL_US;
const MAX_PROBE_EVENTS = 3_000;
const MAX_TIMEOUTS = 4;
const JUMP_GROWTH = 4;
const PRECISION = 0.02;
/** The number of consecutive timeouts for which pending work may wait. */
export const PENDING_ROUNDS = 3;

/** Whether a run has read a clock, and has a timer that is still running at its end. */
export function pollsWithClock(trace: Trace): boolean {
  const readsClock = trace.kind.subarray(0, trace.length).includes(KIND.clock);
  return readsClock && hasRunningTimer(trace);
}

/** Whether a run behaves differently if its clocks advance after each step. A mere timestamp makes no difference. */
export function dependsOnClock(spec: WorldSpec, trace: Trace): boolean {
  const world = createWorld(spec);
  do advanceClocks(world, Math.min(MAX_JUMP_US, 1_000 * spec.untilUs));
  while (step(world));
  return behaviorOf(traceOf(trace.header, world.log)) !== behaviorOf(trace);
}

/** Returns the timeouts that are pending at `atUs` in the run `trace`, and that need more than `minWaitUs`. */
export function probeTimeouts(spec: WorldSpec, trace: Trace, atUs: number, minWaitUs: number): ProbedTimeout[] {
  const start = openEndedWorld(spec, atUs);
  const windowUs = windowOf(trace);
  const from = start.log.length;
  const runAfter = (jumpUs: number): Trace => traceOf(trace.header, poll(cloneWorld(start), jumpUs, windowUs).log);
  let earlyUs = Math.max(0, minWaitUs - windowUs);
  const seen = new Set([behaviorOf(runAfter(earlyUs), from)]);
  const isNew = (jumpUs: number): boolean => !seen.has(behaviorOf(runAfter(jumpUs), from));
  const final = behaviorOf(runAfter(MAX_JUMP_US), from);
  const timeouts: ProbedTimeout[] = [];
  while (!seen.has(final) && timeouts.length < MAX_TIMEOUTS) {
    earlyUs = smallestJump(earlyUs, windowUs, isNew) + windowUs;
    const expired = runAfter(earlyUs);
    seen.add(behaviorOf(expired, from));
    timeouts.push({ waitUs: earlyUs, violates: expired.kind.subarray(from, expired.length).includes(KIND.violation) });
  }
  return timeouts;
}

/** Whether a rule that fails at the end of a run holds after a timeout that is longer than the run. */
export function awaitsTimeout(spec: WorldSpec, trace: Trace, rule: string): boolean {
  if (!pollsWithClock(trace)) return false;
  const start = openEndedWorld(spec, spec.untilUs);
  const holdsAfter = (jumpUs: number): boolean => {
    const world = cloneWorld(start);
    for (let round = 0; round < PENDING_ROUNDS; round++) poll(world, jumpUs, windowOf(trace));
    skipToEnd(world);
    const run = traceOf(trace.header, world.log);
    for (let event = 0; event < run.length; event++)
      if (run.kind[event] === KIND.violation && labelOf(run, event) === rule) return false;
    return world.over?.error === undefined;
  };
  // A jump also expires a lease that is being renewed, so a shorter timeout is left to a real continuation.
  return holdsAfter(MAX_JUMP_US) && !holdsAfter(Math.floor(spec.untilUs / 2));
}

/** The cost of a run once its first work is done. */
export interface PollingCost {
  readonly usPerEvent: number;
  /** The loops keep producing new values, as a heartbeat with a timestamp does, so each iteration gets its own faults. */
  readonly isBusy: boolean;
}

export function pollingCost(spec: WorldSpec, trace: Trace, atUs: number): PollingCost {
  const windowUs = windowOf(trace);
  const world = poll(openEndedWorld(spec, atUs), 0, windowUs);
  const run = traceOf(trace.header, world.log);
  const [from, fromUs] = [run.length, world.nowUs];
  const countPayloads = (): number => new Set(Array.from({ length: run.length }, (_, i) => payloadText(run, i))).size;
  const first = countPayloads();
  poll(world, 0, windowUs);
  const second = countPayloads();
  poll(world, 0, windowUs);
  return {
    usPerEvent: world.over?.reason === 'quiet' ? Infinity : (world.nowUs - fromUs) / Math.max(1, run.length - from),
    isBusy: first < second && second < countPayloads(),
  };
}

export function smallestJump(fromUs: number, windowUs: number, isNew: (jumpUs: number) => boolean): number {
  let [earlyUs, lateUs] = [fromUs, fromUs];
  do [earlyUs, lateUs] = [lateUs, Math.min(MAX_JUMP_US, JUMP_GROWTH * lateUs + windowUs)];
  while (lateUs < MAX_JUMP_US && !isNew(lateUs));
  while (lateUs - earlyUs > PRECISION * (lateUs + windowUs)) {
    const middleUs = Math.floor((earlyUs + lateUs) / 2);
    if (isNew(middleUs)) lateUs = middleUs;
    else earlyUs = middleUs;
  }
  return lateUs;
}

function openEndedWorld(spec: WorldSpec, atUs: number): World {
  const world = createWorld({ ...spec, untilUs: spec.untilUs + MAX_UNTIL_US });
  runBefore(world, atUs + 1);
  return world;
}

const MIN_WINDOW_US = 100_000;

/** Returns a duration in which every loop of a run polls again. */
function windowOf(trace: Trace): number {
  return timersOf(trace).reduce((us, { event, dueUs }) => Math.max(us, 2 * (dueUs - trace.t[event]!)), MIN_WINDOW_US);
}

function poll(world: World, jumpUs: number, windowUs: number): World {
  const endUs = world.nowUs + windowUs;
  const maxEvents = world.log.length + MAX_PROBE_EVENTS;
  advanceClocks(world, jumpUs);
  while (world.nowUs < endUs && world.log.length < maxEvents && step(world));
  return world;
}
