/** The title and description of the run. It collapses to one line once the diagram is scrolled. */
import { html, nothing, render } from 'lit';
import { eventOfRow } from '../../src/diagram/layout/rows';
import { shortString } from '../../src/diagram/labels/plain-text';
import { explanationTitle } from '../features/explain/title';
import type { Store } from '../store/store';
import type { Part } from '../ui/part';

export interface Heading extends Part {
  readonly element: HTMLElement;
  /** Height that the heading currently saves by being collapsed. */
  readonly sparePx: number;
}

export function createHeading(store: Store): Heading {
  const element = document.createElement('section');
  element.className = 'heading';
  element.setAttribute('aria-label', 'About this run');
  let expandedPx = 0;
  let currentPx = 0;
  new ResizeObserver(([entry]) => {
    currentPx = entry?.borderBoxSize[0]?.blockSize ?? 0;
    if (!element.classList.contains('folded')) expandedPx = currentPx;
  }).observe(element);
  return {
    element,
    get sparePx() {
      return element.classList.contains('folded') ? Math.max(0, expandedPx - currentPx) : 0;
    },
    render() {
      const { run, view } = store;
      const first = Math.max(0, eventOfRow(store.visible.rows, 0));
      element.classList.toggle('folded', view.tab === 'diagram' && view.top > first && run?.prediction === undefined);
      const { prediction } = run ?? {};
      const { title, about } = prediction
        ? { title: prediction.title, about: prediction.setup }
        : (run?.info ?? { title: 'Faultline' });
      // Hide the title in a perspective and while a prediction loads, because it can reveal the outcome.
      const hidden = run?.seenBy !== undefined && prediction === undefined;
      if (run?.explanation !== undefined && !hidden)
        return void render(explanationTitle(run.explanation, store), element);
      render(
        html`<h1 title=${hidden ? nothing : title}>${hidden ? (run?.info.modelTitle ?? 'What comes next?') : shortString(title || 'Untitled run', 300)}</h1>${about === undefined || hidden ? nothing : html`<p title=${about}>${shortString(about, 400)}</p>`}`,
        element,
      );
    },
  };
}
