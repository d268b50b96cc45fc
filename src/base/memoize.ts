/** Caches the results of a pure function. A cache that reaches `maxEntries` is cleared. */
export function memoize<K, V>(compute: (key: K) => V, maxEntries = Infinity): (key: K) => V {
  const results = new Map<K, V>();
  return (key) => {
    const known = results.get(key);
    if (known !== undefined || results.has(key)) return known as V;
    const result = compute(key);
    if (results.size >= maxEntries) results.clear();
    results.set(key, result);
    return result;
  };
}
