/** Handles over the names of a timeline's lanes, with the keys, dragging and context menu of the event diagram's heads. */
import { html, render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { styleMap } from 'lit/directives/style-map.js';
import { AXIS_PX, HEAD_PX, boxesBetween } from '../../../src/diagram/timeline/lane-layout';
import type { LaneBox, LaneLayout } from '../../../src/diagram/timeline/lane-layout';
import type { LaneActions } from '../../store/view/lane-actions';
import type { Run } from '../../store/store';
import type { Camera } from '../viewport/camera';
import { listenToHeads } from '../heads/heads-moves';
import { displayName } from '../../../src/trace/names';
import type { TimelineLayout } from './viewport';
import { laneContext } from '../../store/host/menu-context';

export interface TimelineHeads {
  readonly element: HTMLElement;
  draw(run: Run, layout: TimelineLayout): void;
}

/** `reveal` scrolls a lane into view and draws. */
export function createTimelineHeads(
  actions: LaneActions,
  camera: Camera,
  view: HTMLElement,
  reveal: (box: LaneBox) => void,
): TimelineHeads {
  const element = Object.assign(document.createElement('div'), { className: 'heads' });
  const strip = Object.assign(document.createElement('div'), { className: 'strip', role: 'list', ariaLabel: 'Nodes' });
  const chip = Object.assign(document.createElement('button'), { className: 'hidden-lanes', hidden: true });
  chip.title = 'Show the hidden lifelines again';
  chip.addEventListener('click', () => actions.showAll());
  element.append(strip, chip);
  // The handles are outside the view, which would not scroll under them.
  strip.addEventListener('wheel', ({ deltaX, deltaY }) => view.scrollBy(deltaX, deltaY), { passive: true });
  let drawn: { readonly run: Run; readonly lanes: LaneLayout } | undefined;
  let tabStop = '';
  /** Set while the head of `tabStop` must get the focus after each drawing, because moving a head blurs it. */
  let keepsFocus = false;
  strip.addEventListener('focusin', (event) => (tabStop = (event.target as HTMLElement).dataset['node'] ?? tabStop));
  listenToHeads(strip, {
    lanes: () => ({
      edgePx: (index) => drawn?.lanes.boxes[index]?.top ?? drawn?.lanes.heightPx ?? 0,
      count: drawn?.lanes.boxes.length ?? 0,
      across: camera.across,
      rightward: true,
    }),
    nameAt: (index) => drawn?.run.columns.nodes[drawn.lanes.boxes[index]?.node ?? -1]?.id,
    focus(name) {
      const box = drawn?.lanes.boxOf(drawn.run.columns.nodeIndex(name));
      [tabStop, keepsFocus] = [name, true];
      if (box !== undefined) reveal(box);
    },
    actions,
  });

  return {
    element,
    draw(run, { lanes, scale }) {
      element.style.width = `${scale.namesPx}px`;
      drawn = { run, lanes };
      keepsFocus ||= document.hasFocus() && strip.contains(document.activeElement);
      const { nodes } = run.columns;
      const boxes = boxesBetween(lanes, camera.across + AXIS_PX, camera.across + camera.heightPx);
      const tabBox = boxes.find(({ node }) => nodes[node]!.id === tabStop) ?? boxes[0];
      const head = (box: LaneBox): unknown => {
        const { id, role } = nodes[box.node]!;
        // The name of a lane moves beside the axis when its head scrolls out of the window.
        const top = box.top + HEAD_PX / 2 >= camera.across + AXIS_PX ? box.top : camera.across + AXIS_PX - HEAD_PX - 2;
        return html`<div
          class="head long"
          role="listitem"
          tabindex=${box === tabBox ? 0 : -1}
          title=${role === 'inferred' ? `${id} recorded no spans. Its bars are the calls to it.` : id}
          data-node=${id}
          data-vscode-context=${laneContext(run, id)}
          style=${styleMap({ top: `${top}px`, height: `${HEAD_PX}px` })}
        ><span class="name">${displayName(nodes[box.node])}</span></div>`;
      };
      render(
        repeat(boxes, ({ node }) => node, head),
        strip,
      );
      strip.style.transform = `translateY(${-camera.across}px)`;
      if (keepsFocus) strip.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true });
      keepsFocus = false;
      const { hidden } = lanes;
      chip.hidden = hidden === 0;
      chip.textContent = `+${hidden} hidden`;
    },
  };
}
