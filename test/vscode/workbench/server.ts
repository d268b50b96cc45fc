/** Global setup: starts the VS Code server that all workbench tests share, with the packaged extension installed. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { vsix } from '../../../scripts/package.mjs';
import { profileDir } from '../../../scripts/shell.mjs';
import { startServer } from '../../../scripts/vscode/server.mjs';
import { installDriver } from './driver';

declare module 'vitest' {
  interface ProvidedContext {
    readonly server: TestServer;
  }
}

export interface TestServer {
  readonly origin: string;
  readonly password: string;
  /** Absolute path of the folder that holds the server's settings and the workspaces. */
  readonly home: string;
}

/** Called by vitest. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const { stop, ...server } = await startTestServer();
  project.provide('server', server);
  return stop;
}

/** Needs faultline.vsix (`npm run package`). */
export async function startTestServer(
  file: string = vsix,
  name = 'workbench',
): Promise<TestServer & { stop(): Promise<void> }> {
  if (!existsSync(file)) throw new Error(`${file} is not there: run "npm run package" first.`);
  const home = profileDir('runs', `${name}-${process.pid}`);
  await installDriver(home);
  // The short grace time stops the extension hosts of closed windows.
  const { origin, password, stop } = await startServer({
    folder: join(home, 'empty'),
    home,
    vsix: file,
    graceSeconds: 10,
  });
  return {
    origin,
    password,
    home,
    async stop() {
      await stop();
      rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
    },
  };
}
