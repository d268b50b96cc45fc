/**
 * Places the texts of a lane. A card is centred on its event, and a value or a role stands directly below it. The text
 * of any other block describes its whole period, so it takes free space inside the block.
 *
 * In a short story, rows grow until these texts fit. In a window, a text that does not fit is omitted.
 */
import { addTo } from '../../base/structures/collections';
import type { Frame, Spot, Stroke } from '../frame/frame';
import { RING_PX } from '../frame/glyphs';
import type { Axis } from '../layout/axis';
import { laneX } from '../layout/lanes';
import type { RowText } from '../placement/clear-marks';
import { moveRows, rowYs, withRowYs } from '../placement/row-space';
import { START, positionOf } from '../structure/positions';
import { yOfPosition } from '../placement/row-positions';
import type { Caption, Card, LaneStrip, Placed, WaitBreak } from '../layout/strips';
import type { Position } from '../structure/positions';
import { BREAK_HALF_PX } from './breaks';

export type Range = readonly [top: number, bottom: number];

/** A position at which a lane has an edge, a sign or texts, and the space that they take before and after it. */
interface Stop {
  readonly at: Position;
  abovePx: number;
  belowPx: number;
  readonly texts: { readonly content: Caption | Card; readonly offsetPx: number }[];
}

interface LaneText extends Placed {
  /** For the text of a period: the free ranges of its block that no arrow crosses. */
  readonly clear?: readonly Range[] | undefined;
}

interface LaneSpace {
  readonly x: number;
  readonly yOf: (at: Position) => number;
  /** The positions of the ticks and marks in the middle of the lane. */
  readonly signs: readonly Position[];
  /** The ranges that no text may cover. */
  readonly taken?: readonly Range[];
  /** The ranges from each break to its row. Only the cards of that row may enter them. */
  readonly breaks?: readonly Range[];
  /** The arrows of a short story. With them, a block's text is centred between them if it can be. */
  readonly strokes?: readonly Stroke[];
}

const BELOW_ROW_PX = 8;
const GAP_PX = 2;
const SIGN_HALF_PX = 8;
/** A card of a window starts at most this far below its event, because rows do not grow for a stack. */
const MAX_STACK_PX = 20;
/** A value that is further below its event would seem to belong to a later one. */
const MAX_SLIDE_PX = 48;
/** The rounding error of a row's position. */
const TOLERANCE_PX = 0.05;

/** Returns the distance of the text of an unfinished block from its start. A final crash can have the result's ring. */
export function startOffsetPx({ isFinalCrash }: Caption): number {
  return isFinalCrash === true ? RING_PX + GAP_PX : BELOW_ROW_PX;
}

/** Returns the texts of a short story. */
export function placeStrips(frame: Frame): readonly Placed[] {
  const { axis, lanes, strokes } = frame;
  const ys = rowYs(axis);
  const taken = (lanes.strips?.breaks ?? []).map(({ row, abovePx }): Range => [
    ys[row]! - abovePx - BREAK_HALF_PX,
    ys[row]!,
  ]);
  const texts = (lanes.strips?.lanes ?? []).flatMap((strip) => {
    const x = laneX(lanes, strip.node);
    return placeLane(strip, {
      x,
      yOf: (at) => yOfPosition(axis, ys, at),
      signs: signsOf(frame, strip),
      strokes,
      breaks: taken,
    });
  });
  return withCommonLines(texts);
}

/** Moves the equal texts of simultaneous blocks to one line, if a range is free in all of them. */
function withCommonLines(texts: readonly LaneText[]): readonly Placed[] {
  const groups = new Map<string, LaneText[]>();
  for (const text of texts) {
    if (text.clear === undefined || 'at' in text.content) continue;
    const { from, to, typeset } = text.content;
    const lines = typeset.pieces.flatMap((piece) => ('text' in piece ? piece.text : []));
    addTo(groups, JSON.stringify([from, to, lines]), text);
  }
  const moved = new Map<Placed, Placed>();
  for (const group of groups.values()) {
    const top = group.some((text) => text.top !== group[0]!.top) ? commonTop(group, texts) : undefined;
    if (top !== undefined) for (const text of group) moved.set(text, { ...text, top, mayBeCrossed: false });
  }
  return texts.map((text) => moved.get(text) ?? text);
}

/** Returns the position nearest to the first text of a group at which all its texts fit. */
function commonTop(group: readonly LaneText[], all: readonly Placed[]): number | undefined {
  const { content, top } = group[0]!;
  const others = all.filter((other) => group.some((text) => text.node === other.node && text !== other));
  const taken = [
    ...group.flatMap(({ clear = [] }) => freeRanges(-Infinity, Infinity, clear)),
    ...others.map((other): Range => [other.top, other.top + other.content.alongPx]),
  ];
  return freeRanges(-Infinity, Infinity, taken)
    .filter((range) => fitsIn(range, content))
    .map(([from, to]) => (from + to - content.alongPx) / 2)
    .sort((a, b) => Math.abs(a - top) - Math.abs(b - top))[0];
}

function fitsIn([from, to]: Range, { alongPx }: Caption | Card): boolean {
  return to - from >= alongPx + 2 * GAP_PX - 2 * TOLERANCE_PX;
}

/** Returns the ranges in which arrows cross the column around x. */
function crossingsOf(strokes: readonly Stroke[], x: number, widthPx: number): Range[] {
  return strokes.flatMap(({ x1, y1, x2, y2 }): Range[] => {
    const left = Math.max(Math.min(x1, x2), x - widthPx / 2);
    const right = Math.min(Math.max(x1, x2), x + widthPx / 2);
    const [a, b] = [left, right].map((each) => y1 + ((y2 - y1) * (each - x1)) / (x2 - x1));
    return left < right ? [[Math.min(a!, b!), Math.max(a!, b!)]] : [];
  });
}

/** Returns an axis on which the texts of `drawn` fit, or the same axis. `drawn` may have other row positions. */
export function fitStrips(axis: Axis, drawn: Frame): Axis {
  const ys = rowYs(axis);
  const end = ys.at(-1);
  const slackPx = ([a, b]: readonly [Stop, Stop]): number =>
    yOfPosition(axis, ys, b.at) - b.abovePx - yOfPosition(axis, ys, a.at) - a.belowPx;
  const widen = (gap: readonly [Stop, Stop], px: number): void => {
    const row = Math.ceil(gap[1].at);
    const share = gap[1].at - Math.max(gap[0].at, row - 1);
    if (slackPx(gap) < px - TOLERANCE_PX) moveRows(ys, row, (px - slackPx(gap)) / share);
  };
  const lanes = (drawn.lanes.strips?.lanes ?? []).map((strip) => {
    const stops = stopsOf(strip, [START, ys.length - 1], signsOf(drawn, strip), drawn.lanes.strips!.breaks);
    return { strip, gaps: stops.slice(1).map((stop, k) => [stops[k]!, stop] as const) };
  });
  // Short gaps come first, because their growth also serves the longer ones.
  for (const gap of lanes.flatMap(({ gaps }) => gaps).sort(([a, b], [c, d]) => b.at - a.at - (d.at - c.at)))
    if (gap[0].texts.length + gap[1].texts.length > 0) widen(gap, GAP_PX);
  for (const { strip, gaps } of lanes) {
    for (const { from, to, alongPx } of strip.captions.filter(({ isOfPeriod }) => isOfPeriod)) {
      const inside = gaps.filter(([a, b]) => a.at >= from && b.at <= to);
      widen(inside.sort((a, b) => slackPx(b) - slackPx(a))[0]!, alongPx + 2 * GAP_PX);
    }
  }
  return ys.at(-1) === end ? axis : withRowYs(axis, ys);
}

function signsOf({ axis, lanes, signs, spots }: Frame, { node, widthPx, cards }: LaneStrip): readonly Position[] {
  const x = laneX(lanes, node);
  const positionsOf = (list: readonly Spot[], withinPx: number): Position[] =>
    list.filter((spot) => Math.abs(spot.x - x) <= withinPx).map(({ event }) => positionOf(axis, event));
  return [
    ...positionsOf(spots, 0),
    ...positionsOf(signs, widthPx / 2).filter((at) => cards.every((card) => card.at !== at)),
  ];
}

export function textsAtRows(drawn: Frame): RowText[] {
  return (drawn.lanes.strips?.lanes ?? []).flatMap((strip) => {
    const x = laneX(drawn.lanes, strip.node);
    const stops = stopsOf(strip, [], signsOf(drawn, strip)).filter(({ at }) => at >= 0 && Number.isInteger(at));
    return stops.flatMap(({ at, texts }) => texts.map((text) => ({ ...text, x: x + text.content.x, row: at })));
  });
}

export function placeLane(
  strip: LaneStrip,
  { x, yOf, signs, taken = [], breaks = [], strokes }: LaneSpace,
): readonly LaneText[] {
  const arrows = strokes && crossingsOf(strokes, x, strip.widthPx - 2 * GAP_PX);
  const placed: LaneText[] = [];
  const { node, captions } = strip;
  const stops = stopsOf(strip, [], signs);
  const fixed = [...taken, ...signs.map((at): Range => [yOf(at) - SIGN_HALF_PX, yOf(at) + SIGN_HALF_PX])];
  const edges = stops.map(({ at }): Range => [yOf(at), yOf(at)]);
  const takenFor = (content: Caption | Card): Range[] => [
    ...fixed,
    ...('at' in content ? [] : [...edges, ...breaks]),
    ...placed
      .filter((other) => shareColumn(other.content, content))
      .map((other): Range => [other.top, other.top + other.content.alongPx]),
  ];
  const put = (content: Caption | Card, top: number, clear?: readonly Range[]): void => {
    const mayBeCrossed = arrows?.some(([from, to]) => to > top && from < top + content.alongPx) ?? true;
    placed.push({ content, node, x: x + content.x, top, mayBeCrossed, clear });
  };
  const texts = stops.flatMap((stop) => stop.texts.map((text) => ({ ...text, y: yOf(stop.at) })));
  for (const { content, offsetPx, y } of texts.sort((a, b) => Number('at' in b.content) - Number('at' in a.content))) {
    // In a window, a card may start at its event instead.
    const top = ('at' in content ? [y + offsetPx, y - GAP_PX] : [y + offsetPx]).find(
      (each) =>
        ('at' in content
          ? arrows !== undefined || each - y <= MAX_STACK_PX
          : each + content.alongPx <= yOf(content.to)) &&
        takenFor(content).every(([from, to]) => to <= each || from >= each + content.alongPx),
    );
    if (top !== undefined) put(content, top);
  }
  for (const content of captions.filter(({ isOfPeriod }) => isOfPeriod)) {
    const freeOf = (more: readonly Range[]): Range[] =>
      freeRanges(yOf(content.from), yOf(content.to), [...takenFor(content), ...more]).filter((range) =>
        fitsIn(range, content),
      );
    const clear = freeOf(arrows ?? []);
    const startTop = yOf(content.from) + startOffsetPx(content);
    const isStartClear = clear.some(
      ([from, to]) => from <= startTop && startTop + content.alongPx + BELOW_ROW_PX <= to,
    );
    // A break is drawn below the texts of its row, so a text at the start would displace it.
    if (content.isFinalCrash === true && arrows !== undefined && breaks.length === 0 && isStartClear) {
      put(content, startTop);
      continue;
    }
    // Below the values in its block, the text would seem to start after them.
    const hasValues = placed.some(({ top }) => top > yOf(content.from) && top < yOf(content.to));
    if (arrows !== undefined && !hasValues) clear.sort(([a, b], [c, d]) => d - c - (b - a));
    const range = clear[0] ?? freeOf([]).at(-1);
    if (range === undefined) continue;
    put(content, arrows === undefined ? range[0] + GAP_PX : (range[0] + range[1] - content.alongPx) / 2, clear);
  }
  for (const [k, text] of placed.entries()) placed[k] = belowArrows(text);
  return placed;

  /** Moves a value below the arrows that cross it, if nothing lies in between. */
  function belowArrows(text: Placed): Placed {
    const { content, top } = text;
    if (strokes === undefined || !text.mayBeCrossed || 'at' in content || content.isOfPeriod) return text;
    const limit = Math.min(...takenFor(content).flatMap(([from]) => (from > top ? from : [])));
    const crossing = crossingsOf(strokes, text.x, content.acrossPx);
    const free = freeRanges(top, limit, crossing).find(([from, to]) => to - from >= content.alongPx);
    return free === undefined || free[0] - top > MAX_SLIDE_PX ? text : { ...text, top: free[0] };
  }
}

/** Returns the stops of a lane in order, with the texts of each stacked below its sign. */
function stopsOf(
  { cards, captions }: LaneStrip,
  ends: readonly Position[],
  signs: readonly Position[],
  breaks: readonly WaitBreak[] = [],
): Stop[] {
  const stops = new Map<Position, Stop>();
  const add = (at: Position, px: number): void => void stops.set(at, { at, abovePx: px, belowPx: px, texts: [] });
  for (const at of [...ends, ...cards.map((card) => card.at), ...captions.flatMap(({ from, to }) => [from, to])])
    add(at, 0);
  for (const at of signs) add(at, SIGN_HALF_PX);
  for (const content of [...cards, ...captions.filter(({ isOfPeriod }) => !isOfPeriod)]) {
    const stop = stops.get('at' in content ? content.at : content.from)!;
    const bottoms = stop.texts.flatMap((other) =>
      shareColumn(other.content, content) ? other.offsetPx + other.content.alongPx : [],
    );
    const abovePx = Math.max(signs.includes(stop.at) ? SIGN_HALF_PX : 0, ...bottoms);
    const offsetPx = 'at' in content && abovePx === 0 ? -content.alongPx / 2 : abovePx + GAP_PX;
    stop.texts.push({ content, offsetPx });
    stop.abovePx = Math.max(stop.abovePx, -offsetPx);
    stop.belowPx = Math.max(stop.belowPx, offsetPx + content.alongPx);
  }
  for (const { row, abovePx } of breaks) {
    if (!stops.has(row)) add(row, 0);
    stops.get(row)!.abovePx = abovePx + BREAK_HALF_PX;
  }
  return [...stops.values()].sort((a, b) => a.at - b.at);
}

function shareColumn(a: Caption | Card, b: Caption | Card): boolean {
  return Math.abs(a.x - b.x) < (a.acrossPx + b.acrossPx) / 2;
}

/** Returns the parts of a range that are not taken. */
export function freeRanges(from: number, to: number, taken: readonly Range[]): readonly Range[] {
  const free: Range[] = [];
  let start = from;
  for (const [top, bottom] of [...taken.toSorted((a, b) => a[0] - b[0]), [to, to] as const]) {
    if (Math.min(top, to) > start) free.push([start, Math.min(top, to)]);
    start = Math.max(start, bottom);
  }
  return free;
}
