/** Grows the rows of a short story until its arrows avoid the marks of other nodes and its labels fit. */
import { drawWindow } from './draw/window';
import type { DrawWindowOptions, DrawnWindow } from './draw/window';
import type { Frame, Surfaces } from './frame';
import type { Layer } from './layer';
import { growRow, heightOf } from './layout/axis';
import type { Axis } from './layout/axis';
import { fitStrips } from './strips/place';
import { clearMarks, rowAbove } from './placement/clear-marks';
import type { Misfit } from './placement/place';
import { reserveRowSpaces } from './placement/row-space';
import { isShortStory } from './placement/short-story';

const GROWTH = 1.4;
/** How often rows may grow for a label that covers an arrow or a mark, and for one that covers only a lane. */
const MAX_PASSES = 4;
const MAX_MINOR_PASSES = 2;
/** Growing more rows than this does not make space for the label of a long arrow. */
const MAX_GROWN_ROWS = 3;

/** Limits for shrinking rows: as a fraction of the row height, and in pixels. */
const MIN_SCALE = 0.4;
const MIN_SHRUNK_PX = 24;
/** Rows shrink by this multiple of the excess, because some of them will grow again. */
const SHRINK_MARGIN = 2;

const NOWHERE: Layer = { begin() {}, path() {}, glyph() {}, text() {}, end() {} };
const NO_SURFACES: Surfaces = {
  layers: {
    bands: NOWHERE,
    lanes: NOWHERE,
    bars: NOWHERE,
    regions: NOWHERE,
    lines: NOWHERE,
    marks: NOWHERE,
    chips: NOWHERE,
    labels: NOWHERE,
  },
  grid: NOWHERE,
  times: NOWHERE,
  ghosts: NOWHERE,
  changes: NOWHERE,
};

export type FitOptions = Pick<
  DrawWindowOptions,
  'scene' | 'axis' | 'lanes' | 'contentWidthPx' | 'rightward' | 'ruler' | 'noted' | 'clocks' | 'printed'
>;

/**
 * Returns the axis with grown rows, or the same axis if it is not that of a short story. If the story then exceeds
 * `maxPx`, the other rows shrink.
 */
export function fitStory(options: FitOptions, maxPx = Infinity): Axis {
  const { axis, lanes } = options;
  if (!isShortStory(axis, lanes)) return axis;
  const grown = growRows(options);
  const excessPx = heightOf(grown) - maxPx;
  const minScale = Math.max(MIN_SCALE, MIN_SHRUNK_PX / axis.rowPx);
  const scale = Math.max(minScale, 1 - (SHRINK_MARGIN * excessPx) / heightOf(axis));
  if (excessPx <= 0 || minScale >= 1) return grown;
  for (const each of new Set([scale, minScale])) {
    const offsets = axis.moments!.offsets.map((offset) => 0.5 + (offset - 0.5) * each);
    const shrunk = growRows({ ...options, axis: { ...axis, offsets } });
    if (heightOf(shrunk) <= maxPx) return shrunk;
    if (each === minScale && heightOf(shrunk) < heightOf(grown)) return shrunk;
  }
  return grown;
}

function growRows(options: FitOptions): Axis {
  const draw = (axis: Axis): DrawnWindow =>
    drawWindow(NO_SURFACES, {
      ...options,
      axis,
      top: 0,
      bottom: 0,
      left: 0,
      base: 0,
      widthPx: options.contentWidthPx,
      crowded: false,
      // Rows must not move when the user steps or searches.
      causal: { emphasis: () => '', cones: undefined, knowledge: undefined },
      find: { active: false, filter: false, hits: { length: 0, at: () => -1, before: () => 0 }, isHit: () => false },
    });
  const first = draw(options.axis);
  const cleared = spaceRows(reserveRowSpaces(options.axis, first.frame), first.frame);
  const start = cleared === options.axis ? first : draw(cleared);
  const { drawn, growths } = growUntilFit(start, draw);
  const unsolved = new Set(drawn.misfits.map(({ key }) => key));
  const useful = growths.filter(({ keys }) => keys.some((key) => !unsolved.has(key)));
  if (useful.length === growths.length) return settled(drawn, draw);
  // Undo the growth that did not help any label, unless other labels have come to depend on it.
  const lean = useful.length === 0 ? start : draw(spaceRows(withGrowths(cleared, useful), start.frame));
  return settled(majorCount(lean) <= majorCount(drawn) ? lean : drawn, draw);
}

/** A band may need more space once the other rows have grown. That moves the arrows, so the strips are fitted again. */
function settled({ frame }: DrawnWindow, draw: (axis: Axis) => DrawnWindow): Axis {
  const axis = fitStrips(reserveRowSpaces(frame.axis, frame), frame);
  if (axis === frame.axis) return axis;
  const final = draw(axis).frame;
  return fitStrips(reserveRowSpaces(axis, final), final);
}

/** Moves the rows apart for the marks and the strips, which needs no label placement. */
function spaceRows(axis: Axis, drawn: Frame): Axis {
  const cleared = clearMarks(fitStrips(axis, drawn), drawn);
  return fitStrips(cleared, drawn);
}

function majorCount({ misfits }: DrawnWindow): number {
  return misfits.filter(({ isMinor }) => !isMinor).length;
}

/** One growth of a row, and the keys of the labels that asked for it. */
interface Growth {
  readonly row: number;
  readonly keys: readonly number[];
}

function withGrowths(axis: Axis, growths: readonly Growth[]): Axis {
  return growths.reduce((grown, { row }) => growRow(grown, row, GROWTH), axis);
}

function growUntilFit(
  start: DrawnWindow,
  draw: (axis: Axis) => DrawnWindow,
): { readonly drawn: DrawnWindow; readonly growths: readonly Growth[] } {
  const growths: Growth[] = [];
  let drawn = start;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const { axis } = drawn.frame;
    const keysByRow = new Map<number, number[]>();
    for (const misfit of drawn.misfits) {
      if (misfit.isMinor && pass >= MAX_MINOR_PASSES) continue;
      for (const row of rowsToGrow(axis, misfit)) keysByRow.set(row, [...(keysByRow.get(row) ?? []), misfit.key]);
    }
    if (keysByRow.size === 0) break;
    const added = [...keysByRow].map(([row, keys]) => ({ row, keys }));
    growths.push(...added);
    drawn = draw(spaceRows(withGrowths(axis, added), drawn.frame));
  }
  return { drawn, growths };
}

/** Returns the rows whose distance from the previous row limits the space for a label. */
function rowsToGrow(axis: Axis, { subject }: Misfit): number[] {
  const [y1, y2] = 'arrows' in subject ? [subject.arrows[0]!.y1, subject.arrows[0]!.y2] : [subject.y, subject.y];
  const [from, to] = [rowAbove(axis, y1), rowAbove(axis, y2)];
  if (to <= from) return [from, from + 1];
  return to - from > MAX_GROWN_ROWS ? [from + 1, to] : Array.from({ length: to - from }, (_, k) => from + 1 + k);
}
