/** Renders the *emphasis* and `code` in a lesson's text. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { inlineSpans } from '../../../src/base/markdown/inline-markup';
import { withWholeNames } from './whole-names';

export function withInlineMarkup(source: string): readonly (string | TemplateResult)[] {
  return inlineSpans(source).flatMap(({ kind, text }) => {
    if (kind === 'text') return withWholeNames(text);
    return kind === 'code' ? html`<code>${text}</code>` : html`<em>${text}</em>`;
  });
}
