// Runs a project of vitest.config.mts and counts its results.
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { cacheDir, root } from '../shell.mjs';
import { failure, merge } from './counts.mjs';
import { runNode } from './steps.mjs';

/** The time that a test may take in a run without slow tests. A busy machine exceeds it, so it fails no test. */
const BUDGET_MS = { unit: 1000 };

/**
 * Runs the project and returns its counts. It fails if no test ran, unless `allowEmpty` is set. The JSON report, which
 * has the time of each test, stays in the cache folder. Tests tagged `slow` run, and are counted, only with `withSlow`.
 * `files` limits the run to these test files; with an empty list, nothing runs. `args` are passed to Vitest.
 */
export async function runVitest(
  project,
  { args = [], env = {}, files, allowEmpty = false, withSlow = false, reportName = project } = {},
) {
  if (files?.length === 0) return merge();
  const report = join(cacheDir, `vitest-${reportName}.json`);
  mkdirSync(cacheDir, { recursive: true });
  rmSync(report, { force: true });
  const reporters = ['minimal', 'json', './scripts/test/progress-reporter.mjs'].map((name) => `--reporter=${name}`);
  const options = [...reporters, `--outputFile.json=${report}`, ...(withSlow ? [] : ['--tags-filter=!slow'])];
  const command = [
    join(root, 'node_modules/vitest/vitest.mjs'),
    'run',
    ...(files ?? []),
    '--project',
    project,
    ...options,
    ...args,
  ];
  const status = await runNode(command, { NO_COLOR: '1', NODE_ENV: 'test', ...env });
  if (!existsSync(report)) return failure(`${project}: vitest exited with status ${status} and wrote no report`);
  const budgetMs = withSlow ? undefined : BUDGET_MS[project];
  const counts = countResults(JSON.parse(readFileSync(report, 'utf8')).testResults, withSlow, budgetMs);
  if (counts.failed > 0) return counts;
  if (status !== 0) return merge(counts, failure(`${project}: vitest exited with status ${status}`));
  return counts.passed > 0 || allowEmpty ? counts : merge(counts, failure(`${project}: no tests ran`));
}

/** Counts the `testResults` of vitest's JSON report, and lists the tests that took longer than `budgetMs`. */
export function countResults(testResults, withSlow, budgetMs = Infinity) {
  const counts = { passed: 0, skipped: 0, failures: [], files: [], overBudget: [] };
  for (const file of testResults) {
    const path = relative(root, file.name).replaceAll('\\', '/');
    counts.files.push({ path, durationMs: file.endTime - file.startTime });
    for (const test of file.assertionResults) {
      if (test.status === 'passed') counts.passed++;
      else if (test.status === 'failed') counts.failures.push(`${path} › ${test.fullName}`);
      else if (withSlow || !test.tags.includes('slow')) counts.skipped++;
      if (test.duration > budgetMs)
        counts.overBudget.push({ path: `${path} › ${test.fullName}`, durationMs: test.duration });
    }
    // A file that did not load, or whose hook threw, has no failed test.
    if (file.status === 'failed' && file.assertionResults.every((test) => test.status !== 'failed'))
      counts.failures.push(`${path}: ${file.message.split('\n')[0] || 'could not run'}`);
  }
  return { ...counts, failed: counts.failures.length };
}
