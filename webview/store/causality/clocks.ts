/**
 * Logical clocks of the current run, computed lazily. A short trace is computed synchronously, so that readings do not
 * appear late. A long one is computed between frames; readings are undefined until then, and listeners are notified.
 * While the story is shown, the readings are those of its marks.
 */
import { storyClocks, suppliesClocks } from '../../../src/diagram/content/clocks/story-clocks';
import type { StoryClocks } from '../../../src/diagram/content/clocks/story-clocks';
import { createHybridClocks } from '../../../src/trace/clocks/hybrid';
import type { HybridClocks, HybridReading } from '../../../src/trace/clocks/hybrid';
import { createLamportClocks } from '../../../src/trace/clocks/lamport';
import type { LamportClocks } from '../../../src/trace/clocks/lamport';
import { createVectorClocks, vectorAt } from '../../../src/trace/clocks/vector';
import type { VectorClocks, VectorReading } from '../../../src/trace/clocks/vector';
import { wallClocks } from '../../../src/trace/clocks/wall';
import type { ClockChange, WallClocks } from '../../../src/trace/clocks/wall';
import type { Readings as LogicalReadings } from '../../../src/trace/clocks/labels';
import { afterFrame } from '../after-frame';
import type { Run, Store } from '../store';

/** Each method also returns undefined while its clock is being computed. */
export interface Readings extends LogicalReadings {
  hybrid(event: number): HybridReading | undefined;
  /**
   * Returns the vector clock of one event. If the trace is too wide to store all vectors, this walks the event's past.
   */
  singleVector(event: number): VectorReading | undefined;
  /** Returns the wall clock reading of the event's node. `known` is false if the reading is assumed. */
  wall(event: number): { readonly readingUs: number; readonly known: boolean } | undefined;
}
export interface ClockStore extends Readings {
  /** Returns the wall clock reading of any node at the time of an event. */
  wallOf(node: number, event: number): { readonly readingUs: number; readonly known: boolean } | undefined;
  /** Notifies when missing readings become available. */
  onChange(listener: () => void): void;
}

/** Number of events processed between two checks of the deadline. */
const EVENTS_PER_BATCH = 1_000;
/** Traces up to this length are computed synchronously. */
const MAX_SYNC_EVENTS = 20_000;

export function createClocks(store: Store, fetchChanges: (run: number) => Promise<readonly ClockChange[]>): ClockStore {
  const listeners: (() => void)[] = [];
  let currentRun: Run | undefined;
  let lamport: LamportClocks | undefined;
  let vector: VectorClocks | undefined;
  let hybrid: HybridClocks | undefined;
  let story: (Pick<Store['visible'], 'moments' | 'lanes'> & { readonly clocks: StoryClocks }) | undefined;
  let walls: WallClocks | undefined;
  /** Cache of the last vector computed by walking the past. */
  let lastSingleVector: { readonly event: number; readonly reading: VectorReading | undefined } | undefined;
  /** Status of the request for clock changes. `wanted` means that it is sent once the trace is complete. */
  let requestStatus: 'unwanted' | 'wanted' | 'fetched' = 'unwanted';
  /** The first event whose reading was requested before it was computed. */
  let firstMissing = Infinity;

  store.on('run', reset);
  store.on('grew', () => {
    if (store.run?.complete === true && requestStatus === 'wanted') requestChanges();
  });

  const ofEvents: Omit<Readings, 'wall'> = {
    lamport(event) {
      const run = syncRun();
      if (run === undefined) return undefined;
      lamport ??= createLamportClocks(run.columns);
      computeUpTo(lamport, event);
      return lamport.at(event);
    },
    vector: (event) => (ensureVector(event) ? vector!.at(event) : undefined),
    vectorSize: (event) => (ensureVector(event) ? vector!.sizeAt(event) : undefined),
    hybrid(event) {
      const run = syncRun();
      const loaded = loadWalls();
      if (run === undefined || loaded === undefined) return undefined;
      hybrid ??= createHybridClocks(run.columns, loaded);
      computeUpTo(hybrid, event);
      return hybrid.at(event);
    },
    singleVector(event) {
      const run = syncRun();
      if (run === undefined) return undefined;
      if (ensureVector(event)) return vector!.at(event);
      if (!vector!.full) return undefined;
      if (lastSingleVector?.event !== event) lastSingleVector = { event, reading: vectorAt(run.columns, event) };
      return lastSingleVector.reading;
    },
  };

  return {
    get vectorNodes() {
      return ofStory()?.vectorNodes;
    },
    lamport: (event) => (ofStory() ?? ofEvents).lamport(event),
    vector: (event) => (ofStory() ?? ofEvents).vector(event),
    vectorSize: (event) => (ofStory() ?? ofEvents).vectorSize(event),
    hybrid: (event) => (ofStory() ?? ofEvents).hybrid(event),
    singleVector: (event) => (ofStory()?.vector ?? ofEvents.singleVector)(event),
    wall(event) {
      const run = syncRun();
      return run === undefined || event >= run.columns.length ? undefined : wallAt(run.columns.node[event]!, event);
    },
    wallOf: wallAt,
    onChange: (listener) => void listeners.push(listener),
  };

  function wallAt(node: number, event: number): { readonly readingUs: number; readonly known: boolean } | undefined {
    const run = syncRun();
    if (run === undefined || event >= run.columns.length) return undefined;
    const loaded = loadWalls();
    return loaded && { readingUs: loaded.at(node, event, run.columns.t[event]!), known: loaded.known(node) };
  }

  /** Returns undefined until the host has responded. */
  function loadWalls(): WallClocks | undefined {
    if (walls === undefined) requestChanges();
    return walls;
  }

  /** Returns undefined if the clocks count every event. */
  function ofStory(): StoryClocks | undefined {
    const run = syncRun();
    const { moments, lanes } = store.visible;
    if (run === undefined || moments === undefined || suppliesClocks(run.info.header)) return undefined;
    const { columns } = run;
    if (story?.moments !== moments || story.lanes !== lanes) {
      const count = lanes?.count ?? columns.nodes.length;
      story = { moments, lanes, clocks: storyClocks(columns, moments, { count, order: lanes }, loadWalls) };
    }
    return story.clocks;
  }

  function syncRun(): Run | undefined {
    if (store.run !== currentRun) reset();
    return currentRun;
  }

  function reset(): void {
    currentRun = store.run;
    lamport = vector = hybrid = story = walls = lastSingleVector = undefined;
    requestStatus = 'unwanted';
    firstMissing = Infinity;
  }

  /** Requests the clock changes, or defers the request until the trace is complete. */
  function requestChanges(): void {
    const run = currentRun;
    if (run === undefined || requestStatus === 'fetched') return;
    requestStatus = run.complete ? 'fetched' : 'wanted';
    if (!run.complete) return;
    fetchChanges(run.number).then(
      (changes) => {
        if (run !== currentRun) return;
        walls = wallClocks(changes);
        notifyListeners();
      },
      // The run was replaced, and the new one sends its own request.
      () => undefined,
    );
  }

  /** Returns true if the event's vector is available. Otherwise schedules it, unless the trace is too wide. */
  function ensureVector(event: number): boolean {
    const run = syncRun();
    if (run === undefined) return false;
    vector ??= createVectorClocks(run.columns);
    if (!vector.full) computeUpTo(vector, event);
    return event < vector.length;
  }

  /** Computes a clock up to `event`: synchronously in a short trace, and otherwise between frames. */
  function computeUpTo(clocks: { readonly length: number; update(work: number): boolean }, event: number): void {
    const total = currentRun!.columns.length;
    if (clocks.length < total && total <= MAX_SYNC_EVENTS) clocks.update(Infinity);
    if (event < clocks.length || event >= total) return;
    firstMissing = Math.min(firstMissing, event);
    afterFrame(runSlice);
  }

  function runSlice(until: number): void {
    if (syncRun() === undefined) return;
    let done = false;
    while (!done && performance.now() < until) {
      done = true;
      for (const clocks of [lamport, vector, hybrid])
        if (clocks !== undefined && !clocks.update(EVENTS_PER_BATCH)) done = false;
    }
    if (!done) afterFrame(runSlice);
    const isAvailable = [lamport, vector, hybrid].every(
      (clocks) => clocks === undefined || clocks.length > firstMissing || (clocks === vector && vector.full),
    );
    if (!isAvailable && !done) return;
    firstMissing = Infinity;
    notifyListeners();
  }

  function notifyListeners(): void {
    for (const listener of listeners) listener();
  }
}
