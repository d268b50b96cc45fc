/** Draws the time axis with its grid, the breaks of removed idle time, and the borders of the lanes. */
import { formatTime } from '../../base/wording/time';
import { formatDuration } from '../../base/wording/duration';
import { niceStep } from '../frame/gutter';
import { round } from '../layout/round';
import { drawRect, keyFor, xAt } from './frame';
import type { TimelineFrame } from './frame';
import { lengthOf } from './idle-time';
import { AXIS_PX } from './lane-layout';

/** Min distance between ticks, in a wide and in a narrow window. */
const TICK_PX = 80;
const MIN_TICK_PX = 56;
const TOOTH_PX = 9;

interface TimeBadge {
  readonly us: number;
  readonly text: string;
  readonly left: number;
  readonly right: number;
}

/** Returns the badge of the current time, or undefined if that time is outside the window. */
export function timeBadgeOf(frame: TimelineFrame): TimeBadge | undefined {
  const { step, widthPx } = frame;
  const us = step === undefined ? frame.currentUs : frame.timeline.columns.t[step];
  if (us === undefined || us < frame.fromUs || us > frame.toUs) return undefined;
  const text = frame.currentTime ?? formatDuration(us);
  const halfPx = frame.ruler.widthPx(text) * 0.55 + 6;
  const x = Math.max(halfPx, Math.min(widthPx - halfPx, xAt(frame, us)));
  return { us, text, left: x - halfPx, right: x + halfPx };
}

export function drawAxis(frame: TimelineFrame): void {
  const { layers, scale, ruler, widthPx } = frame;
  const heightPx = Math.min(frame.heightPx, frame.lanes.heightPx - frame.top);
  const border = `M0 0h${round(widthPx)}`;
  drawRect(layers.axis, keyFor(frame), 'plate', { left: -4, right: widthPx + 4, top: -4, bottom: AXIS_PX });
  layers.cursor.path(keyFor(frame), 'span-lane', border, 0, AXIS_PX - 0.5);
  const badge = timeBadgeOf(frame);
  const taken: (readonly [number, number])[] = [];
  const label = (className: string, text: string, x: number): void => {
    const halfPx = ruler.widthPx(text) / 2 + 3;
    const middle = Math.max(scale.namesPx + halfPx, Math.min(widthPx - halfPx, x));
    if (Math.abs(middle - x) > 12 || taken.some(([from, to]) => middle - halfPx < to && middle + halfPx > from)) return;
    taken.push([middle - halfPx, middle + halfPx]);
    // A label under the badge keeps its space, so that a step changes no other label.
    if (badge !== undefined && middle - halfPx < badge.right && middle + halfPx > badge.left) return;
    layers.axis.text(keyFor(frame), className, text, middle, AXIS_PX - 10, 'middle');
  };
  const teeth = Math.ceil((heightPx - AXIS_PX) / (2 * TOOTH_PX));
  const edge = (sign: number): string => `l3 ${sign * TOOTH_PX}l-3 ${sign * TOOTH_PX}`.repeat(teeth);
  for (const gap of scale.breaks) {
    const x = (xAt(frame, gap.start) + xAt(frame, gap.end)) / 2;
    if (x < scale.namesPx + TOOTH_PX || x > widthPx) continue;
    layers.breaks.path(keyFor(frame), 'break', `M0 0${edge(1)}h5${edge(-1)}z`, x - 4, AXIS_PX - 4);
    label('span-tick cut', `+${formatDuration(lengthOf(gap))}`, x);
  }

  const labelPx = ruler.widthPx(formatTime(Math.round(frame.toUs), 'short'));
  const stepUs = niceStep(
    Math.max(
      Math.min(TICK_PX, Math.max(MIN_TICK_PX, (widthPx - scale.namesPx) / 8)),
      scale.zoom > 1 ? labelPx + 16 : 0,
    ) / scale.pxPerUs,
  );
  const firstFrom = (us: number): number => Math.ceil(us / stepUs) * stepUs;
  for (let us = firstFrom(Math.max(0, frame.fromUs)); us <= frame.toUs; us += stepUs) {
    for (const gap of scale.breaks) if (us > gap.start && us < gap.end) us = firstFrom(gap.end);
    const x = xAt(frame, us);
    if (x > widthPx) break;
    layers.grid.path(keyFor(frame), 'grid', `M0 0v${round(heightPx)}`, x, 0);
    label('span-tick', formatTime(us, 'short'), x);
  }
  for (const { bottom } of frame.boxes)
    layers.grid.path(keyFor(frame), 'span-lane', border, 0, bottom - frame.top - 0.5);
}
