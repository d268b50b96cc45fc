/** Chooses the lanes and one spacing for the whole story, and gives each shown row its place in it. */
import type { Row, RunRows } from '../../../../src/diagram/content/sequence/rows';
import type { Fonts } from './metrics';
import { packRows } from './pack-rows';
import type { PackedRows } from './pack-rows';
import { besideShapeOf, shapeOf } from './row-shapes';
import type { Shape } from './row-shapes';
import { spreadLanes } from './spread-lanes';
import type { Lanes } from './spread-lanes';

/** A picture shrinks to fit the view, down to this scale. A wider one scrolls. */
export const MIN_SCALE = 0.78;
/** More rows than this fit no window. */
export const MAX_FITTED_ROWS = 150;
/** The length of a lifeline below the last row. */
const TAIL_PX = 4;
const SCROLLBAR_PX = 16;

interface Spacing {
  readonly gapPx: number;
  /** Whether a stored value stands beside the arrowhead that delivers it. */
  readonly putsBeside: boolean;
}

/** In the order of preference. */
const SPACINGS: readonly Spacing[] = [
  ...[20, 17, 14, 12, 10, 8, 7, 6].map((gapPx) => ({ gapPx, putsBeside: false })),
  ...[8, 7, 6, 5, 4, 3, 2].map((gapPx) => ({ gapPx, putsBeside: true })),
];
const SCROLLING: Spacing = { gapPx: 7, putsBeside: true };

export interface Viewport {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The y of the picture's upper edge, and the y below the heads. */
  readonly top: number;
  readonly rowsTop: number;
}

export interface Plan extends PackedRows {
  readonly lanes: Lanes;
  readonly shapes: readonly Shape[];
  readonly fonts: Fonts;
  /** The y of the view's lower edge, which the lifelines reach. */
  readonly viewBottom: number;
  /** By how much the whole story exceeds the view at the tightest spacing. Negative if it fits. */
  readonly excessPx: number;
}

export function planRows({ heads, isOpenEnded, shown, whole }: RunRows, viewport: Viewport, fonts: Fonts): Plan {
  const rows = whole ?? shown;
  const lanes = spreadLanes(heads, rows, viewport.widthPx, fonts);
  const packing = { top: viewport.rowsTop, widthPx: lanes.widthPx, fonts };
  const centred = rows.map((row) => shapeOf(row, lanes, fonts));
  const beside = centred.map((shape, k) => besideShapeOf(shape, rows[k - 1], lanes) ?? shape);
  const pack = ({ gapPx, putsBeside }: Spacing): PackedRows =>
    packRows(putsBeside ? beside : centred, { ...packing, gapPx });

  const scale = Math.max(MIN_SCALE, viewport.widthPx / lanes.widthPx);
  const scrollbarPx = scale === MIN_SCALE ? SCROLLBAR_PX : 0;
  const viewBottom = Math.floor(viewport.top + (viewport.heightPx - scrollbarPx) / scale);
  const fits = (spacing: Spacing): boolean => pack(spacing).bottom + TAIL_PX <= viewBottom;
  const isShort = !isOpenEnded && rows.length <= MAX_FITTED_ROWS;
  const excessPx = isShort ? pack(SPACINGS.at(-1)!).bottom + TAIL_PX - viewBottom : Infinity;
  const canFit = excessPx <= 0;
  const spacing = canFit ? SPACINGS.find(fits)! : SCROLLING;
  const shapes = spacing.putsBeside ? beside : centred;
  const { ys, bottom } = pack(spacing);
  const tailPx = canFit ? TAIL_PX : 3 * TAIL_PX;
  if (whole === undefined) return { lanes, fonts, viewBottom, excessPx, shapes, ys, bottom: bottom + tailPx };

  const past = shown.map((row, k) => {
    const shape = shapeOf(row, lanes, fonts);
    return (shapes[row.line]?.isBeside === true ? besideShapeOf(shape, shown[k - 1], lanes) : undefined) ?? shape;
  });
  const packed = packRows(past, { ...packing, gapPx: spacing.gapPx, fixedYs: fixedYsOf(shown, ys) });
  return { lanes, fonts, viewBottom, excessPx, shapes: past, ys: packed.ys, bottom: packed.bottom + tailPx };
}

/** The last messages in flight have their final rows only if those are next. A distant row would reveal a delay. */
function fixedYsOf(shown: readonly Row[], wholeYs: readonly number[]): (number | undefined)[] {
  let fixedCount = shown.findLastIndex((row) => row.is === 'note' || row.end !== 'envelope') + 1;
  while (shown[fixedCount]?.line === (shown[fixedCount - 1]?.line ?? -1) + 1) fixedCount++;
  return shown.slice(0, fixedCount).map(({ line }) => wholeYs[line]);
}
