/** Starts workers from the files of the package, which are read on first use. */
import { workspace } from 'vscode';
import { memoizeLoad } from '../../base/structures/memoize';
import type { Thread } from '../../explore/threads';
import { ENGINE_FILES } from '../../user-code/engine';
import { linkWorker } from '../../player/html/link-worker';
import { packageUri } from './package-uri';
import type { EngineFiles } from './worker';
import { workerPlatform } from './worker-platform';

const cachedFiles = memoizeLoad(readFiles);

/** Returns a worker that queues its messages until it has started. */
export function startWorker(): Thread {
  const errorListeners: ((error: unknown) => void)[] = [];
  const started = cachedFiles()
    .then(([script, engine]) => {
      const thread = workerPlatform().createWorker(script);
      thread.on('error', fail);
      thread.postMessage(engine);
      return thread;
    })
    .catch(fail);
  const whenStarted = (action: (thread: Thread) => unknown): void =>
    void started.then((thread) => thread && action(thread)).catch(fail);
  return {
    postMessage: (message) => whenStarted((thread) => thread.postMessage(message)),
    on(event, listener) {
      if (event === 'error') errorListeners.push(listener);
      else whenStarted((thread) => thread.on(event, listener));
    },
    terminate: () => whenStarted((thread) => thread.terminate()),
  };

  function fail(error: unknown): undefined {
    for (const listener of errorListeners) listener(error);
  }
}

async function readFiles(): Promise<readonly [script: string, engine: EngineFiles]> {
  const readBytes = async (name: string): Promise<Uint8Array> => workspace.fs.readFile(packageUri(`dist/${name}`));
  const readText = async (name: string): Promise<string> => new TextDecoder().decode(await readBytes(name));
  const [worker, script, wasm] = await Promise.all([
    linkWorker(readText, 'code-worker.js'),
    readText(ENGINE_FILES.script),
    readBytes(ENGINE_FILES.wasm),
  ]);
  return [worker, { script, wasm }];
}
