/** The input and the working state of one drawing of a timeline. All coordinates are relative to the window. */
import type { SpanSelection } from '../../trace/span-report/selection';
import type { Layer } from '../frame/layer';
import type { Extent } from '../layout/occupied';
import { round } from '../layout/round';
import type { Ruler } from '../frame/ruler';
import { HEAD_PX } from './lane-layout';
import type { LaneBox, LaneLayout } from './lane-layout';
import { levelCount } from './levels';
import type { TimeScale } from './time-scale';
import type { BarSet, Timeline } from './timeline';

export const FONT_PX = 12;
/** The bars of a zoomed timeline are clipped at this distance from the column of names. */
export const CLIP_PX = 6;
/** Thinner levels of a row touch. */
const MIN_GAPPED_PX = 4;
/** The layers from back to front. A plate hides the lines behind a text. */
export const TIMELINE_LAYERS = [
  'highlight',
  'grid',
  'arrows',
  'bars',
  'path',
  'outlines',
  'breaks',
  'plates',
  'marks',
  'labels',
  'axis',
  'cursor',
] as const;
export type TimelineLayers = { readonly [L in (typeof TIMELINE_LAYERS)[number]]: Layer };

export interface Highlight {
  readonly selection: SpanSelection;
  /** The rows that the selection names. */
  readonly rows: ReadonlySet<number>;
  /** The selected bars of the rows that also have other bars. */
  readonly bars: BarSet;
  /** The selected bars that are only a bracket. */
  readonly brackets: ReadonlySet<number>;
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
  /** The name of each lane, fitted to the window. */
  readonly laneNames: readonly string[];
  readonly highlight?: Highlight | undefined;
  /** The bars that have search results. */
  readonly found?: BarSet | undefined;
  /** The events of the current step. Their arrows are always drawn. */
  readonly highlightedEvents?: readonly number[] | undefined;
  /** The time of the current step, the current event and the marked event, if they are to be drawn. */
  readonly currentUs?: number | undefined;
  readonly step?: number | undefined;
  readonly marked?: number | undefined;
  /** The current time in the words of the toolbar. */
  readonly currentTime?: string | undefined;
  /** The text in the badge of each event that has a note. '' draws the note sign. */
  readonly notes: ReadonlyMap<number, string>;
}

/** What a shape represents. A `count` above 1 means that many spans, starting with `span`. */
export type Target =
  | { readonly span: number; readonly count?: number }
  | { readonly row: number }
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

export interface TimelineFrame extends TimelineWindow {
  readonly layers: TimelineLayers;
  /** The time range and the lanes in the window. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly boxes: readonly LaneBox[];
  /** The rows in the window, from top to bottom. */
  readonly rows: readonly number[];
  /** Output for hit testing. Later regions are on top. */
  readonly regions: Region[];
  readonly lines: Line[];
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

/** Like `xAt`, but never in the column of names, or far outside the window, because SVG uses single-precision floats. */
export function clampedXAt(frame: TimelineWindow, us: number): number {
  return Math.min(frame.widthPx + 8, Math.max(frame.scale.namesPx + CLIP_PX, xAt(frame, us)));
}

/** Returns the vertical extent of a bar, or the middle of the lane's head if `bar` is -1. Undefined if the lane is hidden. */
export function levelAt(
  { timeline: { rows, levels }, lanes, top }: Pick<TimelineWindow, 'timeline' | 'lanes' | 'top'>,
  lane: number,
  bar: number,
): Pick<Extent, 'top' | 'bottom'> | undefined {
  const box = lane < 0 ? undefined : lanes.boxOf(lane);
  if (box === undefined) return undefined;
  if (bar < 0) return { top: box.top + HEAD_PX / 2 - top, bottom: box.top + HEAD_PX / 2 - top };
  const { barsTop, barsBottom } = lanes.rowBox(rows.rowOf[bar]!);
  const count = levelCount(levels, rows.rowOf[bar]!);
  const gapPx = (barsBottom - barsTop) / count >= MIN_GAPPED_PX ? 1 : 0;
  const levelPx = (barsBottom - barsTop + gapPx) / count;
  const y = barsTop + levels.levelOf[bar]! * levelPx - top;
  return { top: y, bottom: y + levelPx - gapPx };
}

export function drawRect(layer: Layer, key: number, className: string, { left, right, top, bottom }: Extent): void {
  const [width, height] = [round(right - left), round(round(bottom) - round(top))];
  layer.path(key, className, `M0 0h${width}v${height}h${-width}z`, left, top);
}

export function around(x: number, y: number, halfPx: number): Extent {
  return { left: x - halfPx, right: x + halfPx, top: y - halfPx, bottom: y + halfPx };
}
