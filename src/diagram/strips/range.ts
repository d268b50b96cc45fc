/**
 * The part of the time axis that strips are laid out for. A short story is laid out once, in rows, so that the layout
 * stays valid when they grow. Anything else is laid out window by window, in pixels.
 */
import type { Frame } from '../frame';
import { heightOf, yOf, yOfTime } from '../layout/axis';
import type { Axis } from '../layout/axis';
import type { Moment } from '../layout/moments';
import { forEachVisibleChange } from '../layout/pieces';
import type { Changes } from '../../trace/state/track-changes';
import { OVERHANG_PX, START, positionOf, positionOfTime } from '../placement/row-positions';
import type { Position } from '../layout/strips';

export interface StripRange {
  readonly axis: Axis;
  /** True for a short story. */
  readonly isWhole: boolean;
  /** The start and the end of the lanes, which may be outside a window. */
  readonly start: Position;
  readonly end: Position;
  /** Anything after this position lies at the end. */
  readonly last: Position;
  /** The moments of a story, or else one row for each visible event. */
  readonly rows: readonly Pick<Moment, 'from' | 'instantTo' | 'events'>[];
  /** The last event that a step in the range can reveal. */
  readonly lastEvent: number;
  positionOf(event: number): Position;
  positionOfTime(us: number): Position;
  /** Returns the indices of the changes that are visible in the range. */
  indicesOf(changes: Pick<Changes, 'length' | 'event' | 'at'>): readonly number[];
}

/** A lane with more changes is sampled at the rows of its story. */
const MAX_CHANGES = 400;
/** When zoomed out, changes closer than this are merged. */
const FAR_PX = 6;

export function storyRange(axis: Axis): StripRange {
  const rows = axis.moments!.all;
  return {
    axis,
    isWhole: true,
    start: START,
    end: rows.length,
    last: rows.length - 1,
    rows,
    lastEvent: rows.at(-1)!.to - 1,
    positionOf: (event) => positionOf(axis, event),
    positionOfTime: (us) => positionOfTime(axis, us),
    indicesOf({ length, at }) {
      if (length <= MAX_CHANGES) return Array.from({ length }, (_, k) => k);
      return [...new Set(rows.flatMap(({ from, instantTo }) => [at(from - 1), at(instantTo - 1)]))].filter(
        (k) => k >= 0,
      );
    },
  };
}

export function windowRange({ axis, crowded, events, top, bottom, to }: Frame): StripRange {
  const { moments } = axis;
  const rows =
    moments === undefined
      ? events.map((event) => ({ from: event, instantTo: event + 1, events: [event] }))
      : [...new Set(events.map(moments.rowAt))].flatMap((row) => moments.all[row] ?? []);
  const end = heightOf(axis) - axis.marginPx + OVERHANG_PX;
  return {
    axis,
    isWhole: false,
    start: axis.marginPx - OVERHANG_PX,
    end,
    last: end,
    rows,
    lastEvent: to - 1,
    positionOf: (event) => yOf(axis, event),
    positionOfTime: (us) => yOfTime(axis, us),
    indicesOf(changes) {
      const indices: number[] = [];
      if (changes.length > 0)
        forEachVisibleChange(axis, changes, top, bottom, crowded ? FAR_PX : undefined, (k) => indices.push(k));
      return indices;
    },
  };
}
