/** The horizontal space in which the text of a row lies. The lanes are spread for it, and the text is wrapped to it. */
import type { ArrowRow, NoteRow, Row } from '../../content/sequence/rows';
import { insetOf } from './block-widths';
import type { BlockWidths } from './block-widths';
import { discWidthPx } from './call-signs';
import type { Fonts } from './metrics';

export const DIAL_PX = 15;
/** The min distance from a cross or an envelope to the lane of the receiver. */
export const SHORTFALL_PX = 22;
const WALL_GAP_PX = 8;
/** The distance from the end of an arrow to its remark. */
export const REMARK_GAP_PX = 10;
const LABEL_MARGIN_PX = 10;
/** The min distance from a note to what bounds it. */
const CLEARANCE_PX = { edge: 4, lane: 9, tick: 15, share: 28 };

export interface TextSpace {
  /** Lanes, walls or the edges of the picture. */
  readonly from: number;
  readonly to: number;
  readonly leftPx: number;
  readonly rightPx: number;
  /** The width that a note, or the number of a request, adds to the text. */
  readonly padPx: number;
  readonly font: keyof Fonts;
}

export function textSpaceOf(row: Row, laneCount: number, fonts: Fonts, blocks: BlockWidths): TextSpace {
  const space = row.is === 'arrow' ? { ...labelSpace(row, fonts), padPx: discWidthPx(row) } : noteSpace(row, laneCount);
  if (blocks.length === 0) return space;
  const { font, from, leftPx, padPx, rightPx, to } = space;
  return {
    font,
    from,
    to,
    padPx,
    leftPx: leftPx + insetOf(row, from, blocks),
    rightPx: rightPx + insetOf(row, to, blocks),
  };
}

export function isAcrossLanes(look: NoteRow['look']): boolean {
  return look === 'network' || look === 'wait';
}

/** Returns the min distance from the end of an arrow to its wall or its receiver. */
export function shortfallOf({ end, remark, wall }: ArrowRow, fonts: Fonts): number {
  if (wall !== undefined) return WALL_GAP_PX;
  if (end !== 'cross') return 0;
  return SHORTFALL_PX + (remark === undefined ? 0 : fonts.regular.widthPx(remark));
}

function labelSpace(row: ArrowRow, fonts: Fonts): TextSpace {
  const { from, to, wall = to } = row;
  if (from === to) return spaceBetween(from - 1, to + 1, 0, 0);
  const endPx = shortfallOf(row, fonts);
  return from < to ? spaceBetween(from, wall, 0, endPx) : spaceBetween(wall, from, endPx, 0);
}

function spaceBetween(from: number, to: number, leftPx: number, rightPx: number): TextSpace {
  return { from, to, leftPx: LABEL_MARGIN_PX + leftPx, rightPx: LABEL_MARGIN_PX + rightPx, padPx: 0, font: 'regular' };
}

/** Returns the distance from the border of a note to its content. A note that has only entries has no border. */
export function notePadOf({ isRinged, paragraphs }: NoteRow): { readonly x: number; readonly y: number } {
  if (paragraphs.length > 0) return { x: 6, y: 2 };
  return isRinged ? { x: 4, y: 3 } : { x: 1, y: 1 };
}

function noteSpace(row: NoteRow, laneCount: number): TextSpace {
  const {
    bounds: [from, to],
    look,
    votes,
  } = row;
  const clearanceAt = (bound: number): number => {
    const tick = votes?.ticks.find(({ lane }) => lane === bound);
    if (tick !== undefined) return tick.share === undefined ? CLEARANCE_PX.tick : CLEARANCE_PX.share;
    return bound < 0 || bound >= laneCount ? CLEARANCE_PX.edge : CLEARANCE_PX.lane;
  };
  return {
    from,
    to,
    leftPx: clearanceAt(from),
    rightPx: clearanceAt(to),
    padPx: 2 * notePadOf(row).x + (look === 'clock' ? DIAL_PX : 0),
    font: look === 'plain' || isAcrossLanes(look) ? 'regular' : 'bold',
  };
}
