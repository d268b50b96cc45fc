/** Reads the HTML tags among Markdown tokens. */
import type { Token } from 'markdown-it';
import { parseHtml } from './markdown';

export interface Tag {
  readonly name: string;
  readonly isClosing: boolean;
  /** Returns undefined if the attribute is absent. */
  attribute(name: string): string | undefined;
}

export const ON_OWN_LINE =
  /^(?:p|div|hr|h[1-6]|[uod]l|li|d[td]|table|tr|details|summary|blockquote|pre|center|figcaption|section|aside)$/;
export const CELL = /^t[dh]$/;
const NEEDS_NO_CLOSING = /^(?:br|t[dh]|thead|tbody|tfoot|col|colgroup)$/;

export function closedTagsOf(markdown: string): Set<string> {
  return new Set(markdown.toLowerCase().match(/(?<=<\/)[a-z][a-z\d-]*/g));
}

/** Returns the tag of an HTML token, or the tag that a Markdown token stands for. */
export function tagOf(token: Token, closedTags: ReadonlySet<string>): Tag | undefined {
  const { type, content, nesting } = token;
  if (nesting !== 0 || type === 'hardbreak')
    return { name: token.tag, isClosing: nesting < 0, attribute: (name) => token.attrGet(name)?.toString() };
  const [, slash, written, rest = ''] = (type === 'html_inline' && /^<(\/?)([a-z][a-z\d-]*)(.*)/is.exec(content)) || [];
  if (written === undefined) return undefined;
  const name = written.toLowerCase();
  // A name that is never closed is a type argument or a placeholder, as in `List<String>`, and stays text.
  if (rest === '>' && !closedTags.has(name) && !NEEDS_NO_CLOSING.test(name) && !ON_OWN_LINE.test(name))
    return undefined;
  return { name, isClosing: slash === '/', attribute: (wanted) => attributeOf(rest, wanted) };
}

function attributeOf(attributes: string, wanted: string): string | undefined {
  for (const [, name, value = ''] of attributes.matchAll(/([^\s=/>]+)(?:\s*=\s*("[^"]*"|'[^']*'|[^\s>]+))?/g))
    if (name!.toLowerCase() === wanted)
      return parseHtml(value.replace(/^["']|["']$/g, '')).reduce((text, { content }) => text + content, '');
  return undefined;
}
