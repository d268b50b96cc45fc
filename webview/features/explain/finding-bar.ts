/**
 * Shows the leading finding while the list of findings is not on screen. A side area that is always open has it above
 * its tab, so that a click on a span does not move the picture. Otherwise it is above the picture.
 */
import { html, nothing, render } from 'lit';
import type { TemplateResult } from 'lit';
import { groupedCountText } from '../../../src/base/wording/count';
import { formatDuration } from '../../../src/base/wording/duration';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { rowSelection } from '../../../src/trace/span-report/selection';
import { rowText, shareText } from '../../../src/trace/span-report/text';
import type { Store } from '../../store/store';
import { showsSpans } from '../../store/view/side-tabs';
import type { SideTabs } from '../../store/view/side-tabs';
import { setHidden } from '../../ui/part';
import type { Part } from '../../ui/part';
import { findingItem, leadingFinding } from './findings';

export function createFindingBar(
  store: Store,
  tabs: SideTabs,
  place: 'picture' | 'tab',
): Part & { readonly element: HTMLElement } {
  const element = document.createElement('section');
  Object.assign(element, { className: 'explanation-view finding-bar', ariaLabel: 'Leading finding', hidden: true });
  return {
    element,
    render() {
      const { run, view } = store;
      const explanation = showsSpans(run) ? run?.explanation : undefined;
      const isNeeded = tabs.shown !== 'chapter' && place === (view.sideOpen && !tabs.isNarrow ? 'tab' : 'picture');
      // The sequence diagram has the finding in its own bar.
      const hasOwnBar = store.recordingSteps?.incident?.finding !== undefined;
      const isShown = isNeeded && !hasOwnBar && explanation !== undefined && explanation.findings.length > 0;
      setHidden(element, !isShown);
      if (!isShown) return void render(nothing, element);
      // An open tab has the tab *Findings* next to it.
      const all =
        tabs.shown !== undefined
          ? html``
          : html`<button class="link all-findings" title="Show the findings" @click=${() => tabs.open('chapter')}
        >${groupedCountText(explanation.findings.length, 'finding')}</button>`;
      const leading = leadingFinding(store, explanation);
      const item =
        leading === undefined ? slowestItem(explanation, store, all) : findingItem(explanation, store, leading, all);
      render(html`<ul class="findings">${item}</ul>`, element);
    },
  };
}

/** A request whose findings are minor opens at the first row of its time table. */
function slowestItem(explanation: Explanation, store: Store, link: TemplateResult): TemplateResult {
  const row = explanation.time[0]!;
  const isSelected = store.spanSelection?.row === 0;
  return html`<li class=${isSelected ? 'selected' : ''}>
    <button class="select" aria-pressed=${String(isSelected)} @click=${() => store.selectSpans(rowSelection(explanation, 0))}>
      <span><strong>${rowText(row)}</strong> takes ${formatDuration(row.us)}, ${shareText(row.us, explanation.summary.us)} of the time.</span>
    </button>
    ${link}
  </li>`;
}
