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
  readonly notices: readonly CommentNotice[];
}

/** Reports a comment, an unpaired delimiter, or a pair in text that may be code by accident. Lines are zero-based. */
export interface CommentNotice {
  readonly is: 'comment' | 'ambiguous' | 'unpaired' | 'code';
  readonly line: number;
  readonly lastLine: number;
}

/** Offsets that include the delimiters. `end` is exclusive. */
interface Comment {
  readonly start: number;
  readonly end: number;
}

interface Pairing {
  /** A comment with inner delimiters is ambiguous. */
  readonly comments: readonly (Comment & { readonly innerDelimiters: number })[];
  /** The offsets of the delimiters outside the comments. */
  readonly unpaired: readonly number[];
}

const DELIMITER = '%%';
const MAX_PASSES = 4;
const ADVICE = String.raw`Close each comment outside code, and write a literal %% as \%%.`;
const UNESCAPED_DELIMITER = /(?<!\\)%%/g;
const LONE_DELIMITER = /^%%[ \t]*$/gm;
const NUMBERED_DELIMITER = /%\uE000(\d+)%/g;
const VERBATIM_HTML =
  /<!--.*?(?:-->|$)|<(pre|code|script|style)\b[^<]*(?:<(?!\/?\1\b)[^<]*)*<\/\1>|<div[^<>]*\bmermaid\b.*?(?:<\/div>|$)/gis;
const LINK_TARGET = /\]\([^\s()]*(?:\)| ")|<https?:[^\s<>]*>/g;
const CONTAINER_MARKERS = /^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])[ \t])*/;
const PERCENTAGE = /^\p{N}%%(?![\p{L}\p{N}])/u;
const ENDS_WITH_LETTER = /\p{L}$/u;
const BLANK_REST_OF_LINE = /[ \t]*$/my;

/** `body` is `markdown` with blank front matter, in which `%%` is no delimiter. */
export function withoutObsidianComments(markdown: string, body = markdown): UncommentedText {
  if (!body.includes(DELIMITER)) return { text: markdown, notices: [] };
  const notices: CommentNotice[] = [];
  let text = body;
  let pairing = pairingOf(text);
  // A fence in a comment can turn a later comment into code, until the first one is removed.
  for (let pass = 0; pass < MAX_PASSES && pairing.comments.length > 0; pass++) {
    for (const notice of noticesOf(text, pairing)) notices.push(notice);
    text = withoutRanges(text, pairing.comments);
    pairing = pairingOf(text);
  }
  const remaining = [...pairing.unpaired, ...pairing.comments.map(({ start }) => start)];
  const { lineOf } = linesOf(text);
  for (const line of remaining.map(lineOf)) notices.push({ is: 'unpaired', line, lastLine: line });
  for (const line of pairsInAccidentalCode(text).map(lineOf)) notices.push({ is: 'code', line, lastLine: line });
  if (text === body) return { text: markdown, notices };
  return { text: withStartOf(markdown, body, text), notices };
}

/** Returns the ranges of the comments that consist of whole lines. */
export function blockComments(body: string): Comment[] {
  const isBlock = ({ start, end }: Comment): boolean => /[\r\n]/.test(body[start - 1] ?? '\n') && endsLine(body, end);
  return pairingOf(body)
    .comments.flatMap((comment) => (comment.innerDelimiters === 0 ? [comment] : fencedParts(body, comment)))
    .filter(isBlock);
}

/** Returns the zero-based last line of the comment that continues after a line, if there is one. */
export function endOfCommentAt(body: string, line: number): number | undefined {
  const { lineOf } = linesOf(body);
  const comment = pairingOf(body).comments.find(({ start, end }) => lineOf(start) <= line && line < lineOf(end));
  return comment && lineOf(comment.end);
}

/** Escapes the unpaired delimiters of a text, which would pair with those of the document that it is copied into. */
export function withEscapedDelimiters(markdown: string): string {
  if (!markdown.includes(DELIMITER)) return markdown;
  const offsets = blocksOfDelimiters(markdown);
  // An escape would change a bare URL.
  return markdown.replace(/:\/\/\S*|%%/g, (match, offset: number) => (offsets.has(offset) ? '%&#37;' : match));
}

/** `firstLine` is the zero-based line of the file at which the uncommented text starts. */
export function commentWarnings(file: string, notices: readonly CommentNotice[], firstLine = 0): string[] {
  const warnings = notices
    .toSorted((a, b) => a.line - b.line)
    .map((notice) => `${file}, line ${firstLine + notice.line + 1}: ${noticeText(notice, firstLine)}`);
  return [...new Set(warnings)];
}

function noticesOf(text: string, { comments }: Pairing): CommentNotice[] {
  const { lineOf } = linesOf(text);
  return comments.map(({ start, end, innerDelimiters }) => ({
    is: innerDelimiters > 0 ? 'ambiguous' : 'comment',
    line: lineOf(start),
    lastLine: lineOf(end),
  }));
}

function noticeText({ is, line, lastLine }: CommentNotice, firstLine: number): string {
  if (is === 'unpaired') return `A %% is unpaired, so the text after it is included. ${ADVICE}`;
  if (is === 'code') return 'A %%comment%% is included, because indentation or a backtick makes it code.';
  const omitted = 'An Obsidian comment (%%) is omitted.';
  const end = `line ${firstLine + lastLine + 1}`;
  if (is === 'comment') return line === lastLine ? omitted : `${omitted} It ends in ${end}.`;
  return `${omitted} Its end is ambiguous, so all text up to ${end} is omitted. ${ADVICE}`;
}

/** Restores the front matter. `text` is `body` without its comments, so the two start alike. */
function withStartOf(markdown: string, body: string, text: string): string {
  const firstDelimiter = body.indexOf(DELIMITER);
  return markdown.slice(0, markdown.length - body.length + firstDelimiter) + text.slice(firstDelimiter);
}

/** Pairs those delimiters of an ambiguous comment that are alone in their lines. An odd number of them gives no pair. */
function fencedParts(body: string, { start, end }: Comment): Comment[] {
  const offsets = [...body.slice(start, end).matchAll(LONE_DELIMITER)].map(({ index }) => start + index);
  if (offsets.length % 2 === 1) return [];
  return offsets.flatMap((offset, k) =>
    k % 2 === 0 ? { start: offset, end: offsets[k + 1]! + DELIMITER.length } : [],
  );
}

function withoutRanges(body: string, comments: readonly Comment[]): string {
  const { lineBefore } = linesOf(body);
  let text = body.slice(0, comments[0]!.start);
  for (const [k, { start, end }] of comments.entries())
    text += remainderOf(lineBefore(start), body.slice(start, end), body.slice(end, comments[k + 1]?.start));
  return text;
}

function linesOf(body: string): { lineOf: (offset: number) => number; lineBefore: (offset: number) => string } {
  const starts = lineStarts(body);
  const lineOf = (offset: number): number => positionAt(starts, offset).line - 1;
  return { lineOf, lineBefore: (offset) => body.slice(starts[lineOf(offset)], offset) };
}

function pairingOf(body: string): Pairing {
  if (!body.includes(DELIMITER)) return { comments: [], unpaired: [] };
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
  const comments = outermost(
    pairs.map(([opening, closing]) => ({ start: opening.offset, end: closing.offset + DELIMITER.length })),
  );
  const counts = comments.map(() => 0);
  const unpaired: number[] = [];
  let at = 0;
  for (const { offset } of delimiters) {
    while (at < comments.length && comments[at]!.end <= offset) at++;
    if (at < comments.length && comments[at]!.start <= offset) counts[at]!++;
    else unpaired.push(offset);
  }
  return { comments: comments.map((comment, k) => ({ ...comment, innerDelimiters: counts[k]! - 2 })), unpaired };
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
  const tokens = numberedTokens(body);
  const inCode = new Set(tokens.flatMap(codeOf).flatMap(offsetsIn));
  const blockOf = new Map(tokens.flatMap(({ content }, block) => offsetsIn(content).map((offset) => [offset, block])));
  const blocks = new Map<number, number>();
  for (const { index } of body.matchAll(UNESCAPED_DELIMITER))
    // A link definition has no token.
    if (!inCode.has(index)) blocks.set(index, blockOf.get(index) ?? tokens.length + index);
  return blocks;
}

/** An inline token has no position, so each delimiter gets its offset as a part of its text. */
function numberedTokens(body: string): Token[] {
  return parseMarkdown(body.replace(UNESCAPED_DELIMITER, (_, offset: number) => `%\uE000${offset}%`));
}

/** Returns the offset of each opening delimiter that has a closing one in the same accidental code. */
function pairsInAccidentalCode(body: string): number[] {
  if (!body.includes(DELIMITER)) return [];
  return numberedTokens(body)
    .flatMap(accidentalCodeOf)
    .map(offsetsIn)
    .flatMap((offsets) => offsets.filter((_, k) => k % 2 === 0 && k + 1 < offsets.length));
}

/** An indented line may be meant as a list item, and a backtick inside a word as an apostrophe. */
function accidentalCodeOf({ type, content, children }: Token): string[] {
  if (type === 'code_block') return [content];
  const spans = children ?? [];
  const followsWord = (k: number): boolean => ENDS_WITH_LETTER.test(spans[k - 1]?.content ?? '');
  return spans.filter(({ markup }, k) => markup.startsWith('`') && followsWord(k)).map((span) => span.content);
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
