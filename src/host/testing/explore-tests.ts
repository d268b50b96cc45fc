/** The Test Explorer's “Find Failures” profile: a short failure search in each scenario. */
import { TestMessage } from 'vscode';
import type { CancellationToken, TestController, TestRunRequest } from 'vscode';
import { MODELS } from '../../models/registry';
import { EXPLORE_TIMEOUT_SECONDS, exploredCase } from '../../test-runner/explored-case';
import { shrinkFailure, writeCounterexample } from '../code/search-jobs';
import { requestedScenarios, appendTestOutput } from './run-tests';
import { searchDriver } from '../code/search-driver';
import type { TestTree } from './test-tree';

export async function exploreTests(
  controller: TestController,
  tree: TestTree,
  request: TestRunRequest,
  token: CancellationToken,
): Promise<void> {
  const scenarios = await requestedScenarios(tree, request);
  const run = controller.createTestRun(request);
  for (const item of scenarios) run.enqueued(item);
  try {
    for (const item of scenarios) {
      if (token.isCancellationRequested) break;
      run.started(item);
      const read = await tree.read(item);
      if (read === undefined) {
        run.errored(item, new TestMessage(String(item.error)));
        continue;
      }
      const endMs = performance.now() + EXPLORE_TIMEOUT_SECONDS * 1_000;
      const { outcome, message, search } = await exploredCase(
        { ...read, models: MODELS },
        searchDriver(() => token.isCancellationRequested || performance.now() > endMs),
        async (source, found) => {
          const shrunk = await shrinkFailure(source.scenario, found, token);
          return { shrunk, file: found.goal && (await writeCounterexample(source, shrunk, found.goal, token)) };
        },
      );
      if (outcome === 'failed') run.failed(item, new TestMessage(message));
      // The Test Explorer has no state for a warning.
      else if (search === 'warning') run.skipped(item);
      else run[outcome](item);
      appendTestOutput(run, `${item.label}: ${message}`, item);
    }
  } finally {
    run.end();
  }
}
