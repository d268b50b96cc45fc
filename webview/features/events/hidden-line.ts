/**
 * The line above the event list that counts the hidden events, with a button to show them all. A node's perspective
 * shows no count, because the node cannot know how many events, or search matches, it is missing.
 */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { isFutureHidden } from '../../../src/diagram/scene/viewpoint';
import type { Rows } from '../../../src/diagram/structure/rows';
import { grouped } from '../../../src/base/wording/count';
import { truncatedLine } from '../../../src/base/wording/text';
import type { Store } from '../../store/store';

export function hiddenLine(store: Store, rows: Rows | undefined): TemplateResult | typeof nothing {
  const hidden = rows === undefined ? 0 : rows.length - rows.count;
  const { seenBy } = store.run ?? {};
  if (seenBy !== undefined) {
    const hasOtherFilters = store.filtered || store.view.hiddenLanes.length > 0;
    return html`<div class="hidden-line">
      <span>${
        isFutureHidden(seenBy)
          ? 'Showing only what has happened so far.'
          : html`Showing only events that <bdi>${truncatedLine(seenBy.name, 60)}</bdi> can know about.`
      }${hasOtherFilters ? ' Filters and hidden lifelines also apply.' : ''}</span>
      ${hasOtherFilters ? html`<vscode-button appearance="secondary" @click=${() => store.showAll()}>Show All</vscode-button>` : nothing}
    </div>`;
  }
  if (store.run === undefined || hidden === 0) return nothing;
  return html`<div class="hidden-line">
    <span>${hidden === 1 ? '1 event is hidden.' : `${grouped(hidden)} of ${grouped(store.run.columns.length)} events are hidden.`}</span>
    <vscode-button appearance="secondary" @click=${() => store.showAll()}>Show All</vscode-button>
  </div>`;
}
