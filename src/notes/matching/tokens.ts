/** Splits a line or a name into words with their positions, and finds what the line is about. */
import { memoize } from '../../base/structures/memoize';
import { isStopWord, stem } from '../search/words';

export interface Token {
  /** The word as written. */
  readonly text: string;
  readonly stem: string;
  /** Includes the auxiliary verbs. */
  readonly isStopWord: boolean;
  readonly isAuxiliary: boolean;
  readonly start: number;
  readonly end: number;
  /** Whether punctuation separates it from the previous word. A phrase does not continue across punctuation. */
  readonly startsClause: boolean;
}

/** A part of a line that says what the line is about. */
export type Subject = readonly Token[];

/** A word ends before a capital in `SnowflakeServer`, but not in `CockroachDB`. */
const WORD = /[\p{L}\p{N}]+?(?:(?<=[a-z]{3})(?=[A-Z][a-z]{3})|(?![\p{L}\p{N}]))/gu;
const PUNCTUATION = /[,;:()!?|]|\.\s|\s[-–—]+>?\s|—/;
const BOLD = /\*\*[^*]+\*\*|__[^_]+__/g;
/** The end of a lead-in, as in “Read skew: …”. */
const LEAD_IN_END = /:|\s[-–—=]+>?\s|—/;
const MAX_TOKENS = 200;
const MAX_WORD_CHARS = 40;
/** Max number of keywords in a line that is a title as a whole, and in a lead-in. */
const MAX_TITLE_WORDS = 6;

const AUXILIARY =
  /^(?:is|are|was|were|be|been|being|has|have|had|gets?|got|may|might|can|could|will|would|был[аои]?|быть|мог(?:л[аои]|ут)?|может)$/;

/** Words that name the same thing, so that “отказ лидера”, “упал leader” and “leader fails” are one name. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  [
    ['leader', 'master', 'лидер', 'мастер'],
    ['follower', 'slave', 'фолловер', 'фоловер', 'слейв'],
    ['response', 'reply'],
    ['queue', 'queued'],
    ['база', 'бд'],
    ['failure', 'fails', 'отказ', 'отказал', 'падение', 'упал'],
  ].flatMap(([first, ...others]) => others.map((other) => [stem(other), stem(first!)] as const)),
);

const MAX_CACHED_STEMS = 50_000;

export const stemOf = memoize((word: string): string => SYNONYMS.get(stem(word)) ?? stem(word), MAX_CACHED_STEMS);

/** Returns a stem, and the stems that `stemOf` maps to it. */
export function synonymsOf(wanted: string): string[] {
  return [wanted, ...[...SYNONYMS].flatMap(([other, first]) => (first === wanted ? other : []))];
}

export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (const { 0: word, index: start } of text.matchAll(WORD)) {
    if (tokens.length === MAX_TOKENS) break;
    const lower = word.slice(0, MAX_WORD_CHARS).toLowerCase().replaceAll('ё', 'е');
    const isAuxiliary = AUXILIARY.test(lower);
    tokens.push({
      text: word,
      stem: stemOf(lower),
      isStopWord: isAuxiliary || isStopWord(lower),
      isAuxiliary,
      start,
      end: start + word.length,
      startsClause: PUNCTUATION.test(text.slice(tokens.at(-1)?.end ?? 0, start)),
    });
  }
  return tokens;
}

/** Returns the title of a line: all of a heading or of a short line, or else its lead-in. It may be empty. */
export function titleOf(text: string, tokens: readonly Token[], isHeading: boolean): Subject {
  const isShort = (part: Subject): boolean => part.filter((each) => !each.isStopWord).length <= MAX_TITLE_WORDS;
  if (isHeading || isShort(tokens)) return tokens;
  const leadIn = tokensBetween(tokens, 0, LEAD_IN_END.exec(text)?.index ?? 0);
  return isShort(leadIn) ? leadIn : [];
}

export function boldPartsOf(text: string, tokens: readonly Token[]): Subject[] {
  return [...text.matchAll(BOLD)].map(({ 0: part, index }) => tokensBetween(tokens, index, index + part.length));
}

/** Whether one of the words is in a bold part of a text. */
export function isBold(text: string, words: readonly Token[]): boolean {
  return boldPartsOf(text, words).some((part) => part.length > 0);
}

function tokensBetween(tokens: readonly Token[], from: number, to: number): Token[] {
  return tokens.filter(({ start }) => start >= from && start < to);
}
