/**
 * The happened-before relation over a trace (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
 * System", 1978), using the causes that the trace records instead of guessing them.
 *
 * An event depends on the previous event on its node and on its cause. On each node, an event's past is therefore a
 * prefix.
 *
 * Losses, partitions and violations are on a lane only for display. They are not process events, so the order of the
 * lane does not pass through them.
 */
import { EVENT_KINDS, KIND } from '../kernel/event';

/** Kinds that are on a lane only for display. */
const DISPLAY_ONLY: ReadonlySet<number> = new Set([KIND.lose, KIND.partition, KIND.heal, KIND.violation]);

/** Returns whether events of this kind are steps of their lane's process, rather than markers for display. */
export function isProcessEvent(kind: number): boolean {
  return PROCESS_KINDS[kind] === 1;
}

// A lookup table, because this is called for every event of long traces.
const PROCESS_KINDS = Uint8Array.from(EVENT_KINDS, (_, kind) => (DISPLAY_ONLY.has(kind) ? 0 : 1));
