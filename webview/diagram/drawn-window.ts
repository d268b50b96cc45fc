/**
 * Manages the drawn range of the diagram. The range extends beyond the viewport, mostly in the scroll direction, and
 * scrolling within it only translates the SVG. The next range is computed in one frame and written to the DOM over the
 * following frames, before it is needed, so that no single frame does all the work.
 */
import { hasReachedResult } from '../../src/diagram/content/result/sentence';
import type { RemovedSpot } from '../../src/diagram/draw/ghost';
import { drawWindow, redrawCones } from '../../src/diagram/draw/window';
import type { DrawWindowOptions } from '../../src/diagram/draw/window';
import { drawPast } from '../../src/diagram/past/draw-past';
import type { Past } from '../../src/diagram/past/draw-past';
import { recordWindow } from '../../src/diagram/past/recording';
import type { Recording } from '../../src/diagram/past/recording';
import type { Instant } from '../../src/diagram/past/instant';
import type { Frame } from '../../src/diagram/frame/frame';
import { withOutset } from '../../src/diagram/layout/lanes';
import { isFutureHidden } from '../../src/diagram/scene/viewpoint';
import { rowCount } from '../../src/diagram/structure/rows';
import type { SideLayout } from '../../src/diagram/pair-layout';
import { isShortStory } from '../../src/diagram/placement/short-story';
import { grouped } from '../../src/base/wording/count';
import { showsResult } from '../store/steps/stops';
import type { FrameQueue } from '../ui/frame-queue';
import type { Causal } from '../store/causality/causal';
import type { Find } from '../store/find/find';
import type { Run, Store } from '../store/store';
import type { StepInMotion } from './draw-step';
import type { Elements } from './elements';
import { createStepMotion } from './step-motion';
import type { DiagramSurface } from './surface/picture';
import { createStoryFit } from './viewport/story-fit';
import type { FittedStory } from './viewport/story-fit';
import { drawRangeOf, wholeRangeOf } from './viewport/reach';
import type { ViewAxis } from './viewport/scale';
import { createOverscan } from './viewport/overscan';
import { createContentReader } from './window-content';
import type { ContentSources } from './window-content';

export interface DrawnWindow {
  /** Updates the drawing for the current viewport. */
  draw(): void;
  fittedStory(): FittedStory | undefined;
  /** Redraws a short story as a side of a pair. The row positions last until its next layout. */
  setSideLayout(layout: SideLayout): void;
  /** Marks of the events in this range that the last edit removed. */
  readonly removedSpots: readonly RemovedSpot[];
}

/** Parts that are drawn after the main content. */
interface Overlays {
  /** Draws the current step. `base` is the origin of the SVG coordinates on the time axis. */
  step(run: Run, axis: ViewAxis, base: number, motion?: StepInMotion): void;
  heads(): void;
  edges(): void;
  minimap(): void;
}

/** While the future is hidden, a step only draws another part of the same layout. */
interface HiddenFuture {
  readonly recording: Recording;
  readonly bottom: number;
  /** The last event that is drawn. */
  last: number;
}

/** Maximum magnitude of coordinates, because SVG uses single-precision floats. */
const REBASE_PX = 100_000;
const LABEL_FONT_PX = 11;
/** Maximum number of deferred elements written to the DOM per frame. */
const ELEMENTS_PER_FRAME = 40;

export interface DrawnWindowOptions extends ContentSources {
  readonly elements: Elements;
  readonly causal: Causal;
  readonly find: Find;
  readonly frames: Pick<FrameQueue, 'defer' | 'markBusy'>;
  readonly overlays: Overlays;
  /** Called for changes that do not otherwise trigger a render: clocks and fonts. */
  render(): void;
  onStoryLayout(): void;
}

export function createDrawnWindow({
  elements,
  store,
  clocks,
  causal,
  find,
  camera,
  laneSizer,
  ruler,
  frames,
  state,
  overlays,
  render,
  onStoryLayout,
}: DrawnWindowOptions): DrawnWindow {
  const { view, surface, hint, fontProbe } = elements;
  const storyFit = createStoryFit(store, camera, laneSizer, state);
  const contentOf = createContentReader({ store, clocks, camera, laneSizer, ruler, state });
  const overscan = createOverscan(camera);
  const motion = createStepMotion(view, { store, camera, state }, drawMotionFrame);
  let base = 0;
  let removedSpots: readonly RemovedSpot[] = [];
  /** Cache key of the last drawn range: all its inputs except the trace and the position across the lanes. */
  let drawnKey = '';
  let drawnRange: readonly [fromPx: number, alongPx: number] = [0, 0];
  let drawnAcross = 0;
  /** The cones, perspective and causes that dimmed the last drawn range. */
  let drawnCausal: Pick<Causal, 'cones' | 'knowledge' | 'why'> = {
    cones: undefined,
    knowledge: undefined,
    why: undefined,
  };
  /** True if the overscan was truncated because it had too many events. */
  let truncated = false;
  /** True if the drawing is valid but incomplete. */
  let stale = false;
  /** The part of the drawn range that is known to be in the DOM. */
  let committed = { top: 0, bottom: 0 };
  let flushed = true;
  /** True if the cones have changed since they were drawn. */
  let conesStale = false;
  let past: HiddenFuture | undefined;
  let drawnOptions: DrawWindowOptions | undefined;
  /** Set while the layers show a frame of a motion. `state.drawn` describes the still picture even then. */
  let moving: HiddenFuture | undefined;
  let findVersion = -1;
  let findFilter = false;

  for (const topic of ['run', 'annotations', 'visible'] as const) store.on(topic, () => (state.dirty = true));
  for (const topic of ['grew', 'details'] as const) store.on(topic, () => (stale = true));
  let drawnPins = store.view.pins;
  store.on('view', () => {
    if (drawnPins !== store.view.pins) {
      state.dirty = true;
      storyFit.invalidate();
    }
    drawnPins = store.view.pins;
  });
  causal.onChange(() => {
    // The cone sizes change at every step, even when the cones are not drawn.
    const { cones, knowledge, why } = causal;
    if (cones === drawnCausal.cones && knowledge === drawnCausal.knowledge && why === drawnCausal.why) return;
    const staysHidden = past !== undefined && isFutureHidden(store.run?.seenBy);
    if (knowledge !== drawnCausal.knowledge && !staysHidden) state.dirty = true;
    const hasToggledWhy = (why === undefined) !== (drawnCausal.why === undefined);
    if (hasToggledWhy || isDimming(causal) !== isDimming(drawnCausal)) state.dirty = true;
    drawnCausal = { cones, knowledge, why };
    conesStale = true;
  });
  find.onChange(() => {
    if (find.version === findVersion && find.filter === findFilter) return;
    findVersion = find.version;
    findFilter = find.filter;
    state.dirty = true;
  });
  clocks.onChange(redraw);
  new ResizeObserver(() => {
    // The font can arrive late, and can change with the theme.
    ruler.reset(`${LABEL_FONT_PX}px ${getComputedStyle(fontProbe).fontFamily}`);
    redraw();
  }).observe(fontProbe);

  return {
    draw,
    fittedStory: () => storyFit.story,
    setSideLayout({ ys, muting, outset }) {
      state.lanes = withOutset(state.lanes, outset);
      state.run!.muting = muting;
      storyFit.setRowYs(ys);
      state.dirty = true;
      draw();
    },
    get removedSpots() {
      return removedSpots;
    },
  };

  function redraw(): void {
    storyFit.invalidate();
    state.dirty = true;
    render();
  }

  function draw(): void {
    const { run, drawn } = state;
    if (state.axis === undefined || run === undefined || camera.widthPx === 0) return;
    // A scroll or a resize can precede the first render of a new run, whose lanes the store already has.
    if (run !== store.run) return;
    motion.update();
    discardMotionFrame();
    const whole = isShortStory(state.axis, state.lanes);
    if (!whole) storyFit.clear();
    else if (storyFit.update(state.axis, contentOf(run))) {
      state.dirty = true;
      onStoryLayout();
    }
    const { axis, lanes } = state;
    const { along, alongPx, across, widthPx, heightPx, totalPx, rightward } = camera;
    const geometryKey = `${widthPx} ${heightPx} ${rightward} ${lanes.lanePx} ${lanes.gutterPx} ${axis.spacing} ${axis.usPerPx} ${axis.rowPx}`;
    const key = `${geometryKey} ${state.visibilityVersion} ${store.view.clocks} ${store.view.cones}`;
    const inside =
      drawn !== undefined &&
      (along >= drawn.top || drawn.top <= 0) &&
      (along + alongPx <= drawn.bottom || drawn.bottom >= totalPx);
    overscan.trackDirection();
    // A short story is drawn across all lanes.
    const isAside = !whole && across !== drawnAcross;
    const needsRedraw = state.dirty || !inside || isAside || key !== drawnKey || Math.abs(along - base) > REBASE_PX;
    if (needsRedraw) {
      drawRange(run, axis);
      drawnKey = key;
    } else {
      if (!flushed && (conesStale || along < committed.top || along + alongPx > committed.bottom)) flush(Infinity);
      updateForStep(drawn!);
      if (whole && state.drawn!.left !== across + lanes.gutterPx) shiftAcross(state.drawn!);
    }
    conesStale = false;
    drawStep(run, axis);
    surface.shift(along);
    if (!flushed || stale || needsOverscan()) frames.defer(drawOverscan);
    else frames.defer(overlays.edges);
    overlays.heads();
    if (needsRedraw) frames.defer(overlays.minimap);
    else overlays.minimap();
    view.dataset['run'] = String(run.number);
  }

  function drawMotionFrame(): void {
    if (motion.instant() === undefined || state.dirty) draw();
    else drawStep(state.run!, state.axis!);
  }

  function drawStep(run: Run, axis: ViewAxis): void {
    const instant = motion.instant();
    let frame: Frame | undefined;
    if (instant !== undefined && motion.hidesFuture) {
      moving ??= past ?? hiddenFutureOf(drawnOptions!);
      frame = drawInstant(surface, moving, store, run, instant);
    }
    overlays.step(run, axis, base, instant && { instant, past: frame });
  }

  /** Invalidates the layers if they still show a frame of a motion that has ended. */
  function discardMotionFrame(): void {
    if (moving === undefined || (motion.instant() !== undefined && motion.hidesFuture)) return;
    moving = undefined;
    if (past === undefined) state.dirty = true;
    else past.last = -1;
  }

  /** Updates the parts of the drawn range that depend on the step, without a new layout. */
  function updateForStep(drawn: Frame): void {
    if (past === undefined) {
      if (conesStale) redrawCones(surface, drawn, state.crowded, causal);
    } else if (past.last !== store.endOf(store.step)) state.drawn = drawStill(surface, past, store);
  }

  /** Moves a short story across the lanes without a redraw. */
  function shiftAcross(drawn: Frame): void {
    const { across, acrossPx } = camera;
    surface.setRange(...drawnRange, across, base);
    state.drawn = { ...drawn, left: across + drawn.lanes.gutterPx, right: across + acrossPx };
  }

  function needsOverscan(): boolean {
    return state.drawn !== undefined && !truncated && overscan.isNearEnd(state.drawn);
  }

  /** Extends or refreshes the overscan, spread over several frames. */
  function drawOverscan(): void {
    const { run, axis } = state;
    if (run === undefined || axis === undefined || state.drawn === undefined || state.dirty) return;
    if (!flushed) flush(ELEMENTS_PER_FRAME);
    else if (stale && state.drawn.whole) return render();
    else if (stale || needsOverscan()) drawRange(run, axis, 'late');
    else return;
    surface.shift(camera.along);
    if (flushed) drawStep(run, axis);
    // Also draw data that arrived during the flush. The edge chips may lag slightly until then.
    frames.defer(flushed && !stale ? overlays.edges : drawOverscan);
  }

  function flush(maxElements: number): void {
    flushed = surface.flush(maxElements);
    if (flushed && state.drawn !== undefined) committed = state.drawn;
  }

  /** Draws the viewport immediately or, with `late`, queues the viewport and its overscan for later frames. */
  function drawRange(run: Run, axis: ViewAxis, late?: 'late'): void {
    if (late === undefined) frames.markBusy();
    const { along, alongPx } = camera;
    const [before, after] = late === undefined ? [0, 0] : overscan.margins();
    if (late === undefined && Math.abs(along - base) > REBASE_PX) base = Math.floor(along);
    const range = isShortStory(axis, state.lanes)
      ? wholeRangeOf(axis, alongPx)
      : drawRangeOf(axis, { along, alongPx }, before, after);
    const { top, bottom, crowded } = range;
    state.crowded = crowded;
    ({ truncated } = range);
    const options: DrawWindowOptions = {
      ...contentOf(run),
      axis,
      top,
      bottom,
      crowded,
      left: camera.across,
      widthPx: camera.acrossPx,
      base,
      causal,
      find,
      isUnfinished: isDimming(causal) || isFutureHidden(run.seenBy),
      keepsResult: causal.why !== undefined,
    };
    past = isFutureHidden(run.seenBy) ? hiddenFutureOf(options) : undefined;
    [drawnOptions, moving] = [options, undefined];
    const result =
      past === undefined ? drawWindow(surface, options, late) : { frame: drawStill(surface, past, store), removed: [] };
    [drawnRange, drawnAcross] = [[top, bottom - top], camera.across];
    surface.setRange(...drawnRange, drawnAcross, base);
    flushed = late === undefined;
    committed = flushed
      ? result.frame
      : { top: Math.max(top, committed.top), bottom: Math.min(bottom, committed.bottom) };
    state.dirty = stale = false;
    state.drawn = result.frame;
    state.lanes = (past?.recording ?? result).frame.lanes;
    removedSpots = result.removed;
    updateHint(hint, run, axis, range);
  }
}

function drawStill(surface: DiagramSurface, hidden: HiddenFuture, store: Store): Frame {
  hidden.last = store.endOf(store.step);
  return drawUntil(surface, hidden, { last: hidden.last, showsOutcome: showsResult(store, store.run!) });
}

function drawInstant(surface: DiagramSurface, hidden: HiddenFuture, store: Store, run: Run, instant: Instant): Frame {
  const showsOutcome = hasReachedResult(run, instant.last) && showsResult(store, run);
  return drawUntil(surface, hidden, { last: instant.last, showsOutcome, instant });
}

function hiddenFutureOf(options: DrawWindowOptions): HiddenFuture {
  return { recording: recordWindow(options), bottom: options.bottom, last: -1 };
}

function drawUntil(surface: DiagramSurface, { recording, bottom }: HiddenFuture, past: Omit<Past, 'bottom'>): Frame {
  const { layers, times, grid, ghosts, changes } = surface;
  const all = [...Object.values(layers), times, grid, ghosts, changes];
  for (const layer of all) layer.begin();
  const frame = drawPast(recording, { ...layers, times }, { ...past, bottom });
  for (const layer of all) layer.end();
  return frame;
}

/** Explains why the range has no individual events: they are too dense, or all are hidden. */
function updateHint(hint: HTMLElement, run: Run, axis: ViewAxis, range: { crowded: boolean; total: number }): void {
  const { crowded, total } = range;
  const allHidden = run.columns.length > 0 && rowCount(axis.rows, run.columns.length) === 0;
  hint.hidden = !crowded && !allHidden;
  if (crowded) hint.textContent = `${grouped(total)} events in this window. Zoom in to see each.`;
  else if (allHidden) hint.textContent = `All ${grouped(run.columns.length)} events are hidden.`;
}

/** The cones and the causes have their own emphasis, which replaces that of a finished story. */
function isDimming({ cones, why }: Pick<Causal, 'cones' | 'why'>): boolean {
  return cones !== undefined || why !== undefined;
}
