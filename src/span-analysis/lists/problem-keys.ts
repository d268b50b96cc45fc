/** Decides which traces have one problem: those whose messages agree, and those whose errors have one `throw`. */
import type { RecordedLocation } from '../../trace/source-location';
import type { TraceProblem } from '../../trace/span-report/explanation';

export type ProblemKeys = Pick<TraceProblem, 'key' | 'throwKeys'>;

/** Stands for the findings of a trace that were too many to get their keys. */
export const ANY_PROBLEM = '*';

const ANONYMOUS = /^$|<(?:anonymous|lambda)>|\{closure/;

export function isAnonymous({ function: name = '' }: RecordedLocation): boolean {
  return ANONYMOUS.test(name);
}

export function haveCommonKey(a: ProblemKeys, b: ProblemKeys): boolean {
  return a.key === b.key || a.throwKeys?.some((key) => b.throwKeys?.includes(key)) === true;
}

/** Returns a function whose result is equal for all keys that the problems connect, directly or not. */
export function connectKeys(problems: Iterable<ProblemKeys>): (key: string) => string {
  const parents = new Map<string, string>();
  function rootOf(key: string): string {
    let root = key;
    while (parents.has(root)) root = parents.get(root)!;
    if (root !== key) parents.set(key, root);
    return root;
  }
  for (const { key, throwKeys } of problems)
    for (const other of throwKeys ?? []) {
      const [from, to] = [rootOf(key), rootOf(other)];
      if (from !== to) parents.set(from, to);
    }
  return rootOf;
}
