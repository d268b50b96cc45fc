/** Different lines can have the short hash that a stored identity has for a neighbour. */
import type { Passage } from './line-id';
import { indicesOf } from './short-lines';
import type { Lines } from './short-lines';

/** Returns the keys of the lines that share a short hash of the passage with a different line. */
export function collidingKeys({ keys, shortKeys }: Lines, { before, after }: Passage): number[] {
  return [...new Set([...before, ...after])].flatMap((neighbour) => {
    const different = new Set(indicesOf(shortKeys, neighbour).map((line) => keys[line]!));
    return different.size > 1 ? [...different] : [];
  });
}

/** Whether the passage has the short hash of one of these keys twice, so that it can stand for two different lines. */
export function repeatsAny(lines: Lines, { before, after }: Passage, keys: readonly number[]): boolean {
  const passage = [...before, ...after];
  const shortKeys = keys.map((key) => lines.shortKeys[lines.keys.indexOf(key)]!);
  return shortKeys.some((key) => passage.indexOf(key) !== passage.lastIndexOf(key));
}

export function nonEmptySubsets(keys: readonly number[]): number[][] {
  return keys.reduce<number[][]>((subsets, key) => [...subsets, [key], ...subsets.map((each) => [...each, key])], []);
}

/** Returns the file in which the lines with these keys equal no neighbour. */
export function withoutShortKeys(lines: Lines, keys: readonly number[]): Lines {
  const shortKeys = lines.shortKeys.slice();
  for (const key of keys) for (const line of indicesOf(lines.keys, key)) shortKeys[line] = 0;
  return { ...lines, shortKeys };
}
