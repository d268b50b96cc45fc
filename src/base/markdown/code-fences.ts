/**
 * Finds the fenced code blocks of a Markdown document by the block rules of CommonMark. A full parser is too slow for
 * callers that run on every edit. The scanner also tracks block quotes, list items and paragraphs, because they decide
 * how far a fence may be indented and where an unclosed block ends.
 */
import { htmlBlockEnd } from './html-blocks';

export interface FencedBlock {
  /** The zero-based line of the opening fence. */
  readonly first: number;
  /** The line of the closing fence or, without one, the last line of the content. */
  readonly last: number;
  /** The opening fence, if the block is unclosed and would absorb any text that is appended to the document. */
  readonly unclosedFence?: string;
}

interface FenceOptions {
  /** Whether the document can have HTML blocks, which contain no fences. The default is true. */
  readonly html?: boolean;
}

/** A block quote, or a list item as the indentation of its content. */
type Container = 'quote' | number;

/** The block that the innermost container ends with. `empty-item` is a list marker without content. */
type Leaf =
  | { readonly kind: 'none' | 'paragraph' | 'empty-item' }
  | { readonly kind: 'html'; readonly end: RegExp }
  | { readonly kind: 'fence'; readonly fence: string; readonly first: number };

/** The containers whose markers or indentation start a line, and the text after them. */
interface Prefix {
  readonly containers: readonly Container[];
  readonly rest: string;
}

const NONE: Leaf = { kind: 'none' };
const PARAGRAPH: Leaf = { kind: 'paragraph' };
const EMPTY_ITEM: Leaf = { kind: 'empty-item' };

const QUOTE_MARKER = /^ {0,3}> ?/;
/** After five spaces or more, the content is indented code, and only one space belongs to the marker. */
const LIST_MARKER = /^( {0,3}(?:[-+*]|(\d{1,9})[.)]))(?: {1,4}(?=[^ ])| |$)/;
/** A line with more backticks after the opening ones is inline code. */
const OPENING_FENCE = /^ {0,3}(`{3,}(?=[^`]*$)|~{3,})/;
const CLOSING_FENCE = /^ {0,3}(`{3,}|~{3,}) *$/;
const THEMATIC_BREAK = /^ {0,3}(?:(?:\* *){3,}|(?:- *){3,}|(?:_ *){3,})$/;
const HEADING = /^ {0,3}#{1,6}(?: |$)/;
const HEADING_UNDERLINE = /^ {0,3}(?:=+|-+) *$/;
const BLANK = /^ *$/;
const FENCE_CHARS_OR_TAG = /```|~~~|</;
const UNINDENTED = /^\S/;
const TAB_WIDTH = 4;
const CODE_INDENT = 4;
/** Deeper markers are read as text, which bounds the work for one line. */
const MAX_DEPTH = 40;

/** A quick test, which is much faster on a whole document than on each of its lines. */
export function mayHaveFence(text: string): boolean {
  return text.includes('```') || text.includes('~~~');
}

/** `lines` have no line endings. */
export function fencedBlocks(lines: readonly string[], { html = true }: FenceOptions = {}): FencedBlock[] {
  if (!lines.some(mayHaveFence)) return [];
  const blocks: FencedBlock[] = [];
  let containers: readonly Container[] = [];
  let leaf = NONE;
  let candidate = -1;
  for (let index = 0; index < lines.length; index++) {
    // The lines before the next candidate matter only from the start of its top-level block.
    if (index > candidate && leaf.kind !== 'fence' && leaf.kind !== 'html') {
      candidate = nextCandidate(lines, index);
      if (candidate === lines.length) break;
      const start = topLevelStart(lines, index, candidate);
      if (start !== undefined) [index, containers, leaf] = [start, [], NONE];
    }
    const continued = continuedContainers(expandTabs(lines[index]!), containers, leaf);
    const isInSameContainer = continued.containers.length === containers.length;
    if (leaf.kind === 'fence') {
      const isClosed = isInSameContainer && closes(continued.rest, leaf.fence);
      if (isInSameContainer && !isClosed) continue;
      blocks.push({ first: leaf.first, last: isClosed ? index : index - 1 });
      leaf = NONE;
      if (isClosed) continue;
    }
    if (leaf.kind === 'html' && isInSameContainer) {
      if (leaf.end.test(continued.rest)) leaf = NONE;
      continue;
    }
    const followsParagraph = leaf === PARAGRAPH;
    if (followsParagraph && isInSameContainer && HEADING_UNDERLINE.test(continued.rest)) {
      leaf = NONE;
      continue;
    }
    const opened = openedContainers(continued.rest, followsParagraph && isInSameContainer);
    const canContinueParagraph = followsParagraph && opened.containers.length === 0;
    leaf = leafOf(opened, index, canContinueParagraph, html);
    // A paragraph stays in its containers even if the line omits their markers (lazy continuation).
    if (canContinueParagraph && leaf === PARAGRAPH) continue;
    containers = [...continued.containers, ...opened.containers];
  }
  if (leaf.kind === 'fence') {
    const block: FencedBlock = { first: leaf.first, last: lines.length - 1 };
    blocks.push(containers.length === 0 ? { ...block, unclosedFence: leaf.fence } : block);
  }
  return blocks;
}

/** Returns 1 for each line of a fenced block, including its fences, and 0 for the other lines. */
export function fencedLineFlags(lines: readonly string[]): Uint8Array {
  const flags = new Uint8Array(lines.length);
  for (const { first, last } of fencedBlocks(lines)) flags.fill(1, first, last + 1);
  return flags;
}

/** Returns the first line from `from` that may open a fence or an HTML block, or else the number of lines. */
function nextCandidate(lines: readonly string[], from: number): number {
  let index = from;
  while (index < lines.length && !FENCE_CHARS_OR_TAG.test(lines[index]!)) index++;
  return index;
}

/** Returns the last unindented line after an empty line, in `(after, last]`. Such a line closes all containers. */
function topLevelStart(lines: readonly string[], after: number, last: number): number | undefined {
  for (let index = last; index > after; index--)
    if (lines[index - 1] === '' && UNINDENTED.test(lines[index]!)) return index;
  return undefined;
}

function continuedContainers(line: string, open: readonly Container[], leaf: Leaf): Prefix {
  let rest = line;
  for (const [depth, container] of open.entries()) {
    const isEmptyItem = leaf === EMPTY_ITEM && depth === open.length - 1;
    const width = continuationWidth(rest, container, isEmptyItem);
    if (width === undefined) return { containers: open.slice(0, depth), rest };
    rest = rest.slice(width);
  }
  return { containers: open, rest };
}

/** Returns the number of columns that continue a container, or undefined if the text is outside it. */
function continuationWidth(text: string, container: Container, isEmptyItem: boolean): number | undefined {
  if (container === 'quote') return QUOTE_MARKER.exec(text)?.[0].length;
  // A list item can start with at most one blank line.
  if (BLANK.test(text)) return isEmptyItem ? undefined : 0;
  return indentOf(text) >= container ? container : undefined;
}

function openedContainers(text: string, isInParagraph: boolean): Prefix {
  const containers: Container[] = [];
  let rest = text;
  while (containers.length < MAX_DEPTH) {
    const quoteWidth = QUOTE_MARKER.exec(rest)?.[0].length;
    const width = quoteWidth ?? listItemWidth(rest, isInParagraph && containers.length === 0);
    if (width === undefined) break;
    containers.push(quoteWidth === undefined ? width : 'quote');
    rest = rest.slice(width);
  }
  return { containers, rest };
}

/** Returns the indentation of the content, if the text starts a list item. */
function listItemWidth(text: string, isInParagraph: boolean): number | undefined {
  const match = LIST_MARKER.exec(text);
  if (match === null || THEMATIC_BREAK.test(text)) return undefined;
  const [prefix, marker = '', number = '1'] = match;
  const isEmpty = BLANK.test(text.slice(prefix.length));
  // A wrapped sentence can start with a number, so only a first item with content interrupts a paragraph.
  if (isInParagraph && (isEmpty || Number(number) !== 1)) return undefined;
  return isEmpty ? marker.length + 1 : prefix.length;
}

function leafOf({ containers, rest }: Prefix, line: number, canContinueParagraph: boolean, html: boolean): Leaf {
  if (BLANK.test(rest)) return typeof containers.at(-1) === 'number' ? EMPTY_ITEM : NONE;
  if (indentOf(rest) >= CODE_INDENT) return canContinueParagraph ? PARAGRAPH : NONE;
  const fence = OPENING_FENCE.exec(rest)?.[1];
  if (fence !== undefined) return { kind: 'fence', fence, first: line };
  const end = html ? htmlBlockEnd(rest, canContinueParagraph) : undefined;
  if (end !== undefined) return end.test(rest) ? NONE : { kind: 'html', end };
  return HEADING.test(rest) || THEMATIC_BREAK.test(rest) ? NONE : PARAGRAPH;
}

/** A closing fence has the character of the opening fence, and at least its length. */
function closes(text: string, opening: string): boolean {
  return CLOSING_FENCE.exec(text)?.[1]?.startsWith(opening) === true;
}

function indentOf(text: string): number {
  return text.search(/[^ ]|$/);
}

/** Also removes a byte-order mark, which takes no column. */
function expandTabs(line: string): string {
  const text = line.startsWith('\uFEFF') ? line.slice(1) : line;
  if (!text.includes('\t')) return text;
  return text.split('\t').reduce((left, part) => left + ' '.repeat(TAB_WIDTH - (left.length % TAB_WIDTH)) + part);
}
