/** Applies a change to a scenario and runs it, within a budget of events. It loads no code of a user. */
import { grouped } from '../base/count';
import { MODELS } from '../models/registry';
import { ruleFor } from '../notes/own/event-rule';
import { openDraft } from '../scenario/edit/draft';
import { editScenario } from '../scenario/edit/edit-scenario';
import { advance, startRun } from '../scenario/run/run';
import type { ScenarioRun } from '../scenario/run/run';
import type { Scenario } from '../scenario/scenario';
import { find } from '../trace/match';
import type { Trace } from '../trace/trace';
import { firstViolation } from '../why/property';
import { stepsOf } from '../why/steps';
import type { Note, WhatIfRequest, WhatIfResponse } from './deck';
import { MAX_RUN_EVENTS, PageError, embedRun } from './embed-run';

const STEPS_PER_SLICE = 100;

export function runWhatIf({ scenario, gesture, notes }: WhatIfRequest): WhatIfResponse {
  try {
    const opened = openDraft(scenario, MODELS);
    if (!opened.ok) return { refusal: opened.message };
    const before = runWithinBudget(opened.draft.scenario).trace;
    const edited = editScenario(opened.draft, gesture, before);
    if (!edited.ok) return { refusal: edited.message };
    const { trace, world } = runWithinBudget(edited.draft.scenario);
    if (world.over?.reason === 'error') return { refusal: 'the model does not support this change' };
    const kept = notes.flatMap((note) => movedNote(note, before, trace));
    const noted = kept.map(({ event }) => event);
    const { run, omissions } = embedRun(trace, stepsOf(trace, noted));
    const limit = world.over?.reason === 'limit' ? ['The run stopped at its limit.'] : [];
    const outcome = [outcomeText(edited.draft.scenario, trace), ...limit, ...omissions].join(' ');
    return { run: { ...run, notes: kept, whatIf: { scenario: edited.draft.text, outcome, settings: [] } } };
  } catch (error) {
    if (error instanceof PageError) return { refusal: error.message };
    throw error;
  }
}

function movedNote(note: Note, before: Trace, after: Trace): Note[] {
  if (note.event < 0) return [note];
  const event = find(after, ruleFor(before, note.event));
  return event < 0 ? [] : [{ ...note, event }];
}

export function outcomeText(scenario: Scenario, trace: Trace): string {
  const violation = firstViolation(scenario, trace);
  return violation === undefined ? 'No invariant is violated.' : `Violation: ${violation.text}.`;
}

/** Throws a `PageError` if the run gets too long for a page. */
export function runWithinBudget(scenario: Scenario): ScenarioRun {
  const run = startRun(scenario);
  while (!advance(run, STEPS_PER_SLICE))
    if (run.trace.length > MAX_RUN_EVENTS) throw new PageError(`the run exceeds ${grouped(MAX_RUN_EVENTS)} events`);
  return run;
}
