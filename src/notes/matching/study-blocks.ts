/**
 * Splits study notes into blocks: headings, paragraphs and list items, each with its wrapped lines joined. A block can
 * be quoted with the blocks that belong to it.
 */
import { PARAGRAPH_DEPTH, markersOf, studyOutline } from './study-lines';
import type { StudyLine } from './study-lines';

export interface StudyBlock {
  /** The zero-based lines. `end` is exclusive. */
  readonly line: number;
  readonly end: number;
  /** Markdown, without the markers of headings, lists and quotes. */
  readonly text: string;
  /** The marker of a list item, such as `-` or `2.`, or ''. */
  readonly bullet: string;
  /** Lower for an enclosing block. */
  readonly depth: number;
  readonly isHeading: boolean;
  /** The nearest heading at or before the block. */
  readonly heading: string;
}

export interface StudyBlocks {
  readonly blocks: readonly StudyBlock[];
  /** Returns a block as the input of the matcher. */
  studyLineOf(block: StudyBlock): StudyLine;
}

const FRONT_MATTER = /^\uFEFF?---[ \t]*\r?\n(?:.*?\n)??(?:---|\.\.\.)[ \t]*(?:\r?\n|$)/s;

const COMMENT = /^[ \t]*<!--.*?(?:-->|$(?!\n))/gms;
const IMAGE = /!\[[^\]]*\]\([^)]*\)|<img\b[^>]*>/g;
const NOT_WORDS = /\[[^\]]*\]\([^)]*\)|\([^()]*\)|<[^>]*>|https?:\/\/\S+/g;
const WORD = /[\p{L}\p{N}]+(?:[-'’][\p{L}\p{N}]+)*/gu;
const BOLD_LINE = /^(?:\*\*[^*]+\*\*|__[^_]+__):?$/;
/** A shorter line was not wrapped, so the next line starts another block, as in a plan without bullets. */
const MIN_WRAPPED_CHARS = 40;
const MAX_BLOCK_CHARS = 2_000;
const MIN_PROSE_WORDS = 8;
const MIN_SENTENCE_WORDS = 5;

export function studyBlocks(markdown: string, path: string): StudyBlocks {
  const outline = studyOutline(markdown.replace(COMMENT, lineBreaksOf), path);
  const firstLine = lineBreaksOf(FRONT_MATTER.exec(markdown)?.[0] ?? '').length;
  const blocks: StudyBlock[] = [];
  let heading = '';
  let isWrapped = false;
  for (let line = firstLine; line < outline.lines.length; line++) {
    const depth = outline.depths[line]!;
    if (depth === 0) continue;
    const source = outline.lines[line]!;
    const { length, bullet } = markersOf(source);
    const text = source.slice(length).replace(IMAGE, '').trim();
    const isHeading = depth < PARAGRAPH_DEPTH;
    const previous = blocks.at(-1);
    if (isHeading) heading = text.replace(/ #+$/, '');
    if (isWrapped && previous?.end === line && !isHeading && bullet === '' && previous.text.length < MAX_BLOCK_CHARS)
      blocks[blocks.length - 1] = { ...previous, end: line + 1, text: `${previous.text} ${text}` };
    else if (text !== '') blocks.push({ line, end: line + 1, text, bullet, depth, isHeading, heading });
    isWrapped = !isHeading && text.length >= MIN_WRAPPED_CHARS && !isTableRow(text) && !BOLD_LINE.test(text);
  }
  return { blocks, studyLineOf };

  function studyLineOf({ line, end }: StudyBlock): StudyLine {
    const first = outline.lineAt(line)!;
    const texts = Array.from({ length: end - line }, (_, k) => outline.lineAt(line + k)!.text);
    return { ...first, text: texts.join(' ') };
  }
}

/** Removes the front matter except its line breaks, so that the rest keeps its line numbers. */
export function withBlankFrontMatter(markdown: string): string {
  return markdown.replace(FRONT_MATTER, lineBreaksOf);
}

/** Whether a block introduces the following paragraphs: a heading, or a paragraph that is all bold. */
export function isTitle({ isHeading, bullet, text }: StudyBlock): boolean {
  return isHeading || (bullet === '' && BOLD_LINE.test(text));
}

export function isTableRow(text: string): boolean {
  return text.startsWith('|');
}

/** Whether a block is a sentence or longer, not a bare term. Links and remarks in parentheses don't count. */
export function isProse({ text, isHeading }: StudyBlock): boolean {
  if (isHeading || isTableRow(text)) return false;
  const words = text.replace(NOT_WORDS, ' ').match(WORD)?.length ?? 0;
  return words >= (/[.!][*_]*$/.test(text) ? MIN_SENTENCE_WORDS : MIN_PROSE_WORDS);
}

/** Returns the text below a title up to the next title, or the sub-items of another block, up to `maxChars`. */
export function blocksBelow(blocks: readonly StudyBlock[], at: number, maxChars: number): StudyBlock[] {
  const block = blocks[at]!;
  const below: StudyBlock[] = [];
  let chars = 0;
  for (let k = at + 1; k < blocks.length && chars < maxChars; k++) {
    const next = blocks[k]!;
    if (isTitle(block) ? isTitle(next) : next.depth <= block.depth) break;
    if (!isTableRow(next.text)) below.push(next);
    chars += next.text.length;
  }
  return below;
}

/** Writes blocks as Markdown. The indentation is normalized, so that no item becomes code. */
export function markdownOf(blocks: readonly StudyBlock[]): string {
  const enclosing: StudyBlock[] = [];
  const texts = blocks.map((block) => {
    while (enclosing.length > 0 && enclosing.at(-1)!.depth >= block.depth) enclosing.pop();
    const indent = enclosing.map(({ bullet }) => ' '.repeat(bullet.length + 1)).join('');
    if (block.bullet === '') return indent + block.text;
    enclosing.push(block);
    return `${indent}${block.bullet} ${block.text}`;
  });
  return texts.join('\n\n');
}

function lineBreaksOf(text: string): string {
  return text.replace(/[^\n]+/g, '');
}
