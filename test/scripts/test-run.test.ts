import { expect, onTestFinished, test, vi } from 'vitest';
import { setStatus, withProgress } from '../../scripts/test/progress.mjs';
import { countResults } from '../../scripts/test/vitest.mjs';

test('prints the current status every 10 s until the work ends', async () => {
  vi.useFakeTimers();
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
    vi.useRealTimers();
  });
  await withProgress('unit', () => {
    vi.advanceTimersByTime(15_000);
    setStatus('3 of 4 files');
    vi.advanceTimersByTime(10_000);
  });
  vi.advanceTimersByTime(60_000);
  expect(write.mock.calls).toEqual([['  unit: running (10 s)\n'], ['  unit: 3 of 4 files (20 s)\n']]);
});

test('counts a slow test as skipped only if the run includes slow tests', () => {
  const assertionResults = [
    { status: 'passed', tags: [] },
    { status: 'skipped', tags: [] },
    { status: 'skipped', tags: ['slow'] },
  ];
  const files = [{ name: 'a.test.ts', status: 'passed', assertionResults }];
  expect(countResults(files, false)).toMatchObject({ passed: 1, skipped: 1 });
  expect(countResults(files, true)).toMatchObject({ passed: 1, skipped: 2 });
});

test('lists the tests that exceed their budget, and fails none of them', () => {
  const assertionResults = [
    { status: 'passed', tags: [], fullName: 'short', duration: 1000 },
    { status: 'passed', tags: [], fullName: 'long', duration: 1001 },
  ];
  const files = [{ name: 'a.test.ts', status: 'passed', assertionResults }];
  expect(countResults(files, false, 1000)).toMatchObject({
    failed: 0,
    overBudget: [{ path: 'a.test.ts › long', durationMs: 1001 }],
  });
  expect(countResults(files, true).overBudget).toEqual([]);
});
