/**
 * Finds the ages that a user's code compares with a limit, such as `now - rotatedAt < 30_000`. A probe advances all
 * clocks between two readings, and bisects the jump from which the rest of the run differs.
 */
import { advanceClocks } from '../../kernel/idle-time';
import { cloneWorld, createWorld, runBefore, step } from '../../kernel/world';
import type { World } from '../../kernel/world';
import { KIND, nodeOf, traceOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { eventKey } from '../faults/moments';
import { MAX_JUMP_US, smallestJump } from '../runs/clock-probes';
import type { CodeLimit, Experiment } from './code-limit';
import { RunComparison } from './run-comparison';

/** A value that differs between this jump and `MAX_JUMP_US` is a timestamp, in whatever unit. */
const OTHER_JUMP_US = Math.floor(MAX_JUMP_US * Math.E);
const SECOND_US = 1_000_000;
const MINUTE_US = 60 * SECOND_US;
const MAX_EXPIRIES = 4;
const MAX_READINGS_PER_HANDLER = 3;
const MAX_EVENTS = 60_000;
/** A jump can start a loop that catches up with the clock. */
const MAX_EXTRA_EVENTS = 200;

export function* expiryLimits(experiments: readonly Experiment[]): Generator<void, CodeLimit[], void> {
  const limits: CodeLimit[] = [];
  const measured = new Set<string>();
  let events = 0;
  let isExhausted = false;
  for (const experiment of experiments) {
    const start = createWorld(experiment.spec);
    for (const { reading, previousUs } of probedReadings(experiment.trace)) {
      // Each run that exhausts a limit of the sandbox can take seconds.
      if (events > MAX_EVENTS || isExhausted) return limits;
      runBefore(start, experiment.trace.t[reading]!);
      for (const { node, dueUs } of expiriesFrom(start, experiment.trace, reading))
        limits.push({ kind: 'expiry', node, dueUs, ageUs: dueUs - previousUs, experiment });
      yield;
    }
  }
  return limits;

  function* expiriesFrom(start: World, trace: Trace, reading: number): Generator<Pick<CodeLimit, 'node' | 'dueUs'>> {
    const from = start.log.length;
    const runAfter = (jumpUs: number): Trace => {
      const world = cloneWorld(start);
      advanceClocks(world, roundedJump(jumpUs));
      while (world.log.length < trace.length + MAX_EXTRA_EVENTS && step(world));
      events += world.log.length - from;
      isExhausted ||= world.over?.error?.exhausted === true;
      return traceOf(trace.header, world.log);
    };
    const final = runAfter(MAX_JUMP_US);
    if (isExhausted || new RunComparison(from, final, final).firstChange(final, trace) === undefined) return;
    const comparison = new RunComparison(from, final, runAfter(OTHER_JUMP_US));
    const effect = comparison.firstChange(final, trace);
    const key = `${handlerOf(trace, reading)} ${effect?.key}`;
    if (effect === undefined || measured.has(key)) return;
    measured.add(key);

    let earlyUs = 0;
    for (let count = 0; count < MAX_EXPIRIES; count++) {
      const early = runAfter(earlyUs);
      if (comparison.firstChange(final, early) === undefined) return;
      const jumpUs = smallestJump(
        earlyUs,
        SECOND_US,
        (us) => comparison.firstChange(early, runAfter(us)) !== undefined,
      );
      const expired = runAfter(jumpUs);
      const change = comparison.firstChange(early, expired);
      if (change === undefined) return;
      const compared = expired.kind.lastIndexOf(KIND.clock, change.event);
      const dueUs = roundedJump(jumpUs) + expired.t[compared]!;
      yield { node: nodeOf(expired, compared), dueUs };
      // With this jump, even the first reading is past the expiry.
      earlyUs = Math.max(jumpUs, Math.ceil((dueUs - trace.t[reading]!) / SECOND_US) * SECOND_US);
    }
  }
}

/** Code that truncates its readings to seconds or minutes must not see another phase after each jump. */
function roundedJump(jumpUs: number): number {
  const unitUs = jumpUs > 100 * MINUTE_US ? MINUTE_US : jumpUs > SECOND_US ? SECOND_US : 1;
  return jumpUs - (jumpUs % unitUs);
}

/** Returns the first clock readings of each handler, and the time of the reading before each. */
function probedReadings(trace: Trace): { readonly reading: number; readonly previousUs: number }[] {
  const readings: ReturnType<typeof probedReadings> = [];
  const counts = new Map<string, number>();
  let previousUs = 0;
  for (let reading = 0; reading < trace.length; reading++) {
    if (trace.kind[reading] !== KIND.clock || trace.t[reading] === previousUs) continue;
    const handler = handlerOf(trace, reading);
    counts.set(handler, (counts.get(handler) ?? 0) + 1);
    if (counts.get(handler)! <= MAX_READINGS_PER_HANDLER) readings.push({ reading, previousUs });
    previousUs = trace.t[reading]!;
  }
  return readings;
}

function handlerOf(trace: Trace, reading: number): string {
  return eventKey(trace, Math.max(0, trace.cause[reading]!));
}
