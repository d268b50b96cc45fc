/** The workers of the current extension host, for modules that are called without a `Host`. */
import type { Thread } from '../../explore/threads';

export interface WorkerPlatform {
  /** `script` uses the globals of a web worker: `addEventListener('message', …)` and `postMessage`. */
  createWorker(script: string): Thread;
  cores(): number;
}

let platform: WorkerPlatform | undefined;

export function setWorkerPlatform(value: WorkerPlatform): void {
  platform = value;
}

export function workerPlatform(): WorkerPlatform {
  if (platform === undefined) throw new Error('the extension is not activated');
  return platform;
}
