/** Applies the counterexamples of earlier searches to the current code and parameters. Independent of VS Code. */
import type { PlainObject } from '../../../base/plain';
import { MODELS } from '../../../models/registry';
import { openDraft } from '../../../scenario/edit/draft';
import type { Draft } from '../../../scenario/edit/draft';
import { editScenario } from '../../../scenario/edit/edit-scenario';
import { patchBetween } from '../../../scenario/edit/patch';
import type { Files } from '../../../scenario/parse/extend';
import { unmatchedFaults } from '../../../scenario/run/unmatched';
import type { Scenario } from '../../../scenario/scenario';
import { gestureOf } from '../../../why/gesture';
import { changedParams } from '../../../why/parameters';
import { simulate } from '../../code/simulate';
import type { Cancellation } from '../../slices';

export interface Counterexample {
  readonly scenario: Scenario;
  /** The scenario as the text of a file in the folder of the checked scenario. */
  readonly text: string;
  /** One sentence for each injected fault. */
  readonly faults: readonly string[];
}

/** Resolves to the first counterexample whose faults still occur, for example because the delayed call is still made. */
export async function firstReplayable(
  counterexamples: readonly Counterexample[],
  params: PlainObject,
  files: Files | undefined,
  cancellation: Cancellation,
): Promise<Counterexample | undefined> {
  for (const { text, faults, scenario: found } of counterexamples) {
    const draft = draftWithParams(text, params, files);
    // A saved test omits a fault that does not fit the code.
    if (draft?.scenario.world.faults.length !== found.world.faults.length) continue;
    const { scenario } = draft;
    const run = await simulate(scenario, cancellation);
    if (run === undefined) return undefined;
    if (unmatchedFaults(scenario, run.trace).length === 0) return { scenario, text: draft.text, faults };
  }
  return undefined;
}

/** Returns undefined if the text or a parameter is invalid for the current code. */
export function draftWithParams(text: string, params: PlainObject, files: Files | undefined): Draft | undefined {
  const opened = openDraft(text, MODELS, files);
  if (!opened.ok) return undefined;
  const changed = changedParams(opened.draft.scenario.world, params);
  if (Object.keys(changed).length === 0) return opened.draft;
  const edited = editScenario(opened.draft, gestureOf({ params: changed }));
  return edited.ok ? edited.draft : undefined;
}

/** After any other edit of a scenario, its counterexamples may lie outside its workload or its search. */
export function differsOnlyInParams(before: string, after: string, files: Files | undefined): boolean {
  if (before === after) return true;
  const [old, current] = [openDraft(before, MODELS, files), openDraft(after, MODELS, files)];
  return old.ok && current.ok && patchBetween(old.draft, current.draft).every(({ path }) => path[0] === 'params');
}
