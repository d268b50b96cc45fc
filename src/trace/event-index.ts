/** The common part of the indexes that read a growing trace in slices. */
import type { Trace } from './trace';

export interface EventIndex {
  /** Number of events indexed so far. */
  readonly length: number;
  /** Indexes up to `maxEvents` new events. Returns true once the index is up to date. */
  update(maxEvents?: number): boolean;
}

/** `add` is called once for each event, in order. Extend the result with `Object.assign`; a spread copies `length`. */
export function createEventIndex(trace: Trace, add: (event: number) => void): EventIndex {
  let length = 0;
  return {
    get length() {
      return length;
    },
    update(maxEvents = Infinity) {
      const stop = Math.min(trace.length, length + maxEvents);
      for (; length < stop; length++) add(length);
      return length === trace.length;
    },
  };
}
