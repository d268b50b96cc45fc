/** The input and the working state of one drawing of a timeline. All coordinates are relative to the window. */
import type { SpanSelection } from '../../trace/span-report/selection';
import type { Layer } from '../frame/layer';
import type { Extent } from '../layout/occupied';
import { round } from '../layout/round';
import type { Ruler } from '../frame/ruler';
import type { LaneBox, LaneLayout } from './lane-layout';
import type { TimeScale } from './time-scale';
import type { BarSet, Timeline } from './timeline';

export const FONT_PX = 12;
/** The layers from back to front. */
export const TIMELINE_LAYERS = [
  'grid',
  'plates',
  'highlight',
  'arrows',
  'bars',
  'outlines',
  'path',
  'marks',
  'labels',
  'axis',
  'cursor',
] as const;
export type TimelineLayers = { readonly [L in (typeof TIMELINE_LAYERS)[number]]: Layer };

export interface Highlight {
  readonly selection: SpanSelection;
  readonly bars: BarSet;
  /** The selected spans that have no bar, up to a limit. They are outlined within their enclosing bar. */
  readonly inner: readonly number[];
}

export interface TimelineWindow {
  readonly timeline: Timeline;
  readonly scale: TimeScale;
  readonly lanes: LaneLayout;
  /** Scroll position and size of the window. */
  readonly left: number;
  readonly top: number;
  readonly widthPx: number;
  readonly heightPx: number;
  readonly ruler: Ruler;
  isInferred(node: number): boolean;
  readonly highlight?: Highlight | undefined;
  /** The bars that have search results. */
  readonly found?: BarSet | undefined;
  /** The arrows of these events are highlighted. */
  readonly highlightedEvents?: readonly number[] | undefined;
  /** The time of the current step, the current event and the marked event, if they are to be drawn. */
  readonly currentUs?: number | undefined;
  readonly step?: number | undefined;
  readonly marked?: number | undefined;
  /** The text in the badge of each event that has a note. '' draws the note sign. */
  readonly notes: ReadonlyMap<number, string>;
  /** Returns the text of a log event, if it is loaded. */
  logText(event: number): string | undefined;
}

/** What a shape represents. A `count` above 1 means that many spans, starting with `span`. */
export type Target =
  | { readonly span: number; readonly count?: number }
  | { readonly finding: number }
  | { readonly event: number; readonly note?: true };

interface Region extends Extent {
  readonly target: Target;
}

export interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The events at the two ends. */
  readonly from: number;
  readonly to: number;
}

/** A bar that is drawn individually, clipped to the window. */
export interface DrawnBar extends Extent {
  readonly bar: number;
  readonly box: LaneBox;
}

/** Consecutive bars of a row that are drawn as one block. */
export interface MergedBars {
  /** The range of their positions in the order of the rows, without `to`. */
  readonly from: number;
  readonly to: number;
  readonly extent: Extent;
  readonly box: LaneBox;
}

export interface LabelRequest {
  readonly priority: number;
  readonly className: string;
  /** The text in three parts, of which only `name` is truncated. */
  readonly prefix?: string;
  readonly name: string;
  readonly suffix?: string;
  /** True if `name` is a recorded error. It then gets more space, and keeps its start and its end. */
  readonly isQuotation?: boolean;
  /** Replaces the text if that has no place, or only one that crosses an arrow. */
  readonly short?: string;
  /** Replaces the text only if that has no place. */
  readonly fallback?: string;
  readonly target: Target;
  /** Returns the top left corners that a label of this width may have, best first. */
  places(widthPx: number): readonly Point[];
}

export type Point = readonly [x: number, y: number];

export interface LabelPlacer {
  /** Reserves an area. */
  avoid(extent: Extent): void;
  isFree(extent: Extent): boolean;
  request(label: LabelRequest): void;
  /** Places and draws the requested labels. */
  draw(frame: TimelineFrame): void;
}

export interface TimelineFrame extends TimelineWindow {
  readonly layers: TimelineLayers;
  /** The time range and the lanes in the window. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly boxes: readonly LaneBox[];
  readonly labels: LabelPlacer;
  /** Output for hit testing. Later regions are on top. */
  readonly regions: Region[];
  readonly lines: Line[];
  /** The drawn parts of the selected spans. */
  readonly selectedAreas: Extent[];
  /** The target of each shape, by its key. */
  readonly targets: (Target | undefined)[];
}

/** Returns a new key for a shape or a text. */
export function keyFor({ targets }: Pick<TimelineFrame, 'targets'>, target?: Target): number {
  return targets.push(target) - 1;
}

export function xAt({ scale, left }: TimelineWindow, us: number): number {
  return scale.xOf(us) - left;
}

/** Like `xAt`, but at most slightly outside the window, because SVG uses single-precision floats. */
export function clampedXAt(frame: TimelineWindow, us: number): number {
  return Math.min(frame.widthPx + 8, Math.max(-8, xAt(frame, us)));
}

/** Returns the vertical extent of a bar, or of the lane's line if `bar` is -1. Undefined if the lane is hidden. */
export function rowAt(
  { timeline, lanes, top }: Pick<TimelineWindow, 'timeline' | 'lanes' | 'top'>,
  lane: number,
  bar: number,
): Pick<Extent, 'top' | 'bottom'> | undefined {
  const box = lane < 0 ? undefined : lanes.boxOf(lane);
  if (box === undefined) return undefined;
  if (bar < 0) return { top: box.y - top, bottom: box.y - top };
  const y = box.rowsTop + timeline.rows.rowOf[bar]! * box.rowPx - top;
  return { top: y, bottom: y + box.barPx };
}

export function drawRect(layer: Layer, key: number, className: string, { left, right, top, bottom }: Extent): void {
  const [width, height] = [round(right - left), round(bottom - top)];
  const corner = (dx: number, dy: number): string => `a2 2 0 0 1 ${dx} ${dy}`;
  const [w, h] = [round(width - 4), round(height - 4)];
  const d =
    width < 8 || height < 8
      ? `M0 0h${width}v${height}h${-width}z`
      : `M2 0h${w}${corner(2, 2)}v${h}${corner(-2, 2)}h${-w}${corner(-2, -2)}v${-h}${corner(2, -2)}z`;
  layer.path(key, className, d, left, top);
}

export function around(x: number, y: number, halfPx: number): Extent {
  return { left: x - halfPx, right: x + halfPx, top: y - halfPx, bottom: y + halfPx };
}
