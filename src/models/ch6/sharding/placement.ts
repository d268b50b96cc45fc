/** Pure functions that map keys to shards, by range or by hash. */
import { hashOf } from '../../parts/hash';

/** A shard owns the keys from `from` up to the start of the next range. The first range starts at ''. */
export type Range = { readonly from: string; readonly shard: string };

export function rangesOf(bounds: string, shards: readonly string[]): readonly Range[] {
  const starts = [
    '',
    ...new Set(
      bounds
        .split(',')
        .map((key) => key.trim())
        .filter((key) => key !== ''),
    ),
  ].sort(compareKeys);
  return starts.slice(0, shards.length).map((from, i) => ({ from, shard: shards[i]! }));
}

/** Returns the range that contains a key, with its exclusive end; `to` is null for the last range. */
export function rangeAt(ranges: readonly Range[], key: string): Range & { readonly to: string | null } {
  const next = ranges.findIndex(({ from }) => from > key);
  return { ...ranges[(next < 0 ? ranges.length : next) - 1]!, to: next < 0 ? null : ranges[next]!.from };
}

/** Returns the ranges after the keys from `from` up to `to` are assigned to a shard. */
export function withRange(ranges: readonly Range[], from: string, to: string | null, shard: string): readonly Range[] {
  const after = to === null ? [] : [{ from: to, shard: rangeAt(ranges, to).shard }];
  return [
    ...ranges.filter((each) => each.from < from),
    { from, shard },
    ...after,
    ...ranges.filter((each) => to !== null && each.from > to),
  ];
}

/** Returns the shard of a key by the hash of the key or of its prefix. */
export function shardByHash(by: 'hash' | 'prefix', key: string, shards: readonly string[]): string {
  return shards[hashOf(by === 'prefix' ? prefixOf(key) : key) % shards.length]!;
}

/** Returns the part of a key before the first colon. */
export function prefixOf(key: string): string {
  return key.split(':', 1)[0]!;
}

/** Whether a bound has a character that does not sort after the `#` of a salt: `new` < `new york` < `new#0`. */
export function isSaltSensitive(bound: string): boolean {
  return [...bound].some((character) => character <= '#');
}

/** Returns an exclusive end that includes the salted forms of all keys from `from` up to `to`. */
export function saltedEnd(from: string, to: string): string {
  for (let length = 0; length < to.length; length++) {
    const key = to.slice(0, length);
    // `$` is the character after `#`.
    if (key >= from && to[length]! <= '#') return `${key}$`;
  }
  return to;
}

export function compareKeys(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
