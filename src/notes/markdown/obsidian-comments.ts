/**
 * Obsidian's comments: `%%text%%`, also across paragraphs. A `%%` in code or in Mermaid is no delimiter, and an unpaired
 * one hides nothing. Comments are removed from the source, because they need not nest with the Markdown blocks.
 */
import type { Token } from 'markdown-it';
import { addTo } from '../../base/structures/collections';
import { lineStarts, positionAt } from '../../scenario/parse/lines';
import { parseMarkdown } from './markdown';

export interface UncommentedText {
  /** The remaining text keeps its line numbers. */
  readonly text: string;
  /** The zero-based line at which each comment starts. */
  readonly commentLines: readonly number[];
}

/** Offsets that include the delimiters. `end` is exclusive. */
interface Comment {
  readonly start: number;
  readonly end: number;
}

const DELIMITER = '%%';
const UNESCAPED_DELIMITER = /(?<!\\)%%/g;
const NUMBERED_DELIMITER = /%\uE000(\d+)%/g;
const VERBATIM_HTML =
  /<!--.*?(?:-->|$)|<(pre|code|script|style)\b[^<]*(?:<(?!\/?\1\b)[^<]*)*<\/\1>|<div[^<>]*\bmermaid\b.*?(?:<\/div>|$)/gis;
const LINK_TARGET = /\]\([^\s()]*(?:\)| ")|<https?:[^\s<>]*>/g;
const CONTAINER_MARKERS = /^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])[ \t])*/;
/** A delimiter between its neighbours, as in `100%% of`. */
const WORD_SUFFIX = /^[\p{L}\p{N}]%%(?![\p{L}\p{N}])/u;
/** A doubled percent sign starts no comment that spans blocks. */
const PERCENTAGE = /^\p{N}%%(?![\p{L}\p{N}])/u;
/** A delimiter that ends the text of its line, as in `the end.%%`. */
const LINE_SUFFIX = /^[^\s>]%%(?!.)/;

/** `body` is `markdown` with blank front matter, in which `%%` is no delimiter. */
export function withoutObsidianComments(markdown: string, body = markdown): UncommentedText {
  if (body.indexOf(DELIMITER) === body.lastIndexOf(DELIMITER)) return { text: markdown, commentLines: [] };
  const starts = lineStarts(body);
  const lineOf = (offset: number): number => positionAt(starts, offset).line - 1;
  const lineBefore = (offset: number): string => body.slice(starts[lineOf(offset)], offset);
  const comments = outermost(commentsIn(body, lineBefore));
  const shift = markdown.length - body.length;
  let text = markdown.slice(0, shift + (comments[0]?.start ?? body.length));
  for (const [k, { start, end }] of comments.entries())
    text += remainderOf(lineBefore(start), body.slice(start, end), body.slice(end, comments[k + 1]?.start));
  return { text, commentLines: comments.map(({ start }) => lineOf(start)) };
}

/** Escapes the unpaired delimiters of a text, which would pair with those of the document that it is copied into. */
export function withEscapedDelimiters(markdown: string): string {
  if (!markdown.includes(DELIMITER)) return markdown;
  const offsets = new Set(delimitersByBlock(markdown).flat());
  // An escape would change a bare URL.
  return markdown.replace(/:\/\/\S*|%%/g, (match, offset: number) => (offsets.has(offset) ? '%&#37;' : match));
}

/** `lines` are zero-based. */
export function omittedCommentWarnings(file: string, lines: readonly number[]): string[] {
  return [...new Set(lines)].map((line) => `${file}, line ${line + 1}: An Obsidian comment (%%) is omitted.`);
}

/** Delimiters pair within their block first, so that an unpaired one cannot expose the text of a later comment. */
function commentsIn(body: string, lineBefore: (offset: number) => string): Comment[] {
  const around = (offset: number): string => body.slice(Math.max(0, offset - 1), offset + 3);
  const isSuffix = (offset: number): boolean => WORD_SUFFIX.test(around(offset));
  const mayBeStray = (offset: number): boolean =>
    PERCENTAGE.test(around(offset)) || (/^ %%(?!\S)/.test(around(offset)) && !hasOnlyMarkers(lineBefore(offset)));
  const blocks = delimitersByBlock(body);
  const oddBlocks = blocks.filter(({ length }) => length % 2 === 1);
  const groups = blocks.filter(({ length }) => length % 2 === 0);
  let opening: number | undefined;
  for (const [k, offsets] of oddBlocks.entries()) {
    if (opening !== undefined) {
      groups.push([opening, ...offsets]);
      // Two stray delimiters around a block comment also read as two comments. Neither reading may publish its text.
      const [closing, reopening, last] = [offsets.at(-1)!, oddBlocks[k + 1]?.[0], oddBlocks[k + 2]?.[0]];
      if (last !== undefined && mayBeStray(opening) && mayBeStray(last) && !mayBeStray(closing))
        groups.push([closing, reopening!]);
      opening = undefined;
      continue;
    }
    const unpaired = offsets.find((offset, at) => at % 2 === 0 && isSuffix(offset)) ?? offsets.at(-1)!;
    groups.push(offsets.filter((offset) => offset !== unpaired));
    const canPairAll = (oddBlocks.length - k) % 2 === 0;
    const next = oddBlocks[k + 1]?.[0];
    const hasCloser = canPairAll || (next !== undefined && LINE_SUFFIX.test(around(next)));
    if (hasOnlyMarkers(lineBefore(unpaired)) || (hasCloser && !PERCENTAGE.test(around(unpaired)))) opening = unpaired;
  }
  return groups.flatMap(pairsOf);
}

function pairsOf(offsets: readonly number[]): Comment[] {
  return offsets.flatMap((start, k) => (k % 2 === 0 ? { start, end: offsets[k + 1]! + DELIMITER.length } : []));
}

function outermost(comments: readonly Comment[]): Comment[] {
  const outer: Comment[] = [];
  for (const comment of comments.toSorted((a, b) => a.start - b.start)) {
    const previous = outer.at(-1);
    if (previous === undefined || comment.start >= previous.end) outer.push(comment);
    else if (comment.end > previous.end) outer[outer.length - 1] = { start: previous.start, end: comment.end };
  }
  return outer;
}

/** Returns the offsets of the delimiters outside code and link targets, in the order of the text. */
function delimitersByBlock(body: string): number[][] {
  // An inline token has no position, so each delimiter gets its offset as a part of its text.
  const numbered = body.replace(UNESCAPED_DELIMITER, (_, offset: number) => `%\uE000${offset}%`);
  const tokens = parseMarkdown(numbered);
  const inCode = new Set(tokens.flatMap(codeOf).flatMap(offsetsIn));
  const blockOf = new Map(tokens.flatMap(({ content }, block) => offsetsIn(content).map((offset) => [offset, block])));
  const blocks = new Map<number, number[]>();
  for (const { index } of body.matchAll(UNESCAPED_DELIMITER))
    // A link definition has no token.
    if (!inCode.has(index)) addTo(blocks, blockOf.get(index) ?? tokens.length + index, index);
  return [...blocks.values()];
}

function codeOf({ type, tag, content, children }: Token): string[] {
  if (tag === 'code') return [content];
  const spans = (children ?? []).filter(({ markup }) => markup.startsWith('`')).map((span) => span.content);
  const hasHtml = type === 'html_block' || children?.some((child) => child.type === 'html_inline') === true;
  const html = hasHtml ? content.match(VERBATIM_HTML) : null;
  return [...spans, ...(html ?? []), ...(content.match(LINK_TARGET) ?? [])];
}

function offsetsIn(numbered: string): number[] {
  return [...numbered.matchAll(NUMBERED_DELIMITER)].map(([, offset]) => Number(offset));
}

function hasOnlyMarkers(line: string): boolean {
  return CONTAINER_MARKERS.exec(line)![0].length === line.length;
}

/** Returns the line breaks of a comment and the text after it, which stays in its list item or quote. */
function remainderOf(lineBefore: string, comment: string, after: string): string {
  const lineBreaks = comment.match(/\r\n?|\n/g) ?? [];
  const startsLine = hasOnlyMarkers(lineBefore);
  if (!startsLine && lineBreaks.length === 0) return after;
  const indent = CONTAINER_MARKERS.exec(lineBefore)![0].replace(/[^\s>]/g, ' ');
  const rest = lineBreaks.map((lineBreak) => lineBreak + indent).join('') + after.replace(/^[ \t]+/, '');
  // An empty item would underline the previous line as a heading.
  const leavesEmptyItem = startsLine && indent !== lineBefore && !/^\S/.test(rest);
  return leavesEmptyItem ? `<!-- -->${rest}` : rest;
}
