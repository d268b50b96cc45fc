/**
 * Compares two runs, aligned by cause: the events in both, the events in only one, those with different content or
 * time, and the point where the runs diverge.
 *
 * Every event of either run is in exactly one row, and the row order is consistent with both runs (see merging.ts). The
 * first differing row therefore has no difference among its causes. Any other difference may result from it, but not
 * the reverse.
 */
import { grouped } from '../../base/wording/count';
import type { Trace } from '../trace';
import { sameContent } from './content';
import type { EqualityCache } from './content';
import { startMergeJob } from './merging';
import { causeOf, startPairing } from './pairing';

/**
 * How a row differs. `later` and `earlier` give its time in the right run relative to the left. `changed` means
 * different content, at any time.
 */
const CHANGES = ['same', 'later', 'earlier', 'changed', 'left', 'right'] as const;
export type Change = (typeof CHANGES)[number];
export const CHANGE = Object.freeze(Object.fromEntries(CHANGES.map((change, code) => [change, code]))) as {
  readonly [K in Change]: number;
};

export interface RunComparison {
  readonly left: Trace;
  readonly right: Trace;
  /**
   * Node names of both runs, those of the left run first. `rightNodes` maps each node of the right run to its index
   * here.
   */
  readonly nodes: readonly string[];
  readonly rightNodes: readonly number[];
  /** Number of rows. */
  readonly length: number;
  /** The event of each row in either run, or -1. */
  readonly ofLeft: Int32Array;
  readonly ofRight: Int32Array;
  /** The `CHANGE` code of each row. */
  readonly change: Uint8Array;
  /** 1 for each event of the left run whose pair is weak: equal in content, but with different causes. */
  readonly weak: Uint8Array;
  /** The row of each event. */
  readonly rowOfLeft: Int32Array;
  readonly rowOfRight: Int32Array;
  /** Number of rows per kind of change. */
  readonly counts: { readonly [K in Change]: number };
  /** The first row that differs, or -1 when the runs are the same. */
  readonly first: number;
}

export interface CompareJob {
  /** Processes about `maxEvents` events. Returns true once `result` is available. */
  advance(maxEvents: number): boolean;
  readonly result: RunComparison | undefined;
  /** Progress from 0 to 1. */
  readonly fraction: number;
}

/** Longer runs would need too much memory and time. */
const MAX_COMPARED_EVENTS = 1_000_000;

/** Returns the reason why two runs cannot be compared, or undefined if they can. */
export function checkComparable(left: Trace, right: Trace): string | undefined {
  const longest = Math.max(left.length, right.length);
  if (longest <= MAX_COMPARED_EVENTS) return undefined;
  return `Runs of at most ${grouped(MAX_COMPARED_EVENTS)} events can be compared; one of these has ${grouped(longest)}.`;
}

/** Starts comparing two finished runs. Throws if they are too long, so call `checkComparable` first. */
export function startCompareJob(left: Trace, right: Trace): CompareJob {
  const error = checkComparable(left, right);
  if (error !== undefined) throw new RangeError(error);
  const pairing = startPairing(left, right);
  const merging = startMergeJob(left, right, pairing);
  const total = left.length + right.length;
  let paired = false;
  let merged = false;
  let nextRow = 0;
  let change = new Uint8Array(0);
  const rowOfLeft = new Int32Array(left.length);
  const rowOfRight = new Int32Array(right.length);
  const counts = { same: 0, later: 0, earlier: 0, changed: 0, left: 0, right: 0 };
  const equalParts: EqualityCache = new WeakMap();
  let first = -1;
  let result: RunComparison | undefined;

  return {
    get result() {
      return result;
    },
    get fraction() {
      if (result !== undefined || total === 0) return 1;
      return paired ? 0.3 + (0.4 * merging.length) / total + (0.3 * nextRow) / total : 0.1;
    },
    advance(maxEvents) {
      if (result !== undefined) return true;
      if (!paired) {
        paired = pairing.advance(maxEvents);
        return false;
      }
      if (!merged) {
        merged = merging.advance(maxEvents);
        if (merged) change = new Uint8Array(merging.length);
        return false;
      }
      for (const stop = Math.min(merging.length, nextRow + maxEvents); nextRow < stop; nextRow++) classifyRow(nextRow);
      if (nextRow < merging.length) return false;
      const { length } = merging;
      result = {
        left,
        right,
        length,
        change,
        weak: pairing.weak,
        rowOfLeft,
        rowOfRight,
        counts,
        first,
        nodes: pairing.nodes,
        rightNodes: pairing.rightNodes,
        ofLeft: merging.left.slice(0, length),
        ofRight: merging.right.slice(0, length),
      };
      return true;
    },
  };

  function classifyRow(row: number): void {
    const [i, j] = [merging.left[row]!, merging.right[row]!];
    if (i >= 0) rowOfLeft[i] = row;
    if (j >= 0) rowOfRight[j] = row;
    const rowChange = changeOf(i, j);
    change[row] = CHANGE[rowChange];
    counts[rowChange]++;
    if (first < 0 && rowChange !== 'same') first = row;
  }

  function changeOf(i: number, j: number): Change {
    if (j < 0) return 'left';
    if (i < 0) return 'right';
    if (!sameContent(left, i, right, j, equalParts)) return 'changed';
    const shift = right.t[j]! - left.t[i]!;
    if (shift === 0) return 'same';
    return shift > 0 ? 'later' : 'earlier';
  }
}

export function changeOf(comparison: RunComparison, row: number): Change {
  return CHANGES[comparison.change[row]!]!;
}

/**
 * Returns whether a row is early or late only because its cause is: it has the same content and the same delay after
 * its cause in both runs. Such a row adds no information.
 */
export function isShifted({ left, right, ofLeft, ofRight, rowOfLeft, change }: RunComparison, row: number): boolean {
  if (change[row] !== CHANGE.later && change[row] !== CHANGE.earlier) return false;
  const [i, j] = [ofLeft[row]!, ofRight[row]!];
  const [leftCause, rightCause] = [causeOf(left, i), causeOf(right, j)];
  return (
    leftCause >= 0 &&
    rightCause >= 0 &&
    ofRight[rowOfLeft[leftCause]!] === rightCause &&
    right.t[j]! - left.t[i]! === right.t[rightCause]! - left.t[leftCause]!
  );
}

/** Returns whether a row is a difference of its own, rather than equal or merely shifted with its cause. */
export function differs(comparison: RunComparison, row: number): boolean {
  return comparison.change[row] !== CHANGE.same && !isShifted(comparison, row);
}

/** Returns the row of the cause, or -1. Uses the left run if the row has an event there, otherwise the right run. */
export function causeRow({ left, right, ofLeft, ofRight, rowOfLeft, rowOfRight }: RunComparison, row: number): number {
  const i = ofLeft[row]!;
  const [trace, event, rows] = i >= 0 ? ([left, i, rowOfLeft] as const) : ([right, ofRight[row]!, rowOfRight] as const);
  const cause = causeOf(trace, event);
  return cause < 0 ? -1 : rows[cause]!;
}
