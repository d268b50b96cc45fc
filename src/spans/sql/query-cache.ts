/** A few queries recur in thousands of traces, so each is read once. */
import { memoize } from '../../base/structures/memoize';
import { MAX_SQL_CHARS } from './scanner';

/** With these limits, a receiver that runs for days keeps at most 15 million characters for each system. */
const MAX_QUERIES = 2000;
const MAX_CHARS = 5000;
const MAX_LONG_QUERIES = 5;
const MAX_SYSTEMS = 20;

/** `system` is the value of `db.system.name`, or empty. */
export function memoizeByQuery<T>(read: (query: string, system: string) => T): (query: string, system: string) => T {
  const cacheOf = (size: number): ((system: string) => (query: string) => T) =>
    memoize((system: string) => memoize((query: string) => read(query, system), size), MAX_SYSTEMS);
  const [short, long] = [cacheOf(MAX_QUERIES), cacheOf(MAX_LONG_QUERIES)];
  return (query, system) => {
    if (query.length > MAX_SQL_CHARS) return read(query, system);
    return (query.length > MAX_CHARS ? long : short)(system)(query);
  };
}
