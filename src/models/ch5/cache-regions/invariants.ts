/** Properties of the caches: freshness for readers, and protection of the database from a thundering herd. */
import type { Invariant, OperationView, WorldView } from '../../../kernel/api/model';
import { byKey } from '../../parts/log';
import { staleReadFinder, versionOf } from '../../parts/stale-read';
import { inRegion } from './state';
import type { CacheState, DatabaseState, Entry, Operations, WebState } from './state';

const logOf = (view: WorldView, region = 0): readonly Entry[] =>
  (inRegion(view.byRole('database'), region).state as DatabaseState).log;
const quoted = (value: unknown): string => (value === null ? 'nothing' : `“${String(value)}”`);

const cacheCatchesUp: Invariant = {
  id: 'cache-catches-up',
  summary: 'At the end, no cache entry is older than the row in the database of its region.',
  isLiveness: true,
  failure: 'a cache entry is stale',
  see: 'ch5/caches-in-two-regions',
  when: 'end',
  check(view) {
    for (const [region, { id, state }] of view.byRole('cache').entries()) {
      const log = logOf(view, region);
      for (const [key, { value, position }] of Object.entries((state as CacheState).entries)) {
        const newest = byKey.lastPosition(log, key);
        if (newest > position)
          return {
            detail: `${id} goes on saying ${quoted(value)}, and the database beside it has ${quoted(log[newest - 1]!.value)}`,
            text: `${id} still returns ${quoted(value)}, but its database has ${quoted(log[newest - 1]!.value)}`,
            events: [view.changes(id, 'entries').at(-1)!],
          };
      }
    }
    return undefined;
  },
};

const findStaleRead = staleReadFinder('put', (view) => logOf(view));

const readYourWrites: Invariant = {
  id: 'reads-own-write',
  summary: 'Read-after-write: a web server reads its own latest write or a newer one.',
  held: 'no user misses their own write',
  failure: 'a read misses the client’s own write',
  see: 'ch5/replication-lag#reading-your-own-writes',
  when: 'always',
  check(view) {
    const stale = findStaleRead(view);
    return (
      stale && {
        detail: `reads ${quoted(stale.read.result)} after writing ${quoted((stale.before.args as Operations['put']).value)}`,
        text: `the client reads ${quoted(stale.read.result)} after writing ${quoted((stale.before.args as Operations['put']).value)}`,
        transcript: `reads ${quoted(stale.read.result)} after writing ${quoted((stale.before.args as Operations['put']).value)}`,
        events: [stale.before.invoke, stale.read.invoke],
      }
    );
  },
};

const oneDatabaseRead: Invariant = {
  id: 'one-database-read',
  condition: 'Without a valid lease on the key, each cache miss queries the database.',
  summary: 'Of the concurrent cache misses for one key, only one queries the database.',
  failure: 'concurrent cache misses query the database',
  see: 'ch5/caches-in-two-regions#thundering-herd',
  when: 'always',
  check(view) {
    const selects = new Map<string, { readonly web: string; readonly operation: number }>();
    for (const [region, { id: web, state }] of view.byRole('web').entries()) {
      const cache = inRegion(view.byRole('cache'), region);
      const { leases } = cache.state as CacheState;
      for (const { type, to, body, operation, then } of Object.values((state as WebState).waiting)) {
        const { key } = body;
        // If the key was invalidated in the meantime, the next reader has to query the database again.
        if (type !== 'Select' || (then !== undefined && leases[key] !== then)) continue;
        const other = selects.get(`${cache.id} ${key}`);
        if (other !== undefined)
          return {
            detail: `two ask ${to} for “${key}” at once`,
            text:
              other.web === web
                ? `${web} has two pending queries to ${to} for “${key}”`
                : `two web servers query ${to} for “${key}” concurrently`,
            events: [other.operation, operation].map((id) => view.operations.find((each) => each.id === id)!.invoke),
          };
        selects.set(`${cache.id} ${key}`, { web, operation });
      }
    }
    return undefined;
  },
};

export const invariants: readonly Invariant[] = [cacheCatchesUp, readYourWrites, oneDatabaseRead];

/** Returns the time from the last write until the last stale read. */
export function staleUs(view: WorldView): number {
  const writes = view.changes(view.byRole('database')[0]!.id, 'log');
  const log = logOf(view);
  const isStale = (read: OperationView): boolean =>
    versionOf(log, read) < byKey.lastPosition(log, (read.args as Operations['get']).key);
  const stale = view.operations.filter((each) => each.name === 'get' && each.status === 'ok' && isStale(each));
  return stale.reduce((longest, { returnedUs }) => Math.max(longest, returnedUs! - view.log.t[writes.at(-1)!]!), 0);
}
