/**
 * Mouse input on a timeline. A click selects a span, a finding or an event, a double click zooms to it, hovering shows
 * a tooltip, and Ctrl+wheel zooms around the pointer. Also sets the target of the context menu.
 */
import { grouped } from '../../../src/base/wording/count';
import { formatTime } from '../../../src/base/wording/time';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import { describeSpan } from '../../../src/diagram/timeline/annotations';
import type { Target, TimelineFrame } from '../../../src/diagram/timeline/frame';
import { targetAt } from '../../../src/diagram/timeline/hit';
import { findingSelection } from '../../../src/trace/span-report/selection';
import { eventRef } from '../../store/run/event-labels';
import type { Run, Store } from '../../store/store';
import { emit } from '../../ui/emit';
import { momentContext } from '../../store/host/menu-context';
import { createTooltip } from '../pointer/tooltip';

export interface TimelinePointerTargets {
  readonly store: Store;
  frame(): TimelineFrame | undefined;
  zoomBy(factor: number, x: number, y: number): void;
  /** Runs an action that changes the selection or the step, without moving the viewport. */
  inPlace(action: () => void): void;
  zoomToSelection(): void;
}

export function listenToTimelinePointer(view: HTMLElement, targets: TimelinePointerTargets): void {
  const { store } = targets;
  const tooltip = createTooltip(view, store);

  view.addEventListener('click', (mouse) => {
    const target = targetOf(mouse);
    const explanation = store.run?.explanation;
    if (target === undefined || explanation === undefined) return;
    targets.inPlace(() => {
      if (mouse.shiftKey) store.mark(eventOf(store.run!, target));
      else if ('finding' in target) store.selectSpans(findingSelection(explanation, target.finding));
      else if ('span' in target) store.selectSpans({ spans: [target.span] });
      else store.goTo(target.event);
    });
    if ('note' in target) emit(view, 'show-note', { index: target.event });
  });
  view.addEventListener('dblclick', (mouse) => {
    if (targetOf(mouse) !== undefined) targets.zoomToSelection();
  });
  view.addEventListener('pointermove', (mouse) => {
    const target = mouse.pointerType === 'touch' || mouse.buttons !== 0 ? undefined : targetOf(mouse);
    view.classList.toggle('on-event', target !== undefined);
    if (target === undefined) tooltip.hide();
    else tooltip.show(describe(store.run!, targets.frame()!, target), mouse);
  });
  // VS Code opens its menu when the event bubbles up to the window, so the context must be set before that.
  view.addEventListener('contextmenu', (mouse) => {
    const { run } = store;
    if (run === undefined) return;
    const target = mouse.button === 2 || mouse.ctrlKey ? targetOf(mouse) : undefined;
    const event = target === undefined || eventOf(run, target) < 0 ? store.step : eventOf(run, target);
    const node = run.columns.nodes[run.columns.node[event]!]?.id ?? '';
    view.dataset['vscodeContext'] = momentContext(run, { event, node });
  });
  view.addEventListener(
    'wheel',
    (wheel) => {
      const delta = wheel.deltaY * (wheel.deltaMode === WheelEvent.DOM_DELTA_LINE ? 16 : 1);
      if (wheel.ctrlKey || wheel.metaKey) {
        wheel.preventDefault();
        const { left, top } = view.getBoundingClientRect();
        const factor = Math.exp(-Math.max(-120, Math.min(120, delta)) * 0.004);
        targets.zoomBy(factor, wheel.clientX - left, wheel.clientY - top);
      } else if (view.scrollHeight <= view.clientHeight && Math.abs(wheel.deltaY) > Math.abs(wheel.deltaX)) {
        // All lanes are in view, so the wheel scrolls along the time axis.
        wheel.preventDefault();
        view.scrollBy({ left: delta });
      }
    },
    { passive: false },
  );

  function targetOf({ clientX, clientY }: MouseEvent): Target | undefined {
    const frame = targets.frame();
    if (frame === undefined || frame.timeline.explanation !== store.run?.explanation) return undefined;
    const { left, top } = view.getBoundingClientRect();
    return targetAt(frame, clientX - left, clientY - top);
  }
}

function eventOf({ explanation }: Run, target: Target): number {
  if ('event' in target) return target.event;
  const span = 'span' in target ? target.span : explanation!.findings[target.finding]!.spans[0]!;
  return explanation!.spans.firstEvent[span]!;
}

function describe(run: Run, { timeline: { explanation, annotations } }: TimelineFrame, target: Target): string {
  if ('event' in target) {
    const { event } = target;
    run.details.want(event, event + 1);
    return `${formatTime(run.columns.t[event]!)} · ${eventSentence(eventRef(run, event), run.details.get(event))}`;
  }
  if ('finding' in target) {
    const { spans, name, label = name } = explanation.findings[target.finding]!;
    return `${grouped(spans.length)} × ${label.slice(0, 300)}`;
  }
  const { span, count = 1 } = target;
  const text = describeSpan(explanation, span, annotations);
  return count === 1 ? text : `${text}\nand ${grouped(count - 1)} more. Double-click to zoom in.`;
}
