/** Returns the driver that runs a failure search in the extension host. */
import type { SearchDriver } from '../../explore/search';
import type { Host } from '../host';
import { searchMegabytes } from '../settings';
import { yieldToEventLoop } from '../slices';

export function searchDriver(
  host: Host,
  isStopped: SearchDriver['isStopped'],
  report: SearchDriver['onProgress'] = () => {},
): SearchDriver {
  return {
    nowMs: () => performance.now(),
    sleep: (ms) => (ms === 0 ? yieldToEventLoop() : new Promise((resolve) => setTimeout(resolve, ms))),
    isStopped,
    onProgress: report,
    startThreads: host.startSearchThreads,
    megabytes: searchMegabytes(),
  };
}
