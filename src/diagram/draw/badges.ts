/** Note badges next to event marks. In an export, each badge shows the number of its footnote. */
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { laneHalfPx, laneX } from '../layout/lanes';
import { isLaneIn, requestFixedLabel } from '../frame/frame';
import type { Frame, Stroke } from '../frame/frame';
import { BADGE } from '../frame/glyphs';
import { pointOf } from '../frame/mark-positions';

/** Half the width of a one-digit badge, the maximum number of badges in a row, and the key part of the number. */
const NUMBER_PX = 7.5;
const MAX_NUMBERS = 4;
/** In a story, a badge keeps this distance from arrows if it can. */
const CLEAR_PX = 11;

/** Draws the badge above the cross of a lost message, because the loss reason is printed left or right of it. */
export function drawLostBadge(frame: Frame, i: number, noted: ReadonlyMap<number, number>): void {
  if (!noted.has(i)) return;
  const { x, y } = pointOf(frame, i);
  drawBadgeAt(
    frame,
    i,
    ...clearestOf(frame, x, y, [
      [0, -19],
      [0, 19],
    ]),
  );
}

export function drawBadge(frame: Frame, i: number, x: number, noted: ReadonlyMap<number, number>): void {
  if (!noted.has(i)) return;
  const y = yOf(frame.axis, i);
  const offsetPx = Math.max(20, 14 + laneHalfPx(frame.lanes, frame.scene.columns.node[i]!, i));
  const offsets = [0, -17, 17].flatMap((down) => [-offsetPx, offsetPx].map((right): Offset => [right, down]));
  drawBadgeAt(frame, i, ...clearestOf(frame, x, y, offsets));
}

type Offset = readonly [right: number, down: number];

/** Returns the first position around (x, y) that is clear of the arrows of a story, or else the clearest. */
function clearestOf(frame: Frame, x: number, y: number, offsets: readonly Offset[]): [x: number, y: number] {
  const clearance = ([right, down]: Offset): number =>
    x + right - NUMBER_PX < frame.left
      ? -1
      : frame.strokes.reduce((min, stroke) => Math.min(min, distanceTo(stroke, x + right, y + down)), CLEAR_PX);
  const [right, down] = frame.whole
    ? offsets.reduce((best, offset) => (clearance(offset) > clearance(best) ? offset : best))
    : offsets[0]!;
  return [x + right, y + down];
}

function distanceTo({ x1, y1, x2, y2 }: Stroke, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const along = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  const [offX, offY] = [x1 + along * dx - x, y1 + along * dy - y];
  return Math.sqrt(offX * offX + offY * offY);
}

function drawBadgeAt(frame: Frame, i: number, x: number, y: number): void {
  const number = frame.printed?.numbers.get(i);
  if (number !== undefined) return drawNumber(frame, i, number, x, y);
  frame.layers.marks.glyph(keyOf(i, PART.badge), 'badge', BADGE, x, y - frame.base);
  frame.spots.push({ event: i, x, y, note: true });
}

/**
 * Draws a numbered badge for an export, where notes cannot be opened and are listed by number instead. Overlapping
 * badges are shifted sideways; a badge with no free slot is omitted.
 */
function drawNumber(frame: Frame, i: number, number: string, x: number, y: number): void {
  const halfPx = NUMBER_PX + (number.length - 1) * 2.8;
  const [acrossPx, alongPx] = frame.rightward ? [NUMBER_PX, halfPx] : [halfPx, NUMBER_PX];
  for (let slot = 0, at = x + NUMBER_PX - acrossPx; slot < MAX_NUMBERS; slot++, at -= 2 * acrossPx + 1) {
    const isTaken = frame.spots.some(({ note, x: otherX, y: otherY, halfPx: otherPx = NUMBER_PX }) => {
      const [across, along] = frame.rightward ? [NUMBER_PX, otherPx] : [otherPx, NUMBER_PX];
      return note === true && Math.abs(otherX - at) < across + acrossPx && Math.abs(otherY - y) < along + alongPx;
    });
    if (isTaken) continue;
    frame.layers.marks.glyph(
      keyOf(i, PART.badge),
      'badge',
      `M${-halfPx} -7.5H${halfPx}V4L${halfPx - 3.5} 7.5H${-halfPx}z`,
      at,
      y - frame.base,
    );
    requestFixedLabel(
      frame,
      { key: keyOf(i, PART.badgeNumber), className: 'badge-number', text: number, event: i },
      at,
      y - frame.base,
      2 * halfPx,
    );
    frame.spots.push({ event: i, x: at, y, note: true, halfPx });
    return;
  }
}

/** Draws only the badges, for zoom levels at which event marks are omitted. */
export function drawFarBadges(frame: Frame, noted: ReadonlyMap<number, number>): void {
  for (const i of noted.keys())
    if (isLaneIn(frame, frame.scene.columns.node[i]!))
      drawBadge(frame, i, laneX(frame.lanes, frame.scene.columns.node[i]!), noted);
}
