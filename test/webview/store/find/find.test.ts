import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { HostMessage, Requests } from '../../../../src/rpc/messages';
import { createQueryMatcher } from '../../../../src/trace/find/match';
import { parseQuery } from '../../../../src/trace/find/parse';
import { vocabularyOf } from '../../../../src/trace/find/vocabulary';
import type { Trace } from '../../../../src/trace/trace';
import { createFind } from '../../../../webview/store/find/find';
import type { Find } from '../../../../webview/store/find/find';
import { createStore } from '../../../../webview/store/create-store';
import type { Store } from '../../../../webview/store/store';
import { DEFAULT_VIEW } from '../../../../webview/store/view/view-state';
import type { ViewState } from '../../../../webview/store/view/view-state';
import { LOST_REPLY, traceOfSteps } from '../../../trace/traces';
import type { Step } from '../../../trace/traces';
import { chunksOf } from '../../chunks';

const trace = traceOfSteps(LOST_REPLY);
const REPLIES = [7, 8, 14, 15];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Fixture {
  readonly store: Store;
  readonly find: Find;
  /** Query text of each request to the host. */
  readonly requests: string[];
  show(run: number, source: Trace, cuts?: readonly number[]): { next(): void };
}

/** Creates a store and a search. The mock host scans `eventsAtOnce` events per request. */
function setUp(view: Partial<ViewState> = {}, eventsAtOnce = 5): Fixture {
  const store = createStore({
    view: { ...DEFAULT_VIEW, ...view },
    fetchDetails: () => Promise.resolve({ details: [] }),
    fetchTracks: () => new Promise(() => undefined),
  });
  const requests: string[] = [];
  let currentTrace = trace;
  const search = async ({ text, from }: Requests['find']['args']): Promise<Requests['find']['result']> => {
    requests.push(text);
    const matcher = createQueryMatcher(currentTrace, parseQuery(text).query!);
    const to = Math.min(currentTrace.length, from + eventsAtOnce);
    const hits = Array.from({ length: to - from }, (_, k) => from + k).filter((i) => matcher.test(i));
    await Promise.resolve();
    return { from, to, hits: Int32Array.from(hits), done: to === currentTrace.length };
  };
  const find = createFind(store, search, () => Promise.resolve(vocabularyOf(currentTrace)));
  return {
    store,
    find,
    requests,
    show(run, source, cuts = []) {
      currentTrace = source;
      const messages: HostMessage[] = [
        {
          type: 'open',
          run,
          info: { title: 'T', kind: 'trace', header: source.header, covers: [], readOnly: true, bundled: false },
          notes: [],
          verdicts: [],
        },
        ...chunksOf(source, cuts).map((chunk): HostMessage => ({ type: 'columns', run, chunk })),
        { type: 'complete', run, total: source.length, missing: [] },
      ];
      const next = (): void => store.receive(messages.shift()!);
      if (cuts.length === 0) while (messages.length > 0) next();
      return { next };
    },
  };
}
const settled = (): Promise<unknown> => vi.advanceTimersByTimeAsync(200);
const hitsOf = ({ hits }: Find): number[] => Array.from({ length: hits.length }, (_, k) => hits.at(k));

test('debounces input, fetches hits in pages and wraps around when navigating', async () => {
  const { store, find, requests, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('type:Rep');
  find.setText('type:Reply');
  expect(requests).toEqual([]);
  await settled();
  expect(requests).toEqual(Array(4).fill('type:Reply'));
  expect([hitsOf(find), find.done, find.isHit(8), find.isHit(9)]).toEqual([REPLIES, true, true, false]);
  const steps = [1, 1, 1, 1, 1, -1].map((direction) => {
    find.go(direction as 1 | -1);
    return store.step;
  });
  expect(steps).toEqual([7, 8, 14, 15, 7, 15]);
});

test('attributes the hits to their own query while the next one is debounced', async () => {
  const { find, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('type:Reply');
  await settled();
  find.setText('is:violation');
  expect([find.searchedText, hitsOf(find)]).toEqual(['type:Reply', REPLIES]);
  await settled();
  expect([find.searchedText, hitsOf(find)]).toEqual(['is:violation', [13]]);
});

test('defers navigation until the first hit is found', async () => {
  const { store, find, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('is:violation');
  await vi.advanceTimersByTimeAsync(80);
  find.go(1);
  await settled();
  expect(store.step).toBe(13);
});

test('searches for the current text when Enter is pressed during the debounce', async () => {
  const { store, find, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('type:Reply');
  find.go(1);
  await settled();
  expect(store.step).toBe(7);
  // Hits of the previous query are not used.
  find.setText('is:violation');
  find.go(1);
  await settled();
  expect(store.step).toBe(13);
});

test('reports an invalid query without sending a request', async () => {
  const { find, requests, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('kind:los');
  await settled();
  expect([find.active, requests.length, find.problems[0]?.suggestion]).toEqual([false, 0, 'lose']);
  find.setText('node:alic');
  await settled();
  expect([find.active, find.hits.length, find.problems[0]?.suggestion]).toEqual([true, 0, 'alic*']);
});

test('applies a filter after the search completes and keeps it until Show All', async () => {
  const { store, find, show } = setUp();
  show(1, trace);
  find.show();
  find.setText('type:Reply');
  await settled();
  find.setFilter(true);
  expect(store.visible.hidden).toBe(trace.length - REPLIES.length);
  expect(store.visible.hiddenBy(0)).toBe('filter');
  find.close();
  expect(store.filtered).toBe(true);
  // The old filter stays until the search for the new text completes.
  find.show();
  find.setText('kind:lose');
  expect(store.visible.hidden).toBe(trace.length - REPLIES.length);
  await settled();
  expect(store.visible.hidden).toBe(trace.length - 1);
  store.showAll();
  expect(find.filter).toBe(false);
  expect(store.visible.hidden).toBe(0);
});

test('continues as the trace grows and restarts for a new run', async () => {
  const { store, find, show } = setUp({ findOpen: true, findText: 'type:Reply', findFilter: true });
  const arriving = show(1, trace, [9, 12]);
  arriving.next();
  arriving.next();
  await settled();
  expect(hitsOf(find)).toEqual([7, 8]);
  arriving.next();
  arriving.next();
  await settled();
  expect(hitsOf(find)).toEqual(REPLIES);
  expect(store.visible.hidden).toBe(trace.length - 4);
  arriving.next();
  show(2, traceOfSteps(LOST_REPLY.slice(0, 10)));
  await settled();
  expect(hitsOf(find)).toEqual([7, 8]);
  expect(store.visible.hidden).toBe(8);
});

test('clears the hits on close and keeps a history of unique queries, newest first', async () => {
  const { store, find, show } = setUp();
  show(1, trace);
  find.show();
  for (const text of ['kind:lose', 'alice', 'kind:lose', 'kind:']) {
    find.setText(text);
    find.addToHistory();
  }
  expect(store.view.queries).toEqual(['kind:lose', 'alice']);
  find.setText('alice');
  await settled();
  expect(find.active).toBe(true);
  find.close();
  expect([find.active, find.isHit(2), find.hits.length]).toEqual([false, false, 0]);
  expect(store.view.findText).toBe('alice');
});

test(
  'removes hits that a node cannot know between frames, without exposing them in the meantime',
  { tags: 'slow' },
  async () => {
    const many = traceOfSteps(
      Array.from({ length: 50_000 }, (_, i): Step => ({
        t: i,
        node: i % 2 === 0 ? 'a' : 'b',
        kind: 'state',
        set: { i },
      })),
    );
    const { store, find, show } = setUp({}, 50_000);
    show(1, many);
    find.show();
    find.setText('kind:state');
    await settled();
    expect(find.hits.length).toBe(50_000);
    store.goTo(49_998);
    const known = {
      kind: 'node-view' as const,
      name: 'a',
      event: 49_998,
      knows: (event: number) => event % 2 === 0,
      last: () => -1,
    };
    store.run!.seenBy = known;
    const version = find.version;
    expect(hitsOf(find).filter((event) => !known.knows(event))).toEqual([]);
    expect(find.hits.length).toBeLessThan(25_000);
    await settled();
    expect([find.hits.length, find.version > version]).toEqual([25_000, true]);
    // Hits that the node already knew stay visible while the rest are checked.
    store.run!.seenBy = { ...known, event: 49_999 };
    expect(find.hits.length).toBe(25_000);
    // Another node may know less, so navigation waits until the hits are checked again.
    store.run!.seenBy = {
      kind: 'node-view',
      name: 'b',
      event: 9,
      knows: (event) => event === 9 || event === 45_001,
      last: () => -1,
    };
    find.go(-1);
    expect(hitsOf(find).every((event) => event === 9)).toBe(true);
    await settled();
    expect([hitsOf(find), store.step]).toEqual([[9, 45_001], 45_001]);
  },
);

test('searches again when notes arrive', async () => {
  const { store, find, requests, show } = setUp({}, 1000);
  show(1, trace);
  find.show();
  find.setText('died');
  await settled();
  const before = requests.length;
  store.receive({ type: 'annotations', run: 1, notes: [{ event: 8, text: 'Only its answer died.' }], verdicts: [] });
  await settled();
  expect(requests.length).toBe(before + 1);
  store.setLinearizationMarks(undefined);
  await settled();
  expect(requests.length).toBe(before + 1);
});
