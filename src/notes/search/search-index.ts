/**
 * The search behind Open Scenario, Search Notes and `faultline scenarios`.
 *
 * An entry ranks by how much of the query it covers, and whole names count most: “snapshot isolation” ranks an entry
 * with that topic above one that has both words. MiniSearch finds the candidates, and its BM25 score breaks ties.
 */
import MiniSearch from 'minisearch';
import { memoize } from '../../base/structures/memoize';
import { Lexicon } from './query';
import type { QueryWord } from './query';
import { subjectOfQuery } from './vocabulary';
import { keywordsOf, stem } from './words';

export interface SearchEntry<T> {
  readonly item: T;
  readonly title: string;
  readonly names: readonly WeightedName[];
  readonly text: string;
}

/** A term that the entry is about. Among entries with the same term, the highest `weight` (about 0 to 1) ranks first. */
export interface WeightedName {
  readonly name: string;
  readonly weight: number;
}

export interface SearchHit<T> {
  readonly item: T;
  readonly score: number;
  /** Whether the title and the names contain every word of the query. */
  readonly isNamed: boolean;
  /** Whether the entry has most of the words that name the subject of the query. */
  readonly hasSubject: boolean;
  /** The stems that matched, for choosing an excerpt. */
  readonly stems: readonly string[];
}

export type Search<T> = (query: string) => SearchHit<T>[];

interface StemmedName {
  readonly stems: readonly string[];
  readonly weight: number;
}

/** The score of a query word by where it matches. Each word of a longer name adds `perExtraWord`. */
const SCORES = { text: 0.45, title: 1, wholeName: 0.9, perExtraWord: 0.3, nameWeight: 0.25, wholeQuery: 1 } as const;
/** Words that occur in any question about this field. They count fully only as part of a whole name. */
const GENERIC_STEMS = new Set(
  keywordsOf(
    'distributed system database data example scenario problem explain show work happen algorithm protocol about between распределённый система база данных пример проблема сценарий работает алгоритм',
  ).map(stem),
);
const GENERIC_FACTOR = 0.2;
/** Hits below this share of the best score are dropped. */
const MIN_RELATIVE_SCORE = 0.1;

/**
 * Indexes the entries and returns a search over them, best first. With `isStrict`, an entry must have a whole name that
 * is in the query, or most of the query's words.
 */
export function createSearch<T>(entries: readonly SearchEntry<T>[], { isStrict = false } = {}): Search<T> {
  const lexicon = new Lexicon();
  const names = entries.map((entry) =>
    entry.names.map(({ name, weight }) => ({ stems: lexicon.addName(name), weight })),
  );
  const documents = entries.map(({ title, names: own, text }, id) => ({
    id,
    title,
    names: own.map(({ name }) => name).join(' '),
    text,
  }));
  const tokenize = memoize(keywordsOf);
  for (const { title, text } of documents)
    for (const word of [...tokenize(title), ...tokenize(text)]) lexicon.add(word);
  const indexOf = (isIndexed: (stem: string) => boolean): MiniSearch => {
    const index = new MiniSearch({
      fields: ['title', 'names', 'text'],
      tokenize: (text) => tokenize(text),
      processTerm: (word) => isIndexed(lexicon.add(word)) && lexicon.add(word),
      searchOptions: {
        boost: { title: 3, names: 2 },
        tokenize: (stems) => stems.split(' '),
        processTerm: (term) => term,
      },
    });
    index.addAll(documents);
    return index;
  };
  let wholeIndex: MiniSearch | undefined;
  let isFirstQuery = true;
  return (query) => {
    const words = lexicon.parse(query);
    const subject = lexicon.parse(subjectOfQuery(query));
    const queried = words.flatMap(({ stems }) => stems);
    // A command has only one query, and an index of its stems gives the same scores in much less time.
    const index = isFirstQuery ? indexOf((each) => queried.includes(each)) : (wholeIndex ??= indexOf(() => true));
    isFirstQuery = false;
    const hits = index
      .search(queried.join(' '))
      .flatMap(({ id, match, terms, score: bm25 }) => {
        const byName = nameScore(words, names[id as number]!);
        if (isStrict && byName === 0 && !hasMostWords(words, match)) return [];
        const isNamed = words.every(({ stems }) =>
          stems.some((each) => terms.includes(each) && match[each]!.some((field) => field !== 'text')),
        );
        const hasSubject = isNamed || hasMostWords(subject, match);
        return [{ id: id as number, isNamed, hasSubject, terms, bm25, score: wordScore(words, match) + byName }];
      })
      .sort((a, b) => b.score - a.score || b.bm25 - a.bm25 || a.id - b.id);
    return hits
      .filter(({ score }) => score >= hits[0]!.score * MIN_RELATIVE_SCORE)
      .map(({ id, score, isNamed, hasSubject, terms }) => ({
        item: entries[id]!.item,
        score,
        isNamed,
        hasSubject,
        stems: terms,
      }));
  };
}

function hasMostWords(words: readonly QueryWord[], fieldsByStem: object): boolean {
  const specific = words.filter(({ stems }) => !stems.some((each) => GENERIC_STEMS.has(each)));
  const found = specific.filter(({ stems }) => stems.some((each) => Object.hasOwn(fieldsByStem, each)));
  return specific.length === 0 || found.length * 2 > specific.length;
}

/** Sums the score of each query word. `fieldsByStem` lists the fields of the entry that contain a stem. */
function wordScore(words: readonly QueryWord[], fieldsByStem: { readonly [stem: string]: readonly string[] }): number {
  let total = 0;
  for (const { stems, confidence } of words) {
    const fields = stems.flatMap((each) => (Object.hasOwn(fieldsByStem, each) ? fieldsByStem[each]! : []));
    if (fields.length === 0) continue;
    const factor = stems.every((each) => GENERIC_STEMS.has(each)) ? GENERIC_FACTOR : 1;
    total += confidence * factor * (fields.some((field) => field !== 'text') ? SCORES.title : SCORES.text);
  }
  return total;
}

/** Sums the scores of the names that the query contains, best first. Each query word counts for one name only. */
function nameScore(words: readonly QueryWord[], names: readonly StemmedName[]): number {
  const knownWords = words.filter(({ stems }) => stems.length > 0).length;
  const matches = names.flatMap(({ stems, weight }) => {
    const positions = positionsOf(stems, words);
    if (positions === undefined) return [];
    const confidence = positions.reduce((sum, at) => sum + words[at]!.confidence, 0);
    const isAdjacent = positions.every((at, i) => at === positions[0]! + i);
    const score =
      SCORES.wholeName * confidence +
      (isAdjacent ? SCORES.perExtraWord * (positions.length - 1) : 0) +
      (positions.length === knownWords ? SCORES.wholeQuery : 0) +
      SCORES.nameWeight * weight;
    return [{ positions, score }];
  });
  const used = new Set<number>();
  let total = 0;
  for (const { positions, score } of matches.sort((a, b) => b.score - a.score)) {
    if (positions.some((at) => used.has(at))) continue;
    for (const at of positions) used.add(at);
    // Two short names must not outrank one name that has all their words.
    total += total === 0 ? score : score - SCORES.nameWeight;
  }
  return total;
}

/** Returns the position in the query of each stem of a name, or undefined if one is missing. */
function positionsOf(stems: readonly string[], words: readonly QueryWord[]): number[] | undefined {
  const positions: number[] = [];
  for (const each of stems) {
    const at = words.findIndex((word, i) => word.stems.includes(each) && !positions.includes(i));
    if (at < 0) return undefined;
    positions.push(at);
  }
  return positions.length === 0 ? undefined : positions;
}
