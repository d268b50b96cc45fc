/** Invariants of any key placement, and the detection of a hot shard. */
import type { Invariant, WorldView } from '../../../kernel/api/model';
import { parseRows } from './shard';
import type { Operations, Params, ShardState } from './state';

const shardsOf = (view: WorldView): readonly { readonly id: string; readonly state: ShardState }[] =>
  view.byRole('shard');

const keyInOneShard: Invariant = {
  id: 'key-in-one-shard',
  summary: 'No key is stored on two shards.',
  failure: 'a key is on two shards',
  see: 'ch6/sharding',
  when: 'end',
  check(view) {
    const owners = new Map<string, string>();
    for (const { id, state } of shardsOf(view)) {
      for (const { key } of state.rows) {
        const owner = owners.get(key);
        if (owner !== undefined)
          return { detail: `${key} is on ${owner} and on ${id}`, events: view.changes(id, 'rows').slice(-1) };
        owners.set(key, id);
      }
    }
    return undefined;
  },
};

const scanComplete: Invariant = {
  id: 'scan-complete',
  summary: 'A scan returns every key in its range that was written before the scan started.',
  failure: 'a scan misses a key',
  see: 'ch6/sharding#range-scans',
  when: 'end',
  check(view) {
    const writtenUs = new Map(parseRows((view.params as Params).data).map(({ key }) => [key, -1]));
    for (const { name, status, args, returnedUs } of view.operations) {
      if (name !== 'put' || status !== 'ok') continue;
      const { key } = args as Operations['put'];
      writtenUs.set(key, Math.min(writtenUs.get(key) ?? Infinity, returnedUs!));
    }
    for (const { name, status, args, invokedUs, invoke, result } of view.operations) {
      if (name !== 'scan' || status !== 'ok') continue;
      const { from, to } = args as Operations['scan'];
      const isInRange = (key: string): boolean => key >= from && (to === '' || key < to);
      const found = new Set((result as readonly { readonly key: string }[]).map(({ key }) => key));
      for (const [key, us] of writtenUs)
        if (us < invokedUs && isInRange(key) && !found.has(key))
          return { detail: `${key} is missing`, events: [invoke] };
    }
    return undefined;
  },
};

const noHotShard: Invariant = {
  id: 'no-hot-shard',
  summary: 'Requests never queue at one shard while all other shards are idle.',
  held: 'no single shard has a lasting backlog',
  failure: 'hot spot',
  see: 'ch6/sharding#hot-spots',
  when: 'always',
  check(view) {
    const shards = shardsOf(view);
    const hot = shards.find(({ state }) => state.waiting >= 2 && state.served > 0);
    if (hot === undefined || shards.length === 1) return undefined;
    // A short burst can queue at any shard. It is hot only if it has served a request while the oldest one waited.
    const sinceUs = view.operations[hot.state.queue.at(-hot.state.waiting)!.id - 1]!.invokedUs;
    const lastUs = (id: string, field: string): number => view.log.t[view.changes(id, field).at(-1)!] ?? 0;
    if (lastUs(hot.id, 'served') <= sinceUs) return undefined;
    const others = shards.filter(({ id }) => id !== hot.id);
    if (others.some(({ id, state }) => state.serving !== '' || lastUs(id, 'serving') > sinceUs)) return undefined;
    return {
      detail: `requests wait for ${hot.id}, and all others are idle`,
      events: view.changes(hot.id, 'waiting').slice(-1),
    };
  },
};

export const invariants: readonly Invariant[] = [keyInOneShard, scanComplete, noHotShard];
