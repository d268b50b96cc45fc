/**
 * Opens the scenario that a view displays as a draft for a change. Event indices are valid only in the displayed run, so
 * a change is rejected if the text has changed since.
 */
import type { Draft, openDraft } from '../../../scenario/edit/draft';
import type { Trace } from '../../../trace/trace';
import { SCENARIO_EDITOR } from '../../open';
import type { View } from '../../view/views';
import type { ScenarioStore, ScenarioText } from '../open/scenario-store';

export interface Drafts {
  /** Returns the displayed run's trace and cached draft, if the run is of the current text and contains the event. */
  shownRun(view: View, run: number, event: number): Promise<ShownRun | undefined>;
  /** Returns the document's draft if the view shows its latest run. Otherwise reports the reason to the view. */
  draftFor(view: View, document: ScenarioText): Promise<Draft | undefined>;
  /** Parses like `parse`, and reports an error to the view. */
  draftOrReject(view: View, document: ScenarioText): Promise<Draft | undefined>;
  /** Parses `text`, or else the document's current text. */
  parse(document: ScenarioText, text?: string): Promise<ReturnType<typeof openDraft>>;
}

interface ShownRun {
  readonly draft: Draft;
  readonly trace: Trace;
}

export const CHANGED_SINCE = 'the text has changed in the meantime. Try again';

export function createDrafts(store: ScenarioStore): Drafts {
  /** The draft of the last menu query, cached by run. */
  let cachedDraft: { readonly run: number; readonly draft: Draft } | undefined;

  return { shownRun, draftFor, draftOrReject, parse };

  async function shownRun(view: View, number: number, event: number): Promise<ShownRun | undefined> {
    const { run } = view.feed;
    if (view.viewType !== SCENARIO_EDITOR || run?.number !== number || !(event >= 0 && event < run.trace.length))
      return undefined;
    const document = await store.textOf(view.uri);
    if (store.of(document).runText !== store.of(document).currentText) return undefined;
    if (cachedDraft?.run !== number) {
      const opened = await parse(document, failingText(view));
      if (!opened.ok) return undefined;
      cachedDraft = { run: number, draft: opened.draft };
    }
    return { draft: cachedDraft.draft, trace: run.trace };
  }

  async function draftFor(view: View, document: ScenarioText): Promise<Draft | undefined> {
    const scenario = store.of(document);
    if (scenario.problems.length === 0 && scenario.runText !== scenario.currentText) await scenario.settled();
    if (failingText(view) !== undefined) return draftOrReject(view, document, failingText(view));
    const draft = await draftOrReject(view, document);
    if (draft !== undefined && scenario.trialSeed !== undefined)
      return void reject(view, otherSeedMessage(scenario.trialSeed));
    if (draft === undefined || scenario.runText === draft.text) return draft;
    reject(view, CHANGED_SINCE);
    return undefined;
  }

  async function draftOrReject(view: View, document: ScenarioText, text?: string): Promise<Draft | undefined> {
    const opened = await parse(document, text);
    if (opened.ok) return opened.draft;
    reject(view, opened.message);
    return undefined;
  }

  async function parse(document: ScenarioText, text?: string): Promise<ReturnType<typeof openDraft>> {
    const [draft, { MODELS }] = await Promise.all([
      import('../../../scenario/edit/draft'),
      import('../../../models/registry'),
    ]);
    return draft.openDraft(text ?? store.of(document).currentText, MODELS, store.of(document).files);
  }
}

/** Shows the reason for a rejected change in the view. */
export function reject(view: View, why: string): void {
  view.send({ type: 'refused', reason: why });
}

/** Returns the scenario of the displayed run, if that is a failing run and not the run of the document. */
export function failingText(view: View): string | undefined {
  return view.feed.run?.code?.scenarioText;
}

/** Returns the message for a run with a trial seed, whose events do not match the run of the text. */
export function otherSeedMessage(seed: number): string {
  return `this run uses seed ${seed}, but the text has another seed. Keep this seed in the text first`;
}
