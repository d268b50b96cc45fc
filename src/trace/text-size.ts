/**
 * Estimates the size of a trace's states as text. In memory, the versions of a log share their entries. As text, a log
 * of fifty thousand writes is repeated fifty thousand times.
 */
import { KIND } from '../kernel/event';
import type { EventDetails } from '../kernel/event';
import { sizeOf } from '../base/structures/persistent';
import type { Trace } from './trace';

/** Above this size, a hash is computed only on explicit request. */
export const MAX_HASHED_ENTRIES = 10_000_000;
/** Above this size, the file would have many gigabytes and could not be opened again. */
export const MAX_WRITTEN_ENTRIES = 250_000_000;

/** Returns whether the lists and maps in all state events have more than `max` entries in total. */
export function hasMoreEntries(trace: Trace, max: number): boolean {
  let entries = 0;
  for (let i = 0; i < trace.length && entries <= max; i++) {
    if (trace.kind[i] !== KIND.state) continue;
    for (const value of Object.values((trace.detail(i) as EventDetails['state']).set))
      if (typeof value === 'object' && value !== null) entries += sizeOf(value);
  }
  return entries > max;
}
