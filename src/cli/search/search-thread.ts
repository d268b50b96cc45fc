/** The worker thread of a search. */
import { parentPort } from 'node:worker_threads';
import { serveSearch } from '../../explore/threads';
import { MODELS } from '../../models/registry';
import { loadProtocol } from '../inputs/protocols';

export function startSearchThread(): void {
  parentPort!.on(
    'message',
    serveSearch((result) => parentPort!.postMessage(result), MODELS, loadProtocol),
  );
}
