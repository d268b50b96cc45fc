/**
 * Reorders lanes by dragging their heads, or with Ctrl+Shift+arrow (Cmd on macOS) on a focused head. Left and right (up
 * and down when time runs rightward) move the focus between heads, and Enter expands or collapses a shared lane. Other
 * keys go to the diagram.
 */
import { firstWhere } from '../../../src/base/structures/binary-search';
import type { LaneActions } from '../../store/view/lane-actions';
import { emit } from '../../ui/emit';
import { shortcutKey } from '../../ui/keyboard/shortcut-key';
import { pointIn } from '../../ui/css-zoom';

export interface HeadInputOptions {
  /** Returns the lane geometry, for the drop marker and for hit testing. */
  readonly lanes: () => {
    /** Returns the position at which a lane starts. For `count`, it is the end of the last lane. */
    readonly edgePx: (index: number) => number;
    readonly count: number;
    readonly across: number;
    readonly rightward: boolean;
  };
  /** Returns the name of the node at a lane index. */
  readonly nameAt: (index: number) => string | undefined;
  /** Focuses the head of a node once it is drawn. */
  readonly focus: (name: string) => void;
  readonly actions: LaneActions;
}

const DRAG_THRESHOLD_PX = 5;

export function listenToHeads(strip: HTMLElement, { lanes, nameAt, focus, actions }: HeadInputOptions): void {
  const dropMarker = document.createElement('div');
  dropMarker.className = 'drop-mark';
  dropMarker.setAttribute('role', 'presentation');
  dropMarker.hidden = true;
  let drag:
    | {
        readonly head: HTMLElement;
        readonly name: string;
        readonly at: number;
        readonly pointer: number;
        moving: boolean;
      }
    | undefined;

  strip.addEventListener('pointerdown', (event) => {
    const head = headOf(event);
    const name = head?.dataset['node'];
    if (event.button !== 0 || head === undefined || name === undefined) return;
    drag = { head, name, at: acrossOf(event), pointer: event.pointerId, moving: false };
  });
  strip.addEventListener('pointermove', (event) => {
    if (drag === undefined || event.pointerId !== drag.pointer) return;
    if (event.buttons === 0) return endDrag();
    const delta = acrossOf(event) - drag.at;
    if (!drag.moving && Math.abs(delta) < DRAG_THRESHOLD_PX) return;
    if (!drag.moving) {
      drag.moving = true;
      strip.setPointerCapture(event.pointerId);
      drag.head.classList.add('dragged');
      strip.append(dropMarker);
    }
    drag.head.style.transform = `translate${lanes().rightward ? 'Y' : 'X'}(${delta}px)`;
    const to = dropTarget(event);
    dropMarker.hidden = to === undefined;
    if (to !== undefined) {
      const at = `${lanes().edgePx(to.edge)}px`;
      [dropMarker.style.left, dropMarker.style.top] = lanes().rightward ? ['', at] : [at, ''];
    }
  });
  strip.addEventListener('pointerup', (event) => {
    if (drag?.moving !== true) return endDrag();
    const { name } = drag;
    const to = dropTarget(event);
    endDrag();
    if (to !== undefined) actions.moveTo(name, to.index);
  });
  strip.addEventListener('click', (event) => {
    const name = headOf(event)?.dataset['node'];
    if (event.shiftKey && name !== undefined) emit(strip, 'compare-clock', { node: name });
    else if (name !== undefined && (event.target as Element).matches('.toggle')) toggle(name);
  });
  strip.addEventListener('pointercancel', endDrag);
  strip.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && drag?.moving === true) {
      endDrag();
      event.preventDefault();
      return;
    }
    const name = headOf(event)?.dataset['node'];
    if (name === undefined || event.altKey) return;
    if (event.key === 'Enter' && event.shiftKey) {
      emit(strip, 'compare-clock', { node: name });
      event.preventDefault();
      return;
    }
    const [back, forward] = lanes().rightward ? ['ArrowUp', 'ArrowDown'] : ['ArrowLeft', 'ArrowRight'];
    const delta = event.key === back ? -1 : event.key === forward ? 1 : 0;
    const moving = (event.ctrlKey || event.metaKey) && event.shiftKey;
    if (delta !== 0 && moving) {
      actions.move(delta, name);
      focus(name);
    } else if (delta !== 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      const next = nameAt(indexOf(name) + delta);
      if (next !== undefined) focus(next);
    } else if (event.key === 'Enter') {
      if (!toggle(name)) return;
    } else if (event.key === 'Delete' || shortcutKey(event) === 'h') {
      if (event.ctrlKey || event.metaKey) return;
      const index = indexOf(name);
      const next = nameAt(index + 1) ?? nameAt(index - 1);
      actions.hide(name);
      if (next !== undefined) focus(next);
    } else return;
    event.preventDefault();
  });

  function toggle(name: string): boolean {
    const owner = actions.toggleShared(name);
    if (owner !== undefined) focus(owner);
    return owner !== undefined;
  }

  function acrossOf(event: PointerEvent): number {
    const { x, y } = pointIn(strip.parentElement!, event);
    return lanes().rightward ? y : x;
  }

  function indexOf(name: string): number {
    for (let index = 0; index < lanes().count; index++) if (nameAt(index) === name) return index;
    return -1;
  }

  /** Returns the gap between lanes that is nearest to the pointer, and the index that the dragged lane gets there. */
  function dropTarget(event: PointerEvent): { readonly edge: number; readonly index: number } | undefined {
    if (drag === undefined) return undefined;
    const { edgePx, count, across } = lanes();
    const at = acrossOf(event) + across;
    const edge = firstWhere(0, count, (index) => (edgePx(index) + edgePx(index + 1)) / 2 > at);
    const from = indexOf(drag.name);
    if (edge === from || edge === from + 1) return undefined;
    return { edge, index: edge > from ? edge - 1 : edge };
  }

  function endDrag(): void {
    if (drag === undefined) return;
    drag.head.classList.remove('dragged');
    drag.head.style.transform = '';
    dropMarker.remove();
    drag = undefined;
  }
}

function headOf(event: Event): HTMLElement | undefined {
  return event.target instanceof Element ? (event.target.closest<HTMLElement>('.head') ?? undefined) : undefined;
}
