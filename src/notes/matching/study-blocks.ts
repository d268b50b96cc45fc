/**
 * Groups the shown lines of study notes into blocks: headings, paragraphs and list items, each with its wrapped lines
 * joined. A block can be quoted with the blocks that belong to it.
 */
import type { Edition } from '../../base/edition';
import type { Inline } from '../../rpc/messages';
import { inlineText } from '../markdown/inline';
import { isAmbiguous, withoutObsidianComments } from '../markdown/obsidian-comments';
import { titlesInPath } from './chapter-titles';
import { isBibliographyEntry } from './citations';
import { figuresOf } from './figures';
import type { Figure } from './figures';
import { shownLines } from './shown-lines';
import type { ShownLine } from './shown-lines';
import { PARAGRAPH_DEPTH, markersOf, queryLine, studyOutline } from './study-lines';
import type { StudyLine } from './study-lines';

export interface StudyBlock {
  /** The zero-based lines. `end` is exclusive. */
  readonly line: number;
  readonly end: number;
  /** The input of the matcher, without the markers of headings, lists and quotes. */
  readonly text: string;
  /** Returns the content for display. */
  readonly inline: () => Inline[];
  /** Returns the paragraphs of the footnotes that the block cites. */
  readonly footnotes?: () => Pick<StudyBlock, 'line' | 'text' | 'inline'>[];
  /** The marker of a list item, such as `-` or `2.`, or ''. */
  readonly bullet: string;
  /** Lower for an enclosing block. */
  readonly depth: number;
  readonly isHeading: boolean;
  /** A list item that serves as the title of the paragraphs after it. */
  readonly isLabel?: boolean;
  /** The name of a file that starts without a heading. It serves as that heading, and has no lines. */
  readonly isFileName?: boolean;
  /** A block with an ambiguous `%%`, after which the text may be meant as a comment. */
  readonly endsPassage?: boolean;
  /** The plain text of the nearest heading at or before the block. */
  readonly heading: string;
  /** The index of that heading among the blocks, or -1. */
  readonly headingIndex: number;
}

export interface StudyBlocks {
  readonly blocks: readonly StudyBlock[];
  readonly figures: readonly Figure[];
  /** Returns a block as the input of the matcher. */
  studyLineOf(block: StudyBlock): StudyLine;
}

const FRONT_MATTER = /^\uFEFF?---[ \t]*\r?\n(?:.*?\n)??(?:---|\.\.\.)[ \t]*(?:\r?\n|$)/s;

const NOT_WORDS = /\[[^\]]*\]\([^)]*\)|\([^()]*\)|<[^>]*>|https?:\/\/\S+/g;
const WORD = /[\p{L}\p{N}]+(?:[-'’][\p{L}\p{N}]+)*/gu;
const BARE_ADDRESS = /^<?https?:\S+$/;
const SOURCE_LINE = /^[*_]*(?:sources?|источники?)[*_]*:/i;
/** Jekyll's attributes of the previous block, such as `{: .no_toc }`. */
const ATTRIBUTE_LIST = /^\{:[^{}]*\}$/;
/** A link, a tag such as `#Riak`, or a block id such as `^2864e8`. */
const LINK_OR_TAG = /(?:(?:see|см\.) )?\[[^[\]]*\]\([^()]*\)|[#^][\wа-яё/-]+/gi;
/** A line of Obsidian's tags, with or without a label. A number such as `#1` is no tag. */
const TAG_LINE = /^(?:[*_]*(?:tags?|теги|тэги)[*_]*:+[*_]*\s*)?(?:#\d*[\p{L}_][\p{L}\p{N}_/-]*(?:[\s,]+|$))+$/iu;
/** Matches a sentence that ends with its only bold term, as in “Another anomaly: **write skew**.” */
const ANNOUNCEMENT = /^[^*_.]+(\*\*|__)[^*_]+\1[.:]$/;
const EMPHASIZED_LINE = /^(?:(\*{1,3})[^*]+\1|(_{1,3})[^_]+\2):?$/;
/** The start of a paragraph on a new subject: emphasis, or a label other than “Solution:” or “Example:”. */
const NEW_SUBJECT =
  /^(?![*_]*(?:solution|example|problem|решени|пример|проблем))(?:[*_]|[^.,]{1,50}(?::\s|\s[-–—]\s))/i;
/** The next paragraph answers a problem statement, whatever its label. */
const PROBLEM = /^[*_]*(?:problem|проблема)[*_]*:/i;
/** A shorter line was not wrapped, so the next line starts another block, as in a plan without bullets. */
const MIN_WRAPPED_CHARS = 40;
const MAX_BLOCK_CHARS = 2_000;
const MAX_TITLE_CHARS = 80;
/** A shorter text only introduces the subsections or the paragraphs after it. */
const MIN_SECTION_CHARS = 300;
const MAX_EXCERPT_CHARS = 1_500;
const MAX_SECTION_CHARS = 6_000;
const PLAN_SAMPLE_BLOCKS = 40;
const MAX_PROSE_SHARE_OF_PLAN = 0.25;
const MIN_PROSE_WORDS = 8;
const MIN_SENTENCE_WORDS = 5;

export function studyBlocks(markdown: string, path: string, readerEdition?: Edition): StudyBlocks {
  const body = withBlankFrontMatter(markdown.replace(/\r\n?/g, '\n')).replace(/^\uFEFF/, '');
  const { text: uncommented, notices } = withoutObsidianComments(body);
  const ambiguousLines = new Set(notices.filter(isAmbiguous).map(({ line }) => line));
  const { lines, tokens, inlineOf, footnotesOf } = shownLines(uncommented);
  const outline = studyOutline(outlineSource(lines), path, readerEdition, markdown);
  const outlined = lines.filter(({ line }) => (outline.depths[line] ?? 0) > 0);
  const opening = outlined[0] && outline.lineAt(outlined[0].line);
  const fileTitles = opening?.isHeading === false ? titlesInPath(path).slice(-1).filter(Boolean).map(fileTitleOf) : [];
  let heading = '';
  let headingIndex = fileTitles.length - 1;
  const written = groupWrapped(outlined).map((group, index): StudyBlock => {
    const { line, text, inline } = contentOf(group);
    const depth = outline.depths[line]!;
    const isHeading = depth < PARAGRAPH_DEPTH;
    if (isHeading) [heading, headingIndex] = [inlineText(inline()).trim(), fileTitles.length + index];
    const footnotes: StudyBlock['footnotes'] = () => groupWrapped(footnotesOf(group)).map(contentOf);
    const { bullet } = markersOf(group[0]!.markers);
    const { end } = group.at(-1)!;
    const block = { line, end, text, inline, footnotes, bullet, depth, isHeading, heading, headingIndex };
    const endsPassage = Array.from({ length: end - line }, (_, k) => line + k).some((each) => ambiguousLines.has(each));
    return endsPassage ? { ...block, endsPassage } : block;
  });
  const blocks = [...fileTitles, ...written];
  return {
    blocks: blocks.map((block, at) => (isLabelAt(blocks, at) ? { ...block, isLabel: true } : block)),
    figures: figuresOf(tokens, new Set(written.filter(isQuotable).map(({ line }) => line))),
    studyLineOf,
  };

  function contentOf(group: readonly ShownLine[]): Pick<StudyBlock, 'line' | 'text' | 'inline'> {
    return { line: group[0]!.line, text: group.map(({ text }) => text).join(' '), inline: () => inlineOf(group) };
  }

  function studyLineOf({ line, end, text, isFileName }: StudyBlock): StudyLine {
    if (isFileName === true) return { ...queryLine(text), place: opening!.place };
    const first = outline.lineAt(line)!;
    const texts = Array.from({ length: end - line }, (_, k) => outline.lineAt(line + k)?.text ?? []);
    return { ...first, text: texts.flat().join(' ') };
  }
}

function fileTitleOf(text: string): StudyBlock {
  const inline = (): Inline[] => [{ kind: 'text', text }];
  const position = { line: 0, end: 0, depth: 1, heading: '', headingIndex: 0 };
  return { ...position, text, inline, bullet: '', isHeading: true, isFileName: true };
}

/** Recognizes a short numbered or emphasized item that is alone in its list, and that a paragraph follows. */
function isLabelAt(blocks: readonly StudyBlock[], at: number): boolean {
  const [previous, block, next] = [blocks[at - 1], blocks[at]!, blocks[at + 1]];
  if (block.bullet === '' || block.isHeading || next?.depth !== PARAGRAPH_DEPTH) return false;
  const isNumbered = ({ bullet }: StudyBlock): boolean => /\d/.test(bullet);
  const continuesList = previous?.depth === block.depth && isNumbered(previous) === isNumbered(block);
  return !continuesList && (isNumbered(block) || EMPHASIZED_LINE.test(block.text)) && !isProse(block);
}

/** Writes each shown line at its line number, so that hidden text names no topic and encloses no line. */
function outlineSource(lines: readonly ShownLine[]): string {
  const sources: string[] = [];
  for (const { line, markers, text } of lines) sources[line] = markers + text;
  return sources.join('\n');
}

function groupWrapped(lines: readonly ShownLine[]): ShownLine[][] {
  const groups: ShownLine[][] = [];
  let chars = 0;
  for (const line of lines) {
    const previous = groups.at(-1)?.at(-1);
    if (previous === undefined || chars >= MAX_BLOCK_CHARS || !isWrapped(previous, line)) {
      groups.push([]);
      chars = 0;
    }
    groups.at(-1)!.push(line);
    chars += line.text.length;
  }
  return groups;
}

function isWrapped({ text, isLastOfBlock, end }: ShownLine, next: ShownLine): boolean {
  if (isLastOfBlock || end !== next.line || markersOf(next.markers).bullet !== '') return false;
  if (TAG_LINE.test(text) || TAG_LINE.test(next.text)) return false;
  return text.length >= MIN_WRAPPED_CHARS && !isTableRow(text) && !EMPHASIZED_LINE.test(text);
}

/** Removes the front matter except its line breaks, so that the rest keeps its line numbers. */
export function withBlankFrontMatter(markdown: string): string {
  return markdown.replace(FRONT_MATTER, lineBreaksOf);
}

/** Whether a block introduces the following paragraphs: a heading, a label, or a short paragraph that is all emphasized. */
export function isTitle({ isHeading, isLabel = false, bullet, text }: StudyBlock): boolean {
  return isHeading || isLabel || (bullet === '' && text.length <= MAX_TITLE_CHARS && EMPHASIZED_LINE.test(text));
}

export function isTableRow(text: string): boolean {
  return text.startsWith('|');
}

/** Whether a figure can illustrate a block. */
export function isQuotable(block: StudyBlock): boolean {
  return block.isFileName !== true && !isTableRow(block.text) && !isMetadata(block);
}

/** Whether a block only describes or classifies the text, or names its sources. */
export function isMetadata(block: StudyBlock): boolean {
  const { text, isHeading } = block;
  if (SOURCE_LINE.test(text) || ATTRIBUTE_LIST.test(text) || isNavigation(block)) return true;
  return !isHeading && (TAG_LINE.test(text) || isBibliographyEntry(text));
}

/** Whether a paragraph has only links and tags. */
function isNavigation({ text, depth }: StudyBlock): boolean {
  if (depth !== PARAGRAPH_DEPTH) return false;
  const rest = text.replace(LINK_OR_TAG, '');
  return rest !== text && rest.search(WORD) < 0;
}

/** Whether a block is a sentence or longer, not a bare term. Links and remarks in parentheses don't count. */
export function isProse({ text, isHeading }: StudyBlock): boolean {
  if (isHeading || isTableRow(text)) return false;
  const words = text.replace(NOT_WORDS, ' ').match(WORD)?.length ?? 0;
  return words >= (/[.!][*_]*$/.test(text) ? MIN_SENTENCE_WORDS : MIN_PROSE_WORDS);
}

/** Whether the section of a heading is mostly bare terms, as the plan of a meeting is. */
export function isListOfTerms(blocks: readonly StudyBlock[], headingIndex: number): boolean {
  const start = headingIndex + 1;
  const section = blocks.slice(start, start + PLAN_SAMPLE_BLOCKS).filter((each) => each.headingIndex === headingIndex);
  return section.filter(isProse).length <= Math.max(1, section.length * MAX_PROSE_SHARE_OF_PLAN);
}

/** Returns the section of a title, or the sub-items of another block, up to `maxChars`. */
export function blocksBelow(blocks: readonly StudyBlock[], at: number, maxChars = MAX_EXCERPT_CHARS): StudyBlock[] {
  const block = blocks[at]!;
  const below: StudyBlock[] = [];
  let chars = 0;
  for (let k = at + 1; k < blocks.length && chars < maxChars; k++) {
    const next = blocks[k]!;
    if (!belongsTo(block, next, chars)) break;
    if (isMetadata(next)) continue;
    if (!isTableRow(next.text) && !BARE_ADDRESS.test(next.text)) below.push(next);
    chars += next.text.length;
  }
  // A final title introduces code, a picture or omitted text.
  const minBlocks = below[0]?.isHeading === true ? 0 : 1;
  return below.slice(0, Math.max(minBlocks, below.findLastIndex((each) => !isTitle(each)) + 1));
}

/** Returns the whole section of a title. A short paragraph continues with the next one, unless the subject changes. */
export function explanationOf(blocks: readonly StudyBlock[], at: number): StudyBlock[] {
  const [block, next] = [blocks[at]!, blocks[at + 1]];
  if (isTitle(block)) return blocksBelow(blocks, at, MAX_SECTION_CHARS);
  const isParagraph = (each: StudyBlock): boolean =>
    each.depth === PARAGRAPH_DEPTH && isProse(each) && !isMetadata(each);
  const isIntroduction = block.text.length < MIN_SECTION_CHARS && isParagraph(block);
  const keepsSubject = ({ text }: StudyBlock): boolean => PROBLEM.test(block.text) || !NEW_SUBJECT.test(text);
  const continues = isIntroduction && next !== undefined && isParagraph(next) && keepsSubject(next);
  return continues ? [next, ...blocksBelow(blocks, at + 1)] : blocksBelow(blocks, at);
}

/** Returns the explanation of a block. Without one, a short block can continue in the next blocks of its level. */
export function blocksFollowing(blocks: readonly StudyBlock[], at: number): StudyBlock[] {
  const block = blocks[at]!;
  const following = explanationOf(blocks, at);
  if (following.length > 0 || isTitle(block)) return following;
  let chars = block.text.length;
  for (let k = at + 1; k < blocks.length && chars < MIN_SECTION_CHARS; k++) {
    const next = blocks[k]!;
    if (next.depth < block.depth || !isProse(next) || isMetadata(next) || NEW_SUBJECT.test(next.text)) break;
    following.push(next);
    chars += next.text.length;
  }
  return following;
}

/** Omits the later blocks that exceed `maxChars`. The first block is always included. */
export function withinChars<T extends Pick<StudyBlock, 'text'>>(
  blocks: readonly T[],
  maxChars = MAX_EXCERPT_CHARS,
): T[] {
  let chars = 0;
  return blocks.filter(({ text }, k) => (chars += text.length) <= maxChars || k === 0);
}

/** `chars` is the length of the text between the two blocks. */
function belongsTo(block: StudyBlock, next: StudyBlock, chars: number): boolean {
  const isNested = next.depth > block.depth;
  if (chars < MIN_SECTION_CHARS && explainsAnnouncement(block, next)) return true;
  if (!isTitle(block)) return isNested && (next.isLabel !== true || block.text.endsWith(':'));
  if (!block.isHeading) return !isTitle(next) || (block.isLabel === true && !next.isHeading && next.isLabel !== true);
  return !next.isHeading || (isNested && chars < MIN_SECTION_CHARS);
}

/** In a flat list, the sentences after an item that only announces a term explain it, up to the next term. */
function explainsAnnouncement(block: StudyBlock, next: StudyBlock): boolean {
  if (block.bullet === '' || next.depth !== block.depth || !ANNOUNCEMENT.test(block.text)) return false;
  return !isProse(block) && isProse(next) && !/\*\*|__/.test(next.text) && !NEW_SUBJECT.test(next.text);
}

function lineBreaksOf(text: string): string {
  return text.replace(/[^\n]+/g, '');
}
