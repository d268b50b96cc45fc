/** The list of findings. Each selects its spans, and the leading one links to its code and its lesson. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { join } from 'lit/directives/join.js';
import { oneLine } from '../../../src/base/wording/text';
import { lessonOf } from '../../../src/trace/incident/finding-lessons';
import type { Explanation, Finding } from '../../../src/trace/span-report/explanation';
import { isSlowerThanUsual, VERDICTS, presentationOf, verdictOf } from '../../../src/trace/span-report/finding-kinds';
import { findingSelection, opensOnFinding } from '../../../src/trace/span-report/selection';
import { MORE_SPANS, findingPhrase, mayBeIncomplete, noFindingsText } from '../../../src/trace/span-report/text';
import type { FindingPhrase } from '../../../src/trace/span-report/text';
import type { Store } from '../../store/store';
import type { Transport } from '../../store/host/transport';
import { icon } from '../../ui/icon';
import type { Limits } from './limits';
import { printable } from './span-data';

/** More findings would push the time table out of a small window. */
const INITIAL_FINDINGS = 3;

const lastSelected = new WeakMap<Explanation, number>();

/** `sourceLink` leads to the code of the selected finding. `note` is the start of the leading finding's chapter note. */
export function findingsSection(
  explanation: Explanation,
  store: Store,
  transport: Transport,
  limits: Limits,
  sourceLink: TemplateResult | undefined,
  note: TemplateResult | typeof nothing,
): TemplateResult {
  const { findings } = explanation;
  const isRecovered = findings.length > 0 && findings.every((finding) => finding.isRecovered === true);
  const leading = leadingFinding(store, explanation) ?? 0;
  const shown = Math.max(limits.of('findings', INITIAL_FINDINGS), leading + 1);
  const links = (finding: Finding): TemplateResult => {
    const all = [...(sourceLink === undefined ? [] : [sourceLink]), ...lessonLinks(finding, transport)];
    return all.length === 0 ? html`` : html`<p class="finding-links">${join(all, ' · ')}</p>${note}`;
  };
  const item = (finding: Finding, index: number): TemplateResult =>
    findingItem(explanation, store, index, index === leading ? links(finding) : undefined);
  const noFindings = () =>
    html`<p class="healthy">${icon(mayBeIncomplete(explanation) || isSlowerThanUsual(explanation) ? 'info' : 'pass')}<span>${noFindingsText(explanation)}</span></p>`;
  return html`<section class="findings" aria-labelledby="findings-title">
    <h2 id="findings-title" class="unseen">Findings</h2>
    ${findings.length === 0 ? noFindings() : html`<ul>${findings.slice(0, shown).map(item)}</ul>`}
    ${isRecovered && explanation.isLive === true ? html`<p class="quiet">${MORE_SPANS}</p>` : nothing}
    ${limits.moreButton('findings', shown, findings.length)}
  </section>`;
}

function lessonLinks(finding: Finding, transport: Transport): TemplateResult[] {
  const lesson = lessonOf(finding);
  if (lesson === undefined) return [];
  const { title, page, anchor, scenario } = lesson;
  const open = (href: string) => () => transport.send({ type: 'openLink', href, base: page });
  return [
    html`<button class="link" title="Read the chapter note" @click=${open(`#${anchor}`)}>${title}</button>`,
    html`<button class="link" title="Open a simulation of this case" aria-label="Scenario: ${title}" @click=${open(scenario)}>Scenario</button>`,
  ];
}

/** Returns the finding that was selected last, or else the first. Undefined while the time table leads instead. */
export function leadingFinding(store: Store, explanation: Explanation): number | undefined {
  const selected = store.recordingSteps?.incident?.finding ?? store.spanSelection?.finding;
  if (selected !== undefined) lastSelected.set(explanation, selected);
  return lastSelected.get(explanation) ?? (opensOnFinding(explanation) ? 0 : undefined);
}

/** Only the leading finding has `links`. The others are limited to a few lines. */
export function findingItem(
  explanation: Explanation,
  store: Store,
  index: number,
  links: TemplateResult | undefined,
): TemplateResult {
  const finding = explanation.findings[index]!;
  const phrase = findingPhrase(finding);
  const { before, subject, after, warning } = phrase;
  const isSelected = store.spanSelection?.finding === index;
  const strongWarning = warning === undefined ? nothing : html`<strong>${warning}</strong>`;
  const verdict = verdictOf(finding);
  const level = verdict === undefined ? nothing : VERDICTS[verdict].level;
  const look = `${finding.isRecovered === true ? 'recovered' : finding.kind}${links === undefined ? '' : ' leading'}`;
  return html`<li data-level=${level} class="finding ${look} ${isSelected ? 'selected' : ''}">
    <button class="select" aria-pressed=${String(isSelected)} @click=${() => store.selectSpans(findingSelection(explanation, index))}>
      ${icon(presentationOf(finding).icon)}<span>${verdictTemplate(phrase)}${oneLine(before)}<bdi class="subject">${subject}</bdi>${withWholeDurations(printable(after))}${strongWarning}</span>
    </button>
    ${links}
  </li>`;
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
