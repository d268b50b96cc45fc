/**
 * Diffs a value between two steps. Lists are aligned by their common prefix and suffix, so that appending to a long log
 * marks only the new entry. If the part in between is short, its entries are aligned by similarity.
 */
import type { Plain } from '../../../src/trace/trace';

/** Structural equality of plain data; the order of keys does not matter. */
export function valuesEqual(a: Plain, b: Plain): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return a !== a && b !== b;
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.every((item: Plain, i) => valuesEqual(item, b[i] as Plain));
  }
  if (Array.isArray(b)) return false;
  const left = a as { readonly [key: string]: Plain };
  const right = b as { readonly [key: string]: Plain };
  const keys = Object.keys(left);
  return (
    keys.length === Object.keys(right).length &&
    keys.every((key) => Object.hasOwn(right, key) && valuesEqual(left[key]!, right[key]!))
  );
}

/** A child of a record or list, with its previous value. */
export interface ValueChild {
  readonly name: string;
  readonly value: Plain;
  readonly before: Plain | undefined;
}

/** Returns the children of a record or list in order; none for a scalar. */
export function childrenOf(value: Plain, before: Plain | undefined): ValueChild[] {
  if (value === null || typeof value !== 'object') return [];
  if (Array.isArray(value)) {
    const old: readonly Plain[] = Array.isArray(before) ? before : [];
    const counterpart = alignLists(value, old);
    return value.map((item: Plain, i) => ({ name: String(i), value: item, before: old[counterpart(i)] }));
  }
  const record = value as { readonly [key: string]: Plain };
  const old = before !== null && typeof before === 'object' && !Array.isArray(before) ? (before as typeof record) : {};
  return Object.keys(record).map((key) => ({
    name: key,
    value: record[key]!,
    before: Object.hasOwn(old, key) ? old[key] : undefined,
  }));
}

/** Counts the children of a value without building them. */
export function childCount(value: Plain): number {
  if (value === null || typeof value !== 'object') return 0;
  return Array.isArray(value) ? value.length : Object.keys(value).length;
}

/** Counts the children of `before` that are no longer in `value`. */
export function countRemoved(value: Plain, before: Plain | undefined): number {
  if (
    value === null ||
    typeof value !== 'object' ||
    before === null ||
    typeof before !== 'object' ||
    Array.isArray(value) !== Array.isArray(before)
  )
    return 0;
  if (Array.isArray(value)) {
    const counterpart = alignLists(value, before as readonly Plain[]);
    let kept = 0;
    for (let i = 0; i < value.length; i++) if (counterpart(i) >= 0) kept++;
    return (before as readonly Plain[]).length - kept;
  }
  return Object.keys(before).filter((key) => !Object.hasOwn(value, key)).length;
}

/** Maximum size of the table for aligning the middle parts of two lists. */
const MAX_PAIRS = 2_500;
const EQUAL_SCORE = 8;

// Maps an index in the new list to its index in the old one, or to -1 for a new entry.
function alignLists(current: readonly Plain[], old: readonly Plain[]): (i: number) => number {
  const shorter = Math.min(current.length, old.length);
  let head = 0;
  while (head < shorter && valuesEqual(current[head]!, old[head]!)) head += 1;
  let tail = 0;
  while (tail < shorter - head && valuesEqual(current[current.length - 1 - tail]!, old[old.length - 1 - tail]!))
    tail += 1;
  const [rows, columns] = [current.length - head - tail, old.length - head - tail];
  const middle =
    rows > 0 && columns > 0 && rows * columns <= MAX_PAIRS && rows * columns > 1
      ? bestAlignment(current.slice(head, head + rows), old.slice(head, head + columns))
      : undefined;
  return (i) => {
    if (i < head) return i;
    if (i >= current.length - tail) return old.length - (current.length - i);
    if (middle !== undefined) return middle[i - head]! < 0 ? -1 : middle[i - head]! + head;
    return i < old.length - tail ? i : -1;
  };
}

/** Finds the order-preserving alignment with the highest similarity. Returns the old index of each entry, or -1. */
function bestAlignment(current: readonly Plain[], old: readonly Plain[]): Int32Array {
  const width = old.length + 1;
  // best[i * width + j] is the highest score for the suffixes current[i..] and old[j..].
  const best = new Float64Array((current.length + 1) * width);
  const similarity = new Float64Array(current.length * old.length);
  for (let i = current.length - 1; i >= 0; i--) {
    for (let j = old.length - 1; j >= 0; j--) {
      const score = (similarity[i * old.length + j] = similarityOf(current[i]!, old[j]!));
      best[i * width + j] = Math.max(
        score + best[(i + 1) * width + j + 1]!,
        best[(i + 1) * width + j]!,
        best[i * width + j + 1]!,
      );
    }
  }
  const counterpart = new Int32Array(current.length).fill(-1);
  for (let i = 0, j = 0; i < current.length && j < old.length;) {
    const bestScore = best[i * width + j]!;
    if (bestScore === similarity[i * old.length + j]! + best[(i + 1) * width + j + 1]!) counterpart[i++] = j++;
    else if (bestScore === best[(i + 1) * width + j]!) i++;
    else j++;
  }
  return counterpart;
}

/**
 * Equal values score highest, and records score by their fraction of equal fields. Any other pair scores 1, because it
 * may be one value that changed.
 */
function similarityOf(a: Plain, b: Plain): number {
  if (valuesEqual(a, b)) return EQUAL_SCORE;
  if (
    a === null ||
    b === null ||
    typeof a !== 'object' ||
    typeof b !== 'object' ||
    Array.isArray(a) !== Array.isArray(b)
  )
    return 1;
  const [left, right] = [a, b] as unknown as readonly { readonly [key: string]: Plain }[];
  const keys = Object.keys(left!);
  const equal = keys.filter((key) => Object.hasOwn(right!, key) && valuesEqual(left![key]!, right![key]!)).length;
  return 1 + (equal / Math.max(1, keys.length, childCount(b))) * (EQUAL_SCORE - 2);
}
