/**
 * Line-based helpers for a text offset. They inspect only nearby text, so editing a long file costs no more than
 * parsing it.
 */
import { isLineBreak } from '../../base/wording/text';
import type { Tree } from '../parse/yaml-tree';

export function lineStart(text: string, offset: number): number {
  let start = offset;
  while (start > 0 && !isLineBreak(text[start - 1])) start--;
  return start;
}

/** Returns the end of the line, excluding the line break. */
export function lineEnd(text: string, offset: number): number {
  let end = offset;
  while (end < text.length && !isLineBreak(text[end])) end++;
  return end;
}

/** Returns the start of the next line, or the end of the text. */
export function nextLine(text: string, offset: number): number {
  const end = lineEnd(text, offset);
  return text.startsWith('\r\n', end) ? end + 2 : Math.min(end + 1, text.length);
}

/** Returns the end of the previous line, or -1 on the first line. */
export function lineBefore(text: string, offset: number): number {
  const start = lineStart(text, offset);
  if (start === 0) return -1;
  return text.startsWith('\r\n', start - 2) ? start - 2 : start - 1;
}

/** Returns the zero-based column of an offset, not counting a byte order mark. */
export function columnOf(text: string, offset: number): number {
  const start = lineStart(text, offset);
  return offset - start - (start === 0 && text.startsWith('\ufeff') ? 1 : 0);
}

/** Returns the number of leading spaces on the line. */
export function indentOf(text: string, offset: number): number {
  const start = lineStart(text, offset);
  let at = start;
  while (text[at] === ' ') at++;
  return at - start;
}

/** Whether only whitespace precedes the offset on its line. */
export function isFirstOnLine(text: string, offset: number): boolean {
  return /^\ufeff?[ \t]*$/.test(text.slice(lineStart(text, offset), offset));
}

export function isBlankLine(text: string, offset: number): boolean {
  return /^[ \t]*$/.test(text.slice(lineStart(text, offset), lineEnd(text, offset)));
}

export function isCommentLine(text: string, offset: number): boolean {
  return /^[ \t]*#/.test(text.slice(lineStart(text, offset), lineEnd(text, offset)));
}

/**
 * Returns the end of the last line of a node that ends at `offset`. This includes its trailing comment and any
 * following comment lines that are indented beyond `column`.
 */
export function endOfLines(text: string, offset: number, column: number): number {
  let end = lineEnd(text, offset);
  for (;;) {
    const next = nextLine(text, end);
    if (next <= end || next >= text.length || !isCommentLine(text, next) || indentOf(text, next) <= column) return end;
    end = lineEnd(text, next);
  }
}

/** Whether a map or list is in block style, as opposed to flow style. */
export function isBlock(text: string, tree: Tree | undefined): boolean {
  if (tree === undefined || tree.kind === 'scalar') return false;
  const first = text[tree.span.start];
  return tree.kind === 'list' ? first === '-' : first !== '{';
}

export function spaces(count: number): string {
  return ' '.repeat(count);
}
