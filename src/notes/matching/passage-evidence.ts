/** Decides whether a passage is about a scenario, by a name in it or by its wording. */
import type { GalleryScenario } from '../course/gallery';
import { descriptionIn } from './description';
import { keyPointsOf, makesPoint } from './key-points';
import type { BlockRange, KeyPoints } from './key-points';
import { isCommon, isProminent } from './prominence';
import type { PassageMention } from './prominence';
import { APPROXIMATE_NAMES, ASPECTS, PRODUCTS, relevanceOf } from './relevance';
import { isTitle } from './study-blocks';
import type { StudyPassage } from './study-passages';

export type ChapterRelation = 'own' | 'unknown' | 'other';

/**
 * - `explains`: the passage makes the scenario's key points, introduces its topic, or plans to discuss it.
 * - `names`: the passage is about the scenario's topic, but lacks its key points.
 * - `emptyTitle`: the topic is a title without text, so there is nothing to quote.
 */
type Support = 'explains' | 'names' | 'emptyTitle';

/** What connects a passage to a scenario. */
export interface Evidence {
  readonly passage: StudyPassage;
  readonly support: Support;
  /** Absent if only the wording connects them. */
  readonly mention?: PassageMention;
  readonly chapter: ChapterRelation;
  /** The scenario is the first one that the name links to. */
  readonly isFirst: boolean;
  /** The name is the scenario's main topic. */
  readonly isMain: boolean;
  /** The blocks that make the scenario's key points. */
  readonly description: BlockRange | undefined;
  /** The passage is more than a bare term. */
  readonly isExplained: boolean;
  /** The passage is no longer than about one sentence. */
  readonly isBrief: boolean;
  /** The passage is brief, and only uses the name or has it as its file name. */
  readonly isRemark: boolean;
  /** The passage or its heading has a second name of the scenario. */
  readonly isInContext: boolean;
  /** The passage is in a section that summarizes other sections. */
  readonly isOverview: boolean;
}

type NameEvidence = Required<Evidence>;

const OVERVIEW =
  /^[^a-zа-я]*(?:intro|summary|overview|conclusion|key (?:concepts|takeaways)|введение|итог|резюме|вывод)/i;
export const NUMBER_OR_ASIDE = /^[\d.)*\s]+|\([^()]*\)/g;
const MIN_SHARE_OF_TITLE = 0.6;
const MAX_BRIEF_CHARS = 120;
/** A name up to this column is in the first few words of its paragraph. */
const MAX_SUBJECT_COLUMN = 25;

/** Returns each sufficient connection. */
export function evidenceOf(passage: StudyPassage, scenario: GalleryScenario, chapter: ChapterRelation): Evidence[] {
  const { block, below, form, mentions } = passage;
  const points = keyPointsOf(scenario);
  const isBrief = below.reduce((chars, { text }) => chars + text.length, block.text.length) <= MAX_BRIEF_CHARS;
  if (isBrief && isOnlyMentioned(passage, scenario)) return [];
  const wording: Evidence = {
    passage,
    support: 'explains',
    chapter,
    isFirst: false,
    isMain: false,
    description: points && descriptionIn(passage, points, 'none'),
    isExplained: form === 'prose' || below.length > 0,
    isBrief,
    isRemark: isBrief,
    isInContext: false,
    isOverview: OVERVIEW.test(block.heading),
  };
  const names = mentions
    .filter(({ scenarios }) => scenarios.includes(scenario))
    .flatMap((mention) => withName(wording, mention, scenario) ?? [])
    .flatMap((evidence) => {
      const support = supportOf(evidence, scenario);
      return support === undefined ? [] : { ...evidence, support };
    });
  if (wording.description === undefined || (isTitle(block) && !wording.isExplained)) return names;
  const isInContext = [...mentions, ...passage.headingMentions()].some(({ name }) => name.scenarios.includes(scenario));
  return chapter === 'own' || isInContext ? [...names, { ...wording, isInContext }] : names;
}

/** Whether a block uses the main term in passing, and makes none of its claims. The heading is no substitute. */
function isOnlyMentioned({ block, below, mentions }: StudyPassage, scenario: GalleryScenario): boolean {
  const [term = ''] = scenario.topics;
  const own = mentions.filter(({ scenarios }) => scenarios.includes(scenario));
  if (!own.some(({ name, isExact }) => isExact && name.text === term)) return false;
  if (own.some(({ prominence }) => prominence !== 'passing')) return false;
  const claims = keyPointsOf(scenario)?.claims ?? [];
  return claims.length > 0 && !claims.some((claim) => [block, ...below].some(({ text }) => makesPoint(text, claim)));
}

function withName(wording: Evidence, mention: PassageMention, scenario: GalleryScenario): NameEvidence | undefined {
  const { passage, chapter, isBrief } = wording;
  const isFirst = mention.scenarios[0] === scenario;
  const relevance = relevanceOf(mention.name, scenario, isFirst);
  const isMain = relevance === 'main';
  if (relevance === undefined || (!isMain && chapter === 'other')) return undefined;
  const points = keyPointsOf(scenario);
  const naming = isBrief && points !== undefined && isOnlyClaim(mention, points) ? 'secondary' : relevance;
  const description = points && descriptionIn(passage, points, naming);
  const isOnlyNamed = !statesTopic(mention) || passage.block.isFileName === true;
  return {
    ...wording,
    mention,
    isFirst,
    isMain,
    description,
    isRemark: isBrief && isOnlyNamed && !(isMain && description !== undefined),
    isInContext: otherMentions(passage, mention).some(({ name }) => name.scenarios.includes(scenario)),
  };
}

/** An unemphasized name of a remedy, as in “Row locks help”, makes a claim but does not say which problem it solves. */
function isOnlyClaim(mention: PassageMention, { claims }: KeyPoints): boolean {
  if (mention.isSubject || statesTopic(mention)) return false;
  return claims.length > 0 && claims.every((claim) => makesPoint(mention.name.text, claim));
}

function supportOf(evidence: NameEvidence, scenario: GalleryScenario): Support | undefined {
  const { mention, description, isExplained, isFirst } = evidence;
  if (!isExplained && isPlanned(scenario, evidence)) return 'explains';
  if (!isProminentEnough(evidence) || !hasSenseOf(scenario, evidence)) return undefined;
  if (!isExplained) return isFirst && mention.prominence === 'title' ? 'emptyTitle' : undefined;
  if (description !== undefined || isIntroduction(evidence, scenario)) return 'explains';
  const isPassingRemark = evidence.isRemark && !mention.isWholeItem;
  const needsOwnChapter = isAmbiguous(mention) || !isFirst;
  if (isPassingRemark || (needsOwnChapter && evidence.chapter !== 'own')) return undefined;
  return isOnTopic(evidence, scenario) ? 'names' : undefined;
}

function isOnTopic(evidence: NameEvidence, scenario: GalleryScenario): boolean {
  return (evidence.isMain || evidence.isFirst) && !isAside(evidence, scenario);
}

/** A text on a topic explains the scenario that introduces the topic, but not its remedies and variants. */
function isIntroduction(evidence: NameEvidence, scenario: GalleryScenario): boolean {
  const { passage, mention, chapter, isFirst, isMain, isRemark } = evidence;
  const { name, prominence, scenarios } = mention;
  if (name.source === 'id' || name.source === 'label') return true;
  if (keyPointsOf(scenario) === undefined) return isOnTopic(evidence, scenario);
  if (!isMain || ASPECTS.has(scenario.id)) return false;
  if (prominence === 'title') {
    const isFirstOnTopic = scenarios.find(({ topics }) => topics[0] === scenario.topics[0]) === scenario;
    return isFirstOnTopic && (chapter === 'own' || isMostOfTitle(mention, passage));
  }
  const startsSentence = prominence === 'subject' && mention.start <= MAX_SUBJECT_COLUMN;
  const isDefinition = prominence === 'label' || prominence === 'defined' || startsSentence;
  return isDefinition && isFirst && chapter === 'own' && !isRemark;
}

/** A title such as “Lecture 11: isolation, 2PL and snapshots” introduces none of its topics. */
function isMostOfTitle({ start, end, isExact }: PassageMention, { block }: StudyPassage): boolean {
  if (!isExact) return false;
  const title = block.text.slice(block.text.lastIndexOf(':', start) + 1);
  return end - start >= title.replace(NUMBER_OR_ASIDE, '').length * MIN_SHARE_OF_TITLE;
}

/** Whether the name is in the middle of a paragraph, in a section on another topic outside the scenario's chapter. */
function isAside({ passage, mention, chapter }: NameEvidence, scenario: GalleryScenario): boolean {
  if (chapter === 'own' || passage.form !== 'prose' || isTitle(passage.block)) return false;
  if (mention.start <= MAX_SUBJECT_COLUMN || mention.prominence === 'defined') return false;
  const headings = passage.headingMentions();
  return headings.length > 0 && !headings.some(({ name }) => name.scenarios.includes(scenario));
}

/** A title or a label introduces its topic, and a clause such as “the response was lost” describes it. */
function statesTopic({ prominence, isExact, isWholeItem }: PassageMention): boolean {
  return prominence === 'title' || prominence === 'label' || (!isExact && isWholeItem);
}

/** A bare term in the plan of a meeting stands for the whole discussion of its topic. */
function isPlanned({ topics }: GalleryScenario, evidence: NameEvidence): boolean {
  const { passage, mention, chapter, isFirst, isMain } = evidence;
  const { term, text } = mention.name;
  const isItem = !passage.block.isHeading && (isMain || mention.prominence !== 'label');
  if (!isItem) return false;
  if (APPROXIMATE_NAMES.has(text) || !(isFirst || isMain || term === topics[1])) return false;
  return isProminent(mention) && !(chapter === 'other' && isCommon(mention)) && passage.isInPlan();
}

/** The less prominent a name is, the more its place must confirm it. */
function isProminentEnough(evidence: NameEvidence): boolean {
  const { passage, mention, chapter, isFirst, isMain, isRemark, isInContext, isOverview } = evidence;
  const isInPlace = chapter === 'own' || passage.chapters.length === 0;
  // A remark on a topic does not explain the scenarios that only build on that topic.
  if (isRemark && !isMain && !isFirst && !passage.isInPlan()) return false;
  switch (mention.prominence) {
    case 'title':
      return true;
    case 'label':
    case 'subject':
    case 'defined':
      if (isOverview && chapter !== 'own') return false;
      if (!isCommon(mention) || chapter === 'own') return true;
      return isInPlace ? isFirst || isInContext : chapter !== 'other' && isMain && isInContext;
    case 'listed':
    case 'passing':
      return evidence.description !== undefined && isInPlace && !isCommon(mention);
  }
}

/**
 * An ambiguous name needs the scenario's chapter, or another term of that chapter nearby. For a scenario on a product,
 * that term must be a topic of the scenario, because many systems have a “checkpoint” or a “fast path”.
 */
function hasSenseOf(scenario: GalleryScenario, { passage, mention, chapter }: NameEvidence): boolean {
  const isOnProduct = scenario.topics.some((term) => PRODUCTS.has(term));
  if (!isAmbiguous(mention) || (chapter === 'own' && !isOnProduct)) return true;
  const confirms = ({ name, isIncomplete }: PassageMention): boolean => {
    if (isIncomplete || name.text === mention.name.text) return false;
    return isOnProduct ? name.scenarios.includes(scenario) : name.folders.has(scenario.chapter);
  };
  return (
    otherMentions(passage, mention).some(confirms) ||
    passage.below.some((block) => passage.mentionsOf(block).some(confirms))
  );
}

/** Whether the words can mean something else: they are also everyday words, or are not the name word for word. */
function isAmbiguous({ name, prominence, isExact, isIncomplete }: PassageMention): boolean {
  if (name.term === undefined || PRODUCTS.has(name.text)) return false;
  if (isIncomplete || name.scope === 'title') return true;
  return prominence !== 'title' && (!isExact || name.scope === 'chapter');
}

/** Returns the mentions in the rest of the block and in its heading. */
function otherMentions(passage: StudyPassage, mention: PassageMention): PassageMention[] {
  const others = passage.mentions.filter(({ start, end }) => end <= mention.start || mention.end <= start);
  return [...others.filter(({ prominence }) => prominence !== 'listed'), ...passage.headingMentions()];
}
