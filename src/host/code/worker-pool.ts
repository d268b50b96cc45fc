/** Lends each job a worker of its own, so that terminating it affects no other job. Independent of VS Code. */
import type { Thread } from '../../explore/threads';
import type { JobRequest, LoadRequest } from '../../jobs/serve';
import type { Cancellation } from '../slices';

/** Resolves to the response, or to undefined if the worker was terminated after a cancellation. */
type Send = <Response>(request: LoadRequest | JobRequest) => Promise<Response | undefined>;

export interface WorkerPool {
  use<T>(cancellation: Cancellation, work: (send: Send) => Promise<T>): Promise<T>;
}

/** An idle worker keeps its sandboxes and their caches. Two cover a run and the check that it replaces. */
const MAX_IDLE_WORKERS = 2;
/** The time in which a cancelled job must end its slice, which normally takes much less. */
const GRACE_MS = 200;

export function createWorkerPool(startWorker: () => Thread): WorkerPool {
  const idle: PooledWorker[] = [];
  return {
    async use(cancellation, work) {
      const worker = idle.pop() ?? new PooledWorker(startWorker());
      try {
        return await work((request) => worker.send(request, cancellation));
      } finally {
        if (!worker.isTerminated) idle.push(worker);
        if (idle.length > MAX_IDLE_WORKERS) idle.shift()!.terminate();
      }
    },
  };
}

class PooledWorker {
  isTerminated = false;
  private readonly thread: Thread;
  private pending: { resolve(response: unknown): void; reject(error: Error): void } | undefined;

  constructor(thread: Thread) {
    this.thread = thread;
    thread.on('message', (response) => this.pending?.resolve(response));
    thread.on('error', (error) => {
      this.terminate();
      this.pending?.reject(error as Error);
    });
  }

  async send<Response>(request: unknown, cancellation: Cancellation): Promise<Response | undefined> {
    const watchdog = setInterval(() => {
      if (!cancellation.isCancellationRequested) return;
      this.terminate();
      this.pending?.resolve(undefined);
    }, GRACE_MS);
    try {
      return (await new Promise((resolve, reject) => {
        this.pending = { resolve, reject };
        this.thread.postMessage(request);
      })) as Response | undefined;
    } finally {
      clearInterval(watchdog);
      this.pending = undefined;
    }
  }

  terminate(): void {
    this.isTerminated = true;
    this.thread.terminate();
  }
}
