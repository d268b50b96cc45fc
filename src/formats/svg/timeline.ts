/** Writes the timeline of a span trace as an SVG file, with the renderer of the view. */
import { formatTime } from '../../base/wording/time';
import { timelineNameLines } from '../../diagram/content/heads/lane-names';
import { fitText, fitsIn, textWidthPx } from '../../diagram/layout/labels';
import { lanesOfPart } from '../../diagram/structure/part';
import { describeSpan } from '../../diagram/timeline/annotations';
import { drawTimeline } from '../../diagram/timeline/draw';
import type { DrawnTimeline } from '../../diagram/timeline/draw';
import { FONT_PX, TIMELINE_LAYERS } from '../../diagram/timeline/frame';
import type { Target, TimelineFrame, TimelineWindow } from '../../diagram/timeline/frame';
import { AXIS_PX, layOutLanes } from '../../diagram/timeline/lane-layout';
import { opensCompressed, timeScaleOf } from '../../diagram/timeline/time-scale';
import type { TimeScale } from '../../diagram/timeline/time-scale';
import { omittedText, overlapText } from '../../diagram/timeline/timeline';
import type { Timeline } from '../../diagram/timeline/timeline';
import { shownEventCaption } from '../../trace/story/shown-caption';
import { oneLine } from '../../base/wording/text';
import type { EventDetails, Trace } from '../../trace/trace';
import { noteBadges } from './notes';
import { MAX_SVG_NODES } from './options';
import type { SvgLetter, SvgOptions, SvgRows } from './options';
import { LEFT_PX } from './page';
import { createStringLayer } from './string-layer';
import type { StringLayer } from './string-layer';
import { SPAN_PAGE_PX, pageText, writeSpanPage } from './span-page';
import { px, xmlText } from './xml';
import { displayName } from '../../trace/names';
import { createShapeIndex, shapeOfExtent } from '../../diagram/layout/shapes';
import { COST } from '../../diagram/placement/obstacles';
import { pointOf } from '../../diagram/timeline/draw-marks';
import { lettersSvg, placeLetter, positionsAround } from './letters';
import type { PlacedLetter } from './letters';
import { KIND } from '../../trace/trace';

type StringLayers = { readonly [L in (typeof TIMELINE_LAYERS)[number]]: StringLayer };

/** Height that a lane gets if its rows need less. */
const LANE_PX = 76;
const NAME_LINE_PX = 14;
const MAX_HEADS_PX = 200;
const NAME_PX = 13 * 1.15;
/** Text is measured as slightly larger than it is, because the viewer's font is unknown. */
const MEASURED_PX = FONT_PX * 1.05;

export function* writeTimelineSvg(trace: Trace, timeline: Timeline, options: SvgOptions): Generator<string, SvgRows> {
  const { nodes } = trace.header;
  const order = lanesOfPart(trace, options, nodes.length);
  const windowPx = Math.max(4, order?.count ?? nodes.length) * LANE_PX + 300;
  const lanes = layOutLanes(timeline, order, windowPx, 1, LANE_PX / 3, MAX_SVG_NODES);
  const boxes = lanes.boxes.slice(0, MAX_SVG_NODES);
  const namesPx = Math.max(0, ...boxes.map(({ node }) => textWidthPx(displayName(nodes[node]), NAME_PX)));
  const headsPx = Math.round(Math.min(MAX_HEADS_PX, Math.max(60, namesPx) + LEFT_PX + 6));
  const width = options.pagePx ?? SPAN_PAGE_PX;
  const [widthPx, heightPx] = [width - headsPx - LEFT_PX, boxes.at(-1)?.bottom ?? 0];
  const { scale, left } = windowOf(timeline, options, widthPx);
  const notes = (options.notes ?? []).filter(({ event }) => {
    const x = scale.xOf(trace.t[event] ?? 0) - left;
    return event < 0 || (x >= 0 && x <= widthPx && lanes.boxOf(trace.node[event]!) !== undefined);
  });

  const { layers, crowded, frame } = drawTimelineLayers(
    trace,
    { timeline, scale, lanes, left, widthPx, heightPx, notes: noteBadges(notes) },
    (target) => describeTarget(trace, timeline, target),
  );

  const laneCount = nodes.length - timeline.explanation.duplicateLanes.length;
  const facts = [
    ...(boxes.length < laneCount ? [`${boxes.length} of ${laneCount} lanes`] : []),
    ...(scale.zoom > 1 ? ['part of the trace'] : []),
  ];
  const omissions = [overlapText(timeline), crowded ? 'Dense spans are merged.' : '', omittedText(timeline)];
  const omission = omissions.filter(Boolean).join(' ');
  const { explanation } = timeline;
  return yield* writeSpanPage({ explanation, width, heightPx, notes, facts, omission }, options, drawDiagram);

  function* drawDiagram(top: number): Generator<string> {
    const names = timelineNameLines(
      boxes.map(({ node }) => nodes[node]!),
      fitsIn(headsPx - LEFT_PX, NAME_PX),
    );
    for (const [k, { node, y }] of boxes.entries()) {
      yield* names[k]!.map((line, n) => pageText('page-lane', line, LEFT_PX, top + y + 4.5 + n * NAME_LINE_PX));
      const { role } = nodes[node]!;
      if (role !== undefined) yield pageText('page-facts', role, LEFT_PX, top + y + 18);
    }
    // The nested SVG clips whatever extends beyond the diagram.
    yield `<svg class="timeline" x="${headsPx}" y="${top}" width="${px(widthPx)}" height="${px(heightPx)}">\n`;
    for (const layer of TIMELINE_LAYERS) yield* layers[layer].svg();
    yield `${lettersSvg(timelineLetters(trace, frame, options.letters ?? []))}</svg>\n`;
  }
}

function timelineLetters(trace: Trace, frame: TimelineFrame, letters: readonly SvgLetter[]): PlacedLetter[] {
  if (letters.length === 0) return [];
  const obstacles = createShapeIndex(true);
  for (const region of frame.regions) obstacles.add(shapeOfExtent(region), COST.mark);
  const bounds = { left: 0, right: frame.widthPx, top: AXIS_PX, bottom: frame.heightPx };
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
  trace: Trace,
  window: Omit<TimelineWindow, 'top' | 'ruler' | 'isInferred' | 'logText'>,
  describe: (target: Target | undefined) => string,
): DrawnTimeline & { readonly layers: StringLayers } {
  const targets: (Target | undefined)[] = [];
  const tooltip = (key: number): string => xmlText(describe(targets[key]));
  const layers = Object.fromEntries(
    TIMELINE_LAYERS.map((name) => [name, createStringLayer(false, tooltip)]),
  ) as StringLayers;
  const drawn = drawTimeline(
    layers,
    {
      ...window,
      top: 0,
      ruler: { widthPx: (text) => textWidthPx(text, MEASURED_PX), fit: (text, max) => fitText(text, max, MEASURED_PX) },
      isInferred: (node) => trace.header.nodes[node]!.role === 'inferred',
      logText: (event) => oneLine((trace.detail(event) as EventDetails['note']).text.slice(0, 200)),
    },
    targets,
  );
  return { ...drawn, layers };
}

/** Returns the scale and the scroll position at which the exported events fill the width. */
function windowOf(
  timeline: Timeline,
  { spacing, events = [] }: SvgOptions,
  widthPx: number,
): { readonly scale: TimeScale; readonly left: number } {
  const compressed = spacing === undefined ? opensCompressed(timeline, widthPx) : spacing === 'compressed';
  const whole = timeScaleOf(timeline, compressed, widthPx, 1);
  if (events.length < 2) return { scale: whole, left: 0 };
  const [start, end] = [timeline.columns.t[events[0]!]!, timeline.columns.t[events[events.length - 1]!]!];
  const zoom = (0.85 * widthPx) / Math.max(1e-6, whole.xOf(end) - whole.xOf(start));
  const scale = timeScaleOf(timeline, compressed, widthPx, zoom);
  const left = (scale.xOf(start) + scale.xOf(end) - widthPx) / 2;
  return { scale, left: Math.max(0, Math.min(left, scale.widthPx - widthPx)) };
}

function describeTarget(trace: Trace, { explanation, annotations }: Timeline, target: Target | undefined): string {
  if (target === undefined || 'finding' in target) return '';
  if ('event' in target) return `${formatTime(trace.t[target.event]!)} ${shownEventCaption(trace, target.event)}`;
  return (target.count ?? 1) > 1 ? '' : describeSpan(explanation, target.span, annotations);
}
