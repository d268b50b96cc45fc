/** Whether a run stopped at one of its scenario's limits. Every output of such a run says so. */
import type { Trace } from './trace';

/** The hole of such a run, for a caller that has only its trace. */
export const STOPPED_AT_LIMIT = 'The run stopped at one of the scenario’s limits.';

export function reachesLimit({ lesson }: Trace): boolean {
  return lesson?.hasChecked?.([]) === false;
}

/** Returns the holes that are known of a run or a recording, or else its limit. */
export function holesOrLimit(trace: Trace, holes: readonly string[] = []): readonly string[] {
  return holes.length === 0 && reachesLimit(trace) ? [STOPPED_AT_LIMIT] : holes;
}
