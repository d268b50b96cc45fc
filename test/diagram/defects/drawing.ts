/** Draws a story as the view does in a given window, and records its shapes and texts in screen coordinates. */
import { drawWindow } from '../../../src/diagram/draw/window';
import type { DrawWindowOptions } from '../../../src/diagram/draw/window';
import type { Frame } from '../../../src/diagram/frame/frame';
import { eventOfKey } from '../../../src/diagram/frame/keys';
import type { Layer } from '../../../src/diagram/frame/layer';
import { heightOf, yOf } from '../../../src/diagram/layout/axis';
import { fitText } from '../../../src/diagram/layout/labels';
import { laneIndexOf } from '../../../src/diagram/structure/lane-list';
import { laneX, layoutLanes } from '../../../src/diagram/layout/lanes';
import { isInBackground } from '../../../src/diagram/frame/emphasis';
import { fitLanes, fitStory, storyLanes } from '../../../src/diagram/fit';
import { drawPast } from '../../../src/diagram/past/draw-past';
import { recordWindow } from '../../../src/diagram/past/recording';
import type { TargetLayers } from '../../../src/diagram/past/recording';
import { layOutPage } from '../../../src/formats/svg/page';
import { storyOptions } from '../../../src/formats/svg/story';
import type { ClockMode } from '../../../src/trace/clocks/labels';
import type { Trace } from '../../../src/trace/trace';
import { STORY_MARGIN_PX, axisStretch, rowPxFor } from '../../../webview/diagram/viewport/scale';
import { DEFAULT_VIEW } from '../../../webview/store/view/view-state';
import { measuredPx } from './font';
import { edgesOf, polylinesOf } from './geometry';
import type { Edge, Point } from './geometry';
import type { Story } from './stories';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import type { Subject } from '../../../src/diagram/layout/labels';

/** The size of the diagram in a window, and its lane widths. Without a size, the story is drawn as an export. */
export interface Viewport {
  readonly timeDirection: 'down' | 'right';
  readonly clocks?: ClockMode;
  readonly isUnfinished?: boolean;
  readonly size?: { readonly acrossPx: number; readonly alongPx: number };
}

interface Element {
  readonly key: number;
  readonly event: number;
  readonly classes: readonly string[];
}
export interface DrawnShape extends Element {
  readonly layer: string;
  readonly at: Point;
  readonly edges: readonly Edge[];
}
export interface DrawnText extends Element {
  readonly layer: string;
  readonly text: string;
  /** The outline of the glyphs. */
  readonly edges: readonly Edge[];
}
export interface Drawing {
  readonly frame: Frame;
  readonly shapes: readonly DrawnShape[];
  readonly texts: readonly DrawnText[];
  /** The size on screen. */
  readonly size: Point;
  readonly fits: boolean;
  readonly hasSentence: boolean;
  readonly rows: readonly { readonly events: readonly number[]; readonly us: number; readonly y: number }[];
  /** The labels that were requested and not drawn. */
  readonly omitted: readonly { readonly event: number; readonly text: string }[];
  readonly isInBackground: (event: number) => boolean;
  /** The x of each node's lane. */
  readonly laneXs: readonly number[];
}

const BOLD = [
  'main',
  'safe',
  'violation',
  'quorum',
  'overlap',
  'disjoint',
  'decide',
  'crash',
  'result',
  'leads',
  'ring-label',
];
const COVERED_LAYERS = ['bands', 'lanes', 'bars', 'regions'];
const [ASCENT_PX, DESCENT_PX] = [8, 2];

/** Returns the input of the renderer, before the rows have grown if the viewport has a size. */
export function storyWindow(
  trace: Trace,
  noted: readonly number[],
  { timeDirection, size, clocks = 'recorded' }: Viewport,
): DrawWindowOptions {
  const notes = noted.map((event) => ({ event, text: 'note' }));
  const job = layOutPage(trace, { ...storyOptions(trace, noted), timeDirection, notes, clocks });
  let next = job.next();
  while (next.done !== true) next = job.next();
  if (size === undefined) return next.value.window;
  const { printed: _printed, ...window } = next.value.window;
  const ruler = {
    widthPx: (text: string) => measuredPx(text),
    fit: (text: string, maxPx: number) => fitText(text, maxPx, 11),
  };
  const rowPx =
    rowPxFor({ rowPx: DEFAULT_VIEW.rowPx, timeDirection }, window.axis.moments, size.alongPx) *
    axisStretch({ timeDirection });
  const axis = { ...window.axis, rowPx, marginPx: STORY_MARGIN_PX, offsets: undefined };
  const { count, order } = window.lanes;
  const trailPx = timeDirection === 'right' ? 16 : 0;
  const lanes =
    timeDirection === 'right'
      ? layoutLanes(count, size.acrossPx - trailPx, { gutterPx: 30, minLanePx: 60, maxLanePx: 150 }, order)
      : fitLanes({ ...window, axis, ruler }, size.acrossPx);
  const contentWidthPx = Math.max(size.acrossPx, lanes.widthPx + trailPx);
  const options = { ...window, lanes, axis, widthPx: size.acrossPx, contentWidthPx, ruler };
  return { ...options, lanes: storyLanes(options) };
}

export function drawStory(trace: Trace, noted: readonly number[], viewport: Viewport): Drawing {
  const window = { ...fittedWindow(trace, noted, viewport), isUnfinished: viewport.isUnfinished === true };
  return capture(trace, window, viewport, ({ times, ...layers }, other) => {
    return drawWindow({ layers, grid: other, times, ghosts: other, changes: other }, window).frame;
  });
}

/** Draws a story with a hidden future, at each step before the ending. A question can add a picture inside a step. */
export function drawSteps({ trace, noted }: Story, viewport: Viewport, lastAtQuestion: number): Drawing[] {
  const window = fittedWindow(trace, noted, viewport);
  const recording = recordWindow(window);
  const result = shownSentence(window.scene)?.event ?? Infinity;
  const stepEnds = window.axis.moments!.all.slice(0, -1).map(({ to }) => to - 1);
  return [...new Set([...stepEnds, lastAtQuestion])].map((last) => {
    const past = { last, showsOutcome: result <= last, bottom: window.bottom };
    return withoutCovered(capture(trace, window, viewport, (layers) => drawPast(recording, layers, past)));
  });
}

/** Clips the shapes beneath the cover of the future, in a downward diagram. A lane continues as a dotted line. */
function withoutCovered(drawing: Drawing): Drawing {
  const coverY = drawing.shapes.find(({ classes }) => classes.includes('future-cover'))?.at[1] ?? Infinity;
  const clip = ([x, y]: Point): Point => [x, Math.min(y, coverY)];
  const shapes = drawing.shapes.map((shape) => {
    if (!COVERED_LAYERS.includes(shape.layer) || shape.classes.includes('lane')) return shape;
    return { ...shape, edges: shape.edges.map(([from, to]): Edge => [clip(from), clip(to)]) };
  });
  return { ...drawing, shapes };
}

function fittedWindow(trace: Trace, noted: readonly number[], viewport: Viewport): DrawWindowOptions {
  const window = storyWindow(trace, noted, viewport);
  const axis = viewport.size === undefined ? window.axis : fitStory(window, viewport.size.alongPx);
  return { ...window, axis, bottom: heightOf(axis) };
}

function capture(
  trace: Trace,
  window: DrawWindowOptions,
  viewport: Viewport,
  draw: (layers: TargetLayers, other: Layer) => Frame,
): Drawing {
  const { axis, bottom } = window;
  const shapes: DrawnShape[] = [];
  const texts: DrawnText[] = [];
  const drawnKeys = new Set<number>();
  const onScreen = ([x, y]: Point): Point => (window.rightward ? [y, x] : [x, y]);
  const layerOf = (layer: string): Layer => {
    const element = (key: number, className: string) => ({
      layer,
      key,
      event: eventOfKey(key),
      classes: className.split(' '),
    });
    return {
      begin() {},
      end() {},
      path(key, className, d, x = 0, y = 0) {
        const edges = polylinesOf(d, x, y).flatMap((points) => edgesOf(points.map(onScreen)));
        shapes.push({ ...element(key, className), at: onScreen([x, y]), edges });
      },
      glyph(key, className, d, x, y) {
        const at = onScreen([x, y]);
        shapes.push({ ...element(key, className), at, edges: polylinesOf(d, ...at).flatMap(edgesOf) });
      },
      text(key, className, text, x, y, anchor = 'start', { cos, sin } = { cos: 1, sin: 0 }) {
        const classes = className.split(' ');
        const isBold = classes.some((name) => BOLD.includes(name));
        const width = classes.includes('tight') ? (measuredPx(text) * 10) / 11 : measuredPx(text, isBold);
        const left = { start: 0, middle: -width / 2, end: -width }[anchor];
        const corner = (right: number, down: number): Point => [
          x + right * cos - down * sin,
          y + right * sin + down * cos,
        ];
        const [first, right] = [corner(left, -ASCENT_PX), left + width];
        const edges = edgesOf([
          first,
          corner(right, -ASCENT_PX),
          corner(right, DESCENT_PX),
          corner(left, DESCENT_PX),
          first,
        ]);
        if (layer === 'labels') drawnKeys.add(Math.floor(key));
        texts.push({ ...element(key, className), text, edges });
      },
    };
  };
  const layers = {
    bands: layerOf('bands'),
    lanes: layerOf('lanes'),
    bars: layerOf('bars'),
    regions: layerOf('regions'),
    lines: layerOf('lines'),
    marks: layerOf('marks'),
    chips: layerOf('chips'),
    labels: layerOf('labels'),
    times: layerOf('times'),
  };
  const frame = draw(layers, layerOf('other'));
  // Equal texts of one mark are drawn once.
  const isSameText = (a: Subject, b: Subject | undefined): boolean =>
    a === b || (a.text === b?.text && 'y' in a && 'y' in b && a.x === b.x && a.y === b.y) || a.text === '';
  const alongPx = bottom + (window.rightward ? (window.printed?.beyondPx ?? 0) : 0);
  return {
    frame,
    shapes,
    texts,
    size: onScreen([window.contentWidthPx, alongPx]),
    laneXs: window.rightward
      ? []
      : trace.header.nodes.map((_, node) =>
          laneIndexOf(window.lanes, node) < 0 ? Infinity : laneX(window.lanes, node),
        ),
    hasSentence: shownSentence(window.scene) !== undefined,
    rows: (axis.moments?.all ?? []).map(({ events }) => ({
      events,
      us: trace.t[events[0]!]!,
      y: yOf(axis, events[0]!),
    })),
    isInBackground: (event) => isInBackground(frame, event),
    omitted: frame.labelRequests
      .filter(
        ({ subject }, _, all) =>
          subject !== undefined &&
          !all.some(({ subject: other, label }) => isSameText(subject, other) && drawnKeys.has(Math.floor(label.key))),
      )
      .map(({ label }) => label),
    fits: bottom <= (viewport.size?.alongPx ?? 0),
  };
}
