/** Chooses the time range of the span tree, so that work after the response does not make the bars unreadable. */
import { hasTimes, timedSpan } from '../../trace/span-report/tree-rows';
import type { TreeRows } from '../../trace/span-report/tree-rows';
import type { TimeRange } from '../timeline/idle-time';

/** A bar is readable from this share of the range. */
const MIN_BAR_SHARE = 0.02;
/** The range stays that of the whole trace while the root takes this share of it. */
const MIN_ROOT_SHARE = 0.25;

/**
 * Returns the widest range in which half of the bars in view are readable, or else the range with the most readable
 * bars. The candidates are the whole trace, the rows in view, and the request that contains the current row. A range
 * must show half of the rows.
 */
export function fittedRange(rows: TreeRows, extent: TimeRange, inView: Int32Array, current: number): TimeRange {
  const { start, end, us } = rows;
  const timed = Array.from(inView).filter((row) => isTimed(rows, row));
  // A folded row shows how long its spans continue, but nothing shows one whose clock is behind.
  const firstUs = timed.reduce((first, row) => Math.min(first, start[row]!), start[0]!);
  const whole = firstUs > extent.start && firstUs < extent.end ? { start: firstUs, end: extent.end } : extent;
  if (us[0]! >= (whole.end - whole.start) * MIN_ROOT_SHARE) return whole;
  if (timed.length === 0) return whole;
  const candidates = [whole, rangeOf(rows, timed)];
  if (timed.includes(current)) candidates.push(rangeOf(rows, [outermostAround(rows, current)]));
  const scores = candidates.map((range) => {
    const shown = timed.filter((row) => start[row]! <= range.end && end[row]! >= range.start);
    if (shown.length < timed.length / 2) return 0;
    const minUs = (range.end - range.start) * MIN_BAR_SHARE;
    const readable = timed.filter(
      (row) => Math.min(end[row]!, range.end) - Math.max(start[row]!, range.start) >= minUs,
    );
    // One readable bar is not worth hiding the others.
    const isSingle = readable.length === 1 && range !== whole;
    return isSingle ? 0 : Math.min(readable.length, timed.length / 2);
  });
  return candidates[scores.indexOf(Math.max(...scores))]!;
}

function isTimed({ explanation: { spans }, client, span }: TreeRows, row: number): boolean {
  return hasTimes(spans, timedSpan(spans, client[row]!, span[row]!));
}

function rangeOf({ start, end }: TreeRows, rows: readonly number[]): TimeRange {
  const from = Math.min(...rows.map((row) => start[row]!));
  return { start: from, end: Math.max(from + 1, ...rows.map((row) => end[row]!)) };
}

/** Returns the outermost ancestor that is still running at the end of a row, or else the row. */
function outermostAround(rows: TreeRows, row: number): number {
  let outermost = row;
  for (let up = rows.parent[row]!; up >= 0; up = rows.parent[up]!)
    if (isTimed(rows, up) && rows.start[up]! <= rows.start[row]! && rows.end[up]! >= rows.end[row]!) outermost = up;
  return outermost;
}
