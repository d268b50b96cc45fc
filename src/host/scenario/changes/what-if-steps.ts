/** The what-if that a view shows: that of its document, or that of a failing run that a search found. */
import { commands } from 'vscode';
import type { Uri } from 'vscode';
import { afterUndo, hasOwnChanges } from '../../../base/undo-steps';
import type { WhatIfState } from '../../../rpc/messages';
import type { Draft } from '../../../scenario/edit/draft';
import type { Gesture } from '../../../scenario/edit/gesture';
import { isBundled } from '../../bundled-files';
import type { LiveRun } from '../../view/feed';
import type { View } from '../../view/views';
import { CHANGED_SINCE, failingText } from './change-drafts';
import type { DisplayedFeed } from '../run/displayed-feed';
import type { ScenarioStore } from '../open/scenario-store';
import { storePreviousText } from '../../documents/previous-texts';
import { editedFailures } from '../what-if/edited-failures';
import type { EditedFailure } from '../what-if/edited-failures';
import { changesRun, describeSteps, isSuspension } from '../what-if/what-if';
import type { WhatIfStep } from '../what-if/what-if';
import type { NextStep } from '../what-if/what-if-edits';
import type { ShownWhatIf } from './view-controls';

export interface WhatIfSteps {
  of(view: View): readonly WhatIfStep[];
  /** Whether a file has a what-if, also in a tab that is not shown. */
  isOpenOn(uri: Uri): boolean;
  /** Whether the what-if can be applied to the view's own file. */
  isEditable(view: View): boolean;
  /** Adds the step of a gesture on the run of `draft`. Resolves to the reason for a failure, or to undefined. */
  add(view: View, draft: Draft, gesture: Gesture): Promise<string | undefined>;
  shownIn(view: View): ShownWhatIf;
  undo(view: View): void;
  /** Undoes the last step if it is an experiment, so that a double click on its button undoes nothing else. */
  endExperiment(view: View): void;
  redo(view: View): void;
  /** Removes all steps, as one undo step. */
  reset(view: View): void;
  dismissReset(view: View): void;
  /** Removes all steps, and restores the what-if that they have replaced. */
  end(view: View): void;
  /** Sends the state to a newly opened view, now and whenever it changes. */
  reportTo(view: View): void;
  /** Compares the displayed run with the run before the what-if, or before the last edit of the document. */
  compareWithBefore(view: View): Promise<void>;
  /** Compares the displayed run with the run after a gesture, and adds no step. Resolves like `add`. */
  compareWithStep(view: View, draft: Draft, gesture: Gesture): Promise<string | undefined>;
}

/** A what-if that *Reset* has removed. */
interface ResetWhatIf {
  readonly steps: readonly WhatIfStep[];
  /** The edited failing run, if the steps did not change the document's run. */
  readonly failure: LiveRun | undefined;
}

export function createWhatIfSteps(store: ScenarioStore, onError: (error: unknown) => void): WhatIfSteps {
  /** The edited failing run that Redo shows after each failing run. */
  const undoneFailures = new WeakMap<LiveRun, LiveRun>();
  /** The state that each view has been told about, as JSON. */
  const reported = new WeakMap<View, string>();
  /** The views in which *Keep* edits the file, as of their last finished what-if. */
  const editsFile = new WeakSet<View>();
  const resets = new WeakMap<View, ResetWhatIf[]>();

  return {
    of: stepsOf,
    isOpenOn,
    isEditable,
    add,
    shownIn,
    undo,
    endExperiment: (view) => stepsOf(view).at(-1)?.experiment && undo(view),
    redo,
    reset,
    dismissReset,
    end,
    reportTo,
    compareWithBefore,
    compareWithStep,
  };

  function isOpenOn(uri: Uri): boolean {
    return store.whatIfs.of(uri).length > 0;
  }

  function failureOf({ feed: { run } }: View): EditedFailure | undefined {
    return run && editedFailures.get(run);
  }

  function stepsOf(view: View): readonly WhatIfStep[] {
    return (failingText(view) === undefined ? store.find(view.uri)?.whatIf : failureOf(view)?.steps) ?? [];
  }

  function stateOf(view: View): WhatIfState {
    const words = describeSteps(stepsOf(view));
    const scenario = store.find(view.uri);
    if (scenario === undefined || failingText(view) !== undefined)
      return { words, canRedo: undoneFailures.has(view.feed.run!), target: 'copy' };
    const [written, changed] = [scenario.written?.scenario, scenario.parsed?.scenario];
    // A what-if that removes an inherited setting no longer extends the base file.
    const isEdit = view.feed.run?.info.readOnly !== true && changed?.extended?.length === written?.extended?.length;
    const target = scenario.hasConflict ? 'conflict' : !isEdit ? 'copy' : editsFile.has(view) ? 'file' : 'variant';
    return { words, canRedo: scenario.undone.length > 0, target };
  }

  function isEditable(view: View): boolean {
    return ['file', 'variant'].includes(stateOf(view).target);
  }

  /** The rule of *Keep* needs the finished run and reads files, so its result is reported after the what-if. */
  async function updateTarget(view: View): Promise<void> {
    const [scenario, steps] = [store.find(view.uri), stepsOf(view)];
    if (scenario === undefined || steps.length === 0 || !isEditable(view)) return;
    const { reasonForVariant } = await import('./keep-rule');
    await scenario.settled();
    const reason = await reasonForVariant(view.uri, scenario);
    if (scenario.whatIf !== steps || !reported.has(view)) return;
    if (reason === undefined) editsFile.add(view);
    else editsFile.delete(view);
    report(view);
  }

  async function add(view: View, draft: Draft, gesture: Gesture): Promise<string | undefined> {
    const { nextStep, withConsequence } = await import('../what-if/what-if-edits');
    const [scenario, { run }] = [store.find(view.uri), view.feed];
    const isFailure = run !== undefined && draft.text === failingText(view);
    if (scenario === undefined || (!isFailure && draft.text !== scenario.currentText)) return CHANGED_SINCE;
    const previous = isFailure ? stepsOf(view) : scenario.whatIf;
    const planned = nextStep(previous, draft, gesture, (isFailure ? run : scenario.run)?.trace);
    if (!planned.ok) return planned.message;
    const original = isFailure ? (failureOf(view)?.original ?? run) : scenario.original?.run;
    // A trial seed is kept with the run that the user has seen.
    const isShown = gesture.do === 'set-seed' && gesture.value === scenario.trialSeed;
    const next = isShown ? planned : await withConsequence(planned, gesture, original);
    if (!isFailure && draft.text !== scenario.currentText) return CHANGED_SINCE;
    return push(view, previous, next, isFailure ? run : undefined);
  }

  function shownIn(view: View): ShownWhatIf {
    const failure = (): LiveRun | undefined => (failingText(view) === undefined ? undefined : view.feed.run);
    return {
      steps: () => stepsOf(view),
      original: () => failureOf(view)?.original ?? failure() ?? store.find(view.uri)?.original?.run,
      push: (next) => push(view, stepsOf(view), next, failure()),
      undo: () => undo(view),
    };
  }

  /** `failure` is the failing run that the step changes, if it does not change the document's run. */
  async function push(
    view: View,
    previous: readonly WhatIfStep[],
    next: NextStep,
    failure: LiveRun | undefined,
  ): Promise<string | undefined> {
    const steps = [...previous, next.step];
    // Opening another file would replace a preview tab, and so end its what-if.
    const keepsTab = !isBundled(view.uri) || hasOwnChanges(steps);
    if (keepsTab && view.panel.active) void commands.executeCommand('workbench.action.keepEditor');
    if (failure === undefined) return void store.find(view.uri)?.setWhatIf(steps);
    const { runEditedFailure } = await import('../what-if/what-if-edits');
    const original = editedFailures.get(failure)?.original ?? failure;
    const edited = await runEditedFailure(next.draft, steps, original);
    if (view.feed.run !== failure) return CHANGED_SINCE;
    editedFailures.set(edited, { steps, previous: failure, original });
    pin(view, edited);
    return undefined;
  }

  function undo(view: View): void {
    const [failure, scenario, steps] = [failureOf(view), store.find(view.uri), stepsOf(view)];
    if (failure !== undefined) {
      undoneFailures.set(failure.previous, view.feed.run!);
      pin(view, failure.previous);
    } else if (steps.length > 0) {
      scenario?.setWhatIf(afterUndo(steps), [steps.at(-1)!, ...scenario.undone]);
    } else if (resetStateOf(view) === 'done') {
      const removed = resets.get(view)!.pop()!;
      if (removed.failure === undefined) scenario?.setWhatIf(removed.steps);
      else pin(view, removed.failure);
    }
  }

  function reset(view: View): void {
    const [failure, steps] = [failureOf(view), stepsOf(view)];
    if (steps.length === 0) return;
    resets.set(view, [...(resets.get(view) ?? []), { steps, failure: failure && view.feed.run }]);
    if (failure === undefined) store.find(view.uri)?.setWhatIf([]);
    else pin(view, failure.original);
  }

  function dismissReset(view: View): void {
    resets.delete(view);
    report(view);
  }

  /** After an edit of the text, *Undo* applies to that edit. */
  function resetStateOf(view: View): WhatIfState['reset'] {
    const steps = stepsOf(view);
    if (steps.length > 0) return steps.filter((step) => !isSuspension(step)).length > 1 ? 'offered' : undefined;
    const base = resets.get(view)?.at(-1)?.steps[0]!.base;
    return base !== undefined && base === (failingText(view) ?? store.find(view.uri)?.currentText) ? 'done' : undefined;
  }

  function redo(view: View): void {
    const scenario = store.find(view.uri);
    const [next, ...later] = scenario?.undone ?? [];
    if (failingText(view) !== undefined) pin(view, undoneFailures.get(view.feed.run!));
    else if (next !== undefined) scenario?.setWhatIf(next.replaced ? [next] : [...scenario.whatIf, next], later);
  }

  function end(view: View): void {
    resets.delete(view);
    if (failingText(view) === undefined) store.find(view.uri)?.setWhatIf(stepsOf(view)[0]?.replaced ?? []);
    else pin(view, failureOf(view)?.original);
  }

  function reportTo(view: View): void {
    if (!reported.has(view)) {
      const subscription = view.feed.changed((change) => {
        if (change !== 'grown') report(view);
        // Each parse of the text or the what-if fires this change.
        if (change === 'problems') updateTarget(view).catch(onError);
      });
      view.panel.onDidDispose(() => {
        subscription.dispose();
        reported.delete(view);
      });
    }
    reported.set(view, '');
    report(view);
    updateTarget(view).catch(onError);
  }

  function report(view: View): void {
    const state = { ...stateOf(view), reset: resetStateOf(view) };
    if (reported.get(view) === JSON.stringify(state)) return;
    reported.set(view, JSON.stringify(state));
    view.send({ type: 'whatIf', state });
  }

  async function compareWithBefore(view: View): Promise<void> {
    const { uri } = view;
    const before = failureOf(view)?.original.code?.scenarioText ?? store.find(uri)?.textBefore;
    if (before === undefined) return void (await commands.executeCommand('faultline.compareWith', uri));
    const steps = stepsOf(view);
    await openComparison(
      view,
      storedSide(uri, before, []),
      steps.length === 0
        ? { uri: uri.toString(), original: storePreviousText(before) }
        : storedSide(uri, steps.at(-1)!.text, steps),
    );
  }

  async function compareWithStep(view: View, draft: Draft, gesture: Gesture): Promise<string | undefined> {
    const { nextStep, withConsequence } = await import('../what-if/what-if-edits');
    const { uri, feed } = view;
    const steps = stepsOf(view);
    const planned = nextStep(steps, draft, gesture, feed.run?.trace);
    if (!planned.ok) return planned.message;
    const { step } = await withConsequence(planned, gesture, feed.run);
    await openComparison(view, storedSide(uri, draft.text, steps), storedSide(uri, step.text, [...steps, step]));
    return undefined;
  }
}

/** Returns the address of a side whose text has no file. `steps` are the what-if that produced the text. */
function storedSide(uri: Uri, text: string, steps: readonly WhatIfStep[]): object {
  return {
    uri: uri.toString(),
    before: storePreviousText(text),
    ...(steps.length > 0 && { isWhatIf: true, original: storePreviousText(steps[0]!.base) }),
    ...(changesRun(steps) && { change: describeSteps(steps) }),
  };
}

async function openComparison({ panel }: View, left: object, right: object): Promise<void> {
  // The comparison must not replace the preview tab from which it opens.
  if (panel.active) await commands.executeCommand('workbench.action.keepEditor');
  await commands.executeCommand('faultline.compare', { left, right });
}

function pin({ feed }: View, run: LiveRun | undefined): void {
  if (run !== undefined) (feed as DisplayedFeed).pin(run);
}
