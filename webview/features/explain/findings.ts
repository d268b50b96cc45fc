/** The list of findings. Each selects its spans, and links to a chapter note and a scenario. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { oneLine } from '../../../src/base/wording/text';
import type { Explanation, Finding } from '../../../src/trace/span-report/explanation';
import { VERDICTS, presentationOf, verdictOf } from '../../../src/trace/span-report/finding-kinds';
import { findingSelection } from '../../../src/trace/span-report/selection';
import { MORE_SPANS, findingPhrase, mayBeIncomplete, noFindingsText } from '../../../src/trace/span-report/text';
import type { FindingPhrase } from '../../../src/trace/span-report/text';
import type { Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { icon } from '../../ui/icon';
import type { Limits } from './limits';
import { printable } from './span-data';

/** More findings would push the time table out of a small window. */
const INITIAL_FINDINGS = 3;

/** `sourceLink` leads to the code of the selected finding. */
export function findingsSection(
  explanation: Explanation,
  store: Store,
  transport: Transport,
  limits: Limits,
  sourceLink: TemplateResult | undefined,
): TemplateResult {
  const { findings } = explanation;
  const shown = limits.of('findings', INITIAL_FINDINGS);
  const isRecovered = findings.length > 0 && findings.every((finding) => finding.isRecovered === true);
  const item = (finding: Finding, index: number): TemplateResult => {
    const phrase = findingPhrase(finding);
    const { before, subject, after, warning } = phrase;
    const kind = presentationOf(finding);
    const { title, page, anchor, scenario } = kind.lesson;
    const open = (href: string) => () => transport.send({ type: 'openLink', href, base: page });
    const isSelected = store.spanSelection?.finding === index;
    const strongWarning = warning === undefined ? nothing : html`<strong>${warning}</strong>`;
    const verdict = verdictOf(finding);
    const level = verdict === undefined ? nothing : VERDICTS[verdict].level;
    return html`<li data-level=${level} class="finding ${finding.isRecovered === true ? 'recovered' : finding.kind} ${isSelected ? 'selected' : ''}">
      <button class="select" aria-pressed=${String(isSelected)} @click=${() => store.selectSpans(findingSelection(explanation, index))}>
        ${icon(kind.icon)}<span>${verdictTemplate(phrase)}${oneLine(before)}<bdi class="subject">${subject}</bdi>${withWholeDurations(printable(after))}${strongWarning}</span>
      </button>
      <p class="finding-links">
        ${isSelected && sourceLink !== undefined ? html`${sourceLink} ·` : nothing}
        <button class="link" title="Read the chapter note" @click=${open(`#${anchor}`)}>${title}</button> ·
        <button class="link" title="Open a simulation of this case" aria-label="Scenario: ${title}" @click=${open(scenario)}>Scenario</button>
      </p>
    </li>`;
  };
  const noFindings = () =>
    html`<p class="healthy">${icon(mayBeIncomplete(explanation) ? 'info' : 'pass')}<span>${noFindingsText(explanation)}</span></p>`;
  return html`<section class="findings" aria-labelledby="findings-title">
    <h2 id="findings-title" class="unseen">Findings</h2>
    ${findings.length === 0 ? noFindings() : html`<ul>${findings.slice(0, shown).map(item)}</ul>`}
    ${isRecovered && explanation.isLive === true ? html`<p class="quiet">${MORE_SPANS}</p>` : nothing}
    ${limits.moreButton('findings', shown, findings.length)}
  </section>`;
}

function verdictTemplate({ verdict }: FindingPhrase): TemplateResult | typeof nothing {
  if (verdict === undefined) return nothing;
  return verdict.isWarning ? html`<strong>${verdict.text}</strong> ` : html`${verdict.text} `;
}

/** Prevents a line break between a number and its unit. */
function withWholeDurations(text: string): (string | TemplateResult)[] {
  return text
    .split(/(\d[\d.]{0,9} [mµ]?s\b)/)
    .map((part, n) => (n % 2 === 0 ? part : html`<span class="amount">${part}</span>`));
}
