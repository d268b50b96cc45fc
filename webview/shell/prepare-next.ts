/**
 * Asks the host for the next lesson while the reader rests at an ending. Drawing that lesson takes several frames of the
 * page's thread, and the ending is the only stop from which no motion follows.
 */
import { END_KEY } from '../../src/trace/stops';
import { currentStop } from '../store/steps/stops';
import type { Services } from './services';
import { lessonOf } from '../../src/rpc/page';

const REST_MS = 400;

export function prepareNextAtRest({ scope, store, transport }: Services): void {
  if (lessonOf(scope.root.dataset) === undefined) return;
  let timer: ReturnType<typeof setTimeout> | undefined;
  for (const topic of ['step', 'view', 'motion'] as const) store.on(topic, restart);
  scope.onEnd(() => clearTimeout(timer));

  function restart(): void {
    clearTimeout(timer);
    if (store.run?.info.kind === 'scenario') timer = setTimeout(request, REST_MS);
  }

  function request(): void {
    const run = store.run!;
    if (run.info.preview !== undefined || currentStop(store, run).key !== END_KEY) return;
    if (scope.root.querySelector('[data-moving], :active') !== null) restart();
    else transport.send({ type: 'prepareNext' });
  }
}
