/**
 * Maps time to the y axis, downward: one row per event or, in a story, per moment (`even`), a fixed number of
 * microseconds per pixel (`scale`), or to scale with idle periods removed (`compressed`).
 *
 * Even rows show order and never overlap; the scale shows durations. All mappings depend only on the columns and the
 * hidden events and run in logarithmic time, so a million events cost little more than a hundred. A hidden event is not
 * drawn and has no row: its position is the boundary between the adjacent rows, or its time.
 */
import { firstWhere } from '../../base/structures/binary-search';
import type { Columns } from '../../trace/trace';
import type { Gaps } from '../structure/gaps';
import { eventOfRow, rowCount, rowsBefore } from '../structure/rows';
import { momentsOf } from '../structure/row-axis';
import type { RowAxis } from '../structure/row-axis';

/** Height of a break, unless the idle period would be shorter to scale. */
const BREAK_PX = 34;

export interface Axis extends RowAxis {
  /** Replaces `moments.offsets`, once a short story is fitted. An extra entry ends the last row. */
  readonly offsets?: readonly number[] | undefined;
  /** Idle periods to remove when spacing is `compressed`. If absent, none are removed. */
  readonly gaps?: Gaps | undefined;
  /** Height of a row when spacing is `even`. A story may have additional space between its rows. */
  readonly rowPx: number;
  /** Microseconds per pixel when spacing is not `even`. Must be positive. */
  readonly usPerPx: number;
  /** Space above the first event and below the last. */
  readonly marginPx: number;
}

/** Returns the y of event `i`. Non-decreasing in `i`. */
export function yOf(axis: Axis, i: number): number {
  if (axis.spacing !== 'even') return yAt(axis, axis.columns.t[i]!);
  const { rows, moments, rowPx, marginPx } = axis;
  if (moments !== undefined) {
    const row = moments.rowAt(i);
    if (row < 0) return marginPx;
    const y = yOfRow(axis, row);
    if (i < moments.all[row]!.to) return y;
    return row + 1 < moments.all.length ? (y + yOfRow(axis, row + 1)) / 2 : y + rowPx / 2;
  }
  if (rows === undefined) return marginPx + (i + 0.5) * rowPx;
  const row = rows.rowOf(i);
  return row >= 0 ? marginPx + (row + 0.5) * rowPx : marginPx + rows.before(i) * rowPx;
}

/** Returns the y of a row with even spacing. */
export function yOfRow({ moments, offsets, marginPx, rowPx }: Axis, row: number): number {
  return marginPx + (moments === undefined ? row + 0.5 : (offsets ?? moments.offsets)[row]!) * rowPx;
}

/** Returns the y of a time. With even spacing, interpolates between the adjacent rows. */
export function yOfTime(axis: Axis, tUs: number): number {
  if (axis.spacing !== 'even') return yAt(axis, tUs);
  const count = drawnRowCount(axis);
  if (count === 0) return axis.marginPx;
  const next = firstWhere(0, count, (row) => timeOfRow(axis, row) > tUs);
  if (next === 0 || next === count) return yOfRow(axis, Math.max(0, next - 1));
  const [beforeUs, beforeY] = [timeOfRow(axis, next - 1), yOfRow(axis, next - 1)];
  return beforeY + ((yOfRow(axis, next) - beforeY) * (tUs - beforeUs)) / (timeOfRow(axis, next) - beforeUs);
}

/** Returns the time at y in microseconds, unrounded. The inverse of `yOfTime`. */
export function timeAt(axis: Axis, y: number): number {
  if (axis.spacing !== 'even') return timeAtScale(axis, y);
  const count = drawnRowCount(axis);
  if (count === 0) return 0;
  const next = firstWhere(0, count, (row) => yOfRow(axis, row) > y);
  if (next === 0 || next === count) return timeOfRow(axis, Math.max(0, next - 1));
  const [beforeUs, beforeY] = [timeOfRow(axis, next - 1), yOfRow(axis, next - 1)];
  return beforeUs + ((y - beforeY) / (yOfRow(axis, next) - beforeY)) * (timeOfRow(axis, next) - beforeUs);
}

function drawnRowCount({ moments, rows, columns }: Axis): number {
  return moments?.all.length ?? rowCount(rows, columns.length);
}

function timeOfRow({ moments, rows, columns }: Axis, row: number): number {
  return columns.t[moments === undefined ? eventOfRow(rows, row) : moments.all[row]!.events[0]!]!;
}

/** Height of the whole diagram, margins included. */
export function heightOf(axis: Axis): number {
  const { columns, rows } = axis;
  if (axis.spacing === 'even') {
    const count = drawnRowCount(axis);
    if (axis.offsets?.[count] !== undefined) return axis.marginPx + yOfRow(axis, count) - axis.rowPx / 2;
    return axis.marginPx + (count === 0 ? axis.marginPx : yOfRow(axis, count - 1) + axis.rowPx / 2);
  }
  // End at the last visible event; the rest would be one long empty period.
  const last = axis.gaps === undefined ? columns.length - 1 : eventOfRow(rows, rowCount(rows, columns.length) - 1);
  return axis.marginPx + (last < 0 ? axis.marginPx : yAt(axis, columns.t[last]!));
}

/** Returns the range of events in [top, bottom], including hidden ones. `to` is exclusive. */
export function eventsBetween(axis: Axis, top: number, bottom: number): { readonly from: number; readonly to: number } {
  const rows = momentsOf(axis)?.all;
  if (rows === undefined) return { from: firstAt(axis, top, false), to: firstAt(axis, bottom, true) };
  const first = firstWhere(0, rows.length, (row) => yOfRow(axis, row) >= top);
  const end = firstWhere(0, rows.length, (row) => yOfRow(axis, row) > bottom);
  return {
    from: rows.slice(first, end).reduce((from, { events }) => Math.min(from, events[0]!), rows[first - 1]?.to ?? 0),
    to: rows[end]?.from ?? axis.columns.length,
  };
}

/** The visible events among [from, to). */
export function visibleIn(axis: Axis, from: number, to: number): readonly number[] {
  const { rows } = axis;
  const first = rowsBefore(rows, from);
  return Array.from({ length: Math.max(0, rowsBefore(rows, to) - first) }, (_, k) => eventOfRow(rows, first + k));
}

/** Returns the visible event nearest to y, or -1 if there is none. If several share a position, returns the first. */
export function nearestEvent(axis: Axis, y: number): number {
  const { rows } = axis;
  const count = rowCount(rows, axis.columns.length);
  if (count === 0) return -1;
  const moments = momentsOf(axis)?.all;
  if (moments !== undefined) {
    const row = firstWhere(0, moments.length - 1, (each) => y < (yOfRow(axis, each) + yOfRow(axis, each + 1)) / 2);
    return moments[row]!.events[0]!;
  }
  const yOfVisible = (row: number): number => yOf(axis, eventOfRow(rows, row));
  const below = Math.min(count - 1, rowsBefore(rows, firstAt(axis, y, false)));
  if (below <= 0) return eventOfRow(rows, 0);
  const above = yOfVisible(below - 1);
  if (y - above >= yOfVisible(below) - y) return eventOfRow(rows, below);
  return eventOfRow(rows, rowsBefore(rows, firstAt(axis, above, false)));
}

/** An idle period that is removed from the axis: its position and its duration. */
export interface Break {
  /** Zero-based index of the break. */
  readonly k: number;
  readonly y1: number;
  readonly y2: number;
  /** Duration of the removed period. */
  readonly us: number;
}

/** Returns at most `limit` breaks in [top, bottom]. */
export function breaksBetween(axis: Axis, top: number, bottom: number, limit = 200): Break[] {
  const { gaps } = axis;
  if (axis.spacing !== 'compressed' || gaps === undefined) return [];
  const found: Break[] = [];
  const breakPx = breakPxOf(axis, gaps);
  for (let k = gaps.endedBy(timeAtScale(axis, top)); k < gaps.count && found.length < limit; k++) {
    const y1 = yOfBreak(axis, gaps, k);
    if (y1 > bottom) break;
    found.push({ k, y1, y2: y1 + breakPx, us: gaps.toUs(k) - gaps.fromUs(k) });
  }
  return found;
}

/**
 * Returns a scale in microseconds per pixel at which a typical message is clearly slanted: the median latency of up to
 * 1,000 messages spans `messagePx`. Falls back to the mean distance between events, or 1 if the trace has no duration.
 */
export function readableScale(columns: Columns, sendKind: number, messagePx = 44): number {
  const sample: number[] = [];
  const stride = Math.max(1, Math.floor(columns.length / 20_000));
  for (let i = 0; i < columns.length && sample.length < 1000; i += stride) {
    const end = columns.partner[i]!;
    if (columns.kind[i] !== sendKind || end <= i) continue;
    const latencyUs = columns.t[end]! - columns.t[i]!;
    if (latencyUs > 0) sample.push(latencyUs);
  }
  if (sample.length > 0) {
    sample.sort((a, b) => a - b);
    return sample[sample.length >> 1]! / messagePx;
  }
  const last = columns.length - 1;
  const extentUs = last > 0 ? columns.t[last]! - columns.t[0]! : 0;
  return extentUs > 0 ? extentUs / (last * messagePx) : 1;
}

/** Returns the y of a time on a scaled axis, with breaks removed. */
function yAt(axis: Axis, tUs: number): number {
  const { gaps, marginPx, usPerPx } = axis;
  if (axis.spacing !== 'compressed' || gaps === undefined) return marginPx + (tUs - startUs(axis)) / usPerPx;
  const k = gaps.endedBy(tUs);
  if (k < gaps.count && tUs > gaps.fromUs(k)) {
    const fraction = (tUs - gaps.fromUs(k)) / (gaps.toUs(k) - gaps.fromUs(k));
    return yOfBreak(axis, gaps, k) + fraction * breakPxOf(axis, gaps);
  }
  return marginPx + (tUs - startUs(axis) - gaps.removedBeforeUs(k)) / usPerPx + k * breakPxOf(axis, gaps);
}

/** The inverse of `yAt`. */
function timeAtScale(axis: Axis, y: number): number {
  const { gaps, marginPx, usPerPx } = axis;
  if (axis.spacing !== 'compressed' || gaps === undefined) return startUs(axis) + (y - marginPx) * usPerPx;
  const breakPx = breakPxOf(axis, gaps);
  // Count the breaks that end at or above y.
  const passed = firstWhere(0, gaps.count, (i) => yOfBreak(axis, gaps, i) + breakPx > y);
  if (passed < gaps.count) {
    const into = y - yOfBreak(axis, gaps, passed);
    if (into > 0) return gaps.fromUs(passed) + (into / breakPx) * (gaps.toUs(passed) - gaps.fromUs(passed));
  }
  return startUs(axis) + gaps.removedBeforeUs(passed) + (y - marginPx - passed * breakPx) * usPerPx;
}

function yOfBreak(axis: Axis, gaps: Gaps, k: number): number {
  return (
    axis.marginPx +
    (gaps.fromUs(k) - startUs(axis) - gaps.removedBeforeUs(k)) / axis.usPerPx +
    k * breakPxOf(axis, gaps)
  );
}

/** A break is never taller than its idle period would be to scale. */
function breakPxOf(axis: Axis, gaps: Gaps): number {
  return Math.min(BREAK_PX, gaps.idleUs / axis.usPerPx);
}

function startUs(axis: Axis): number {
  return axis.columns.length === 0 ? 0 : axis.columns.t[0]!;
}

/** Returns the first event at or below y, or strictly below y if `strict` is set. */
function firstAt(axis: Axis, y: number, strict: boolean): number {
  return firstWhere(0, axis.columns.length, (i) => (strict ? yOf(axis, i) > y : yOf(axis, i) >= y));
}
