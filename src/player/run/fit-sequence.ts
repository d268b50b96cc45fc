/** Chooses the scale of a sequence diagram for a screen. */
import type { SequenceDiagram } from '../../diagram/content/sequence/rows';
import type { Foot } from '../../diagram/foot/foot';
import type { Fonts } from '../../diagram/sequence/layout/metrics';
import { layOutSequenceAbove } from '../../diagram/foot/sequence-space';
import { MAX_FITTED_ROWS, layOutSequence } from '../../diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../diagram/sequence/layout/plan';
import type { Size } from './fit-run';

export interface FittedSequence {
  /** The factor from the units of the picture to pixels. */
  readonly scale: number;
  /** The size of the screen in those units. */
  readonly viewport: Size;
  readonly layout: SequenceLayout;
  /** Set if the story has a foot, and space for it. The viewport ends above it. */
  readonly foot?: Foot;
}

/** At this scale, a text has 11 px, like the smallest one of the space-time diagram. */
const MIN_SCALE = 0.92;
const SCALE_STEP = 1.08;

/** Returns the largest scale at which the whole diagram is visible, or else at least its width. */
export function fitSequence(whole: SequenceDiagram, size: Size, maxScale: number, fonts: Fonts): FittedSequence {
  const atScale = (scale: number): FittedSequence => {
    const viewport = {
      widthPx: Math.floor(size.widthPx / scale),
      heightPx: Math.floor(size.heightPx / scale),
      hasFixedScale: true,
    };
    return { scale, viewport, layout: layOutSequence(whole, viewport, fonts) };
  };
  const smallest = atScale(MIN_SCALE);
  if (!fitsWidth(smallest)) return smallest;
  const scrolls = whole.rows.length > MAX_FITTED_ROWS || smallest.layout.excessPx > 0;
  // A diagram that scrolls is enlarged less, so that its cause and its result are more often in view together.
  for (let scale = scrolls ? Math.sqrt(maxScale) : maxScale; scale > MIN_SCALE; scale /= SCALE_STEP) {
    const fitted = atScale(scale);
    const keepsBlocks = fitted.layout.lanes.blocks.length >= smallest.layout.lanes.blocks.length;
    if (fitsWidth(fitted) && keepsBlocks && (scrolls || fitted.layout.excessPx <= 0)) return fitted;
  }
  return smallest;
}

/** Adds a foot, if the rows can make space for it at the same scale. */
export function withSequenceFoot(
  whole: SequenceDiagram,
  fitted: FittedSequence,
  foot: Foot | undefined,
  fonts: Fonts,
): FittedSequence {
  const above = foot && layOutSequenceAbove(foot, whole, fitted.viewport, fitted.layout, fonts);
  return foot && above ? { ...fitted, ...above, foot } : fitted;
}

function fitsWidth({ layout, viewport }: FittedSequence): boolean {
  return layout.widthPx <= viewport.widthPx;
}
