/**
 * What-ifs on a run whose text cannot be edited: a read-only scenario, or a failing run that a search found. The edited
 * text is held in memory and shown in the same view. No file exists until the user keeps it.
 */
import type { Uri } from 'vscode';
import type { Draft } from '../../scenario/edit/draft';
import { editScenario } from '../../scenario/edit/edit-scenario';
import { selfContainedText, whatIfText, withChapterPage } from '../../scenario/edit/what-if';
import { chooseScenarioTarget, folderInWorkspace, freeUri, nameOf } from '../documents/copy-to-workspace';
import { copySideNotes } from '../documents/copy-side-notes';
import { ghostBetween } from '../documents/ghosts';
import { NEVER } from '../slices';
import type { LiveRun } from '../view/feed';
import { writeVerified } from '../write-file';
import type { WhatIfStep } from './open-scenario';
import { runLive } from './scenario-run';

/** Runs an edit of a failing run. Its ghost is the `original` failing run. */
export async function runEditedFailure({ scenario, text }: Draft, original: LiveRun): Promise<LiveRun> {
  const { title, about } = original.info;
  const described = {
    ...scenario,
    title,
    ...(about === undefined ? {} : { about }),
    notes: [],
    expect: [],
    verdict: undefined,
  };
  const { run } = (await runLive(described, { readOnly: false, bundled: false, isFailingRun: true }, NEVER, () => {}))!;
  run.scenario = described;
  run.code = { ...run.code!, scenarioText: text };
  run.ghost = await ghostBetween(original.trace, run.trace, NEVER);
  return run;
}

/** Writes a what-if of `source` into a new file. Resolves to undefined if the user cancels. */
export async function keepWhatIf(
  source: Uri,
  draft: Draft,
  steps: readonly WhatIfStep[],
  givenName?: string,
): Promise<Uri | undefined> {
  const id = nameOf(source).replace(/\.scenario\.ya?ml$/, '');
  const name = givenName ?? `${id}-what-if.scenario.yaml`;
  // The paths of a protocol's code are relative to the folder of its scenario.
  const folder = folderInWorkspace(source);
  const target = await (folder ? freeUri(folder, name) : chooseScenarioTarget(name));
  if (target === undefined) return undefined;
  await writeVerified(target, keptText(draft, id, steps));
  await copySideNotes(source, target);
  return target;
}

/** Drops the original's claims if the run has changed, but keeps its chapter page and the expectations that the user added. */
function keptText(draft: Draft, id: string, steps: readonly WhatIfStep[]): string {
  if (!steps.some(({ changesRun }) => changesRun)) return selfContainedText(draft);
  const added = steps.filter(({ changesRun }) => !changesRun).length;
  const inherited = draft.scenario.expect.length - added;
  const paths = Array.from({ length: inherited }, () => ['expect', 0]);
  const edited = added > 0 && inherited > 0 ? editScenario(draft, { do: 'remove', paths }) : undefined;
  const keepsExpectations = added > 0 && edited?.ok !== false;
  const text = whatIfText(edited?.ok ? edited.draft : draft, id, keepsExpectations);
  return withChapterPage(text, draft);
}
