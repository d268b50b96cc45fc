/** Parses the *emphasis* and `code` in a lesson's text. They don't nest, and nothing else is markup. */

export interface InlineSpan {
  readonly kind: 'text' | 'emphasis' | 'code';
  readonly text: string;
}

/** An asterisk inside a word or between spaces is a multiplication sign. */
const MARKED_SPAN = /(`[^`]+`|(?<![\p{L}\p{N}*])\*(?!\s)[^*`]+(?<!\s)\*(?![\p{L}\p{N}*]))/u;

export function inlineSpans(source: string): InlineSpan[] {
  const spans = source.split(MARKED_SPAN).map((part, index): InlineSpan => {
    if (index % 2 === 0) return { kind: 'text', text: part };
    return { kind: part.startsWith('`') ? 'code' : 'emphasis', text: part.slice(1, -1) };
  });
  return spans.filter(({ text }) => text !== '');
}

/** Returns the text for a tooltip or a screen reader. */
export function withoutMarkup(source: string): string {
  return inlineSpans(source)
    .map(({ text }) => text)
    .join('');
}

/** Returns a text on one line, without the delimiters of emphasis and code. */
export function withoutInlineMarkup(source: string): string {
  return source.replace(/[*`]/g, '').replace(/\s+/g, ' ').trim();
}
