/** Tests the deep search on user-written protocols, and the counterexamples that it gives. */
import { expect, test } from 'vitest';
import { boundsOf } from '../../src/explore/faults/choices';
import { counterexampleText } from '../../src/explore/counterexample/counterexample';
import type { SourceScenario } from '../../src/explore/counterexample/counterexample';
import { startExploring } from '../../src/explore/explore';
import { goalsOf } from '../../src/explore/goal';
import { shrink } from '../../src/explore/search';
import type { SearchFault } from '../../src/explore/faults/search-fault';
import { faultSentences, searchFailureText } from '../../src/explore/report/summary';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import type { Scenario } from '../../src/scenario/scenario';
import { exploredCase } from '../../src/test-runner/explored-case';
import { filesOf, IMPORTS, scenarioOf } from '../user-code/protocols';
import { IS_SWEEP, scaled } from '../sampling';
import { knownBug, PROTOCOLS } from './known-bugs';

const DRIVER = { nowMs: () => 0, sleep: () => Promise.resolve(), isStopped: () => false, onProgress: () => {} };

function search(scenario: Scenario, schedules: number, faults?: number) {
  const job = startExploring(scenario, goalsOf(scenario).goals, boundsOf(scenario, { faults }));
  job.advance(schedules);
  return job;
}

function sourceOf(code: string, keys: string): SourceScenario {
  const text = `faultline: 1\ntitle: Test\nmodel: ./p.ts\n${keys}\n`;
  const files = filesOf({ 'p.ts': `${IMPORTS}\n${code}` });
  return { text, files, models: MODELS, withoutFaults: false, scenario: parseScenario(text, MODELS, files).scenario! };
}

test(
  'finds a failure that needs four faults, unless the number of faults is limited',
  { tags: 'slow', timeout: 600_000 },
  async () => {
    const { scenario } = sourceOf(
      `export class Server extends Node { ping() {} }
    export class User extends Client {
      async call({}) { for (let i = 0; i < 4; i++) try { return await this.within(50, this.one(Server).ping()); } catch {} throw new Refused('no response'); }
    }
    export const always = { succeeds: ({ operations }) => operations.every(({ status }) => status !== 'fail') };`,
      'workload: [{ at: 0ms, client: user, op: call }]\nuntil: 1s\nexplore: { only: [lose] }',
    );
    expect(search(scenario, 5_000, 3).progress).toMatchObject({ complete: 3 });
    const found = search(scenario, 5_000).found!;
    const shrunk = await shrink(scenario, found, DRIVER);
    expect(searchFailureText(found, shrunk)).toMatch(/^succeeds is broken by 4 faults \((?:[^;]+; ){3}[^;]+\)/);
  },
);

test(
  'finds a race that needs another operation time, and writes that time into the scenario',
  { timeout: 600_000 },
  async () => {
    const source = sourceOf(
      `export class User extends Client {
      static names = ['alice', 'bob'];
      isBusy = false;
      async work({}) { this.isBusy = true; await this.sleep(30); this.isBusy = false; }
    }
    export const always = { alone: (world) => world.all(User).some((user) => !user.isBusy) };`,
      `workload:
  - { at: 10ms, client: alice, op: work }
  - client: bob
    at: 500ms
    op: work
until: 1s`,
    );
    const { scenario } = source;
    // A pause would cause the same race.
    const job = startExploring(scenario, goalsOf(scenario).goals, {
      ...boundsOf(scenario),
      only: ['delay', 'crash'],
      clients: [],
    });
    job.advance(5_000);
    const shrunk = await shrink(scenario, job.found!, DRIVER);
    expect(searchFailureText(job.found!, shrunk)).toMatch(/^alone is broken without any fault if .*bob calls work at /);
    expect(faultSentences(shrunk).at(-1)).toMatch(/^bob calls work at [\d.]+ .s$/);
    expect(counterexampleText(source, shrunk, job.found!.goal!)).toMatch(/client: bob\n {4}at: [\d.]{1,2}ms\n/);
    expect(counterexampleText(source, shrunk, job.found!.goal!)).toMatch(/^about: "(?:alice|bob) calls/m);
  },
);

test('a random schedule can have several power cuts', { tags: 'slow', timeout: 600_000 }, () => {
  const scenario = scenarioOf(
    `${IMPORTS}
    export class Saver extends Node {
      static durable = ['starts'];
      starts = 0;
      async run() { this.starts++; await this.disk.write('data', ['new']); await this.disk.sync('data'); }
    }
    export const always = { 'few-starts': (world) => world.one(Saver).starts < 4 };`,
    'until: 1s\nexplore: { only: [power-cut] }',
  );
  const { found } = search(scenario, 5_000);
  expect(found!.faults.filter(({ kind }) => kind === 'power-cut').length).toBeGreaterThan(2);
});

test('replaces several faults with one', { tags: 'slow', timeout: 600_000 }, async () => {
  const { scenario } = knownBug('commit-participant-times-out');
  const lose = (type: string, from: string, to: string): SearchFault => ({ kind: 'lose', type, from, to, nth: 1 });
  const faults = [
    lose('finish', 'coordinator', 'db2'),
    { kind: 'delay', type: 'outcome', from: 'db2', to: 'coordinator', nth: 1, byUs: 200_000 } as const,
  ];
  const found = {
    faults,
    goal: goalsOf(scenario).goals[0]!,
    bounds: boundsOf(scenario),
    hasOwnFaults: false,
    complete: 0,
    schedules: 0,
  };
  expect((await shrink(scenario, found, DRIVER)).faults).toHaveLength(1);
});

test('tries the partitions with a client on each side first', { tags: 'slow', timeout: 600_000 }, () => {
  const { found } = search(knownBug('chain-local-read').scenario, 30);
  expect(found!.faults).toMatchObject([
    { cut: { groups: [['s1', 'alice'], expect.arrayContaining(['master', 'bob'])] } },
  ]);
});

test('finds a stale read in Raft, which needs a partition that the clients do not see', { tags: 'slow' }, async () => {
  const source = knownBug('raft-local-read');
  const found = search(source.scenario, 2_000).found!;
  expect(found.goal!.id).toBe('register');
  if (!IS_SWEEP) return;
  const shrunk = await shrink(source.scenario, found, DRIVER);
  expect(counterexampleText(source, shrunk, found.goal!)).toContain('notLinearizable: register');
});

if (IS_SWEEP)
  test.each(PROTOCOLS)('finds nothing in the correct %s', { tags: 'slow', timeout: 600_000 }, (name) => {
    expect(search(knownBug(name).scenario, scaled(3_000)).found).toBeUndefined();
  });

test(
  'a search that stops after all single faults is not a passed test',
  { tags: 'slow', timeout: 600_000 },
  async () => {
    const text = `faultline: 1\ntitle: Test\nmodel: request-reply\nparams: { idempotencyKey: true }
workload: [{ at: 0ms, client: alice, op: charge }]\nuntil: 1s\nexpect: [holds: charged-at-most-once]\nexplore: { faults: 5 }`;
    let [nowMs, complete] = [0, 0];
    const { outcome, message } = await exploredCase(
      { text, scenario: parseScenario(text, MODELS).scenario!, models: MODELS },
      {
        ...DRIVER,
        nowMs: () => nowMs++,
        onProgress: (now) => (complete = now.complete),
        isStopped: () => complete > 0,
      },
    );
    expect([outcome, message]).toEqual([
      'skipped',
      expect.stringMatching(/^Unfinished: .* Tried all single faults.* of the pairs/),
    ]);
  },
);
