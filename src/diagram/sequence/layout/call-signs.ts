/** The space for the signs of a span trace: the times in the gutter, the numbers of requests, and the signs beside a row. */
import { shortOrdinal } from '../../../base/wording/count';
import type { Row } from '../../content/sequence/rows';
import { LINE_PX, centreY, unionOf } from './metrics';
import type { Fonts } from './metrics';
import type { Shape, SideSign } from './shape';

export const DISC_PX = 15;
export const GUTTER_GAP_PX = 4;
const DISC_GAP_PX = 4;
/** The distance from a lifeline to the first sign leaves space for the bars of two handlers. */
const BAR_CLEARANCE_PX = 13;
const SIGN_GAP_PX = 6;
const ORDINAL_PAD_PX = 10;
const SIGN_HEIGHT_PX = LINE_PX + 2;

interface SignText {
  readonly kind: SideSign['kind'];
  readonly text: string;
  readonly widthPx: number;
}

export function gutterWidthPx(rows: readonly Row[], { regular }: Fonts): number {
  const textPx = rows.reduce((max, { signs }) => Math.max(max, signs?.time ? regular.widthPx(signs.time) : 0), 0);
  return textPx === 0 ? 0 : Math.ceil(textPx) + 2 * GUTTER_GAP_PX;
}

/** Returns the width that the number of a request adds to a label. */
export function discWidthPx({ signs }: Row): number {
  return signs?.request === undefined ? 0 : DISC_PX + DISC_GAP_PX;
}

export function sideSignsPx(row: Row, fonts: Fonts): number {
  const texts = signTexts(row, fonts);
  return texts.length === 0 ? 0 : texts.reduce((sum, { widthPx }) => sum + widthPx + SIGN_GAP_PX, BAR_CLEARANCE_PX);
}

/** The signs continue an arrow beyond its head. Those of a note or an arc are on its right, if there is space. */
export function withSideSigns(shape: Shape, minX: number, maxX: number, fonts: Fonts): Shape {
  const { body, point, row } = shape;
  const texts = signTexts(row, fonts);
  if (texts.length === 0) return shape;
  const isStraight = row.is === 'arrow' && row.from !== row.to;
  const widthPx = sideSignsPx(row, fonts);
  const isLeft = isStraight ? row.to < row.from : body.right + widthPx > maxX && body.left - widthPx >= minX;
  const direction = isLeft ? -1 : 1;
  let x = isStraight
    ? point.x + direction * BAR_CLEARANCE_PX
    : body[isLeft ? 'left' : 'right'] + direction * SIGN_GAP_PX;
  const top = centreY(body) - SIGN_HEIGHT_PX / 2;
  const sideSigns = texts.map(({ kind, text, widthPx: ownPx }): SideSign => {
    const left = isLeft ? x - ownPx : x;
    x += direction * (ownPx + SIGN_GAP_PX);
    return { kind, lines: [text], left, right: left + ownPx, top, bottom: top + SIGN_HEIGHT_PX };
  });
  const parts = [...shape.parts, ...sideSigns];
  return { ...shape, sideSigns, parts, box: row.isRinged && isStraight ? unionOf(parts) : shape.box };
}

function signTexts({ signs: { fold, ordinal } = {} }: Row, { bold, regular }: Fonts): SignText[] {
  const texts: SignText[] = [];
  const number = ordinal === undefined ? '' : shortOrdinal(ordinal);
  if (number !== '') texts.push({ kind: 'ordinal', text: number, widthPx: bold.widthPx(number) + ORDINAL_PAD_PX });
  if (fold !== undefined) texts.push({ kind: 'fold', text: fold.text, widthPx: regular.widthPx(fold.text) });
  return texts;
}
