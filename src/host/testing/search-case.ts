/** Runs the search of a test in the extension host. */
import { isSavedTest } from '../../explore/counterexample/recorded-search';
import { MODELS } from '../../models/registry';
import { exploredCase, searchSecondsOf } from '../../test-runner/explored-case';
import { searchDriver } from '../code/search-driver';
import { shrinkFailure, writeCounterexample } from '../code/search-jobs';
import { simulate } from '../code/simulate';
import type { Cancellation } from '../slices';
import type { ParsedTest } from './test-tree';

export async function searchCase(test: ParsedTest, token: Cancellation): ReturnType<typeof exploredCase> {
  const run = isSavedTest(test.scenario) ? await simulate(test.scenario, token) : undefined;
  const endMs = performance.now() + searchSecondsOf(test.scenario) * 1_000;
  const result = await exploredCase(
    { ...test, models: MODELS, replay: run?.trace },
    searchDriver(() => token.isCancellationRequested || performance.now() > endMs),
    async (source, found) => {
      const shrunk = await shrinkFailure(source.scenario, found, token);
      return { shrunk, file: found.goal && (await writeCounterexample(source, shrunk, found.goal, token)) };
    },
  );
  // The Test Explorer has no state for a warning.
  return result.search === 'warning' ? { ...result, outcome: 'skipped' } : result;
}
