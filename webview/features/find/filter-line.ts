/** The banner shown while a search filter hides events, so that a filtered trace is not mistaken for the whole. */
import { html, nothing, render } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import type { Find } from '../../store/find/find';
import type { Store } from '../../store/store';
import { icon } from '../../ui/icon';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';

export function createFilterLine(store: Store, find: Find, edit: () => void): Part & { readonly element: HTMLElement } {
  const element = document.createElement('section');
  element.setAttribute('aria-label', 'Filter');
  return {
    element,
    render() {
      const total = store.run?.columns.length ?? 0;
      const shown = find.filter && find.active && find.done && store.filtered && total > 0;
      setHidden(element, !shown);
      const hidden = total - find.hits.length;
      // A node's perspective shows no count, because it would include events that the node cannot know.
      const summary =
        store.run?.seenBy !== undefined
          ? 'Events are hidden'
          : find.hits.length === 0
            ? `All ${grouped(total)} events are hidden`
            : `${grouped(hidden)} of ${grouped(total)} events ${total === 1 ? 'is' : 'are'} hidden`;
      render(
        shown
          ? html`<div class="banner filtered">
              ${icon('filter')}<span class="text">${summary} by the filter <code>${truncatedLine(find.text.trim(), 80)}</code></span>
              ${find.open ? nothing : html`<vscode-button appearance="secondary" @click=${edit}>Edit Search</vscode-button>`}
              <vscode-button appearance="secondary" @click=${() => find.setFilter(false)}>Show All</vscode-button>
            </div>`
          : nothing,
        element,
      );
    },
  };
}
