// Runs a desktop VS Code: the installed one for `npm start`, and a downloaded one for the extension-host suite. Imports
// no package at load time.
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { desktopObstacle } from '../platform.mjs';
import { cacheDir, fail, findEditor, root, runEditor } from '../shell.mjs';
import { installOnce, prepareProfile } from './profile.mjs';

/** Minimum supported VS Code version, from package.json. */
const minVersion = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).engines.vscode.replace('^', '');

/**
 * Returns the command of a supported desktop VS Code, or the reason why none can be used.
 * @returns {{ command?: string, reason?: string }}
 */
export function findDesktop() {
  const obstacle = desktopObstacle(process);
  if (obstacle) return { reason: obstacle };
  const command = findEditor();
  const version = command && runEditor(command, ['--version'], 'pipe').stdout?.match(/^\d+\.\d+\S*/m)?.[0];
  if (!version) return { reason: `No desktop VS Code was found; ${minVersion} or newer is needed.` };
  if (isOlder(version, minVersion))
    return { reason: `The installed VS Code is ${version}; ${minVersion} or newer is needed.` };
  return { command };
}

/**
 * Installs the VSIX into the profile in `home`, and opens `paths` in a new window.
 * @param {string} command
 * @param {{ home: string, vsix: string, paths: string[] }} options
 */
export function openDesktop(command, { home, vsix, paths }) {
  const profile = [...prepareProfile(home), ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];
  installOnce(home, vsix, () => {
    if (runEditor(command, [...profile, '--install-extension', vsix, '--force']).status !== 0)
      fail('Installing the extension failed; see above.');
  });
  if (runEditor(command, [...profile, '--new-window', '--disable-workspace-trust', ...paths]).status !== 0)
    fail('VS Code did not start.');
}

/**
 * Resolves to the executable that FAULTLINE_VSCODE names, or else to the minimum supported VS Code, which it downloads
 * once.
 */
export async function ensureTestDesktop() {
  if (process.env.FAULTLINE_VSCODE) return process.env.FAULTLINE_VSCODE;
  const { downloadAndUnzipVSCode } = await import('@vscode/test-electron');
  const cachePath = join(cacheDir, 'vscode-desktop');
  // test-electron does not create the parents of its cache folder.
  mkdirSync(cachePath, { recursive: true });
  return downloadAndUnzipVSCode({ version: minVersion, cachePath });
}

/**
 * Runs an extension-host suite, whose output goes to this process's stdout. Rejects if the suite fails.
 * @param {string} executable
 * @param {{ home: string, settings: object, workspace: string, extension: string, tests: string }} options
 */
export async function runDesktopTests(executable, { home, settings, workspace, extension, tests }) {
  const { runTests } = await import('@vscode/test-electron');
  await runTests({
    vscodeExecutablePath: executable,
    extensionDevelopmentPath: extension,
    extensionTestsPath: tests,
    // A process that an extension started inherits this variable, which makes VS Code run as plain Node.
    extensionTestsEnv: { ELECTRON_RUN_AS_NODE: undefined },
    // test-electron uses a folder in ./.vscode-test for each profile option that is missing.
    launchArgs: [workspace, '--disable-extensions', ...prepareProfile(home, { settings })],
  });
}

function isOlder(version, than) {
  const [major, minor] = version.split('.').map(Number);
  const [thanMajor, thanMinor] = than.split('.').map(Number);
  return major < thanMajor || (major === thanMajor && minor < thanMinor);
}
