/**
 * The node states at the current step, requested from the host. Only one refresh runs at a time, so holding an arrow
 * key skips the intermediate steps.
 */
import type { NodeState } from '../../../src/rpc/messages';
import type { Store } from '../store';

export interface States {
  /** The states at the last requested step, which may lag behind the current one. */
  readonly nodes: readonly NodeState[];
  /** The states at the preceding step; undefined at the first. */
  readonly previous: readonly NodeState[] | undefined;
  onChange(listener: () => void): void;
}

const MAX_CACHED_STEPS = 64;
/** A drag replaces its preview before a response can arrive, so the request waits until the pointer rests. */
const PREVIEW_DELAY_MS = 150;

export function createStates(
  store: Store,
  fetch: (run: number, step: number) => Promise<readonly NodeState[]>,
): States {
  const listeners: (() => void)[] = [];
  const cache = new Map<number, readonly NodeState[]>();
  let cachedRun = -1;
  let isLoading = false;
  let previewTimer: ReturnType<typeof setTimeout> | undefined;
  let nodes: readonly NodeState[] = [];
  let previous: readonly NodeState[] | undefined;
  store.on('run', update);
  store.on('step', update);

  return {
    get nodes() {
      return nodes;
    },
    get previous() {
      return previous;
    },
    onChange: (listener) => listeners.push(listener),
  };

  function update(): void {
    clearTimeout(previewTimer);
    if (isLoading) return;
    if (store.run?.info.preview === undefined) void refresh();
    else previewTimer = setTimeout(() => void refresh(), PREVIEW_DELAY_MS);
  }

  async function refresh(): Promise<void> {
    const { run, step } = store;
    if (run === undefined || run.columns.length === 0) return;
    isLoading = true;
    if (cachedRun !== run.number) {
      cache.clear();
      cachedRun = run.number;
    }
    try {
      const [currentStates, previousStates] = await Promise.all([
        statesAt(run.number, store.endOf(step)),
        previousStep(step) >= 0 ? statesAt(run.number, store.endOf(previousStep(step))) : undefined,
      ]);
      if (store.run === run) publish(currentStates, previousStates);
    } catch {
      // The host serves only the latest run. The next change sends a new request.
    } finally {
      isLoading = false;
    }
    if (store.run !== run || store.step !== step) update();
  }

  /** In the story, compares with the previous row, or the changes made by omitted events would never be highlighted. */
  function previousStep(step: number): number {
    const { rows, moments } = store.visible;
    if (moments !== undefined) return moments.all[moments.rowAt(step) - 1]?.events[0] ?? -1;
    return store.showsStory && rows !== undefined ? rows.eventAt(rows.before(step) - 1) : step - 1;
  }

  async function statesAt(run: number, step: number): Promise<readonly NodeState[]> {
    const cached = cache.get(step);
    if (cached !== undefined) return cached;
    const states = await fetch(run, step);
    if (cachedRun === run) {
      cache.set(step, states);
      if (cache.size > MAX_CACHED_STEPS) cache.delete(cache.keys().next().value!);
    }
    return states;
  }

  function publish(currentStates: readonly NodeState[], previousStates: readonly NodeState[] | undefined): void {
    nodes = currentStates;
    previous = previousStates;
    for (const listener of listeners) listener();
  }
}
