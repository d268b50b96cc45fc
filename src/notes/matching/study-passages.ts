/** Finds and ranks the passages of study notes that are about a scenario, for the *Chapter* tab and for lessons. */
import { memoize } from '../../base/memoize';
import type { Gallery, GalleryScenario } from '../gallery';
import { pathOf } from '../paths';
import { pathFoldersOf, topicFoldersOf } from './book-chapters';
import { foldedText, nameFilterOf } from './name-filter';
import { indexNames } from './names';
import type { Name, NamedPuzzle } from './names';
import { blocksBelow, isProse, isTableRow, isTitle, studyBlocks } from './study-blocks';
import type { StudyBlock } from './study-blocks';
import { isOrganizational } from './study-lines';
import { createTopicMatcher } from './topic-matcher';
import type { Mention } from './topic-matcher';

export interface StudyPassage {
  readonly block: StudyBlock;
  /** The text below a title, or the sub-items of another block. */
  readonly below: readonly StudyBlock[];
  /** A `term` names a topic without saying anything about it. An `address` is a link. */
  readonly form: 'prose' | 'term' | 'address';
  /** The numbers in the first edition. Empty if the chapter is unknown. */
  readonly chapters: readonly number[];
  /** Best first. */
  readonly mentions: readonly PassageMention[];
}

interface PassageMention extends Mention {
  /** False for a passing mention. */
  readonly isProminent: boolean;
}

/** The passages of one file. Each block is matched on demand, and only once. */
export interface StudyDocument {
  /** Returns the passages in the order of the text. With a scenario, omits those that cannot be about it. */
  passages(scenario?: GalleryScenario): StudyPassage[];
  /** Returns the passage that contains a zero-based line, even if it names no topic. */
  passageAt(line: number): StudyPassage | undefined;
}

/** `path` starts with the name of the workspace folder. */
export type StudyReader = (markdown: string, path: string) => StudyDocument;

const MAX_BELOW_CHARS = 1_500;
const MAX_CACHED_BLOCKS = 20_000;
/** A sentence that starts with a name, or with one word such as “The” and the name, is about it. */
const SENTENCE_START = /^[^\p{L}\p{N}]*(?:(?:an?|the|in|with|under|при|в)\s+[^\p{L}\p{N}]*)?$/iu;
const ITALIC = /(?<![\w*])\*[^*\s][^*]*\*(?!\*)|(?<![\p{L}_])_[^_\s][^_]*_(?![\p{L}_])/gu;
const ADDRESS = /https?:\/\//;
/** An entry of a table of contents, or another link within the notes. */
const LOCAL_LINK = /^[\d.\s]*\[[^\]]*\]\((?!https?:)[^)]*\)\W*$|^\[\[[^\]]*\]\]$/;
const FORM_RANKS = { prose: 0, term: 1, address: 2 } as const;
/** A scenario lists its main topic first. Its later topics are often only its setting. */
const MAX_TOPIC_INDEX = 1;
const MAX_PASSING_TOPICS = 3;
const CHAPTER_RANKS = { own: 0, unknown: 1, other: 2 } as const;

export function createStudyReader(gallery: Gallery, puzzles: readonly NamedPuzzle[]): StudyReader {
  const names = indexNames(gallery, puzzles);
  const match = createTopicMatcher(gallery, puzzles, names);
  const allNames = [...new Set([...names.values()].flat())];
  const filterOf = memoize((scenario: GalleryScenario) =>
    nameFilterOf(allNames.filter((name) => mayBeAbout(name, scenario))),
  );
  /** An edit changes few blocks, so the mentions of the others are kept. */
  const knownMentions = new Map<string, readonly PassageMention[]>();

  return (markdown, path) => {
    const { blocks, studyLineOf } = studyBlocks(markdown, path);
    const foldedHeading = memoize(foldedText);
    const passageOf = memoize((at: number): StudyPassage => {
      const block = blocks[at]!;
      const line = studyLineOf(block);
      const key = [line.text, line.isHeading, line.isChapterHeading, ...line.place.chapters, ...line.parents].join(
        '\n',
      );
      if (!knownMentions.has(key)) {
        if (knownMentions.size === MAX_CACHED_BLOCKS) knownMentions.clear();
        const mentions = isOrganizational(line) ? [] : (match(line)?.mentions ?? []);
        knownMentions.set(key, weighed(mentions, line.text));
      }
      const below = blocksBelow(blocks, at, MAX_BELOW_CHARS);
      return {
        block,
        below,
        form: formOf(block, below),
        chapters: line.place.chapters,
        mentions: knownMentions.get(key)!,
      };
    });
    const candidatesOf = memoize((scenario: GalleryScenario | undefined) => {
      const mayName = scenario && filterOf(scenario);
      return blocks.flatMap(({ text, heading }, at) => {
        if (mayName?.(foldedText(text), foldedHeading(heading)) === false) return [];
        return isTableRow(text) || LOCAL_LINK.test(text) ? [] : passageOf(at);
      });
    });
    return {
      passages: (scenario) => candidatesOf(scenario).filter(({ mentions }) => mentions.length > 0),
      passageAt(line) {
        const at = blocks.findIndex((block) => block.line <= line && line < block.end);
        return at < 0 ? undefined : passageOf(at);
      },
    };
  };
}

/**
 * Returns the passages that are about a scenario, best first. Prose beats a bare term or address, then the scenario's
 * chapter beats others, then a prominent name beats a passing mention, and then the scenario's main topic beats its
 * others. Equal passages keep their order.
 */
export function rankPassages<T extends StudyPassage>(
  gallery: Gallery,
  scenario: GalleryScenario,
  passages: readonly T[],
): T[] {
  const isOnPath = memoize((folder: string) => pathOf(gallery, folder).includes(scenario));
  const chapterRankOf = ({ chapters }: StudyPassage): number => {
    if (pathFoldersOf(chapters).some((folder) => folder === scenario.chapter || isOnPath(folder)))
      return CHAPTER_RANKS.own;
    const mayBeOwn = chapters.length === 0 || topicFoldersOf(chapters).includes(scenario.chapter);
    return mayBeOwn ? CHAPTER_RANKS.unknown : CHAPTER_RANKS.other;
  };
  const ranked = passages.flatMap((passage) =>
    passage.mentions
      .filter((mention) => isAbout(mention, scenario, chapterRankOf(passage) !== CHAPTER_RANKS.other))
      .map((mention) => ({
        passage,
        ranks: [
          FORM_RANKS[passage.form],
          chapterRankOf(passage),
          Number(!mention.isProminent),
          topicIndexOf(mention, scenario),
          passage.mentions.indexOf(mention),
          Number(!mention.isSubject),
        ],
      })),
  );
  ranked.sort((a, b) => a.ranks.map((rank, k) => rank - b.ranks[k]!).find((difference) => difference !== 0) ?? 0);
  return [...new Set(ranked.map(({ passage }) => passage))];
}

/**
 * A mention is about the first scenario of its link, and about those whose main topic it names. The second topic needs a
 * prominent mention in the scenario's chapter.
 */
function isAbout(mention: PassageMention, scenario: GalleryScenario, mayBeInChapter: boolean): boolean {
  const position = mention.scenarios.indexOf(scenario);
  if (position <= 0) return position === 0;
  return topicIndexOf(mention, scenario) <= (mention.isProminent && mayBeInChapter ? MAX_TOPIC_INDEX : 0);
}

/** Whether `isAbout` can hold for a mention of this name. Each chapter has its own first scenario of a name. */
function mayBeAbout(name: Name, scenario: GalleryScenario): boolean {
  if (!name.scenarios.includes(scenario)) return false;
  const firstInChapter = name.scenarios.find(({ chapter }) => chapter === scenario.chapter);
  return firstInChapter === scenario || topicIndexOf(name, scenario) <= MAX_TOPIC_INDEX;
}

/** A name without a topic, such as the title of a section, counts as the second topic. */
function topicIndexOf({ term }: Pick<Name, 'term'>, { topics }: GalleryScenario): number {
  return term === undefined ? MAX_TOPIC_INDEX : topics.indexOf(term);
}

/**
 * A name is prominent as the subject of its line or at the start of the text. Italics are also used for stress, so they
 * count only for the best name of a text without a prominent one. A passing mention among many names is dropped.
 */
function weighed(mentions: readonly Mention[], text: string): PassageMention[] {
  const isLeading = ({ isSubject, start }: Mention): boolean => isSubject || SENTENCE_START.test(text.slice(0, start));
  const italic = mentions.some(isLeading) ? undefined : mentions.find((mention) => isItalic(mention, text));
  const isEnumeration = new Set(mentions.map(({ scenarios }) => scenarios[0])).size > MAX_PASSING_TOPICS;
  return mentions
    .map((mention) => ({ ...mention, isProminent: isLeading(mention) || mention === italic }))
    .filter(({ isProminent }) => isProminent || !isEnumeration);
}

function isItalic({ start, end }: Mention, text: string): boolean {
  return [...text.matchAll(ITALIC)].some(({ 0: part, index }) => index < end && start < index + part.length);
}

function formOf(block: StudyBlock, below: readonly StudyBlock[]): StudyPassage['form'] {
  if (isTitle(block) ? below.some(isProse) : isProse(block)) return 'prose';
  return ADDRESS.test(block.text) ? 'address' : 'term';
}
