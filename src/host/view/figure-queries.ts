/** Handles a view's queries about the figures of its run. Independent of VS Code. */
import type { Requests } from '../../rpc/messages';
import { figuresOf } from '../../trace/figures/figure-index';
import { statesOf } from '../../trace/state/state-index';
import { inSlices } from '../slices';
import type { LiveRun } from './feed';

const EVENTS_PER_SLICE = 1_000;

/** Returns the large forms at each step. The steps are in ascending order. The first query for a late step extends the index; later ones are fast. */
export async function figuresAt(
  { trace }: LiveRun,
  { steps, viewer }: Requests['figures']['args'],
): Promise<Requests['figures']['result']> {
  const [figures, states] = [figuresOf(trace), statesOf(trace)];
  const step = steps.at(-1) ?? 0;
  await inSlices(
    () => (states.length > step || states.update(EVENTS_PER_SLICE)) && figures.update(step + 1, EVENTS_PER_SLICE),
    { isCancellationRequested: false },
  );
  return steps.map((each) => figures.shownAt(each, viewer).map((data) => data ?? null));
}
