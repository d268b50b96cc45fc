/**
 * “Find a Failure…”: searches for faults that break a scenario's invariants or expectations, and opens the
 * counterexample as a new scenario.
 */
import { ProgressLocation, window } from 'vscode';
import type { Uri } from 'vscode';
import { boundsOf } from '../../explore/faults/choices';
import type { SearchFailure, Progress } from '../../explore/plan';
import { findViolation, removeFaults, goalsOf, goalForInvariant } from '../../explore/goal';
import type { Goal, Goals } from '../../explore/goal';
import { searchedFile } from '../../explore/counterexample/recorded-search';
import { search } from '../../explore/search';
import type { SearchDriver } from '../../explore/search';
import type { ShrinkResult } from '../../explore/counterexample/shrink';
import { faultSentences, searchFailureText, searchProgressText, shrinkingText } from '../../explore/report/summary';
import { searchVerdict, verdictLines } from '../../explore/report/verdict';
import type { SearchVerdict } from '../../explore/report/verdict';
import { MODELS } from '../../models/registry';
import { runName } from '../../notes/user/run-name';
import type { Files } from '../../scenario/parse/extend';
import { parseScenario } from '../../scenario/parse/parse';
import type { Scenario } from '../../scenario/scenario';
import { canExtend, createScenario } from '../documents/create-scenario';
import { nameOf } from '../files';
import type { Host } from '../host';
import { loadScenarioFiles } from '../code/protocol-files';
import { reportCannotRun } from '../code/cannot-run';
import { shownWhatIf } from '../code/shown-what-if';
import { currentText, loadExtendedFiles } from '../documents/extended-files';
import { searchDriver } from '../code/search-driver';
import { shrinkFailure, writeCounterexample } from '../code/search-jobs';
import { simulate } from '../code/simulate';
import { PAUSED_TEXT, createSearchTimer } from '../code/search-timer';
import { NEVER } from '../slices';
import type { Cancellation } from '../slices';

interface SearchInput {
  readonly uri: Uri;
  readonly text: string;
  /** The text to which the line of a warning refers. It differs for a saved test. */
  readonly fileText: string;
  /** Set if `text` is not that of the file, so that the result cannot extend the file. */
  readonly isWhatIf: boolean;
  readonly files: Files | undefined;
  /** The scenario as written, and the one that the search starts from. */
  readonly original: Scenario;
  readonly scenario: Scenario;
  readonly goals: readonly Goal[];
  readonly withoutFaults: boolean;
}

/** Resolves to the URI of the counterexample, or to undefined if none was found. */
export async function findFailure(host: Host, uri: Uri): Promise<Uri | undefined> {
  const whatIf = await shownWhatIf(host.views, uri);
  const text = whatIf?.text ?? (await currentText(uri));
  if (text === undefined) return undefined;
  const files = (await loadScenarioFiles(uri, text))?.files;
  const { scenario: original, problems } = parseScenario(text, MODELS, files);
  if (original === undefined) {
    await reportCannotRun(
      uri,
      problems.find(({ severity }) => severity === 'error')!,
    );
    return undefined;
  }
  const searched = searchedFile({ text, files, scenario: original });
  const chosen = await chooseGoals(searched.scenario);
  if (chosen === undefined) return undefined;
  const scenario = chosen.withoutFaults ? removeFaults(original) : searched.scenario;
  const isWhatIf = whatIf !== undefined;
  return runSearch(host, {
    ...searched,
    ...chosen,
    uri,
    fileText: text,
    isWhatIf,
    original: searched.scenario,
    scenario,
  });
}

/** Prompts for the goals, unless there is exactly one. */
async function chooseGoals(scenario: Scenario): Promise<Goals | undefined> {
  const found = goalsOf(scenario);
  if (found.goals.length === 1) return found;
  const { invariants, title } = scenario.world.model;
  const summaryOf = (id: string): string => invariants.find((each) => each.id === id)?.summary ?? '';
  if (found.goals.length > 1) {
    const all = { label: 'Any of these', detail: '', goals: found.goals };
    const picked = await window.showQuickPick(
      [...found.goals.map((goal) => ({ label: goal.id, detail: summaryOf(goal.id), goals: [goal] })), all],
      { title: 'Find a Failure', placeHolder: 'Select the invariant to violate' },
    );
    return picked && { ...found, goals: picked.goals };
  }
  if (invariants.length === 0) {
    await window.showInformationMessage(
      `This scenario has no expectation that can fail, and ${title} has no invariants.`,
    );
    return undefined;
  }
  const picked = await window.showQuickPick(
    invariants.map(({ id, summary }) => ({ label: id, detail: summary })),
    {
      title: 'Find a Failure',
      placeHolder: `The scenario has no expectation that can fail. Select an invariant of ${title}`,
    },
  );
  const goal = picked && goalForInvariant(scenario, picked.label);
  return goal && { goals: [goal], withoutFaults: false };
}

async function runSearch(host: Host, input: SearchInput, faults?: number): Promise<Uri | undefined> {
  const { scenario, goals } = input;
  const bounds = boundsOf(scenario, faults === undefined ? {} : { faults });
  const outcome = await window.withProgress(
    { location: ProgressLocation.Notification, title: 'Looking for a failure', cancellable: true },
    async (progress, token) => {
      const driver = promptingDriver(token, (message) => progress.report({ message }));
      const result = await search(scenario, goals, bounds, driver);
      if (result.found?.goal === undefined) return { ...result, small: undefined };
      progress.report({ message: shrinkingText(result.found) });
      return { ...result, small: await shrinkFailure(scenario, result.found, token) };
    },
  );
  if (outcome.found !== undefined) return openFound(host, input, outcome.found, outcome.small);
  const verdict = searchVerdict({ scenario, text: input.fileText }, goals, bounds, outcome);
  if (verdict.state === 'stopped') return void window.showWarningMessage(verdictLines(verdict).join(' '));
  return offerMore(host, input, outcome.progress, verdict);
}

/** Returns a driver that pauses at the time limit, and asks whether to continue. */
function promptingDriver(cancellation: Cancellation, report: (message: string) => void): SearchDriver {
  const timer = createSearchTimer(() => performance.now());
  let state: 'running' | 'prompting' | 'declined' = 'running';
  const prompt = async (): Promise<void> => {
    state = 'prompting';
    const answer = await window.showWarningMessage(`${PAUSED_TEXT} A failure is still possible.`, 'Continue', 'Stop');
    state = answer === 'Continue' ? 'running' : 'declined';
    if (state === 'running') timer.extend();
  };
  const onProgress = (progress: Progress): void => {
    report(timer.isAtLimit() ? PAUSED_TEXT : searchProgressText(progress));
    if (timer.isAtLimit() && state === 'running') void prompt();
  };
  const isStopped = (): boolean => cancellation.isCancellationRequested || state === 'declined';
  return { ...searchDriver(isStopped, onProgress), isPaused: timer.isPaused };
}

async function offerMore(
  host: Host,
  input: SearchInput,
  progress: Progress,
  verdict: SearchVerdict,
): Promise<Uri | undefined> {
  const more = 'Look Further';
  const message = verdictLines(verdict).join(' ');
  const actions = progress.complete < 5 ? [more] : [];
  const answer = await (verdict.state !== 'passed'
    ? window.showWarningMessage(message, ...actions)
    : window.showInformationMessage(message, ...actions));
  return answer === more ? runSearch(host, input, progress.complete + 1) : undefined;
}

async function openFound(
  host: Host,
  input: SearchInput,
  found: SearchFailure,
  shrunk: ShrinkResult | undefined,
): Promise<Uri | undefined> {
  const message = searchFailureText(found, shrunk ?? { faults: found.faults, operations: [], runs: 0 });
  if (shrunk === undefined || found.goal === undefined) {
    await window.showErrorMessage(message);
    return undefined;
  }
  if (faultSentences(shrunk).length === 0) {
    await window.showInformationMessage(message);
    return undefined;
  }
  const { goal } = found;
  let event = -1;
  const target = await createScenario(host, {
    name: `${runName(input.uri.path)}-${goal.id.replace(/[^\w-]+/g, '-').slice(0, 40)}.scenario.yaml`,
    origin: input.uri,
    async text(file) {
      const text = await counterexampleFor(file, input, shrunk, goal);
      if (text !== undefined) event = await violationIn(file, text, goal);
      else void window.showInformationMessage(`${message} It can’t be written as a scenario.`);
      return text;
    },
    event: () => event,
  });
  if (target !== undefined)
    void window.showInformationMessage(`${message} The diagram shows the event that violates it. Press W to see why.`);
  return target;
}

async function counterexampleFor(
  target: Uri,
  { uri, text, files, original, withoutFaults, isWhatIf }: SearchInput,
  shrunk: ShrinkResult,
  goal: Goal,
): Promise<string | undefined> {
  const { at } = files ?? (await loadExtendedFiles(uri, text)).files;
  const paths = { path: nameOf(uri), old: at, at: at.slice(0, at.lastIndexOf('/') + 1) + nameOf(target) };
  const extend = !isWhatIf && (await canExtend(uri, target)) ? paths : undefined;
  return writeCounterexample({ text, scenario: original, files, withoutFaults }, shrunk, goal, NEVER, extend);
}

async function violationIn(uri: Uri, text: string, goal: Goal): Promise<number> {
  const { scenario } = parseScenario(text, MODELS, (await loadScenarioFiles(uri, text))?.files);
  return scenario === undefined ? -1 : findViolation(goal, (await simulate(scenario, NEVER))!.trace);
}
