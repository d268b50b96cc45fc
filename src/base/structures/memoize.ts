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

/** Caches the results of a load. Concurrent calls share one attempt, and the call after a rejection retries it. */
export function memoizeLoad<K = void, V = unknown>(load: (key: K) => Promise<V>): (key: K) => Promise<V> {
  const attempts = new Map<K, Promise<V>>();
  return (key) => {
    const known = attempts.get(key);
    if (known !== undefined) return known;
    const attempt = load(key);
    attempts.set(key, attempt);
    attempt.catch(() => attempts.delete(key));
    return attempt;
  };
}
