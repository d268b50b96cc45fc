/**
 * Obsidian's comments: `%%text%%`, also across paragraphs. A `%%` in code or in Mermaid is no delimiter, and an unpaired
 * one hides nothing. Comments are removed from the source, because they need not nest with the Markdown blocks.
 */
import type { Token } from 'markdown-it';
import { lineStarts, positionAt } from '../../scenario/parse/lines';
import { pairDelimiters } from './comment-pairing';
import type { Delimiter, Neighbour } from './comment-pairing';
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
const PERCENTAGE = /^\p{N}%%(?![\p{L}\p{N}])/u;
const BLANK_REST_OF_LINE = /[ \t]*$/my;

/** `body` is `markdown` with blank front matter, in which `%%` is no delimiter. */
export function withoutObsidianComments(markdown: string, body = markdown): UncommentedText {
  const comments = commentsIn(body);
  if (comments.length === 0) return { text: markdown, commentLines: [] };
  const { lineOf, lineBefore } = linesOf(body);
  const shift = markdown.length - body.length;
  let text = markdown.slice(0, shift + comments[0]!.start);
  for (const [k, { start, end }] of comments.entries())
    text += remainderOf(lineBefore(start), body.slice(start, end), body.slice(end, comments[k + 1]?.start));
  return { text, commentLines: comments.map(({ start }) => lineOf(start)) };
}

/** Returns the zero-based last line of the comment that continues after a line, if there is one. */
export function endOfCommentAt(body: string, line: number): number | undefined {
  const { lineOf } = linesOf(body);
  const comment = commentsIn(body).find(({ start, end }) => lineOf(start) <= line && line < lineOf(end));
  return comment && lineOf(comment.end);
}

/** Escapes the unpaired delimiters of a text, which would pair with those of the document that it is copied into. */
export function withEscapedDelimiters(markdown: string): string {
  if (!markdown.includes(DELIMITER)) return markdown;
  const offsets = blocksOfDelimiters(markdown);
  // An escape would change a bare URL.
  return markdown.replace(/:\/\/\S*|%%/g, (match, offset: number) => (offsets.has(offset) ? '%&#37;' : match));
}

/** `lines` are zero-based. */
export function omittedCommentWarnings(file: string, lines: readonly number[]): string[] {
  return [...new Set(lines)].map((line) => `${file}, line ${line + 1}: An Obsidian comment (%%) is omitted.`);
}

function linesOf(body: string): { lineOf: (offset: number) => number; lineBefore: (offset: number) => string } {
  const starts = lineStarts(body);
  const lineOf = (offset: number): number => positionAt(starts, offset).line - 1;
  return { lineOf, lineBefore: (offset) => body.slice(starts[lineOf(offset)], offset) };
}

function commentsIn(body: string): Comment[] {
  if (body.indexOf(DELIMITER) === body.lastIndexOf(DELIMITER)) return [];
  const { lineBefore } = linesOf(body);
  const delimiters = [...blocksOfDelimiters(body)].map(([offset, block]): Delimiter => {
    const end = offset + DELIMITER.length;
    return {
      offset,
      block,
      before: hasOnlyMarkers(lineBefore(offset)) ? 'edge' : neighbourOf(body[offset - 1]!),
      after: endsLine(body, end) ? 'edge' : neighbourOf(body[end]!),
      isPercentage: PERCENTAGE.test(body.slice(Math.max(0, offset - 1), end + 1)),
    };
  });
  const pairs = pairDelimiters(delimiters);
  return outermost(
    pairs.map(([opening, closing]) => ({ start: opening.offset, end: closing.offset + DELIMITER.length })),
  );
}

function neighbourOf(character: string): Neighbour {
  return /\s/.test(character) ? 'space' : 'text';
}

function endsLine(text: string, offset: number): boolean {
  BLANK_REST_OF_LINE.lastIndex = offset;
  return BLANK_REST_OF_LINE.test(text);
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

/** Maps the offset of each delimiter outside code and link targets to its block, in the order of the text. */
function blocksOfDelimiters(body: string): Map<number, number> {
  // An inline token has no position, so each delimiter gets its offset as a part of its text.
  const numbered = body.replace(UNESCAPED_DELIMITER, (_, offset: number) => `%\uE000${offset}%`);
  const tokens = parseMarkdown(numbered);
  const inCode = new Set(tokens.flatMap(codeOf).flatMap(offsetsIn));
  const blockOf = new Map(tokens.flatMap(({ content }, block) => offsetsIn(content).map((offset) => [offset, block])));
  const blocks = new Map<number, number>();
  for (const { index } of body.matchAll(UNESCAPED_DELIMITER))
    // A link definition has no token.
    if (!inCode.has(index)) blocks.set(index, blockOf.get(index) ?? tokens.length + index);
  return blocks;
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
