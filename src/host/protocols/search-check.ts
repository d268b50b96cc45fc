/** The background check of a scenario with `explore`: a search for faults that break it. Independent of VS Code. */
import { countText } from '../../base/count';
import { boundsOf } from '../../explore/choices';
import { findViolation, goalsOf, isErrorGoal } from '../../explore/goal';
import type { Progress, SearchFailure } from '../../explore/plan';
import { search } from '../../explore/search';
import type { SearchDriver } from '../../explore/search';
import { faultSentences, nothingFoundText, searchFailureText, shrinkingText } from '../../explore/summary';
import { MODELS } from '../../models/registry';
import type { Files } from '../../scenario/parse/extend';
import { parseScenario } from '../../scenario/parse/parse';
import type { Scenario } from '../../scenario/scenario';
import { KIND } from '../../trace/trace';
import type { EventDetails } from '../../trace/trace';
import { shrinkFailure, writeCounterexample } from '../code/search-jobs';
import { simulate } from '../code/simulate';
import type { Check, CheckResult } from '../scenario/open/live-verdict';
import type { Cancellation } from '../slices';

interface CheckedScenario {
  readonly text: string;
  readonly scenario: Scenario;
  readonly files: Files;
}

/** The search starts without a request from the user, so it must not keep the processor busy for long. */
const TIME_LIMIT_MS = 20_000;

/** Returns undefined unless the scenario has `explore` and expects no violation itself. */
export function searchCheck(
  source: CheckedScenario,
  createDriver: (isStopped: () => boolean, onProgress: (progress: Progress) => void) => SearchDriver,
): Check | undefined {
  const { scenario } = source;
  if (scenario.explore === undefined) return undefined;
  const { goals, withoutFaults } = goalsOf(scenario);
  if (withoutFaults) return undefined;
  return async ({ cancellation, hasTimeLimit, onProgress }) => {
    const deadlineMs = hasTimeLimit ? performance.now() + TIME_LIMIT_MS : Infinity;
    const driver = createDriver(
      () => cancellation.isCancellationRequested || performance.now() > deadlineMs,
      ({ schedules }) => onProgress(`No failure so far (${countText(schedules, 'schedule')})`),
    );
    const { found, progress, ending } = await search(scenario, goals, boundsOf(scenario, {}), driver);
    if (found?.goal !== undefined) onProgress(shrinkingText(found));
    if (found !== undefined) return describeFailure(source, found, cancellation);
    const completed = goals.every(isErrorGoal) ? 'no-rule' : 'passed';
    return { state: ending === 'complete' ? completed : 'stopped', text: nothingFoundText(goals, progress, ending) };
  };
}

async function describeFailure(
  source: CheckedScenario,
  found: SearchFailure,
  cancellation: Cancellation,
): Promise<CheckResult> {
  const shrunk = await shrinkFailure(source.scenario, found, cancellation);
  const faults = faultSentences(shrunk);
  const result: CheckResult = { state: 'failed', text: searchFailureText(found, shrunk) };
  const { goal } = found;
  // Without further faults, the scenario's own run is the failing one.
  if (goal === undefined || faults.length === 0 || cancellation.isCancellationRequested) return result;
  const text = await writeCounterexample({ ...source, withoutFaults: false }, shrunk, goal, cancellation);
  const scenario = text === undefined ? undefined : parseScenario(text, MODELS, source.files).scenario;
  const run = scenario && (await simulate(scenario, cancellation));
  if (text === undefined || scenario === undefined || run === undefined) return result;
  const { trace, world } = run;
  const failure = { scenario, text, faults };
  const event = findViolation(goal, trace);
  if (world.over!.error !== undefined) return { ...result, failure: { ...failure, event } };
  const { detail } = trace.kind[event] === KIND.violation ? (trace.detail(event) as EventDetails['violation']) : {};
  const explained = detail ? result.text.replace(/\.( No .*)?$/, (rest) => `: ${detail}${rest}`) : result.text;
  return { ...result, text: explained, failure: { ...failure, event, rule: goal.id } };
}
