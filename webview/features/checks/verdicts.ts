/** Templates for the expectations section and for its badge, which counts the expectations that are met. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import { countVerdicts } from './verdict-list';
import type { Run } from '../../store/store';
import { icon } from '../../ui/icon';
import { withInlineCode } from '../../ui/text/inline-code';

const MAX_OUTDATED_CHARS = 1_000;
const ICONS = { met: 'pass', unmet: 'error', undecided: 'question' } as const;

/** The expectations of a bundled scenario are tests of Faultline, and would be green beside a violation. */
export function showsVerdicts({ verdicts, info, seenBy }: Run): boolean {
  return verdicts.length > 0 && !info.bundled && seenBy === undefined;
}

export function verdictsBadge({ verdicts }: Run): TemplateResult {
  const { status } = countVerdicts(verdicts);
  return html`<span class="count ${status}">${icon(ICONS[status])} ${verdictsText(verdicts)}</span>`;
}

/** Renders the badge without its text, for the label of a tab. */
export function verdictsIcon({ verdicts }: Run): TemplateResult {
  const [{ status }, text] = [countVerdicts(verdicts), verdictsText(verdicts)];
  return html`<span class="count ${status}" role="img" aria-label=${text} title=${text}>${icon(ICONS[status])}</span>`;
}

/** Names the first unmet expectation, and folds the outdated texts. The expectations don't apply to a what-if. */
export function unmetSentence(run: Run): TemplateResult | typeof nothing {
  if (run.seenBy !== undefined || run.info.isWhatIf === true) return nothing;
  const [first, ...others] = showsVerdicts(run) ? run.verdicts.filter(({ ok, undecided }) => !ok && !undecided) : [];
  if (first === undefined) return outdatedFold(run);
  const subject = others.length === 0 ? 'the expectation' : `${others.length + 1} expectations. The first is`;
  return html`<p class="unmet-expectation">This run does not meet ${subject} “${withInlineCode(first.text)}”.</p>${outdatedFold(run)}`;
}

export function outdatedFold({ info: { outdated } }: Run): TemplateResult | typeof nothing {
  if (outdated === undefined) return nothing;
  return html`<details class="outdated-narration">
    <summary>Outdated: ${outdated.reason}</summary>
    ${outdated.texts.map((text) => html`<p dir="auto">${truncatedLine(text, MAX_OUTDATED_CHARS)}</p>`)}
  </details>`;
}

function verdictsText(verdicts: Run['verdicts']): string {
  const { met, undecided } = countVerdicts(verdicts);
  return `${met} of ${verdicts.length} as expected${undecided > 0 ? `, ${undecided} not checked` : ''}`;
}

export function verdictsTemplate({ verdicts }: Run): TemplateResult {
  return html`<fl-verdict-list .verdicts=${verdicts}></fl-verdict-list>`;
}
