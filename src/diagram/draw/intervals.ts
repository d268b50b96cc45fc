/**
 * A wall-clock reading as a bar on the axis of true time, from the earliest to the latest time that it allows. A short
 * story has these bars in its cards instead, because its rows are not to scale.
 */
import { boundsContain, boundsOf, isNearTrace, violatesBounds } from '../../trace/clocks/bounds';
import type { ReadingBounds } from '../../trace/clocks/bounds';
import { PART, keyOf } from '../frame/keys';
import { heightOf, yOf, yOfTime } from '../layout/axis';
import { laneHalfPx, laneX } from '../layout/lanes';
import { KIND } from '../../trace/trace';
import type { EventDetails } from '../../trace/trace';
import { isTimed } from '../scene/scene';
import type { Frame } from '../frame/frame';
import { round } from '../layout/round';

/** Interval bars are left of the lane; each additional bar is one step further left. */
const BAR_PX = 7;
const BAR_STEP_PX = 6;
const BAR_SLOTS = 4;

export function drawIntervals(frame: Frame): void {
  const { columns, details } = frame.scene;
  if (frame.whole || frame.clocks.kind !== 'recorded' || !isTimed(frame.scene)) return;
  const slotEnds = new Map<number, number[]>();
  for (const { event: i } of frame.lanes.strips?.lanes.flatMap(({ cards }) => cards) ?? []) {
    const lane = columns.node[i]!;
    if (columns.kind[i] !== KIND.clock) continue;
    const detail = details.get(i) as EventDetails['clock'] | undefined;
    const bounds = detail && boundsOf(detail);
    if (bounds !== undefined && isNearTrace(columns, bounds))
      drawInterval(frame, i, lane, bounds, violatesBounds(bounds, columns.t[i]!), slotEnds);
  }
}

function drawInterval(
  frame: Frame,
  i: number,
  lane: number,
  bounds: ReadingBounds,
  wrong: boolean,
  slotEnds: Map<number, number[]>,
): void {
  const { earliest, latest } = bounds;
  const { axis, base, layers } = frame;
  // A reading may lie outside the trace's time range, so clamp it to the axis.
  const y1 = clampedY(frame, earliest);
  const y2 = clampedY(frame, latest);
  const eventY = yOf(axis, i);
  if (Math.max(y2, eventY) < frame.top || Math.min(y1, eventY) > frame.bottom) return;
  const x =
    laneX(frame.lanes, lane) -
    laneHalfPx(frame.lanes, lane, i) -
    BAR_PX -
    BAR_STEP_PX * allocateSlot(slotEnds, lane, Math.min(y1, eventY), Math.max(y2, eventY));
  const [top, bottom] = [Math.max(y1, frame.top - 40), Math.min(y2, frame.bottom + 40)];
  const className = wrong ? 'interval wrong' : 'interval';
  if (bottom >= top) {
    const caps = `${y1 >= top ? 'M-3 0H3' : ''}${y2 <= bottom ? `M-3 ${round(bottom - top)}H3` : ''}`;
    layers.bars.path(keyOf(i, PART.clockInterval), className, `M0 0V${round(bottom - top)}${caps}`, x, top - base);
  }
  // Connect the event to the nearest time that its reading allows. Compare times rather than positions, because even
  // rows cannot represent a time between two events.
  if (boundsContain(bounds, frame.scene.columns.t[i]!)) return;
  const target = Math.min(Math.max(eventY, y1), y2);
  const [from, to] = [
    Math.max(Math.min(eventY, target), frame.top - 40),
    Math.min(Math.max(eventY, target), frame.bottom + 40),
  ];
  if (to - from > 3)
    layers.bars.path(
      keyOf(i, PART.clockPointer),
      wrong ? 'interval pointer wrong' : 'interval pointer',
      `M0 0V${round(to - from)}`,
      x,
      from - base,
    );
}

function clampedY(frame: Frame, us: number): number {
  const { axis } = frame;
  return Math.min(Math.max(yOfTime(axis, us), axis.marginPx - 14), heightOf(axis) - axis.marginPx + 14);
}

/** Allocates the first slot in which a bar does not overlap another bar of the lane, or else the last slot. */
function allocateSlot(slotEnds: Map<number, number[]>, lane: number, top: number, bottom: number): number {
  let ends = slotEnds.get(lane);
  if (ends === undefined) slotEnds.set(lane, (ends = []));
  let slot = ends.findIndex((end) => end < top - 2);
  if (slot < 0) slot = ends.length < BAR_SLOTS ? ends.length : BAR_SLOTS - 1;
  ends[slot] = Math.max(ends[slot] ?? -Infinity, bottom);
  return slot;
}
