/** Reads the lines of a user's study notes: which of them may name a topic, and under which headings and bullets. */
import { fencedLineFlags, mayHaveFence } from '../../base/markdown/code-fences';
import type { Edition } from '../../base/edition';
import { memoize } from '../../base/structures/memoize';
import { withoutFigures } from '../book/numbers';
import { UNKNOWN_PLACE, placeOfFile, placeOfHeading } from './book-place';
import type { BookPlace } from './book-place';
import { readChapterTitle } from './chapter-titles';

export interface StudyLine {
  /** The line, with spaces in place of its markers, tags, link targets and asides. Columns and bold markers are kept. */
  readonly text: string;
  readonly isHeading: boolean;
  /** The texts of the nearest enclosing bullets, plan lines and headings, innermost first. */
  readonly parents: readonly string[];
  readonly place: BookPlace;
  /** Whether the line is the heading of the chapters of its place. */
  readonly isChapterHeading: boolean;
}

export interface StudyOutline {
  /** The zero-based lines of the headings. */
  readonly headings: readonly number[];
  /** The depth of each line: lower for an enclosing line, and 0 for code and for an empty line. */
  readonly depths: Int32Array;
  /** Returns undefined for code and for an empty line. */
  lineAt(line: number): StudyLine | undefined;
  /** Returns a line as written, with its asides and images. */
  sourceAt(line: number): string;
}

const MAX_LINES = 50_000;
const MAX_LINE_CHARS = 1_000;
const MAX_PARENTS = 12;
/** The number of enclosing lines that can complete a name. */
const CONTEXT_LINES = 2;
/** Headings have a lower depth. */
export const PARAGRAPH_DEPTH = 7;
/** The start of a file, where it may state its edition. */
const INTRODUCTION_CHARS = 2_000;
/** The number of headings that are searched for the edition of the whole file. */
const MAX_EDITION_HEADINGS = 200;

const ORGANIZATIONAL_HEADING =
  /организаци\p{L}*(?:\s+(?:вопрос|момент)\p{L}*)?\W*$|оргвопрос|что дальше|содержание|оглавление|расписание|участники|объявлени|\b(?:contents|table of content|organi[sz]ation(?:al)?|logistics|housekeeping|admin|schedule|attendees|announcements|action items|next (?:steps|meeting|time)|what.s next|to-?do)\b/iu;
const ORGANIZATIONAL_LINE =
  /встреч|созвон|собираемся|ведущий:|\b(?:meet(?:ings?|up)|zoom|facilitator|volunteer\w*|snacks|pizza)\b/iu;
const MARKERS = /^[\s>]*((?:(?:[-+*]|\d{1,3}[.)])\s+)*)(?:\[[ xX]\]\s+)?(#{1,6}\s+)?/;
const UNDERLINE = /^ {0,3}(?:={2,}|-{2,})\s*$/;
const NOT_TEXT = /!\[[^\]]*\]\([^)]*\)|\]\([^)]*\)|<\/?[a-z][^>]*>|<!--.*/g;
/** A cross-reference, an example or a comparison in parentheses is not what its sentence is about. */
const ASIDE = /[(;,]\s*(?:see|cf\.|e\.g\.|for example|such as|like|similar to|см\.|например)[ ,][^()]*\)/gi;

// An edit changes few lines, so the results for the others are kept.
const cachedText = memoize(maskedMarkup, MAX_LINES);
const cachedTitle = memoize((line: string) => readChapterTitle(cachedText(line)), MAX_LINES);

/**
 * Finds the structure in one pass, without a Markdown parser, because it runs on every edit. If `markdown` is an extract,
 * `original` is the whole file, whose front matter may state the edition.
 */
export function studyOutline(markdown: string, path = '', readerEdition?: Edition, original = markdown): StudyOutline {
  const lines = markdown.split(/\r\n|[\r\n]/, MAX_LINES);
  const depths = new Int32Array(lines.length);
  const parentOf = new Int32Array(lines.length);
  const headings: number[] = [];
  const enclosing: number[] = [];
  const isFenced = mayHaveFence(markdown) ? fencedLineFlags(lines) : new Uint8Array(lines.length);
  lines.forEach((line, i) => {
    const depth = (depths[i] = isFenced[i] === 1 ? 0 : depthOf(line, lines[i + 1]));
    if (depth === 0) return;
    while (enclosing.length > 0 && depths[enclosing.at(-1)!]! >= depth) enclosing.pop();
    parentOf[i] = enclosing.at(-1) ?? -1;
    enclosing.push(i);
    if (depth < PARAGRAPH_DEPTH) headings.push(i);
  });
  const sourceAt = (at: number): string => lines[at]!.slice(0, MAX_LINE_CHARS);
  const titles = headings
    .slice(0, MAX_EDITION_HEADINGS)
    .map((at) => ({ title: cachedTitle(sourceAt(at)), depth: depths[at]! }));
  const filePlace = placeOfFile(path, titles, original.slice(0, INTRODUCTION_CHARS), readerEdition);
  const read = new Map<number, StudyLine>();
  return {
    headings,
    depths,
    sourceAt,
    lineAt: (at) => ((depths[at] ?? 0) === 0 ? undefined : readLine(at, MAX_PARENTS)),
  };

  function readLine(at: number, maxParents: number): StudyLine {
    const known = read.get(at);
    if (known !== undefined) return known;
    const parent = parentOf[at]! < 0 || maxParents === 0 ? undefined : readLine(parentOf[at]!, maxParents - 1);
    const text = cachedText(sourceAt(at));
    const isHeading = depths[at]! < PARAGRAPH_DEPTH;
    const inherited = parent?.place ?? filePlace;
    const own = isHeading ? placeOfHeading(cachedTitle(sourceAt(at)), inherited) : undefined;
    const line: StudyLine = {
      text,
      isHeading,
      parents: parent === undefined ? [] : [parent.text, ...parent.parents.slice(0, CONTEXT_LINES - 1)],
      place: own ?? inherited,
      isChapterHeading: own !== undefined,
    };
    read.set(at, line);
    return line;
  }
}

/** Reads a search query as a heading on its own. */
export function queryLine(query: string, readerEdition: Edition = 'first'): StudyLine {
  const text = query.slice(0, MAX_LINE_CHARS);
  const place = placeOfHeading(readChapterTitle(text), { ...UNKNOWN_PLACE, readerEdition });
  return { text, isHeading: true, parents: [], place: place ?? UNKNOWN_PLACE, isChapterHeading: place !== undefined };
}

/** Whether a line only organizes the group's meetings. */
export function isOrganizational({ text, isHeading, parents }: StudyLine): boolean {
  if (isHeading) return ORGANIZATIONAL_HEADING.test(text);
  return (ORGANIZATIONAL_LINE.test(text) && text.length < 120) || ORGANIZATIONAL_HEADING.test(parents[0] ?? '');
}

/** Returns the length of the markers at the start of a line, and its innermost list marker or ''. */
export function markersOf(line: string): { readonly length: number; readonly bullet: string } {
  const { 0: markers, 1: bullets = '' } = MARKERS.exec(line)!;
  return { length: markers.length, bullet: bullets.trim().split(/\s+/).at(-1)! };
}

/** Orders the kinds of line: headings by level, then paragraphs, then bullets by indentation. */
function depthOf(line: string, next = ''): number {
  if (line === '' || line.length > MAX_LINE_CHARS * 10 || UNDERLINE.test(line)) return 0;
  const { 0: markers, 1: bullets, 2: hashes } = MARKERS.exec(line)!;
  if (markers.length === line.length) return 0;
  if (hashes !== undefined) return hashes.trimEnd().length;
  if (markers === '' && UNDERLINE.test(next)) return next.includes('=') ? 1 : 2;
  return PARAGRAPH_DEPTH + (bullets === '' ? 0 : 1) + line.length - line.trimStart().length;
}

/** Keeps the text of a link, and the first and last name in a bare URL, which often give the topic. */
function maskedMarkup(line: string): string {
  const blank = (text: string): string => ' '.repeat(text.length);
  return withoutFigures(line.replace(MARKERS, blank))
    .replace(NOT_TEXT, blank)
    .replace(ASIDE, (aside) => ')'.padStart(aside.length))
    .replace(/https?:\/\/\S+/g, (url) => {
      const [, scheme = '', host = ''] = /^(\w+:\/\/)(\w*)/.exec(url)!;
      const last = /(?<=[^/][/#])[\w-]+(?=(?:\.html?)?\/?$)/.exec(url);
      const head = `${blank(scheme)}${host}`;
      return (last === null ? head : head.padEnd(last.index) + last[0]).padEnd(url.length);
    });
}
