// @module-tag slow
/** The verdicts on code that polls, compares ages or draws random values. */
import { expect, test } from 'vitest';
import { boundsOf } from '../../src/explore/faults/choices';
import { goalsOf } from '../../src/explore/goal';
import { startMinimizing } from '../../src/explore/search';
import { searchFailureText } from '../../src/explore/report/summary';
import { searchVerdict } from '../../src/explore/report/verdict';
import type { SearchVerdict } from '../../src/explore/report/verdict';
import type { Scenario } from '../../src/scenario/scenario';
import { IS_SWEEP } from '../sampling';
import { IMPORTS, scenarioOf } from '../user-code/protocols';
import { flowOf } from './own-flows';
import { searchSingleFaults } from './random-faults';

const limitsOf = (kind: string): string => `explore: { faults: 1, only: [${kind}], extendRun: true }\n`;
/** Only a sweep searches the correct flows with all their kinds of fault. */
const FIXED_LIMITS = IS_SWEEP ? undefined : limitsOf('lose');
const LONG = { timeout: 1_800_000 };

function verdictOf(scenario: Scenario): SearchVerdict {
  const { found, progress } = searchSingleFaults(scenario);
  expect({ found, complete: progress.complete }).toEqual({ found: undefined, complete: 1 });
  return searchVerdict({ scenario, text: '' }, goalsOf(scenario).goals, boundsOf(scenario), {
    progress,
    ending: 'complete',
  });
}

test.each([
  ['jobs', { faults: [{ kind: 'crash' }] }],
  ['jobs-age', { faults: [{ kind: 'crash' }] }],
  ['unpaid-sweeper', { faults: [{ kind: 'delay' }] }],
  ['cursor-gap', { faults: [{ kind: 'delay' }] }],
  ['canary-route', { faults: [], variation: { seed: 6 } }],
  ['random-decline', { faults: [], variation: { seed: 4 } }],
])('%s is broken', (name, failure) => {
  expect(searchSingleFaults(flowOf(name, false)).found).toMatchObject(failure);
});

const COSTLY_FLOWS: [name: string, runs: string][] = [
  ['jobs', 'up to 3 min 20 s.'],
  ['cursor-gap', 'up to'],
];

test.each<[name: string, runs: string]>([
  ...(IS_SWEEP ? COSTLY_FLOWS : []),
  ['jobs-age', 'up to 3 min 20 s.'],
  ['unpaid-sweeper', 'up to 1 min.'],
  ['canary-route', 'up to 2 s, and used 100 seeds.'],
  ['random-decline', 'up to 2 s, and used 100 seeds.'],
])('%s passes without a warning once it is fixed', LONG, (name, runs) => {
  const summary = [expect.stringContaining(`The runs lasted ${runs}`)];
  expect(verdictOf(flowOf(name, true, FIXED_LIMITS))).toMatchObject({ state: 'passed', summary });
});

test('work that awaits a timeout of 5 minutes gets a warning, and is no failure', LONG, () => {
  const { warnings } = verdictOf(flowOf('reclaim-5min', true, FIXED_LIMITS));
  expect(warnings).toMatchObject([{ message: expect.stringMatching(/about 5 min\..*`until: 15m`/) }]);
});

test('a failure at the end of a polling run says how long the search waited', () => {
  const scenario = flowOf('reclaim-5min', false);
  const found = searchSingleFaults(scenario).found!;
  const job = startMinimizing(scenario, found);
  job.advance(Infinity);
  expect(searchFailureText(found, job.smallest)).toMatch(
    /^job-is-done is broken by 1 fault \(.+\. It is still violated after 2 min.* of simulated time/,
  );
});

const AGE = '(await this.clock()) - this.createdAt';
const orders = (poll: string, pay = ''): string => `${IMPORTS}
  export class User extends Node {
    async run() { await this.one(Orders).create(); await this.one(Orders).pay(); }
  }
  export class Orders extends Node {
    createdAt = 0;
    status = 'none';
    async create() { this.createdAt = await this.clock(); this.status = 'open'; }
    async pay() { this.status = 'paid'; ${pay} }
    async run() { for (;;) { await this.sleep(400); ${poll} } }
  }
  export const always = { safe: (world) => world.one(Orders).status !== 'bad' };`;
const sweep = (ms: number, status: string): string =>
  `if (this.status === 'open' && ${AGE} > ${ms}) this.status = '${status}';`;
const LOSSES = `until: 2s\n${limitsOf('lose')}`;

test.each(['', 'await this.clock();'])('a mere timestamp beside the poll “%s” needs no longer run', (poll) => {
  const summary = [expect.stringContaining('lasted up to 2 s.')];
  expect(verdictOf(scenarioOf(orders(poll), LOSSES))).toMatchObject({ state: 'passed', summary });
});

test.each([
  [10_000, 'explore: { faults: 1, only: [lose] }'],
  [600_000, limitsOf('lose')],
])('the edit of the warning about a timeout of %i ms clears it', (ms, limits) => {
  const code = orders(sweep(ms, 'cancelled'));
  const { state, edit } = verdictOf(scenarioOf(code, `until: 2s\n${limits}`));
  expect([state, edit?.path]).toEqual(['warning', ['until']]);
  expect(verdictOf(scenarioOf(code, `until: ${edit!.value}us\n${limits}`)).state).toBe('passed');
});

test('a timeout of a day gets a warning, even after a shorter timeout has acted', () => {
  const poll = sweep(5_000, 'late') + sweep(86_400_000, 'bad').replace('open', 'late');
  const { warnings } = verdictOf(scenarioOf(orders(poll), LOSSES));
  expect(warnings).toEqual([{ message: expect.stringContaining('Use a shorter timeout in the code, such as') }]);
});

test.each([
  ['a timeout of 10 minutes', orders(sweep(600_000, 'bad')), 'lose'],
  ['an age that only a handler reads', orders('', `if (${AGE} > 9000) this.status = 'bad';`), 'delay'],
  [
    'a random value that only a fault draws',
    orders("if (this.status === 'open') this.status = this.random(6) ? 'late' : 'bad';"),
    'lose',
  ],
])('a failure after %s is found', (_, code, kind) => {
  expect(searchSingleFaults(scenarioOf(code, `until: 2s\n${limitsOf(kind)}`)).found).toMatchObject({
    goal: { id: 'safe' },
    faults: [{ kind }],
  });
});
