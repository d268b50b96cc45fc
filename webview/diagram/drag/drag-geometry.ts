/** Hit testing and coordinate conversion for drags. Viewport coordinates are relative to the scrolling element. */
import type { Frame } from '../../../src/diagram/frame/frame';
import { laneAt, laneX } from '../../../src/diagram/layout/lanes';
import { laneIndexOf, nodeAt, nodesAt } from '../../../src/diagram/structure/lane-list';
import { KIND } from '../../../src/trace/trace';
import type { Run } from '../../store/store';
import { eventsOfMark } from '../../../src/diagram/hit';
import type { Point } from '../../ui/drag/drag-overlay';

export interface DragViewport {
  frame(): Frame | undefined;
  /** Converts viewport coordinates to diagram coordinates. */
  toDiagram(x: number, y: number): Point;
  rightward(): boolean;
}

/** Maximum distance from the pointer to the mark that it grabs. */
const HIT_RADIUS_PX = 10;

/**
 * Returns the draggable event of the mark at a viewport point: an invocation, or a delivery from another node. If the
 * mark has several, prefers the `selected` one.
 */
export function draggableEventAt(viewport: DragViewport, run: Run, { x, y }: Point, selected = -1): number | undefined {
  const frame = viewport.frame();
  if (frame === undefined || frame.scene !== run) return undefined;
  const point = viewport.toDiagram(x, y);
  let minDistance = HIT_RADIUS_PX * HIT_RADIUS_PX;
  let nearest = -1;
  for (const spot of frame.spots) {
    const distance = (spot.x - point.x) ** 2 + (spot.y - point.y) ** 2;
    if (distance > minDistance || spot.note === true) continue;
    minDistance = distance;
    nearest = spot.event;
  }
  if (nearest < 0) return undefined;
  const { kind, cause, node } = run.columns;
  const draggable = eventsOfMark(frame, nearest).filter(
    (event) =>
      kind[event] === KIND.invoke ||
      (kind[event] === KIND.deliver && cause[event]! >= 0 && node[cause[event]!] !== node[event]),
  );
  return draggable.includes(selected) ? selected : draggable[0];
}

/** Returns the node whose lane is nearest to a viewport point, or -1 in the gutter. */
export function laneUnder(viewport: DragViewport, { x, y }: Point): number {
  const frame = viewport.frame();
  if (frame === undefined || (viewport.rightward() ? y : x) < frame.lanes.gutterPx) return -1;
  return nearestLane(frame, viewport.toDiagram(x, y).x);
}

/** Returns the node whose lane is nearest to the diagram coordinate `x`. */
export function nearestLane({ lanes }: Frame, x: number): number {
  const lane = laneAt(lanes, x);
  if (lane >= 0) return lane;
  return nodeAt(lanes, x < laneX(lanes, nodeAt(lanes, 0)) ? 0 : lanes.count - 1);
}

/** Returns the nodes from the lane of `a` to the lane of `b`, both inclusive. Within one lane, returns only `a`. */
export function nodesBetween({ lanes }: Frame, a: number, b: number): number[] {
  const [from, to] = [laneIndexOf(lanes, a), laneIndexOf(lanes, b)];
  const step = to < from ? -1 : 1;
  if (from === to) return [a];
  return Array.from({ length: Math.abs(to - from) + 1 }, (_, k) => nodesAt(lanes, from + k * step)).flat();
}

/** Converts diagram coordinates to viewport coordinates. */
export function toViewport(viewport: DragViewport, x: number, y: number): Point {
  const origin = viewport.toDiagram(0, 0);
  return viewport.rightward() ? { x: y - origin.y, y: x - origin.x } : { x: x - origin.x, y: y - origin.y };
}
