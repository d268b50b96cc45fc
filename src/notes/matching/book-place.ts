/**
 * Decides which chapter and edition a part of the study notes is about. The editions number their chapters differently,
 * so a chapter's name takes precedence over its number, and a name with a number shows the edition. A number alone
 * follows the edition of the file, or else the reader's.
 */
import { EDITIONS } from '../../base/edition';
import type { Edition } from '../../base/edition';
import { memoize } from '../../base/structures/memoize';
import { chapterNumbered } from './book-chapters';
import { readChapterTitle, titlesInPath } from './chapter-titles';
import type { ChapterTitle } from './chapter-titles';

export interface BookPlace {
  /** The numbers in the first edition. Empty if the chapter is unknown. */
  readonly chapters: readonly number[];
  /** Undefined if the notes don't show their edition. */
  readonly edition: Edition | undefined;
  /** Applies to a number without a name if `edition` is undefined. */
  readonly readerEdition: Edition;
  /** Whether a name identified the chapter, and not only a number. */
  readonly isNamed: boolean;
}

/** A heading, or a name in the path of a file. */
export interface NestedTitle {
  readonly title: ChapterTitle;
  /** Lower for an enclosing title. */
  readonly depth: number;
}

export const UNKNOWN_PLACE: BookPlace = { chapters: [], edition: undefined, readerEdition: 'first', isNamed: false };

/** The file's name and two folders, which covers `06-replication/meeting-2/notes.md`. */
const MAX_CHAPTER_NAMES = 3;
/** A sentence that names an edition is about these notes only if it also has such a word. */
const ABOUT_THE_NOTES =
  /ddia|data.intensive|kleppman|\b(?:read|reads|reading|notes|use|using|follows?|based)\b|^[^a-zа-я]*(?:edition|first|second|st|nd|перв|втор|е изд)|клеппман|кабанчик|читае|читаю|конспект|заметки|издани[юя]/i;
/** An announcement or a comparison mentions the edition that the notes don't follow. */
const ABOUT_ANOTHER_EDITION =
  /\b(?:not|will|soon|yet|later|next|upcoming|also|adds?|unlike|further|in the)\b|n['’]t|скоро|выйдет|потом|(?:^|\s)(?:не|во?) /i;

const MAX_CACHED_TITLES = 1_000;
const cachedTitle = memoize(readChapterTitle, MAX_CACHED_TITLES);

/** Returns the place of a file. `introduction` is the start of its text. */
export function placeOfFile(
  path: string,
  headings: readonly NestedTitle[],
  introduction: string,
  readerEdition: Edition = 'first',
): BookPlace {
  const names = titlesInPath(path).map((name) => cachedTitle(name));
  const titles = [...names.map((title, i) => ({ title, depth: i - names.length })), ...headings];
  const edition =
    firstOf(titles, ({ title }) => editionOfNames(title.numbers, title.parts)) ??
    firstOf(names.toReversed(), (title) => title.edition) ??
    firstOf(introduction.split(/\n|(?<=[.!?])\s(?=\p{Lu})/u), editionStatedIn) ??
    firstOf(titles, (each, i) => editionSuggestedBy(each, titles[i + 1]));
  return names.slice(-MAX_CHAPTER_NAMES).reduce(placeOfName, { ...UNKNOWN_PLACE, edition, readerEdition });
}

/** Returns the place of the text under a heading, or undefined if it is not the heading of a chapter. */
export function placeOfHeading(title: ChapterTitle, enclosing: BookPlace): BookPlace | undefined {
  const { numbers, whole, parts, mentioned } = title;
  if (numbers.length === 0) {
    // Inside a chapter, a heading such as “Partitioning” names a section. Only a number starts another chapter there.
    if (whole === undefined || (enclosing.chapters.length > 0 && !enclosing.chapters.includes(whole))) return undefined;
    return { ...enclosing, chapters: [whole], edition: title.edition ?? enclosing.edition, isNamed: true };
  }
  const named = editionOfNames(numbers, parts) ?? title.edition ?? editionOfMention(title, enclosing);
  const edition = named ?? enclosing.edition;
  if (numbers.length === 1 && whole !== undefined) return { ...enclosing, chapters: [whole], edition, isNamed: true };
  // Under “Replication”, “Takeaways from chapter 6” is not about partitioning.
  const implied = enclosing.isNamed ? editionOfNames(numbers, enclosing.chapters) : undefined;
  const chapters = chaptersNumbered(numbers, edition ?? implied ?? enclosing.readerEdition);
  return { ...enclosing, chapters, edition, isNamed: chapters.some((chapter) => mentioned.includes(chapter)) };
}

/** In a path, a leading number is a chapter's number if the name confirms it, as in `05-encoding`. */
function placeOfName(enclosing: BookPlace, title: ChapterTitle): BookPlace {
  const { numbers, ordinal, mentioned } = title;
  const isOutermost = numbers.length === 0 && enclosing.chapters.length === 0;
  const edition = isOutermost && ordinal !== undefined ? editionOfNames([ordinal], mentioned) : undefined;
  if (ordinal === undefined || edition === undefined) return placeOfHeading(title, enclosing) ?? enclosing;
  return { ...enclosing, chapters: [chapterNumbered(ordinal, edition)], isNamed: true };
}

/** A heading that repeats the number of its enclosing chapter may mention any topic. */
function editionOfMention({ numbers, mentioned }: ChapterTitle, enclosing: BookPlace): Edition | undefined {
  const isRepeated = enclosing.isNamed && editionOfNames(numbers, enclosing.chapters) !== undefined;
  return isRepeated ? undefined : editionOfNames(numbers, mentioned);
}

/** Weak evidence: a name in a longer title, a name after a bare number, or a name directly under a number. */
function editionSuggestedBy({ title, depth }: NestedTitle, next: NestedTitle | undefined): Edition | undefined {
  const { numbers, ordinal, parts, mentioned } = title;
  if (numbers.length === 0) return ordinal === undefined ? undefined : editionOfNames([ordinal], parts);
  const below = next !== undefined && next.depth > depth ? next.title.whole : undefined;
  return editionOfNames(numbers, below === undefined ? mentioned : [...mentioned, below]);
}

function editionStatedIn(sentence: string): Edition | undefined {
  if (!ABOUT_THE_NOTES.test(sentence) || ABOUT_ANOTHER_EDITION.test(sentence)) return undefined;
  // Front matter has the form `edition: 2`.
  return cachedTitle(sentence.replace(/(?<=edition):/i, '')).edition;
}

/** Returns the edition in which a named chapter has one of the numbers. The first name that fits only one decides. */
function editionOfNames(numbers: readonly number[], named: readonly number[]): Edition | undefined {
  if (numbers.length === 0) return undefined;
  return firstOf(named, (chapter) => {
    const fitting = EDITIONS.filter((edition) => numbers.some((each) => chapterNumbered(each, edition) === chapter));
    return fitting.length === 1 ? fitting[0] : undefined;
  });
}

function chaptersNumbered(numbers: readonly number[], edition: Edition): number[] {
  return [...new Set(numbers.map((number) => chapterNumbered(number, edition)))];
}

function firstOf<T>(items: readonly T[], editionOf: (item: T, i: number) => Edition | undefined): Edition | undefined {
  for (let i = 0; i < items.length; i++) {
    const edition = editionOf(items[i]!, i);
    if (edition !== undefined) return edition;
  }
  return undefined;
}
