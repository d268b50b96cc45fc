/**
 * Finds the place where a text makes the key points of a scenario. Such a text outranks one with only a name: a section
 * on failover may not mention lost writes, and “read from the same replica” describes a sticky session without its term.
 */
import { memoize } from '../../base/structures/memoize';
import type { GalleryScenario } from '../course/gallery';
import matching from '../course/generated/matching.json';
import { foldedText } from './name-filter';
import type { StudyBlock } from './study-blocks';

export interface KeyPoints {
  readonly subject: RegExp;
  readonly claims: readonly RegExp[];
}

/** The indexes of the first and the last block of a range. */
export interface BlockRange {
  readonly first: number;
  readonly last: number;
}

/** The `keyPoints` in media/chapters. wordings.yaml in that folder describes their format. */
export const WORDING_BY_SCENARIO: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(matching.keyPoints));

/** Points that are farther apart rarely belong to one explanation. */
const MAX_SPREAD_CHARS = 500;
/** The text between two words of a phrase, within one clause. */
const GAP = '[^.!?,;]{0,35}?';
const WORD_START = '(?<![a-zа-я])';

const patternOf = memoize((wording: string): RegExp => {
  const phrases = wording.split(', ').map((phrase) =>
    phrase
      .split(' ')
      .map(wordPattern)
      .join(GAP + WORD_START),
  );
  return new RegExp(`${WORD_START}(?:${phrases.join('|')})`, 'g');
});

/** A word of one or two letters is no prefix. */
function wordPattern(word: string): string {
  return word.length > 2 ? word : `${word}(?![a-zа-я])`;
}

/** Returns undefined for a scenario that any text on its main topic explains. */
export function keyPointsOf({ id }: GalleryScenario): KeyPoints | undefined {
  const [subject, ...claims] = WORDING_BY_SCENARIO.get(id)?.map((wording) => patternOf(wording)) ?? [];
  return subject && { subject, claims };
}

export function makesPoint(text: string, point: RegExp): boolean {
  return foldedText(text).search(point) >= 0;
}

/** Returns the first range of blocks in which all points are near each other. A point in the heading holds everywhere. */
export function findPoints(
  points: readonly RegExp[],
  heading: string,
  blocks: readonly Pick<StudyBlock, 'text'>[],
): BlockRange | undefined {
  const needed = points.filter((point) => !makesPoint(heading, point));
  if (needed.length === 0) return { first: 0, last: 0 };
  const latest = new Map<RegExp, Occurrence>();
  for (const occurrence of occurrencesOf(needed, blocks)) {
    latest.set(occurrence.point, occurrence);
    const near = [...latest.values()].filter(({ offset }) => occurrence.offset - offset <= MAX_SPREAD_CHARS);
    if (needed.every((point) => near.some((each) => each.point === point)))
      return { first: Math.min(...near.map(({ block }) => block)), last: occurrence.block };
  }
  return undefined;
}

interface Occurrence {
  readonly point: RegExp;
  readonly block: number;
  /** From the start of the first block. */
  readonly offset: number;
}

/** Yields the occurrences in the order of the text. */
function* occurrencesOf(points: readonly RegExp[], blocks: readonly Pick<StudyBlock, 'text'>[]): Generator<Occurrence> {
  let start = 0;
  for (const [block, { text }] of blocks.entries()) {
    const folded = foldedText(text);
    yield* points
      .flatMap((point) => [...folded.matchAll(point)].map(({ index }) => ({ point, block, offset: start + index })))
      .sort((a, b) => a.offset - b.offset);
    start += text.length;
  }
}
