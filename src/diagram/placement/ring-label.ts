/** Finds free space for the result of a story, beside its ring or at the end of a short leader line. */
import type { Label } from '../frame/frame';
import { RING_PX } from '../frame/glyphs';
import type { Ruler } from '../frame/ruler';
import { COST } from './obstacles';
import type { Obstacles } from './obstacles';
import type { Arrow, Point } from './positions';
import { isWithin, shapeOfLine } from '../layout/shapes';
import type { Shape } from '../layout/shapes';
import { narrowerWraps, unwrapped } from './wrapped-labels';
import type { WrappedLabels } from './wrapped-labels';

/** The centre and the half size of a ring, on screen. A ring around a card is a rectangle. */
export type RingBounds = Pick<Shape, 'x' | 'y' | 'halfWidth' | 'halfHeight'>;

export interface RingLabel {
  readonly block: WrappedLabels;
  readonly shape: Shape;
  readonly leader: Arrow | undefined;
}

/** The distances from the ring to the text. The first needs no leader line. */
const DISTANCES_PX = [7, 14, 24, 36, 50, 66, 84, 104, 128];
const DIRECTIONS = 24;
/** The padding of the plate. */
export const PAD_X_PX = 4;
export const PAD_Y_PX = 2.5;
/** Costs are in pixels of distance: of a line break, of covering a lane, of a leader, and of a line that it crosses. */
const BREAK_COST = 14;
const LANE_COST = 30;
const LEADER_COST = 15;
const CROSSING_COST = 25;
/** A leader starts within the square that the ring reserves. */
const RING_CORNER_PX = 6;

/** Returns undefined if each position covers an arrow, a mark or a text. `signPx` is the width before the text. */
export function placeRingLabel(
  label: Label,
  signPx: number,
  ring: RingBounds,
  ruler: Ruler,
  obstacles: Obstacles,
): RingLabel | undefined {
  const full = unwrapped([label], ruler);
  let best: RingLabel | undefined;
  let limit = Infinity;
  for (const block of [full, ...narrowerWraps(full, ruler)])
    for (const distancePx of DISTANCES_PX) {
      const hasLeader = distancePx > DISTANCES_PX[0]!;
      // A high plate fits between two strips only by touching them, so each further line costs more.
      const baseCost = distancePx + block.breaks ** 2 * BREAK_COST + (hasLeader ? LEADER_COST : 0);
      for (let k = 0; k < DIRECTIONS && baseCost < limit; k++) {
        const angle = (2 * Math.PI * k) / DIRECTIONS;
        const at = (px: number): Point => pointOutside(ring, angle, px);
        const [start, end] = [at(0), at(distancePx)];
        const leaderCost = hasLeader ? costOfLeader(at(RING_CORNER_PX), end, obstacles) : 0;
        if (baseCost + leaderCost >= limit) continue;
        for (const shape of shapesAt(block.widthPx + signPx, block.heightPx, end, angle)) {
          const cost = baseCost + leaderCost + costOfText(shape, obstacles);
          if (cost >= limit) continue;
          const leader = { x1: start.x, y1: start.y, x2: end.x, y2: end.y };
          [best, limit] = [{ block, shape, leader: hasLeader ? leader : undefined }, cost];
        }
      }
    }
  return best;
}

function pointOutside({ x, y, halfWidth, halfHeight }: RingBounds, angle: number, distancePx: number): Point {
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const rimPx = halfWidth === RING_PX ? RING_PX : Math.min(halfWidth / Math.abs(cos), halfHeight / Math.abs(sin));
  return { x: x + cos * (rimPx + distancePx), y: y + sin * (rimPx + distancePx) };
}

/** Returns the boxes that touch a point with the middle of a side or with a corner, and extend away from the ring. */
function shapesAt(widthPx: number, heightPx: number, { x, y }: Point, angle: number): Shape[] {
  const [halfWidth, halfHeight] = [widthPx / 2 + PAD_X_PX, heightPx / 2 + PAD_Y_PX];
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const isBeside = Math.abs(cos) > Math.abs(sin);
  return [0, 0.8, -0.8].map((shift) => ({
    x: x + halfWidth * (isBeside ? Math.sign(cos) : shift),
    y: y + halfHeight * (isBeside ? shift : Math.sign(sin)),
    halfWidth,
    halfHeight,
    cos: 1,
    sin: 0,
  }));
}

function costOfText(shape: Shape, { all, bounds }: Obstacles): number {
  const covered = isWithin(shape, bounds) ? all.weightAt(shape, COST.arrow) : Infinity;
  return covered >= COST.arrow ? Infinity : Math.ceil(covered / COST.lane) * LANE_COST;
}

function costOfLeader(from: Point, to: Point, { all }: Obstacles): number {
  const covered = all.weightAt(shapeOfLine(from.x, from.y, to.x, to.y, 0.5), COST.mark);
  if (covered >= COST.mark) return Infinity;
  const isAlongLane = covered > 0 && Math.abs(to.x - from.x) < 1;
  return (covered / COST.arrow + Number(isAlongLane)) * CROSSING_COST;
}
