// @module-tag slow
/** The background search pauses at its time limit and while it is hidden, and then continues where it was. */
import { expect, test } from 'vitest';
import { boundsOf } from '../../../src/explore/faults/choices';
import { startExploring } from '../../../src/explore/explore';
import { goalsOf } from '../../../src/explore/goal';
import { searchInThreads } from '../../../src/explore/threads';
import type { SearchDriver } from '../../../src/explore/search';
import { searchCheck } from '../../../src/host/protocols/search-check';
import { yieldToEventLoop } from '../../../src/host/slices';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { fakeWorker } from '../../user-code/fake-worker';
import { CODE, EXAMPLE, SCENARIO, createDriver, loadFiles, openProtocol } from './open-protocol';

const MINUTE_MS = 60_000;

/** Starts a search with a manual clock. Its worker runs nothing until `release` is called. */
async function startSearch() {
  const state = { nowMs: 0, isVisible: true, polls: 0, tasks: 0 };
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  const heldDriver = (isStopped: () => boolean): SearchDriver => ({
    ...createDriver(isStopped),
    nowMs: () => state.nowMs,
    sleep() {
      state.polls++;
      return yieldToEventLoop();
    },
    startThreads() {
      const worker = fakeWorker();
      const postMessage = (message: unknown): void => {
        state.tasks++;
        void released.then(() => worker.postMessage(message));
      };
      return [{ ...worker, postMessage }];
    },
  });
  const text = EXAMPLE.scenario;
  const files = await loadFiles({ [SCENARIO]: text, [CODE]: EXAMPLE.code });
  const file = { text, files, scenario: parseScenario(text, [], files).scenario! };
  const check = searchCheck(file, { createDriver: heldDriver, isVisible: () => state.isVisible });
  const opened = await openProtocol(EXAMPLE.code, text, check);
  const polled = async (): Promise<void> => {
    const before = state.polls;
    while (state.polls < before + 200 && opened.live.verdict?.state !== 'passed') await yieldToEventLoop();
  };
  await polled();
  return { ...opened, state, release, polled };
}

test('pauses after 3 minutes, and Continue repeats no task', async () => {
  const uninterrupted = await startSearch();
  uninterrupted.release();
  await uninterrupted.settled();

  const { live, state, release, polled, settled } = await startSearch();
  state.nowMs = 3 * MINUTE_MS - 1;
  await polled();
  await expect.poll(() => live.verdict).toMatchObject({ state: 'checking', count: '0 schedules (limit: 3 min)' });
  state.nowMs++;
  await polled();
  const { tasks } = state;
  release();
  await polled();
  expect([live.verdict?.state, state.tasks]).toEqual(['paused', tasks]);
  expect(live.verdict?.text).toMatch(/^Paused at the limit of 3 min\. Unfinished: [^%]*$/);
  live.resume();
  await settled();
  expect(live.verdict?.state).toBe('passed');
  expect([live.verdict, state.tasks]).toEqual([uninterrupted.live.verdict, uninterrupted.state.tasks]);
});

test('starts no task while it is hidden, and that time does not count', async () => {
  const { live, state, release, polled, settled } = await startSearch();
  state.isVisible = false;
  await polled();
  const { tasks } = state;
  release();
  state.nowMs = 60 * MINUTE_MS;
  await polled();
  expect([live.verdict?.state, state.tasks]).toEqual(['checking', tasks]);
  state.isVisible = true;
  await settled();
  expect(live.verdict?.state).toBe('passed');
});

test('is unfinished if it is stopped during a pause', async () => {
  const { live, state, polled, settled } = await startSearch();
  state.isVisible = false;
  await polled();
  live.stop();
  await settled();
  expect(live.verdict).toMatchObject({ state: 'stopped', text: expect.stringMatching(/^Unfinished/) });
});

test('counts each schedule once if its tasks run in slices', async () => {
  const files = await loadFiles({ [SCENARIO]: EXAMPLE.scenario, [CODE]: EXAMPLE.code });
  const scenario = parseScenario(EXAMPLE.scenario, [], files).scenario!;
  const [{ goals }, bounds] = [goalsOf(scenario), boundsOf(scenario)];
  const countsWith = async (sliceSchedules: number) => {
    const plan = startExploring(scenario, goals, bounds).releasePlan();
    const { done, schedules } = searchInThreads(plan, [fakeWorker()], scenario, goals, bounds, sliceSchedules);
    await done;
    return { merged: plan.progress.schedules, reported: schedules() };
  };
  const { merged } = await countsWith(Infinity);
  expect(await countsWith(3)).toEqual({ merged, reported: merged });
});
