/**
 * Pointer handling for editing a scenario by dragging on either diagram.
 *
 * Dragging a delivery or the invocation of a client operation moves it in time. With Alt held, or after the command
 * for it, a drag along one lane adds a pause and a drag across lanes adds a partition. Releasing the pointer makes the
 * same edit as the equivalent command; Escape cancels. Clicking, selecting and scrolling are unaffected, because a
 * plain drag starts only on a mark and only after a few pixels.
 */
import type { Drag, DragLimit } from '../../../src/rpc/drag';
import type { Run, Store } from '../../store/store';
import { createDragOverlay } from './drag-overlay';
import type { DragPreview, DragState, Point } from './drag-overlay';
import { DRAG_THRESHOLD_PX } from './drag-click';
import { pointIn } from '../css-zoom';
import type { ViewScope } from '../view-scope';

/** The geometry of one diagram. Points are relative to its element. */
export interface DragSurface {
  isDrawn(run: Run): boolean;
  /** Returns the event that a drag would move. Among several, it prefers the `selected` one. */
  eventAt(run: Run, point: Point, selected?: number): number | undefined;
  /** Whether a pause or a partition can start at a point. */
  startsSpan(point: Point): boolean;
  preview(drag: DragState): DragPreview | undefined;
}

export interface DragTargets {
  readonly surface: DragSurface;
  readonly store: Store;
  limit(run: number, event: number): Promise<DragLimit>;
  commit(run: number, drag: Drag): void;
}

export interface DragController {
  /** Makes the next drag a pause or a partition, as if Alt were held. */
  arm(): void;
}

interface ActiveDrag extends DragState {
  readonly pointerId: number;
  /** True once the pointer has moved past the threshold. */
  started: boolean;
  released: boolean;
  edit: Drag | undefined;
}

export function listenToDrags(scope: ViewScope, view: HTMLElement, targets: DragTargets): DragController {
  const { store, surface } = targets;
  const overlay = createDragOverlay(view);
  let armed = false;
  let active: ActiveDrag | undefined;
  let isClickSuppressed = false;

  view.addEventListener('pointerdown', onPointerDown);
  view.addEventListener('pointermove', onPointerMove);
  view.addEventListener('pointerup', onPointerUp);
  view.addEventListener('pointercancel', stop);
  view.addEventListener('click', onClick, { capture: true });
  scope.onInput(document, 'keydown', onKeyDown, { capture: true });
  store.on('run', stop);

  return { arm };

  function onPointerDown(event: PointerEvent): void {
    const { run } = store;
    if (event.button !== 0 || event.pointerType === 'touch' || event.shiftKey || event.ctrlKey || event.metaKey) return;
    if (run === undefined || !isEditable(run)) return;
    const point = pointIn(view, event);
    const isSpan = armed || event.altKey;
    const dragged = isSpan ? undefined : surface.eventAt(run, point, store.step);
    if (isSpan ? !surface.startsSpan(point) : dragged === undefined) return;
    active = {
      run,
      event: dragged,
      start: point,
      current: point,
      earliestUs: undefined,
      pointerId: event.pointerId,
      started: false,
      released: false,
      edit: undefined,
    };
  }

  function onPointerMove(event: PointerEvent): void {
    const drag = active;
    if (drag === undefined) return updateCursor(event);
    if (drag.released) return;
    if (event.pointerId !== drag.pointerId || event.buttons === 0) return stop();
    drag.current = pointIn(view, event);
    if (!drag.started) {
      if (Math.abs(drag.current.x - drag.start.x) + Math.abs(drag.current.y - drag.start.y) < DRAG_THRESHOLD_PX) return;
      start(drag);
    }
    updatePreview();
  }

  function onPointerUp(event: PointerEvent): void {
    if (active === undefined || event.pointerId !== active.pointerId) return;
    // If the host has not sent the limit yet, the drag finishes when the response arrives.
    active.released = true;
    if (!active.started || active.event === undefined || active.earliestUs !== undefined) finish(active);
    else suppressClick();
  }

  /** Intercepts the click that the browser fires at the end of a drag, before other listeners receive it. */
  function onClick(event: MouseEvent): void {
    if (!isClickSuppressed) return;
    isClickSuppressed = false;
    event.stopImmediatePropagation();
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || (!armed && active === undefined)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    const wasVisible = armed || active?.started === true;
    stop();
    disarm();
    if (wasVisible) store.announce('Nothing was changed');
  }

  function updateCursor(event: PointerEvent): void {
    const { run } = store;
    const canDrag = event.buttons === 0 && run !== undefined && isEditable(run);
    view.classList.toggle('on-draggable', canDrag && surface.eventAt(run, pointIn(view, event)) !== undefined);
  }

  function start(drag: ActiveDrag): void {
    drag.started = true;
    view.setPointerCapture(drag.pointerId);
    view.classList.add('dragging');
    overlay.show();
    if (drag.event === undefined) return;
    targets.limit(drag.run.number, drag.event).then(
      (limit) => {
        if (active !== drag) return;
        if ('earliestUs' in limit) {
          drag.earliestUs = limit.earliestUs;
          updatePreview();
          if (drag.released) finish(drag);
          return;
        }
        store.announce(`This can’t be dragged: ${limit.no}`);
        stop();
      },
      () => stop(),
    );
  }

  function updatePreview(): void {
    if (active === undefined || !surface.isDrawn(active.run)) return stop();
    const preview = surface.preview(active);
    if (preview === undefined) return;
    active.edit = preview.edit;
    overlay.draw(preview);
  }

  function finish({ run, started }: ActiveDrag): void {
    const edit = active?.edit;
    stop();
    if (!started) return;
    disarm();
    if (edit !== undefined && store.run === run) targets.commit(run.number, edit);
  }

  function stop(): void {
    if (active?.started === true) {
      if (view.hasPointerCapture(active.pointerId)) view.releasePointerCapture(active.pointerId);
      suppressClick();
    }
    active = undefined;
    overlay.hide();
    view.classList.remove('dragging');
  }

  function suppressClick(): void {
    isClickSuppressed = true;
    setTimeout(() => (isClickSuppressed = false), 0);
  }

  function arm(): void {
    const { run } = store;
    if (run === undefined || !isEditable(run)) return store.announce('Only the run of a scenario can be changed');
    armed = true;
    view.classList.add('armed');
    store.announce(
      'Drag from one lifeline to another for a partition, or along one lifeline for a pause. Press Escape to cancel',
    );
  }

  function disarm(): void {
    armed = false;
    view.classList.remove('armed');
  }
}

function isEditable({ info, seenBy }: Run): boolean {
  return info.kind === 'scenario' && info.comparison === undefined && info.isPaired !== true && seenBy === undefined;
}
