/** Splits a line or a name into words with their positions, and finds what the line is about. */
import { isStopWord, stem } from '../search/words';

export interface Token {
  /** The word as written. */
  readonly text: string;
  readonly stem: string;
  readonly isStopWord: boolean;
  readonly start: number;
  readonly end: number;
  /** Whether punctuation separates it from the previous word. A phrase does not continue across punctuation. */
  readonly startsClause: boolean;
}

/** A part of a line that says what the line is about. */
export interface Subject {
  readonly tokens: readonly Token[];
  /** False for bold words inside a sentence, which may only be emphasis. */
  readonly isTitle: boolean;
}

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

/** Words that name the same thing, so that “отказ лидера”, “упал leader” and “leader fails” are one name. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  [
    ['leader', 'лидер'],
    ['follower', 'фолловер', 'фоловер'],
    ['failure', 'fails', 'отказ', 'отказал', 'падение', 'упал'],
  ].flatMap(([first, ...others]) => others.map((other) => [stem(other), stem(first!)] as const)),
);

const stems = new Map<string, string>();
const MAX_CACHED_STEMS = 50_000;

export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (const { 0: word, index: start } of text.matchAll(WORD)) {
    if (tokens.length === MAX_TOKENS) break;
    const lower = word.slice(0, MAX_WORD_CHARS).toLowerCase().replaceAll('ё', 'е');
    tokens.push({
      text: word,
      stem: stemOf(lower),
      isStopWord: isStopWord(lower),
      start,
      end: start + word.length,
      startsClause: PUNCTUATION.test(text.slice(tokens.at(-1)?.end ?? 0, start)),
    });
  }
  return tokens;
}

export function stemOf(word: string): string {
  let result = stems.get(word);
  if (result === undefined) {
    if (stems.size === MAX_CACHED_STEMS) stems.clear();
    const own = stem(word);
    stems.set(word, (result = SYNONYMS.get(own) ?? own));
  }
  return result;
}

/** Returns the subjects of a line: all of a heading or of a short line, or else its lead-in and its bold parts. */
export function subjectsOf(text: string, tokens: readonly Token[], isHeading: boolean): Subject[] {
  const isShort = (part: readonly Token[]): boolean =>
    part.filter((each) => !each.isStopWord).length <= MAX_TITLE_WORDS;
  if (isHeading || isShort(tokens)) return [{ tokens, isTitle: true }];
  const between = (from: number, to: number): Token[] => tokens.filter(({ start }) => start >= from && start < to);
  const leadIn = between(0, LEAD_IN_END.exec(text)?.index ?? 0);
  const bold = [...text.matchAll(BOLD)].map(({ 0: part, index }) => between(index, index + part.length));
  return [
    ...(isShort(leadIn) ? [{ tokens: leadIn, isTitle: true }] : []),
    ...bold.filter(isShort).map((part) => ({ tokens: part, isTitle: part[0] === tokens[0] })),
  ].filter((subject) => subject.tokens.length > 0);
}
