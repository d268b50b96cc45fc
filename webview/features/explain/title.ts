/** The title of a span trace: the root span, its duration and outcome, and the size of the trace. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { formatDuration } from '../../../src/base/wording/duration';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { callersOf, namesOf } from '../../../src/trace/span-report/focus';
import { qualifiedName, titleFacts } from '../../../src/trace/span-report/text';
import type { Store } from '../../store/store';
import { icon } from '../../ui/icon';

const MAX_CRUMBS = 6;

export function explanationTitle(explanation: Explanation, store: Store): TemplateResult {
  const { summary } = explanation;
  return html`<div class="trace-title">
    ${breadcrumb(explanation, store)}
    <h1 title="Trace ${summary.trace}"><bdi>${qualifiedName(summary)}</bdi> <span class="duration">${formatDuration(summary.us)}</span></h1>
    ${summary.failed ? html`<span class="failed">${icon('error')} failed</span>` : nothing}
    <span class="facts">${titleFacts(explanation).join(' · ')}</span>
  </div>`;
}

/** Renders the callers of a focused span. Each one moves the focus to itself. */
function breadcrumb(explanation: Explanation, store: Store): TemplateResult | typeof nothing {
  const { spans, focus } = explanation;
  if (focus === undefined) return nothing;
  const { root } = focus.whole;
  const callers = callersOf(explanation).filter((span) => span !== root);
  const crumb = (span: number, text = qualifiedName(namesOf(spans, span))): TemplateResult =>
    html`<button title=${text} @click=${() => store.explainFrom(span)}><bdi>${text}</bdi></button>${icon('chevron-right')}`;
  return html`<nav class="callers" aria-label="Callers">
    ${crumb(root, `Whole trace: ${qualifiedName(focus.whole.summary)}`)}
    ${callers.length > MAX_CRUMBS ? html`<span>${callers.length - MAX_CRUMBS} more</span>${icon('chevron-right')}` : nothing}
    ${callers.slice(-MAX_CRUMBS).map((span) => crumb(span))}
  </nav>`;
}
