import { describe, expect, test } from 'vitest';
import type { WorldSpec } from '../../../src/kernel/api/spec';
import { DEFAULT_LIMITS } from '../../../src/kernel/api/spec';
import { model } from '../../../src/models/ch8/logical-clocks/model';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { hashOf, runScenario } from '../../../src/scenario/run/run';
import { pick, runToEnd, SEEDS } from '../run';
import { shareOf } from '../../sampling';

const MS = 1_000;
const DEFAULTS = { tick: 1 * MS, bound: 50 * MS, uniqueName: '', realTime: false };
const PEOPLE = ['alice', 'bob', 'carol'];
const post = (atMs: number, client: string, text: string) => ({ atUs: atMs * MS, client, op: 'post', args: { text } });
const clock = (offsetMs: number, driftPpm = 0) => ({ offsetUs: offsetMs * MS, driftPpm, uncertaintyUs: 0 });

/**
 * Builds a world in which alice's clock is 30 ms ahead. bob replies to her post, then alice and carol post
 * concurrently.
 */
function buildWorld(clockKind: string, overrides: Partial<WorldSpec> = {}): WorldSpec {
  return {
    title: '',
    model,
    params: { ...DEFAULTS, clock: clockKind },
    seed: 1,
    nodes: PEOPLE.map((id) => ({ id, role: 'person' })),
    network: { latency: { kind: 'constant', us: 5 * MS }, loss: 0, duplicate: 0, links: [] },
    clocks: { alice: clock(30) },
    workload: [
      post(10, 'alice', 'lunch?'),
      post(20, 'bob', 'yes!'),
      post(50, 'alice', 'pizza'),
      post(52, 'carol', 'sushi'),
    ],
    faults: [],
    untilUs: 3_000 * MS,
    limits: DEFAULT_LIMITS,
    ...overrides,
  };
}

function outcome(spec: WorldSpec) {
  const { violated, view } = runToEnd(spec);
  return {
    violated,
    pages: view.nodes.map(({ state }) => (state.page as string[]).join(' ')),
    sideBySide: view.nodes.map(({ state }) => (state.sideBySide as string[]).length),
    stamps: view.operations.map(({ result }) => result),
    stats: model.stats!(view),
  };
}

test('wall clocks order the reply before the original post on every page', () => {
  const { pages, violated, stats, stamps } = outcome(buildWorld('wall'));
  expect(pages).toEqual(Array(3).fill('yes! lunch? sushi pizza'));
  expect(violated).toEqual(['cause-first', 'order-means-cause']);
  expect(stamps).toEqual([{ time: 40_000 }, { time: 20_000 }, { time: 80_000 }, { time: 52_000 }]);
  // Each page has one effect before its cause and one ordered pair of concurrent posts.
  expect(stats).toEqual({ causesAfterEffects: 3, unfoundedOrders: 3, furthestUs: 30_000 });
});

test('wall clocks without skew order the posts correctly', () => {
  expect(outcome(buildWorld('wall', { clocks: {} })).pages).toEqual(Array(3).fill('lunch? yes! pizza sushi'));
});

test('Lamport clocks order the original post first, but also order concurrent posts', () => {
  const { pages, violated, stamps } = outcome(buildWorld('lamport'));
  expect(pages).toEqual(Array(3).fill('lunch? yes! pizza sushi'));
  expect(violated).toEqual(['order-means-cause']);
  // bob receives count 1 at 2 and replies at 3. alice receives the reply at 4, and carol has received two posts by
  // then, so both post at 5.
  expect(stamps).toEqual([{ count: 1 }, { count: 3 }, { count: 5 }, { count: 5 }]);
});

test('breaks ties between equal counts by node name on every page', () => {
  const workload = [post(10, 'carol', 'c'), post(10, 'alice', 'a'), post(11, 'bob', 'b')];
  const { pages, stamps } = outcome(buildWorld('lamport', { workload }));
  expect(stamps).toEqual([{ count: 1 }, { count: 1 }, { count: 1 }]);
  expect(pages).toEqual(Array(3).fill('a b c'));
});

test('vector clocks distinguish concurrent posts from causally ordered ones', () => {
  const { violated, sideBySide, stamps, pages } = outcome(buildWorld('vector'));
  expect(violated).toEqual([]);
  expect(sideBySide).toEqual([1, 1, 1]);
  expect(stamps[1]).toEqual({ vector: { alice: 1, bob: 2 } });
  for (const page of pages) expect(page.startsWith('lunch? yes!')).toBe(true);
});

describe('rapid posts with clocks that are 20 ms apart and tick every 10 ms', () => {
  const runRapidPosts = (clockKind: string) =>
    outcome(
      buildWorld(clockKind, {
        params: { ...DEFAULTS, clock: clockKind, tick: 10 * MS, bound: 20 * MS },
        network: { latency: { kind: 'constant', us: 1 * MS }, loss: 0, duplicate: 0, links: [] },
        clocks: { alice: clock(12), carol: clock(-8) },
        workload: [
          post(10, 'alice', 'one'),
          post(12, 'bob', 'two'),
          post(14, 'carol', 'three'),
          post(16, 'bob', 'four'),
          post(18, 'carol', 'five'),
          post(40, 'carol', 'six'),
        ],
      }),
    );

  test('the naive hybrid clock adds a tick per event and drifts ahead without bound', () => {
    const { violated, stamps, pages } = runRapidPosts('naive-hybrid');
    expect(violated).toEqual(['near-true-time']);
    expect(stamps.map((stamp) => (stamp as { time: number }).time / MS)).toEqual([20, 40, 60, 80, 100, 110]);
    expect(pages[0]).toBe('one two three four five six');
  });

  test('the hybrid clock counts within the highest time seen, and resets the counter when physical time passes it', () => {
    const { violated, stamps, pages } = runRapidPosts('hybrid');
    expect(violated).toEqual([]);
    expect(stamps).toEqual(
      [
        [20, 0],
        [20, 2],
        [20, 4],
        [20, 6],
        [20, 8],
        [30, 0],
      ].map(([ms, count]) => ({ time: ms! * MS, count })),
    );
    expect(pages[0]).toBe('one two three four five six');
  });
});

/**
 * Returns a world with drifting clocks that are up to 40 ms off, delayed, lost and duplicated messages, a pause, a
 * crash and a backward clock step.
 */
function randomFaultWorld(seed: number, clockKind: string): WorldSpec {
  return buildWorld(clockKind, {
    seed,
    network: { latency: { kind: 'exponential', meanUs: 8 * MS }, loss: 0.1, duplicate: 0.1, links: [] },
    clocks: Object.fromEntries(
      PEOPLE.map((id, n) => [id, clock(pick(seed, n, 80) - 40, pick(seed, n + 5, 400) - 200)]),
    ),
    workload: Array.from({ length: 9 }, (_, n) =>
      post(n * 9 + pick(seed, n + 10, 9), PEOPLE[pick(seed, n + 30, 3)]!, `post ${n}`),
    ),
    faults: [
      { kind: 'pause', node: PEOPLE[seed % 3]!, atUs: pick(seed, 40, 100) * MS, forUs: 30 * MS },
      { kind: 'crash', node: PEOPLE[(seed + 1) % 3]!, atUs: pick(seed, 41, 100) * MS, restartUs: 130 * MS },
      {
        kind: 'clock',
        node: PEOPLE[(seed + 2) % 3]!,
        atUs: pick(seed, 42, 100) * MS,
        jumpUs: -pick(seed, 43, 40) * MS,
      },
    ],
    params: { ...DEFAULTS, clock: clockKind, tick: 20 * MS, bound: 90 * MS },
    untilUs: 300 * MS,
  });
}

describe('clock skew and steps, loss, duplicates, a pause and a crash, across seeds', () => {
  const runs = (clockKind: string) =>
    SEEDS.map((seed) => runToEnd(randomFaultWorld(seed, clockKind), { freeze: false }).violated);
  const seedsViolating = (clockKind: string, ...ids: string[]) =>
    runs(clockKind).flatMap((violated, seed) => (violated.some((id) => ids.includes(id)) ? [seed] : []));

  test('vector clocks preserve causal order and do not order concurrent posts', { tags: 'slow' }, () => {
    expect(seedsViolating('vector', 'cause-first', 'order-means-cause')).toEqual([]);
  });

  test('Lamport clocks preserve causal order but cannot detect concurrent posts', { tags: 'slow' }, () => {
    const found = runs('lamport');
    expect(found.filter((violated) => violated.includes('cause-first'))).toEqual([]);
    expect(shareOf(found, (violated) => violated.includes('order-means-cause'))).toBeGreaterThan(0.7);
  });

  test('hybrid clocks preserve causal order and stay within the clock bound', () => {
    expect(seedsViolating('hybrid', 'cause-first', 'near-true-time')).toEqual([]);
  });

  test('wall clocks violate causal order in most runs; the naive hybrid clock exceeds the bound in some', () => {
    expect(shareOf(runs('wall'), (violated) => violated.includes('cause-first'))).toBeGreaterThan(0.5);
    const naive = runs('naive-hybrid');
    expect(naive.filter((violated) => violated.includes('cause-first'))).toEqual([]);
    expect(shareOf(naive, (violated) => violated.includes('near-true-time'))).toBeGreaterThan(0.3);
  });
});

describe.each(['wall', 'lamport', 'vector', 'naive-hybrid', 'hybrid'])('with %s timestamps', (kind) => {
  const violatedBy = (params: object, workload: WorldSpec['workload']) =>
    outcome(buildWorld(kind, { params: { ...DEFAULTS, clock: kind, ...params }, clocks: {}, workload })).violated;
  const claims = (carolMs: number) => [post(10, 'alice', 'fox: alice'), post(carolMs, 'carol', 'fox: carol')];

  test('a name has two winners if the second claim is made while the first is in flight', () => {
    expect(violatedBy({ uniqueName: 'fox' }, claims(14))).toEqual(['one-winner']);
    expect(violatedBy({ uniqueName: 'fox' }, claims(16))).toEqual([]);
    expect(violatedBy({ uniqueName: 'owl' }, claims(14))).toEqual([]);
  });

  test('unconnected posts follow real time only with synchronized physical clocks', () => {
    const posts = (bobMs: number) => [post(10, 'alice', 'one'), post(12, 'alice', 'two'), post(bobMs, 'bob', 'three')];
    const isLogical = kind === 'lamport' || kind === 'vector';
    expect(violatedBy({ realTime: true }, posts(14))).toEqual(isLogical ? ['real-time-order'] : []);
    expect(violatedBy({ realTime: true }, posts(20))).toEqual([]);
  });
});

test('a stored copy of lamport-name-claims from 0.6.0 keeps its trace hash', () => {
  const text = `
faultline: 1
title: "Lamport timestamps: the winner is known too late"
model: logical-clocks
params: { clock: lamport }
nodes: { person: [alice, bob, carol] }
network: { latency: 10ms, links: [{ from: alice, to: carol, latency: 60ms }] }
workload:
  - { at: 0ms, client: bob, op: post, args: { text: names? } }
  - { at: 20ms, client: alice, op: post, args: { text: "fox: alice" } }
  - { at: 40ms, client: carol, op: post, args: { text: "fox: carol" } }
until: 120ms`;
  expect(hashOf(runScenario(parseScenario(text, [model]).scenario!))).toBe('3a84385f261ea9c5d8aec335eec5a6fc');
});

test.each([
  ['lamport', 'violated: one-winner', 'not checked'],
  ['lamport', 'violated: order-means-cause', false],
  ['lamport', 'holds: order-means-cause', false],
  ['lamport', 'event: { kind: violation, name: order-means-cause }', false],
  ['vector', 'holds: order-means-cause', true],
])('with a unique name, %s clocks and `%s`, order-means-cause is %s', (kind, expectation, expected) => {
  const text = `
faultline: 1
model: logical-clocks
params: { clock: ${kind}, uniqueName: fox }
workload:
  - { at: 0ms, client: alice, op: post, args: { text: "fox: alice" } }
  - { at: 1ms, client: bob, op: post, args: { text: "fox: bob" } }
expect: [{ ${expectation} }]`;
  const { invariants } = runScenario(parseScenario(text, [model]).scenario!);
  const { holds, notChecked } = invariants.find(({ id }) => id === 'order-means-cause')!;
  expect(notChecked === undefined ? holds : 'not checked').toBe(expected);
});
