/** Plans the edit that puts a picture into Markdown: below a line, or in place of an image link. */
import type { Token } from 'markdown-it';
import { captionStartAt, isSourceLineAt } from '../markdown/captions';
import { isInsertedQuoteAt } from '../markdown/inserted-quotes';
import { parseInline, parseMarkdown } from '../markdown/markdown';
import { commentAfterLine } from '../markdown/obsidian-comments';
import { withBlankFrontMatter } from '../matching/study-blocks';
import { markersOf } from '../matching/study-lines';
import { picturePath } from './picture-path';
import { pointAfter, undividedBlockAt } from '../markdown/containers';
import type { InsertionPoint } from '../markdown/containers';

/** A zero-based line, and columns in it. `end` is exclusive. */
interface Span {
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

export interface PictureEdit extends Span {
  /** The line of `end`. */
  readonly endLine: number;
  readonly text: string;
}

export interface ImageLink extends Span {
  readonly src: string;
}

const LINE_BREAK = /\r\n|[\r\n]/;
const START_OF_FILE: InsertionPoint = { line: -1, indent: '' };
/** A blank line after such a line would end its list item. */
const EMPTY_ITEM = /^\s*(?:(?:[-+*]|\d{1,9}[.)])(?:\s+|$))+$/;
const DECISION_COMMENT = /^\s*<!--\s+faultline\s/;
const IMAGE_LINK = /!\[(?:\\.|[^\\[\]])*\]\((?:[^()]|\([^()]*\))*\)/g;

/** `text` starts with the result of `pictureMarkdown`. It goes after the diagrams that the line already has. */
export function insertionBelow(markdown: string, cursorLine: number, text: string): PictureEdit {
  const lines = markdown.split(LINE_BREAK);
  const point = insertionPoint(markdown, Math.max(0, Math.min(cursorLine, lines.length - 1)));
  // A cursor in a blank line selects that exact place.
  const last = isBlank(lines[point.line]) ? point : afterDiagrams(parseMarkdown(markdown), lines, point);
  return insertionAt(markdown, outsideComments(markdown, last), text);
}

/** Like `insertionBelow`, for a text that is not about the line, and so must not join the line's list item. */
export function insertionAfterList(markdown: string, line: number, text: string): PictureEdit {
  const point = insertionPoint(markdown, line);
  // The end of a list item also ends its unclosed code block.
  const outer = point.indent === '' ? point : { line: point.line, indent: '' };
  return insertionAt(markdown, outsideComments(markdown, outer), text);
}

/** Moves a point past an Obsidian comment, which would hide the new blocks, or before an unclosed one. */
export function outsideComments(markdown: string, point: InsertionPoint): InsertionPoint {
  const comment = commentAfterLine(withBlankFrontMatter(markdown), point.line);
  if (comment === undefined) return point;
  if (comment.last !== undefined) return outsideComments(markdown, insertionPoint(markdown, comment.last));
  const visible = markdown.split(LINE_BREAK).slice(0, comment.first);
  const last = visible.findLastIndex((text) => !isBlank(text));
  return last < 0 ? START_OF_FILE : insertionPoint(visible.join('\n'), last);
}

export function insertionAt(markdown: string, { line, indent, closer }: InsertionPoint, blocks: string): PictureEdit {
  if (line === START_OF_FILE.line) return { line: 0, start: 0, endLine: 0, end: 0, text: `${blocks}\n\n` };
  const lines = markdown.split(LINE_BREAK);
  const end = lines[line]!.length;
  const before = closer === undefined ? separatorAfter(lines, line) : `\n${indent}${closer}\n\n`;
  const after = isBlank(lines[line + 1]) ? '' : '\n';
  return { line, start: end, endLine: line, end, text: before + blocks.replace(/^(?=.)/gm, indent) + after };
}

/** Adds blocks after the caption and the quotes of the picture in a line. */
export function additionTo(markdown: string, pictureLine: number, text: string): PictureEdit {
  return insertionAt(markdown, insertionPoint(markdown, pictureLine), text);
}

/** Adds blocks directly after the block in a line, before its caption and its quotes. */
export function additionAfterBlock(markdown: string, line: number, text: string): PictureEdit {
  const tokens = parseMarkdown(withBlankFrontMatter(markdown));
  const point = pointAfter(tokens, markdown.split(LINE_BREAK), undividedBlockAt(tokens, line) ?? line);
  return insertionAt(markdown, point, text);
}

/** Returns the source from the picture in a line up to the next image or heading. */
export function insertedTextAt(markdown: string, pictureLine: number): string {
  const following = markdown.split(LINE_BREAK).slice(pictureLine + 1);
  const end = following.findIndex((text) => /^[\s*+-]*(?:!\[|#+ )/.test(text));
  return following.slice(0, end < 0 ? undefined : end).join('\n');
}

/** The caption is omitted if the link is within a text or a quote, or has a caption already. */
export function replacementOf(markdown: string, { line, start, end }: ImageLink, text: string): PictureEdit {
  const lines = markdown.split(LINE_BREAK);
  const source = lines[line]!;
  const [image = '', ...blocks] = text.split('\n\n');
  const point = insertionPoint(markdown, line);
  const isAlone = markersOf(source).length === start && isBlank(source.slice(end)) && !/^\s*>/.test(source);
  const added = isAlone && point.line === line ? blocks : blocks.filter((block) => block.startsWith('>'));
  if (added.length === 0) return { line, start, endLine: line, end, text: image };
  const below = insertionAt(markdown, point, added.join('\n\n'));
  const between = [source.slice(end), ...lines.slice(line + 1, point.line + 1)].join('\n');
  return { ...below, line, start, text: image + between + below.text };
}

/** Returns the image links that are outside code and comments. */
export function imageLinksIn(markdown: string): ImageLink[] {
  const lines = markdown.split(LINE_BREAK);
  return parseMarkdown(markdown).flatMap(({ map, children }) => {
    const shown = (children ?? []).filter(({ type }) => type === 'image').map(srcOf);
    if (map === null || shown.length === 0) return [];
    const links = lines.slice(...map).flatMap((text, k) => imageLinksOfLine(text, map[0] + k));
    return links.filter(({ src }) => shown.includes(src));
  });
}

/** Returns where a picture for a line goes: after its block, and after the caption and the quotes of that block. */
export function insertionPoint(markdown: string, line: number): InsertionPoint {
  const lines = markdown.split(LINE_BREAK);
  const body = withBlankFrontMatter(lines.join('\n'));
  const lastOfFrontMatter = body.split('\n').findLastIndex((text, k) => text !== lines[k]);
  if (line <= lastOfFrontMatter) return { line: lastOfFrontMatter, indent: '' };
  const tokens = parseMarkdown(body);
  const own = isBlank(lines[line]) && EMPTY_ITEM.test(lines[line - 1] ?? '') ? line - 1 : line;
  return afterTexts(tokens, lines, undividedBlockAt(tokens, own) ?? own);
}

function afterTexts(tokens: readonly Token[], lines: readonly string[], block: Token | number): InsertionPoint {
  const next = blockFrom(tokens, typeof block === 'number' ? block + 1 : block.map![1]);
  const isAttached = captionStartAt(tokens, next + 1) === 0 || isInsertedTextAt(tokens, next);
  return isAttached ? afterTexts(tokens, lines, tokens[next]!) : pointAfter(tokens, lines, block);
}

/** The comments with the decisions about private notes stand between the notes of a recording and its link. */
function isInsertedTextAt(tokens: readonly Token[], at: number): boolean {
  if (tokens[at]?.type === 'html_block' && DECISION_COMMENT.test(tokens[at].content))
    return isInsertedTextAt(tokens, at + 1);
  return isInsertedQuoteAt(tokens, at) || isSourceLineAt(tokens, at);
}

/** Moves a point past the inserted diagrams that follow it in the same list item. */
function afterDiagrams(tokens: readonly Token[], lines: readonly string[], point: InsertionPoint): InsertionPoint {
  const next = blockFrom(tokens, point.line + 1);
  if (tokens[next]?.type !== 'paragraph_open') return point;
  const [image, ...others] = tokens[next + 1]!.children ?? [];
  const isDiagram = others.length === 0 && picturePath(srcOf(image)) !== undefined;
  if (!isDiagram || !lines[tokens[next].map![0]]!.startsWith(`${point.indent}![`)) return point;
  return afterDiagrams(tokens, lines, afterTexts(tokens, lines, tokens[next]));
}

function blockFrom(tokens: readonly Token[], line: number): number {
  return tokens.findIndex(({ map }) => map !== null && map[0] >= line);
}

function imageLinksOfLine(text: string, line: number): ImageLink[] {
  return [...text.matchAll(IMAGE_LINK)].map(({ 0: link, index: start }) => {
    return { line, start, end: start + link.length, src: srcOf(parseInline(link)[0]) };
  });
}

/** Returns the line breaks that start a new paragraph at the end of a line. */
function separatorAfter(lines: readonly string[], line: number): string {
  if (!isBlank(lines[line])) return EMPTY_ITEM.test(lines[line]!) ? '\n' : '\n\n';
  return lines[line] === '' && isBlank(lines[line - 1] ?? '') ? '' : '\n';
}

function srcOf(image: Token | undefined): string {
  return String(image?.attrGet('src') ?? '');
}

function isBlank(text: string | undefined): boolean {
  return text?.trim() === '';
}
