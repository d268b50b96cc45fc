/**
 * Computes each expensive part of a page once. The key of a result is a hash of all its inputs, so a result that the
 * build has stored applies only to the same run, with the same notes, in the same view.
 */
import { createDigest } from '../../base/hash';

/** Results by their keys. The wrapper lets JSON store an undefined result. */
export interface StoredResults {
  readonly [key: string]: { readonly value?: unknown };
}

/** `inputs` are all the data that the computation reads. They and the result must be plain data that never changes. */
export interface ResultCache {
  once<T>(inputs: readonly unknown[], compute: () => T): T;
  onceInSlices<T>(inputs: readonly unknown[], job: () => Generator<void, T>): Generator<void, T>;
}

export interface ResultStore extends ResultCache {
  add(results: StoredResults): void;
  /** Returns the results that have been requested. */
  used(): StoredResults;
}

export const NO_CACHE: ResultCache = { once: (_, compute) => compute(), onceInSlices: (_, job) => job() };

export function createResultStore(): ResultStore {
  const results = new Map<string, StoredResults[string]>();
  const usedKeys = new Set<string>();
  // A run is an input of several results.
  const hashes = new WeakMap<object, string>();
  const hashOfInput = (input: unknown): unknown => {
    if (typeof input !== 'object' || input === null) return input;
    if (!hashes.has(input)) hashes.set(input, hashOfJson(input));
    return hashes.get(input);
  };
  const useKey = (inputs: readonly unknown[]): string => {
    const key = hashOfJson(inputs.map(hashOfInput));
    usedKeys.add(key);
    return key;
  };
  return {
    once<T>(inputs: readonly unknown[], compute: () => T): T {
      const key = useKey(inputs);
      if (!results.has(key)) results.set(key, { value: compute() });
      return results.get(key)!.value as T;
    },
    *onceInSlices<T>(inputs: readonly unknown[], job: () => Generator<void, T>): Generator<void, T> {
      const key = useKey(inputs);
      if (!results.has(key)) results.set(key, { value: yield* job() });
      return results.get(key)!.value as T;
    },
    add(stored) {
      for (const [key, result] of Object.entries(stored)) results.set(key, result);
    },
    used: () => Object.fromEntries([...results].filter(([key]) => usedKeys.has(key))),
  };
}

function hashOfJson(value: object): string {
  const digest = createDigest();
  digest.update(JSON.stringify(value));
  return digest.hex();
}
