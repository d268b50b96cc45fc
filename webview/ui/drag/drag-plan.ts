/** Converts drag positions to times and formats the drag label. Does not use the DOM. */
import { timeAt, yOf } from '../../../src/diagram/layout/axis';
import type { Axis } from '../../../src/diagram/layout/axis';
import { formatTime } from '../../../src/base/wording/time';
import { niceStep } from '../../../src/diagram/frame/gutter';

/** Pointer precision: times are rounded to about this many pixels. */
const SNAP_PX = 5;
/** Minimum rounding step at any scale. */
const MIN_STEP_US = 1;

/**
 * Returns the time at `y`, rounded to a multiple of 1, 2 or 5 times a power of ten that suits the local scale.
 *
 * Time is extrapolated past the last event. With even spacing it accelerates from the run's average rate, so that a
 * drag can reach far.
 */
export function snappedTimeAt(axis: Axis, y: number): number {
  return snappedTime((each) => extrapolatedTimeAt(axis, each), y);
}

export function snappedTime(timeOf: (y: number) => number, y: number): number {
  const us = timeOf(y);
  const precisionUs = Math.abs(timeOf(y + SNAP_PX) - timeOf(y - SNAP_PX)) / 2;
  const step = niceStep(Math.max(MIN_STEP_US, precisionUs));
  return Math.max(0, Math.round(us / step) * step);
}

function extrapolatedTimeAt(axis: Axis, y: number): number {
  const { columns, spacing, rowPx, usPerPx } = axis;
  const last = columns.length - 1;
  if (last < 0) return 0;
  const lastY = yOf(axis, last);
  if (y <= lastY) return timeAt(axis, y);
  const lastUs = columns.t[last]!;
  if (spacing !== 'even') return lastUs + (y - lastY) * usPerPx;
  const rows = (y - lastY) / rowPx;
  return lastUs + rows * (1 + rows) * Math.max(1000, (lastUs - columns.t[0]!) / (last + 1));
}

/** Example: `arrives at 62 ms, 22 ms later`. */
export function arrivalDragLabel(atUs: number, originalUs: number, earliestUs: number): string {
  if (atUs <= earliestUs) return `arrives at ${formatTime(earliestUs)}, the earliest possible`;
  return `arrives at ${formatTime(atUs)}${formatShift(atUs - originalUs)}`;
}

export function operationDragLabel(atUs: number, originalUs: number): string {
  return `begins at ${formatTime(atUs)}${formatShift(atUs - originalUs)}`;
}

/** Describes the pause or partition that a dragged rectangle adds. */
export function spanDragLabel(names: readonly string[], fromUs: number, toUs: number): string {
  const when = `from ${formatTime(fromUs)} to ${formatTime(toUs)}, ${formatTime(toUs - fromUs)}`;
  const [first, last] = [names[0] ?? '', names.at(-1) ?? ''];
  return names.length === 1 ? `pause ${first} ${when}` : `partition ${first} ✂ ${last} ${when}`;
}

function formatShift(us: number): string {
  return us === 0 ? '' : `, ${formatTime(Math.abs(us))} ${us > 0 ? 'later' : 'earlier'}`;
}
