/** Applies a change to a scenario and runs it, within a budget of events. It loads no code of a user. */
import { grouped } from '../../base/wording/count';
import { runToEnd } from '../../base/job';
import { MODELS } from '../../models/registry';
import { openDraft } from '../../scenario/edit/draft';
import type { Draft } from '../../scenario/edit/draft';
import { editScenario } from '../../scenario/edit/edit-scenario';
import { continuedMilestones } from '../../scenario/run/milestones';
import { changeSetupOf } from '../../scenario/offers/setup';
import { advance, startRun } from '../../scenario/run/run';
import type { ScenarioRun } from '../../scenario/run/run';
import type { Scenario } from '../../scenario/scenario';
import { find } from '../../trace/match';
import { createLab } from '../../why/experiment';
import { baselineOf } from '../../why/outcome/baseline';
import { extendedTo, gestureUs, setsUntil, withEffect } from '../../why/outcome/consequence';
import { runOutcome } from '../../why/outcome/outcome';
import type { ObservedRun } from '../../why/outcome/outcome';
import { judgeFinished } from '../../why/outcome/position';
import { withOutcome, withVerdict } from '../../why/outcome/ring';
import { stateOutcome } from '../../why/outcome/wording';
import { runSections } from '../../why/run-sections';
import { stepSummary } from '../../why/setup/step-summary';
import { stepsOf } from '../../why/steps';
import type { WhatIfRequest, WhatIfResponse } from '../deck';
import { PageError } from '../../workspace/page-error';
import { MAX_RUN_EVENTS, embedRun } from './embed-run';
import { sharedSimulation } from '../../trace/shared-trace';

const STEPS_PER_SLICE = 100;

/** Each position of a drag is compared with the same original run. */
let latestOriginal: { readonly text: string; readonly run: ObservedRun } | undefined;

/** Each position of a drag starts from the same two texts: the original, and the what-if below the controls. */
const MAX_CACHED_DRAFTS = 2;
const drafts = new Map<string, ReturnType<typeof openDraft>>();

export function runWhatIf({
  scenario,
  original = scenario,
  writtenKind,
  links = [],
  panels,
  gesture,
  isPreview,
}: WhatIfRequest): WhatIfResponse {
  try {
    const opened = openCached(scenario);
    const first = openCached(original);
    if (!opened.ok) return { refusal: opened.message };
    if (!first.ok) return { refusal: first.message };
    const before = { ...observeOriginal(first.draft), writtenKind };
    const shown = first === opened || gesture.do === 'set-controls' ? before : runWithinBudget(opened.draft.scenario);
    const edited = editScenario(opened.draft, gesture, shown.trace);
    if (!edited.ok) return { refusal: edited.message };
    const changed = extendedTo(edited.draft, gestureUs(gesture));
    const longer = runToEnd(continuedMilestones(changed.scenario));
    const draft = setsUntil(gesture) ? changed : withEffect(changed, longer, before.longer);
    const originalFaults = before.scenario.world.faults;
    const after = runWithinBudget({ ...draft.scenario, originalFaults, ...(panels && { panels }) });
    const { world } = after;
    if (world.over?.reason === 'error') return { refusal: 'the model does not support this change' };
    // As in the editor, the events of the lesson's notes stay in the story.
    const noted = links.map(({ at }) => (at === undefined ? -1 : find(after.trace, at))).filter((event) => event >= 0);
    if (isPreview === true) {
      const { bar } = runToEnd(
        judgeFinished({ scenario: after.scenario, trace: after.trace, longer }, baselineOf(before)),
      );
      const trace = withVerdict(after.trace, bar);
      const { run } = embedRun(sharedSimulation(trace), stepsOf(trace, noted));
      return { run: { ...run, whatIf: { scenario: draft.text, verdict: bar, settings: [] } } };
    }
    const outcome = stateOutcome(runToEnd(runOutcome(createLab(after.scenario, after.trace), before)));
    const trace = withOutcome(after.trace, outcome);
    const { run, omissions } = embedRun(sharedSimulation(trace), stepsOf(trace, noted));
    const { bar } = outcome;
    const caveats = [...(bar!.assumptions ?? []), ...omissions];
    const sections = runSections(after.scenario, trace);
    const summary = stepSummary(first.draft, draft, gesture);
    const setup = changeSetupOf(draft.scenario.world);
    const { controls } = draft.scenario;
    const whatIf = { scenario: draft.text, verdict: bar!, caveats, summary, setup, controls, settings: [] };
    return { run: { ...run, sections, whatIf } };
  } catch (error) {
    if (error instanceof PageError) return { refusal: error.message };
    throw error;
  }
}

export function openCached(text: string): ReturnType<typeof openDraft> {
  const opened = drafts.get(text) ?? openDraft(text, MODELS);
  drafts.delete(text);
  drafts.set(text, opened);
  if (drafts.size > MAX_CACHED_DRAFTS) drafts.delete(drafts.keys().next().value!);
  return opened;
}

export function observeOriginal(draft: Draft): ObservedRun {
  if (latestOriginal?.text !== draft.text) {
    const { scenario, trace } = runWithinBudget(draft.scenario);
    latestOriginal = { text: draft.text, run: { scenario, trace, longer: runToEnd(continuedMilestones(scenario)) } };
  }
  return latestOriginal.run;
}

/** Throws a `PageError` if the run gets too long for a page. */
export function runWithinBudget(scenario: Scenario): ScenarioRun {
  const run = startRun(scenario);
  while (!advance(run, STEPS_PER_SLICE))
    if (run.trace.length > MAX_RUN_EVENTS) throw new PageError(`the run exceeds ${grouped(MAX_RUN_EVENTS)} events`);
  return run;
}
