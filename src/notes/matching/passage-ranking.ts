/** Selects and orders the passages that are about a scenario, for the *Chapter* tab and for lessons. */
import { memoize } from '../../base/structures/memoize';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { pathOf } from '../course/paths';
import { pathFoldersOf, topicFoldersOf } from './book-chapters';
import { excerptOf } from './excerpt';
import { NUMBER_OR_ASIDE, evidenceOf } from './passage-evidence';
import type { ChapterRelation, Evidence } from './passage-evidence';
import { sharedWordCounter } from './shared-words';
import { isTitle } from './study-blocks';
import type { StudyPassage } from './study-passages';
import { tokensOf } from './tokens';

const PROMINENCE_RANKS = { title: 0, label: 1, subject: 1, defined: 1, passing: 2, listed: 3 } as const;
/** A Russian alias counts as the term, because every term is in English. */
const CYRILLIC = /[а-я]/i;

/** Returns the passages that are about a scenario, best first. Equal passages keep their order. */
export function rankPassages<T extends StudyPassage>(
  gallery: Gallery,
  scenario: GalleryScenario,
  passages: readonly T[],
): T[] {
  const chapterOf = chapterRelationTo(gallery, scenario);
  const countShared = sharedWordCounter(gallery, scenario);
  const ranked = passages.flatMap((passage) =>
    evidenceOf(passage, scenario, chapterOf(passage))
      .filter(({ support }) => support !== 'emptyTitle')
      .map((evidence) => {
        const below = excerptOf(evidence);
        const sharedWords = (): number => countShared([passage.block, ...below]);
        return { passage, below, ranks: ranksOf(scenario, evidence, sharedWords) };
      }),
  );
  ranked.sort((a, b) => a.ranks.map((rank, k) => rank - b.ranks[k]!).find((difference) => difference !== 0) ?? 0);
  const best = new Map<T, T>();
  for (const { passage, below } of ranked) if (!best.has(passage)) best.set(passage, { ...passage, below });
  return [...best.values()];
}

/** Returns the first title that names a scenario's topic and has no text. */
export function emptyTitleOf<T extends StudyPassage>(
  gallery: Gallery,
  scenario: GalleryScenario,
  passages: readonly T[],
): T | undefined {
  const chapterOf = chapterRelationTo(gallery, scenario);
  return passages.find((passage) =>
    evidenceOf(passage, scenario, chapterOf(passage)).some(({ support }) => support === 'emptyTitle'),
  );
}

function chapterRelationTo(gallery: Gallery, scenario: GalleryScenario): (passage: StudyPassage) => ChapterRelation {
  const isOwn = memoize((folder: string) => folder === scenario.chapter || pathOf(gallery, folder).includes(scenario));
  return ({ chapters }) => {
    if (pathFoldersOf(chapters).some((folder) => isOwn(folder))) return 'own';
    return chapters.length === 0 || topicFoldersOf(chapters).includes(scenario.chapter) ? 'unknown' : 'other';
  };
}

/** Returns the sort keys. Lower is better. */
function ranksOf(scenario: GalleryScenario, evidence: Evidence, sharedWords: () => number): number[] {
  const { passage, mention, chapter, isMain, isExplained, isBrief, isRemark, isInContext, isOverview } = evidence;
  const prominence = mention?.prominence ?? 'passing';
  const isOwnSection = isMain && isExplained && !isRemark && prominence === 'title';
  const needsNextBlock = !isTitle(passage.block) && (evidence.description?.last ?? -1) >= 0;
  return [
    Number(evidence.support !== 'explains'),
    Number(evidence.description === undefined && !(isOwnSection && !isBrief && chapter !== 'other')),
    Number(!isOwnSection),
    Number(evidence.description === undefined),
    Number(prominence === 'passing' && !isInContext),
    Number(chapter === 'other'),
    Number(!isExplained),
    Number(isRemark),
    Number(isOverview),
    Number(prominence === 'passing' && needsNextBlock),
    Number(!isMain),
    PROMINENCE_RANKS[prominence],
    Number(chapter !== 'own'),
    Number(mention?.isWholeItem !== true),
    Number(isBrief),
    Number(prominence !== 'label'),
    Number(isOwnSection ? !passage.block.isHeading : !isInContext),
    Number(passage.form !== 'prose'),
    Number(mention?.isIncomplete === true),
    Number(isOwnSection && !isTitledByTerm(scenario, evidence)),
    isOwnSection || mention === undefined ? -sharedWords() : 0,
    Number(passage.mentions[0]?.name.term !== mention?.name.term),
  ];
}

/** “Linearizability” introduces its term. “Linearizability and quorums” and “Cost of linearizability” assume it. */
function isTitledByTerm({ topics }: GalleryScenario, { passage, mention }: Evidence): boolean {
  const keywordsOf = (text: string): string =>
    tokensOf(text)
      .flatMap(({ stem, isStopWord }) => (isStopWord ? [] : stem))
      .join();
  const term = mention && CYRILLIC.test(mention.name.text) ? mention.name.text : (topics[0] ?? '');
  return keywordsOf(passage.block.text.replace(NUMBER_OR_ASIDE, '')) === keywordsOf(term);
}
