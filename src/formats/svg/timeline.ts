/** Writes the timeline of a span trace as an SVG file, with the renderer of the view. */
import { formatTime } from '../../base/wording/time';
import { grouped } from '../../base/wording/count';
import type { Ruler } from '../../diagram/frame/ruler';
import { fitText, textWidthPx } from '../../diagram/layout/labels';
import { lanesOfPart } from '../../diagram/structure/part';
import { describeSpan } from '../../diagram/timeline/annotations';
import { drawTimeline } from '../../diagram/timeline/draw';
import type { DrawnTimeline } from '../../diagram/timeline/draw';
import { FONT_PX, TIMELINE_LAYERS } from '../../diagram/timeline/frame';
import type { Target, TimelineFrame, TimelineWindow } from '../../diagram/timeline/frame';
import { highlightOf, mainRowOf } from '../../diagram/timeline/highlight';
import { AXIS_PX, layOutLanes, rowExtent } from '../../diagram/timeline/lane-layout';
import { MARGIN_PX, laneNamesOf, namesWidthPx } from '../../diagram/timeline/row-names';
import { opensCompressed, timeScaleOf } from '../../diagram/timeline/time-scale';
import type { TimeScale } from '../../diagram/timeline/time-scale';
import { omittedText, overlapText } from '../../diagram/timeline/timeline';
import type { Timeline } from '../../diagram/timeline/timeline';
import { shownEventCaption } from '../../trace/story/shown-caption';
import { initialSelection } from '../../trace/span-report/selection';
import type { Trace } from '../../trace/trace';
import { noteBadges } from './notes';
import { MAX_SVG_NODES } from './options';
import type { SvgLetter, SvgOptions, SvgRows } from './options';
import { LEFT_PX } from './page';
import { createStringLayer } from './string-layer';
import type { StringLayer } from './string-layer';
import { SPAN_PAGE_PX, writeSpanPage } from './span-page';
import { px, xmlText } from './xml';
import { createShapeIndex, shapeOfExtent } from '../../diagram/layout/shapes';
import { COST } from '../../diagram/placement/obstacles';
import { pointOf } from '../../diagram/timeline/draw-marks';
import { lettersSvg, placeLetter, positionsAround } from './letters';
import type { PlacedLetter } from './letters';
import { KIND } from '../../trace/trace';

type StringLayers = { readonly [L in (typeof TIMELINE_LAYERS)[number]]: StringLayer };

/** A higher timeline is limited to the rows around its first finding. */
const MAX_HEIGHT_PX = 20_000;
/** Text is measured as slightly larger than it is, because the viewer's font is unknown. */
const MEASURED_PX = FONT_PX * 1.05;
const RULER: Ruler = {
  widthPx: (text) => textWidthPx(text, MEASURED_PX),
  fit: (text, maxPx) => fitText(text, maxPx, MEASURED_PX),
};

type StaticWindow = Omit<TimelineWindow, 'notes'>;

export function* writeTimelineSvg(trace: Trace, timeline: Timeline, options: SvgOptions): Generator<string, SvgRows> {
  const width = options.pagePx ?? SPAN_PAGE_PX;
  const x = LEFT_PX - MARGIN_PX;
  const window = staticWindow(trace, timeline, options, width - 2 * x);
  const { scale, lanes, left, widthPx, heightPx } = window;
  const notes = (options.notes ?? []).filter(({ event }) => {
    const at = scale.xOf(trace.t[event] ?? 0) - left;
    return event < 0 || (at >= scale.namesPx && at <= widthPx && lanes.boxOf(trace.node[event]!) !== undefined);
  });
  const { explanation, fills } = timeline;
  // The outline of a selection would need an entry in the legend, so only the rows are marked.
  const highlight = { ...highlightOf(timeline, initialSelection(explanation)), bars: new Int32Array(0), inner: [] };
  const { layers, crowded, frame } = drawTimelineLayers({ ...window, highlight, notes: noteBadges(notes) }, (target) =>
    describeTarget(trace, timeline, target),
  );

  const laneCount = trace.header.nodes.length - explanation.duplicateLanes.length;
  const facts = [
    ...(frame.boxes.length < laneCount ? [`${frame.boxes.length} of ${laneCount} lifelines`] : []),
    ...(scale.zoom > 1 ? ['part of the trace'] : []),
  ];
  const omission = omissionsOf({ frame, crowded }).join(' ');
  return yield* writeSpanPage(
    trace,
    { explanation, width, heightPx, notes, facts, fills, omission },
    options,
    drawDiagram,
  );

  function* drawDiagram(top: number): Generator<string> {
    // The nested SVG clips whatever extends beyond the diagram.
    yield `<svg class="timeline" x="${x}" y="${top}" width="${px(widthPx)}" height="${px(heightPx)}">\n`;
    for (const layer of TIMELINE_LAYERS) yield* layers[layer].svg();
    yield `${lettersSvg(timelineLetters(trace, frame, options.letters ?? []))}</svg>\n`;
  }
}

/** Returns the window of a picture that cannot scroll. */
export function staticWindow(trace: Trace, timeline: Timeline, options: SvgOptions, widthPx: number): StaticWindow {
  const { nodes } = trace.header;
  const lanes = layOutLanes(timeline, lanesOfPart(trace, options, nodes.length), MAX_HEIGHT_PX, 1, MAX_SVG_NODES);
  const wholePx = lanes.boxes.slice(0, MAX_SVG_NODES).at(-1)?.bottom ?? 0;
  const heightPx = Math.min(wholePx, MAX_HEIGHT_PX);
  const findingPx = rowExtent(timeline, lanes, mainRowOf(timeline, initialSelection(timeline.explanation)))?.top ?? 0;
  return {
    timeline,
    lanes,
    ...timeWindow(timeline, options, widthPx),
    top: Math.max(0, Math.min(findingPx - heightPx / 2, wholePx - heightPx)),
    widthPx,
    heightPx,
    ruler: RULER,
    laneNames: laneNamesOf(nodes, RULER, widthPx),
  };
}

/** Returns a sentence for each part that a picture omits. */
export function omissionsOf({ frame: { timeline, heightPx, rows }, crowded }: DrawnTimeline): string[] {
  return [
    heightPx < MAX_HEIGHT_PX ? '' : `${grouped(rows.length)} of ${grouped(timeline.rows.length)} rows.`,
    overlapText(timeline),
    crowded ? 'Dense spans are merged.' : '',
    omittedText(timeline),
  ].filter((text) => text !== '');
}

function timelineLetters(trace: Trace, frame: TimelineFrame, letters: readonly SvgLetter[]): PlacedLetter[] {
  if (letters.length === 0) return [];
  const obstacles = createShapeIndex(true);
  for (const region of frame.regions) obstacles.add(shapeOfExtent(region), COST.mark);
  const bounds = { left: frame.scale.namesPx, right: frame.widthPx, top: AXIS_PX, bottom: frame.heightPx };
  return letters.flatMap((letter) => {
    const point = pointOf(frame, arrivalOf(trace, frame.timeline, letter.event)) ?? pointOf(frame, letter.event);
    return point === undefined ? [] : placeLetter(letter, positionsAround(point), obstacles, bounds);
  });
}

/** Parallel calls start at one point, so the letter of a call is at its arrival. Returns -1 for another event. */
function arrivalOf({ kind, partner, length }: Trace, { explanation }: Timeline, event: number): number {
  const { spanOfEvent, spans } = explanation;
  const span = spanOfEvent[event]!;
  if ((spans.peerLane[span] ?? -1) < 0 || (kind[event] !== KIND.begin && kind[event] !== KIND.send)) return -1;
  for (let send = event; send < length; send++)
    if (kind[send] === KIND.send && spanOfEvent[send] === span) return partner[send]!;
  return -1;
}

/** Draws a timeline into strings. `describe` returns the tooltip of a shape. */
export function drawTimelineLayers(
  window: TimelineWindow,
  describe: (target: Target | undefined) => string,
): DrawnTimeline & { readonly layers: StringLayers } {
  const targets: (Target | undefined)[] = [];
  const tooltip = (key: number): string => xmlText(describe(targets[key]));
  const layers = Object.fromEntries(
    TIMELINE_LAYERS.map((name) => [name, createStringLayer(false, tooltip)]),
  ) as StringLayers;
  return { ...drawTimeline(layers, window, targets), layers };
}

/** Returns the scale and the scroll position at which the exported events fill the axis. */
function timeWindow(
  timeline: Timeline,
  { spacing, events = [] }: SvgOptions,
  widthPx: number,
): { readonly scale: TimeScale; readonly left: number } {
  const namesPx = namesWidthPx(timeline, RULER, widthPx);
  const compressed = spacing === undefined ? opensCompressed(timeline, widthPx - namesPx) : spacing === 'compressed';
  const whole = timeScaleOf(timeline, compressed, widthPx, 1, namesPx);
  if (events.length < 2) return { scale: whole, left: 0 };
  const [start, end] = [timeline.columns.t[events[0]!]!, timeline.columns.t[events[events.length - 1]!]!];
  const zoom = (0.85 * (widthPx - namesPx)) / Math.max(1e-6, whole.xOf(end) - whole.xOf(start));
  const scale = timeScaleOf(timeline, compressed, widthPx, zoom, namesPx);
  const left = (scale.xOf(start) + scale.xOf(end) - widthPx - namesPx) / 2;
  return { scale, left: Math.max(0, Math.min(left, scale.widthPx - widthPx)) };
}

function describeTarget(trace: Trace, { explanation, annotations }: Timeline, target: Target | undefined): string {
  if (target === undefined || 'row' in target) return '';
  if ('event' in target) return `${formatTime(trace.t[target.event]!)} ${shownEventCaption(trace, target.event)}`;
  return describeSpan(explanation, target.span, annotations);
}
