/** Sorting of rows by time, in slices. */

const BITS = 11;
const DIGITS = 1 << BITS;
/** 2^32, which splits a time into two 32-bit keys. */
const HIGH = 4_294_967_296;

/** Returns the rows sorted by time, then by a rank below 2^22. A stable LSD radix sort that yields after each pass. */
export function* radixSortRows({
  length,
  t,
  rank,
}: {
  readonly length: number;
  readonly t: Float64Array;
  readonly rank: Uint32Array;
}): Generator<void, Uint32Array> {
  let minTime = Infinity;
  for (let row = 0; row < length; row++) if (t[row]! < minTime) minTime = t[row]!;
  const low = new Uint32Array(length);
  const high = new Uint32Array(length);
  for (let row = 0; row < length; row++) {
    const offset = Math.floor(t[row]! - minTime);
    low[row] = offset % HIGH;
    high[row] = offset / HIGH;
  }
  yield;
  let order = new Uint32Array(length);
  for (let row = 0; row < length; row++) order[row] = row;
  let next = new Uint32Array(length);
  for (const [keys, bits] of [
    [rank, 22],
    [low, 32],
    [high, 22],
  ] as const) {
    for (let shift = 0; shift < bits; shift += BITS) {
      const ends = new Uint32Array(DIGITS);
      for (let row = 0; row < length; row++) ends[(keys[row]! >>> shift) & (DIGITS - 1)]!++;
      if (ends.includes(length)) continue;
      for (let digit = 0, sum = 0; digit < DIGITS; digit++) {
        const count = ends[digit]!;
        ends[digit] = sum;
        sum += count;
      }
      for (let n = 0; n < length; n++) {
        const row = order[n]!;
        next[ends[(keys[row]! >>> shift) & (DIGITS - 1)]!++] = row;
      }
      [order, next] = [next, order];
      yield;
    }
  }
  return order;
}
