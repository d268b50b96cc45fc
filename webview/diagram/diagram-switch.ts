/** Shows either the event diagram or, for a span trace, its timeline or its tree. Only the one that is shown is in the document. */
import type { Timeline } from '../../src/diagram/timeline/timeline';
import { prefersTree } from '../../src/diagram/tree/default-view';
import { showsTimeline, showsTree } from '../store/view/time-axis';
import { createDiagram } from './diagram';
import type { Diagram, DiagramOptions } from './diagram';
import { createTimelineSource } from './timeline/source';
import { createTimelineView } from './timeline/timeline-view';
import type { TimelineView } from './timeline/timeline-view';
import { createTreeView } from './tree/tree-view';

export function createDiagramSwitch(options: DiagramOptions, requestRender: () => void): Diagram {
  const { scope, store, find, laneActions } = options;
  const events = createDiagram(options);
  const source = createTimelineSource(store, requestRender);
  let timeline: TimelineView | undefined;
  let tree: TimelineView | undefined;
  /** The timeline for which the default view was chosen. */
  let judged: Timeline | undefined;
  let shown: TimelineView = events;
  const element = document.createElement('div');
  element.className = 'diagram-slot';
  element.append(shown.element);

  return {
    ...events,
    element,
    render() {
      const next = currentView();
      if (next !== shown) {
        // A page keeps its active element while another editor has the focus.
        const hadFocus = document.hasFocus() && element.contains(document.activeElement);
        element.replaceChildren(next.element);
        if (hadFocus) next.element.querySelector<HTMLElement>('.view')!.focus({ preventScroll: true });
        shown = next;
      }
      shown.render();
    },
    zoom: (direction) => shown.zoom(direction),
    page: (direction) => shown.page(direction),
    onScreen: () => shown.onScreen(),
  };

  function currentView(): TimelineView {
    // A long trace shows its events until its timeline is built.
    const built = showsTimeline(store) ? source() : undefined;
    if (built !== undefined && built !== judged) chooseDefault(built);
    if (showsTree(store)) return (tree ??= createTreeView(scope, store, find));
    if (built === undefined) return events;
    return (timeline ??= createTimelineView({ scope, store, find, laneActions, timeline: source }));
  }

  /** The story of the whole trace decides. A trace that grows can change to the tree, but never back. */
  function chooseDefault(built: Timeline): void {
    const isSameTrace = judged?.explanation === built.explanation;
    judged = built;
    if (isSameTrace || built.explanation.focus !== undefined || !prefersTree(built)) return;
    store.setView({ tree: { ...store.view.tree, isDefault: true } });
  }
}
