/**
 * Positions the viewport. It follows the current step, and keeps the same content in view when the layout, the run or
 * the viewport size changes.
 */
import { endingEventOf } from '../../../src/diagram/content/result/ring-event';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import { pointOf } from '../../../src/diagram/frame/mark-positions';
import { eventsBetween, timeAt, yOf, yOfTime } from '../../../src/diagram/layout/axis';
import { laneX } from '../../../src/diagram/layout/lanes';
import { eventOfRow, isHidden, rowCount, rowsBefore } from '../../../src/diagram/structure/rows';
import { isTimed } from '../../store/run/event-labels';
import { isAtEnding } from '../../store/steps/lesson';
import type { Run, Store } from '../../store/store';
import type { ViewState } from '../../store/view/view-state';
import type { Camera } from './camera';
import { CAUSE_MARGIN_PX, firstCauseOf } from './cause';
import type { DiagramState } from '../diagram-state';
import { createCursorFollower } from './follow-cursor';
import type { IdleGaps } from './idle';
import type { LaneSizer } from './lane-widths';
import { MARGIN_PX, axisFor, axisStretch, rowPxFor } from './scale';
import type { ViewAxis } from './scale';
import { startShowing } from './start-showing';

export interface ViewportPosition {
  /** Updates the layout and the viewport position. Returns false while the layout is still being computed. */
  update(): boolean;
  /** Renders after a resize. Returns true if the viewport had to move to keep the current event in view. */
  keepInView(oldAlongPx: number, render: () => void): boolean;
  /** Returns the view state, with the row height adjusted to fit the story. */
  effectiveView(): ViewState;
  /** Scrolls to the result again after the rows have moved. Does nothing before the ending. */
  revealEnding(): void;
  /** Completes the scroll to an ending, whose label has a position only after a draw. Returns true if it scrolled. */
  revealResultLabel(): boolean;
  /** Scrolls a lane into view. */
  showLane(node: number): void;
  /** Saves the scroll position in the view state, so that it survives a reload. */
  saveScroll(): void;
  /** Sets the viewport position on the time axis that stays fixed during the next zoom. */
  zoomAround(at: number | undefined): void;
}

/** The current event is kept between these fractions of the viewport. */
const FOLLOW_START = 0.25;
const FOLLOW_END = 0.7;

/** The point that stays fixed on screen during a layout change: an event, or the time `us` if `event` is -1. */
interface Anchor {
  readonly event: number;
  readonly us: number;
  /** Viewport position on the time axis. */
  readonly at: number;
}

export interface PositionOptions {
  readonly element: HTMLElement;
  readonly store: Store;
  readonly camera: Camera;
  readonly laneSizer: LaneSizer;
  readonly idle: IdleGaps;
  readonly state: DiagramState;
}

export function createViewportPosition({
  element,
  store,
  camera,
  laneSizer,
  idle,
  state,
}: PositionOptions): ViewportPosition {
  let shownStep = -1;
  /** An ending shares its event with the last step. */
  let showsEnding = false;
  const followCursor = createCursorFollower(store, camera, showLane);
  /** True from the scroll to a result until the next draw. */
  let awaitsLabel = false;
  /** Scroll position to restore after a reload. */
  let pendingScroll =
    store.view.top > 0 || store.view.topOffsetPx !== 0
      ? { top: store.view.top, offsetPx: store.view.topOffsetPx, left: store.view.leftPx }
      : undefined;
  /** Viewport position on the time axis that stays fixed during the next zoom. */
  let zoomAt: number | undefined;

  return {
    update() {
      if (store.run !== state.run) changeRun();
      if (state.run === undefined || state.axis === undefined || !layout(state.run, state.axis)) return false;
      restore();
      if (shownStep !== store.step || showsEnding !== isAtEnding(store)) follow();
      followCursor(state.axis);
      return true;
    },
    keepInView,
    effectiveView,
    revealEnding() {
      if (showsEnding) follow();
    },
    revealResultLabel,
    showLane,
    saveScroll,
    zoomAround: (at) => void (zoomAt = at),
  };

  function keepInView(oldAlongPx: number, render: () => void): boolean {
    const y = state.axis === undefined || shownStep < 0 ? -1 : yOf(state.axis, shownStep) - camera.along;
    const wasInView = y >= 0 && y <= oldAlongPx;
    render();
    const { axis } = state;
    if (!wasInView || axis === undefined || camera.widthPx === 0) return false;
    const newY = yOf(axis, shownStep) - camera.along;
    const targetY = Math.max(camera.alongPx * FOLLOW_START, Math.min(newY, camera.alongPx * FOLLOW_END));
    if (newY >= 0 && newY <= camera.alongPx - MARGIN_PX) return false;
    camera.moveTo(yOf(axis, shownStep) - targetY);
    return true;
  }

  /** Switches to a new run of the same document, keeping the current event at its position on screen. */
  function changeRun(): void {
    const stepOffset =
      state.run !== undefined && state.axis !== undefined && shownStep >= 0 && shownStep < state.run.columns.length
        ? yOf(state.axis, shownStep) - camera.along
        : -1;
    state.run = store.run;
    state.drawn = undefined;
    state.dirty = true;
    // Keep the scale of the first run while the user edits the scenario.
    const { usPerPx } = store.view;
    const view = {
      ...effectiveView(),
      usPerPx: usPerPx > 0 ? usPerPx : (state.axis?.usPerPx ?? 0) * axisStretch(store.view),
    };
    // Fall back to uncompressed time while the scan for idle gaps is running.
    state.axis =
      state.run === undefined
        ? undefined
        : (axisFor(state.run, view, store.visible, idle) ??
          axisFor(state.run, { ...view, spacing: 'scale' }, store.visible, idle));
    state.visibilityVersion = store.visible.version;
    if (
      state.run === undefined ||
      state.axis === undefined ||
      stepOffset < 0 ||
      stepOffset > camera.alongPx ||
      state.run.columns.length === 0
    )
      return;
    laneSizer.fit(state.axis);
    camera.moveTo(yOf(state.axis, store.step) - stepOffset);
    shownStep = store.step;
    // An edit can move the result, although the view stays at the ending.
    if (store.source.is === 'focused') showsEnding = false;
  }

  function effectiveView(): ViewState {
    return { ...store.view, rowPx: rowPxFor(store.view, store.visible.moments, camera.fullAlongPx) };
  }

  /** Returns false, and keeps the old layout, while the new axis is not available yet. */
  function layout(run: Run, oldAxis: ViewAxis): boolean {
    const view = effectiveView();
    const { spacing, usPerPx, rowPx, timeDirection } = view;
    const effectiveSpacing = isTimed(run) ? spacing : 'even';
    const rightward = timeDirection === 'right';
    const stretch = axisStretch(store.view);
    const isSameScale =
      oldAxis.spacing === effectiveSpacing &&
      oldAxis.rowPx === rowPx * stretch &&
      (usPerPx / stretch === oldAxis.usPerPx || usPerPx <= 0);
    if (rightward === camera.rightward && isSameScale && state.visibilityVersion === store.visible.version) {
      oldAxis.gaps?.update(run.columns, oldAxis.rows);
      laneSizer.fit(oldAxis);
      return true;
    }
    // Keep the scale that was chosen before more of the trace arrived.
    const next = axisFor(
      run,
      { ...view, usPerPx: usPerPx > 0 || oldAxis.spacing !== effectiveSpacing ? usPerPx : oldAxis.usPerPx * stretch },
      store.visible,
      idle,
    );
    if (next === undefined) return false;
    const anchor = anchorIn(oldAxis);
    const anchorFraction = anchor.at / Math.max(1, camera.alongPx);
    const current = run.columns.length > 0 ? run.columns.node[store.step]! : -1;
    const oldLaneX = current >= 0 && isLaneInView(current) ? laneX(state.lanes, current) : undefined;
    const wasRightward = camera.rightward;
    if (rightward !== camera.rightward) {
      camera.setRightward(rightward);
      element.classList.toggle('rightward', rightward);
      state.drawn = undefined;
    }
    state.axis = next;
    state.visibilityVersion = store.visible.version;
    state.dirty = true;
    laneSizer.fit(state.axis);
    camera.moveTo(
      (anchor.event >= 0 ? yOf(state.axis, anchor.event) : yOfTime(state.axis, anchor.us)) -
        anchorFraction * camera.alongPx,
    );
    // If the lane of the current event was in view and has moved, scroll to it.
    if (oldLaneX !== undefined && (wasRightward !== camera.rightward || oldLaneX !== laneX(state.lanes, current)))
      showLane(current);
    return true;
  }

  function isLaneInView(node: number): boolean {
    const x = laneX(state.lanes, node) - camera.across;
    return x >= state.lanes.gutterPx && x <= camera.acrossPx;
  }

  /** Picks the anchor: the pointer when zooming with it, or else the current event if in view, or else the centre. */
  function anchorIn(axis: ViewAxis): Anchor {
    const at = zoomAt;
    zoomAt = undefined;
    if (at !== undefined) return { event: -1, us: timeAt(axis, camera.along + at), at };
    const y = store.step < axis.columns.length ? yOf(axis, store.step) - camera.along : -1;
    if (y >= 0 && y <= camera.alongPx && !isHidden(axis.rows, store.step)) return { event: store.step, us: 0, at: y };
    const middle = camera.alongPx / 2;
    return { event: -1, us: timeAt(axis, camera.along + middle), at: middle };
  }

  function restore(): void {
    if (pendingScroll === undefined || state.axis === undefined || state.run === undefined) return;
    if (state.run.columns.length === 0 || (pendingScroll.top >= state.run.columns.length && !state.run.complete))
      return;
    const { top, offsetPx, left } = pendingScroll;
    pendingScroll = undefined;
    camera.moveTo(yOf(state.axis, Math.min(top, state.run.columns.length - 1)) + offsetPx);
    camera.moveAcross(left);
    shownStep = store.step;
    showsEnding = isAtEnding(store);
  }

  function saveScroll(): void {
    if (state.axis === undefined || state.run === undefined || state.run.columns.length === 0) return;
    const count = rowCount(state.axis.rows, state.run.columns.length);
    if (count === 0) return;
    const { from } = eventsBetween(state.axis, camera.along, camera.along + camera.alongPx);
    const top = eventOfRow(state.axis.rows, Math.min(rowsBefore(state.axis.rows, from), count - 1));
    store.persistView({ top, topOffsetPx: camera.along - yOf(state.axis, top), leftPx: camera.across });
  }

  /** Scrolls as little as possible to keep the current event in the middle part of the viewport. */
  function follow(): void {
    const { axis, run, lanes, crowded } = state;
    if (axis === undefined || run === undefined || store.step >= run.columns.length) return;
    const first = shownStep < 0;
    shownStep = store.step;
    showsEnding = isAtEnding(store);
    const height = camera.alongPx;
    const point = pointOf({ axis, lanes, scene: run, crowded }, store.step);
    const from = camera.target;
    const y = point.y - from;
    let target = from;
    if (y < -height || y > height * 2) target = point.y - height * 0.4;
    else if (y < height * FOLLOW_START) target = point.y - height * FOLLOW_START;
    else if (y > height * FOLLOW_END) target = point.y - height * FOLLOW_END;
    // The result of an ending can be far above its last step.
    const result = showsEnding ? shownSentence(run) : undefined;
    const ring = result && endingEventOf({ scene: run, axis }, result.event);
    if (ring !== undefined)
      target = withCauseInView(withResultInView(target, yOf(axis, ring), height), yOf(axis, ring));
    target = Math.max(0, Math.min(target, camera.totalPx - height));
    if (Math.abs(target - camera.along) >= 1) {
      if (first || Math.abs(target - camera.along) > height * 1.5) {
        camera.moveTo(target);
        saveScroll();
      } else if (target !== from || from === camera.along) camera.glideTo(target);
    }
    showLane(run.columns.node[ring ?? store.step]!);
    awaitsLabel = ring !== undefined;
  }

  /** Adjusts a scroll position, if the cause and the result fit in the viewport together. */
  function withCauseInView(target: number, resultY: number): number {
    const top = (firstCauseOf(store, state)?.startY ?? resultY) - CAUSE_MARGIN_PX;
    return resultY + CAUSE_MARGIN_PX - top <= camera.alongPx ? Math.min(target, top) : target;
  }

  function revealResultLabel(): boolean {
    const { drawn } = state;
    const plate = awaitsLabel ? drawn?.obstacles.find(({ isResult }) => isResult) : undefined;
    awaitsLabel = false;
    if (drawn === undefined || plate === undefined) return false;
    const { along, across, target, alongPx, acrossPx, totalPx } = camera;
    const { gutterPx } = drawn.lanes;
    const start = startShowing(drawn.base + plate.top, drawn.base + plate.bottom, target, alongPx);
    const nextTarget = Math.max(0, Math.min(start, totalPx - alongPx));
    if (Math.abs(nextTarget - target) >= 1) {
      const isGliding = target !== along;
      if (isGliding) camera.glideTo(nextTarget);
      else camera.moveTo(nextTarget);
    }
    camera.moveAcross(startShowing(plate.left, plate.right, across + gutterPx, acrossPx - gutterPx) - gutterPx);
    const hasMoved = camera.along !== along || camera.across !== across;
    if (hasMoved) saveScroll();
    return hasMoved;
  }

  function showLane(node: number): void {
    const { lanes } = state;
    const inset = Math.min(lanes.lanePx / 2, 60);
    // Labels are to the right of their lane.
    const wantedPx = camera.rightward ? inset : lanes.lanePx - 8;
    const labelPx = Math.min(wantedPx, (camera.acrossPx - lanes.gutterPx) / 2);
    const x = laneX(lanes, node);
    if (x - inset < camera.across + lanes.gutterPx) camera.moveAcross(x - inset - lanes.gutterPx);
    else if (x + labelPx > camera.across + camera.acrossPx) camera.moveAcross(x + labelPx - camera.acrossPx);
  }
}

/** Adjusts a scroll position. The result goes to the lower part of the view, because its cause is above it. */
function withResultInView(target: number, resultY: number, height: number): number {
  const lowestY = height * FOLLOW_END;
  const y = resultY - target;
  return y < height * FOLLOW_START || y > lowestY ? resultY - lowestY : target;
}
