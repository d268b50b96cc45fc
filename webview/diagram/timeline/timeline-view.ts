/**
 * The interactive timeline of a span trace. It redraws the window on each change, which costs the same for any length
 * of the trace. `viewport.ts` has the zoom and the scroll position.
 */
import { nearestBar } from '../../../src/diagram/timeline/bars';
import { drawTimeline } from '../../../src/diagram/timeline/draw';
import { FONT_PX, TIMELINE_LAYERS } from '../../../src/diagram/timeline/frame';
import { mainRowOf } from '../../../src/diagram/timeline/highlight';
import { HEAD_PX, rowExtent } from '../../../src/diagram/timeline/lane-layout';
import { laneNamesOf } from '../../../src/diagram/timeline/row-names';
import type { TimelineFrame, TimelineLayers } from '../../../src/diagram/timeline/frame';
import type { TimeRange } from '../../../src/diagram/timeline/idle-time';
import { firstWhere } from '../../../src/base/structures/binary-search';
import { MIN_BAR_PX } from '../../../src/diagram/timeline/time-scale';
import type { Timeline } from '../../../src/diagram/timeline/timeline';
import type { SpanSelection } from '../../../src/trace/span-report/selection';
import type { Find } from '../../store/find/find';
import type { LaneActions } from '../../store/view/lane-actions';
import type { Store } from '../../store/store';
import { createRuler } from '../../ui/text/measure';
import { createCamera } from '../viewport/camera';
import type { Diagram } from '../diagram';
import { createViewElement, div } from '../elements';
import { createLayer } from '../surface/pool';
import { ZOOM_STEP } from '../viewport/zoom';
import { renderFooter } from './footer';
import { createTimelineHeads } from './heads';
import { createOverlays } from './overlays';
import { listenToTimelinePointer } from './pointer';
import { createTimelineViewport } from './viewport';
import type { TimelineLayout } from './viewport';
import type { ViewScope } from '../../ui/view-scope';

export type TimelineView = Pick<Diagram, 'element' | 'render' | 'zoom' | 'page' | 'onScreen'>;

export interface TimelineViewOptions {
  readonly scope: ViewScope;
  readonly store: Store;
  readonly find: Find;
  readonly laneActions: LaneActions;
  timeline(): Timeline | undefined;
}

const SVG = 'http://www.w3.org/2000/svg';

export function createTimelineView({
  scope,
  store,
  find,
  laneActions,
  timeline: source,
}: TimelineViewOptions): TimelineView {
  const element = div('diagram rightward timeline');
  const view = createViewElement('Timeline of the spans');
  const [canvas, picture, footer] = [div('canvas'), div('picture'), div('timeline-footer')];
  const svg = document.createElementNS(SVG, 'svg');
  const layers = Object.fromEntries(
    TIMELINE_LAYERS.map((name) => [name, createLayer(svg.appendChild(document.createElementNS(SVG, 'g')))]),
  ) as unknown as TimelineLayers;
  const camera = createCamera(view, canvas, onScroll, render);
  camera.setRightward(true);
  const ruler = createRuler();
  const viewport = createTimelineViewport(store, camera, ruler);
  const heads = createTimelineHeads(laneActions, camera, view, ({ top }) => {
    viewport.revealRows(top, top + HEAD_PX);
    render();
  });
  picture.setAttribute('aria-hidden', 'true');
  picture.append(svg);
  canvas.append(picture);
  view.append(canvas);
  element.append(heads.element, view, div('focus-ring'), footer);
  const overlaysOf = createOverlays(store, find);
  let frame: TimelineFrame | undefined;
  let isCrowded = false;
  let font = '';
  let laneNames: readonly string[] = [];
  /** The step and the selection that the viewport has followed. */
  let followed: { readonly step: number; readonly selection: SpanSelection | undefined } | undefined;
  store.on('run', () => (followed = undefined));
  const onFontsLoaded = (): void => {
    font = '';
    frame = undefined;
    render();
  };
  document.fonts.addEventListener('loadingdone', onFontsLoaded, { signal: scope.signal });
  listenToTimelinePointer(view, {
    store,
    frame: () => frame,
    zoomBy,
    inPlace(action) {
      action();
      followed = { step: store.step, selection: store.spanSelection };
    },
    zoomToSelection() {
      if (frame !== undefined) viewport.revealTime(currentRange(frame.timeline), true);
      render();
    },
  });
  return { element, render, zoom, page, onScreen };

  function render(): void {
    const { run } = store;
    const timeline = source();
    if (run === undefined || timeline === undefined || camera.widthPx === 0 || !element.isConnected) return;
    if (font === '') ruler.reset((font = `${FONT_PX}px ${getComputedStyle(picture).fontFamily}`));
    if (timeline !== frame?.timeline || camera.widthPx !== frame.widthPx)
      laneNames = laneNamesOf(run.columns.nodes, ruler, camera.widthPx);
    // A new focus opens fitted, like a new run.
    if (timeline.explanation !== frame?.timeline.explanation) followed = undefined;
    follow(viewport.update(timeline));
    const layout = viewport.update(timeline);
    const { along: left, across: top, widthPx, heightPx } = camera;
    if (widthPx !== frame?.widthPx || heightPx !== frame.heightPx)
      for (const { style } of [picture, svg]) [style.width, style.height] = [`${widthPx}px`, `${heightPx}px`];
    ({ frame, crowded: isCrowded } = drawTimeline(layers, {
      ...layout,
      ...overlaysOf(run, timeline),
      left,
      top,
      widthPx,
      heightPx,
      ruler,
      laneNames,
    }));
    heads.draw(run, layout);
    renderFooter(footer, store, timeline, isCrowded);
    view.dataset['run'] = String(run.number);
  }

  function onScroll(): void {
    viewport.save();
    render();
  }

  /** Brings a new selection or step into view. The first drawing of a run keeps its zoom, and a restored position. */
  function follow({ timeline, scale }: TimelineLayout): void {
    const { step, spanSelection: selection } = store;
    const previous = followed;
    followed = { step, selection };
    if (previous === undefined || (previous.selection === selection && (selection || previous.step === step))) {
      const isOpening = previous === undefined && camera.across === 0;
      if (isOpening || losesCurrentRow(timeline)) revealCurrentRow(timeline);
      return;
    }
    // A step keeps the zoom, so that the bars do not move.
    const stepUs = store.recordingSteps?.us;
    const range = stepUs === undefined ? currentRange(timeline) : { start: stepUs, end: stepUs };
    const mayZoom = isCrowded && selection !== undefined && stepUs === undefined;
    const isLost = mayZoom && scale.xOf(range.end) - scale.xOf(range.start) < MIN_BAR_PX;
    viewport.revealTime(range, isLost);
    revealCurrentRow(timeline);
  }

  /** A banner or the side area must not push the current row out of the window, and neither must *All events*. */
  function losesCurrentRow(timeline: Timeline): boolean {
    if (frame === undefined || (frame.timeline === timeline && camera.heightPx >= frame.heightPx)) return false;
    return frame.rows.includes(currentRow(frame.timeline));
  }

  function revealCurrentRow(timeline: Timeline): void {
    const row = rowExtent(timeline, viewport.update(timeline).lanes, currentRow(timeline));
    if (row !== undefined) viewport.revealRows(row.top, row.bottom);
  }

  function currentRow(timeline: Timeline): number {
    const { bars, rows, explanation } = timeline;
    if (store.spanSelection !== undefined) return mainRowOf(timeline, store.spanSelection);
    const span = explanation.spanOfEvent[store.step] ?? -1;
    return span < 0 ? -1 : (rows.rowOf[nearestBar(bars, span)] ?? -1);
  }

  /** Returns the time that the selected spans cover, or else the time of the current event. */
  function currentRange({ columns, explanation: { spans } }: Timeline): TimeRange {
    const selected = store.spanSelection?.spans;
    if (selected === undefined) return { start: columns.t[store.step]!, end: columns.t[store.step]! };
    return {
      start: selected.reduce((us, span) => Math.min(us, spans.start[span]!), Infinity),
      end: selected.reduce((us, span) => Math.max(us, spans.end[span]!), -Infinity),
    };
  }

  function zoomBy(factor: number, x: number, y: number): void {
    viewport.zoomBy(factor, x, y);
    render();
  }

  /** Zooms around the selection or the current event if it is in view, and otherwise around the middle. */
  function zoom(direction: number): void {
    if (frame === undefined) return;
    if (direction === 0) {
      viewport.zoomBy(0, 0, 0);
      viewport.revealRows(0, 0);
      return render();
    }
    const { start, end } = currentRange(frame.timeline);
    const { namesPx } = frame.scale;
    const x = frame.scale.xOf((start + end) / 2) - camera.along;
    zoomBy(
      ZOOM_STEP ** Math.sign(direction),
      x >= namesPx && x <= camera.widthPx ? x : (namesPx + camera.widthPx) / 2,
      0,
    );
  }

  function page(direction: number): void {
    if (frame === undefined) return;
    const { scale, timeline, widthPx } = frame;
    const { step } = store;
    store.goNear(
      firstEventFrom(
        timeline,
        scale.timeAt(scale.xOf(timeline.columns.t[step]!) + direction * (widthPx - scale.namesPx) * 0.8),
      ),
    );
    if (store.step === step) store.move(direction > 0 ? 'forward' : 'back');
  }

  function onScreen(): ReturnType<Diagram['onScreen']> {
    if (frame === undefined) return { from: 0, to: 0 };
    return { from: firstEventFrom(frame.timeline, frame.fromUs), to: firstEventFrom(frame.timeline, frame.toUs) };
  }
}

function firstEventFrom({ columns: { length, t } }: Timeline, us: number): number {
  return firstWhere(0, length, (event) => t[event]! >= us);
}
