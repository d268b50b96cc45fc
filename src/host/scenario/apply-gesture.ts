/** Applies a gesture as an edit of the document if possible, and otherwise as an edit in memory. */
import type { TextDocument } from 'vscode';
import type { Draft } from '../../scenario/edit/draft';
import type { Gesture } from '../../scenario/edit/gesture';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import { isWritable } from '../writable';
import type { Drafts } from './change-drafts';
import type { ScenarioStore } from './scenario-store';
import type { WhatIfSteps } from './what-if-steps';
import type { WrittenChanges } from './written-changes';

interface ChangeServices {
  readonly store: ScenarioStore;
  readonly drafts: Drafts;
  readonly written: WrittenChanges;
  readonly whatIf: WhatIfSteps;
}

/**
 * Resolves to the reason for a failure, or to undefined. `failingRun` is set if the draft is that of a failing run, and
 * not that of the document.
 */
export async function applyGesture(
  { store, drafts, written, whatIf }: ChangeServices,
  view: View,
  document: TextDocument,
  draft: Draft,
  gesture: Gesture,
  failingRun?: LiveRun,
): Promise<string | undefined> {
  const [{ editScenario }, { changeMade }, { changesRun, selfContainedText }] = await Promise.all([
    import('../../scenario/edit/edit-scenario'),
    import('./describe-change'),
    import('../../scenario/edit/what-if'),
  ]);
  const scenario = store.of(document);
  const { trace } = failingRun ?? scenario.run ?? {};
  // A value of an extended file cannot be removed by an edit of this one.
  const removesInherited =
    gesture.do === 'remove' && draft.scenario.extended !== undefined && gesture.paths.some(([key]) => key !== 'faults');
  if (failingRun === undefined && scenario.whatIf.length === 0 && isWritable(document.uri) && !removesInherited) {
    const edited = editScenario(draft, gesture, trace);
    return edited.ok
      ? written.write(document, edited.edit, changeMade(draft, edited.draft, edited.edit))
      : edited.message;
  }
  // The self-contained text has the same run, so the gesture's event indices are valid in it.
  const opened = await drafts.parse(document, selfContainedText(draft));
  if (!opened.ok) return opened.message;
  const edited = editScenario(opened.draft, gesture, trace);
  if (!edited.ok) return edited.message;
  const { words } = changeMade(opened.draft, edited.draft, edited.edit);
  const step = { text: edited.draft.text, words, changesRun: changesRun(gesture) };
  if (failingRun === undefined) return void scenario.setWhatIf([...scenario.whatIf, step]);
  return whatIf.editFailure(view, failingRun, edited.draft, step);
}
