/** The side area of a span trace: the findings, the time table, and the selected span. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Explanation, TimeComparison } from '../../../src/trace/span-report/explanation';
import { opensOnFinding } from '../../../src/trace/span-report/selection';
import { sharedBatchText } from '../../../src/trace/queues/batch-text';
import { missingText } from '../../../src/trace/span-report/text';
import { currentSpan } from '../../store/spans/current-span';
import type { Run, Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { findingsSection } from './findings';
import { identifierLinks } from './identifier-links';
import { createLimits } from './limits';
import { createOverlapLines } from './overlap-lines';
import { createOverlapList } from './overlap-list';
import { createSelectedSpan } from './selected-span';
import { sourceLink } from './span-data';
import type { OpenSource } from './span-data';
import { createSpanSection } from './span-section';
import { comparisonSection, timeSections } from './time-table';
import { togetherSection } from './together-section';

export interface ExplanationView {
  /** `note` is the start of the chapter note of the marked finding. */
  template(run: Run, explanation: Explanation, note: TemplateResult | typeof nothing): TemplateResult;
  spanTemplate(run: Run, explanation: Explanation): TemplateResult;
  /** Shows the comparison that the user chose instead of the automatic one. */
  setComparison(run: number, comparison: TimeComparison): void;
}

export function createExplanationView(store: Store, transport: Transport, onChange: () => void): ExplanationView {
  const limits = createLimits(onChange);
  const openSource: OpenSource = (location) => {
    // The source opens beside the view, and a narrow view shows only an open tab.
    store.setView({ tabOpen: true });
    transport.send({ type: 'goToSource', location });
  };
  const selectedSpan = createSelectedSpan(store, transport, onChange);
  const findingSpan = createSelectedSpan(store, transport, onChange);
  const spanSection = createSpanSection(store, openSource, onChange);
  const overlapList = createOverlapList(transport, onChange);
  const overlapLines = createOverlapLines(store, transport, onChange);
  let chosen: { readonly run: number; readonly comparison: TimeComparison } | undefined;
  return {
    template(run, explanation, note) {
      if (explanation.together !== undefined) return togetherSection(explanation.together, transport, note);
      const span = explanation.focus && explanation.root;
      const comparison = chosen?.run === run.number && span === undefined ? chosen.comparison : explanation.comparison;
      const missing = [missingText(explanation), sharedBatchText(explanation)].filter(Boolean).join(' ');
      limits.resetFor(`${explanation.summary.trace} ${span}`);
      const { finding, spans: [first = -1] = [] } = store.spanSelection ?? {};
      const source = finding === undefined ? undefined : findingSpan(run, explanation, first)?.source;
      const link = source && sourceLink(source, openSource);
      const findings = findingsSection(explanation, store, transport, limits, link, note);
      const lines = overlapLines(run, explanation);
      const time = timeSections(explanation, store, limits);
      return html`<div class="explanation-view">
        ${missing === '' ? nothing : html`<p class="quiet missing">${missing}</p>`}
        ${opensOnFinding(explanation) ? [findings, lines, time] : [lines, time, findings]}
        ${comparison === undefined ? nothing : comparisonSection(explanation, comparison, store)}
        <p class="actions">
          ${span === undefined ? html`<button class="link" @click=${() => transport.send({ type: 'compareWith' })}>Compare with…</button>` : nothing}
          <button class="link" @click=${() => transport.send({ type: 'copyExplanation', ...(span === undefined ? {} : { span }) })}>Copy as Markdown</button>
          <button class="link" @click=${() => transport.send({ type: 'hostCommand', command: 'insertRun' })}>Insert into document</button>
        </p>
      </div>`;
    },
    spanTemplate(run, explanation) {
      const selected = selectedSpan(run, explanation, currentSpan(store));
      if (selected === undefined) return html`<p class="empty">This event belongs to no span.</p>`;
      const overlaps = overlapList(run, explanation, selected.span);
      const otherRequests = html`${identifierLinks(run, selected, transport)}${overlaps}`;
      return html`<div class="explanation-view">${spanSection(selected, explanation, otherRequests)}</div>`;
    },
    setComparison(run, comparison) {
      chosen = { run, comparison };
      onChange();
    },
  };
}
