/** Draws what changes with each step: the dimmed future, the highlight, the current time and the causal links. */
import { drawCausalLinks, veilFutureMarks } from '../../src/diagram/draw/focus';
import { drawCurrentTime } from '../../src/diagram/draw/current-time';
import { drawHighlight } from '../../src/diagram/draw/highlight';
import { futureFrom } from '../../src/diagram/draw/veil-edge';
import { drawCallout } from '../../src/diagram/draw/callout';
import { drawMarked } from '../../src/diagram/draw/marked';
import { drawUnmuted } from '../../src/diagram/draw/messages';
import { drawCurrentOrigin } from '../../src/diagram/draw/origins';
import { drawSkew } from '../../src/diagram/draw/skew';
import type { Frame, OverlayFrame } from '../../src/diagram/frame/frame';
import { PART, eventOfKey, partOfKey } from '../../src/diagram/frame/keys';
import { yOf } from '../../src/diagram/layout/axis';
import { drawDimmedFlights } from '../../src/diagram/past/dimmed-flights';
import type { Placed } from '../../src/diagram/layout/strips';
import { interpolate } from '../../src/diagram/past/instant';
import type { Instant } from '../../src/diagram/past/instant';
import { lastVisibleEvent } from '../../src/diagram/past/present';
import { isFutureHidden } from '../../src/diagram/scene/viewpoint';
import { isHidden } from '../../src/diagram/structure/rows';
import type { Ruler } from '../../src/diagram/frame/ruler';
import type { PinnedNote } from '../../src/rpc/messages';
import { currentHighlight } from '../store/steps/stops';
import { emit } from '../ui/emit';
import type { StepHighlight } from '../../src/trace/highlight';
import { KIND } from '../../src/trace/trace';
import { eventsAtCursor } from '../store/steps/source-cursor';
import { isFirstStep } from '../store/steps/step-position';
import type { Skew } from '../store/causality/skew';
import type { Run, Store } from '../store/store';
import type { Camera } from './viewport/camera';
import type { DiagramState } from './diagram-state';
import type { Edges } from './overlays/edges';
import { calloutOfStep } from './overlays/step-callout';
import type { DiagramSurface } from './surface/picture';
import type { ViewAxis } from './viewport/scale';

export interface StepDrawingOptions {
  readonly surface: DiagramSurface;
  readonly store: Store;
  readonly skew: Skew;
  readonly camera: Camera;
  readonly edges: Pick<Edges, 'endStripPx'>;
  readonly ruler: Ruler;
  readonly state: DiagramState;
}

export interface StepInMotion {
  readonly instant: Instant;
  /** The picture of the instant, if the future is hidden. */
  readonly past: Frame | undefined;
}

/** Returns a function that draws the current step. Its `base` is the origin of the SVG coordinates on the time axis. */
export function createStepDrawing({
  surface,
  store,
  skew,
  camera,
  edges,
  ruler,
  state,
}: StepDrawingOptions): (run: Run, axis: ViewAxis, base: number, motion?: StepInMotion) => void {
  let reportedNote: PinnedNote | undefined;
  return drawStep;

  function drawStep(run: Run, axis: ViewAxis, base: number, motion?: StepInMotion): void {
    const instant = motion?.instant;
    const step = instant === undefined ? store.step : lastVisibleEvent(axis, instant.last);
    const { lanes, crowded, drawn } = state;
    const fades = dimsFuture(store, run, motion);
    const end = store.endOf(step);
    const futureY = instant === undefined ? futureFrom(axis, lanes, step) : movingFutureY(axis, instant);
    let note: PinnedNote | undefined;
    let highlighted: readonly number[] = [];
    surface.highlight.begin();
    surface.patches.begin();
    surface.focus.begin();
    surface.nowTime.begin();
    if (step < run.columns.length && !isHidden(axis.rows, step)) {
      // Clip to the drawn range instead of the viewport, so that scrolling within that range changes nothing.
      const { top, bottom } = drawn ?? { top: camera.along, bottom: camera.along + camera.alongPx };
      const context: OverlayFrame = {
        scene: run,
        axis,
        lanes,
        crowded,
        base,
        top,
        bottom,
        rightward: camera.rightward,
        labelBounds: drawn?.labelBounds ?? [],
      };
      const y = (instant?.nowY ?? yOf(axis, step)) - camera.along;
      const highlight = currentHighlight(store, run);
      highlighted = drawSubject(context, highlight, motion);
      if (instant === undefined) drawCausalLinks(surface.focus, context, step);
      drawMarked(surface.focus, context, store.marked);
      if (drawn !== undefined && !crowded) note = drawNote(run, drawn);
      // A node's perspective does not include the clocks of other nodes.
      if (run.seenBy === undefined && instant === undefined)
        drawSkew(surface.focus, context, step, ruler, skew.current(), camera.alongPx - y - edges.endStripPx);
      // An ending is about the whole run, so it has no current time. A comparison needs the time of each side.
      const hasTime = highlight.isCause !== true || instant !== undefined || run.info.isPaired === true;
      surface.veil(fades ? futureY - camera.along : Infinity, hasTime ? y : undefined);
      if (fades && axis.spacing !== 'even' && drawn !== undefined && !crowded)
        veilFutureMarks(surface.patches, drawn, end);
      if (hasTime) drawCurrentTime(surface.nowTime, { ...context, ruler }, step, 0, [-y, camera.alongPx - y]);
      drawCurrentOrigin(surface.nowTime, run, step, camera.rightward);
    }
    surface.drawFlights((layers) => fades && drawn !== undefined && drawDimmedFlights(layers, drawn, end, instant));
    const nowAlong = futureY - base;
    surface.markAhead(
      (labelKey, along) => fades && drawn !== undefined && isAhead(drawn, labelKey, along, end, nowAlong),
    );
    surface.highlight.end();
    surface.element.dataset['highlighted'] = highlighted.join(' ');
    surface.patches.end();
    surface.focus.end();
    surface.nowTime.end();
    if (note !== reportedNote) emit(surface.element, 'note-drawn', { note });
    reportedNote = note;
  }

  /** Draws the highlight, restores the colour of its gray arrows, and returns the marked events. */
  function drawSubject(context: OverlayFrame, highlight: StepHighlight, motion?: StepInMotion): readonly number[] {
    const { drawn } = state;
    const {
      lastShown,
      strokes = [],
      ticks = new Set<string>(),
      laneTexts = new Set<Placed>(),
    } = motion?.past ?? drawn ?? {};
    const frame = { ...context, lastShown: motion?.instant.last ?? lastShown, strokes, ticks, laneTexts };
    const marked = drawHighlight(surface.highlight, frame, highlight);
    const named = marked.filter((event) => highlight.events.includes(event));
    if (drawn !== undefined && motion?.past === undefined) drawUnmuted(surface.focus, drawn, named);
    return marked;
  }

  /** The edge of the veil uncovers each arrow from its sender. */
  function movingFutureY(axis: ViewAxis, { from, to, endY, progress }: Instant): number {
    const edgeAt = (last: number): number =>
      Math.min(endY, futureFrom(axis, state.lanes, lastVisibleEvent(axis, last)));
    return interpolate(edgeAt(from), edgeAt(to), progress);
  }

  /** Returns the note if it is drawn in full. */
  function drawNote(run: Run, frame: Frame): PinnedNote | undefined {
    const y = yOf(frame.axis, store.step) - camera.along;
    if (y < 0 || y > camera.alongPx) return undefined;
    const callout = calloutOfStep(store, run);
    if (callout === undefined) return undefined;
    const top = camera.along - frame.base;
    const bottom = top + camera.alongPx - edges.endStripPx;
    const isWhole = drawCallout(surface.focus, frame, callout, { left: frame.left, right: frame.right, top, bottom });
    return isWhole ? callout.wholeNote : undefined;
  }
}

/**
 * Nothing is dimmed at the first step, so that the whole run is readable before the user starts stepping. Neither is
 * anything dimmed while the cursor in the text highlights its events, which can be later ones.
 */
function dimsFuture(store: Store, run: Run, motion: StepInMotion | undefined): boolean {
  if (eventsAtCursor(store) !== undefined) return false;
  return !isFirstStep(store) && !isFutureHidden(run.seenBy) && motion?.past === undefined;
}

/** Line height of labels. */
const LINE_PX = 13;

/** The parts whose labels may lie far below their event: a repeated state, an expiry or a linearization point. */
const LASTING_PARTS: ReadonlySet<number> = new Set([PART.track, PART.pin, PART.effect, PART.partitionLabel]);

/**
 * Returns true if a label lies after the current step. Its event decides, so that all of its lines fade together. The
 * label of a message belongs to the send.
 */
function isAhead({ scene, rightward }: Frame, key: number, along: number, step: number, now: number): boolean {
  if (key < 0) return along > now;
  const { kind, partner } = scene.columns;
  const [event, part] = [eventOfKey(key), partOfKey(key)];
  if (part === PART.type && kind[event] !== KIND.send && partner[event]! >= 0) return partner[event]! > step;
  return event > step || (!rightward && LASTING_PARTS.has(part) && along > now + LINE_PX);
}
