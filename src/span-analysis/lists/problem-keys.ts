/** Decides which traces have one problem: those whose messages agree, and those whose errors have one `throw`. */
import { errorCodeIn } from '../../spans/error-patterns';
import type { RecordedLocation } from '../../trace/source-location';
import type { SpanError, TraceProblem } from '../../trace/span-report/explanation';
import { errorPattern } from './error-pattern';

export type ProblemKeys = Pick<TraceProblem, 'key' | 'throwKeys'>;

interface Thrown {
  readonly service: string;
  readonly callee: string | undefined;
  readonly error: SpanError;
  readonly frames: readonly RecordedLocation[];
  /** The name of the route or the job that ran the code. */
  readonly handler: string;
}

/** Stands for the findings of a trace that were too many to get their keys. */
export const ANY_PROBLEM = '*';

const ANONYMOUS = /^$|<(?:anonymous|lambda)>|\{closure/;

export function isAnonymous({ function: name = '' }: RecordedLocation): boolean {
  return ANONYMOUS.test(name);
}

/**
 * Returns keys for the application's functions in a stack trace. The handlers of one file often have no names. Such a
 * function gets two keys, because its route survives an edit, and its line is equal for all routes of a middleware.
 */
export function throwKeysOf({ service, callee, error, frames, handler }: Thrown): string[] {
  const own = frames.filter(({ isLibrary }) => isLibrary !== true);
  if (own.length === 0) return [];
  const pattern = errorPattern(error);
  // The pattern has no digits but those of codes.
  const codes = [error.status, errorCodeIn(pattern), pattern.match(/\d\w*/g)];
  const keyWith = (nameOf: (frame: RecordedLocation) => string | number): string => {
    const functions = own.map((frame) => `${frame.path} ${isAnonymous(frame) ? nameOf(frame) : frame.function}`);
    // The depth of a recursion depends on the input.
    return JSON.stringify(['throw', service, callee, error.type, codes, [...new Set(functions)]]);
  };
  return [...new Set([keyWith(() => handler), keyWith(({ line }) => line)])];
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
