/**
 * Places the captions and cards of a short story along their lanes, clear of the arrows that cross them, and moves rows
 * apart where they do not fit.
 */
import type { Frame } from '../frame';
import type { Axis } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { moveRows, rowYs, withRowYs } from '../placement/row-space';
import { yOfPosition } from './positions';
import type { Caption, Card, LaneStrip, Placed } from './strip';

/** A y that moves with a row. */
interface RowY {
  readonly row: number;
  readonly px: number;
}

/** An arrow, or a rectangle as a line through its middle with a thickness. */
interface Hindrance {
  readonly x1: number;
  readonly x2: number;
  readonly y1: RowY;
  readonly y2: RowY;
  readonly halfPx: number;
  readonly isArrow: boolean;
}

export type Range = readonly [top: number, bottom: number];

export const GAP_PX = 2.5;
const ARROW_HALF_PX = 1.5;
export const MARK_HALF_PX = 8;
/** Rows move in steps of at least this, and a row gains at most `MAX_GROWTH_PX`. */
const STEP_PX = 5;
const MAX_GROWTH_PX = 130;
const MAX_RIGHTWARD_GROWTH_PX = 260;
const MAX_ROUNDS = 40;

export function placeStrips(frame: Frame): readonly Placed[] {
  const ys = rowYs(frame.axis);
  return lanesOf(frame).flatMap((lane) => placeLane(frame.axis, ys, lane));
}

/** Returns an axis on which the strips of `drawn` fit, or the same axis. `drawn` may have other row positions. */
export function fitStrips(axis: Axis, drawn: Frame): Axis {
  const lanes = lanesOf(drawn);
  const ys = rowYs(axis);
  const grown = ys.map(() => 0);
  const maxPx = drawn.rightward ? MAX_RIGHTWARD_GROWTH_PX : MAX_GROWTH_PX;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const needs = new Map<number, number>();
    for (const { lacks } of lanes.flatMap((lane) => placeLane(axis, ys, lane)))
      if (lacks !== undefined && grown[lacks.row]! < maxPx)
        needs.set(lacks.row, Math.max(needs.get(lacks.row) ?? 0, lacks.px));
    if (needs.size === 0) break;
    for (const [row, px] of needs) {
      moveRows(ys, row, px);
      grown[row]! += px;
    }
  }
  return grown.some((px) => px > 0) ? withRowYs(axis, ys) : axis;
}

interface Lane {
  readonly strip: LaneStrip;
  readonly x: number;
  readonly hindrances: readonly Hindrance[];
}

function lanesOf(frame: Frame): readonly Lane[] {
  const { axis, base, lanes, obstacles, spots, strokes } = frame;
  if (lanes.strips === undefined) return [];
  const ys = rowYs(axis);
  const rowYOf = (y: number): RowY => {
    const row = ys.reduce((best, each, k) => (Math.abs(each - y) < Math.abs(ys[best]! - y) ? k : best), 0);
    return { row, px: y - ys[row]! };
  };
  const area = (x1: number, x2: number, y: number, halfPx: number): Hindrance => {
    const at = rowYOf(y);
    return { x1, x2, y1: at, y2: at, halfPx, isArrow: false };
  };
  const all: Hindrance[] = [
    ...strokes.map(({ x1, x2, y1, y2 }) => ({
      x1,
      x2,
      y1: rowYOf(y1),
      y2: rowYOf(y2),
      halfPx: ARROW_HALF_PX,
      isArrow: true,
    })),
    ...spots.map(({ x, y }) => area(x - MARK_HALF_PX + 4, x + MARK_HALF_PX - 4, y, MARK_HALF_PX)),
    ...obstacles
      .filter(({ coverable, isOfStrip }) => coverable !== true && isOfStrip !== true)
      .map(({ left, right, top, bottom }) => area(left, right, base + (top + bottom) / 2, (bottom - top) / 2)),
  ];
  return lanes.strips.lanes.map((strip) => {
    const x = laneX(lanes, strip.node);
    const halfPx = strip.widthPx / 2 - 1;
    const hindrances = all.filter(({ x1, x2 }) => Math.min(x1, x2) < x + halfPx && Math.max(x1, x2) > x - halfPx);
    return { strip, x, hindrances };
  });
}

function placeLane(axis: Axis, ys: readonly number[], { strip, x, hindrances }: Lane): readonly Placed[] {
  const placed: Placed[] = [];
  const { node } = strip;
  const last = ys.length - 1;
  for (const card of strip.cards) placed.push(placeCard(card));
  for (const caption of strip.captions) placed.push(placeCaption(caption));
  return placed;

  function placeCard(card: Card): Placed {
    const { at: row, alongPx: heightPx, acrossPx: widthPx } = card;
    const previous = placed.at(-1);
    const below = previous === undefined ? -Infinity : previous.top + previous.content.alongPx + GAP_PX;
    const isStacked = (previous?.content as Card | undefined)?.at === row;
    const top = isStacked ? below : ys[row]! - heightPx / 2;
    const bottom = top + heightPx;
    const lacking = (at: number, px: number): Placed => ({ content: card, node, x, top, lacks: { row: at, px } });
    const above = Math.max(below, yOfPosition(axis, ys, row - 1) + (row === 0 ? 0 : MARK_HALF_PX + GAP_PX));
    if (top < above - 0.01) return lacking(row, above - top);
    const limit = yOfPosition(axis, ys, row + 1) - (row + 1 === last ? 0 : MARK_HALF_PX + GAP_PX);
    if (bottom > limit + 0.01) return lacking(row + 1, bottom - limit);
    for (const hindrance of hindrances) {
      if (!hindrance.isArrow && hindrance.y1.row === row) continue;
      const range = rangeOf(hindrance, x, widthPx - 4);
      if (range === undefined || range[1] <= top || range[0] >= bottom) continue;
      // Space above the row moves the card below a hindrance, unless that starts in the row too.
      const isAbove = hindrance.y1.row < row && (hindrance.y2.row <= row || range[0] + range[1] < top + bottom);
      return lacking(isAbove ? row : row + 1, STEP_PX);
    }
    return { content: card, node, x, top };
  }

  function placeCaption(caption: Caption): Placed {
    const { from, to, acrossPx: widthPx, alongPx: heightPx } = caption;
    const centre = x + caption.x;
    const [start, end] = [yOfPosition(axis, ys, from) + GAP_PX, yOfPosition(axis, ys, to) - GAP_PX];
    const texts = placed
      .filter((other) => Math.abs(other.x - centre) < (other.content.acrossPx + widthPx) / 2)
      .map(({ top, content }): Range => [top - 1, top + content.alongPx + 1]);
    // A caption follows the earlier captions of its position.
    const first = Math.max(start, ...placed.filter((other) => isBefore(other, caption)).map(({ top }) => top));
    const taken = [...texts];
    for (const hindrance of hindrances) {
      const range = rangeOf(hindrance, centre, widthPx + 2);
      if (range !== undefined) taken.push(range);
    }
    const free = freeRanges(first, end, taken);
    const largest = free.reduce((best, each) => (each[1] - each[0] > best[1] - best[0] ? each : best), [start, start]);
    const lackingPx = heightPx - (largest[1] - largest[0]);
    if (lackingPx > 0.01) {
      const top = freeRanges(first, Infinity, texts).find(([a, b]) => b - a >= heightPx)![0];
      const row = Math.min(last, Math.floor(from) + 1);
      return { content: caption, node, x: centre, top, lacks: { row, px: Math.max(STEP_PX, lackingPx) } };
    }
    if (caption.isCentred === true)
      return { content: caption, node, x: centre, top: (largest[0] + largest[1] - heightPx) / 2 };
    const top = free.find(([a, b]) => b - a >= heightPx - 0.01)![0];
    // A value that stands beyond the next row would seem to belong to that row.
    const row = Math.ceil(from) + 1;
    const isLate = from >= 0 && row < last && top > ys[row]! - heightPx / 2;
    return { content: caption, node, x: centre, top, lacks: isLate ? { row, px: STEP_PX } : undefined };
  }

  /** Returns the range that a hindrance takes of a column, if any. */
  function rangeOf({ x1, x2, y1, y2, halfPx }: Hindrance, centre: number, widthPx: number): Range | undefined {
    const left = Math.max(Math.min(x1, x2), centre - widthPx / 2);
    const right = Math.min(Math.max(x1, x2), centre + widthPx / 2);
    if (left >= right) return undefined;
    const [from, to] = [ys[y1.row]! + y1.px, ys[y2.row]! + y2.px];
    const [a, b] = [from + ((to - from) * (left - x1)) / (x2 - x1), from + ((to - from) * (right - x1)) / (x2 - x1)];
    return [Math.min(a, b) - halfPx, Math.max(a, b) + halfPx];
  }
}

function isBefore({ content }: Placed, caption: Caption): boolean {
  return 'from' in content && content.from === caption.from && (content.x === caption.x || content.x === 0);
}

export function freeRanges(from: number, to: number, taken: readonly Range[]): readonly Range[] {
  const free: Range[] = [];
  let start = from;
  for (const [top, bottom] of [...taken.toSorted((a, b) => a[0] - b[0]), [to, to] as const]) {
    if (Math.min(top, to) > start) free.push([start, Math.min(top, to)]);
    start = Math.max(start, bottom);
  }
  return free;
}
