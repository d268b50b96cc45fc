// `npm start`: runs Faultline in a real VS Code, even from a fresh clone. Repackages the extension if needed, installs
// it into a separate profile, and opens the first scenario in a folder with copies of the bundled scenarios.
//   npm start -- --host server|desktop      default: desktop `code` if available, otherwise the server
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { packageVsix, vsix, vsixIsCurrent } from './package.mjs';
import { cacheDir, fail, findEditor, onWindows, profileDir, root, say } from './shell.mjs';
import { hasDisplay, hasServer } from './platform.mjs';
import { startServer } from './vscode/server.mjs';
import { zipEntries } from './zip.mjs';

const workspace = join(cacheDir, 'start-workspace');
/** The scenario that opens on startup. */
const firstScenario = join(workspace, 'ch8', 'reply-lost.scenario.yaml');
/** Minimum supported VS Code version, from package.json. */
const minVersion = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).engines.vscode.replace('^', '');

ensureDependencies();
if (!vsixIsCurrent()) {
  say('Building …');
  if (!(await packageVsix())) fail('The build failed; see above.');
}
fillWorkspace();

// The extension opens this scenario's diagram on activation; see src/host/extension.ts.
process.env.FAULTLINE_FIRST_SCENARIO = firstScenario;
const requestedHost = process.argv.includes('--host') ? process.argv[process.argv.indexOf('--host') + 1] : undefined;
const code = requestedHost === 'server' ? undefined : desktopCode();
if (code) openDesktop(code);
else if (requestedHost === 'desktop') fail(`No VS Code ${minVersion} or newer was found.`);
else if (!hasServer(process)) fail(`Install VS Code ${minVersion} or newer.`);
else await openServer();

/** Copies the bundled scenarios and recordings into the workspace, but never overwrites a file the user modified. */
function fillWorkspace() {
  const listFile = join(cacheDir, 'start-workspace.json');
  const copied = existsSync(listFile) ? JSON.parse(readFileSync(listFile, 'utf8')) : {};
  for (const entry of zipEntries(vsix)) {
    const name = /^extension\/media\/(?:scenarios|traces)\/(.+)$/.exec(entry.name)?.[1];
    if (!name) continue;
    const target = join(workspace, name);
    if (existsSync(target) && digest(readFileSync(target)) !== copied[name]) continue;
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, entry.read());
    copied[name] = digest(readFileSync(target));
  }
  mkdirSync(workspace, { recursive: true });
  writeFileSync(listFile, JSON.stringify(copied));
}

/** Returns the `code` command of a supported desktop VS Code, or undefined if there is none or no display. */
function desktopCode() {
  // In a remote window's terminal, `code` forwards to that window and ignores the profile options.
  if (!hasDisplay(process) || process.env.VSCODE_IPC_HOOK_CLI) return undefined;
  const command = findEditor();
  const version = command && runCode(command, ['--version'], 'pipe').stdout?.split('\n')[0]?.trim();
  if (!version || !/^\d+\.\d+/.test(version)) return undefined;
  if (isOlder(version, minVersion)) {
    say(`The installed VS Code is ${version}; ${minVersion} or newer is needed. Using the server instead.`);
    return undefined;
  }
  return command;
}

function openDesktop(command) {
  const home = profileDir('start-desktop');
  const profile = ['--user-data-dir', join(home, 'user-data'), '--extensions-dir', join(home, 'extensions')];
  if (process.getuid?.() === 0) profile.push('--no-sandbox');
  installOnce(home, () => {
    const { status } = runCode(command, [...profile, '--install-extension', vsix, '--force'], 'inherit');
    if (status !== 0) fail('Installing the extension failed; see above.');
  });
  say(`Opening ${workspace} in VS Code …`);
  if (
    runCode(command, [...profile, '--new-window', '--disable-workspace-trust', workspace, firstScenario], 'inherit')
      .status !== 0
  )
    fail('VS Code did not start.');
}

async function openServer() {
  const home = profileDir('start-server');
  let install;
  installOnce(home, () => {
    install = vsix;
  });
  const server = await startServer({ folder: workspace, home, vsix: install });
  const payload = encodeURIComponent(
    JSON.stringify([['openFile', `vscode-remote://${server.authority}${firstScenario}`]]),
  );
  let stopping = false;
  const shutdown = async (status) => {
    if (stopping) return;
    stopping = true;
    await server.stop();
    process.exit(status);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void shutdown(0));
  void server.ended.then(() => {
    if (!stopping) fail(`The VS Code server exited; see ${server.logFile}`);
  });
  say(
    `\nFaultline is at\n\n  ${server.url}${server.url.includes('?') ? '&' : '?'}payload=${payload}\n\nPress Ctrl+C to stop it.`,
  );
}

/** Calls `install` unless an identical VSIX is already installed in `home`. */
function installOnce(home, install) {
  const marker = join(home, 'installed');
  const hash = digest(readFileSync(vsix));
  if (existsSync(marker) && readFileSync(marker, 'utf8') === hash) return;
  install();
  mkdirSync(home, { recursive: true });
  writeFileSync(marker, hash);
}

function runCode(command, args, output) {
  const stdio = ['ignore', output, 'inherit'];
  // On Windows, `code` is a batch file, so it needs a shell and quoted arguments.
  if (!onWindows) return spawnSync(command, args, { stdio, encoding: 'utf8' });
  return spawnSync([command, ...args].map((part) => `"${part}"`).join(' '), { stdio, encoding: 'utf8', shell: true });
}

function isOlder(version, than) {
  const [major, minor] = version.split('.').map(Number);
  const [thanMajor, thanMinor] = than.split('.').map(Number);
  return major < thanMajor || (major === thanMajor && minor < thanMinor);
}

function digest(bytes) {
  return createHash('sha256').update(bytes).digest('hex');
}
