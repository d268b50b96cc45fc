/** Decides whether a what-if could contradict what its scenario states about the original run. Independent of VS Code. */
import { pinNote } from '../../../notes/user/pins';
import { templateTitle } from '../../../scenario/changed-run';
import { outcomeKey } from '../../../scenario/run/outcome-key';
import type { Scenario } from '../../../scenario/scenario';
import type { LiveRun } from '../../view/feed';
import type { WhatIfStep } from './what-if';

interface Result {
  readonly scenario: Scenario;
  readonly run: Pick<LiveRun, 'trace' | 'verdicts'>;
}

/**
 * Returns the reason, or undefined if the statements still hold. Expectations and the locations of notes are checked.
 * A sentence cannot be checked, so it counts as true only if the what-if adds to the scenario and keeps its outcome.
 */
export function contradictionOf(before: Result, after: Result, steps: readonly WhatIfStep[]): string | undefined {
  const { scenario } = before;
  if (unmetExpectations(after.scenario, after.run).length > 0) return 'the run does not meet an expectation';
  const hasEvent = (note: Scenario['notes'][number], { run }: Result): boolean => pinNote(note, run.trace).event >= 0;
  if (scenario.notes.some((note) => hasEvent(note, before) && !hasEvent(note, after)))
    return 'a note would lose its event';
  if (scenario.verdict !== undefined) return 'the text of the result describes the original run';
  if (!hasSentences(scenario)) return undefined;
  const onlyAdds = steps.every(({ patch }) =>
    patch.every(({ index, from }) => index !== undefined && from === undefined),
  );
  return onlyAdds && outcomeKey(before.run.trace) === outcomeKey(after.run.trace)
    ? undefined
    : 'the title or a note describes the original run';
}

/** Returns the indices of the expectations that the run does not meet, or does not decide. */
export function unmetExpectations({ expect }: Scenario, { verdicts }: Pick<LiveRun, 'verdicts'>): number[] {
  return [...expect.keys()].filter((index) => verdicts[index]?.ok !== true || verdicts[index].undecided);
}

/** The title and the description of a template say nothing about a run. */
function hasSentences({ world: { title, model }, about, notes, panels }: Scenario): boolean {
  return (
    (title !== '' && title !== templateTitle(model)) ||
    (about !== undefined && about !== model.summary) ||
    notes.some(({ text }) => text !== undefined) ||
    panels !== undefined
  );
}
