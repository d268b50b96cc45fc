/**
 * Lookups by key in immutable lists, such as a replicated log.
 *
 * A short list is scanned. The versions of a long list share one append-only array (see `persistent.ts`), and the index
 * is attached to that array, so a lookup after an append indexes only the new entries.
 */
import { firstWhere } from './binary-search';
import { rangeOf } from './persistent-proxies';

/** Maximum length of a list that is scanned instead of indexed. */
const MAX_SCAN_LENGTH = 128;

/** Lookups by one key. Positions count from 1, like the entries of a log; 0 means that no entry has the key. */
export interface ListIndex<E, K> {
  has(list: readonly E[], key: K): boolean;
  first<T extends E>(list: readonly T[], key: K): T | undefined;
  last<T extends E>(list: readonly T[], key: K): T | undefined;
  all<T extends E>(list: readonly T[], key: K): readonly T[];
  firstPosition(list: readonly E[], key: K): number;
  lastPosition(list: readonly E[], key: K): number;
  positions(list: readonly E[], key: K): readonly number[];
  /** Returns the first entry that has the key of an earlier one. */
  firstDuplicate<T extends E>(list: readonly T[]): T | undefined;
}

/** The entries of a list that have one key: `offsets[start..end)`, into a shared array in which the list starts at `base`. */
interface Matches {
  readonly offsets: readonly number[];
  readonly start: number;
  readonly end: number;
  readonly base: number;
}

/** Defines an index. `keyOf` must be pure and return a primitive value. */
export function indexBy<E, K>(keyOf: (entry: E) => K): ListIndex<E, K> {
  const indexer = new Indexer(keyOf);
  const firstPosition = (list: readonly E[], key: K): number => {
    const { offsets, start, end, base } = indexer.find(list, key);
    return start < end ? offsets[start]! - base + 1 : 0;
  };
  const lastPosition = (list: readonly E[], key: K): number => {
    const { offsets, start, end, base } = indexer.find(list, key);
    return start < end ? offsets[end - 1]! - base + 1 : 0;
  };
  const positions = (list: readonly E[], key: K): number[] => {
    const { offsets, start, end, base } = indexer.find(list, key);
    return offsets.slice(start, end).map((offset) => offset - base + 1);
  };
  return {
    has: (list, key) => firstPosition(list, key) > 0,
    first: (list, key) => entryAt(list, firstPosition(list, key)),
    last: (list, key) => entryAt(list, lastPosition(list, key)),
    all: (list, key) => positions(list, key).map((position) => list[position - 1]!),
    firstPosition,
    lastPosition,
    positions,
    firstDuplicate: (list) => entryAt(list, indexer.firstDuplicatePosition(list)),
  };
}

/** Defines a sum over the entries that have a key. Amounts must be integers, so that the result is exact. */
export function sumBy<E, K>(
  keyOf: (entry: E) => K,
  amountOf: (entry: E) => number,
): (list: readonly E[], key: K) => number {
  const indexer = new Indexer(keyOf);
  const prefixSums = new WeakMap<Matches['offsets'], number[]>();
  return (list, key) => {
    if (list.length <= MAX_SCAN_LENGTH)
      return list.reduce((sum, entry) => (keyOf(entry) === key ? sum + amountOf(entry) : sum), 0);
    const { offsets, start, end } = indexer.find(list, key);
    const entries = rangeOf(list)?.items ?? list;
    let sums = prefixSums.get(offsets);
    if (sums === undefined) prefixSums.set(offsets, (sums = [0]));
    for (let i = sums.length - 1; i < end; i++) sums.push(sums[i]! + amountOf(entries[offsets[i]!]!));
    return sums[end]! - sums[start]!;
  };
}

/** Defines the maximum of a value over all entries. It is -Infinity for an empty list. */
export function maxBy<E>(valueOf: (entry: E) => number): (list: readonly E[]) => number {
  const prefixMaxima = new WeakMap<readonly E[], number[]>();
  return (list) => {
    const range = rangeOf(list);
    if (range?.from !== 0) return list.reduce((max, entry) => Math.max(max, valueOf(entry)), -Infinity);
    const { items, to } = range;
    let maxima = prefixMaxima.get(items);
    if (maxima === undefined) prefixMaxima.set(items, (maxima = [-Infinity]));
    for (let i = maxima.length - 1; i < to; i++) maxima.push(Math.max(maxima[i]!, valueOf(items[i]!)));
    return maxima[to]!;
  };
}

/** The index of one array. Offsets count from 0. */
interface ArrayIndex<K> {
  /** Number of entries that are indexed. */
  length: number;
  readonly offsetsByKey: Map<K, number[]>;
  /** Offset of each entry that repeats a key, and of the previous entry with that key. */
  readonly duplicates: { readonly offset: number; readonly previous: number }[];
}

class Indexer<E, K> {
  private readonly indexes = new WeakMap<readonly E[], ArrayIndex<K>>();

  constructor(private readonly keyOf: (entry: E) => K) {}

  find(list: readonly E[], key: K): Matches {
    if (list.length <= MAX_SCAN_LENGTH && rangeOf(list) === undefined) {
      const offsets: number[] = [];
      for (let i = 0; i < list.length; i++) if (this.keyOf(list[i]!) === key) offsets.push(i);
      return { offsets, start: 0, end: offsets.length, base: 0 };
    }
    const { index, from, to } = this.update(list);
    const offsets = index.offsetsByKey.get(key) ?? [];
    return { offsets, start: lowerBound(offsets, from), end: lowerBound(offsets, to), base: from };
  }

  firstDuplicatePosition(list: readonly E[]): number {
    if (list.length < 2) return 0;
    const { index, from, to } = this.update(list);
    const duplicate = index.duplicates.find(({ previous }) => previous >= from);
    return duplicate !== undefined && duplicate.offset < to ? duplicate.offset - from + 1 : 0;
  }

  /** Indexes the new entries of the array behind a list, and returns the list's range in that array. */
  private update(list: readonly E[]): { readonly index: ArrayIndex<K>; readonly from: number; readonly to: number } {
    const { items, from, to } = rangeOf(list) ?? { items: list, from: 0, to: list.length };
    let index = this.indexes.get(items);
    if (index === undefined) this.indexes.set(items, (index = { length: 0, offsetsByKey: new Map(), duplicates: [] }));
    for (; index.length < to; index.length++) {
      const offset = index.length;
      const key = this.keyOf(items[offset]!);
      const offsets = index.offsetsByKey.get(key);
      if (offsets === undefined) {
        index.offsetsByKey.set(key, [offset]);
      } else {
        index.duplicates.push({ offset, previous: offsets.at(-1)! });
        offsets.push(offset);
      }
    }
    return { index, from, to };
  }
}

function entryAt<T>(list: readonly T[], position: number): T | undefined {
  return position === 0 ? undefined : list[position - 1];
}

/** Returns the number of sorted values below the limit. */
function lowerBound(values: readonly number[], limit: number): number {
  return firstWhere(0, values.length, (i) => values[i]! >= limit);
}
