// @module-tag slow
/** A count of attempts or an expiry is reached or named. The oracle is a witness scenario, which runs without a search. */
import { expect, test } from 'vitest';
import { boundsOf } from '../../src/explore/faults/choices';
import { goalsOf } from '../../src/explore/goal';
import { searchVerdict } from '../../src/explore/report/verdict';
import type { SearchVerdict } from '../../src/explore/report/verdict';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { KIND } from '../../src/trace/trace';
import { cancelledOrder, COUNTS, ENDLESS, expiringKey, gracePeriod } from './generated-limits';
import type { LimitedFlow } from './generated-limits';
import { searchSingleFaults } from './random-faults';

const LONG = { timeout: 300_000 };
const DAY_SECONDS = 86_400;

/** Returns whether the witness violates the rule without and with the fix. */
function witnessed(flow: LimitedFlow): boolean[] {
  return [false, true].map((isFixed) => {
    const { kind, length } = runScenario(flow.witness(isFixed)).trace;
    return kind.subarray(0, length).includes(KIND.violation);
  });
}

function verdictOf(scenario: Scenario): SearchVerdict {
  const { found, progress } = searchSingleFaults(scenario);
  expect({ found, complete: progress.complete }).toEqual({ found: undefined, complete: 1 });
  const result = { progress, ending: 'complete' } as const;
  return searchVerdict({ scenario, text: '' }, goalsOf(scenario).goals, boundsOf(scenario), result);
}

const counted = (attempts: number, hasPoller: boolean): [string, LimitedFlow][] =>
  Object.entries(COUNTS).map(([name, loop]) => [
    `${attempts} attempts (${name})`,
    cancelledOrder(loop(attempts), attempts * (name === 'backoff' ? 61 : 1), hasPoller),
  ]);
const expiring = (seconds: number, hasPoller: boolean): [string, LimitedFlow][] =>
  [gracePeriod, expiringKey].map((flow) => [
    `${seconds} s (${flow.name}, poller: ${hasPoller})`,
    flow(seconds, hasPoller),
  ]);
const SMALL_LIMITS = [
  ...counted(5, true),
  ...[30, 900, DAY_SECONDS].flatMap((seconds) => expiring(seconds, false)),
  ...[30, 900].flatMap((seconds) => expiring(seconds, true)),
];

test.each([...SMALL_LIMITS, ...counted(30, true), ...counted(1_000, false)])(
  'a failure after %s is found',
  LONG,
  (_, flow) => {
    expect(witnessed(flow)).toEqual([true, false]);
    expect(searchSingleFaults(flow.scenario(false)).found?.goal?.id).toBe('safe');
  },
);

test.each(SMALL_LIMITS)('the fix of a failure after %s gets no warning', LONG, (_, flow) => {
  expect(verdictOf(flow.scenario(true)).warnings).toEqual([]);
});

test('a race with the last attempt is found', LONG, () => {
  const loop = `${COUNTS.field(30)}
    this.status = 'cancelled';
    if ((await this.one(Provider).cancel()) === 'paid') this.status = 'paid';`;
  const flow = cancelledOrder(loop, 30);
  // The rule is violated only if the charge arrives between the last poll and the cancellation.
  expect(searchSingleFaults(flow.scenario(true, 'extendRun: true')).found?.goal?.id).toBe('safe');
});

test('a loop that gives up by throwing an error is reached', LONG, () => {
  const flow = cancelledOrder(`${COUNTS['local variable'](30)}\nthrow new Error('gave up');`, 30);
  expect(searchSingleFaults(flow.scenario(true)).found?.goal?.id).toBe('error');
});

test.each(Object.entries(ENDLESS))('a loop with %s has no limit', LONG, (_, loop) => {
  expect(verdictOf(cancelledOrder(loop, 1).scenario(false, 'startTimes: any')).warnings).toEqual([]);
});

test.each([
  ['auth has an expiry of about 1 d', gracePeriod(DAY_SECONDS, true), false],
  ['bank has an expiry of about 40 d', expiringKey(40 * DAY_SECONDS, false), false],
  ['orders has a limit of about 1,000 attempts', cancelledOrder(COUNTS.field(1_000), 1), true],
])('a search that cannot afford the run warns that %s', LONG, (text, flow, isFixed) => {
  expect(verdictOf(flow.scenario(isFixed)).warnings).toEqual([{ message: expect.stringContaining(text) }]);
});

test.each([
  ['a limit of about 30 attempts', cancelledOrder(COUNTS['local variable'](30), 30)],
  ['an expiry of about 30 s', gracePeriod(30, false)],
])('without extendRun, the edit of the warning about %s reaches it', LONG, (text, flow) => {
  const { warnings, edit } = verdictOf(flow.scenario(false, 'startTimes: any'));
  expect(warnings).toMatchObject([{ message: expect.stringContaining(text) }]);
  const edited = (isFixed: boolean): Scenario => flow.scenario(isFixed, 'startTimes: any', `${edit!.value}us`);
  expect(searchSingleFaults(edited(false)).found?.goal?.id).toBe('safe');
  expect(verdictOf(edited(true)).warnings).toEqual([]);
});

test('a verdict names the start times that were not tried', () => {
  const { notTried } = verdictOf(gracePeriod(30, false).scenario(true));
  expect(notTried).toEqual(expect.arrayContaining(['other start times after 30 s', 'a run longer than 1 min']));
});
