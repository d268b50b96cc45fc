/** The actions of *Next*, *Skip* and *Back*. */
import type { Exit } from '../../../src/trace/reading';
import type { Transport } from '../../store/host/transport';
import { allowedNow, moveOneStop, resultOfKey } from '../../store/steps/stops';
import type { Store } from '../../store/store';
import { createBurstDetector } from '../../ui/lesson/burst';
import { finishMotion, requestMotion } from '../../ui/motion';
import type { FirstVisit } from './first-visit';
import type { NextScenario } from './next-scenario';

export interface StopMoves {
  /** Plays to the next stop. From the last one, it opens the next scenario, or returns from an experiment. */
  forward(): void;
  back(): void;
}

/** `onMove` renders the stop without the throttle for a burst of steps. */
export function createStopMoves(
  store: Store,
  transport: Transport,
  { visit, next }: { readonly visit: FirstVisit; readonly next: NextScenario },
  onMove: () => void,
): StopMoves {
  const continuesBurst = createBurstDetector();
  const exits: Record<Exit, () => void> = {
    summary: () => transport.send({ type: 'openNext' }),
    question: () => transport.send({ type: 'showExperiment' }),
    'next-lesson': () => next.title !== undefined && next.open(),
  };
  return {
    forward() {
      const { run } = store;
      if (run === undefined) return;
      const result = resultOfKey(store, run, continuesBurst() ? 'burst' : 'next');
      if (result.is === 'exit') return exits[result.to]();
      if (result.is === 'wait') return finishMotion();
      if (result.skipped !== undefined) visit.skip();
      const shownEvent = store.endOf(store.step);
      moveOneStop(store, run, 1);
      if (store.endOf(store.step) !== shownEvent) requestMotion();
      else finishMotion();
      // From the steps alone, the host cannot distinguish this move from a jump to the end.
      if (allowedNow(store, run).next === 'next-lesson') transport.send({ type: 'readToEnd' });
      onMove();
    },
    back() {
      const { run } = store;
      if (run === undefined) return;
      visit.goBack(() => moveOneStop(store, run, -1));
      onMove();
    },
  };
}
