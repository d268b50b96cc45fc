/** Renders the spans between backticks as code. The rest of the text is not interpreted. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';

export function withInlineCode(text: string): readonly (string | TemplateResult)[] {
  return text.split(/`([^`]+)`/).map((part, i) => (i % 2 === 0 ? part : html`<code>${part}</code>`));
}
