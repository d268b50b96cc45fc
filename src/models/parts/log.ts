/**
 * A replicated log as plain data. Each replica stores a prefix of the log. Positions count from 1; 0 is the position
 * before the first entry.
 */
import { indexBy } from '../../base/structures/list-index';
import { appended } from '../../base/structures/persistent';

/** Index of log entries by the id of the client operation that wrote them. */
export const byWrite = indexBy((entry: { readonly write: number }) => entry.write);

/** Index of log entries by key. */
export const byKey = indexBy((entry: { readonly key: string }) => entry.key);

/**
 * Appends the entries that the log lacks; `entries` starts at position `from`. Returns undefined if that would leave a
 * gap. Overlapping entries are assumed to match, so a caller that replaces entries must truncate the log first.
 */
export function appendMissing<E>(log: readonly E[], from: number, entries: readonly E[]): readonly E[] | undefined {
  if (from > log.length + 1) return undefined;
  const missing = entries.slice(log.length + 1 - from);
  return missing.length === 0 ? log : appended(log, ...missing);
}

/** Returns the last position up to which two logs match. */
export function commonPrefixLength<E>(one: readonly E[], other: readonly E[], equal: (a: E, b: E) => boolean): number {
  const end = Math.min(one.length, other.length);
  let position = 0;
  while (position < end && equal(one[position]!, other[position]!)) position++;
  return position;
}

/** Returns the position of the last entry that matches, or 0. */
export function findLastPosition<E>(log: readonly E[], matches: (entry: E) => boolean): number {
  let position = log.length;
  while (position > 0 && !matches(log[position - 1]!)) position--;
  return position;
}
