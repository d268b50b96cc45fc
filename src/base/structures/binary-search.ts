/** Binary search. */

/** Returns the first index in [from, to) for which a monotonic predicate holds, or `to`. */
export function firstWhere(from: number, to: number, holds: (index: number) => boolean): number {
  let [low, high] = [from, to];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns whether an ascending list has a value in [from, to). */
export function hasValueIn(sorted: ArrayLike<number>, from: number, to: number): boolean {
  const index = firstWhere(0, sorted.length, (k) => sorted[k]! >= from);
  return index < sorted.length && sorted[index]! < to;
}
