/** The geometry of a sloped line. */
import type { Box } from './metrics';

/** It descends, and is not vertical. */
export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export function lowered(segment: Segment, px: number): Segment {
  return { ...segment, y1: segment.y1 + px, y2: segment.y2 + px };
}

export function pointOn({ x1, y1, x2, y2 }: Segment, fraction: number): { readonly x: number; readonly y: number } {
  return { x: x1 + fraction * (x2 - x1), y: y1 + fraction * (y2 - y1) };
}

export function crosses({ x1, y1, x2, y2 }: Segment, { left, right, top, bottom }: Box): boolean {
  const [atLeft, atRight] = [(left - x1) / (x2 - x1), (right - x1) / (x2 - x1)];
  const enters = Math.max(0, Math.min(atLeft, atRight), (top - y1) / (y2 - y1));
  return enters < Math.min(1, Math.max(atLeft, atRight), (bottom - y1) / (y2 - y1));
}

export function distanceToSegment(segment: Segment, x: number, y: number): number {
  const [dx, dy] = [segment.x2 - segment.x1, segment.y2 - segment.y1];
  const fraction = ((x - segment.x1) * dx + (y - segment.y1) * dy) / (dx * dx + dy * dy);
  const nearest = pointOn(segment, Math.max(0, Math.min(1, fraction)));
  return lengthOf({ x1: x, y1: y, x2: nearest.x, y2: nearest.y });
}

export function lengthOf({ x1, y1, x2, y2 }: Segment): number {
  return Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1));
}
