/** Classifies the lines of a notes file: code, headings and author lines. */
import { lineStarts } from '../../scenario/parse/lines';
import { unescapedText } from '../markdown/markdown-text';
import { endsLikeAuthorLine, isAuthorRow, joinedAuthorLineAt, parseAuthorLine } from './author-line';
import type { AuthorLine } from './author-line';
import { commonMarkCode } from './code-lines';
import { notesFileCode } from '../../old-forms/flat-code-fences';
import type { DoubtfulLine } from '../../old-forms/flat-code-fences';
import { commentedLines } from './commented-lines';
import { parseLocationHeading } from './location-heading';

export interface Line {
  readonly start: number;
  /** End offset, excluding the line break. */
  readonly end: number;
  readonly text: string;
  /** Whether the line is a part of a fenced block, or of an Obsidian comment in a file. */
  readonly isCode: boolean;
  /** Set for an author line that was split from the end of other text. */
  readonly isJoined?: true;
}

const LINE_BREAK = /\r\n|[\r\n]/;
/** A formatter can wrap an author line at each space. */
const MAX_WRAPPED_LINES = 8;

/** Splits a notes file into lines. */
export function linesOfFile(text: string): { readonly lines: Line[]; readonly doubtful: DoubtfulLine | undefined } {
  const texts = text.split(LINE_BREAK);
  const { isCode, doubtful } = notesFileCode(texts, looksLikeNoteStart);
  // A note that is commented out remains a comment in the text of the previous note.
  if (text.includes('%%')) {
    const noteLines = texts.flatMap((line, k) => (isCode[k] === 0 && looksLikeNoteStart(line) ? k : []));
    for (const [first, last] of commentedLines(text, noteLines)) isCode.fill(1, first, last + 1);
  }
  return { lines: linesOf(text, texts, isCode), doubtful };
}

/** Splits the text of a new note into lines. `openFence` is the fence that is still open after the last line. */
export function linesOfNote(text: string): { readonly lines: Line[]; readonly openFence: string | undefined } {
  const texts = text.split(LINE_BREAK);
  const { isCode, openFence } = commonMarkCode(texts);
  return { lines: linesOf(text, texts, isCode), openFence };
}

function linesOf(text: string, texts: readonly string[], isFenced: Uint8Array): Line[] {
  return lineStarts(text).map((lineStart, k) => {
    // A merge can move a byte-order mark to any line.
    const start = text[lineStart] === '\uFEFF' ? lineStart + 1 : lineStart;
    const lineText = texts[k]!.slice(start - lineStart);
    return { start, end: start + lineText.length, text: lineText, isCode: isFenced[k] === 1 };
  });
}

/** Whether a line is a heading with a valid location, or an author line with a date. */
export function looksLikeNoteStart(line: string): boolean {
  const text = line.startsWith('\uFEFF') ? line.slice(1) : line;
  const heading = parseHeading(text);
  if (heading === undefined) return parseAuthorLine(text)?.date !== undefined;
  return parseLocationHeading(splitHeading(heading.words).location).ok;
}

export function authorLineOf({ text, isCode, isJoined }: Line): AuthorLine | undefined {
  if (isCode) return undefined;
  if (isAuthorRow(text)) return parseAuthorLine(text.slice(text.search(/[*_]/), text.search(/[*_][\s|]*$/) + 1));
  return parseAuthorLine(isJoined ? text.replace(/^[\s>]+/, '') : text);
}

/** Returns the lines with each author line on a line of its own, as it was before a formatter changed it. */
export function withSeparateAuthorLines(lines: readonly Line[]): Line[] {
  const pending = [...lines];
  const reversed: Line[] = [];
  while (pending.length > 0) {
    const parts = splitJoinedAuthorLine(popUnwrapped(pending));
    reversed.push(parts.pop()!);
    // The preceding text can end with another author line.
    pending.push(...parts);
  }
  return reversed.reverse();
}

/** Joins the parts of each wrapped author line. */
export function withUnwrappedAuthorLines(lines: readonly Line[]): Line[] {
  const pending = [...lines];
  const reversed: Line[] = [];
  while (pending.length > 0) reversed.push(popUnwrapped(pending));
  return reversed.reverse();
}

/** Removes the last line. If it ends a wrapped author line, removes all parts and returns them as one line. */
function popUnwrapped(lines: Line[]): Line {
  const last = lines.pop()!;
  if (last.isCode || !endsLikeAuthorLine(last.text)) return last;
  let text = last.text;
  let first = lines.length;
  while (!text.includes('—')) {
    const previous = lines[--first];
    const isInParagraph = previous !== undefined && !previous.isCode && previous.text.trim() !== '';
    if (!isInParagraph || lines.length - first >= MAX_WRAPPED_LINES) return last;
    text = `${previous.text} ${text.replace(/^[\s>]+/, '')}`;
  }
  if (first === lines.length || joinedAuthorLineAt(` ${text}`) < 0) return last;
  const [firstPart] = lines.splice(first);
  return { ...firstPart!, end: last.end, text };
}

/** A merge leaves no blank line before an author line, so a formatter treats it as a continuation of the text. */
function splitJoinedAuthorLine(line: Line): Line[] {
  const at = line.isCode || !line.text.endsWith('_') ? -1 : joinedAuthorLineAt(line.text);
  if (at < 0) return [line];
  const text = line.text.slice(0, at).trimEnd();
  if (text === '' || (text.endsWith('>') && /^[\s>]*$/.test(text))) return [{ ...line, isJoined: true }];
  return [
    { ...line, end: line.start + text.length, text },
    { ...line, start: line.start + at, text: line.text.slice(at), isJoined: true },
  ];
}

/**
 * Parses a line as a heading that starts a note. Markdown requires a space after `#`, but a valid location is accepted
 * without one, because the user clearly meant a heading.
 */
export function parseHeading(line: string): { readonly level: number; readonly words: string } | undefined {
  const hashes = /^ {0,3}(#{1,2})(?!#)/.exec(line);
  if (hashes === null) return undefined;
  const rest = line.slice(hashes[0].length);
  const title = stripClosingHashes(rest.trim());
  if (rest !== '' && !/^\s/.test(rest) && !parseLocationHeading(title).ok) return undefined;
  return { level: hashes[1]!.length, words: title };
}

/** Separates the visible text of a heading from the location in its comment. */
export function splitHeading(words: string): { readonly title: string; readonly location: string } {
  const start = words.indexOf('<!--');
  const end = start < 0 ? -1 : words.indexOf('-->', start);
  if (end < 0) {
    // A formatter escapes punctuation in the visible text, but not between backticks.
    const location = words.replace(/`[^`]*`|\\./g, (part) => (part.startsWith('`') ? part : unescapedText(part)));
    return { title: location, location };
  }
  const title = `${words.slice(0, start).trim()} ${words.slice(end + '-->'.length).trim()}`;
  return { title: unescapedText(title.trim()), location: words.slice(start + '<!--'.length, end).trim() };
}

/** Removes the optional closing hashes of a heading: `## The whole ##`. */
function stripClosingHashes(title: string): string {
  let end = title.length;
  while (title[end - 1] === '#') end--;
  return end === 0 || (end < title.length && /\s/.test(title[end - 1]!)) ? title.slice(0, end).trimEnd() : title;
}
