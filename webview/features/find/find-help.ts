/** Examples of the search syntax, shown below the find bar and in the tooltip of its help button. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';

const EXAMPLES: readonly (readonly [string, string])[] = [
  ['kind:lose', 'events of a kind; * matches anything (kind:timer*)'],
  ['node:n1 type:Vote', 'both: on this lifeline, messages of this type'],
  ['from:n1 to:n2', 'sender and receiver'],
  ['term>3', 'a field of this name, wherever it is; body.term>3 in bodies only'],
  ['t:1s..1.5s', 'time; also t<200ms'],
  ['#14..30', 'numbers of events'],
  ['is:fault', 'also violation, lost, late, ignored, duplicate, overtaken'],
  ['is:left', 'of two compared runs: in the left one alone; also right, changed, moved'],
  ['-kind:timer', 'not these'],
  ['kind:crash or kind:pause', 'either; brackets group'],
  ['"is lost"', 'words in the description of an event or in a note'],
];

export const HELP_TEXT = [
  'Search syntax:',
  ...EXAMPLES.map(([text, description]) => `${text}  –  ${description}`),
].join('\n');

export function findHelp(onSelect: (example: string) => void): TemplateResult {
  return html`<dl class="help">
    ${EXAMPLES.map(
      ([text, description]) =>
        html`<div><dt><button type="button" title="Search for this" @click=${() => onSelect(text)}>${text}</button></dt><dd>${description}</dd></div>`,
    )}
  </dl>`;
}
