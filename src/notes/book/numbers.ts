/** Finds the numbers of figures, and the edition, in English and Russian text. */
import { EDITIONS } from '../../base/edition';
import type { Edition } from '../../base/edition';

export interface FigureMention {
  /** Normalized, as `8-4`. */
  readonly number: string;
  readonly start: number;
  readonly end: number;
}

const FIGURE_WORD = String.raw`(?<!\p{L})(?:fig(?:ure)?s?|diagrams?|pic(?:ture)?s?|illustrations?|images?|рис|илл?|(?:рисун|картинк|иллюстраци|диаграмм|схем|фигур)\p{L}{1,4}|фиг)`;
const NUMBER = String.raw`(?<!\d)(\d{1,2})(?:[._]|\s?[\p{Pd}−]\s?)(\d{1,2})(?!\.?\d)`;
const NUMBERS = new RegExp(NUMBER, 'gu');
const RANGE_WORD = String.raw`to|through|по|до|\.{2,3}|[\p{Pd}…]`;
const RANGES = new RegExp(String.raw`${NUMBER}(?:\s?(?:${RANGE_WORD})\s?${NUMBER})?`, 'giu');
const MENTIONS = new RegExp(
  String.raw`${FIGURE_WORD}[\s.:_*#№-]{0,4}(?:(?:no|nr|number|номер)\.?\s?)?${NUMBER}(?:\s?(?:,|&|/|and|or|vs\.?|и|или|${RANGE_WORD})\s?${NUMBER})*`,
  'giu',
);
const FIGURE_WORDS = new RegExp(String.raw`${FIGURE_WORD}(?!\p{L})`, 'giu');
const BOOK_WORDS = /(?<!\p{L})(?:ddia|kleppmann|book|the|in|of|from|книг[аеи]|из|во?)(?!\p{L})/giu;
const QUESTION_WORDS = /(?<!\p{L})(?:what|does|is|shows?|explain|что|на|показ\p{L}+)(?!\p{L})/giu;
const ONLY_A_NUMBER = /^[^\p{L}\d]*(\d{1,2})[^\p{L}\d]{1,3}(\d{1,2})[^\p{L}\d]*$/u;
const BOOK_AND_NUMBER = new RegExp(String.raw`(?:ddia|kleppmann)[\s,:]+${NUMBER}`, 'iu');
const CHAPTER_PART = /(?<!\p{L})(?:ch(?:apter)?|гл(?:ав[аеы])?)\.?\s?(\d{1,2})(?!\d)/iu;
const FIGURE_PART = new RegExp(String.raw`${FIGURE_WORD}\.?\s?(\d{1,2})(?!\.?\d)`, 'iu');
/** The last chapter of the longer edition. A higher number, such as the percentile 99.9, is no figure. */
const MAX_CHAPTER = 14;

const EDITION_NAMES: { readonly [E in Edition]: RegExp } = {
  first: editionPattern(1, 'first|1st|перв'),
  second: editionPattern(2, 'second|2nd|втор'),
};

function editionPattern(digit: number, ordinals: string): RegExp {
  const ordinal = String.raw`(?:${ordinals}|${digit}-?)[а-я]{0,3}`;
  const name = String.raw`${ordinal}[\s-]?(?:edition|edn?|изд\p{L}*)|(?:edition|издание) ${digit}|${digit}e|ddia ?v?${digit}e?`;
  return new RegExp(String.raw`(?<![\p{L}\d.-])(?:${name})(?![\p{L}\d]|[.-]\d)`, 'iu');
}

/** Returns the edition that a text names, or else both. In “8-4 (second edition: 9-4)”, it applies to one number only. */
export function editionsIn(text: string): readonly Edition[] {
  const named = EDITIONS.filter((edition) => EDITION_NAMES[edition].test(text));
  return named.length > 0 && (text.match(NUMBERS)?.length ?? 0) <= 1 ? named : EDITIONS;
}

export function withoutEditions(text: string): string {
  return EDITIONS.reduce((rest, edition) => rest.replace(EDITION_NAMES[edition], ' '), text);
}

/** In running text, a number counts only after a word such as “figure” or “рис.”. */
export function figuresInText(text: string): FigureMention[] {
  return [...text.matchAll(MENTIONS)].flatMap(({ 0: mention, index: start }) =>
    [...mention.matchAll(RANGES)]
      .flatMap(numbersInRange)
      .map((number) => ({ number, start, end: start + mention.length })),
  );
}

/** Replaces the mentions with spaces, so that “figure 8-4” does not name the topic “figure 8” of Raft. */
export function withoutFigures(text: string): string {
  return text.replace(MENTIONS, (mention) => ' '.repeat(mention.length));
}

/** A query may also be just the number, with any separator: “8.4”, “DDIA fig 8 4”, “figure 4 in chapter 8”. */
export function figuresInQuery(query: string): string[] {
  const rest = withoutEditions(query).replace(FIGURE_WORDS, ' ').replace(BOOK_WORDS, ' ').replace(QUESTION_WORDS, ' ');
  const alone = ONLY_A_NUMBER.exec(rest);
  if (alone !== null && Number(alone[1]) <= MAX_CHAPTER) return [numberOf(alone)];
  const mentions = figuresInText(query);
  if (mentions.length > 0) return mentions.map(({ number }) => number);
  const [chapter, figure] = [CHAPTER_PART, FIGURE_PART].map((part) => part.exec(query)?.[1]);
  if (chapter !== undefined && figure !== undefined) return [`${Number(chapter)}-${Number(figure)}`];
  const afterBook = BOOK_AND_NUMBER.exec(query);
  return afterBook === null ? [] : [numberOf(afterBook)];
}

/** Expands “5-3 to 5-5”. A range stays in one chapter, so “figure 5-3 - 1.5 s of lag” names one figure. */
function numbersInRange(range: readonly string[]): string[] {
  const [chapter = 0, first = 0, lastChapter, last = 0] = range.slice(1).map(Number);
  if (chapter !== lastChapter || last < first) return [numberOf(range)];
  return Array.from({ length: last - first + 1 }, (_, i) => `${chapter}-${first + i}`);
}

function numberOf([, chapter, figure]: readonly string[]): string {
  return `${Number(chapter)}-${Number(figure)}`;
}
