/** Jobs as generators, which yield between slices of work. */

/** Number of items per slice. */
export const SLICE = 10_000;

/**
 * Calls `work` for consecutive ranges [from, to) that cover [0, length), and yields between them. The loop stays in a
 * plain function, which engines optimize better than a generator.
 */
export function* inRanges(
  length: number,
  work: (from: number, to: number) => void,
  size = SLICE,
): Generator<void, void> {
  for (let from = 0; from < length; from += size) {
    if (from > 0) yield;
    work(from, Math.min(length, from + size));
  }
}

/** Runs a job to completion. */
export function runToEnd<T>(job: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = job.next();
    if (done === true) return value;
  }
}
