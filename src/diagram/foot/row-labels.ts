/** Places the labels of one row of the clock ruler: beside their signs or above them, and never on each other. */
import { glyphAt } from '../sequence/draw/svg-node';
import type { SvgNode } from '../sequence/draw/svg-node';
import { freeRanges } from '../strips/place';
import { drawFootText, footTextPx } from './text';
import type { FootText } from './text';

export interface Extent {
  readonly left: number;
  readonly right: number;
}

/** `x` is the sign that the label names. Without a `side`, the label stands above it. */
export interface RowLabel extends FootText {
  readonly x: number;
  readonly side?: 1 | -1;
  /** A minor sign, which is drawn only with its label. */
  readonly sign?: SvgNode;
}

const ABOVE_PX = 13;
/** The distance from the middle of a sign to a label beside it. */
const BESIDE_PX = 9;
const GAP_PX = 5;
/** The shifts of a label above its sign, in fractions of its width, best first. */
const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4];

/** Returns the line of the row, with a gap at each label, and the labels. A label without a free position is omitted. */
export function placeRowLabels(
  labels: readonly RowLabel[],
  shapes: readonly Extent[],
  row: Extent & { readonly y: number },
): SvgNode[] {
  const [beside, above]: [Extent[], Extent[]] = [[], []];
  const isFree = ({ left, right }: Extent, others: readonly Extent[], gapPx: number): boolean =>
    left >= row.left &&
    right <= row.right &&
    others.every((other) => right + gapPx <= other.left || other.right + gapPx <= left);
  const texts = labels.flatMap((label): SvgNode | SvgNode[] => {
    const { side, sign, x } = label;
    const widthPx = footTextPx(label);
    const around = (middle: number): Extent => ({ left: middle - widthPx / 2, right: middle + widthPx / 2 });
    const next = side && around(x + side * (BESIDE_PX + widthPx / 2));
    if (next && isFree(next, shapes, 0) && isFree(next, beside, GAP_PX)) {
      beside.push(next);
      return drawFootText(label, x + side * BESIDE_PX, row.y, side > 0 ? 'start' : 'end');
    }
    const middle = SHIFTS.map((shift) => x + shift * widthPx).find((each) => isFree(around(each), above, GAP_PX));
    if (middle === undefined || (sign && !isFree({ left: x, right: x }, beside, GAP_PX))) return [];
    above.push(around(middle));
    return [...(sign ? [sign] : []), drawFootText(label, middle, row.y - ABOVE_PX, 'middle')];
  });
  const gaps = beside.map(({ left, right }) => [left - 2, right + 2] as const);
  const line = freeRanges(row.left, row.right, gaps).map(([from, to]) => `M${Math.round(from)} 0H${Math.round(to)}`);
  return [glyphAt('foot-axis', line.join(''), 0, row.y), ...texts];
}
