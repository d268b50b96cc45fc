/**
 * Idle periods that compressed time removes: intervals between two visible events that are longer than `idleUs`. They
 * are stored with prefix sums, so that a position on the axis is found by binary search.
 */
import { firstWhere } from '../../base/structures/binary-search';
import type { Columns } from '../../trace/trace';
import { eventOfRow, rowCount } from './rows';
import type { Rows } from './rows';

export interface Gaps {
  /** Threshold above which a period without events is removed. */
  readonly idleUs: number;
  /** Number of gaps. */
  readonly count: number;
  /** Times of the events before and after gap `k`. */
  fromUs(k: number): number;
  toUs(k: number): number;
  /** Returns the total duration of the gaps before gap `k`. */
  removedBeforeUs(k: number): number;
  /** Returns the number of gaps that end at or before `tUs`. */
  endedBy(tUs: number): number;
}

export interface GrowingGaps extends Gaps {
  /** Processes up to `maxEvents` of the events appended since the last call. Returns true if none are left. */
  update(columns: Columns, rows: Rows | undefined, maxEvents?: number): boolean;
}

export function createGaps(idleUs: number): GrowingGaps {
  const from: number[] = [];
  const to: number[] = [];
  /** Prefix sums of the gap durations, with one more entry than there are gaps. */
  const removedBefore: number[] = [0];
  let processed = 0;
  let lastUs = 0;

  return {
    idleUs,
    get count() {
      return from.length;
    },
    fromUs: (k) => from[k]!,
    toUs: (k) => to[k]!,
    removedBeforeUs: (k) => removedBefore[k]!,
    endedBy(tUs) {
      return firstWhere(0, to.length, (i) => to[i]! > tUs);
    },
    update(columns, rows, maxEvents = Infinity) {
      const all = rowCount(rows, columns.length);
      const total = Math.min(all, processed + maxEvents);
      const { t } = columns;
      for (; processed < total; processed++) {
        const us = t[eventOfRow(rows, processed)]!;
        if (processed > 0 && us - lastUs > idleUs) {
          from.push(lastUs);
          to.push(us);
          removedBefore.push(removedBefore[removedBefore.length - 1]! + us - lastUs);
        }
        lastUs = us;
      }
      return processed >= all;
    },
  };
}
