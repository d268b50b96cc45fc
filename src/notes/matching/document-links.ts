/** The topic links of a whole Markdown document. Lines are matched on demand, and only once while they are unchanged. */
import { EDITIONS, preferring } from '../../base/edition';
import type { Edition } from '../../base/edition';
import { figureMatches } from '../book/look-up';
import type { BookMatch } from '../book/look-up';
import { editionsIn, figuresInText, withoutEditions } from '../book/numbers';
import type { Gallery } from '../course/gallery';
import { chapterNumbered } from './book-chapters';
import type { BookPlace } from './book-place';
import type { NamedPuzzle } from './names';
import { isOrganizational, studyOutline } from './study-lines';
import { tokensOf } from './tokens';
import { createTopicMatcher } from './topic-matcher';
import type { TopicLink } from './topic-matcher';

export interface DocumentLinks {
  /** The zero-based lines of the headings. */
  readonly headings: readonly number[];
  /** Returns the link of a line, which has a scenario, a puzzle or a section of the chapter notes. */
  at(line: number): TopicLink | undefined;
  /** Returns the book's figures that a line names by number. */
  figuresAt(line: number): FigureLink | undefined;
}

interface FigureLink {
  /** The columns of the first mention. */
  readonly start: number;
  readonly end: number;
  /** Has both editions only if the notes don't show which one they follow. */
  readonly matches: readonly BookMatch[];
}

export type LinkReader = (markdown: string, path?: string, readerEdition?: Edition) => DocumentLinks;

const MAX_CACHED_LINES = 20_000;

export function createLinkReader(gallery: Gallery, puzzles: readonly NamedPuzzle[]): LinkReader {
  const match = createTopicMatcher(gallery, puzzles);
  const cache = new Map<string, TopicLink | undefined>();
  return (markdown, path, readerEdition) => {
    const outline = studyOutline(markdown, path, readerEdition);
    return {
      headings: outline.headings,
      at(number) {
        const line = outline.lineAt(number);
        if (line === undefined) return undefined;
        const { text, isHeading, isChapterHeading, place, parents } = line;
        const key = [text, isHeading, isChapterHeading, ...place.chapters, ...parents].join('\n');
        if (!cache.has(key)) {
          if (cache.size === MAX_CACHED_LINES) cache.clear();
          const link = isOrganizational(line) ? undefined : match(line);
          cache.set(key, link?.kind === 'notShown' ? undefined : link);
        }
        return cache.get(key);
      },
      figuresAt(number) {
        const line = outline.lineAt(number);
        return line && figureLink(gallery, outline.sourceAt(number), line.place);
      },
    };
  };
}

function figureLink(gallery: Gallery, text: string, place: BookPlace): FigureLink | undefined {
  const mentions = figuresInText(text);
  if (mentions[0] === undefined) return undefined;
  const numbers = [...new Set(mentions.map(({ number }) => number))];
  const matches = numbers.flatMap((number) => figureMatches(gallery, [number], editionsOfFigure(number, text, place)));
  return { start: mentions[0].start, end: mentions[0].end, matches };
}

/** The edition of the line applies, or else that of the notes, or else the one that has the figure in this chapter. */
function editionsOfFigure(
  number: string,
  text: string,
  { chapters, edition, readerEdition }: BookPlace,
): readonly Edition[] {
  const ofLine = editionsIn(text);
  if (ofLine.length === 1) return ofLine;
  const comparesEditions = withoutEditions(text) !== text;
  if (edition !== undefined && !comparesEditions) return [edition];
  const inChapter = EDITIONS.filter((each) => chapters.includes(chapterNumbered(Number.parseInt(number, 10), each)));
  return inChapter.length > 0 ? inChapter : preferring(readerEdition, EDITIONS);
}

/**
 * Returns the section of the chapter notes that explains a linked term, as `chapter/page#heading`: among those with the
 * link's best scenario, the one whose title is closest to the term.
 */
export function sectionsOfLink(
  { notes }: Gallery,
  { kind, scenarios }: Pick<TopicLink, 'kind' | 'scenarios'>,
  term: string,
): string[] {
  const [best] = scenarios;
  if (kind !== 'topic' || best === undefined) return [];
  const stems = new Set(tokensOf(term).map(({ stem }) => stem));
  const candidates = notes.flatMap(({ page, sections }) =>
    sections
      .filter((section) => section.scenarios.includes(best.id))
      .map(({ title, anchor }) => {
        const see = `${page}#${anchor}`;
        const shared = tokensOf(title).filter(({ stem, isStopWord }) => !isStopWord && stems.has(stem)).length;
        return { see, score: 2 * shared + Number(best.sees.includes(see)) };
      }),
  );
  return candidates
    .sort((a, b) => b.score - a.score)
    .slice(0, 1)
    .map(({ see }) => see);
}
