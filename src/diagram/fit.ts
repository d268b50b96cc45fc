/**
 * Fits a short story into a viewport. Its lanes and rows shrink to a min size, and only then does it scroll. Text keeps
 * its size.
 */
import { drawWindow } from './draw/window';
import type { DrawWindowOptions, DrawnWindow } from './draw/window';
import type { Frame, Surfaces } from './frame/frame';
import { gutterPxOf } from './gutter-width';
import type { Layer } from './frame/layer';
import { heightOf } from './layout/axis';
import type { Axis } from './layout/axis';
import { layoutLanes, withOutset } from './layout/lanes';
import { nodeAt } from './structure/lane-list';
import type { Lanes } from './layout/lanes';
import { RIGHTWARD_STRETCH } from './layout/rightward';
import { TIGHT_CLEARANCE_PX, clearMarks, rowAbove, textPassagesOf } from './placement/clear-marks';
import type { MeasuredFrame } from './placement/clear-marks';
import { isQuorumClient, outsetOf } from './placement/margins';
import type { Misfit } from './placement/place';
import { reserveRowSpaces, rowYs, withRowYs } from './placement/row-space';
import { MIN_ROW_PX, isShortStory } from './placement/short-story';
import { rowsToScale } from './placement/to-scale';
import { BOLD_WIDTH_FACTOR } from './frame/ruler';
import { withStrips } from './strips/layout';
import { fitStrips, textsAtRows } from './strips/place';
import { BREAK_ROW_PX } from './strips/breaks';
import { displayName } from '../trace/names';

/** Range of the distance between two rows, unless their content needs more. */
export const STORY_ROW_PX = { min: 20, max: 60 };
/** Range of the lane widths. The trail grows only once the lanes are `ample`. */
const LANE_PX = { min: 68, ample: 240, max: 360 };
/** A longer name is abbreviated. */
const MAX_NAME_PX = 124;
/** Space after the last lane, for its labels. */
export const TRAIL_PX = 64;
const MIN_TRAIL_PX = 12;
/** The trail after the client of a quorum, and the lane width below which the lanes need that space more. */
const QUORUM_TRAIL = { px: 42, minLanePx: 96 };
/** A name has a larger font than the ruler. */
export const NAME_SCALE = (13 / 11) * BOLD_WIDTH_FACTOR;
const NAME_PAD_PX = 12;

/** The rows around a label without a clear position grow by this factor. */
const GROWTH = 1.5;
/** The max distance that rows reach in each pass, in min rows. Beyond it, a label lacks width rather than height. */
const MAX_LABEL_ROWS = [2.5, 3.5];
/** Growing more rows than this does not make space for the label of a long arrow. */
const MAX_GROWN_ROWS = 3;
/** The misfits that rows grow for, from the most space to the least. A label on a lane is still legible. */
const GROWS_FOR: readonly (readonly Misfit['is'][])[] = [
  ['required', 'omitted', 'on-lane'],
  ['required', 'omitted'],
  ['required'],
];
const BISECTIONS = 5;
/** A story that is too high by more than this factor scrolls with any clearance. */
const NEAR_FIT = 1.25;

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

/** The min distance of a row from the previous one, for the rows whose labels need space. */
type LabelGaps = ReadonlyMap<number, number>;

/** Spreads the lanes of a downward story over `widthPx`. `markersPx` is additional space in the gutter. */
export function fitLanes(
  {
    scene,
    axis,
    lanes,
    ruler,
  }: Pick<FitOptions, 'scene' | 'axis' | 'ruler'> & { lanes: Pick<Lanes, 'count' | 'order'> },
  widthPx: number,
  markersPx = 0,
): Lanes {
  const names = Array.from({ length: lanes.count }, (_, index) =>
    displayName(scene.columns.nodes[nodeAt(lanes, index)]),
  );
  const gutterPx = gutterPxOf(scene, axis, ruler) + markersPx;
  const minLanePx = minLanePxFor(names, (word) => ruler.widthPx(word) * NAME_SCALE + NAME_PAD_PX);
  const sparePx = (lanePx: number): number => widthPx - gutterPx - lanes.count * lanePx;
  // Responses fill the inner side of a client's lane, so its count and its result need the outer side.
  const minTrailPx = isQuorumClient(axis, nodeAt(lanes, lanes.count - 1))
    ? clamp(sparePx(Math.max(minLanePx, QUORUM_TRAIL.minLanePx)), MIN_TRAIL_PX, QUORUM_TRAIL.px)
    : MIN_TRAIL_PX;
  const trailPx = clamp(sparePx(LANE_PX.ample), minTrailPx, TRAIL_PX);
  return layoutLanes(lanes.count, widthPx - trailPx, { gutterPx, minLanePx, maxLanePx: LANE_PX.max }, lanes.order);
}

/** Returns the width of the narrowest lanes whose heads can show these names. A name wraps after a separator. */
export function minLanePxFor(names: readonly string[], headPx: (word: string) => number): number {
  const widths = names.flatMap((name) => name.split(/(?<=[-_./ ])/).map(headPx));
  return clamp(Math.ceil(widths.reduce((a, b) => Math.max(a, b), 0)), LANE_PX.min, MAX_NAME_PX);
}

/** Returns the lanes of a short story with their strips, spread into the margins as far as its labels need. */
export function storyLanes(options: FitOptions): Lanes {
  const lanes = withStrips({ ...options, lanes: withOutset(options.lanes, undefined) });
  if (!isShortStory(options.axis, lanes)) return lanes;
  return withOutset(lanes, outsetOf(frameOf({ ...options, lanes })));
}

/** Returns the axis with the rows of a short story spaced for `maxPx`. Any other axis is returned unchanged. */
export function fitStory(options: FitOptions, maxPx = Infinity): Axis {
  if (!isShortStory(options.axis, options.lanes)) return options.axis;
  const frame = frameOf(options);
  // Arrows avoid the texts of strips only if the story then still fits.
  const avoiding = { ...frame, textPassages: textPassagesOf(frame, textsAtRows(frame)) };
  if (avoiding.textPassages.length > 0 && heightOf(tightestRows(avoiding, new Map(), maxPx)) <= maxPx) {
    const axis = fitLabels(options, avoiding, maxPx);
    if (heightOf(axis) <= maxPx) return axis;
  }
  return fitLabels(options, frame, maxPx);
}

/** Spaces the rows above a foot. Returns undefined if the story would then scroll, or omit a label that it has otherwise. */
export function fitStoryAbove(footPx: number, options: FitOptions, maxPx: number): Axis | undefined {
  const rowsPx = maxPx - footPx;
  if (options.axis.moments!.all.length * MIN_ROW_PX > rowsPx) return undefined;
  const axis = fitStory(options, rowsPx);
  if (heightOf(axis) > rowsPx) return undefined;
  const omittedIn = (rows: Axis): number =>
    draw(options, rows, 'trial').misfits.filter(({ is }) => is !== 'on-lane').length;
  const omitted = omittedIn(axis);
  return omitted === 0 || omitted <= omittedIn(fitStory(options, maxPx)) ? axis : undefined;
}

/** Returns the marks and the arrows of a story, before its labels are placed. */
export function frameOf(options: FitOptions): Frame {
  return draw(options, options.axis, 'none').frame;
}

/** Grows the rows around the labels that find no clear position. */
function fitLabels(options: FitOptions, frame: MeasuredFrame, maxPx: number): Axis {
  let labelGaps: LabelGaps = new Map();
  let axis = fitRows(frame, labelGaps, maxPx);
  for (const maxGapPx of MAX_LABEL_ROWS.map((rows) => rows * minRowPx(frame))) {
    const gaps = rowYs(axis).map((y, row, ys) => y - (ys[row - 1] ?? -Infinity));
    const canGrow = (row: number): boolean => gaps[row]! < maxGapPx - 1;
    if (!gaps.some((_, row) => canGrow(row))) break;
    const misfits = draw(options, axis, 'trial').misfits.filter((misfit) => rowsToGrow(axis, misfit).some(canGrow));
    if (misfits.length === 0) break;
    const grownFor = (labels: readonly Misfit[]): LabelGaps => {
      const rows = labels.flatMap((misfit) => rowsToGrow(axis, misfit)).filter(canGrow);
      return new Map([...labelGaps, ...rows.map((row) => [row, Math.min(maxGapPx, gaps[row]! * GROWTH)] as const)]);
    };
    const fits = (each: LabelGaps): boolean => heightOf(tightestRows(frame, each, maxPx)) <= maxPx;
    const [all, hidden, required] = GROWS_FOR.map((kinds) => grownFor(misfits.filter(({ is }) => kinds.includes(is))));
    // Only a required label makes a story scroll. If it scrolls anyway, no label needs to be omitted.
    // A higher row would distort a scale, so a label then stays on its lane.
    if (fits(all!) && !isToScale(frame)) labelGaps = all!;
    else if (fits(hidden!) || !fits(required!)) labelGaps = hidden!;
    else {
      const shrunk = shrunkRows(options, frame, hidden!, maxPx);
      if (shrunk !== undefined) return shrunk;
      // Beside another story, an omitted label would look like a difference between the runs.
      labelGaps = options.scene.info.isPaired ? hidden! : withFittingGaps(required!, hidden!, fits);
    }
    axis = fitRows(frame, labelGaps, maxPx);
  }
  return nearlyFits(axis, maxPx) ? (shrunkRows(options, frame, labelGaps, maxPx) ?? axis) : axis;
}

/** Returns rows below their min distance, if the story then fits with all of its labels. */
function shrunkRows(options: FitOptions, frame: Frame, labelGaps: LabelGaps, maxPx: number): Axis | undefined {
  if (isToScale(frame)) return undefined;
  for (let shrinkPx = 1; shrinkPx <= STORY_ROW_PX.min - MIN_ROW_PX; shrinkPx++) {
    const shrunk = spaceRows(frame, labelGaps, 0, TIGHT_CLEARANCE_PX, shrinkPx);
    if (heightOf(shrunk) <= maxPx && draw(options, shrunk, 'trial').misfits.every(({ is }) => is === 'on-lane'))
      return shrunk;
  }
  return undefined;
}

function isToScale({ scene }: Frame): boolean {
  return scene.info.header.show?.toScale === true;
}

function nearlyFits(axis: Axis, maxPx: number): boolean {
  return heightOf(axis) > maxPx && heightOf(axis) <= NEAR_FIT * maxPx;
}

/** Adds each gap of `wanted` with which the story still fits. */
function withFittingGaps(gaps: LabelGaps, wanted: LabelGaps, fits: (gaps: LabelGaps) => boolean): LabelGaps {
  let result = gaps;
  for (const [row, px] of wanted) {
    const grown = new Map(result).set(row, px);
    if (result.get(row) !== px && fits(grown)) result = grown;
  }
  return result;
}

function draw(options: FitOptions, axis: Axis, labelPass: 'none' | 'trial'): DrawnWindow {
  return drawWindow(NO_SURFACES, {
    ...options,
    axis,
    labelPass,
    isUnfinished: true,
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
}

/** Returns the widest spacing that fits `maxPx`, or else the tightest one. */
function fitRows(frame: Frame, labelGaps: LabelGaps, maxPx: number): Axis {
  if (isToScale(frame)) return rowsToScale(tightestRows(frame, labelGaps, maxPx), maxPx);
  const widest = spaceRows(frame, labelGaps, 1);
  if (heightOf(widest) <= maxPx) return widest;
  let best = tightestRows(frame, labelGaps, maxPx);
  let ease = 0;
  for (let k = 1; k <= BISECTIONS && heightOf(best) < maxPx; k++) {
    const wider = spaceRows(frame, labelGaps, ease + 2 ** -k);
    if (heightOf(wider) <= maxPx) [best, ease] = [wider, ease + 2 ** -k];
  }
  return best;
}

/** Arrows pass closer to the marks if that makes the story fit. */
function tightestRows(frame: Frame, labelGaps: LabelGaps, maxPx: number): Axis {
  const axis = spaceRows(frame, labelGaps, 0);
  if (!nearlyFits(axis, maxPx)) return axis;
  const closer = spaceRows(frame, labelGaps, 0, TIGHT_CLEARANCE_PX);
  return heightOf(closer) <= maxPx ? closer : axis;
}

/** `ease` ranges from 0, where a row gets only the space that it needs, to 1 for the row height. */
function spaceRows(frame: MeasuredFrame, labelGaps: LabelGaps, ease: number, clearancePx?: number, shrinkPx = 0): Axis {
  const { axis, lanes } = frame;
  const minPx = minRowPx(frame) - shrinkPx;
  const rowPx = minPx + (axis.rowPx - minPx) * ease;
  const belowRowPx = (BREAK_ROW_PX * minRowPx(frame)) / STORY_ROW_PX.min;
  const breakGaps = new Map(
    lanes.strips?.breaks?.map(({ row, abovePx }) => [row, belowRowPx + abovePx + rowPx - minPx]),
  );
  let y = axis.marginPx - rowPx / 2;
  const even = withRowYs(
    { ...axis, rowPx },
    Array.from(
      { length: axis.moments!.all.length + 1 },
      (_, row) => (y += Math.max(rowPx, breakGaps.get(row) ?? 0, labelGaps.get(row) ?? 0)),
    ),
  );
  const ys = rowYs(clearMarks(fitStrips(reserveRowSpaces(even, frame), frame), frame, clearancePx));
  // The diagram ends half a row before the last entry.
  return withRowYs(axis, ys.with(-1, ys.at(-1)! + (axis.rowPx - rowPx) / 2));
}

function minRowPx({ rightward }: Frame): number {
  return STORY_ROW_PX.min * (rightward ? RIGHTWARD_STRETCH : 1);
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}

/** Returns the rows whose distance from the previous row limits the space for a label. */
function rowsToGrow(axis: Axis, { subject }: Misfit): number[] {
  const [y1, y2] = 'arrows' in subject ? [subject.arrows[0]!.y1, subject.arrows[0]!.y2] : [subject.y, subject.y];
  const [from, to] = [rowAbove(axis, y1), rowAbove(axis, y2)];
  if (to <= from) return [from, from + 1];
  return to - from > MAX_GROWN_ROWS ? [from + 1, to] : Array.from({ length: to - from }, (_, k) => from + 1 + k);
}
