/**
 * Matches a line of study notes, or a query, to bundled scenarios and puzzles.
 *
 * 1. A link needs a whole name of a topic (names.ts, occurrences.ts), in a place where that name is evidence
 *    (name-scope.ts).
 * 2. The title and the bold parts of the line beat the rest of it. Then a term beats a general word, and a longer
 *    or an earlier name wins.
 * 3. The line beats its heading, which can only complete a name.
 * 4. The enclosing chapter breaks ties.
 * 5. Two topics of a line can mean a third one (topic-pairs.ts), which then comes first.
 * 6. A lesson that the line names and explains (key-points.ts) beats an incomplete name, and one in a condition.
 */
import { memoize } from '../../base/structures/memoize';
import type { Gallery, GalleryScenario } from '../course/gallery';
import { pathOf } from '../course/paths';
import { pathFoldersOf, topicFoldersOf } from './book-chapters';
import { findPoints, keyPointsOf } from './key-points';
import { isListOn } from './list-items';
import { SOURCE_WEIGHTS, indexNames } from './names';
import type { Name, NameIndex, NamedPuzzle } from './names';
import { correctedStem, isMostOfItem, namesWithin, occurrencesOf } from './occurrences';
import type { LineWords, Occurrence } from './occurrences';
import type { StudyLine } from './study-lines';
import { boldPartsOf, isBold, titleOf, tokensOf } from './tokens';
import type { Token } from './tokens';
import { termOfPair } from './topic-pairs';

export interface TopicLink {
  /** `notShown` is a topic of the book that no scenario shows. */
  readonly kind: 'topic' | 'chapter' | 'notShown';
  /** The columns of the matched term. */
  readonly start: number;
  readonly end: number;
  /** Best first. */
  readonly scenarios: readonly GalleryScenario[];
  /** The id of the puzzle on this topic. */
  readonly puzzle?: string | undefined;
  /** The section of the chapter notes, for a topic that has no scenario of its own. */
  readonly see?: string | undefined;
  /** The names in the line that have scenarios, best first. Empty unless the kind is `topic`. */
  readonly mentions: readonly Mention[];
}

/** A name of a topic in a line. */
export interface Mention {
  readonly start: number;
  readonly end: number;
  readonly name: Name;
  /** Whether the name is in the title or in a bold part of the line. In a short sentence, it must be most of the words. */
  readonly isSubject: boolean;
  /** Whether the name is most of a title or of a bold part, or of one item of them. */
  readonly isWholeItem: boolean;
  /** Whether the line has the name word for word. */
  readonly isExact: boolean;
  /** Whether the context supplied a word of the name. */
  readonly isIncomplete: boolean;
  /** Best first. */
  readonly scenarios: readonly GalleryScenario[];
}

export type TopicMatcher = (line: StudyLine) => TopicLink | undefined;

interface Match extends Occurrence {
  readonly name: Name;
  readonly score: number;
  readonly isInSubject: boolean;
  readonly isTitle: boolean;
}

const SCORES = {
  borrowedWord: -0.2,
  generalWord: -5,
  typo: -0.5,
  inSubject: 10,
  wholeTitle: 0.4,
  inChapter: 0.3,
  perDistance: -0.001,
  perColumn: -0.02,
} as const;
const CONDITION = /^[\s*_]*(?:when|if|once|когда|если)\s[^.,]*,/i;
const LABEL = /^\s*[^\s.,:][^.,:]{0,40}:/;
const MIN_CORRECTED_CHARS = 8;
const MAX_CORRECTED_STEMS = 20_000;
const MAX_SCENARIOS = 12;
const MAX_CACHED_PARENTS = 1_000;

const titleOfParent = memoize((text: string) => titleOf(text, tokensOf(text), false), MAX_CACHED_PARENTS);

export function createTopicMatcher(
  gallery: Gallery,
  puzzles: readonly NamedPuzzle[] = [],
  names: NameIndex = indexNames(gallery, puzzles),
): TopicMatcher {
  const correctedStemOf = memoize((stem: string) => correctedStem(stem, names.keys()), MAX_CORRECTED_STEMS);
  return (line) => {
    const { chapters } = line.place;
    const folders = chapters.length === 0 ? undefined : topicFoldersOf(chapters);
    const tokens = tokensOf(line.text);
    const matches = [...matchesIn(line, tokens, folders), ...withTypos(line, tokens, folders)];
    matches.sort((a, b) => b.score - a.score);
    return line.isChapterHeading
      ? chapterLink(line, matches)
      : topicLink(line, withPair(withExplainedFirst(line, matches)));
  };

  /** Puts the topic that two of the matches mean together first, at the words of the best match. */
  function withPair(matches: readonly Match[]): readonly Match[] {
    const shown = matches.filter(({ name }) => name.scenarios.length > 0);
    const term = termOfPair(shown.map(({ name }) => name.term));
    if (term === undefined) return matches;
    const name = names.get(tokensOf(term)[0]!.stem)?.find((each) => each.term === term);
    return name === undefined ? matches : [{ ...shown[0]!, name }, ...matches];
  }

  /** `folders` is undefined if the line's chapter is unknown. */
  function matchesIn(line: StudyLine, tokens: readonly Token[], folders: readonly string[] | undefined): Match[] {
    const subjects = [titleOf(line.text, tokens, line.isHeading), ...boldPartsOf(line.text, tokens)];
    const parents = line.parents.flatMap(titleOfParent);
    const words = { tokens, subjects, parents };
    const candidates = namesWithin(names, words);
    const lists = [...new Set(candidates.flatMap(({ list }) => list ?? []))].filter((list) =>
      isListOn(list, line.parents),
    );
    return candidates
      .filter(({ list }) => list === undefined || lists.includes(list))
      .flatMap((name) => occurrencesOf(name, words).flatMap((found) => matchOf(name, found, words, folders) ?? []));
  }

  /** Corrects the words of a title. A typo counts only in a phrase or in a long word. */
  function withTypos(line: StudyLine, tokens: readonly Token[], folders: readonly string[] | undefined): Match[] {
    if (titleOf(line.text, tokens, line.isHeading) !== tokens) return [];
    const corrected = tokens.map((token) => {
      const stem = token.isStopWord || names.has(token.stem) ? undefined : correctedStemOf(token.stem);
      return stem === undefined ? token : { ...token, stem };
    });
    const isTypo = (word: Token): boolean => !tokens.includes(word);
    if (!corrected.some(isTypo)) return [];
    return matchesIn(line, corrected, folders)
      .filter(
        ({ words }) => words.some(isTypo) && (!words.every(isTypo) || words[0]!.stem.length >= MIN_CORRECTED_CHARS),
      )
      .map((match) => ({ ...match, score: match.score + SCORES.typo }));
  }

  /** The title of a chapter is too general to select a scenario, but a phrase after its number is not. */
  function chapterLink({ text, place: { chapters } }: StudyLine, matches: readonly Match[]): TopicLink | undefined {
    const folders = pathFoldersOf(chapters);
    const path = folders.flatMap((folder) => pathOf(gallery, folder));
    if (path.length === 0) return undefined;
    const phrase = chapters.length > 1 ? undefined : matches.find(({ words }) => words.length > 1);
    const specific = phrase?.name.scenarios.find((each) => path.includes(each));
    const scenarios = [...new Set([...(specific === undefined ? [] : [specific]), ...path])];
    const start = text.length - text.trimStart().length;
    return { kind: 'chapter', start, end: text.trimEnd().length, scenarios, mentions: [] };
  }
}

function matchOf(
  name: Name,
  found: Occurrence,
  line: LineWords,
  folders: readonly string[] | undefined,
): Match | undefined {
  const { words, isExact, borrowed } = found;
  const isInChapter = name.list !== undefined || folders?.some((folder) => name.folders.has(folder)) === true;
  const isInSubject = line.subjects.some((subject) => words.some((word) => subject.includes(word)));
  const isTitle = line.subjects.some((subject) => isMostOfItem(words, subject));
  const mayBeInChapter = isInChapter || folders === undefined;
  const isEvidence = {
    anywhere: mayBeInChapter || (isExact && isInSubject) || name.source === 'notShown',
    chapter: isInChapter || (isInSubject && mayBeInChapter),
    title: isTitle && mayBeInChapter,
  }[name.scope];
  if (!isEvidence || !hasContext(name, line)) return undefined;
  const isGeneral = words.length === 1 && (name.scope !== 'anywhere' || borrowed !== undefined);
  const score =
    Math.log2(words.filter(({ isStopWord }) => !isStopWord).length) +
    SOURCE_WEIGHTS[name.source] +
    (borrowed === undefined ? 0 : SCORES.borrowedWord + SCORES.perDistance * borrowed.distance) +
    (isGeneral ? SCORES.generalWord : 0) +
    (isInSubject ? SCORES.inSubject : 0) +
    (isTitle ? SCORES.wholeTitle : 0) +
    (isInChapter ? SCORES.inChapter : 0) +
    SCORES.perColumn * words[0]!.start;
  return { name, score, isInSubject, isTitle, ...found };
}

function withExplainedFirst(line: StudyLine, matches: readonly Match[]): readonly Match[] {
  const [best, ...others] = matches.filter(({ name }) => name.scenarios.length > 0);
  if (best === undefined || !isWeak(line, best)) return matches;
  const lessonOf = ({ name }: Match): GalleryScenario => inChapterFirst(name, line.place.chapters)[0]!;
  const isMainTerm = (match: Match): boolean => match.isExact && match.name.term === lessonOf(match).topics[0];
  const explained = others.find((match) => isMainTerm(match) && explains(line, lessonOf(match)));
  if (explained === undefined || lessonOf(explained) === lessonOf(best)) return matches;
  if (best.isExact && explains(line, lessonOf(best))) return matches;
  return [explained, ...matches.filter((match) => match !== explained)];
}

/** Whether a name is only in an opening condition (“When …,”), or is incomplete and not a label (“Synchronous: …”). */
function isWeak({ text }: StudyLine, { words, borrowed }: Match): boolean {
  const isIn = (opening: RegExp): boolean => words.at(-1)!.end <= (opening.exec(text)?.[0].length ?? 0);
  return isIn(CONDITION) || (borrowed !== undefined && !isIn(LABEL));
}

function explains(line: StudyLine, scenario: GalleryScenario): boolean {
  const points = keyPointsOf(scenario);
  if (points === undefined || points.claims.length === 0) return false;
  return findPoints([points.subject, ...points.claims], '', [line]) !== undefined;
}

function hasContext({ context, source }: Name, { tokens, parents }: LineWords): boolean {
  if (context === undefined) return true;
  const words = source === 'label' ? tokens : [...tokens, ...parents];
  return words.some(({ stem }) => context.includes(stem));
}

function topicLink(line: StudyLine, matches: readonly Match[]): TopicLink | undefined {
  const rangeOf = ({ words }: Match) => ({ start: words[0]!.start, end: words.at(-1)!.end });
  const notShown = matches.find(({ name, borrowed }) => name.source === 'notShown' && borrowed === undefined);
  if (notShown !== undefined) return { kind: 'notShown', ...rangeOf(notShown), scenarios: [], mentions: [] };
  const shown = matches.filter(({ name }) => name.scenarios.length > 0);
  const explained = matches.find(({ name }) => name.list?.see !== undefined);
  const puzzle = matches.find(({ name, borrowed }) => name.puzzle !== undefined && borrowed === undefined);
  const best = shown[0] ?? explained ?? (line.isHeading ? puzzle : undefined);
  if (best === undefined) return undefined;
  // A name inside a longer one, such as “snapshot isolation” in “serializable snapshot isolation”, is not a topic here.
  const isPartOfBest = ({ words }: Match): boolean =>
    words.length < best.words.length && words.every((word) => best.words.includes(word));
  const isSentence = !line.isHeading && /[.:]\s*$/.test(line.text);
  const mentions = shown
    .filter((match) => !isPartOfBest(match))
    .map((match): Mention => ({
      start: match.words[0]!.start,
      end: match.words.at(-1)!.end,
      name: match.name,
      isWholeItem: match.isTitle,
      isExact: match.isExact,
      isIncomplete: match.borrowed !== undefined,
      isSubject: match.isInSubject && (!isSentence || match.isTitle || isBold(line.text, match.words)),
      scenarios: inChapterFirst(match.name, line.place.chapters),
    }));
  return {
    kind: 'topic',
    ...rangeOf(best),
    scenarios: [...new Set(mentions.flatMap(({ scenarios }) => scenarios))].slice(0, MAX_SCENARIOS),
    mentions,
    puzzle: puzzle !== undefined && !isPartOfBest(puzzle) ? puzzle.name.puzzle : undefined,
    see: best.name.list?.see,
  };
}

/** The chapter's own scenarios come first, and then those of other chapters that show its topics. */
function inChapterFirst({ scenarios }: Name, chapters: readonly number[]): GalleryScenario[] {
  const [own, related] = [pathFoldersOf(chapters), topicFoldersOf(chapters)];
  const rankOf = ({ chapter }: GalleryScenario): number =>
    Number(!own.includes(chapter)) + Number(!related.includes(chapter));
  return scenarios.toSorted((a, b) => rankOf(a) - rankOf(b));
}
