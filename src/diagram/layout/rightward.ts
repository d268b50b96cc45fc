/**
 * The rightward layout: the same diagram with its axes transposed. Everything is laid out with lanes on x and time on
 * y, and transposed only on output. Paths along lanes and lines are mirrored at the diagonal; glyphs and labels stay
 * upright and are only moved. Drawing code can therefore ignore the direction, except for labels, which are horizontal
 * in both layouts.
 */
import { MAX_CACHED_PATHS } from './relative-path';
import { memoize } from '../../base/structures/memoize';
import { leftOf } from './labels';
import type { LabelBox, LabelRequest, PlacementRequest } from './labels';
import type { MessageLine } from './messages';

/** Factor by which rows and the time scale are stretched, because labels then lie along the time axis. */
export const RIGHTWARD_STRETCH = 1.75;
/** Maximum width of a mark or line label, since no neighbouring lane limits it. */
export const MAX_RIGHTWARD_LABEL_PX = 132;

/** Gap between consecutive labels on one line. The downward layout needs none. */
export const RIGHTWARD_GAP_PX = 9;

/** Distance from the middle of a text line to its baseline. */
const BASE_PX = 4;
/** Height of the glyphs above the baseline. */
const ASCENT_PX = 9;
/** Line height. */
const LINE_PX = 13;
/** Half the width of a mark. A label that starts at a mark is aligned with its left edge. */
const MARK_PX = 6;

/** Mirrors a path at the diagonal. Numbers must be separated by spaces or commas. */
export const rightwardPath = memoize(mirrorPath, MAX_CACHED_PATHS);

function mirrorPath(d: string): string {
  return d.replace(/([A-Za-z])([^A-Za-z]*)/g, (_, command: string, list: string) => {
    const other = TRANSPOSED[command];
    if (other !== undefined) return other + list;
    const numbers = list.trim().split(/[\s,]+/);
    const size = command === 'A' || command === 'a' ? 7 : 2;
    const transposed: string[] = [];
    for (let k = 0; k + size <= numbers.length; k += size) {
      const [a, b, angle, large, sweep, x, y] = numbers.slice(k, k + size) as [
        string,
        string,
        string,
        string,
        string,
        string,
        string,
      ];
      if (size === 2) transposed.push(b, a);
      // Mirroring reverses an arc's sweep direction.
      else transposed.push(b, a, angle, large, sweep === '0' ? '1' : '0', y, x);
    }
    return command + transposed.join(' ');
  });
}

const TRANSPOSED: { readonly [command: string]: string } = { H: 'V', V: 'H', h: 'v', v: 'h' };

/** Converts a line to screen coordinates, with its time coordinates relative to `base`. */
export function rightwardLine(line: MessageLine, base = 0): MessageLine {
  return { ...line, x1: line.y1 - base, y1: line.x1, x2: line.y2 - base, y2: line.x2 };
}

/** Screen bounds that labels must stay within. */
export interface RightwardBounds {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/**
 * Converts downward-layout candidates to screen candidates: right of a lane becomes below it, and left becomes above.
 * Tries centred on the event first, then starting or ending at it, and then the same one line further out.
 */
export function* rightwardCandidates(
  candidates: readonly LabelBox[],
  bounds: RightwardBounds,
): Generator<LabelBox, void> {
  const sides = candidates.filter(({ anchor }, k) => candidates.findIndex((other) => other.anchor === anchor) === k);
  for (const line of [0, 1]) {
    for (const anchor of ['middle', 'start', 'end'] as const) {
      for (const box of sides) {
        const side = box.anchor;
        // A label centred on its lane stays on the lane.
        if (side === 'middle' && line > 0) continue;
        const at = box.y - BASE_PX;
        const x = anchor === 'middle' ? at : anchor === 'start' ? at - MARK_PX : at + MARK_PX;
        const y =
          side === 'middle'
            ? box.x + BASE_PX
            : side === 'start'
              ? box.x + ASCENT_PX + line * LINE_PX
              : box.x + BASE_PX - line * LINE_PX;
        const candidate: LabelBox = { ...box, x, y, anchor };
        if (isWithin(candidate, bounds)) yield candidate;
      }
    }
  }
}

/**
 * Returns horizontal candidates around a screen point, to its right first. For a point on a lane, only below and above.
 */
export function candidatesAround(x: number, y: number, offsetPx: number, widthPx: number, onLane = false): LabelBox[] {
  const centred: LabelBox[] = [
    { x, y: y + offsetPx + ASCENT_PX - 1, anchor: 'middle', widthPx },
    { x, y: y - offsetPx, anchor: 'middle', widthPx },
  ];
  if (onLane) return centred;
  return [
    { x: x + offsetPx, y: y + BASE_PX, anchor: 'start', widthPx },
    ...centred,
    { x: x - offsetPx, y: y + BASE_PX, anchor: 'end', widthPx },
  ];
}

/** Maximum distance of a centred label from its line. Beyond it, positions at the side are preferred. */
const MAX_OFFSET_PX = 30;

/**
 * Returns horizontal candidates for a message's type label in the rightward layout: above or below the middle of the
 * line, offset to clear its slope, and at its side, which is preferred for steep lines.
 */
export function rightwardMessageCandidates({ x1, y1, x2, y2, self }: MessageLine, widthPx: number): LabelBox[] {
  if (self) return [{ x: (x1 + x2) / 2, y: y1 + 40, anchor: 'middle', widthPx }];
  const [x, y] = [(x1 + x2) / 2, (y1 + y2) / 2];
  const down = y2 >= y1 ? 1 : -1;
  const slope = Math.abs(y2 - y1) / Math.max(1, x2 - x1);
  const atSide: LabelBox[] = [
    { x: x + 7, y: y + BASE_PX - down * 5, anchor: 'start', widthPx },
    { x: x - 7, y: y + BASE_PX + down * 5, anchor: 'end', widthPx },
  ];
  const offset = (slope * widthPx) / 2;
  const centred: LabelBox[] = [
    { x, y: y - 4 - offset, anchor: 'middle', widthPx },
    { x, y: y + ASCENT_PX + 3 + offset, anchor: 'middle', widthPx },
  ];
  return slope > 0.8 || offset > MAX_OFFSET_PX ? [...atSide, ...centred] : [...centred, ...atSide];
}

/** Converts label requests to the rightward layout. */
export function rightwardRequests<T>(
  requests: readonly LabelRequest<T>[],
  bounds: RightwardBounds,
): PlacementRequest<T>[] {
  return requests.map((request): PlacementRequest<T> => ({
    label: request.label,
    priority: request.priority,
    candidates:
      request.rightward?.filter((box) => isWithin(box, bounds)) ?? rightwardCandidates(request.candidates, bounds),
  }));
}

/** Whether a label lies entirely within the bounds. */
function isWithin(box: LabelBox, { left, right, top, bottom }: RightwardBounds): boolean {
  const { y, widthPx, padPx = 0, along } = box;
  // A slanted label is no longer than its line, which stays within the trace.
  if (along !== undefined) return y - ASCENT_PX >= top && y <= bottom;
  const from = leftOf(box);
  return from >= left && from + widthPx <= right && y - ASCENT_PX - padPx >= top && y + 3 + padPx <= bottom;
}
