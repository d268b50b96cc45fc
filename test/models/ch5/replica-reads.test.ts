import { describe, expect, test } from 'vitest';
import type { Distribution, WorkloadItem, WorldSpec } from '../../../src/kernel/api/spec';
import { DEFAULT_LIMITS } from '../../../src/kernel/api/spec';
import { model } from '../../../src/models/ch5/replica-reads/model';
import { pick, runToEnd, SEEDS } from '../run';
import { scaled, scaledTolerance, seeds, shareOf } from '../../sampling';

const defaults = Object.fromEntries(Object.entries(model.params).map(([name, spec]) => [name, spec.default]));
const put = (client: string, atUs: number, value: string): WorkloadItem => ({
  atUs,
  client,
  op: 'put',
  args: { key: 'status', value },
});
const get = (client: string, atUs: number): WorkloadItem => ({ atUs, client, op: 'get', args: { key: 'status' } });

interface WorldOptions {
  readonly seed: number;
  readonly followers?: number;
  readonly params?: object;
  readonly clients?: readonly string[];
  readonly workload: readonly WorkloadItem[];
  /** Latency from the leader to the followers. */
  readonly lag?: Distribution;
  readonly untilUs?: number;
}

function world({
  seed,
  followers = 2,
  params,
  clients = ['alice'],
  workload,
  lag = { kind: 'exponential', meanUs: 20_000 },
  untilUs = 2_000_000,
}: WorldOptions): WorldSpec {
  const names = Array.from({ length: followers }, (_, i) => `follower-${i + 1}`);
  const nodes = { client: clients, leader: ['leader'], follower: names, directory: ['directory'] };
  return {
    title: '',
    model,
    seed,
    workload,
    faults: [],
    clocks: {},
    untilUs,
    limits: DEFAULT_LIMITS,
    params: { ...defaults, ...params },
    nodes: Object.entries(nodes).flatMap(([role, ids]) => ids.map((id) => ({ id, role }))),
    network: {
      latency: { kind: 'constant', us: 1_000 },
      loss: 0,
      duplicate: 0,
      links: names.map((to) => ({ from: 'leader', to, latency: lag })),
    },
  };
}

const run = (options: WorldOptions) => runToEnd(world(options), { freeze: false });

describe('inconsistency window over many writes with exponential delays of 20 ms', { tags: 'slow' }, () => {
  // The maximum of n such delays has mean 20 · (1 + 1/2 + … + 1/n) and variance 20² · (1 + 1/4 + … + 1/n²).
  test.each([
    [1, 20],
    [3, 36.67],
    [5, 45.67],
    [10, 58.58],
  ])('%i followers: %f ms on average', (followers, mean) => {
    const sample = seeds(followers === 3 ? 10_000 : 1_000);
    const count = sample.length;
    const windows = sample.map(
      (seed) =>
        model.stats!(run({ seed, followers, workload: [put('alice', 0, 'back')] }).view)['convergenceUs']! / 1000,
    );
    const variance = Array.from({ length: followers }, (_, i) => (20 / (i + 1)) ** 2).reduce((a, b) => a + b);
    expect(Math.abs(windows.reduce((a, b) => a + b) / count - mean)).toBeLessThan(4 * Math.sqrt(variance / count));
  });
});

test(
  'two reads from random followers violate monotonic reads in a quarter of the runs if one of two followers lags',
  { tags: 'slow' },
  () => {
    const spec = world({
      seed: 0,
      clients: ['alice', 'bob'],
      workload: [put('alice', 0, 'back'), get('bob', 10_000), get('bob', 20_000)],
      untilUs: 100_000,
    });
    const links = [1_000, 90_000].map((us, i) => ({
      from: 'leader',
      to: `follower-${i + 1}`,
      latency: { kind: 'constant', us } as const,
    }));
    const violationRate = shareOf(seeds(5_000), (seed) =>
      runToEnd({ ...spec, seed, network: { ...spec.network, links } }, { freeze: false }).violated.includes(
        'reads-move-forward',
      ),
    );
    expect(Math.abs(violationRate - 0.25)).toBeLessThan(scaledTolerance(0.025, 5_000, scaled(5_000)));
  },
);

describe('posts and reloads at random times, across seeds', () => {
  /** Returns the violated invariants when alice posts on the first device and reads on each device in turn. */
  const violated = (seed: number, params: object, devices: readonly string[]): readonly string[] => {
    const workload = [0, 1, 2].flatMap((n) => [
      put(devices[0]!, n * 60_000, `post ${n}`),
      get(devices[n % devices.length]!, n * 60_000 + 2_500 + pick(seed, n, 40_000)),
    ]);
    return run({ seed, params, clients: devices, followers: 3, workload }).violated;
  };
  const phone = ['alice-phone'];
  const both = ['alice-phone', 'alice-laptop'];

  test.each([
    ['leader-after-write', {}, phone],
    ['position', {}, phone],
    ['position', { behind: 'leader' }, phone],
    ['position', { shared: true }, both],
  ] as const)('reading by %s %o on %j guarantees read-your-writes', { tags: 'slow' }, (readFrom, params, devices) => {
    for (const seed of SEEDS) expect([seed, violated(seed, { readFrom, ...params }, devices)]).toEqual([seed, []]);
  });

  test('a sticky follower per user guarantees monotonic reads', () => {
    for (const seed of SEEDS)
      expect([seed, violated(seed, { readFrom: 'sticky' }, phone).includes('reads-move-forward')]).toEqual([
        seed,
        false,
      ]);
  });

  test.each([
    ['any', phone],
    ['position', both],
  ] as const)('reading by %s on %j violates read-your-writes in many runs', { tags: 'slow' }, (readFrom, devices) => {
    expect(shareOf(SEEDS, (seed) => violated(seed, { readFrom }, devices).includes('reads-own-write'))).toBeGreaterThan(
      0.3,
    );
  });
});

test(
  'shared positions keep both guarantees with two writers, two keys and a faulty network, across seeds',
  { tags: 'slow' },
  () => {
    const clients = ['alice-phone', 'alice-laptop', 'bob'];
    for (const seed of SEEDS) {
      const workload = Array.from({ length: 18 }, (_, n): WorkloadItem => {
        const [client, atUs] = [clients[pick(seed, n, 3)]!, n * 8_000];
        const item = n % 3 === 0 ? put(client, atUs, `post ${n}`) : get(client, atUs);
        return { ...item, args: { ...item.args, key: `key ${pick(seed, 20 + n, 2)}` } };
      });
      const spec = world({ seed, params: { readFrom: 'position', shared: true, timeout: 20_000 }, clients, workload });
      const network = { ...spec.network, loss: 0.1, duplicate: 0.1 };
      const { violated } = runToEnd({ ...spec, network }, { freeze: false });
      expect([seed, violated.filter((id) => id !== 'replicas-converge')]).toEqual([seed, []]);
    }
  },
);

test.each([
  ['back', ['the client reads “back” after writing “away”']],
  ['other', []],
])('a compare-and-set from %s counts as the client’s own write only if it succeeds', (from, texts) => {
  const cas: WorkloadItem = { atUs: 100_000, client: 'alice', op: 'cas', args: { key: 'status', from, to: 'away' } };
  const workload = [put('bob', 0, 'back'), cas, get('alice', 110_000)];
  const { violations } = run({ seed: 1, clients: ['alice', 'bob'], workload, lag: { kind: 'constant', us: 50_000 } });
  expect(violations.map(({ facts }) => facts?.text)).toEqual(texts);
});
