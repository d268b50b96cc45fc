/** “Where the time went”, and its comparison with another trace. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { countText } from '../../../src/base/count';
import { formatDuration } from '../../../src/explain/result/duration';
import type { ComparedTimeRow, Explanation, TimeComparison, TimeRow } from '../../../src/explain/result/explanation';
import { rowSelection } from '../../../src/explain/result/selection';
import {
  NO_DURATION,
  comparedText,
  comparisonTitle,
  mainDifferences,
  mainRows,
  qualifiedName,
  rowName,
  shareText,
  shortName,
} from '../../../src/explain/result/text';
import type { Store } from '../../store/store';
import type { Limits } from './limits';

export function timeSection(explanation: Explanation, store: Store, limits: Limits): TemplateResult {
  const { time, summary } = explanation;
  const rows = time.slice(0, limits.of('time', mainRows(explanation).rows.length));
  const othersUs = rows.reduce((rest, { us }) => rest - us, summary.us);
  const amount = (us: number): TemplateResult =>
    html`<span class="amount">${formatDuration(us)}</span> <span class="share">${shareText(us, summary.us)}</span>`;
  const item = (row: TimeRow, index: number): TemplateResult => {
    const isSelected = store.spanSelection?.row === index;
    return html`<li class=${isSelected ? 'selected' : ''}>
      <button class="select" aria-pressed=${String(isSelected)} title="${row.service} ${rowName(row)}" @click=${() => store.selectSpans(rowSelection(explanation, index))}>
        <span class="name"><strong>${row.service}</strong> ${rowName(row)}</span> ${amount(row.us)}
        <meter aria-hidden="true" max=${summary.us} value=${row.us}></meter>
      </button>
    </li>`;
  };
  const others = html`<li class="others">
    <button class="select" title="Show more rows" @click=${() => limits.raise('time', rows.length)}>
      <span class="name">${countText(time.length - rows.length, 'other')}</span> ${amount(othersUs)}
    </button>
  </li>`;
  return html`<section class="time" aria-labelledby="time-title">
    <h2 id="time-title" title="The critical path, summed by service and name">Where the time went</h2>
    ${time.length === 0 ? html`<p class="quiet">${NO_DURATION}</p>` : html`<ul>${rows.map(item)}${rows.length < time.length ? others : nothing}</ul>`}
  </section>`;
}

export function comparisonSection(explanation: Explanation, comparison: TimeComparison, store: Store): TemplateResult {
  const { time, summary } = explanation;
  const item = (row: ComparedTimeRow): TemplateResult => {
    const index = time.findIndex(({ service, name }) => service === row.service && name === row.name);
    return html`<li>
      <button class="select" title=${qualifiedName(row)} ?disabled=${index < 0} @click=${() => store.selectSpans(rowSelection(explanation, index))}>
        <span class="name"><strong>${row.service}</strong> ${shortName(row.name)}</span>
        <span class="amount">${comparedText(row.us, row.otherUs, comparison)}</span>
      </button>
    </li>`;
  };
  return html`<section class="time compared" aria-labelledby="compared-title">
    <h2 id="compared-title">Comparison</h2>
    <p class="quiet">With ${comparisonTitle(comparison)}: ${comparedText(summary.us, comparison.other.us, comparison)}.</p>
    <ul>${mainDifferences(comparison, summary.us).map(item)}</ul>
  </section>`;
}
