/**
 * Sharding by key range or by hash. The placement determines which shards a request needs, and which shards become hot.
 *
 * Follows Kleppmann, "Designing Data-Intensive Applications", chapter 6, "Partitioning of Key-Value Data". Ranges that
 * split as they grow are the tablets of Chang et al., "Bigtable", OSDI 2006, §5.2, where the server of a range also
 * decides to split it. There are two differences: here the next shard receives the upper half immediately (in Bigtable
 * a master assigns tablets), and the shard serves no requests meanwhile (§5.3: reads and writes continue). For moving
 * data between nodes, see the model `rebalancing`.
 */
import type { Model, Setup, WorldView } from '../../../kernel/api/model';
import { delivered } from '../../parts/evidence';
import { invariants } from './invariants';
import { router } from './router';
import { shard } from './shard';
import { show } from './show';
import { params } from './state';
import type { Params, ShardState } from './state';

const key = { type: 'text', default: 'anna', maxChars: 100, summary: 'The key.' } as const;

/** Whether most operations have the same key. */
function hasHotKey({ workload }: Setup): boolean {
  const counts = new Map<unknown, number>();
  for (const {
    args: { key },
  } of workload)
    if (key !== undefined) counts.set(key, (counts.get(key) ?? 0) + 1);
  return [...counts.values()].some((count) => count > workload.length / 2);
}

export const model: Model = {
  id: 'sharding',
  title: 'Sharding by range and by hash',
  chapter: 'ch6',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, chapter 6, Partitioning of Key-Value Data; Chang et al., Bigtable, OSDI 2006, §5',
  see: 'ch6/sharding',
  summary:
    'With key-range partitioning, a scan queries few shards, but sequential keys cause a hot spot. Hash partitioning spreads the keys, but a scan queries every shard.',
  simplifications: [
    'A shard has no replicas and serves one request at a time.',
    'The router does not retry. After a lost request or response, the operation times out with an unknown outcome.',
    'After a split, the next shard receives the upper half immediately; in Bigtable, a master assigns tablets. Ranges are never merged.',
    'A shard serves no requests during a split; in Bigtable, reads and writes continue.',
    'The salt applies to every key and rotates in order; an application salts only its hot keys, usually at random.',
  ],
  params,
  roles: {
    router: {
      summary: 'Routes each request to the shards that own its keys.',
      icon: 'router',
      names: ['router'],
      min: 1,
      max: 16,
      process: router,
    },
    shard: {
      summary: 'Stores a subset of the keys, and serves one request at a time.',
      icon: 'database',
      names: ['shard-1', 'shard-2', 'shard-3', 'shard-4'],
      min: 1,
      max: 16,
      process: shard,
    },
  },
  messages: {
    Put: { noun: 'write request', summary: 'A request to write a key.', from: ['router', 'shard'], to: ['shard'] },
    Get: { noun: 'read request', summary: 'A request to read a key.', from: ['router', 'shard'], to: ['shard'] },
    Scan: {
      noun: 'scan request',
      summary: 'A request to read a range of keys.',
      from: ['router', 'shard'],
      to: ['shard'],
    },
    Result: {
      noun: 'response',
      summary: 'The response to a request, with the rows that were read.',
      from: ['shard'],
      to: ['router'],
    },
    Split: {
      noun: 'batch of keys',
      summary: 'Transfers the upper half of a split range to its new shard.',
      from: ['shard'],
      to: ['shard'],
    },
    Taken: { noun: 'acknowledgement', summary: 'Acknowledges a `Split`.', from: ['shard'], to: ['shard'] },
    Map: {
      noun: 'partition map',
      summary: 'Tells the router the new owner of a range.',
      from: ['shard'],
      to: ['router'],
    },
  },
  operations: {
    put: {
      summary: 'Write a key.',
      role: 'router',
      args: { key, value: { type: 'text', default: 'Oslo', maxChars: 200, summary: 'The value to write.' } },
    },
    get: { summary: 'Read a key.', role: 'router', args: { key } },
    scan: {
      summary: 'Read all keys of a range, in order.',
      role: 'router',
      args: {
        from: { type: 'text', default: '', maxChars: 100, summary: 'The first key.' },
        to: {
          type: 'text',
          default: '',
          maxChars: 100,
          summary: 'The exclusive end of the range; empty for no upper bound.',
        },
      },
    },
  },
  objects: ['kv'],
  show: (values) => show(values as Params),
  designChoices: [
    {
      name: 'hash partitioning',
      params: { by: 'hash' },
      opposite: { name: 'key-range partitioning', params: { by: 'range' } },
      protects: ['no-hot-shard'],
      isInEffect: (setup) => setup.params['by'] === 'hash' && !hasHotKey(setup),
      hasActed: delivered('Put'),
      effect: 'Adjacent keys go to unrelated shards.',
      condition: 'It doesn’t spread the load of one hot key.',
      cost: 'A range scan must query every shard.',
      see: 'ch6/sharding#hot-spots',
      scenario: 'ch6/shard-hash-sequential',
    },
    {
      name: 'key-range partitioning',
      params: { by: 'range' },
      protects: [],
      correctsResult: ({ workload }) => workload.some(({ op }) => op === 'scan'),
      hasActed: delivered('Scan'),
      effect: 'Adjacent keys are in the same range, so a scan queries only the shards of its range.',
      cost: 'Sequential writes go to one shard, which becomes a hot spot.',
      see: 'ch6/sharding#range-scans',
      scenario: 'ch6/shard-range-scan',
    },
    {
      name: 'salting the key',
      params: { salt: 4 },
      opposite: { params: { salt: 0 } },
      protects: ['no-hot-shard'],
      applies: ({ params: { by } }) => by === 'hash',
      isInEffect: ({ params: { by, salt } }) => by === 'hash' && Number(salt) > 1,
      hasActed: delivered('Put'),
      effect: 'A suffix splits the hot key into four keys, which are likely to spread over several shards.',
      cost: 'Each read must query all four keys.',
      see: 'ch6/sharding#hot-keys-and-salting',
      scenario: 'ch6/shard-hash-salted',
    },
  ],
  invariants,
  stats(view) {
    const ok = view.operations.filter(({ status }) => status === 'ok');
    const served = view.byRole('shard').map(({ state }) => (state as ShardState).served);
    const total = served.reduce((sum, each) => sum + each, 0);
    return {
      ok: ok.length,
      requests: total,
      busiestPercent: total === 0 ? 0 : (100 * Math.max(...served)) / total,
      ...throughput(view),
    };
  },
};

/** Returns the throughput, excluding the first tenth of the operations as warm-up. */
function throughput({ operations }: WorldView): { readonly perSecond?: number } {
  const doneUs = operations
    .flatMap(({ status, returnedUs }) => (status === 'ok' ? [returnedUs!] : []))
    .sort((a, b) => a - b);
  const [from, to] = [doneUs[Math.floor(doneUs.length / 10)], doneUs.at(-1)];
  return from === undefined || to === from
    ? {}
    : { perSecond: ((doneUs.length - 1 - Math.floor(doneUs.length / 10)) * 1_000_000) / (to! - from) };
}
