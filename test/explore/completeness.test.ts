// @module-tag slow
/** Tests that the exhaustive search finds known bugs, and that no random fault contradicts its all-clear. */
import { describe, expect, it, test } from 'vitest';
import { boundsOf } from '../../src/explore/faults/choices';
import { counterexampleText } from '../../src/explore/counterexample/counterexample';
import { goalsOf } from '../../src/explore/goal';
import { search, shrink } from '../../src/explore/search';
import { MODELS } from '../../src/models/registry';
import { parseScenario } from '../../src/scenario/parse/parse';
import type { Scenario } from '../../src/scenario/scenario';
import { STARTERS } from '../../src/scenario/starters';
import { bundledFiles, idOf } from '../bundled';
import { freshSeeds, quarterOf, RUN_SEED, scaled } from '../sampling';
import { filesOf, IMPORTS, scenarioOf } from '../user-code/protocols';
import { generatedPoller, POLLER_RUN_US } from './generated-pollers';
import { flowOf, generatedFlow, STARTER_LIMITS, starterOf } from './own-flows';
import { randomFailure, randomLateFailure, searchSingleFaults } from './random-faults';

const DRIVER = { nowMs: () => 0, sleep: () => Promise.resolve(), isStopped: () => false, onProgress: () => {} };
const ALL_CLEAR = { found: undefined, complete: 1, random: undefined };

function resultOf(scenario: Scenario): object {
  const { found, progress } = searchSingleFaults(scenario);
  return { found, complete: progress.complete, random: randomFailure(scenario, scaled(500), RUN_SEED) };
}

/** Returns a random failure for which the search gives an all-clear. */
function missedFailure(scenario: Scenario, count: number): object | undefined {
  const failure = randomFailure(scenario, count, RUN_SEED);
  if (failure === undefined) return undefined;
  const { found, progress } = searchSingleFaults(scenario, 20_000);
  return found === undefined && progress.complete === 1 ? failure : undefined;
}

const DELAY = { kind: 'delay' };
/** Each flow, the fault that breaks it, and the limits that it needs instead of its own. */
const FLOWS: readonly (readonly [name: string, fault: object, limits?: string])[] = [
  ['hold-expires', DELAY],
  ['lock-two-holders', { kind: 'delay', type: 'acquireReply' }],
  ['dedupe-in-memory', { kind: 'crash', node: 'shipping', loseSentUs: 1 }],
  ['cron-at-1s', DELAY, 'explore: { only: [delay] }\n'],
  ['saga-in-memory', { kind: 'crash', node: 'checkout' }, STARTER_LIMITS],
  ['lock-ttl-10s', DELAY, 'explore: { only: [delay], extendRun: true }\n'],
  ['cache-aside-write-first', DELAY, 'explore: { only: [delay], startTimes: any }\n'],
  ['saga-late-charge', DELAY],
  ['cache-aside', DELAY],
  ['lock-ttl-200ms', DELAY],
  ['rate-limiter', DELAY],
  ['key-after-effect', { kind: 'duplicate' }],
];

describe.for(quarterOf(FLOWS))('%s', ([name, fault, limits]) => {
  it('is broken by one fault', () => {
    expect(searchSingleFaults(flowOf(name, false, limits)).found?.faults).toMatchObject([fault]);
  });

  it('passes the search and random faults once it is fixed', () => {
    expect(resultOf(flowOf(name, true, limits))).toEqual(ALL_CLEAR);
  });
});

test('random faults find a known bug', () => {
  expect(randomFailure(flowOf('hold-expires', false), 500, 0)).toMatchObject({ fault: DELAY });
});

test.each(quarterOf(STARTERS))('the starter $id passes the search and random faults with its remedies', ({ id }) => {
  expect(resultOf(starterOf(id, true))).toEqual(ALL_CLEAR);
});

test.each(freshSeeds(100, 3))('no random fault contradicts an all-clear of the generated flow %i', (seed) => {
  expect(missedFailure(generatedFlow(seed), 100)).toBeUndefined();
});

test(
  'no random fault or seed in a long run contradicts an all-clear of a generated poller',
  { timeout: 600_000 },
  () => {
    const failing = freshSeeds(80, 8).filter((seed) =>
      randomLateFailure(generatedPoller(seed), POLLER_RUN_US, 20, seed),
    );
    expect(failing).not.toEqual([]);
    expect(failing.filter((seed) => searchSingleFaults(generatedPoller(seed)).found === undefined)).toEqual([]);
  },
);

const REMEDIES = quarterOf(bundledFiles('.scenario.yaml')).flatMap(({ path, text, files }) => {
  const scenario = parseScenario(text, MODELS, files).scenario!;
  const { goals, withoutFaults } = goalsOf(scenario);
  const hasGuarantee = goals.some(({ expectation }) => expectation !== undefined);
  return hasGuarantee && !withoutFaults ? [{ id: idOf(path), scenario }] : [];
});

test.each(REMEDIES)('no random fault contradicts an all-clear of $id', ({ scenario }) => {
  expect(missedFailure(scenario, scaled(200, 5))).toBeUndefined();
});

describe('a session that fails at a certain age', () => {
  const codeOf = (use: string): string => `${IMPORTS}
    export class User extends Client {
      static names = ['alice', 'bob'];
      async login() { await this.one(Server).open(); }
      async browse() { await this.one(Server).use(); }
    }
    export class Server extends Node {
      since = 0;
      status = 'new';
      async open() { this.since = await this.clock(); }
      async use() { const age = this.since && (await this.clock()) - this.since; this.status = ${use}; }
    }
    export const always = { valid: (world) => world.one(Server).status !== 'bad' || 'the session is invalid' };`;
  const KEYS = 'workload: [{ at: 0ms, client: alice, op: login }, { at: 0ms, client: bob, op: browse }]\nuntil: 2s\n';

  it('is found in a window of 3 ms between two deadlines that the code does not store', () => {
    const code = codeOf("age < 333 ? 'valid' : age < 336 ? 'bad' : 'expired'");
    const { found } = searchSingleFaults(scenarioOf(code, `${KEYS}explore: { only: [delay] }`));
    expect(found?.faults).toMatchObject([{ kind: 'delay', type: 'use' }]);
  });

  it('is written with the longer run and the later start that it needs', async () => {
    const files = filesOf({ 'p.ts': codeOf("age < 9000 ? 'valid' : 'bad'") });
    const text = `faultline: 1\ntitle: Session\nmodel: ./p.ts\n${KEYS}${STARTER_LIMITS}`;
    const scenario = parseScenario(text, MODELS, files).scenario!;
    const found = searchSingleFaults(scenario).found!;
    const source = { text, scenario, files, models: MODELS, withoutFaults: false };
    const written = counterexampleText(source, await shrink(scenario, found, DRIVER), found.goal!);
    expect(written).toMatch(/^until: (?:60s|1min)$.*\{ at: 15s, client: bob.*^faults: \[\]$/ms);
  });

  it('is unfinished if a run stops at its limit of events', async () => {
    const poller = 'export class Poller extends Node { async run() { for (;;) await this.sleep(1); } }';
    const scenario = scenarioOf(
      `${codeOf("'valid'")}\n${poller}`,
      `${KEYS}limits: { events: 100 }\nexplore: { faults: 1, only: [lose] }`,
    );
    expect((await search(scenario, goalsOf(scenario).goals, boundsOf(scenario), DRIVER)).ending).toBe('stopped');
  });
});
