// Entry point for the web extension host. Both hosts run the same code; only the bundle differs.
import type { ExtensionContext } from 'vscode';
import type { Thread } from '../explore/threads';
import { registerCurrentTool } from './assistants/current-tool';
import { activate as start } from './activate';

export const activate = (context: ExtensionContext): ReturnType<typeof start> =>
  start(context, {
    registerExtras: (host) => [registerCurrentTool(host)],
    workers: { createWorker, cores: () => globalThis.navigator.hardwareConcurrency },
  });

/** All workers have the same script. */
let scriptUrl: string | undefined;

function createWorker(script: string): Thread {
  const worker = new Worker((scriptUrl ??= URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))));
  return {
    postMessage: (message) => worker.postMessage(message),
    on(event, listener) {
      worker.addEventListener(event, (received) => {
        // An error that is not marked as handled would also be reported as one of the extension host.
        received.preventDefault();
        listener(received instanceof MessageEvent ? received.data : new Error(received.message));
      });
    },
    terminate: () => worker.terminate(),
  };
}
