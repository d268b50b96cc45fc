/** Templates for the expectations pane and for its badge, which counts the expectations that are met. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { countVerdicts } from './verdict-list';
import type { Run } from '../../store/store';
import { icon } from '../../ui/icon';

export function verdictsBadge({ verdicts }: Run, suffix = ''): TemplateResult {
  const { met, undecided, status } = countVerdicts(verdicts);
  const name = { met: 'pass', unmet: 'error', undecided: 'question' }[status];
  return html`<span class="count ${status}">${icon(name)} ${met} of ${verdicts.length}${suffix}${undecided > 0 ? `, ${undecided} not checked` : ''}</span>`;
}

export function verdictsTemplate({ verdicts }: Run): TemplateResult {
  return html`<fl-verdict-list .verdicts=${verdicts}></fl-verdict-list>`;
}
