/**
 * Searches for the first seed that violates an invariant or fails an expectation. It runs in slices, so that the caller
 * can report progress and cancel.
 */
import type { CodeProblem } from '../../kernel/api/user-code';
import { KIND } from '../../kernel/event';
import { labelOf } from '../../trace/trace';
import { startJudging } from './expect';
import type { JudgeJob } from './expect';
import { MAX_SEED } from '../schema/limits';
import { withSeed } from './many-runs';
import { advance, startRun } from './run';
import type { ScenarioRun } from './run';
import type { Scenario } from '../scenario';

export type SeedTarget =
  /** The id of an invariant. */
  | { readonly violated: string }
  /** The zero-based index of an expectation in the scenario. */
  | { readonly unmet: number };

export interface SeedSearch {
  /** Number of seeds completed, and the maximum number that will be tried. */
  readonly tried: number;
  readonly limit: number;
  readonly found: number | undefined;
  /** Set if user code has exceeded a limit with the next seed. That ends the search, because each such run is slow. */
  readonly error: CodeProblem | undefined;
  /** Runs up to `maxSteps` steps. Returns true once a seed is found or all seeds have been tried. */
  advance(maxSteps: number): boolean;
}

/** Tries up to `limit` seeds starting at `from`, and stops at the highest valid seed. */
export function startSeedSearch(scenario: Scenario, target: SeedTarget, from: number, limit: number): SeedSearch {
  const last = Math.min(MAX_SEED, from + limit - 1);
  let seed = from;
  let run: ScenarioRun | undefined;
  let scanned = 0;
  let judgeJob: JudgeJob | undefined;
  let found: number | undefined;
  let error: CodeProblem | undefined;

  return {
    get tried() {
      return seed - from;
    },
    limit: last - from + 1,
    get found() {
      return found;
    },
    get error() {
      return error;
    },
    advance(maxSteps) {
      if (found !== undefined || error !== undefined || seed > last) return true;
      run ??= startRun(withSeed(scenario, seed));
      const isFinished = judgeJob !== undefined || advance(run, maxSteps);
      if (run.world.over?.error?.exhausted === true) {
        error = run.world.over.error;
        return true;
      }
      const isMatch =
        'violated' in target
          ? isViolated(run, target.violated)
            ? true
            : isFinished
              ? false
              : undefined
          : isFinished
            ? isUnmet(run, target.unmet, maxSteps)
            : undefined;
      if (isMatch === undefined) return false;
      if (isMatch) found = seed;
      else seed++;
      run = undefined;
      judgeJob = undefined;
      scanned = 0;
      return found !== undefined || seed > last;
    },
  };

  /** Scans only new events, so that a violation is found before the run ends. */
  function isViolated({ trace }: ScenarioRun, id: string): boolean {
    for (; scanned < trace.length; scanned++)
      if (trace.kind[scanned] === KIND.violation && labelOf(trace, scanned) === id) return true;
    return false;
  }

  function isUnmet({ trace }: ScenarioRun, index: number, maxSteps: number): boolean | undefined {
    judgeJob ??= startJudging(scenario.expect[index]!, trace);
    return judgeJob.advance(maxSteps) ? !judgeJob.verdict!.ok : undefined;
  }
}
