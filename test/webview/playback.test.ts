/** The time for which playback stays at a step. */
import { afterEach, expect, test, vi } from 'vitest';
import { createPlayer } from '../../webview/shell/player';
import { liveRun, open } from './bundled-store';

afterEach(() => void vi.useRealTimers());

/** Returns the delay of step 1, whose caption is short, and of step 5, whose note is twice as long. */
async function delaysMs(show: 'story' | 'everything', playSpeed?: number): Promise<number[]> {
  const run = await liveRun('reply-lost');
  const store = await open(run, { show, notes: run.notes });
  store.setView({ settings: { playSpeed } });
  vi.useFakeTimers({ now: 0 });
  const times: number[] = [];
  store.on('step', () => times.push(Date.now()));
  createPlayer(store).toggle();
  vi.runAllTimers();
  return [times[0]!, times[4]! - times[3]!];
}

test('waits longer for a longer text', async () => {
  const [short, long] = await delaysMs('story');
  expect(short).toBeGreaterThan(2_000);
  expect(long).toBeGreaterThan(1.4 * short!);
});

test('uses the speed that the user has set', async () => {
  expect(await delaysMs('story', 4)).toEqual([250, 250]);
});

test('uses the default speed outside a story', async () => {
  expect(await delaysMs('everything')).toEqual([500, 500]);
});
