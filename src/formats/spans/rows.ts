/**
 * Unsorted rows in columnar form. With half a million objects, garbage collection would cost more than the processing
 * itself.
 */

export interface RowColumns {
  readonly length: number;
  /** Time in nanoseconds, corrected for clock skew. */
  readonly t: Float64Array;
  readonly lane: Uint16Array;
  readonly kind: Uint8Array;
  /** Tie-breaker for equal times; less than 2^22. */
  readonly rank: Uint32Array;
  /** The row of the cause, or -1. */
  readonly cause: Int32Array;
  /** Index of the span, message or note that the row belongs to. */
  readonly source: Int32Array;
  /** 1 if the time was not recorded. */
  readonly untimed: Uint8Array;
}

export interface GrowingRows extends RowColumns {
  add(t: number, lane: number, kind: number, rank: number, source: number, cause: number, untimed: boolean): number;
}

export function createRows(capacity: number): GrowingRows {
  let size = Math.max(16, capacity);
  const rows = {
    length: 0,
    t: new Float64Array(size),
    lane: new Uint16Array(size),
    kind: new Uint8Array(size),
    rank: new Uint32Array(size),
    cause: new Int32Array(size),
    source: new Int32Array(size),
    untimed: new Uint8Array(size),
    add(t: number, lane: number, kind: number, rank: number, source: number, cause: number, untimed: boolean): number {
      const row = rows.length++;
      if (row === size) grow();
      rows.t[row] = t;
      rows.lane[row] = lane;
      rows.kind[row] = kind;
      rows.rank[row] = rank;
      rows.cause[row] = cause;
      rows.source[row] = source;
      rows.untimed[row] = untimed ? 1 : 0;
      return row;
    },
  };
  return rows;

  function grow(): void {
    size *= 2;
    const copyInto = <T extends { set(from: T): void }>(into: T, from: T): T => {
      into.set(from);
      return into;
    };
    rows.t = copyInto(new Float64Array(size), rows.t);
    rows.lane = copyInto(new Uint16Array(size), rows.lane);
    rows.kind = copyInto(new Uint8Array(size), rows.kind);
    rows.rank = copyInto(new Uint32Array(size), rows.rank);
    rows.cause = copyInto(new Int32Array(size), rows.cause);
    rows.source = copyInto(new Int32Array(size), rows.source);
    rows.untimed = copyInto(new Uint8Array(size), rows.untimed);
  }
}
