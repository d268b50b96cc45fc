// Runs the test steps in sequence. A failed step does not stop later ones, unless they need its output.
//   npm test                          the steps that need no VS Code, with samples of scenarios and random cases
//   npm test -- --full                all steps, all scenarios and more random cases
//   npm run test:soak                 --full with ten times the random cases and a new seed (or FAULTLINE_SEED)
//   npm test -- --only unit,pages     only these steps
//   npm test -- --host desktop        the extension-host suite in a desktop VS Code
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { defaultHost, hasServer } from './platform.mjs';
import { fail, root, say } from './shell.mjs';
import { failure, merge } from './test/counts.mjs';
import { reportAndExit, runNode, runScript, runSteps } from './test/steps.mjs';
import { runVitest } from './test/vitest.mjs';
import { ensureChromium } from './vscode/ensure-chromium.mjs';
import { runSuite } from './vscode/suite.mjs';

const VSCODE_STEPS = ['suite', 'workbench'];
const MISSING_DATA =
  'Not tested without FAULTLINE_TEST_DATA: the histories of Knossos, Elle and Jepsen, and the large logs of ShiViz.';

const host = optionValue('--host') ?? defaultHost(process);
const isSoak = process.argv.includes('--soak');
const isFull = isSoak || process.argv.includes('--full');
if (isFull) process.env.FAULTLINE_FULL = '1';

const steps = {
  format: () => runScript('format', 'scripts/format.mjs', '--check'),
  layers: () => runScript('layers', 'scripts/layers.mjs'),
  generated: async () =>
    merge(
      await runScript('registry', 'scripts/build/registry.mjs', '--check'),
      await runScript('log patterns', 'scripts/build/log-patterns.mjs', '--check'),
    ),
  types: () => runScript('types', 'scripts/typecheck.mjs'),
  lint: () => runScript('lint', 'scripts/lint.mjs'),
  unit: () => runVitest('unit'),
  package: () => withPackage('package', () => runVitest('package')),
  pages: () => withPackage('pages', () => runInChromium('pages')),
  suite: () => withPackage('suite', () => runSuite({ host })),
  workbench: () => withPackage('workbench', () => runInChromium('workbench')),
};

/** Scripts in scripts/vscode that download what a step needs. */
const downloadScripts = {
  pages: ['ensure-chromium.mjs'],
  suite: host === 'desktop' ? [] : ['ensure-vscode-server.mjs', 'ensure-chromium.mjs'],
  workbench: ['ensure-vscode-server.mjs', 'ensure-chromium.mjs'],
};

const only = optionValue('--only')?.split(',') ?? defaultSteps();
const unknown = only.filter((name) => !Object.hasOwn(steps, name));
if (unknown.length > 0) fail(`No such step: ${unknown.join(', ')}. There are: ${Object.keys(steps).join(', ')}.`);

const soakNote = isSoak ? enableSoak() : undefined;
if (soakNote) say(soakNote);
if (only.includes('unit') && !process.env.FAULTLINE_TEST_DATA) say(MISSING_DATA);

ensureDependencies();
// Downloads overlap with the first steps. They start after the packages are installed, because one uses playwright-core.
const neededScripts = new Set(only.flatMap((name) => downloadScripts[name] ?? []));
const downloads = new Map([...neededScripts].map((script) => [script, download(script)]));

let packaging;
reportAndExit(await runSteps(Object.entries(steps).filter(([name]) => only.includes(name))), soakNote);

function defaultSteps() {
  const names = Object.keys(steps);
  if (!isFull) return names.filter((name) => !VSCODE_STEPS.includes(name));
  if (hasServer(process)) return names;
  say('The step “workbench” does not run here, because it needs the VS Code server.');
  return names.filter((name) => name !== 'workbench');
}

/** Sets the environment that every step inherits, and returns the line that says how to repeat the run. */
function enableSoak() {
  process.env.FAULTLINE_SOAK = '1';
  process.env.FAULTLINE_SEED ||= String(randomInt(1, 1_000_000));
  const seed = process.env.FAULTLINE_SEED;
  return `Soak run with seed ${seed}. To repeat it: FAULTLINE_SEED=${seed} npm run test:soak`;
}

/** Resolves to whether the download script succeeded. */
function download(script) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(root, 'scripts/vscode', script)], {
      cwd: root,
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    child.once('error', () => resolve(false));
    child.once('close', (status) => resolve(status === 0));
  });
}

/** Runs a step when the VSIX and the step's downloads are ready. The first such step builds the VSIX. */
async function withPackage(name, step) {
  packaging ??= runNode(['scripts/package.mjs', '--tests']);
  if ((await packaging) !== 0) return failure(`${name}: not run, there is no package`);
  const downloaded = await Promise.all((downloadScripts[name] ?? []).map((script) => downloads.get(script)));
  return downloaded.every(Boolean) ? step() : failure(`${name}: not run, a download failed; see above`);
}

function runInChromium(project) {
  return runVitest(project, { env: { FAULTLINE_CHROMIUM: ensureChromium() } });
}

function optionValue(flag) {
  const index = process.argv.indexOf(flag);
  return index < 0 ? undefined : process.argv[index + 1];
}
