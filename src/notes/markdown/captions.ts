/** Recognizes the caption of a picture or of a `faultline` block among Markdown tokens. */
import type { Token } from 'markdown-it';
import { runLinkOf } from '../user/run-link';

/** Matches “Figure 8-4. Title” and “Рис. 2”, but not the sentence “Figure 8-4 shows …”. */
const FIGURE_LABEL = /^(?:figure|fig\.|рисунок|рис\.) ?\d+(?:[-.]\d+)?(?:[.:]?$|[.:] | [-–—] )/i;

export const SOURCE_LABEL = 'Source: ';

/** Returns the index among the children of `tokens[at]` at which a caption starts. The caption ends with them. */
export function captionStartAt(tokens: readonly Token[], at: number): number | undefined {
  if (tokens[at - 1]?.type !== 'paragraph_open') return undefined;
  const children = tokens[at]?.children ?? [];
  const afterImage = children.findLastIndex(isImage) + 1;
  if (afterImage > 0) return isPictureCaption(children.slice(afterImage)) ? afterImage : undefined;
  const previous = tokens[at - 2]?.type === 'paragraph_close' ? tokens[at - 3] : tokens[at - 2];
  if (previous?.type === 'fence') return isLinkToRunOf(previous, children) ? 0 : undefined;
  const last = previous?.children?.findLast(isContent);
  return last !== undefined && isImage(last) && isPictureCaption(children) ? 0 : undefined;
}

/** Returns whether the paragraph at `tokens[at]` links to a recording. Inserted notes can separate it from its picture. */
export function isSourceLineAt(tokens: readonly Token[], at: number): boolean {
  if (tokens[at]?.type !== 'paragraph_open') return false;
  const content = (tokens[at + 1]!.children ?? []).filter(isContent);
  return isWrappedIn('em', content) && content[1]?.content === SOURCE_LABEL && content[2]?.type === 'link_open';
}

export function isImage({ type, content }: Token): boolean {
  return type === 'image' || (type === 'html_inline' && /^<img[\s/>]/i.test(content));
}

/** A caption is in italics, or has the number of its figure. Other bold text after a picture is a title. */
function isPictureCaption(tokens: readonly Token[]): boolean {
  const content = tokens.filter(isContent);
  return isWrappedIn('em', content) || FIGURE_LABEL.test(content.map((token) => token.content).join(''));
}

/** *Copy as Markdown* writes such a link after its block. */
function isLinkToRunOf(fence: Token, tokens: readonly Token[]): boolean {
  const link = isWrappedIn('link', tokens) ? runLinkOf(String(tokens[0]?.attrGet('href'))) : undefined;
  return link !== undefined && fence.content.includes(link.path);
}

function isWrappedIn(element: 'em' | 'link', tokens: readonly Token[]): boolean {
  if (tokens[0]?.type !== `${element}_open`) return false;
  return tokens.findIndex(({ type }) => type === `${element}_close`) === tokens.length - 1;
}

function isContent(token: Token): boolean {
  if (token.type === 'html_inline') return isImage(token);
  if (token.type === 'text') return token.content.trim() !== '';
  return token.type !== 'softbreak' && token.type !== 'hardbreak';
}
