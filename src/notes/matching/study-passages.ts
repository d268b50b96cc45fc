/** Finds the passages of study notes, each with the topics that it names. */
import type { Edition } from '../../base/edition';
import { memoize } from '../../base/structures/memoize';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { descriptionIn } from './description';
import type { Figure } from './figures';
import { keyPointsOf } from './key-points';
import { foldedText, nameFilterOf } from './name-filter';
import { indexNames } from './names';
import type { Name, NamedPuzzle } from './names';
import { withProminence } from './prominence';
import type { PassageMention } from './prominence';
import { relevanceOf } from './relevance';
import {
  blocksBelow,
  blocksFollowing,
  explanationOf,
  isListOfTerms,
  isMetadata,
  isProse,
  isQuotable,
  isTableRow,
  isTitle,
  studyBlocks,
  withinChars,
} from './study-blocks';
import type { StudyBlock } from './study-blocks';
import { isOrganizational } from './study-lines';
import { createTopicMatcher } from './topic-matcher';

export interface StudyPassage {
  readonly block: StudyBlock;
  /** The text below a title, or the sub-items of another block. */
  readonly below: readonly StudyBlock[];
  /** Returns the text that an excerpt can include: a title's whole section, or the blocks that continue a paragraph. */
  readonly explanation: () => readonly StudyBlock[];
  /** Returns the blocks in which a description can continue. */
  readonly following: () => readonly StudyBlock[];
  /** A `term` names a topic without saying anything about it. */
  readonly form: 'prose' | 'term';
  /** The numbers in the first edition. Empty if the chapter is unknown. */
  readonly chapters: readonly number[];
  /** Best first. */
  readonly mentions: readonly PassageMention[];
  /** Whether the section lists the terms for a meeting or for a whole chapter. */
  readonly isInPlan: () => boolean;
  /** Returns the mentions of the heading above the block. A heading has none above it. */
  readonly headingMentions: () => readonly PassageMention[];
  /** Returns the mentions of a block in `below`. */
  readonly mentionsOf: (block: StudyBlock) => readonly PassageMention[];
}

/** The passages of one file. Each block is matched on demand, and only once. */
export interface StudyDocument {
  /** Returns the passages in the order of the text. With a scenario, omits those that cannot be about it. */
  passages(scenario?: GalleryScenario): StudyPassage[];
  /** Returns the passage that contains a zero-based line, even if it names no topic. */
  passageAt(line: number): StudyPassage | undefined;
  readonly figures: readonly Figure[];
  /** Returns the passage of a figure. Of several lines of a plan or rows of a glossary, it starts at the scenario's. */
  illustratedBy(figure: Figure, scenario?: GalleryScenario): StudyPassage;
}

/** `path` starts with the name of the workspace folder. */
export type StudyReader = (markdown: string, path: string, readerEdition?: Edition) => StudyDocument;

const MAX_CACHED_BLOCKS = 20_000;
const LINK = /https?:\/\/|(?<!!)\[[^[\]]*\][(\]]/;
/** A link within the notes, followed by a description. */
const CONTENTS_ENTRY = /^[\d.\s*_]*\[[^\]]*\]\((?!https?:)[^)]*\)[\s*_]*[-–—:]/;
/** The title of an article with its source, as in “Blog — Timeouts”. */
const CITED_TITLE = /\s[-–—]\s/;
const PLAN_HEADING =
  /(?<![a-zа-я])(?:plan|agenda|topics|terms|discuss(?:ion)?|meeting|week|план|повестка|темы|термины|обсу[а-я]+|встреча|неделя)(?![a-zа-я])/i;
const REFERENCES_HEADING =
  /^[^a-zа-я]*(?:(?:useful )?links|references|(?:re)?sources|docs|(?:\S+ )?papers|see also|further reading|bibliography|works cited|chapters|(?:table of )?contents?|(?:полезные )?ссылки|источники|см\. также|(?:список )?литератур[аы]|библиография|содержание|оглавление)[^a-zа-я]*$/i;

export function createStudyReader(gallery: Gallery, puzzles: readonly NamedPuzzle[]): StudyReader {
  const names = indexNames(gallery, puzzles);
  const match = createTopicMatcher(gallery, puzzles, names);
  const allNames = [...new Set([...names.values()].flat())];
  const filterOf = memoize((scenario: GalleryScenario) =>
    nameFilterOf(allNames.filter((name) => mayBeAbout(name, scenario))),
  );
  /** An edit changes few blocks, so the mentions of the others are kept. */
  const knownMentions = new Map<string, readonly PassageMention[]>();

  return (markdown, path, readerEdition) => {
    const { blocks, figures, studyLineOf } = studyBlocks(markdown, path, readerEdition);
    const foldedHeading = memoize(foldedText);
    const mentionsOf = memoize((block: StudyBlock): readonly PassageMention[] => {
      const line = studyLineOf(block);
      const kind = [line.isHeading, line.isChapterHeading, isTitle(block)];
      const key = [block.text, ...kind, ...line.place.chapters, ...line.parents].join('\n');
      if (!knownMentions.has(key)) {
        if (knownMentions.size === MAX_CACHED_BLOCKS) knownMentions.clear();
        const mentions = isOrganizational(line) ? [] : (match(line)?.mentions ?? []);
        knownMentions.set(key, withProminence(mentions, line.text, block));
      }
      return knownMentions.get(key)!;
    });
    const listsTerms = memoize((headingIndex: number) => isListOfTerms(blocks, headingIndex));
    const explanationAt = memoize((at: number) => explanationOf(blocks, at));
    const followingAt = memoize((at: number) => blocksFollowing(blocks, at));
    const mayStartPlan = (heading: StudyBlock | undefined): boolean => {
      if (heading === undefined || PLAN_HEADING.test(heading.text)) return true;
      return heading.isFileName === true ? mentionsOf(heading).length === 0 : studyLineOf(heading).isChapterHeading;
    };
    const passageOf = memoize((at: number): StudyPassage => {
      const block = blocks[at]!;
      const below = blocksBelow(blocks, at);
      const hasProse = isTitle(block) ? below.some(isProse) : isProse(block);
      const heading = block.isHeading ? undefined : blocks[block.headingIndex];
      return {
        block,
        below,
        explanation: () => explanationAt(at),
        following: () => followingAt(at),
        form: hasProse ? 'prose' : 'term',
        chapters: studyLineOf(block).place.chapters,
        mentions: mentionsOf(block),
        isInPlan: () => mayStartPlan(blocks[block.headingIndex]) && listsTerms(block.headingIndex),
        headingMentions: () => (heading === undefined ? [] : mentionsOf(heading)),
        mentionsOf,
      };
    });
    const candidatesOf = memoize((scenario: GalleryScenario | undefined) => {
      const mayName = scenario && filterOf(scenario);
      const points = scenario && keyPointsOf(scenario);
      const describes = (at: number): boolean => {
        const text = { block: blocks[at]!, following: () => followingAt(at) };
        return points !== undefined && descriptionIn(text, points, 'none') !== undefined;
      };
      return blocks.flatMap(({ text, heading, isFileName }, at) => {
        if (mayName?.(foldedText(text), foldedHeading(heading)) === false && !describes(at)) return [];
        if (isFileName === true && passageOf(at).form === 'term') return [];
        return isTableRow(text) || isReference(blocks[at]!, blocks[at + 1]) ? [] : passageOf(at);
      });
    });
    return {
      passages: (scenario) => candidatesOf(scenario),
      passageAt(line) {
        const at = blocks.findIndex((block) => block.line <= line && line < block.end);
        return at < 0 ? undefined : passageOf(at);
      },
      figures,
      illustratedBy({ illustrated: { line, end, isChildren = false } }, scenario) {
        const text = blocks.filter((block) => line <= block.line && block.line < end && isQuotable(block));
        const namesScenario = (block: StudyBlock): boolean =>
          scenario !== undefined && mentionsOf(block).some(({ scenarios }) => scenarios.includes(scenario));
        const start = isChildren ? 0 : Math.max(0, text.findIndex(namesScenario));
        const passage = passageOf(blocks.indexOf(text[start]!));
        const rest = text.slice(start + 1);
        return rest.length === 0 ? passage : { ...passage, below: withinChars(rest) };
      },
    };
  };
}

/** Whether a mention of this name can be about a scenario. Each chapter has its own first scenario of a name. */
function mayBeAbout(name: Name, scenario: GalleryScenario): boolean {
  if (!name.scenarios.includes(scenario)) return false;
  const firstInChapter = name.scenarios.find(({ chapter }) => chapter === scenario.chapter);
  return relevanceOf(name, scenario, firstInChapter === scenario) !== undefined;
}

/** Whether a block only refers to another text: an address, tags, or an entry of a table of contents or of a reading list. */
function isReference(block: StudyBlock, next: StudyBlock | undefined): boolean {
  const { text, heading, bullet, isHeading } = block;
  if (REFERENCES_HEADING.test(heading)) return true;
  if (isHeading) return CITED_TITLE.test(text) && next?.text.startsWith('http') === true;
  if (isMetadata(block)) return true;
  return (bullet !== '' && CONTENTS_ENTRY.test(text)) || (LINK.test(text) && !isProse(block));
}
