/** The topic links of a whole Markdown document. Lines are matched on demand, and only once while they are unchanged. */
import type { Gallery } from '../gallery';
import type { NamedPuzzle } from './names';
import { isOrganizational, studyOutline } from './study-lines';
import { tokensOf } from './tokens';
import { createTopicMatcher } from './topic-matcher';
import type { TopicLink } from './topic-matcher';

export interface DocumentLinks {
  /** The zero-based lines of the headings. */
  readonly headings: readonly number[];
  /** Returns the link of a line, which has a scenario or a puzzle. */
  at(line: number): TopicLink | undefined;
}

export type LinkReader = (markdown: string, path?: string) => DocumentLinks;

const MAX_CACHED_LINES = 20_000;

export function createLinkReader(gallery: Gallery, puzzles: readonly NamedPuzzle[]): LinkReader {
  const match = createTopicMatcher(gallery, puzzles);
  const cache = new Map<string, TopicLink | undefined>();
  return (markdown, path) => {
    const outline = studyOutline(markdown, path);
    return {
      headings: outline.headings,
      at(number) {
        const line = outline.lineAt(number);
        if (line === undefined) return undefined;
        const { text, isHeading, isChapterHeading, chapters, parents } = line;
        const key = [text, isHeading, isChapterHeading, ...chapters, ...parents].join('\n');
        if (!cache.has(key)) {
          if (cache.size === MAX_CACHED_LINES) cache.clear();
          const link = isOrganizational(line) ? undefined : match(line);
          cache.set(key, link?.kind === 'notShown' ? undefined : link);
        }
        return cache.get(key);
      },
    };
  };
}

/**
 * Returns the section of the chapter notes that explains a linked term, as `chapter/page#heading`: among those with the
 * link's best scenario, the one whose title is closest to the term.
 */
export function sectionsOfLink({ notes }: Gallery, { kind, scenarios }: TopicLink, term: string): string[] {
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
