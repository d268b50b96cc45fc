/**
 * Finds a name in a line. In a sentence, it must occur word for word, apart from articles and auxiliary verbs. In a
 * subject of the line, its words may also have another order, a small gap or a typo, and the context may supply one.
 */
import { editDistance } from '../../base/wording/suggest';
import { isSameWord } from './names';
import type { Name, NameIndex } from './names';
import { stemOf } from './tokens';
import type { Subject, Token } from './tokens';

export interface Occurrence {
  /** The words of the line that belong to the name, in the order of the line. */
  readonly words: readonly Token[];
  /** Whether the line has the name word for word. */
  readonly isExact: boolean;
  /** Set if the context supplied one word of the name, this many words away. */
  readonly borrowed?: { readonly distance: number };
}

export interface LineWords {
  readonly tokens: readonly Token[];
  /** The title of the line, and its bold parts. */
  readonly subjects: readonly Subject[];
  /** The words of the nearest enclosing lines. */
  readonly parents: readonly Token[];
}

/** Max number of other keywords between the words of a name. */
const MAX_GAP_WORDS = 2;
const MIN_TYPO_CHARS = 4;
const MAX_SHORT_WORD_CHARS = 4;
const ADVERB = /(?:al|nt|ous|e)ly$/;
const ARTICLES: ReadonlySet<string> = new Set(['a', 'an', 'the']);
const CONJUNCTIONS: ReadonlySet<string> = new Set(['and', 'or', 'vs', 'versus', 'и', 'или']);
/** Words that a title adds to its topic, as in “Problems with failover”. */
const FILLERS: ReadonlySet<string> = new Set(
  `about advantages approach basics benefits challenges characterizing choose concept cons definition detail disadvantages
  drawbacks example explained handling implementation introduction issues key limitations meaning more need notes
  overview performance practice preventing problem pros solution strategies summary techniques types understanding use
  case using we work виды выбрать выбор задача зачем недостатки нужен обработка определение плюсы минусы понятие
  предотвращение пример приложение проблема работает реализация решение стратегии термин типы`
    .split(/\s+/)
    .map(stemOf),
);

/** Returns the names that can occur in a line: it has all their keywords, or an enclosing line has the missing one. */
export function namesWithin(names: NameIndex, { tokens, parents }: LineWords): Name[] {
  const stems = new Set(tokens.map(({ stem }) => stem));
  const context = new Set(parents.map(({ stem }) => stem));
  const found = new Set<Name>();
  for (const stem of stems)
    for (const name of names.get(stem) ?? [])
      if (name.keywords.every((keyword) => stems.has(keyword.stem) || context.has(keyword.stem))) found.add(name);
  return [...found];
}

export function occurrencesOf(name: Name, line: LineWords): Occurrence[] {
  const exact: Occurrence[] = [];
  for (const [at, { stem }] of line.tokens.entries()) {
    if (!name.tokens.some((wanted) => wanted.stem === stem)) continue;
    const found = phraseAt(name.tokens, line.tokens, at) ?? clauseAt(name, line.tokens, at);
    if (found !== undefined) exact.push(found);
  }
  if (exact.length > 0 || name.keywords.length < 2 || name.source === 'label') return exact;
  return line.subjects.flatMap((subject) => looseIn(name, subject, line) ?? []);
}

/** Whether the words are most of a subject, or of one item of it, as in “Clocks, timeouts and pauses”. */
export function isMostOfItem(words: readonly Token[], subject: Subject): boolean {
  return words.every((word) => subject.includes(word)) && otherWordsOfItem(words, subject).length < words.length;
}

/** Returns the stem of the known word that differs from an unknown word by one edit, or in a pair of vowels. */
export function correctedStem(stem: string, known: Iterable<string>): string | undefined {
  if (stem.length < MIN_TYPO_CHARS || FILLERS.has(stem)) return undefined;
  const similar = [...known].filter((other) => other[0] === stem[0] && Math.abs(other.length - stem.length) <= 1);
  const withoutVowelPair = (word: string): string => word.replace(/[aeiou]{2}/, '*');
  return (
    similar.find((other) => editDistance(stem, other) === 1) ??
    similar.find((other) => withoutVowelPair(other) === withoutVowelPair(stem))
  );
}

function phraseAt(phrase: readonly Token[], tokens: readonly Token[], start: number): Occurrence | undefined {
  const words: Token[] = [];
  let at = start;
  for (const [i, wanted] of phrase.entries()) {
    if (isSkipped(wanted) && i < phrase.length - 1) continue;
    while (words.length > 0 && !isSkipped(wanted) && isSkipped(tokens[at]) && !tokens[at]!.startsClause) at++;
    const word = tokens[at++];
    if (word === undefined || !isSameWord(word, wanted)) return undefined;
    // An adverb describes an action: “to prevent concurrently writing” is not about concurrent writes.
    if (ADVERB.test(word.text) && !ADVERB.test(wanted.text)) return undefined;
    if (words.length > 0 && word.startsClause && !wanted.startsClause) return undefined;
    words.push(word);
  }
  return { words, isExact: !tokens.slice(start, at).some(({ isAuxiliary }) => isAuxiliary) };
}

/** Finds a name of two words as a clause: “the response has been lost” is a lost response. */
function clauseAt(name: Name, tokens: readonly Token[], start: number): Occurrence | undefined {
  const isClause = name.tokens.length === 2 && name.keywords.length === 2 && tokens[start + 1]?.isAuxiliary === true;
  return isClause ? phraseAt(name.tokens.toReversed(), tokens, start) : undefined;
}

function looseIn(name: Name, subject: Subject, line: LineWords): Occurrence | undefined {
  const keywords = subject.filter(({ isStopWord }) => !isStopWord);
  const positions: number[] = [];
  const missing = name.keywords.filter((wanted) => {
    const at = keywords.findIndex((word, i) => isSameWord(word, wanted) && !positions.includes(i));
    return at < 0 || positions.push(at) < 0;
  });
  if (positions.length === 0 || missing.length > 1) return undefined;
  const words = keywords.filter((_, i) => positions.includes(i));
  if (Math.max(...positions) - Math.min(...positions) + 1 - positions.length > MAX_GAP_WORDS) return undefined;
  // Another order means something else with short words (“out of time” is not “time out”) and across punctuation.
  const isReordered = positions.some((at, i) => at < positions[i - 1]!);
  const isShort = name.keywords.every(({ stem }) => stem.length <= MAX_SHORT_WORD_CHARS);
  if (isReordered && (isShort || words.slice(1).some(({ startsClause }) => startsClause))) return undefined;
  const others = otherWordsOfItem(words, subject).length;
  if (missing.length === 0) return others <= words.length ? { words, isExact: false } : undefined;
  const distance = others === 0 && words.some(isContent) ? distanceTo(missing[0]!, words, subject, line) : undefined;
  return distance === undefined ? undefined : { words, isExact: false, borrowed: { distance } };
}

/**
 * Returns how far away the context has a word. The line itself completes only a name of which it has two words, and an
 * enclosing line only a subject at the start of the line.
 */
function distanceTo(
  wanted: Token,
  words: readonly Token[],
  subject: Subject,
  { tokens, parents }: LineWords,
): number | undefined {
  const end = tokens.indexOf(words.at(-1)!);
  const distances = tokens.flatMap((word, at) => (isSameWord(word, wanted) ? [Math.abs(at - end)] : []));
  if (words.length > 1 && distances.length > 0) return Math.min(...distances);
  return subject[0] === tokens[0] && parents.some((word) => isSameWord(word, wanted)) ? tokens.length : undefined;
}

/** Returns the other content words of the item that has these words. An item ends at punctuation or a conjunction. */
function otherWordsOfItem(words: readonly Token[], subject: Subject): Token[] {
  let [from, to] = [subject.indexOf(words[0]!), subject.indexOf(words.at(-1)!)];
  while (from > 0 && !subject[from]!.startsClause && !isConjunction(subject[from - 1]!)) from--;
  while (to + 1 < subject.length && !subject[to + 1]!.startsClause && !isConjunction(subject[to + 1]!)) to++;
  return subject.slice(from, to + 1).filter((token) => !words.includes(token) && isContent(token));
}

function isContent({ isStopWord, stem }: Token): boolean {
  return !isStopWord && !FILLERS.has(stem) && !/^\d+$/.test(stem);
}

function isSkipped(token: Token | undefined): boolean {
  return token !== undefined && (token.isAuxiliary || ARTICLES.has(token.stem));
}

function isConjunction({ text }: Token): boolean {
  return CONJUNCTIONS.has(text.toLowerCase());
}
