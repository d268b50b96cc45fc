/**
 * Moves each envelope along its line to a free position. An envelope never moves back, so the positions of a step depend
 * on those of the step before.
 */
import { nodesIn } from '../content/text-frame';
import { extentOnScreen, onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { ENVELOPE_SIZE } from '../frame/glyphs';
import { outlineOf } from '../labels/draw-labels';
import type { LabelBox } from '../layout/labels';
import { laneX } from '../layout/lanes';
import { createShapeIndex, shapeOfExtent } from '../layout/shapes';
import type { Shape, ShapeIndex } from '../layout/shapes';
import { lengthOf, pointAt } from './flight';
import type { Flight, Flights } from './flight';
import { lastVisibleEvent } from './present';

/** An envelope stops before the end of its line, where it would look delivered. Only an obstacle moves it further. */
export const MAX_REACH = 0.85;
const END_GAP_PX = 14;
const MIN_LENGTH_PX = 12;
const STRIDE_PX = 3;
const MAX_SHIFT_PX = 180;
const GAP_PX = 1;
const TEXT_GAP_PX = 4;
const LANE_HALF_PX = 4;
/** The cost of covering each obstacle, in pixels of displacement. */
const COST = { nearText: 30, strip: 60, lane: 120, mark: 400, text: 1_000, envelope: 10_000 } as const;
/** An envelope behind its preferred position may not have passed its label. */
const BEHIND_FACTOR = 2;
/** More envelopes than this have no space to avoid each other. */
const MAX_SEPARATED = 40;

export interface Surroundings {
  /** The last event that has happened. */
  readonly last: number;
  readonly texts: readonly LabelBox[];
  /** Returns the flights of an earlier step, at their final positions. */
  flightsAt(last: number): Flights;
}

/** Replaces the preferred `reach` of each flight with its final one. */
export function placeEnvelopes(frame: Frame, flights: Flights, surroundings: Surroundings): void {
  const all = [...flights.values()];
  if (all.length === 0) return;
  const earlier = earlierFlights(frame, all, surroundings);
  const minReachOf = ({ line }: Flight): number => earlier.get(line.end)?.reach ?? 0;
  for (const flight of all)
    flight.reach = Math.max(minReachOf(flight), Math.min(MAX_REACH, maxReachOf(flight), flight.reach));
  if (all.length > MAX_SEPARATED) return;
  const obstacles = obstaclesAround(frame, surroundings.texts);
  // An envelope keeps its earlier position until it has a new one, so it can always stay.
  const taken = new Map(
    [...earlier].filter(([end]) => flights.has(end)).map(([end, each]) => [end, envelopeOf(frame, each)]),
  );
  // A short line has the fewest positions, so it chooses first.
  for (const flight of all.sort((a, b) => lengthOf(a.line) - lengthOf(b.line))) {
    taken.delete(flight.line.end);
    const others = [...taken.values()];
    flight.reach = cheapestReach(flight, minReachOf(flight), (reach) => {
      const shape = envelopeOf(frame, { line: flight.line, reach });
      return obstacles.weightAt(shape) + COST.envelope * others.filter((other) => collide(shape, other)).length;
    });
    taken.set(flight.line.end, envelopeOf(frame, flight));
  }
}

/** Returns the area of an envelope on screen, with its clearance. */
export function envelopeOf(frame: Frame, { line, reach }: Flight): Shape {
  const tip = pointAt(line, reach);
  const { x, y } = onScreen(frame, tip.x, tip.y);
  const { halfWidth, halfHeight } = ENVELOPE_SIZE;
  return { x, y, halfWidth: halfWidth + GAP_PX, halfHeight: halfHeight + GAP_PX, cos: 1, sin: 0 };
}

/** A long story has no history, because only its window is laid out. */
function earlierFlights(
  { axis, whole }: Frame,
  flights: readonly Flight[],
  { last, flightsAt }: Surroundings,
): Flights {
  const row = whole ? axis.moments!.all[axis.moments!.rowAt(lastVisibleEvent(axis, last)) - 1] : undefined;
  const isContinued = row !== undefined && row.to <= last && flights.some(({ line }) => line.send < row.to);
  return isContinued ? flightsAt(row.to - 1) : new Map();
}

function maxReachOf({ line }: Flight): number {
  return Math.max(0.5, 1 - END_GAP_PX / lengthOf(line));
}

function cheapestReach(flight: Flight, minReach: number, costAt: (reach: number) => number): number {
  const lengthPx = lengthOf(flight.line);
  const [min, max] = [Math.max(minReach, MIN_LENGTH_PX / lengthPx), maxReachOf(flight)];
  let best = { reach: flight.reach, cost: costAt(flight.reach) };
  const offer = (reach: number, shiftCost: number): void => {
    const cost = reach < min || reach > max ? Infinity : shiftCost + costAt(reach);
    if (cost < best.cost) best = { reach, cost };
  };
  for (let px = STRIDE_PX; px < Math.min(best.cost, MAX_SHIFT_PX); px += STRIDE_PX) {
    offer(flight.reach + px / lengthPx, px);
    offer(flight.reach - px / lengthPx, px * BEHIND_FACTOR);
  }
  offer(min, Math.abs(flight.reach - min) * lengthPx * BEHIND_FACTOR);
  return best.reach;
}

function collide(a: Shape, b: Shape): boolean {
  return Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight;
}

function obstaclesAround(frame: Frame, texts: readonly LabelBox[]): ShapeIndex {
  const index = createShapeIndex(frame.rightward);
  const add = (left: number, top: number, right: number, bottom: number, cost: number): void => {
    index.add(shapeOfExtent(extentOnScreen(frame, { left, top, right, bottom })), cost);
  };
  for (const box of texts) {
    const outline = outlineOf(box);
    index.add({ ...outline, halfWidth: outline.halfWidth + TEXT_GAP_PX }, COST.nearText);
    // A label along a short line leaves no clear position, so an envelope may touch its edge.
    index.add(box.along === undefined ? outline : { ...outline, halfHeight: GAP_PX }, COST.text);
  }
  for (const { left, top, right, bottom, coverable, isBreak } of frame.obstacles)
    if (isBreak !== true) add(left, top, right, bottom, coverable === true ? COST.strip : COST.mark);
  for (const x of nodesIn(frame).map((node) => laneX(frame.lanes, node)))
    add(x - LANE_HALF_PX, frame.top - frame.base, x + LANE_HALF_PX, frame.bottom - frame.base, COST.lane);
  return index;
}
