/** Chooses the layout and the scale of a run for a screen. */
import { runToEnd } from '../../base/job';
import { mapPair } from '../../base/pair';
import type { Pair } from '../../base/pair';
import { outranksFit } from '../../diagram/foot/foot';
import type { Foot } from '../../diagram/foot/foot';
import { isToScale } from '../../diagram/pair/relation';
import { MAX_ROWS, MIN_ROW_PX } from '../../diagram/placement/short-story';
import { pairedOptions } from '../../formats/svg/pair-options';
import { HEADS_PX } from '../../formats/svg/lane-headers';
import type { StepsLayout } from '../../formats/svg/steps';
import type { Run } from '../deck';
import { openRun, partOf } from './open-run';
import type { OpenRun } from './open-run';

export interface ScaledRun extends OpenRun {
  /** The factor from the units of the picture to pixels. */
  readonly scale: number;
  /** The scale at which the lanes fill the width. */
  readonly layoutScale: number;
  readonly layout: StepsLayout | undefined;
  /** Set if the story has a foot, and space for it. A foot with intervals can stand below rows that scroll. */
  readonly foot?: Foot | undefined;
}

export interface Size {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** At this scale, text has the size that it has in VS Code. */
const MIN_SCALE = 1;
/** The factor between two scales that are tried. */
const SCALE_STEP = 1.2;
/** The factor between two heights that are tried for a story that does not fit. */
const TIGHTENING = 1.04;
/** An ending that fills this share of the width keeps its layout. */
const MIN_FILLED_SHARE = 0.95;
/** The size of a story reserves two lines for the result, which usually has one. */
const SENTENCE_LINE_PX = 20;
/** Six such lanes fit a phone. */
const NARROW_LANE_PX = 56;
/** A side of a pair is enlarged only while it keeps one of these widths, because its labels would wrap. */
const AMPLE_PX = { side: 560, lane: 190 };
/** A side with many lanes needs this width for each. */
const MIN_ENLARGED_LANE_PX = 135;
/** The typical distance of two rows of a fitted story, and the space around its rows. */
const FITTED_ROW_PX = 25;
const FITTED_MARGIN_PX = HEADS_PX + 30;

/**
 * Lays out a run once, for all of its steps. As in the editor, a story is enlarged less if only the wider
 * lanes of a smaller scale make its ending fit.
 */
export function fitRun(run: Run, size: Size, scale: number): ScaledRun {
  const enlarged = fitAtScale(run, size, scale);
  const hasTooManyRows = enlarged.steps.length * MIN_ROW_PX > size.heightPx;
  if (hasTooManyRows || showsEnding(enlarged, size) || enlarged.scale < MIN_SCALE * SCALE_STEP) return enlarged;
  const tried = [enlarged];
  for (let smaller = enlarged.scale; smaller > MIN_SCALE;) {
    smaller = Math.max(MIN_SCALE, smaller / SCALE_STEP);
    const wider = fitAtScale(run, size, smaller);
    if (showsEnding(wider, size)) return wider;
    tried.push(wider);
  }
  const higher = { ...size, heightPx: size.heightPx + SENTENCE_LINE_PX * scale };
  const largest = tried.find((each) => showsEnding(each, higher)) ?? fitAtScale(run, higher, MIN_SCALE);
  return showsEnding(largest, higher) ? largest : enlarged;
}

/** Adds the foot of a story, if its rows can make space for it at the same scale and without omitting a label. */
export function withFoot(open: ScaledRun, size: Size): ScaledRun {
  const { labelCount, layout, layoutScale, run, scale, steps } = open;
  const foot = footOf(open, size);
  if (foot === undefined) return open;
  const above = { ...size, heightPx: size.heightPx - foot.heightPx * scale };
  if (fitsIn(open, above)) return { ...open, foot };
  const maxPx = above.heightPx / scale - HEADS_PX;
  if (steps.length * MIN_ROW_PX > maxPx) return withoutSpace(open, foot, size);
  const tighter = { ...scaled(run, size.widthPx, layoutScale, { ...layout, maxPx }), scale, foot };
  return fitsIn(tighter, above) && tighter.labelCount >= labelCount ? tighter : withoutSpace(open, foot, size);
}

/** For a foot with intervals, an enlarged story is laid out smaller. At the min scale, its rows scroll above the foot. */
function withoutSpace(open: ScaledRun, foot: Foot, size: Size): ScaledRun {
  if (!outranksFit(foot, size.heightPx)) return { ...open, foot: undefined };
  const scale = Math.max(MIN_SCALE, size.heightPx / (open.heightPx + HEADS_PX + foot.heightPx));
  if (scale >= open.scale) return { ...open, foot };
  const smaller = scaled(open.run, size.widthPx, scale, open.layout);
  return { ...smaller, foot: footOf(smaller, size) };
}

function footOf({ layOutFoot, scale, widthPx }: ScaledRun, size: Size): Foot | undefined {
  return layOutFoot(Math.min(widthPx, size.widthPx / scale));
}

function showsEnding({ heightPx }: ScaledRun, size: Size): boolean {
  return (heightPx + HEADS_PX) * MIN_SCALE <= size.heightPx + 0.5;
}

/** The lanes shrink if the picture would otherwise pan. */
export function fitAtScale(run: Run, size: Size, scale: number, fixed?: StepsLayout): ScaledRun {
  const large = scaled(run, size.widthPx, scale, fixed);
  const keepsLanes = large.widthPx * scale <= size.widthPx || large.laneXs.length * NARROW_LANE_PX > size.widthPx;
  if (keepsLanes) return withFittedRows(large, size, fixed);
  const narrow = { ...fixed, minLanePx: NARROW_LANE_PX };
  return withFittedRows(scaled(run, size.widthPx, MIN_SCALE, narrow), size, narrow);
}

/** Returns the same layout, zoomed out as far as the whole story needs to fit `size`. */
export function zoomedToFit(open: ScaledRun, size: Size): ScaledRun {
  if (fitsIn(open, size)) return open;
  const fitting = Math.min(size.widthPx / open.widthPx, size.heightPx / (open.heightPx + HEADS_PX));
  return { ...open, scale: Math.max(MIN_SCALE, fitting) };
}

/**
 * Returns the whole story for an ending. A story that is zoomed out for its height is laid out again, so that its lanes
 * fill the width as at the other stops.
 */
export function fitEnding(open: ScaledRun, size: Size): ScaledRun {
  const zoomed = zoomedToFit(open, size);
  if (zoomed.scale >= MIN_FILLED_SHARE * open.layoutScale) return zoomed;
  // Wider lanes wrap fewer labels, so a larger scale can fit.
  const scales = [Math.sqrt(zoomed.scale * open.layoutScale), zoomed.scale];
  for (const scale of scales) {
    const wider = zoomedToFit(fitAtScale(open.run, size, scale), size);
    const isFilled = wider.scale >= MIN_FILLED_SHARE * wider.layoutScale;
    const losesFit = fitsIn(zoomed, size) && !fitsIn(wider, size);
    if (isFilled && !losesFit && wider.labelCount >= zoomed.labelCount) return wider;
  }
  return zoomed;
}

/** Returns the ending with its foot. At the scale of the steps, it keeps their rows, so that nothing moves. */
export function fitEndingWithFoot(open: ScaledRun, size: Size): ScaledRun {
  const whole = fitEnding(open, size);
  if (whole.scale < open.scale) return withFoot(whole, size);
  if (open.foot === undefined) return whole;
  const scale = Math.min(open.scale, size.heightPx / (open.heightPx + HEADS_PX + open.foot.heightPx));
  return scale >= MIN_SCALE ? { ...open, scale } : withoutSpace(open, open.foot, size);
}

/** Spaces the rows of a short story for the height of `size`. Labels are omitted only to fit it at the min scale. */
function withFittedRows(unfitted: ScaledRun, size: Size, layout?: StepsLayout): ScaledRun {
  const { run, scale, steps, labelCount } = unfitted;
  if (steps.length > MAX_ROWS) return unfitted;
  const fittedAt = (wholeScale: number): ScaledRun =>
    scaled(run, size.widthPx, scale, { ...layout, maxPx: size.heightPx / wholeScale - HEADS_PX });
  const typicalScale = Math.max(MIN_SCALE, Math.min(scale, scaleForRows(steps.length, size)));
  // Rows shrink below their usual distance only for a height that they can reach.
  const tightened = (fitted: ScaledRun): ScaledRun => {
    if ((fitted.heightPx + HEADS_PX) * typicalScale <= size.heightPx + 0.5) return fitted;
    const tighter = fittedAt((TIGHTENING * size.heightPx) / (fitted.heightPx + HEADS_PX));
    return tighter.heightPx < fitted.heightPx && tighter.labelCount >= fitted.labelCount ? tightened(tighter) : fitted;
  };
  for (let wholeScale = scale; wholeScale > MIN_SCALE; wholeScale /= SCALE_STEP) {
    const fitted = fittedAt(wholeScale);
    if (fitted.heightPx + HEADS_PX > size.heightPx / MIN_SCALE) break;
    if (fitted.labelCount >= labelCount) return tightened(fitted);
  }
  return tightened(fittedAt(MIN_SCALE));
}

/** Lays out two whole stories as a pair. `size` is that of one side. */
export function fitPair(stepped: Pair<ScaledRun>, size: Size): Pair<ScaledRun> {
  // A time scale needs the height, and the times need the width.
  const isTimeScaled = isToScale(mapPair(stepped, ({ trace }) => trace.header));
  const laneCount = Math.max(...stepped.map(({ laneXs }) => laneXs.length));
  const amplePx = Math.max(laneCount * MIN_ENLARGED_LANE_PX, Math.min(AMPLE_PX.side, laneCount * AMPLE_PX.lane));
  const maxScale = isTimeScaled ? MIN_SCALE : size.widthPx / amplePx;
  const limited = mapPair(stepped, (open) => ({ ...open, scale: Math.min(open.scale, maxScale) }));
  return atLargestScale(limited, size, (scale, layout) => {
    const page = { ...layout, story: true, screen: true, pagePx: Math.floor(size.widthPx / scale) } as const;
    const stories = mapPair(stepped, ({ run, trace }) => ({ trace, options: { ...partOf(run), ...page } }));
    const options = runToEnd(pairedOptions(stories));
    return mapPair(stepped, ({ run }, side) => scaled(run, size.widthPx, scale, options[side]));
  });
}

/**
 * Returns the stories at the largest tried scale that fits `size` and keeps the labels of `stepped`. Stories that are
 * too long for the min scale scroll.
 */
function atLargestScale(
  stepped: Pair<ScaledRun>,
  size: Size,
  layOut: (scale: number, layout: StepsLayout) => Pair<ScaledRun>,
): Pair<ScaledRun> {
  const at = (scale: number, minLanePx?: number): Pair<ScaledRun> =>
    layOut(scale, { minLanePx, maxPx: size.heightPx / scale - HEADS_PX });
  const rowCount = Math.max(...stepped.map(({ steps }) => steps.length));
  const estimate = Math.min(...stepped.map(({ scale }) => scale), scaleForRows(rowCount, size));
  // A scale that is barely larger than the min is not worth a layout.
  for (let scale = estimate; scale > MIN_SCALE * 1.05; scale = Math.max(MIN_SCALE, scale / SCALE_STEP)) {
    const stories = at(scale);
    if (stories.every((whole, k) => fitsIn(whole, size) && whole.labelCount >= stepped[k]!.labelCount)) return stories;
  }
  const smallest = at(MIN_SCALE);
  const needsNarrowLanes = smallest.some(
    ({ widthPx, laneXs }) => widthPx > size.widthPx && laneXs.length * NARROW_LANE_PX <= size.widthPx,
  );
  return needsNarrowLanes ? at(MIN_SCALE, NARROW_LANE_PX) : smallest;
}

function scaleForRows(rowCount: number, size: Size): number {
  return size.heightPx / (rowCount * FITTED_ROW_PX + FITTED_MARGIN_PX);
}

function fitsIn({ widthPx, heightPx, scale }: ScaledRun, size: Size): boolean {
  return widthPx * scale <= size.widthPx + 0.5 && (heightPx + HEADS_PX) * scale <= size.heightPx + 0.5;
}

function scaled(run: Run, widthPx: number, scale: number, layout?: StepsLayout): ScaledRun {
  return { ...openRun(run, Math.floor(widthPx / scale), layout), scale, layoutScale: scale, layout };
}
