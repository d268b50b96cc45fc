/** Returns the driver that runs a failure search in the extension host. */
import type { SearchDriver } from '../../explore/search';
import { threadsFor } from '../../explore/thread-start';
import { searchMegabytes } from '../settings';
import { yieldToEventLoop } from '../slices';
import { startWorker } from './start-worker';
import { workerPlatform } from './worker-platform';

export function searchDriver(
  isStopped: SearchDriver['isStopped'],
  report: SearchDriver['onProgress'] = () => {},
): SearchDriver {
  return {
    nowMs: () => performance.now(),
    sleep: (ms) => (ms === 0 ? yieldToEventLoop() : new Promise((resolve) => setTimeout(resolve, ms))),
    isStopped,
    onProgress: report,
    startThreads: () => Array.from({ length: threadsFor(workerPlatform().cores()) }, () => startWorker()),
    isolatesUserCode: true,
    megabytes: searchMegabytes(),
  };
}

/** A search that starts without a request from the user takes only one core. */
export function backgroundDriver(isStopped: SearchDriver['isStopped']): SearchDriver {
  return { ...searchDriver(isStopped), startThreads: () => [startWorker()] };
}
