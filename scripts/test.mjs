// Runs every test, one step after the other. A failed step does not stop later ones, unless they need its output.
//   npm test                          all steps; loops over seeds and properties run at a tenth
//   npm run test:soak                 all steps at full counts, with a new seed (or with FAULTLINE_SEED)
//   npm test -- --only unit,pages     only these steps
//   npm test -- --host desktop        the extension-host suite in a desktop VS Code
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { defaultHost, hasServer } from './platform.mjs';
import { fail, root, say } from './shell.mjs';
import { failure, merge, success } from './test/counts.mjs';
import { reportAndExit, runScript, runSteps } from './test/steps.mjs';
import { runVitest } from './test/vitest.mjs';
import { ensureChromium } from './vscode/ensure-chromium.mjs';
import { runSuite } from './vscode/suite.mjs';

const host = optionValue('--host') ?? defaultHost(process);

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
  package: async () => ((await ensurePackage()) ? merge(success(), await runVitest('package')) : failure('package')),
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

const possible = Object.keys(steps).filter((name) => name !== 'workbench' || hasServer(process));
const only = optionValue('--only')?.split(',') ?? possible;
if (!hasServer(process)) say('The step “workbench” is skipped, because it needs the VS Code server.');
const unknown = only.filter((name) => !Object.hasOwn(steps, name));
if (unknown.length > 0) fail(`No such step: ${unknown.join(', ')}. There are: ${Object.keys(steps).join(', ')}.`);

const soakNote = process.argv.includes('--soak') ? enableSoak() : undefined;
if (soakNote) say(soakNote);

// Downloads start first, so that they overlap with installing packages and with the first steps.
const neededScripts = new Set(only.flatMap((name) => downloadScripts[name] ?? []));
const downloads = new Map([...neededScripts].map((script) => [script, download(script)]));
ensureDependencies();

let packaging;
reportAndExit(await runSteps(Object.entries(steps).filter(([name]) => only.includes(name))), soakNote);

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

/** Builds the VSIX once per run. Resolves to false if that failed. */
function ensurePackage() {
  packaging ??= import('./package.mjs').then(({ packageVsix }) => packageVsix({ tests: true }));
  return packaging;
}

/** Runs a step when the package and the step's downloads are ready. */
async function withPackage(name, step) {
  if (!(await ensurePackage())) return failure(`${name}: not run, there is no package`);
  const downloaded = await Promise.all(downloadScripts[name].map((script) => downloads.get(script)));
  return downloaded.every(Boolean) ? step() : failure(`${name}: not run, a download failed; see above`);
}

function runInChromium(project) {
  return runVitest(project, { env: { FAULTLINE_CHROMIUM: ensureChromium() } });
}

function optionValue(flag) {
  const index = process.argv.indexOf(flag);
  return index < 0 ? undefined : process.argv[index + 1];
}
