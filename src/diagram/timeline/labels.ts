/** Places the labels outside the bars. A label never covers a bar or another label, and avoids arrows if it can. */
import { fitQuotation } from '../frame/ruler';
import { createOccupied } from '../layout/occupied';
import type { Extent } from '../layout/occupied';
import { drawRect, keyFor } from './frame';
import type { LabelPlacer, LabelRequest, Line, Point, Target, TimelineFrame } from './frame';
import { AXIS_PX } from './lane-layout';
import { PRIORITY } from './priority';

export const LINE_PX = 15;
/** Distance from the top of a line of text to its baseline. */
export const BASELINE_PX = 11.5;
/** Min distance of a label from the right edge of the window. */
export const EDGE_PX = 8;
const GAP_PX = 5;
/** Max number of labels that one drawing tries to place. */
const MAX_REQUESTS = 150;
/** Widths to which a name is truncated if the label has no room. */
const NAME_WIDTHS_PX = [340, 190, 110];
const QUOTATION_WIDTHS_PX = [620, 480, 340, 260, 190, 110];
/** The reason of the first finding moves away from its bar before it is truncated to less than this. */
const MIN_REASON_PX = 340;
const DISPLACEMENT_STEP_PX = 5;
const MAX_DISPLACEMENT_PX = 75;

interface Placement {
  readonly text: string;
  readonly extent: Extent;
  readonly cost: number;
}

export function createLabelPlacer(): LabelPlacer {
  const occupied = createOccupied(LINE_PX);
  const requests: LabelRequest[] = [];
  return {
    avoid: (extent) => occupied.add(extent),
    isFree: (extent) => occupied.isFree(extent, 3),
    request: (label) => void requests.push(label),
    draw(frame) {
      requests.sort((a, b) => a.priority - b.priority);
      for (const request of requests.slice(0, MAX_REQUESTS)) place(frame, request);
    },
  };
}

function place(frame: TimelineFrame, request: LabelRequest): void {
  const { className, prefix = '', name, suffix = '', short, fallback, target, isQuotation = false } = request;
  const fit = (maxPx: number): string =>
    isQuotation ? fitQuotation(frame.ruler, name, maxPx) : frame.ruler.fit(name, maxPx);
  let best: Placement | undefined;
  for (const maxPx of isQuotation ? QUOTATION_WIDTHS_PX : NAME_WIDTHS_PX) {
    if (best !== undefined) break;
    const text = prefix + fit(maxPx) + suffix;
    best = bestPlacement(frame, request, text);
    if (request.priority === PRIORITY.firstFinding && maxPx <= MIN_REASON_PX)
      best ??= displacedPlacement(frame, request, text);
  }
  if (short !== undefined && (best === undefined || best.cost >= 1))
    best = bestPlacement(frame, request, short) ?? best;
  if (fallback !== undefined) best ??= bestPlacement(frame, request, fallback);
  if (best !== undefined) drawLabel(frame, className, best.text, best.extent, target);
}

/** Returns the nearest free place above or below the requested ones, which are first shifted into the window. */
function displacedPlacement(frame: TimelineFrame, request: LabelRequest, text: string): Placement | undefined {
  const insideWindow = (x: number, widthPx: number): number =>
    Math.max(1, Math.min(x, frame.widthPx - widthPx - EDGE_PX));
  for (let offsetPx = DISPLACEMENT_STEP_PX; offsetPx <= MAX_DISPLACEMENT_PX; offsetPx += DISPLACEMENT_STEP_PX) {
    const places = (widthPx: number): Point[] =>
      request.places(widthPx).flatMap(([x, y]): Point[] => [
        [insideWindow(x, widthPx), y + offsetPx],
        [insideWindow(x, widthPx), y - offsetPx],
      ]);
    const found = bestPlacement(frame, { ...request, places }, text);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the free place that crosses the fewest arrows. A lane's line counts as half an arrow. */
function bestPlacement(frame: TimelineFrame, { places }: LabelRequest, text: string): Placement | undefined {
  const { ruler, labels, lines, widthPx, heightPx } = frame;
  const textPx = ruler.widthPx(text);
  let best: Placement | undefined;
  for (const [left, top] of places(textPx)) {
    const extent = { left, right: left + textPx, top, bottom: top + LINE_PX };
    if (left < 0 || extent.right > widthPx || top < AXIS_PX || extent.bottom > heightPx || !labels.isFree(extent))
      continue;
    const cost = lines.filter((line) => crosses(line, extent)).length + (coversLane(frame, extent) ? 0.5 : 0);
    if (best === undefined || cost < best.cost) best = { text, extent, cost };
  }
  return best;
}

export function drawLabel(frame: TimelineFrame, className: string, text: string, at: Extent, target: Target): void {
  frame.labels.avoid(at);
  if (coversLane(frame, at))
    drawRect(frame.layers.plates, keyFor(frame), 'plate', { ...at, left: at.left - 3, right: at.right + 3 });
  frame.regions.push({ ...at, target });
  frame.layers.labels.text(keyFor(frame), `label ${className}`.trim(), text, at.left, at.top + BASELINE_PX);
}

/** Returns the places next to a shape: left and right of it, then below and above it. */
export function placesAround({ left, right, top, bottom }: Extent, windowPx: number): LabelRequest['places'] {
  return (widthPx) => {
    const middle = (top + bottom - LINE_PX) / 2;
    const starts = [left, right - widthPx].map((x) =>
      Math.max(Math.min(left, 8), 1, Math.min(x, windowPx - widthPx - EDGE_PX)),
    );
    return [
      [right + GAP_PX, middle],
      [left - GAP_PX - widthPx, middle],
      ...[bottom + 3, top - LINE_PX - 2].flatMap((y) => starts.map((x): Point => [x, y])),
    ];
  };
}

/** Returns the places on both sides of a line, starting near its middle. */
export function placesAlong({ x1, y1, x2, y2 }: Line): LabelRequest['places'] {
  const clearancePx = GAP_PX + Math.min(40, (Math.abs(x2 - x1) / Math.max(1, Math.abs(y2 - y1))) * (LINE_PX / 2));
  return (widthPx) =>
    [0.3, 0.5, 0.15, 0.7, 0.85].flatMap((share): Point[] => {
      const [x, y] = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share - LINE_PX / 2];
      return [
        [x + clearancePx, y],
        [x - clearancePx - widthPx, y],
      ];
    });
}

function coversLane({ boxes, top: scrolled }: TimelineFrame, { top, bottom }: Extent): boolean {
  return boxes.some(({ y }) => y - scrolled >= top && y - scrolled <= bottom);
}

function crosses({ x1, y1, x2, y2 }: Line, { left, right, top, bottom }: Extent): boolean {
  const [from, to] = [Math.max(top, Math.min(y1, y2)), Math.min(bottom, Math.max(y1, y2))];
  if (from >= to) return false;
  const [a, b] = [x1 + ((x2 - x1) * (from - y1)) / (y2 - y1), x1 + ((x2 - x1) * (to - y1)) / (y2 - y1)];
  return Math.min(a, b) < right + 2 && Math.max(a, b) > left - 2;
}
