/**
 * Receives runs from the host. After an edit, the new run replaces the current one only once its first columns have
 * arrived, so that the view does not flicker during typing.
 */
import { isDrawnByMermaid } from '../../../src/trace/authored';
import { placingsOf } from '../../../src/diagram/scene/placings';
import { defaultLanes } from '../../../src/diagram/structure/lane-order';
import type { HostMessage, RestoredInvariant } from '../../../src/rpc/messages';
import { markOutdated } from '../../../src/rpc/outdated-narration';
import { spanFaults } from '../../../src/trace/story/spans';
import { createColumns } from './columns';
import type { CurrentStep } from '../steps/current-step';
import { createDetails } from './details';
import { createGhostView } from './ghost';
import type { VisibilityController } from '../visibility/hidden';
import { createRunPins } from './run-pins';
import { createRunTracks } from './run-tracks';
import { startSelection } from '../spans/span-selection';
import type { Run, StoreOptions } from '../store';
import type { StoreState } from '../store-state';
import { shouldShowStory } from '../visibility/story';

type RunMessage = Extract<HostMessage, { readonly type: 'open' | 'columns' | 'complete' | 'annotations' | 'ghost' }>;

/** Runs with fewer events arrive almost at once. */
const SHORT_RUN_EVENTS = 2_000;
/** The story of a scenario is far shorter than its run, so it is worth a longer wait. */
const SHORT_STORY_EVENTS = 50_000;
/** The details of this many events fit into their cache. */
const PRELOADED_EVENTS = 16_000;

/** Returns the handler for the host's messages about runs. */
export function createRunReceiver(
  state: StoreState,
  hidden: VisibilityController,
  current: CurrentStep,
  options: Omit<StoreOptions, 'view' | 'reopened'>,
): (message: RunMessage) => void {
  /** A run that has been opened but is not shown yet. */
  let incoming: Run | undefined;
  /** Settles when everything that the incoming run waits for has loaded. */
  let loading: Promise<unknown> | undefined;

  return function receive(message) {
    if (message.type === 'open') {
      incoming = newRun(message);
      loading = undefined;
      return;
    }
    const target =
      incoming?.number === message.run ? incoming : state.run?.number === message.run ? state.run : undefined;
    if (target === undefined) return;
    switch (message.type) {
      case 'columns':
        if (!target.columns.ingest(message.chunk)) return;
        if (target === incoming) return isHeldBack(target) ? undefined : show(target);
        hidden.grow();
        current.seek();
        return state.notify('grew');
      case 'complete':
        target.complete = true;
        target.missing = message.missing;
        target.restored = message.restored && eventsByInvariant(message.restored);
        target.unchecked = message.unchecked;
        target.resolved = message.resolved;
        // A `ghost` message has the newer one, and can arrive first.
        target.sentence ??= message.sentence;
        target.panels = message.panels;
        target.placings = target.ownPlacings = message.order && placingsOf(message.order);
        state.progress = undefined;
        if (target !== incoming) return onComplete();
        if (!isHeldBack(target)) {
          show(target);
          return onComplete();
        }
        return showWhenLoaded(target, [loadStory, loadLabels, loadExplanation, ...state.preloads]);
      case 'annotations':
        target.notes = message.notes;
        target.variants = message.variants;
        target.togetherNotes = message.togetherNotes;
        target.verdicts = message.verdicts;
        if (message.executions !== undefined) Object.assign(target.info, { executions: message.executions });
        if (message.outdated !== undefined) markOutdated(target.info, message.outdated);
        // Events with a note are part of the story, so request it again.
        if (target === state.run && target.complete) void loadStory(target).then(hidden.refreshStory);
        if (target === incoming && target.complete) showWhenLoaded(target, [loadStory]);
        return state.notify('annotations');
      case 'ghost':
        target.sentence = message.sentence ?? target.sentence;
        target.previous = message.ghost && createGhostView(message.ghost);
        target.ghost = state.view.differences ? target.previous : undefined;
        if (target === state.run) hidden.refreshStory();
        if (target.complete && target.sentence?.highlight !== undefined) addHighlightToStory(target);
        return state.notify('annotations');
    }
  };

  /** The story of a what-if can precede its verdict, which may highlight routine messages. */
  function addHighlightToStory(target: Run): void {
    const earlier = loading;
    const reload = async (): Promise<void> => {
      if (target === incoming) await earlier;
      if (!omitsVerdict(target)) return;
      await loadStory(target);
      if (target === state.run) hidden.refreshStory();
    };
    if (target === incoming) showWhenLoaded(target, [reload]);
    else void reload();
  }

  function showWhenLoaded(target: Run, loads: readonly ((run: Run) => Promise<void>)[]): void {
    const loaded = Promise.all([loading, ...loads.map((load) => load(target))]);
    loading = loaded;
    void loaded.then(() => {
      if (loading !== loaded || target !== incoming) return;
      show(target);
      onComplete();
    });
  }

  function show(next: Run): void {
    // A link or the reader has selected all branches of a diagram, which only the sequence view can show.
    if (next.info.executions?.isWhole === true && state.run !== undefined)
      state.view = { ...state.view, tab: 'sequence', seeAs: '' };
    state.run = next;
    incoming = undefined;
    if (next.info.authoredLines !== undefined && !state.view.openedAsSequence) {
      // A story without branches opens like a lesson, as a space-time diagram.
      const isSequence = isDrawnByMermaid(next.info) || next.info.executions?.isWhole === true;
      state.view = { ...state.view, ...(isSequence && { tab: 'sequence' }), openedAsSequence: true };
    }
    hidden.startRun();
    current.startRun(next);
    state.notify('run');
    state.notify('step');
    startSelection(state, hidden, current);
  }

  function onComplete(): void {
    hidden.complete();
    current.seek();
    const { run } = state;
    if (run !== undefined && run.omitted === undefined) void loadStory(run).then(hidden.refreshStory);
    if (run?.info.hasSpans === true && run.explanation === undefined)
      void loadExplanation(run).then(() => {
        if (run !== state.run) return;
        current.seek();
        startSelection(state, hidden, current);
        state.notify('annotations');
      });
    state.notify('progress');
    state.notify('grew');
  }

  /** A short run is held back until its story, its labels and its analysis are known, so that it is drawn once. */
  function isHeldBack(target: Run): boolean {
    const { provisional, hasSpans, kind, bundled } = target.info;
    if (target.info.authoredLines !== undefined) return true;
    // The preview of a large file must appear at once.
    if (provisional === true && hasSpans === true) return false;
    const waitsForStory =
      options.fetchStory !== undefined && (kind === 'scenario' || shouldShowStory(target, state.view));
    const maxEvents =
      kind === 'scenario' && shouldShowStory(target, state.view) ? SHORT_STORY_EVENTS : SHORT_RUN_EVENTS;
    return (waitsForStory || hasSpans === true) && (bundled || target.columns.length < maxEvents);
  }

  async function loadLabels({ details, tracks }: Run): Promise<void> {
    await Promise.all([details.load(0, PRELOADED_EVENTS), tracks.load(PRELOADED_EVENTS)]);
  }

  async function loadExplanation(target: Run): Promise<void> {
    if (target.info.hasSpans !== true) return;
    // The request fails if the host has replaced the run.
    target.explanation = await options.fetchExplanation?.(target.number).catch(() => undefined);
    if (target.explanation !== undefined) target.columns.addFaults(spanFaults(target.explanation));
  }

  async function loadStory(target: Run): Promise<void> {
    try {
      const story = await options.fetchStory?.(target.number);
      [target.omitted, target.likeness, target.system] = [story?.omitted, story?.likeness, story?.system];
    } catch {
      // The host serves only the latest run.
    }
  }

  function newRun({ run: number, info, notes, verdicts }: Extract<RunMessage, { readonly type: 'open' }>): Run {
    const columns = createColumns(info.header.nodes, defaultLanes(info.header));
    const onArrive = (): void => {
      if (state.run === created) state.notify('details');
    };
    const created: Run = {
      number,
      info,
      columns,
      details: createDetails(
        () => columns.length,
        (from, to) => options.fetchDetails(number, from, to),
        onArrive,
      ),
      tracks: createRunTracks(columns, (from, to) => options.fetchTracks(number, from, to), onArrive),
      notes,
      verdicts,
      placings: undefined,
      pins: createRunPins(
        () => state.view.pins,
        () => columns.length,
        (pin, from, to) =>
          options.fetchField?.(number, pin, from, to) ?? Promise.resolve({ from, to, events: [], texts: [] }),
        onArrive,
      ),
      complete: false,
      missing: [],
    };
    return created;
  }
}

function eventsByInvariant(restored: readonly RestoredInvariant[]): ReadonlyMap<string, readonly number[]> {
  const events = new Map<string, number[]>();
  for (const { invariant, event } of restored) {
    const list = events.get(invariant);
    if (list === undefined) events.set(invariant, [event]);
    else list.push(event);
  }
  return events;
}

function omitsVerdict({ sentence, omitted }: Run): boolean {
  const { events = [], votes = [] } = sentence!.highlight ?? {};
  return [sentence!.event, ...events, ...votes.map(({ event }) => event)].some((event) => omitted?.[event] === 1);
}
