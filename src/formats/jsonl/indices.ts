import { firstWhere } from '../../base/structures/binary-search';

/**
 * Maps the event numbers of a file to rows. They are equal in a complete file. If lines were removed they diverge, and
 * causes must still resolve to the right events.
 */
export interface Indices {
  /** Registers event number `i` as the next row. Returns false if the number is a duplicate. */
  add(i: number): boolean;
  /** Returns the row of event number `i`, or -1. */
  rowOf(i: number): number;
  /** The event number expected in the next line. */
  readonly next: number;
  /** True if every event number so far equals its row. */
  readonly isIdentity: boolean;
}

/** Consecutive numbers in consecutive rows. */
interface Run {
  readonly number: number;
  readonly row: number;
  length: number;
}

export function createIndices(): Indices {
  /** Sorted by event number. */
  const runs: Run[] = [];
  /** Rows of the events whose number is out of order. */
  const outOfOrder = new Map<number, number>();
  let rows = 0;
  let next = 0;

  return {
    get next() {
      return next;
    },
    get isIdentity() {
      return runs.length === 0 || (runs[0]!.number === 0 && runs[0]!.length === rows);
    },
    add(i) {
      const row = rows++;
      const last = runs[runs.length - 1];
      if (i >= next) {
        if (last !== undefined && i === last.number + last.length && row === last.row + last.length) last.length++;
        else runs.push({ number: i, row, length: 1 });
        next = i + 1;
        return true;
      }
      if (rowOf(i) >= 0) return false;
      outOfOrder.set(i, row);
      return true;
    },
    rowOf,
  };

  function rowOf(i: number): number {
    const started = firstWhere(0, runs.length, (k) => runs[k]!.number > i);
    const run = runs[started - 1];
    if (run !== undefined && i < run.number + run.length) return run.row + (i - run.number);
    return outOfOrder.get(i) ?? -1;
  }
}
