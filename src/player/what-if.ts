/** Applies a change to a scenario and runs it, within a budget of events. It loads no code of a user. */
import { grouped } from '../base/count';
import { MODELS } from '../models/registry';
import { openDraft } from '../scenario/edit/draft';
import { editScenario } from '../scenario/edit/edit-scenario';
import { recoveryText } from '../scenario/run/recovery';
import { advance, startRun } from '../scenario/run/run';
import type { ScenarioRun } from '../scenario/run/run';
import type { Scenario } from '../scenario/scenario';
import { recoveriesOf } from '../trace/lesson';
import type { Trace } from '../trace/trace';
import { firstViolation } from '../why/property';
import { stepsOf } from '../why/steps';
import type { WhatIfRequest, WhatIfResponse } from './deck';
import { MAX_RUN_EVENTS, PageError, embedRun } from './embed-run';

const STEPS_PER_SLICE = 100;

export function runWhatIf({ scenario, gesture }: WhatIfRequest): WhatIfResponse {
  try {
    const opened = openDraft(scenario, MODELS);
    if (!opened.ok) return { refusal: opened.message };
    const before = runWithinBudget(opened.draft.scenario).trace;
    const edited = editScenario(opened.draft, gesture, before);
    if (!edited.ok) return { refusal: edited.message };
    const { trace, world } = runWithinBudget(edited.draft.scenario);
    if (world.over?.reason === 'error') return { refusal: 'the model does not support this change' };
    const { run, omissions } = embedRun(trace, stepsOf(trace, []));
    const limit = world.over?.reason === 'limit' ? ['The run stopped at its limit.'] : [];
    const outcome = [outcomeText(edited.draft.scenario, trace), ...limit, ...omissions].join(' ');
    return { run: { ...run, whatIf: { scenario: edited.draft.text, outcome, settings: [] } } };
  } catch (error) {
    if (error instanceof PageError) return { refusal: error.message };
    throw error;
  }
}

export function outcomeText(scenario: Scenario, trace: Trace): string {
  const violation = firstViolation(scenario, trace);
  if (violation !== undefined) return `Violation: ${violation.text}.`;
  const [recovery] = recoveriesOf(trace);
  return recovery === undefined ? 'No invariant is violated.' : recoveryText(recovery);
}

/** Throws a `PageError` if the run gets too long for a page. */
export function runWithinBudget(scenario: Scenario): ScenarioRun {
  const run = startRun(scenario);
  while (!advance(run, STEPS_PER_SLICE))
    if (run.trace.length > MAX_RUN_EVENTS) throw new PageError(`the run exceeds ${grouped(MAX_RUN_EVENTS)} events`);
  return run;
}
