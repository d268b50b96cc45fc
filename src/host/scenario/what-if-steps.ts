/** Tracks the edits in memory that a view shows: those of a read-only file, or of a failing run that a search found. */
import { commands } from 'vscode';
import type { ChangeMade } from '../../rpc/messages';
import type { Draft } from '../../scenario/edit/draft';
import type { LiveRun } from '../view/feed';
import type { View } from '../view/views';
import { CHANGED_SINCE, failingText } from './change-drafts';
import type { DisplayedFeed } from './displayed-feed';
import type { WhatIfStep } from './open-scenario';
import type { ScenarioStore } from './scenario-store';

export interface WhatIfSteps {
  of(view: View): readonly WhatIfStep[];
  /** Runs and displays an edit of a failing run. Resolves to the reason for a failure, or to undefined. */
  editFailure(view: View, failingRun: LiveRun, edited: Draft, step: WhatIfStep): Promise<string | undefined>;
  /** Removes the last step. */
  undo(view: View): void;
  /** Sends the steps to a newly opened view, now and whenever they change. */
  reportTo(view: View): void;
  /** Compares the displayed run with the run before the edits, whether they are in memory or in the document. */
  compareWithBefore(view: View): Promise<void>;
}

/** An edited failing run: its edits, and the run before the last of them. */
interface EditedFailure {
  readonly steps: readonly WhatIfStep[];
  readonly previous: LiveRun;
  readonly original: LiveRun;
}

export function createWhatIfSteps(store: ScenarioStore): WhatIfSteps {
  const editedFailures = new WeakMap<LiveRun, EditedFailure>();
  /** The what-if that each view has been told about. */
  const reported = new WeakMap<View, WhatIfStep | undefined>();

  return { of: stepsOf, editFailure, undo, reportTo, compareWithBefore };

  function stepsOf(view: View): readonly WhatIfStep[] {
    if (failingText(view) !== undefined) return editedFailures.get(view.feed.run!)?.steps ?? [];
    return store.find(view.uri)?.whatIf ?? [];
  }

  async function editFailure(
    view: View,
    failingRun: LiveRun,
    edited: Draft,
    step: WhatIfStep,
  ): Promise<string | undefined> {
    const { steps = [], original = failingRun } = editedFailures.get(failingRun) ?? {};
    const run = await (await import('./what-if')).runEditedFailure(edited, original);
    if (view.feed.run !== failingRun) return CHANGED_SINCE;
    editedFailures.set(run, { steps: [...steps, step], previous: failingRun, original });
    (view.feed as DisplayedFeed).pin(run);
    return undefined;
  }

  function undo(view: View): void {
    const failure = view.feed.run && editedFailures.get(view.feed.run);
    if (failure !== undefined) (view.feed as DisplayedFeed).pin(failure.previous);
    else store.find(view.uri)?.setWhatIf(stepsOf(view).slice(0, -1));
  }

  function reportTo(view: View): void {
    if (!reported.has(view)) {
      const subscription = view.feed.changed(() => report(view));
      view.panel.onDidDispose(() => subscription.dispose());
    }
    reported.set(view, undefined);
    report(view);
  }

  function report(view: View): void {
    const steps = stepsOf(view);
    if (reported.get(view) === steps.at(-1)) return;
    reported.set(view, steps.at(-1));
    const words = steps.map((step) => step.words).join('; ');
    const change: ChangeMade = {
      words,
      inMemory: true,
      ...(steps.some((step) => step.changesRun) ? {} : { isAnnotation: true }),
    };
    view.send({ type: 'changed', change: steps.length === 0 ? undefined : change });
  }

  async function compareWithBefore(view: View): Promise<void> {
    const { uri } = view;
    const original = view.feed.run && editedFailures.get(view.feed.run)?.original;
    const before = original?.code?.scenarioText ?? store.find(uri)?.textBefore;
    if (before === undefined) return void (await commands.executeCommand('faultline.compareWith', uri));
    const { storePreviousText } = await import('../documents/previous-texts');
    const whatIf = stepsOf(view).at(-1);
    await commands.executeCommand('faultline.compare', {
      left: { uri: uri.toString(), before: storePreviousText(before) },
      right: { uri: uri.toString(), ...(whatIf && { before: storePreviousText(whatIf.text), isWhatIf: true }) },
    });
  }
}
