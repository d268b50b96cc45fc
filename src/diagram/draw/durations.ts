/**
 * Draws everything that has a duration: partitions, operations (bars on the client's lane), timers (brackets next to
 * the lane), and groups of simultaneous events on one node.
 */
import { PART, keyOf } from '../frame/keys';
import { heightOf, yOf } from '../layout/axis';
import { laneHalfPx, laneX } from '../layout/lanes';
import { eventOfRow, isHidden, rowCount, rowsBefore } from '../structure/rows';
import { spanOf } from '../scene/crossing-index';
import { KIND } from '../../trace/trace';
import { drawPartition } from './partitions';
import { isLaneIn } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { drawEffectOrder, drawOperation } from './operations';
import type { Extent } from './operations';
import { round } from '../layout/round';
import { isPartitionOrHeal } from '../../trace/kinds';

/** Maximum number of spans that cross one window; more would be indistinguishable. */
const MAX_CROSSING = 300;

export function drawDurations(frame: Frame): void {
  const { columns } = frame.scene;
  for (const start of columns.crossings.crossing(frame.from, MAX_CROSSING))
    if (!isHidden(frame.axis.rows, start) && frame.axis.foldOf?.(start) === undefined) drawDuration(frame, start);
  for (const i of frame.events) drawDuration(frame, i);
  drawEffectOrder(frame);
}

/** Joins the rows of one node at one instant, which form a single step, with a faint bar. Even spacing only. */
export function drawInstants(frame: Frame): void {
  const { axis } = frame;
  const { columns } = frame.scene;
  const total = rowCount(axis.rows, columns.length);
  const at = (row: number): number => eventOfRow(axis.rows, row);
  const first = rowsBefore(axis.rows, frame.from);
  let start = first;
  while (start > 0 && start > first - 64 && sameInstant(frame, at(start - 1), at(start))) start--;
  const endRow = rowsBefore(axis.rows, frame.to);
  while (start < endRow) {
    let end = start;
    while (end + 1 < total && end - start < 500 && sameInstant(frame, at(end), at(end + 1))) end++;
    const [firstEvent, lane] = [at(start), columns.node[at(start)]!];
    if (end > start && isLaneIn(frame, lane)) {
      const y = yOf(axis, firstEvent);
      const height = round(yOf(axis, at(end)) - y);
      frame.layers.bars.path(
        keyOf(firstEvent, PART.instant),
        'instant',
        `M-3 0a3 3 0 0 1 6 0V${height}a3 3 0 0 1 -6 0z`,
        laneX(frame.lanes, lane) + laneHalfPx(frame.lanes, lane, at(end)),
        y - frame.base,
      );
    }
    start = end + 1;
  }
}

function sameInstant({ axis, scene: { columns } }: Frame, a: number, b: number): boolean {
  if (axis.foldOf?.(a) !== undefined || axis.foldOf?.(b) !== undefined) return false;
  return (
    columns.node[a] === columns.node[b] &&
    columns.t[a] === columns.t[b] &&
    columns.cause[b]! >= 0 &&
    !isCausedByNetwork(columns.kind[b]!) &&
    !isCausedByNetwork(columns.kind[a]!)
  );
}

function isCausedByNetwork(kind: number): boolean {
  return isPartitionOrHeal(kind) || kind === KIND.lose;
}

function drawDuration(frame: Frame, start: number): void {
  const { columns } = frame.scene;
  const kind = spanOf(columns.kind[start]!);
  if (kind === 'partition') drawPartition(frame, start, extent(frame, start));
  else if (kind === 'operation' || kind === 'timer') {
    const lane = columns.node[start]!;
    if (!isLaneIn(frame, lane)) return;
    if (kind === 'operation') drawOperation(frame, start, lane, extent(frame, start));
    // In a story, a block or the label of the timer gives its duration.
    else if (!frame.whole) drawTimer(frame, start, lane);
  }
}

/** Returns the top and bottom of a span, clamped to slightly outside the window. */
function extent(frame: Frame, start: number): Extent {
  const { columns } = frame.scene;
  const end = columns.partner[start]!;
  const y1 = yOf(frame.axis, start);
  // A span that never ends extends to the end of the lanes.
  const y2 = end > start ? yOf(frame.axis, end) : heightOf(frame.axis) - frame.axis.marginPx + 14;
  const overscanPx = 40;
  return {
    y1: Math.max(y1, frame.top - overscanPx),
    y2: Math.min(y2, frame.bottom + overscanPx),
    begins: y1 >= frame.top - overscanPx,
    ends: end > start && y2 <= frame.bottom + overscanPx,
  };
}

function drawTimer(frame: Frame, start: number, lane: number): void {
  const end = frame.scene.columns.partner[start]!;
  if (end <= start || frame.lanes.strips?.isNamed('timer', start) === true) return;
  const { y1, y2, begins, ends } = extent(frame, start);
  const height = round(y2 - y1);
  if (height < 8) return;
  const out = Math.max(14, laneHalfPx(frame.lanes, lane) + 8) + 5 * Math.min(6, frame.scene.columns.slotOf(start));
  const [startX, endX] = [start, end].map((event) => -laneHalfPx(frame.lanes, lane, event));
  const top = begins ? `M${startX} 0H${-out + 3}q-3 0 -3 3` : `M${-out} 0`;
  const bottom = ends ? `V${height - 3}q0 3 3 3H${endX}` : `V${height}`;
  const cancelled = frame.scene.columns.kind[end] === KIND['timer-cancel'];
  frame.layers.bars.path(
    keyOf(start, PART.timer),
    cancelled ? 'timer-line cancelled' : 'timer-line',
    top + bottom,
    laneX(frame.lanes, lane),
    y1 - frame.base,
  );
}
