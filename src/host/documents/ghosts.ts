/** Computes a run's ghost in slices. Independent of VS Code. */
import { checkComparable, startCompareJob } from '../../trace/compare/compare';
import { startGhost } from '../../trace/compare/ghost';
import type { Ghost } from '../../trace/compare/ghost';
import type { Trace } from '../../trace/trace';
import { inSlices } from '../slices';
import type { Cancellation } from '../slices';

/** Events per slice. With long lists in the states, even this many take a few milliseconds. */
const EVENTS_PER_SLICE = 200;

/** Returns the differences between two finished runs, or undefined if cancelled or if they are too long to compare. */
export async function ghostBetween(
  before: Trace,
  after: Trace,
  cancellation: Cancellation,
): Promise<Ghost | undefined> {
  if (checkComparable(before, after) !== undefined) return undefined;
  const compareJob = startCompareJob(before, after);
  if (!(await inSlices(() => compareJob.advance(EVENTS_PER_SLICE), cancellation))) return undefined;
  const ghost = startGhost(compareJob.result!);
  return (await inSlices(() => ghost.advance(EVENTS_PER_SLICE), cancellation)) ? ghost.result : undefined;
}
