/** Shares repeated values, to keep the memory per log line small. */

/** Values that repeat, such as names and message types, are few and appear early. */
const MAX_SHARED = 10_000;

/** Returns a function that replaces a value by the first value with the same key, so that only one is retained. */
export function createSharing<V>(): (key: string, value: V) => V {
  const values = new Map<string, V>();
  return (key, value) => {
    const known = values.get(key);
    if (known === undefined && values.size < MAX_SHARED) values.set(key, value);
    return known ?? value;
  };
}
