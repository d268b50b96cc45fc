/**
 * Controls which events are hidden: by a filter, the span focus, hidden lanes, folds or the story. Any change rebuilds the rows, and
 * going to a hidden event reveals it.
 */
import { nearestVisible } from '../../../src/diagram/structure/rows';
import { lastEventOfLine } from '../../../src/trace/authored';
import { afterFrame } from '../after-frame';
import type { Store } from '../store';
import { lastShownEvent } from '../steps/visit';
import type { StoreState } from '../store-state';
import { focusMaskOf } from './focus';
import { PROVISIONAL_STORY, endOfRow, gapAround, positionInStory, shouldShowStory, storyFrom } from './story';
import type { Gap, Story } from './story';
import { LANE_INPUTS, storyLanes } from './story-lanes';
import type { ViewState } from '../view/view-state';
import { ALL_LANES, createVisible } from './visible';
import type { VisibilityRules, Visible } from './visible';

export interface VisibilityController extends Pick<
  Store,
  | 'showsStory'
  | 'rowInStory'
  | 'endOf'
  | 'filtered'
  | 'filterBytes'
  | 'setHidden'
  | 'toggleFold'
  | 'showAll'
  | 'setVisit'
> {
  readonly visible: Visible;
  /** Resets the filter and the folds for a new run. */
  startRun(): void;
  /** Call when events were appended. */
  grow(): void;
  /** Call when the run is complete. */
  complete(): void;
  /** Rebuilds the story after its inputs have changed. */
  refreshStory(): void;
  /** Call when the focused span has changed. */
  refreshFocus(): void;
  /** Call after a change of the view state, with its previous value. */
  viewChanged(previous: ViewState): void;
  /** Reveals a hidden event, by removing only what hides it. */
  reveal(event: number): void;
  /** Clears the open story gap if `event` is outside it, and returns true if so. Its rows stay until `closeGap`. */
  leaveGap(event: number): boolean;
  /** Removes the rows of the cleared gap, unless another gap has opened. */
  closeGap(): void;
}

/** `canFetchStory` is false if the host provides no story. */
export function createVisibilityController(state: StoreState, canFetchStory: boolean): VisibilityController {
  const visible = createVisible();
  let filter: Uint8Array | undefined;
  /** First events of the folds that the user has expanded. */
  let unfolded: ReadonlySet<number> = new Set();
  let cancelFoldJob: (() => void) | undefined;
  let buildTimer: ReturnType<typeof setTimeout> | undefined;
  /** The event being revealed while the rows are rebuilt, or -1. */
  let revealing = -1;
  /** The story, if it is shown, and its open gap. */
  let story: Story | undefined;
  let gap: Gap | undefined;

  return {
    visible,
    get showsStory() {
      return story !== undefined;
    },
    rowInStory(event) {
      const { steps, rows } = visible;
      if (steps !== undefined) return { row: Math.max(1, steps.rowAt(event) + 1), rows: steps.all.length };
      return story?.hidden === undefined || rows === undefined
        ? undefined
        : positionInStory(rows, filter === undefined ? gap : undefined, event);
    },
    endOf,
    get filtered() {
      return filter !== undefined;
    },
    get filterBytes() {
      return filter?.byteLength ?? 0;
    },
    setHidden(next) {
      if (filter === next) return;
      filter = next;
      recompute();
    },
    toggleFold(event) {
      const repeat = visible.repeatOf(event);
      if (repeat === undefined || !visible.folding) return false;
      const folded = visible.foldOf(event) !== undefined;
      const next = new Set(unfolded);
      if (folded) next.add(repeat.from);
      else next.delete(repeat.from);
      unfolded = next;
      recompute();
      state.announce(
        folded ? `Unfolded: ${repeat.to - repeat.from} events` : `Folded: ${repeat.to - repeat.from} events`,
      );
      return true;
    },
    showAll() {
      if (visible.rows === undefined && visible.lanes === undefined) return;
      filter = undefined;
      state.view = { ...state.view, hiddenLanes: [], folds: 'off' };
      recompute();
      state.notify('view');
      state.announce('All events are shown');
    },
    setVisit(visit) {
      if (state.run === undefined) return;
      state.run.visit = visit;
      recompute();
      state.notify('view');
    },
    startRun() {
      filter = undefined;
      unfolded = new Set();
      revealing = -1;
      rebuildStory();
      visible.reset(state.run?.columns, currentRules());
    },
    grow: () => visible.grow(false),
    complete() {
      visible.grow(true);
      startFoldJob();
    },
    refreshStory() {
      const previous = story;
      rebuildStory();
      if (story !== previous) recompute();
      state.notify('view');
    },
    refreshFocus() {
      gap = undefined;
      recompute();
    },
    viewChanged(previous) {
      const { view } = state;
      const previousStory = story;
      if (
        view.show !== previous.show ||
        view.settings !== previous.settings ||
        view.differences !== previous.differences ||
        view.seeAs !== previous.seeAs
      )
        rebuildStory();
      if (
        story !== previousStory ||
        view.folds !== previous.folds ||
        LANE_INPUTS.some((key) => view[key] !== previous[key])
      )
        recompute();
    },
    reveal,
    leaveGap(event) {
      if (gap === undefined || (event >= gap.from && event < gap.to)) return false;
      gap = undefined;
      return true;
    },
    closeGap() {
      if (gap === undefined) recompute();
    },
  };

  function endOf(event: number): number {
    const { run } = state;
    if (run === undefined || story === undefined) return event;
    const { authoredLines } = run.info;
    if (authoredLines !== undefined && run.seenBy === undefined)
      return lastEventOfLine(authoredLines, event, run.columns);
    const { moments } = visible;
    const end = moments === undefined ? endOfRow(run, story, event) : (moments.all[moments.rowAt(event)]?.to ?? 0) - 1;
    // A question may hide the rest of the row.
    const limit = lastShownEvent(state);
    return Math.max(event, event <= limit ? Math.min(end, limit) : end);
  }

  function rebuildStory(): void {
    const { run, view } = state;
    gap = undefined;
    if (run === undefined || !shouldShowStory(run, view)) story = undefined;
    else if (run.omitted !== undefined) story = storyFrom(run.omitted, run, view.seeAs !== '');
    else story = run.complete || !canFetchStory ? undefined : PROVISIONAL_STORY;
  }

  function currentRules(): VisibilityRules {
    const { run, view } = state;
    // Automatic folds could hide a difference in a comparison, a failure among repeated calls, or an author's line.
    const isExempt = (run?.info.comparison ?? run?.info.authoredLines) !== undefined || run?.info.hasSpans === true;
    const folds = view.folds === 'auto' && isExempt ? 'off' : view.folds;
    const focus = run && focusMaskOf(run);
    const hasStoryLanes = run !== undefined && story !== undefined && filter === undefined;
    // A search filter overrides the story, so that all matches are visible.
    return {
      filter,
      outside: focus?.outside,
      ...(filter === undefined ? { story, gap } : {}),
      lanes: view.hiddenLanes,
      order: view.laneOrder,
      storyLanes: focus?.lanes ?? (hasStoryLanes ? storyLanes(run, view, gap) : ALL_LANES),
      folds,
      unfolded,
    };
  }

  /** Recomputes the visible events. If the current step becomes hidden, it moves to the nearest visible event. */
  function recompute(): void {
    visible.reset(state.run?.columns, currentRules());
    continueBuild();
  }

  /** Builds the rows of a long trace between frames. The old rows stay until it is done. */
  function continueBuild(): void {
    clearTimeout(buildTimer);
    if (!visible.building) return onRowsBuilt();
    const startedRun = state.run;
    const runSlice = (): void => {
      if (state.run !== startedRun || !visible.building) return;
      if (visible.build()) onRowsBuilt();
      else buildTimer = setTimeout(runSlice, 0);
    };
    buildTimer = setTimeout(runSlice, 0);
  }

  function onRowsBuilt(): void {
    startFoldJob();
    state.notify('visible');
    const pendingReveal = revealing;
    revealing = -1;
    // The event may be hidden for another reason too.
    if (pendingReveal >= 0 && pendingReveal === state.step && visible.hiddenBy(pendingReveal) !== undefined)
      return reveal(pendingReveal);
    const next = nearestVisible(visible.rows, state.step);
    if (next === state.step || next < 0 || state.run === undefined) return;
    // This keeps the user's selected event, which the next run returns to if it is visible there.
    state.step = next;
    state.notify('step');
  }

  /** Searches a long trace for repeated exchanges between frames, and folds them when the search is complete. */
  function startFoldJob(): void {
    cancelFoldJob?.();
    const startedRun = state.run;
    const runSlice = (until: number): void => {
      if (state.run !== startedRun) return;
      if (!visible.findFolds(until)) cancelFoldJob = afterFrame(runSlice);
      else if (visible.stale) recompute();
    };
    runSlice(0);
  }

  function reveal(event: number): void {
    const { run } = state;
    const reason = visible.hiddenBy(event);
    if (reason === undefined || run === undefined) return;
    // Only `widenTo` changes the focus.
    if (focusMaskOf(run)?.outside[event] === 1) return;
    const name = run.columns.nodes[run.columns.node[event]!]?.id ?? '';
    if (reason === 'lane') {
      state.view = { ...state.view, hiddenLanes: state.view.hiddenLanes.filter((each) => each !== name) };
      state.announce(`The lifeline of ${name} is shown again`);
    } else if (reason === 'story') {
      if (story?.hidden === undefined) return;
      gap = gapAround(story, event);
    } else if (reason === 'fold') {
      unfolded = new Set([...unfolded, visible.repeatOf(event)?.from ?? event]);
      state.announce('What repeats here is unfolded');
    } else if (reason === 'filter' && filter !== undefined) {
      filter = filter.slice();
      filter[event] = 0;
      state.announce(`Event ${event} is shown in spite of the filter`);
    }
    visible.reset(run.columns, currentRules());
    if (visible.building) {
      revealing = event;
      continueBuild();
    } else {
      state.notify('visible');
      // The event may be hidden for another reason too.
      reveal(event);
    }
    if (reason === 'lane') state.notify('view');
  }
}
