/** Enumerates the positions of a block of text around a point or along an arrow, in screen coordinates. */
import { LABEL_PX } from '../layout/labels';
import { COST } from './obstacles';
import type { WrappedLabels } from './wrapped-labels';
import type { Shape } from './shapes';

/** How the lines of a block align. */
export type Alignment = 'start' | 'middle' | 'end';

/** Receives a position and its cost, which grows with the distance from the best position. */
export interface PositionSink {
  /** The cost of the best position so far. Positions that cost more need not be offered. */
  readonly limit: number;
  /** `own` is the number of arrows that the position is meant to be next to. */
  offer(block: WrappedLabels, shape: Shape, alignment: Alignment, cost: number, own: 0 | 1): void;
}

export interface Anchor {
  readonly x: number;
  readonly y: number;
  /** The distance to keep from the anchor, across the lane. */
  readonly gapPx: number;
  /** How far across the lane the block may move away. */
  readonly slidePx: number;
}

export interface Arrow {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export const BREAK_COST = 14;
/** Offsets along the lane, in addition to the ones that put a block just above or below its anchor. */
const SHIFTS_PX = [0, -4, 4, -9, 9, -14, 14, -20, 20];
const SLIDE_STEP_PX = 14;
const SLIDE_COST = 0.6;
/** The gap between an arrow and its label. */
const ARROW_GAP_PX = 2.5;
/** Text follows an arrow up to a slope of 30°, and up to 42° if it fits nowhere else. */
const EASY_SIN = 0.5;
const MAX_SIN = 0.67;
const ARROW_STEP_PX = 9;
const AROUND_PX = 63;
const AROUND_STEP_PX = 9;
const BESIDE_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];

function level({ widthPx, heightPx }: WrappedLabels, x: number, y: number): Shape {
  return { x, y, halfWidth: widthPx / 2, halfHeight: heightPx / 2, cos: 1, sin: 0 };
}

/** A block that moves by more than a line seems to belong to the adjacent row. */
function shiftCost(shiftPx: number): number {
  const px = Math.abs(shiftPx);
  return px * 0.6 + Math.max(0, px - LABEL_PX) * 0.9;
}

/** Offers positions right and left of a point on a vertical lane. The side away from the mark costs more. */
export function besideLane(sink: PositionSink, block: WrappedLabels, anchor: Anchor, markPx = 0): void {
  const [rightCost, leftCost] = [Math.max(0, -markPx) * SLIDE_COST, 1 + Math.max(0, markPx) * SLIDE_COST];
  const extraPx = (block.heightPx - block.lines[0]!.heightPx) / 2;
  const shifts = extraPx === 0 ? SHIFTS_PX : [...SHIFTS_PX, -extraPx - 12, extraPx + 12, -extraPx - 20, extraPx + 20];
  for (let slide = 0; slide <= anchor.slidePx && slide * SLIDE_COST < sink.limit; slide += SLIDE_STEP_PX) {
    for (const shift of shifts) {
      const cost = block.breaks * BREAK_COST + shiftCost(shift) + slide * SLIDE_COST;
      if (cost >= sink.limit) continue;
      const [y, reach] = [anchor.y + shift, slide + block.widthPx / 2];
      sink.offer(block, level(block, anchor.x + anchor.gapPx + reach, y), 'start', cost + rightCost, 0);
      sink.offer(block, level(block, anchor.x - anchor.gapPx - reach, y), 'end', cost + leftCost, 0);
    }
  }
}

/** Offers positions below and above a point on a horizontal lane, or around a point between vertical lanes. */
export function aboveOrBelow(sink: PositionSink, block: WrappedLabels, anchor: Anchor, baseCost = 0): void {
  const half = block.widthPx / 2;
  const shifts = [
    0,
    half - 6,
    6 - half,
    half + 6,
    -half - 6,
    half + 16,
    -half - 16,
    half + 28,
    -half - 28,
    half / 2,
    -half / 2,
  ];
  for (let slide = 0; slide <= anchor.slidePx; slide += SLIDE_STEP_PX) {
    shifts.forEach((shift, k) => {
      const cost = baseCost + block.breaks * BREAK_COST + k * 2 + Math.min(slide * 0.8, 40 + slide * 0.05);
      if (cost >= sink.limit) return;
      const alignment = k === 0 ? 'middle' : shift > 0 ? 'start' : 'end';
      const [x, reach] = [anchor.x + shift, slide + block.heightPx / 2];
      sink.offer(block, level(block, x, anchor.y + anchor.gapPx + reach), alignment, cost, 0);
      sink.offer(block, level(block, x, anchor.y - anchor.gapPx - reach), alignment, cost + 1, 0);
    });
  }
}

/** Offers positions on a grid around a point. */
export function around(
  sink: PositionSink,
  block: WrappedLabels,
  { x, y }: Pick<Anchor, 'x' | 'y'>,
  baseCost: number,
): void {
  for (let right = 0; right <= AROUND_PX; right += AROUND_STEP_PX) {
    for (let down = -AROUND_PX; down <= AROUND_PX; down += AROUND_STEP_PX) {
      const cost = baseCost + block.breaks * BREAK_COST + 2 * (right + Math.abs(down));
      if (cost >= sink.limit) continue;
      sink.offer(block, level(block, x + right + block.widthPx / 2, y + down), 'start', cost, 0);
      sink.offer(block, level(block, x - right - block.widthPx / 2, y + down), 'end', cost, 0);
    }
  }
}

/** Offers positions along an arrow, above and below it, and level positions beside it. Many lines are hard to read. */
export function nextToArrow(sink: PositionSink, block: WrappedLabels, arrow: Arrow, baseCost: number): void {
  const [dx, dy] = [arrow.x2 - arrow.x1, arrow.y2 - arrow.y1];
  const length = Math.sqrt(dx * dx + dy * dy);
  if (length === 0) return;
  // The direction of the text, which reads from left to right.
  const [cos, sin] = [Math.abs(dx) / length, (dy / length) * (dx < 0 ? -1 : 1)];
  const isEasy = Math.abs(sin) <= EASY_SIN;
  const blockCost = baseCost + block.breaks * BREAK_COST + (block.breaks > 2 ? COST.lane : 0);
  const [halfWidth, halfHeight] = [block.widthPx / 2, block.heightPx / 2];

  if (Math.abs(sin) <= MAX_SIN) {
    const offset = halfHeight + ARROW_GAP_PX;
    // A label that is longer than its arrow overhangs it.
    const freePx = Math.abs(length / 2 - halfWidth);
    const overhang = halfWidth > length / 2 ? 30 : 0;
    for (let step = 0; step <= freePx; step = step > 0 ? -step : ARROW_STEP_PX - step) {
      const cost =
        blockCost + overhang + (block.breaks > 1 ? 30 : 0) + (isEasy ? 0 : 16) + (Math.abs(step) / length) * 16;
      if (cost >= sink.limit) break;
      const [x, y] = [arrow.x1 + dx / 2 + step * cos, arrow.y1 + dy / 2 + step * sin];
      sink.offer(
        block,
        { x: x + sin * offset, y: y - cos * offset, halfWidth, halfHeight, cos, sin },
        'middle',
        cost,
        1,
      );
      const below = { x: x - sin * offset, y: y + cos * offset, halfWidth, halfHeight, cos, sin };
      sink.offer(block, below, 'middle', cost + 9, 1);
    }
  }
  // A level block touches the arrow with one corner.
  const [reachX, reachY] = [halfWidth + Math.abs(sin) * 4, halfHeight + cos * 4];
  const side = sin >= 0 ? 1 : -1;
  for (const fraction of BESIDE_FRACTIONS) {
    const cost = blockCost + (isEasy ? 34 : 4) + Math.abs(fraction - 0.5) * 24;
    if (cost >= sink.limit) break;
    const [x, y] = [arrow.x1 + dx * fraction, arrow.y1 + dy * fraction];
    // Beside a steep arrow, the block's middle is level with the point.
    const [offsetX, offsetY] = isEasy ? [reachX, reachY] : [halfWidth + (halfHeight * cos + 4) / Math.abs(sin), 0];
    sink.offer(block, level(block, x + side * offsetX, y - offsetY), side > 0 ? 'start' : 'end', cost, 1);
    sink.offer(block, level(block, x - side * offsetX, y + offsetY), side > 0 ? 'end' : 'start', cost + 3, 1);
  }
}
