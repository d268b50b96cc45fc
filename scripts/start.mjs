// `npm start`: runs Faultline in a real VS Code, even from a fresh clone. Repackages the extension if needed, installs
// it into a separate profile, and opens the first scenario in a folder with copies of the bundled scenarios.
//   npm start -- --host server|desktop      default: desktop `code` if available, otherwise the server
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ensureDependencies } from './ensure-dependencies.mjs';
import { packageVsix, vsix, vsixIsCurrent } from './package.mjs';
import { cacheDir, fail, profileDir, say } from './shell.mjs';
import { hasServer } from './platform.mjs';
import { findDesktop, openDesktop } from './vscode/desktop.mjs';
import { startServer } from './vscode/server.mjs';
import { zipEntries } from './zip.mjs';

const workspace = join(cacheDir, 'start-workspace');
/** The scenario that opens on startup. */
const firstScenario = join(workspace, 'ch8', 'reply-lost.scenario.yaml');

ensureDependencies();
if (!vsixIsCurrent()) {
  say('Building …');
  if (!(await packageVsix())) fail('The build failed; see above.');
}
fillWorkspace();

// The extension opens this scenario's diagram on activation; see src/host/extension.ts.
process.env.FAULTLINE_FIRST_SCENARIO = firstScenario;
const requestedHost = process.argv.includes('--host') ? process.argv[process.argv.indexOf('--host') + 1] : undefined;
const desktop = requestedHost === 'server' ? {} : findDesktop();
if (desktop.command) {
  say(`Opening ${workspace} in VS Code …`);
  openDesktop(desktop.command, { home: profileDir('start-desktop'), vsix, paths: [workspace, firstScenario] });
} else {
  if (desktop.reason && (requestedHost === 'desktop' || !hasServer(process))) fail(desktop.reason);
  if (desktop.reason) say(`${desktop.reason} Using the VS Code server instead.`);
  await openServer();
}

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

async function openServer() {
  const server = await startServer({ folder: workspace, home: profileDir('start-server'), vsix });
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

function digest(bytes) {
  return createHash('sha256').update(bytes).digest('hex');
}
