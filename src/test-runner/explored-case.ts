/** A failure search as a test case. It fails if some schedule of faults violates the scenario's expectations. */
import { boundsOf } from '../explore/choices';
import { counterexampleText } from '../explore/counterexample';
import type { SourceScenario } from '../explore/counterexample';
import { goalsOf } from '../explore/goal';
import { search, shrink } from '../explore/search';
import type { SearchDriver } from '../explore/search';
import { faultSentences, searchFailureText, nothingFoundText } from '../explore/summary';
import type { TestCase } from './test-scenario';

export const EXPLORE_TIMEOUT_SECONDS = 10;
const text = 'no failure is found';

export async function exploredCase(
  origin: Omit<SourceScenario, 'withoutFaults'>,
  driver: SearchDriver,
): Promise<TestCase & { readonly message: string }> {
  const { scenario } = origin;
  const { goals, withoutFaults } = goalsOf(scenario);
  if (withoutFaults) return { text, outcome: 'skipped', message: 'The scenario already shows a failure.' };
  if (goals.length === 0)
    return { text, outcome: 'skipped', message: 'The scenario has no expectation that can fail.' };
  const { ending, found, progress } = await search(scenario, goals, boundsOf(scenario), driver);
  if (found === undefined)
    return {
      text,
      outcome: ending === 'complete' ? 'passed' : 'skipped',
      ...(ending === 'stopped' && { isUnfinished: true }),
      message: nothingFoundText(
        goals.map(({ id }) => id),
        progress,
        ending,
      ),
    };
  const shrunk = await shrink(scenario, found, driver);
  const file = found.goal && counterexampleText({ ...origin, withoutFaults }, shrunk, found.goal);
  return {
    text,
    outcome: 'failed',
    message: [
      searchFailureText(found, shrunk),
      ...(file === undefined ? faultSentences(shrunk) : ['This scenario shows it:', file.trimEnd()]),
    ].join('\n'),
  };
}
