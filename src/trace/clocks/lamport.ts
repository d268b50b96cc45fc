/**
 * Lamport clocks over any trace (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM
 * 21(7), 1978, "Logical Clocks"). A node increments its counter at each event (IR1). On receiving a message, it
 * continues from the maximum of its own counter and the message's (IR2). Thus a → b implies L(a) < L(b), but not the
 * converse.
 *
 * Takes one pass and four bytes per event.
 */
import { grown } from '../../base/structures/collections';
import type { Columns } from '../../kernel/log';
import { isProcessEvent } from '../causality';
import { causeOf, otherCauseOf, columnArraysOf } from './order';
import type { ColumnArrays } from './order';

export interface LamportClocks {
  /** Number of events processed so far. */
  readonly length: number;
  /** Processes up to `maxEvents` new events. Returns true once the clocks are up to date. */
  update(maxEvents?: number): boolean;
  /** Returns the counter at an event, starting at 1, or undefined if it is display-only or not processed yet. */
  at(event: number): number | undefined;
}

export function createLamportClocks(columns: Columns): LamportClocks {
  let length = 0;
  let counts = new Int32Array(1024);
  /** The current counter of each node. */
  const current: number[] = [];

  return {
    get length() {
      return length;
    },
    update(maxEvents = Infinity) {
      const stop = Math.min(columns.length, length + maxEvents);
      if (stop > counts.length) {
        counts = grown(counts, Math.max(stop, counts.length * 2));
      }
      const rows = columnArraysOf(columns);
      for (; length < stop; length++) processEvent(rows, length);
      return length === columns.length;
    },
    at: (event) => (event < length && isProcessEvent(columns.kind[event]!) ? counts[event] : undefined),
  };

  function processEvent(rows: ColumnArrays, i: number): void {
    const node = rows.node[i]!;
    const inProcess = isProcessEvent(rows.kind[i]!);
    let highest = inProcess ? (current[node] ?? 0) : 0;
    const cause = causeOf(rows, i);
    if (cause >= 0 && counts[cause]! > highest) highest = counts[cause]!;
    const other = otherCauseOf(rows, i);
    if (other >= 0 && counts[other]! > highest) highest = counts[other]!;
    counts[i] = highest + 1;
    if (inProcess) current[node] = highest + 1;
  }
}

/**
 * Lamport's total order "⇒": by counter, then by process id as a string (1978, "Ordering the Events Totally"). Negative
 * if `a` comes first.
 */
export function compareLamport(
  a: { readonly count: number; readonly process: string },
  b: { readonly count: number; readonly process: string },
): number {
  if (a.count !== b.count) return a.count - b.count;
  return a.process < b.process ? -1 : a.process > b.process ? 1 : 0;
}
