/** Draws a reader's note in the free space that is nearest to its mark. */
import { roundedRect, wrapped } from '../figures/pen';
import { onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import type { Layer } from '../frame/layer';
import { pointOf } from '../frame/mark-positions';
import { clipped } from '../frame/message-path';
import { createOccupied } from '../layout/occupied';
import type { Extent, Occupied } from '../layout/occupied';

export interface Callout {
  readonly event: number;
  readonly text: string;
  readonly byline: string;
}

interface Placement {
  readonly box: Extent;
  readonly lines: readonly string[];
  /** The distance from the mark, plus a penalty for truncated text. */
  readonly cost: number;
}

/** The shapes that are tried, in order of preference. */
const SHAPES = [
  { textPx: 240, maxLines: 5 },
  { textPx: 150, maxLines: 7 },
  { textPx: 96, maxLines: 8 },
  { textPx: 240, maxLines: 1 },
  { textPx: 120, maxLines: 2 },
  { textPx: 70, maxLines: 1 },
] as const;
/** A later shape, and one that truncates the text, must be this much nearer to the mark. */
const LATER_SHAPE_PX = 15;
const TRUNCATED_PX = 250;
/** A box that is farther from its mark along the time axis would appear to belong to another step. */
const MAX_TIME_GAP_PX = 72;
const LINE_PX = 14;
const PAD_PX = 6;
const CLEAR_PX = 4;
const MARK_PX = 8;
const GRID_PX = 8;
const FIRST_KEY = -100;

/**
 * `viewport` is in frame coordinates, relative to `base`. Without free space nearby, the note has only its badge.
 * Returns true if the whole text is drawn.
 */
export function drawCallout(layer: Layer, frame: Frame, callout: Callout, viewport: Extent): boolean {
  const placement = place(frame, callout, viewport);
  if (placement === undefined) return false;
  const { box, lines } = placement;
  const { x, y } = onScreen(frame, box.left, box.top);
  layer.glyph(FIRST_KEY, 'callout', roundedRect(box.right - box.left, box.bottom - box.top, 4), x, y);
  for (const [k, line] of lines.entries()) {
    const className = k === lines.length - 1 ? 'callout-byline' : 'callout-text';
    layer.text(FIRST_KEY - k, className, line, box.left + PAD_PX, box.top + PAD_PX + (k + 1) * LINE_PX - 3);
  }
  return lines.slice(0, -1).join(' ') === callout.text;
}

function place(frame: Frame, { event, text, byline }: Callout, viewport: Extent): Placement | undefined {
  const { ruler, base } = frame;
  const occupied = occupiedIn(frame, viewport);
  const area = extentOnScreen(frame, viewport);
  const point = pointOf(frame, event);
  const mark = onScreen(frame, point.x, point.y - base);
  let best: Placement | undefined;
  for (const [rank, { textPx, maxLines }] of SHAPES.entries()) {
    const textLines = wrapped(ruler, text, textPx, maxLines);
    const penaltyPx = rank * LATER_SHAPE_PX + (textLines.join(' ') === text ? 0 : TRUNCATED_PX);
    const lines = [...textLines, ruler.fit(byline, textPx)];
    const widthPx = Math.max(...lines.map((line) => ruler.widthPx(line))) + 2 * PAD_PX;
    const heightPx = lines.length * LINE_PX + 2 * PAD_PX;
    // The grid is fixed in the diagram, so that the box does not move on scrolling.
    for (let top = onGrid(area.top); top + heightPx < area.bottom; top += GRID_PX)
      for (let left = onGrid(area.left); left + widthPx < area.right; left += GRID_PX) {
        const box = { left, top, right: left + widthPx, bottom: top + heightPx };
        const dx = Math.max(0, left - mark.x, mark.x - box.right);
        const dy = Math.max(0, top - mark.y, mark.y - box.bottom);
        if ((frame.rightward ? dx : dy) > MAX_TIME_GAP_PX) continue;
        const cost = penaltyPx + dx + dy;
        if (cost < (best?.cost ?? Infinity) && occupied.isFree(box)) best = { box, lines, cost };
      }
  }
  return best;
}

/** Returns the areas of the labels, marks, strips and arrows, in screen coordinates. */
function occupiedIn(frame: Frame, viewport: Extent): Occupied {
  const { base, labelBounds, obstacles, spots, strokes } = frame;
  const occupied = createOccupied(2 * LINE_PX);
  const add = (extent: Extent): void =>
    occupied.add({ ...extent, top: extent.top - CLEAR_PX, bottom: extent.bottom + CLEAR_PX }, CLEAR_PX);
  const addPoint = (x: number, y: number, px: number): void =>
    add(extentOnScreen(frame, { left: x - px, right: x + px, top: y - base - px, bottom: y - base + px }));
  for (const bounds of labelBounds) add(bounds);
  for (const obstacle of obstacles) add(extentOnScreen(frame, obstacle));
  for (const { x, y } of spots) addPoint(x, y, MARK_PX);
  for (const stroke of strokes) {
    const { x1, y1, x2, y2 } = clipped(stroke, base + viewport.top, base + viewport.bottom);
    if (Math.max(stroke.y1, stroke.y2) < base + viewport.top || Math.min(y1, y2) > base + viewport.bottom) continue;
    const count = Math.max(1, Math.ceil((Math.abs(x2 - x1) + Math.abs(y2 - y1)) / GRID_PX));
    for (let k = 0; k < count; k++) addPoint(x1 + ((x2 - x1) * k) / count, y1 + ((y2 - y1) * k) / count, 1);
    addPoint(x2, y2, MARK_PX);
  }
  return occupied;
}

function extentOnScreen({ rightward }: Frame, extent: Extent): Extent {
  return rightward ? { left: extent.top, right: extent.bottom, top: extent.left, bottom: extent.right } : extent;
}

function onGrid(px: number): number {
  return Math.ceil((px + 1) / GRID_PX) * GRID_PX;
}
