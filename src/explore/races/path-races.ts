/** Moves each operation along the path that a fault has opened. */
import type { Scenario } from '../../scenario/scenario';
import { nodeOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { movedInvocations, movesOf, nextExpiryUs } from '../exhaustive/start-orders';
import type { Move } from '../exhaustive/start-orders';
import type { Bounds } from '../faults/candidate';
import { delayToNextOrder, withConsequences } from '../faults/moments';
import type { SearchFault } from '../faults/search-fault';
import { trialFailed } from '../runs/try-run';
import type { TrialResult, Trials } from '../runs/try-run';
import type { FaultPath } from './fault-paths';
import type { Race } from './race-queue';

/** Yields after each schedule. `extendedUs` is the length of the longest run, if the search has extended the scenario's. */
export function* tryRaces(
  original: Scenario,
  races: readonly Race[],
  extendedUs: number | undefined,
  trials: Trials,
  bounds: Bounds,
): Generator<void, TrialResult | 'complete' | 'truncated', void> {
  let isTruncated = false;
  for (const { path, maxEvents } of races) {
    const endEvents = trials.events + maxEvents;
    // A shorter run costs less, and is enough if an operation can start until the end of the path.
    const fitsOwnRun = 2 * path.endUs < (path.variation.untilUs ?? original.world.untilUs);
    const untilUs = fitsOwnRun ? path.variation.untilUs : extendedUs;
    const moves = movesOf(original, { ...path.variation, ...(untilUs !== undefined && { untilUs }) });
    // An operation that the fault does not hit is the most likely to race with the path.
    moves.sort((a, b) => Number(movesFault(a, path)) - Number(movesFault(b, path)));
    for (const move of moves) {
      const latestUs = Math.min(move.latestUs, path.endUs + 1);
      let us = move.earliestUs;
      while (us <= latestUs && trials.events < endEvents) {
        const isCarried = movesFault(move, path);
        const fault = isCarried ? shifted(path.fault, us - move.currentUs) : path.fault;
        const trial = trials.run([fault], move.variationAt(us));
        yield;
        if (trialFailed(trial)) return trial;
        const { trace } = trial;
        const delayUs = (isCarried ? delayWithFault : delayPastFault)(trace, movedInvocations(trace, move, us), fault);
        const expiryUs = nextExpiryUs(trace, us, untilUs ?? original.world.untilUs, bounds);
        // A pause can hold the invocation itself, and then no event shows when the order changes.
        const boundaryUs = isCarried ? undefined : boundariesOf(fault).find((each) => each >= us);
        us = Math.min(us + delayUs, expiryUs, (boundaryUs ?? Infinity) + 1);
      }
      isTruncated ||= us <= latestUs;
    }
  }
  return isTruncated ? 'truncated' : 'complete';
}

/** A fault moves with the operation that it hits, because it would otherwise open another path. */
function movesFault({ client, currentUs }: Move, { operation }: FaultPath): boolean {
  return operation?.client === client && operation.atUs >= currentUs;
}

function shifted(fault: SearchFault, byUs: number): SearchFault {
  if (!('atUs' in fault)) return fault;
  const atUs = fault.atUs + byUs;
  if (fault.kind === 'crash' && fault.restartUs !== undefined)
    return { ...fault, atUs, restartUs: fault.restartUs + byUs };
  if (fault.kind === 'partition' && fault.untilUs !== undefined)
    return { ...fault, atUs, untilUs: fault.untilUs + byUs };
  return { ...fault, atUs };
}

/** Returns the delay to the next order if the fault moves too, and with it the steps that follow its end. */
function delayWithFault(trace: Trace, isMoved: (event: number) => boolean, fault: SearchFault): number {
  const isAtEnd = eventsAtEnd(trace, fault);
  return delayToNextOrder(trace, (event) => isMoved(event) || isAtEnd(event));
}

/** Returns the delay to the next order if the fault stays. An event that passes its start or end changes the order too. */
function delayPastFault(trace: Trace, isMoved: (event: number) => boolean, fault: SearchFault): number {
  const isAtEnd = eventsAtEnd(trace, fault);
  const boundaries = boundariesOf(fault);
  let delayUs = delayToNextOrder(trace, isMoved, isAtEnd);
  for (const [event, mark] of withConsequences(trace, isMoved, isAtEnd).entries())
    for (const boundaryUs of mark === 1 ? boundaries : [])
      if (trace.t[event]! <= boundaryUs) delayUs = Math.min(delayUs, boundaryUs + 1 - trace.t[event]!);
  return delayUs;
}

/** Returns a test for the events whose time is set by the end of a fault: a recovery, or the steps that a pause has held. */
function eventsAtEnd(trace: Trace, fault: SearchFault): (event: number) => boolean {
  const [, endUs] = boundariesOf(fault);
  return (event) => trace.t[event] === endUs && 'node' in fault && nodeOf(trace, event) === fault.node;
}

/** Returns the start and the end of a fault, as far as they are times. */
function boundariesOf(fault: SearchFault): number[] {
  if (!('atUs' in fault)) return [];
  if (fault.kind === 'pause') return [fault.atUs, fault.atUs + fault.forUs];
  if (fault.kind === 'crash') return [fault.atUs, fault.restartUs ?? Infinity];
  return fault.kind === 'partition' ? [fault.atUs, fault.untilUs ?? Infinity] : [fault.atUs];
}
