/**
 * Computes the visible segments of a track from the change lists of src/trace/state/track-changes.ts.
 *
 * A window has at most one segment every few pixels, and each is found by a search in the lane's list, so the cost
 * depends on the window and not on the trace.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { heightOf, yOf } from './axis';
import type { Axis } from './axis';
import type { Changes } from '../../trace/state/track-changes';

/** A range of a lane in which a track has one value. */
export interface TrackSegment {
  /** Index of the change that starts the segment. */
  readonly k: number;
  readonly y1: number;
  readonly y2: number;
  /** Whether the segment starts inside the window, rather than being clipped. */
  readonly begins: boolean;
}
/** Changes closer than this are merged; the last one wins. */
const MIN_PX = 2;

/** Returns the segments in [top, bottom] that have a value, from top to bottom. */
export function trackSegments(axis: Axis, changes: Changes, top: number, bottom: number): TrackSegment[] {
  const segments: TrackSegment[] = [];
  forEachVisibleChange(axis, changes, top, bottom, MIN_PX, (k, y1, y2) => {
    if (changes.value(k) > -Infinity)
      segments.push({ k, y1: Math.max(y1, top), y2: Math.min(y2, bottom), begins: y1 >= top });
  });
  return segments;
}

/** Calls `visit` for each change that is in effect in the window for more than `minPx`. */
export function forEachVisibleChange(
  axis: Axis,
  list: { readonly length: number; event(k: number): number },
  top: number,
  bottom: number,
  minPx = MIN_PX,
  visit: (k: number, y1: number, y2: number) => void,
): void {
  const end = heightOf(axis) - axis.marginPx + 14;
  const yOfChange = (k: number): number => yOf(axis, list.event(k));
  let k = Math.max(0, firstWhere(0, list.length, (at) => yOfChange(at) > top) - 1);
  while (k < list.length) {
    const y1 = yOfChange(k);
    if (y1 > bottom) return;
    // The last of several changes at one position wins.
    const after = gallop(k, list.length, (at) => yOfChange(at) > y1 + minPx);
    const last = Math.max(k, after - 1);
    const hasNext = last + 1 < list.length;
    const y2 = hasNext ? yOfChange(last + 1) : end;
    if (y2 >= top) visit(last, y1, y2);
    k = last + 1;
  }
}

/** Exponential search for a result that is probably close to `from`, where the predicate is false. */
function gallop(from: number, length: number, predicate: (k: number) => boolean): number {
  let low = from;
  let step = 1;
  while (low + step < length && !predicate(low + step)) {
    low += step;
    step *= 2;
  }
  const high = Math.min(length, low + step);
  return firstWhere(Math.min(low + 1, high), high, predicate);
}
