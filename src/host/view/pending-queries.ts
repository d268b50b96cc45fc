/** Handles queries about what is pending at a step of a run. Independent of VS Code. */
import type { Requests } from '../../rpc/messages';
import { createPendingIndex } from '../../trace/labels/pending';
import type { PendingIndex } from '../../trace/labels/pending';
import type { LiveRun } from './feed';
import { inSlices } from '../slices';

const EVENTS_PER_SLICE = 5_000;
/** Maximum number of messages and timers per response. */
const MAX_PENDING = 200;

// Built on demand, and released with the run.
const indexes = new WeakMap<LiveRun, PendingIndex>();

/** Returns what is pending at a step. The first query for a late step extends the index; later ones are fast. */
export async function pendingAtStep(
  run: LiveRun,
  { step }: Requests['underWay']['args'],
): Promise<Requests['underWay']['result']> {
  let cached = indexes.get(run);
  if (!cached) indexes.set(run, (cached = createPendingIndex(run.trace)));
  const index = cached;
  await inSlices(() => index.length > step || index.update(EVENTS_PER_SLICE), { isCancellationRequested: false });
  return index.at(step, MAX_PENDING);
}
