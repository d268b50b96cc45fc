/**
 * Finds a name in a line. In a sentence, it must occur word for word. In the subject of the line, its words may also
 * have another order, a small gap or a typo, and the context may supply one of them.
 */
import { editDistance } from '../../base/suggest';
import { isSameWord } from './names';
import type { Name } from './names';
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
  readonly subjects: readonly Subject[];
  /** The words of the nearest enclosing lines. */
  readonly parents: readonly Token[];
}

/** Max number of other keywords between the words of a name. */
const MAX_GAP_WORDS = 2;
const MIN_TYPO_CHARS = 4;
const MAX_SHORT_WORD_CHARS = 4;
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

export function occurrencesOf(name: Name, line: LineWords): Occurrence[] {
  const exact = line.tokens.flatMap((_, at) => phraseAt(name, line.tokens, at) ?? []);
  if (exact.length > 0 || name.keywords.length < 2 || name.source === 'label') return exact;
  return line.subjects.flatMap((subject) => looseIn(name, subject, line) ?? []);
}

/** Whether the words are all of a title, or all of one item of it, as in “Clocks, timeouts and pauses”. */
export function isWholeTitle(words: readonly Token[], { subjects }: LineWords): boolean {
  return subjects.some(({ tokens, isTitle }) => {
    let [from, to] = [tokens.indexOf(words[0]!), tokens.indexOf(words.at(-1)!)];
    if (!isTitle || from < 0 || to < 0) return false;
    while (from > 0 && !tokens[from]!.startsClause && !isConjunction(tokens[from - 1]!)) from--;
    while (to + 1 < tokens.length && !tokens[to + 1]!.startsClause && !isConjunction(tokens[to + 1]!)) to++;
    return tokens.slice(from, to + 1).every((token) => words.includes(token) || !isContent(token));
  });
}

/** Returns the stem of the known word that is one edit away from an unknown word. */
export function correctedStem({ stem }: Token, known: Iterable<string>): string | undefined {
  if (stem.length < MIN_TYPO_CHARS || FILLERS.has(stem)) return undefined;
  for (const other of known)
    if (other[0] === stem[0] && Math.abs(other.length - stem.length) <= 1 && editDistance(stem, other) === 1)
      return other;
  return undefined;
}

function phraseAt(name: Name, tokens: readonly Token[], start: number): Occurrence | undefined {
  const words: Token[] = [];
  let at = start;
  for (const [i, wanted] of name.tokens.entries()) {
    if (isArticle(wanted) && i < name.tokens.length - 1) continue;
    if (words.length > 0 && !isArticle(wanted) && isArticle(tokens[at])) at++;
    const word = tokens[at++];
    if (word === undefined || !isSameWord(word, wanted)) return undefined;
    if (words.length > 0 && word.startsClause && !wanted.startsClause) return undefined;
    words.push(word);
  }
  return { words, isExact: true };
}

function looseIn(name: Name, subject: Subject, line: LineWords): Occurrence | undefined {
  const keywords = subject.tokens.filter(({ isStopWord }) => !isStopWord);
  const positions: number[] = [];
  const missing = name.keywords.filter((wanted) => {
    const at = keywords.findIndex((word, i) => isSameWord(word, wanted) && !positions.includes(i));
    return at < 0 || positions.push(at) < 0;
  });
  if (positions.length === 0) return undefined;
  const words = keywords.filter((_, i) => positions.includes(i));
  if (Math.max(...positions) - Math.min(...positions) + 1 - positions.length > MAX_GAP_WORDS) return undefined;
  // Short words in another order mean something else: “out of time” is not “time out”.
  const isReordered = positions.some((at, i) => at < positions[i - 1]!);
  if (isReordered && name.keywords.every(({ stem }) => stem.length <= MAX_SHORT_WORD_CHARS)) return undefined;
  if (missing.length === 0)
    return words.length * 2 >= keywords.filter(isContent).length ? { words, isExact: false } : undefined;
  if (
    missing.length > 1 ||
    !words.some(isContent) ||
    !isWholeTitle(words, { ...line, subjects: [{ ...subject, isTitle: true }] })
  )
    return undefined;
  const distance = distanceTo(missing[0]!, words, subject.isTitle, line);
  return distance === undefined ? undefined : { words, isExact: false, borrowed: { distance } };
}

/** Returns how far away the context has a word. The line itself completes only a name of which it has two words. */
function distanceTo(
  wanted: Token,
  words: readonly Token[],
  isTitle: boolean,
  { tokens, parents }: LineWords,
): number | undefined {
  const end = tokens.indexOf(words.at(-1)!);
  const distances = tokens.flatMap((word, at) => (isSameWord(word, wanted) ? [Math.abs(at - end)] : []));
  if (words.length > 1 && distances.length > 0) return Math.min(...distances);
  return isTitle && parents.some((word) => isSameWord(word, wanted)) ? tokens.length : undefined;
}

function isContent({ isStopWord, stem }: Token): boolean {
  return !isStopWord && !FILLERS.has(stem) && !/^\d+$/.test(stem);
}

function isArticle(token: Token | undefined): boolean {
  return token !== undefined && ARTICLES.has(token.stem);
}

function isConjunction({ text }: Token): boolean {
  return CONJUNCTIONS.has(text.toLowerCase());
}
