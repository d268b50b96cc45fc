/** Chooses the layout and the scale of a run for a screen. */
import { HEADS_PX } from '../formats/svg/steps';
import type { StepsLayout } from '../formats/svg/steps';
import type { Question, Run } from './deck';
import { openRun } from './open-run';
import type { OpenRun } from './open-run';

export interface ScaledRun extends OpenRun {
  /** The factor from the units of the picture to pixels. */
  readonly scale: number;
}

export interface Size {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** At this scale, text has the size that it has in VS Code. */
const MIN_SCALE = 1;
/** Six such lanes fit a phone. */
const NARROW_LANE_PX = 56;
/** The typical distance of two rows of a fitted story, and the space around its rows. */
const FITTED_ROW_PX = 25;
const FITTED_MARGIN_PX = HEADS_PX + 30;

/** Lays out a run for stepping. Its lanes shrink if the picture would otherwise pan, and then fits. */
export function fitSteps(run: Run, widthPx: number, scale: number, question?: Question): ScaledRun {
  const large = scaled(run, widthPx, scale, question);
  if (large.widthPx * scale <= widthPx || large.laneXs.length * NARROW_LANE_PX > widthPx) return large;
  return scaled(run, widthPx, MIN_SCALE, question, { minLanePx: NARROW_LANE_PX });
}

/**
 * Lays out a whole story in `size`, at the largest tried scale that keeps the labels of `stepped`. A story that is too
 * long for the min scale scrolls.
 */
export function fitWhole(stepped: ScaledRun, size: Size, layout: StepsLayout = {}): ScaledRun {
  const { run, steps, laneXs, labelCount } = stepped;
  const at = (scale: number, minLanePx?: number): ScaledRun =>
    scaled(run, size.widthPx, scale, undefined, { ...layout, minLanePx, maxPx: size.heightPx / scale - HEADS_PX });
  const estimate = Math.min(stepped.scale, size.heightPx / (steps.length * FITTED_ROW_PX + FITTED_MARGIN_PX));
  // A scale that is barely larger than the min is not worth a layout.
  for (let scale = estimate; scale > MIN_SCALE * 1.05; scale = Math.max(MIN_SCALE, scale / 1.2)) {
    const whole = at(scale);
    if (fitsIn(whole, size) && whole.labelCount >= labelCount) return whole;
  }
  const smallest = at(MIN_SCALE);
  const needsNarrowLanes = smallest.widthPx > size.widthPx && laneXs.length * NARROW_LANE_PX <= size.widthPx;
  return needsNarrowLanes ? at(MIN_SCALE, NARROW_LANE_PX) : smallest;
}

function fitsIn({ widthPx, heightPx, scale }: ScaledRun, size: Size): boolean {
  return widthPx * scale <= size.widthPx && (heightPx + HEADS_PX) * scale <= size.heightPx + 0.5;
}

function scaled(run: Run, widthPx: number, scale: number, question?: Question, layout?: StepsLayout): ScaledRun {
  return { ...openRun(run, Math.floor(widthPx / scale), question, layout), scale };
}
