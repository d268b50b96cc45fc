/** Compares the models with the outcomes that `npm run test:real` recorded on real systems. It needs no server. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { root } from '../bundled';
import { expectGenerated } from '../generated';
import { modelOutcome, nameOf, worldOf } from './experiment';
import { EXPERIMENTS, SYSTEMS } from './lessons/all';
import { TABLE_HEAD, checkedLessons, docsTable, lessonCounts, summaryLines } from './published';
import { readRecord } from './records';
import { compare, hasPassed, runAll } from './suite';

describe.each(SYSTEMS.map((system) => [system.name, system] as const))('%s', (_, system) => {
  const experiments = EXPERIMENTS.filter((each) => each.system === system);
  const { outcomes } = readRecord(system);

  test('has one record for each experiment', () => {
    expect(Object.keys(outcomes), `Run \`npm run test:real -- --record ${system.name.toLowerCase()}\``).toEqual(
      experiments.map(nameOf),
    );
  });

  test.each(experiments.map((each) => [nameOf(each), each] as const))('%s', (name, experiment) => {
    const { scenario, statedDifference } = experiment;
    const { verdict, details } = compare(experiment, modelOutcome(experiment), outcomes[name] ?? []);
    expect(outcomes[name]?.length, 'An experiment must observe something').toBeGreaterThan(0);
    expect(
      { verdict, details },
      'The model must agree with the real system. Correct it, or state the difference in its simplifications',
    ).toEqual({ verdict: statedDifference === undefined ? 'same' : 'stated difference', details: [] });
    if (statedDifference !== undefined)
      expect(worldOf(scenario).model.simplifications?.join(' ')).toContain(statedDifference);
  });
});

test('a lesson whose server is missing is not run, and names the package', async () => {
  vi.stubEnv('PATH', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const experiments = EXPERIMENTS.filter(({ scenario }) => scenario === 'reply-lost');
  const results = await runAll(experiments, { report: () => {}, isRecording: false });
  expect(results).toMatchObject([{ verdict: 'not run', details: [expect.stringContaining('Debian: postgresql')] }]);
  expect(results.some(hasPassed)).toBe(false);
});

test('the summaries and the docs name the lessons that agree with their records', () => {
  const lessons = checkedLessons();
  expectGenerated('src/scenario/checked-lessons.json', () => summaryLines(lessons));
  expectGenerated('docs/performance.md', (text) => {
    const start = text.indexOf(TABLE_HEAD);
    return text.slice(0, start) + docsTable(lessons) + text.slice(text.indexOf('\n\n', start) + 1);
  });
});

test('the README has the counts of the records', () => {
  const { all, bySystem, withOwnCode } = lessonCounts(checkedLessons());
  const counts = /(\d+)\D+checked on real systems\D+(\d+)\D+(\d+)/.exec(readFileSync(join(root, 'README.md'), 'utf8'));
  expect(counts?.slice(1).map(Number)).toEqual([all, bySystem, withOwnCode]);
});
