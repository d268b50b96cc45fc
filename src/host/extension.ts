// Entry point for the Node extension host. Both hosts run the same code; only the bundle differs.
import { Uri } from 'vscode';
import type { ExtensionContext } from 'vscode';
import type { NodeSystem } from './assistants/terminal-command';
import { registerTerminalCommand } from './assistants/terminal-command';
import { registerCurrentTool } from './assistants/current-tool';
import type { FileSystem } from '../base/files/staged-file';
import type { Thread } from '../explore/threads';
import type { NodeFiles } from '../notes/user/node-disk';
import type { GitSystem } from '../workspace/git/git';
import type { ReceiverModule } from '../receiver/receiving';
import { activate as start } from './activate';
import { setGitCeilings } from './documents/repository';
import { registerLive } from './live/live';
import { openFirstScenario } from './first-scenario';
import type { OpenFile } from './recording/trace-file';
import { setLocalFileSystem } from './write-file';

/** Available only in the Node host. */
declare const process: Omit<NodeSystem, 'chmod'>;
declare const require: (path: string) => unknown;

export function activate(context: ExtensionContext): ReturnType<typeof start> {
  // The receiver is a separate bundle, because few users need it.
  const loadReceiver = (): ReceiverModule => require(`${context.extensionPath}/dist/receiver.js`) as ReceiverModule;
  const { open, chmod } = require('node:fs/promises') as Pick<NodeSystem, 'chmod'> & { readonly open: OpenFile };
  const home = (require('node:os') as { readonly homedir: () => string }).homedir();
  const gitSystem = (): GitSystem => {
    const { execFile } = require('node:child_process') as Pick<GitSystem, 'execFile'>;
    return { execFile, env: process.env, home, programFolder: context.extensionPath };
  };
  setGitCeilings(process.env['GIT_CEILING_DIRECTORIES'], process.platform);
  setLocalFileSystem(nodeFileSystem());
  return start(context, {
    registerExtras(host) {
      const { platform, execPath, env } = process;
      const command = registerTerminalCommand(context, { platform, execPath, env, chmod }, host.onError);
      const first = env['FAULTLINE_FIRST_SCENARIO'];
      if (first !== undefined) openFirstScenario(host, first).catch(host.onError);
      return [registerLive(host, context, loadReceiver), command, registerCurrentTool(host, command)];
    },
    openFile: open,
    localFiles: { files: require('node:fs/promises') as NodeFiles, platform: process.platform, gitSystem },
    homeFolder: Uri.file(home),
    workers: { createWorker, cores },
  });
}

function nodeFileSystem(): FileSystem {
  return {
    fs: require('node:fs') as FileSystem['fs'],
    path: require('node:path') as FileSystem['path'],
    tmpdir: (require('node:os') as Pick<FileSystem, 'tmpdir'>).tmpdir,
    randomUUID: () => crypto.randomUUID(),
    sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  };
}

/** Defines the globals of a web worker that the script uses. */
const WORKER_GLOBALS = `{
  const { parentPort } = require('node:worker_threads');
  globalThis.postMessage = (message) => parentPort.postMessage(message);
  globalThis.addEventListener = (type, listener) => parentPort.on(type, (data) => listener({ data }));
}`;

function createWorker(script: string): Thread {
  const { Worker } = require('node:worker_threads') as {
    readonly Worker: new (script: string, options: { readonly eval: true }) => Thread;
  };
  return new Worker(`'use strict';${WORKER_GLOBALS}${script}`, { eval: true });
}

function cores(): number {
  return (require('node:os') as { readonly availableParallelism: () => number }).availableParallelism();
}
