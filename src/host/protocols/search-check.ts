/** The background check of a scenario with `explore`: a search for faults that break it. Independent of VS Code. */
import type { PlainObject } from '../../base/plain';
import { boundsOf } from '../../explore/faults/choices';
import { findViolation, goalsOf } from '../../explore/goal';
import type { Goal } from '../../explore/goal';
import type { LimitEdit } from '../../explore/report/limit-warnings';
import { searchOtherRules } from '../../explore/report/other-rules';
import type { OtherRules } from '../../explore/report/other-rules';
import type { SearchFailure } from '../../explore/plan';
import { obsoleteFaultText, searchedFile } from '../../explore/counterexample/recorded-search';
import { search } from '../../explore/search';
import {
  failureSentence,
  faultListText,
  faultSentences,
  goalName,
  searchFailureText,
  shrinkingText,
} from '../../explore/report/summary';
import { searchVerdict } from '../../explore/report/verdict';
import { MODELS } from '../../models/registry';
import type { Refusal } from '../../scenario/edit/change';
import { openDraft } from '../../scenario/edit/draft';
import { applyToDraft } from '../../scenario/edit/edit-scenario';
import type { Edited } from '../../scenario/edit/edit-scenario';
import type { Files } from '../../scenario/parse/extend';
import { searchKeyPath } from '../../scenario/parse/found-by';
import { parseScenario } from '../../scenario/parse/parse';
import type { Scenario } from '../../scenario/scenario';
import { faultText } from '../../scenario/fault-text';
import { violationDetail } from '../../trace/labels/violation';
import type { Trace } from '../../trace/trace';
import { shrinkFailure, writeCounterexample } from '../code/search-jobs';
import { simulate } from '../code/simulate';
import { draftWithParams } from '../scenario/open/counterexample-replay';
import { hasLiveSearch } from '../scenario/open/live-search';
import type { Check, CheckResult } from '../scenario/open/live-verdict';
import type { Cancellation } from '../slices';
import { reportingDriver, timedDriver } from './timed-driver';
import type { SearchEnvironment } from './timed-driver';

interface CheckedScenario {
  readonly text: string;
  readonly scenario: Scenario;
  readonly files: Files;
}

/** Returns undefined unless the scenario has a search and expects no violation itself. */
export function searchCheck(file: CheckedScenario, environment: SearchEnvironment): Check | undefined {
  if (!hasLiveSearch(file.scenario)) return undefined;
  return async (control) => {
    const { cancellation, params = {}, onProgress } = control;
    const changed = withParameters(file, params);
    const replay = changed.scenario.foundBy && (await simulate(changed.scenario, cancellation))?.trace;
    const replayed = replay && replayFailure(changed.scenario, replay);
    if (replayed !== undefined) return replayed;
    const obsolete = replay && obsoleteFaultText(changed.scenario, replay);
    const notice = obsolete === undefined ? '' : `${obsolete} `;
    const source = searchedFile(changed);
    const { scenario } = source;
    const { goals } = goalsOf(scenario);
    // A warning names a line of the file.
    const located = { scenario, text: file.text };
    const bounds = boundsOf(scenario);
    const driver = reportingDriver(environment, control, bounds, (progress) =>
      searchVerdict(located, goals, bounds, { progress, ending: 'stopped' }),
    );
    const { found, ...result } = await search(scenario, goals, bounds, driver);
    if (found === undefined) {
      const { state, summary, details, edit } = searchVerdict(located, goals, bounds, result);
      return { state, text: notice + summary.join(' '), details: details.join('\n'), offer: edit?.label, edit };
    }
    if (found.goal !== undefined) onProgress(shrinkingText(found));
    const checkOthers: CheckResult['checkOthers'] = async (current) =>
      describeOthers(await searchOtherRules(located, goals, found, timedDriver(environment, current).driver), goals);
    const failed = await describeFailure(source, found, source === file, cancellation);
    return {
      ...failed,
      text: notice + failed.text,
      ...(goals.length > 1 && { checkOthers }),
    };
  };
}

/** The last sentence of the summary is about the rules that are not broken, if there are any. */
function describeOthers(
  { rules, summary, details }: OtherRules,
  goals: readonly Goal[],
): Pick<CheckResult, 'alerts' | 'holding' | 'details'> {
  const alerts = rules.every(({ verdict }) => verdict === 'failed') ? summary : summary.slice(0, -1);
  const passed = rules.filter(({ verdict }) => verdict === 'passed').map(({ id }) => id);
  const holding = goals.filter(({ id }) => passed.includes(id)).map(goalName);
  return { alerts: alerts.join(' '), holding, details: [...summary.slice(alerts.length), ...details].join('\n') };
}

function withParameters(file: CheckedScenario, params: PlainObject): CheckedScenario {
  if (Object.keys(params).length === 0) return file;
  const draft = draftWithParams(file.text, params, file.files);
  if (draft === undefined) throw new Error(`the parameters cannot be set: ${JSON.stringify(params)}`);
  return { ...file, text: draft.text, scenario: draft.scenario };
}

/** Returns undefined if the schedule of a saved test passes. */
function replayFailure(scenario: Scenario, trace: Trace): CheckResult | undefined {
  const broken = goalsOf(scenario).goals.find((goal) => findViolation(goal, trace) >= 0);
  if (broken === undefined) return undefined;
  const faults = scenario.world.faults.map((fault) => faultText(fault));
  const cause = `in the run of this test${faults.length === 0 ? '' : `, by ${faultListText(faults)}`}`;
  const damage = violationDetail(trace, findViolation(broken, trace));
  return { state: 'failed', text: failureSentence(broken, cause, damage) };
}

/** Converts the edit that a verdict offers to an edit of the scenario's text. */
export function editLimit(text: string, files: Files | undefined, limit: LimitEdit): Edited | Refusal {
  const opened = openDraft(text, MODELS, files);
  if (!opened.ok) return opened;
  const [path, { value }] = [searchKeyPath(opened.draft.doc.root, limit.path), limit];
  return applyToDraft(opened.draft, value === undefined ? { do: 'remove', path } : { do: 'set', path, value });
}

async function describeFailure(
  source: CheckedScenario,
  found: SearchFailure,
  isOwnRun: boolean,
  cancellation: Cancellation,
): Promise<CheckResult> {
  const shrunk = await shrinkFailure(source.scenario, found, cancellation);
  const faults = faultSentences(shrunk);
  const result: CheckResult = { state: 'failed', text: searchFailureText(found, shrunk) };
  const { goal } = found;
  if (goal === undefined || cancellation.isCancellationRequested) return result;
  const text = await writeCounterexample({ ...source, withoutFaults: false }, shrunk, goal, cancellation);
  const scenario = text === undefined ? undefined : parseScenario(text, MODELS, source.files).scenario;
  const run = scenario && (await simulate(scenario, cancellation));
  if (text === undefined || scenario === undefined || run === undefined) return result;
  const { trace, world } = run;
  const failure = { scenario, text, faults };
  const event = findViolation(goal, trace);
  // The scenario's own run stays in the view if it fails without further faults.
  if (faults.length === 0 && isOwnRun) return { ...result, ownRunTest: { text, event } };
  if (world.over!.error !== undefined) return { ...result, failure: { ...failure, event } };
  // The file can have a simpler network than the search, and so other values.
  const explained = searchFailureText(found, { ...shrunk, damage: violationDetail(trace, event) ?? '' });
  return { ...result, text: explained, failure: { ...failure, event, rule: goal.id } };
}
