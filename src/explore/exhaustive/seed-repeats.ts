/** Repeats passing schedules with other seeds. These runs share no prefix, so they follow all other single faults. */
import type { SearchFault } from '../faults/search-fault';
import { trialFailed } from '../runs/try-run';
import type { TrialResult, Trials } from '../runs/try-run';
import type { Variation } from '../runs/variation';

export interface SeedRepeat {
  readonly faults: readonly SearchFault[];
  readonly seeds: readonly number[];
}

/** Yields after each schedule. */
export function* repeatWithSeeds(
  repeats: readonly SeedRepeat[],
  variation: Variation,
  trials: Trials,
): Generator<void, TrialResult | undefined, void> {
  for (const { faults, seeds } of repeats)
    for (const seed of seeds) {
      const trial = trials.run(faults, { ...variation, seed });
      yield;
      if (trialFailed(trial)) return trial;
    }
  return undefined;
}
