/** Computes how long a run must be for `explore.extendRun`, so that faults can outlast the timers of the code. */
import { MAX_UNTIL_US } from '../../kernel/api/spec';
import { KIND } from '../../kernel/event';
import type { Scenario } from '../../scenario/scenario';
import { DEFAULT_UNTIL_US } from '../../scenario/schema/limits';
import type { Trace } from '../../trace/trace';
import { deadlinesOf, OBSERVABLE_KINDS, timersOf } from '../faults/moments';

/** The activity must fit into the first quarter: faults end in the first half, and the rest is for the recovery. */
const FACTOR = 4;
/** The max events of a longer run. The cost of a search is linear in idle events, and cubic in busy ones. */
export const MAX_RUN_EVENTS = { idle: 10_000, busy: 600, unknownTimeout: 3_000, singleRun: 50_000 };

/** Returns the length for the longest timer or stored deadline of a run. */
export function lengthForWaits(trace: Trace, waits = [...timersOf(trace), ...deadlinesOf(trace)]): number {
  return lengthFor(waits.reduce((us, { event, dueUs }) => Math.max(us, dueUs - trace.t[event]!), 0));
}

/** Returns the length for the operations and state changes of the run without faults. */
export function lengthForActivity({ world }: Scenario, trace: Trace): number {
  let lastUs = world.workload.reduce((us, { atUs }) => Math.max(us, atUs), 0);
  let readsClock = false;
  for (let event = 0; event < trace.length; event++) {
    if (OBSERVABLE_KINDS.has(trace.kind[event]!)) lastUs = Math.max(lastUs, trace.t[event]!);
    readsClock ||= trace.kind[event] === KIND.clock;
  }
  // A deadline that the code does not store is unknown, and a long run costs little unless the code polls.
  // follow-ups.ts measures the timeouts of code that does.
  const isQuiet = timersOf(trace).every(({ dueUs }) => dueUs < world.untilUs);
  return Math.max(lengthFor(lastUs), readsClock && isQuiet ? DEFAULT_UNTIL_US : 0);
}

/** Rounds up to one significant digit. */
export function lengthFor(activityUs: number, factor = FACTOR): number {
  const us = Math.ceil(factor * activityUs);
  let unit = 1;
  while (unit * 10 <= us) unit *= 10;
  return Math.min(MAX_UNTIL_US, Math.ceil(us / unit) * unit);
}
