/**
 * State shared by the drawing functions of one frame: the visible part of the trace, the layout and the target layers.
 *
 * Lanes are spread along x and time runs along y. This also holds for `left`, `right`, `top` and `bottom` in the
 * rightward layout, where the layers transpose the axes and labels are placed separately (layout/rightward.ts).
 * Coordinates along time are relative to `base`, because SVG uses single precision and a long trace is tens of millions
 * of pixels tall.
 */
import { heightOf } from '../layout/axis';
import type { Axis } from '../layout/axis';
import type { LabelBounds } from '../layout/line-gaps';
import type { LabelBox, LabelRequest } from '../layout/labels';
import { laneIndexOf } from '../structure/lane-list';
import type { Lanes } from '../layout/lanes';
import { MAX_RIGHTWARD_LABEL_PX } from '../layout/rightward';
import type { RightwardBounds } from '../layout/rightward';
import type { Cones } from '../../trace/causality/cones';
import type { Knowledge } from '../../trace/causality/knowledge';
import type { TextFrame } from '../content/text-frame';
import type { Muting } from '../scene/scene';
import type { Ruler } from './ruler';
import type { Layer, Slant } from './layer';
import type { Extent } from '../layout/occupied';
import type { ClockDisplay } from '../content/clocks/readings';
import type { Placed } from '../layout/strips';

export interface Layers {
  readonly bands: Layer;
  readonly lanes: Layer;
  readonly bars: Layer;
  /** The causal cones of the current event, and the fog of a node's perspective. */
  readonly regions: Layer;
  readonly lines: Layer;
  readonly marks: Layer;
  /** The gaps in lines, the plates of strips and the check marks, which are above the marks and behind the labels. */
  readonly chips: Layer;
  readonly labels: Layer;
}

/** All layers that a window is drawn into. */
export interface Surfaces {
  readonly layers: Layers;
  /** Lines across the lanes at round times. */
  readonly grid: Layer;
  readonly times: Layer;
  /** The ghost of the previous run: `ghosts` is below the messages, and `changes` is in the gutter. */
  readonly ghosts: Layer;
  readonly changes: Layer;
}

/** Text that is drawn only if there is space. `key` is its key in the layer. */
export interface Label {
  readonly key: number;
  readonly className: string;
  readonly text: string;
  readonly event: number;
  /** A small figure, drawn after the text. */
  readonly inset?: Inset;
}

/** A small figure that label placement positions (labels/insets.ts). */
export interface Inset {
  readonly widthPx: number;
  readonly heightPx: number;
  /** Draws the figure. (x, y) is the middle of its left edge, in screen coordinates. */
  draw(x: number, y: number, slant?: Slant): void;
}

/** An area that labels avoid, in frame coordinates relative to `base`. */
interface Obstacle extends Extent {
  /** Set if a label may cover the area, as it may cover a lane. */
  readonly coverable?: true;
  /** Set if the area holds text, which labels avoid in every kind of placement. */
  readonly hasText?: true;
  /** Set for a strip and its texts, which themselves avoid the other obstacles. */
  readonly isOfStrip?: true;
  /** Set for a strip, a block or a wall. The label of another lane's mark must not lie on it. */
  readonly isBarrier?: true;
  /** Set for the plate of the result label. */
  readonly isResult?: true;
  /** Set for the break of a long wait. */
  readonly isBreak?: true;
  /** Set for the line at which a lease expires. */
  readonly isExpiry?: true;
}

/** The min distances from the row of an event to the previous and the next row. */
interface RowSpace {
  readonly event: number;
  readonly abovePx: number;
  readonly belowPx: number;
}

/** A break for a long wait. `event` is the first one after it. */
export interface Wait {
  readonly event: number;
  readonly y: number;
  readonly text: string;
  /** Set inside a pause or a lease. */
  readonly isBand: boolean;
}

/** Options for a static export, which consists of the window alone and has no stepping or interaction. */
export interface PrintOptions {
  /** Text of the note badges, by event. */
  readonly numbers: ReadonlyMap<number, string>;
  /** Space for labels after the last event, in the rightward layout. */
  readonly beyondPx: number;
}

/** A hit-test target for an event. */
export interface Spot {
  readonly event: number;
  /** Set if the target is the event's note badge rather than its mark. */
  readonly note?: true;
  /** Half the width, if it differs from the default. */
  readonly halfPx?: number;
  readonly x: number;
  readonly y: number;
}
/** A message line, for hit testing. The drawn part of a message in flight has its send as both ends. */
export interface Stroke {
  readonly from: number;
  readonly to: number;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface Frame extends TextFrame {
  readonly axis: Axis;
  readonly lanes: Lanes;
  /** Window bounds in diagram pixels, including margins. */
  readonly top: number;
  readonly bottom: number;
  /** The horizontal extent of the window. */
  readonly left: number;
  readonly right: number;
  /** True if there are too many events to draw individually. Density bars and fault marks replace them. */
  readonly crowded: boolean;
  /** Subtracted from every y. */
  readonly base: number;
  /** True if time runs rightward, so that x and y are transposed on screen. */
  readonly rightward: boolean;
  /** Set if the future is hidden: the last event that is drawn. */
  readonly lastShown?: number | undefined;
  readonly printed?: PrintOptions | undefined;
  readonly layers: Layers;
  readonly clocks: ClockDisplay;
  /** Past and future of the current event, if they are shown. */
  readonly cones: Cones | undefined;
  /** Knowledge of the node whose perspective is shown, if any. */
  readonly knowledge: Knowledge | undefined;
  readonly muting: Muting | undefined;
  readonly ruler: Ruler;
  readonly labelRequests: LabelRequest<Label>[];
  readonly obstacles: Obstacle[];
  /** The space that rows need. `fitStory` moves the adjacent rows of a short story away. */
  readonly rowSpaces: RowSpace[];
  /** The insets that ride on arrows, by send. */
  readonly arrowInsets: Map<number, Inset>;
  readonly waits: Wait[];
  readonly spots: Spot[];
  /** The positions of the ticks of quorums (quorums/ticks.ts). */
  readonly ticks: Set<string>;
  /** The rings, crosses and brackets, which the texts of a strip avoid like the marks in its middle. */
  readonly signs: Spot[];
  readonly strokes: Stroke[];
  /** The lines between the linearization points. */
  readonly orderLines: Pick<Stroke, 'x1' | 'y1' | 'x2' | 'y2'>[];
  /** The drawn texts of the strips. */
  readonly laneTexts: Set<Placed>;
  /** Placed mark labels, by event. */
  readonly texts: Map<number, LabelBox>;
  /** Screen bounds of all placed labels, relative to `base`. */
  readonly labelBounds: LabelBounds[];
  /** An exported frame has no `labelBounds`, because no overlay avoids them. The player's hit test uses these. */
  printedLabels?: readonly LabelBounds[];
}

/** The part of a frame that overlays need, such as the one for the current step. */
export type OverlayFrame = Pick<
  Frame,
  'axis' | 'lanes' | 'scene' | 'crowded' | 'base' | 'top' | 'bottom' | 'rightward' | 'labelBounds'
>;

/** Whether a node's lane is shown and in the window. */
export function isLaneIn(frame: Pick<Frame, 'lanes' | 'laneFrom' | 'laneTo'>, node: number): boolean {
  const index = laneIndexOf(frame.lanes, node);
  return index >= frame.laneFrom && index < frame.laneTo;
}

/** Converts frame coordinates (relative to `base`) to screen coordinates. */
export function onScreen(
  { rightward }: Pick<Frame, 'rightward'>,
  x: number,
  y: number,
): { readonly x: number; readonly y: number } {
  return rightward ? { x: y, y: x } : { x, y };
}

/** Like `onScreen`, for a rectangle. Both conversions are their own inverse. */
export function extentOnScreen({ rightward }: Pick<Frame, 'rightward'>, { left, right, top, bottom }: Extent): Extent {
  return rightward ? { left: top, right: bottom, top: left, bottom: right } : { left, right, top, bottom };
}

/** Requests a label centred on a glyph, such as a badge number, with priority over all other labels. */
export function requestFixedLabel(frame: Frame, label: Label, x: number, y: number, widthPx: number): void {
  const at = onScreen(frame, x, y);
  const box: LabelBox = { x: at.x, y: at.y + 3.5, anchor: 'middle', widthPx };
  // A crowded frame skips label placement, so draw the label directly.
  if (frame.crowded) frame.layers.labels.text(label.key, label.className, label.text, box.x, box.y, box.anchor);
  else frame.labelRequests.push({ label, priority: 100, candidates: [box], rightward: [box] });
}

/** Returns the maximum label width: up to the next lane, or a fixed readable width in the rightward layout. */
export function maxLabelPx({ lanes, rightward }: Pick<Frame, 'lanes' | 'rightward'>, insetPx: number): number {
  return rightward ? MAX_RIGHTWARD_LABEL_PX : lanes.lanePx - insetPx;
}

/**
 * Returns the screen bounds for labels in the rightward layout: the visible lanes, and the whole trace or its exported
 * part.
 */
export function rightwardBounds({
  axis,
  base,
  bottom,
  left,
  printed,
  right,
  top,
}: Pick<Frame, 'axis' | 'base' | 'bottom' | 'left' | 'printed' | 'right' | 'top'>): RightwardBounds {
  const [from, to] = printed === undefined ? [0, heightOf(axis)] : [top, bottom + printed.beyondPx];
  return { left: from + 3 - base, right: to - 3 - base, top: left + 1, bottom: right - 1 };
}
