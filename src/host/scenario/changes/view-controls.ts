/** Handles the requests of one view's controls. Independent of VS Code. */
import { removedControlTexts, withOriginalMark } from '../../../base/control';
import type { Control, ControlTrack, ControlValue } from '../../../base/control';
import { MODELS } from '../../../models/registry';
import type { ControlTarget, ControlsState, PreviewRequest } from '../../../rpc/controls';
import type { HostMessage } from '../../../rpc/messages';
import type { SettingResult } from '../../../rpc/settings';
import { openDraft } from '../../../scenario/edit/draft';
import type { Draft } from '../../../scenario/edit/draft';
import { positionIn } from '../../../scenario/edit/control-changes';
import { yieldToEventLoop } from '../../slices';
import { RequestError } from '../../view/channel';
import type { LiveRun } from '../../view/feed';
import { messagesOf } from '../../view/pump';
import { hasLiveSearch } from '../open/live-search';
import type { OpenScenario } from '../open/open-scenario';
import { ghostWithOutcome } from '../run/outcomes';
import { createControlRuns } from '../what-if/control-runs';
import type { ControlBase, ControlRuns } from '../what-if/control-runs';
import { changesRun } from '../what-if/what-if';
import type { WhatIfStep } from '../what-if/what-if';
import type { NextStep } from '../what-if/what-if-edits';

/** The what-if that a view shows. */
export interface ShownWhatIf {
  steps(): readonly WhatIfStep[];
  original(): LiveRun | undefined;
  /** Resolves to the reason for a failure, or to undefined. */
  push(next: NextStep): Promise<string | undefined>;
  undo(): void;
}

export interface ViewControls {
  state(): Promise<ControlsState | undefined>;
  track(target: ControlTarget): Promise<ControlTrack | undefined>;
  /** Returns the encoded runs of the first settings, as many as fit into one batch. An empty list means no preview. */
  previews<T>(request: PreviewRequest, encode: (run: LiveRun) => Promise<T[]>): Promise<T[][]>;
  previewedRun(number: number): LiveRun | undefined;
  outcome(run: number): Promise<readonly HostMessage[]>;
  set(target: ControlTarget): Promise<SettingResult>;
  /** Stops all work and frees the runs, until the next call of `state`. */
  release(): void;
}

interface Session extends ControlBase {
  readonly key: number;
  readonly runs: ControlRuns;
  readonly cancellation: { isCancellationRequested: boolean };
}

/** Enough for all positions of two controls. */
const MAX_PREVIEWS = 210;
/** A batch of previews ends at either limit, because its first run waits for the others. */
const BATCH_RUNS = 16;
const BATCH_EVENTS = 2_000;
const CHANGED = 'the scenario has changed in the meantime. Try again';

/** `enqueue` orders a move of a control among the other changes of the view. */
export function createViewControls(
  scenario: OpenScenario,
  whatIf: ShownWhatIf,
  enqueue: <T>(move: () => Promise<T>) => Promise<T> = (move) => move(),
): ViewControls {
  let session: Session | undefined;
  /** The view shows the controls of the previous session until it has loaded the new state. */
  let previous: Pick<Session, 'key' | 'controls'> | undefined;
  let lastKey = 0;
  let previews: readonly LiveRun[] = [];
  const previewedRun = (number: number): LiveRun | undefined => previews.find((run) => run.number === number);

  return {
    state,
    previewedRun,
    release: endSession,
    async track({ key, control, positions }) {
      const { runs } = sessionOf(key);
      const written = scenario.written?.scenario;
      // A track replays one schedule, so it could contradict the verdict of the search.
      return written !== undefined && hasLiveSearch(written) ? [] : runs.track(control, positions);
    },
    previews: previewBatch,
    async outcome(number) {
      const run = previewedRun(number);
      if (run === undefined || session === undefined) return [];
      if (run.ghost === undefined)
        Object.assign(run, await ghostWithOutcome(run, session.original, session.cancellation));
      return messagesOf(run).filter(({ type }) => type === 'ghost');
    },
    async set({ key, control, positions }) {
      const moved = [session, previous].find((each) => each?.key === key)?.controls[control];
      if (moved === undefined) return { problem: CHANGED };
      const problem = await enqueue(() => setValue(moved, moved.values[positions[control]!]!));
      await scenario.settled();
      return problem === undefined ? {} : { problem };
    },
  };

  async function state(): Promise<ControlsState | undefined> {
    await scenario.settled();
    const current = updateSession();
    if (current === undefined) return undefined;
    const written = scenario.written?.scenario?.controls ?? [];
    const isFailingRun = current.original.code?.scenarioText !== undefined;
    const removed = isFailingRun ? [] : removedControlTexts(written, current.controls);
    if (current.controls.length + removed.length === 0) return undefined;
    const last = whatIf.steps().at(-1);
    const shown = last?.isControl ? draftOf(last.text) : current.draft;
    const positions = current.controls.map((control) => (shown ? positionIn(shown, control) : -1));
    if (positions.includes(-1)) return undefined;
    const controls = current.controls.map((control) => withOriginalMark(control, written));
    return { key: current.key, positions, controls, removed };
  }

  async function previewBatch<T>(
    { key, settings }: PreviewRequest,
    encode: (run: LiveRun) => Promise<T[]>,
  ): Promise<T[][]> {
    const batch: T[][] = [];
    let events = 0;
    for (const positions of settings.slice(0, BATCH_RUNS)) {
      const run = await sessionOf(key).runs.preview(positions);
      if (run !== undefined) previews = [...previews, run].slice(-MAX_PREVIEWS);
      batch.push(run === undefined ? [] : await encode(run));
      events += run?.trace.length ?? 0;
      if (events >= BATCH_EVENTS) break;
      await yieldToEventLoop();
    }
    return batch;
  }

  /** A search can replace the displayed run at any time. The value then applies to the new run, if that has the control. */
  async function setValue(moved: Control, value: ControlValue): Promise<string | undefined> {
    const before = await state();
    if (before === undefined) return CHANGED;
    const index = before.controls.findIndex(({ path }) => path.join() === moved.path.join());
    const position = before.controls[index]?.values.indexOf(value) ?? -1;
    if (position < 0) return CHANGED;
    const lastStep = whatIf.steps().at(-1);
    const problem = await move(sessionOf(before.key), before.positions, before.positions.with(index, position));
    if (problem === undefined) return undefined;
    const isReplaced = updateSession()?.key !== before.key || whatIf.steps().at(-1) !== lastStep;
    return isReplaced ? setValue(moved, value) : problem;
  }

  async function move(
    { runs, controls, steps }: Session,
    from: readonly number[],
    to: readonly number[],
  ): Promise<string | undefined> {
    if (from.join() === to.join()) return undefined;
    const before = whatIf.steps();
    // A what-if that changes nothing would hide the scenario's own texts.
    if (!changesRun(steps) && controls.every(({ own }, k) => own === to[k])) {
      for (let count = before.length; count > steps.length; count--) whatIf.undo();
      return undefined;
    }
    const next = await runs.step(from, to);
    if (!next.ok) return next.message;
    const isCurrent = whatIf.steps().at(-1) === before.at(-1) && updateSession()?.runs === runs;
    return isCurrent ? whatIf.push(next) : CHANGED;
  }

  function updateSession(): Session | undefined {
    const [original, all] = [whatIf.original(), whatIf.steps()];
    const written = scenario.written?.scenario?.controls;
    if (!original || !written || scenario.hasConflict || scenario.trialSeed !== undefined) return void endSession();
    const steps = all.slice(0, all.findLastIndex(({ isControl }) => !isControl) + 1);
    const failingText = original.code?.scenarioText;
    const text = steps.at(-1)?.text ?? failingText ?? all[0]?.base ?? scenario.currentText;
    if (session?.draft.text === text && session.original === original) return session;
    endSession();
    const draft = draftOf(text);
    if (draft === undefined) return undefined;
    const controls = failingText === undefined ? (draft.scenario.controls ?? []) : parameterControls(written, draft);
    const [base, cancellation] = [{ draft, controls, steps, original }, { isCancellationRequested: false }];
    session = {
      ...base,
      key: ++lastKey,
      runs: createControlRuns(base, cancellation),
      cancellation,
    };
    return session;
  }

  function endSession(): void {
    if (session !== undefined) {
      session.cancellation.isCancellationRequested = true;
      previous = { key: session.key, controls: session.controls };
    }
    session = undefined;
    previews = [];
  }

  function sessionOf(key: number): Session {
    if (session?.key !== key) throw new RequestError(CHANGED);
    return session;
  }

  function draftOf(text: string): Draft | undefined {
    const opened = openDraft(text, MODELS, scenario.files);
    return opened.ok ? opened.draft : undefined;
  }
}

/** A failing run of a search has its own faults and workload, so only the controls of parameters apply to it. */
function parameterControls(controls: readonly Control[], draft: Draft): Control[] {
  return controls.filter(({ path }) => path[0] === 'params').map((each) => ({ ...each, own: positionIn(draft, each) }));
}
