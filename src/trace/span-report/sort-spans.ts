/** Sorting of span indexes by time, in slices. */
import { radixSortRows } from '../../base/structures/radix-sort';

/** Longer lists take more than one slice with a comparison sort. */
const MAX_DIRECT = 10_000;

/** Returns the spans in ascending order of `time`. The sort is stable, and may reorder `spans` in place. */
export function* sortSpans(spans: number[], time: (span: number) => number): Generator<void, number[]> {
  const { length } = spans;
  if (length <= MAX_DIRECT) return spans.sort((a, b) => time(a) - time(b));
  const t = new Float64Array(length);
  let isSorted = true;
  for (let n = 0; n < length; n++) {
    t[n] = time(spans[n]!);
    if (n > 0 && t[n]! < t[n - 1]!) isSorted = false;
  }
  if (isSorted) return spans;
  const order = yield* radixSortRows({ length, t, rank: new Uint32Array(length) });
  return spans.map((_, n) => spans[order[n]!]!);
}
