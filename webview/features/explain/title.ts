/** The title of a span trace: the root span, its duration and outcome, and the size of the trace. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { formatDuration } from '../../../src/explain/result/duration';
import type { Explanation } from '../../../src/explain/result/explanation';
import { qualifiedName, titleFacts } from '../../../src/explain/result/text';
import { icon } from '../../ui/icon';

export function explanationTitle(explanation: Explanation): TemplateResult {
  const { summary } = explanation;
  return html`<div class="trace-title">
    <h1 title="Trace ${summary.trace}"><bdi>${qualifiedName(summary)}</bdi> <span class="duration">${formatDuration(summary.us)}</span></h1>
    ${summary.failed ? html`<span class="failed">${icon('error')} failed</span>` : nothing}
    <span class="facts">${titleFacts(explanation).join(' · ')}</span>
  </div>`;
}
