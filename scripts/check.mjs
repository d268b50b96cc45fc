// The inner loop: the static checks, and the unit and page tests that uncommitted changes affect.
//   npm run check -- --only unit      only these steps
import { spawnSync } from 'node:child_process';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { root, say } from './shell.mjs';
import { merge } from './test/counts.mjs';
import { LOAD_TEST, UNIT_SETUP_FILES, affectedTests } from './test/selection.mjs';
import { staticChecks } from './test/static-checks.mjs';
import { reportAndExit, runSteps, selectedSteps } from './test/steps.mjs';
import { runVitest } from './test/vitest.mjs';

/** Files that tests import or bundle, so that the import graph has the affected tests. Other files are read from disk. */
const IMPORTED_FILE = /^(src|webview|test)\/.*\.ts$/;

ensureDependencies();
let hasLoadError = false;
const steps = { ...staticChecks, unit: runUnitTests, pages: runPageTests };
const results = await runSteps(selectedSteps(steps, () => Object.keys(steps)).map((name) => [name, steps[name]]));
reportAndExit(results, 'Most slow tests and all tests in VS Code did not run. Run npm test -- --full before you push.');

async function runUnitTests() {
  // A module that cannot load fails every test that imports it, so those tests would add no information.
  const loading = await runVitest('unit', { files: [LOAD_TEST], withSlow: true, reportName: 'unit-load' });
  hasLoadError = loading.failed > 0;
  if (hasLoadError) return loading;
  const changed = uncommittedFiles();
  const modules = changed.filter((path) => IMPORTED_FILE.test(path) && !UNIT_SETUP_FILES.includes(path));
  const onlyAffected = changed.length > 0 && modules.length === changed.length;
  if (onlyAffected) say('Running the tests that import or bundle a changed file.');
  else if (changed.length === 0) say('No uncommitted changes: running all fast tests.');
  else say('A file that tests do not import has changed: running all fast tests.');
  const { fast, slow, untested } = affectedTests(modules);
  if (untested.length > 0) say(`No unit test imports ${untested.join(', ')}.`);
  return merge(
    loading,
    await runVitest('unit', { files: onlyAffected ? fast : undefined, allowEmpty: onlyAffected }),
    await runVitest('unit', { files: slow, withSlow: true, reportName: 'unit-slow' }),
  );
}

async function runPageTests() {
  const changed = uncommittedFiles().filter((path) => path.startsWith('webview/'));
  if (changed.length === 0 || hasLoadError) return merge();
  // This module imports packages, which a fresh clone has only after ensureDependencies.
  const { runCoveringPageTests } = await import('./test/covering-pages.mjs');
  return runCoveringPageTests(changed);
}

/** Returns the changed, staged and untracked files; none outside a git repository. */
function uncommittedFiles() {
  const args = ['status', '--porcelain', '-z', '--no-renames', '--untracked-files=all'];
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (status !== 0) return [];
  // Each entry is two status letters, a space and the path.
  return stdout
    .split('\0')
    .filter(Boolean)
    .map((entry) => entry.slice(3));
}
