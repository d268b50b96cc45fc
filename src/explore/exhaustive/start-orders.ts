/**
 * Finds other start times for the operations of a run. Each result moves one operation, together with the later ones of
 * its client. The search repeats this for each new order, and so reaches the orders that need several moves.
 */
import type { WorkloadItem } from '../../kernel/api/spec';
import { KIND } from '../../kernel/event';
import type { Scenario } from '../../scenario/scenario';
import { nodeOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import type { Bounds } from '../faults/candidate';
import { deadlinesOf, delayToNextOrder, eventKey, repetitionsOf, STEP_KINDS, timersOf } from '../faults/moments';
import type { TrialResult, Trials } from '../runs/try-run';
import type { Variation } from '../runs/variation';

/** An operation that moves together with the later ones of its client. */
export interface Move {
  readonly client: string;
  readonly currentUs: number;
  readonly earliestUs: number;
  readonly latestUs: number;
  variationAt(startUs: number): Variation;
}

export function movesOf(original: Scenario, current: Variation): Move[] {
  const { workload } = original.world;
  const untilUs = current.untilUs ?? original.world.untilUs;
  const startOf = (item: number): number => current.timesUs?.[item] ?? workload[item]!.atUs;
  return itemsByClient(workload).flatMap((items) =>
    items.map((item, position): Move => {
      const { client, atUs } = workload[item]!;
      const previous = items[position - 1];
      const currentUs = startOf(item);
      return {
        client,
        currentUs,
        earliestUs: previous === undefined ? 0 : startOf(previous) + atUs - workload[previous]!.atUs,
        // The second half of the run is left for the operations to finish.
        latestUs: Math.max(currentUs, untilUs / 2 - (startOf(items.at(-1)!) - currentUs)),
        variationAt(startUs) {
          const timesUs = { ...current.timesUs };
          for (const each of items.slice(position)) timesUs[each] = startOf(each) + startUs - currentUs;
          return { ...current, timesUs };
        },
      };
    }),
  );
}

/** Yields a trial without faults for each start time that changes the order of the run. `skip` can omit some. */
export function* otherStarts(
  original: Scenario,
  current: Variation,
  trials: Trials,
  bounds: Bounds,
  skip?: (startUs: number, untilUs: number) => number,
): Generator<TrialResult, void, void> {
  const untilUs = current.untilUs ?? original.world.untilUs;
  for (const move of movesOf(original, current))
    for (let us = move.earliestUs; us <= move.latestUs;) {
      const trial = trials.run([], move.variationAt(us));
      yield trial;
      const { trace } = trial;
      const nextOrderUs = us + delayToNextOrder(trace, movedInvocations(trace, move, us));
      us = Math.max(Math.min(nextOrderUs, nextExpiryUs(trace, us, untilUs, bounds)), skip?.(us, untilUs) ?? 0);
    }
}

/** Returns a test for the invocations that belong to a move, in a run in which the move starts at `startUs`. */
export function movedInvocations(trace: Trace, { client }: Move, startUs: number): (event: number) => boolean {
  return (event) => trace.kind[event] === KIND.invoke && trace.t[event]! >= startUs && nodeOf(trace, event) === client;
}

/** Returns the first start after an expiry that is pending at `startUs`, or Infinity. */
export function nextExpiryUs(trace: Trace, startUs: number, untilUs: number, bounds: Bounds): number {
  return expiriesOf(trace, untilUs, bounds)
    .filter((expiry) => isPending(expiry, startUs))
    .reduce((us, { dueUs }) => Math.min(us, dueUs + 1), Infinity);
}

/** A timer or a deadline. Even if it has no effect without faults, it matters whether an operation starts after it. */
interface Expiry {
  readonly setUs: number;
  readonly dueUs: number;
}

function isPending({ setUs, dueUs }: Expiry, us: number): boolean {
  return setUs < us && us <= dueUs;
}

function expiriesOf(trace: Trace, untilUs: number, { readsClock }: Bounds): Expiry[] {
  const repetitions = repetitionsOf(trace);
  const expiries = [...timersOf(trace), ...deadlinesOf(trace)]
    .filter(({ event }) => repetitions[event] === 0)
    .map(({ event, dueUs }) => ({ setUs: trace.t[event]!, dueUs }));
  const firstReadingUs = trace.t[trace.kind.subarray(0, trace.length).indexOf(KIND.clock)];
  if (readsClock !== true || firstReadingUs === undefined) return expiries;
  // One late expiry represents the deadlines that the code does not store.
  return [...expiries, { setUs: firstReadingUs, dueUs: firstReadingUs + Math.floor(untilUs / 4) }];
}

/** Runs have the same key if each node takes its steps in the same order, and their operations overlap in the same way. */
export function orderKey(trace: Trace, untilUs: number, bounds: Bounds): string {
  const repetitions = repetitionsOf(trace);
  const expiries = expiriesOf(trace, untilUs, bounds);
  const lanes = trace.header.nodes.map((): string[] => []);
  let returned = 0;
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind[event]!;
    if (kind === KIND.return) returned++;
    if (!STEP_KINDS.has(kind) || repetitions[event] === 1) continue;
    const steps = lanes[trace.node[event]!]!;
    steps.push(eventKey(trace, event));
    if (kind === KIND.deliver) steps.push(`from ${trace.node[originOf(trace, event)]}`);
    if (kind !== KIND.invoke) continue;
    const expired = expiries.filter(({ dueUs }) => dueUs < trace.t[event]!).length;
    const isIdle = expired > 0 && !expiries.some((expiry) => isPending(expiry, trace.t[event]!));
    steps.push(`${returned} ${expired > 0} ${isIdle}`);
  }
  return lanes.join('\n');
}

/** Returns the first event in the chain of causes of an event. */
export function originOf({ cause }: Trace, event: number): number {
  let origin = event;
  while (cause[origin]! >= 0) origin = cause[origin]!;
  return origin;
}

/** Whether each client's operations are at least as far apart as in the workload, which can rely on these intervals. */
export function keepsIntervals(workload: readonly WorkloadItem[], { timesUs }: Variation): boolean {
  const shiftOf = (item: number): number => (timesUs?.[item] ?? workload[item]!.atUs) - workload[item]!.atUs;
  return itemsByClient(workload).every((items) =>
    items.slice(1).every((item, i) => shiftOf(item) >= shiftOf(items[i]!)),
  );
}

/** Returns the indices of each client's items by time. An item with `after` follows its trigger, and is not moved. */
function itemsByClient(workload: readonly WorkloadItem[]): number[][] {
  const timed = [...workload.keys()].filter((item) => workload[item]!.after === undefined);
  timed.sort((a, b) => workload[a]!.atUs - workload[b]!.atUs);
  const clients = new Set(workload.map(({ client }) => client));
  return [...clients].map((client) => timed.filter((item) => workload[item]!.client === client));
}
