/** A failure search as a test case. It fails if some schedule of faults violates the scenario's expectations. */
import { boundsOf } from '../explore/choices';
import { counterexampleText } from '../explore/counterexample';
import type { SourceScenario } from '../explore/counterexample';
import { goalsOf } from '../explore/goal';
import type { SearchFailure } from '../explore/plan';
import { search, shrink } from '../explore/search';
import type { SearchDriver } from '../explore/search';
import type { ShrinkResult } from '../explore/shrink';
import { faultSentences, searchFailureText, nothingFoundText } from '../explore/summary';
import type { TestCase } from './test-scenario';

export const EXPLORE_TIMEOUT_SECONDS = 10;
const text = 'no failure is found';

/** Returns the smallest counterexample, and its scenario file if one can be written. */
type Minimize = (
  source: SourceScenario,
  found: SearchFailure,
  driver: SearchDriver,
) => Promise<{ readonly shrunk: ShrinkResult; readonly file: string | undefined }>;

const minimizeHere: Minimize = async (source, found, driver) => {
  const shrunk = await shrink(source.scenario, found, driver);
  return { shrunk, file: found.goal && counterexampleText(source, shrunk, found.goal) };
};

export async function exploredCase(
  origin: Omit<SourceScenario, 'withoutFaults'>,
  driver: SearchDriver,
  minimize = minimizeHere,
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
      message: nothingFoundText(goals, progress, ending),
    };
  const { shrunk, file } = await minimize({ ...origin, withoutFaults }, found, driver);
  return {
    text,
    outcome: 'failed',
    message: [
      searchFailureText(found, shrunk),
      ...(file === undefined ? faultSentences(shrunk) : ['This scenario shows it:', file.trimEnd()]),
    ].join('\n'),
  };
}
