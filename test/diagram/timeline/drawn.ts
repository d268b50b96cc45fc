/** Builds and draws timelines for tests, from fixtures or from short descriptions of spans. */
import { fitText, textWidthPx } from '../../../src/diagram/layout/labels';
import type { Layer } from '../../../src/diagram/frame/layer';
import type { Ruler } from '../../../src/diagram/frame/ruler';
import type { Extent } from '../../../src/diagram/layout/occupied';
import { drawTimeline } from '../../../src/diagram/timeline/draw';
import type { DrawnTimeline } from '../../../src/diagram/timeline/draw';
import { FONT_PX, TIMELINE_LAYERS } from '../../../src/diagram/timeline/frame';
import type { TimelineLayers, TimelineWindow } from '../../../src/diagram/timeline/frame';
import { layOutLanes } from '../../../src/diagram/timeline/lane-layout';
import { laneNamesOf, namesWidthPx } from '../../../src/diagram/timeline/row-names';
import { opensCompressed, timeScaleOf } from '../../../src/diagram/timeline/time-scale';
import { buildTimeline } from '../../../src/diagram/timeline/timeline';
import type { Timeline } from '../../../src/diagram/timeline/timeline';
import { mapSpans } from '../../../src/formats/spans/map';
import type { Pause } from '../../../src/formats/spans/map';
import type { Process, Span } from '../../../src/spans/span';
import { createTraceBuilder } from '../../../src/trace/builder';
import { explainedOf } from '../../../src/trace/span-report/explained';
import type { Trace } from '../../../src/trace/trace';
import { fixture, open } from '../../formats/drawn';

/** A span with its service, and its times in milliseconds. Its ID is its index. */
export interface SpanSketch extends Partial<
  Pick<Span, 'kind' | 'name' | 'failed' | 'message' | 'attributes' | 'peer' | 'notes'>
> {
  readonly on: string;
  readonly ms: readonly [start: number | undefined, end: number | undefined];
  readonly parent?: number;
}

export interface Drawn extends DrawnTimeline {
  /** The class of each shape. */
  readonly shapes: readonly string[];
  /** The bounds of the shapes that consist of one line or one rectangle. */
  readonly outlines: readonly Outline[];
  readonly texts: readonly (Extent & { readonly text: string; readonly className: string })[];
}

export interface Outline {
  readonly className: string;
  /** The index of its layer. */
  readonly layer: number;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

const RULER: Ruler = {
  widthPx: (text) => textWidthPx(text, FONT_PX),
  fit: (text, maxPx) => fitText(text, maxPx, FONT_PX),
};
const nodesOf = new WeakMap<Timeline, Trace['header']['nodes']>();

export function recorded(name: string): Trace {
  return open(fixture(`recorded/${name}.gz`)).trace;
}

export function traceOfSpans(sketches: readonly SpanSketch[], pauses: readonly Pause[] = []): Trace {
  const processes = new Map<string, Process>();
  const spans = sketches.map(({ on, ms: [start, end], parent, ...rest }, id): Span => {
    if (!processes.has(on)) processes.set(on, { service: on, attributes: {} });
    return {
      trace: 't',
      id: String(id),
      parent: parent === undefined ? undefined : String(parent),
      kind: 'internal',
      name: `span${id}`,
      start: start === undefined ? undefined : start * 1e6,
      end: end === undefined ? undefined : end * 1e6,
      process: processes.get(on)!,
      attributes: {},
      links: [],
      notes: [],
      failed: false,
      ...rest,
    };
  });
  const builder = createTraceBuilder({ title: 'spans', source: 'otlp' });
  finish(mapSpans(spans, builder, { pauses, explain: { others: [] } }));
  return builder.trace;
}

export function timelineOf(trace: Trace, everything = false): Timeline {
  const timeline = finish(buildTimeline(trace, trace.header.nodes.length, explainedOf(trace)!.explanation, everything));
  nodesOf.set(timeline, trace.header.nodes);
  return timeline;
}

/** Returns the number of rows of each lane. */
export function rowCounts(trace: Trace, everything = false): { readonly [lane: string]: number } {
  const { firstRow } = timelineOf(trace, everything).rows;
  return Object.fromEntries(trace.header.nodes.map(({ id }, lane) => [id, firstRow[lane + 1]! - firstRow[lane]!]));
}

/** Draws the first screen, or the window at `left` after zooming. */
export function draw(timeline: Timeline, options: Partial<TimelineWindow> & { readonly zoom?: number } = {}): Drawn {
  const { widthPx = 860, heightPx = 660, zoom = 1 } = options;
  const shapes: string[] = [];
  const outlines: Outline[] = [];
  const texts: Drawn['texts'][number][] = [];
  const layerAt = (layer: number): Layer => ({
    begin() {},
    end() {},
    glyph() {},
    path(_, className, d, x = 0, y = 0) {
      if (/NaN|Infinity/.test(`${d} ${x} ${y}`)) throw new Error(`Invalid path of ${className}: ${d}`);
      shapes.push(className);
      const size = /^M0 0(?:L(\S+) (\S+)$|(?=[hv])(?:h([\d.]+))?(?:v([\d.]+))?)/.exec(d);
      if (size === null) return;
      const [dx, dy] = [Number(size[1] ?? size[3] ?? 0), Number(size[2] ?? size[4] ?? 0)];
      outlines.push({ className, layer, x1: x, y1: y, x2: x + dx, y2: y + dy });
    },
    text(_key, className, text, x, y, anchor = 'start') {
      const width = textWidthPx(text, FONT_PX);
      const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
      texts.push({ text, className, left, right: left + width, top: y - 10, bottom: y + 2 });
    },
  });
  const layers = Object.fromEntries(TIMELINE_LAYERS.map((name, k) => [name, layerAt(k)])) as TimelineLayers;
  const namesPx = namesWidthPx(timeline, RULER, widthPx);
  const drawn = drawTimeline(layers, {
    timeline,
    scale: timeScaleOf(timeline, opensCompressed(timeline, widthPx - namesPx), widthPx, zoom, namesPx),
    lanes: layOutLanes(timeline, undefined, heightPx, zoom),
    left: 0,
    top: 0,
    widthPx,
    heightPx,
    ruler: RULER,
    laneNames: laneNamesOf(nodesOf.get(timeline)!, RULER, widthPx),
    notes: new Map(),
    ...options,
  });
  return { ...drawn, shapes, outlines, texts };
}

/** Returns each line of the picture from top to bottom, with ` · ` between its texts. */
export function wordsOf({ texts }: Drawn): string[] {
  const lines = new Map<number, string[]>();
  for (const { text, top } of texts.toSorted((a, b) => a.top - b.top || a.left - b.left))
    lines.set(top, [...(lines.get(top) ?? []), text]);
  return Array.from(lines.values(), (parts) => parts.join(' · '));
}

export function countOf({ shapes }: Drawn, className: string): number {
  return shapes.filter((each) => each === className).length;
}

function finish<T>(job: Generator<unknown, T>): T {
  for (;;) {
    const next = job.next();
    if (next.done === true) return next.value;
  }
}
