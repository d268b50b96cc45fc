import { describe, expect, test } from 'vitest';
import type { Likeness } from '../../../../src/diagram/structure/equal-nodes';
import type { DocumentInfo, HostMessage } from '../../../../src/rpc/messages';
import { createStore } from '../../../../webview/store/create-store';
import type { Store } from '../../../../webview/store/store';
import { DEFAULT_VIEW } from '../../../../webview/store/view/view-state';
import type { ViewState } from '../../../../webview/store/view/view-state';
import { chunksOf, traceOfRows } from '../../chunks';
import type { Row } from '../../chunks';

/**
 * The story shows events 0, 3 and 6. Event 7 is omitted but belongs to the step of event 6, as they are simultaneous.
 */
const ROWS: readonly Row[] = [
  [0, 0, 'send', 'Ping'],
  [1, 1, 'timer-set', 'x'],
  [2, 1, 'timer', 'x'],
  [3, 1, 'lose', 'Pong'],
  [4, 0, 'timer-set', 'y'],
  [5, 0, 'timer', 'y'],
  [6, 0, 'note', 'end'],
  [6, 0, 'state', 'z'],
];
const OMITTED = Uint8Array.from([0, 1, 1, 0, 1, 1, 0, 1]);

async function openStore(
  view: Partial<ViewState> = {},
  info: Partial<DocumentInfo> = {},
  omitted = OMITTED,
  reopened = false,
  likeness: readonly Likeness[] = [],
): Promise<Store> {
  const store = createStore({
    reopened,
    view: { ...DEFAULT_VIEW, ...view },
    fetchDetails: () => Promise.resolve({ details: [] }),
    fetchTracks: (_, from) => Promise.resolve({ from, to: from, of: {}, texts: [] }),
    fetchStory: () => Promise.resolve({ omitted, likeness }),
  });
  const trace = traceOfRows(ROWS);
  const run = new Promise<void>((resolve) => store.on('grew', resolve));
  const open: HostMessage = {
    type: 'open',
    run: 1,
    info: { title: 'T', kind: 'scenario', header: trace.header, covers: [], readOnly: false, bundled: false, ...info },
    notes: [],
    verdicts: [],
  };
  store.receive(open);
  for (const chunk of chunksOf(trace)) store.receive({ type: 'columns', run: 1, chunk });
  store.receive({ type: 'complete', run: 1, total: trace.length, missing: [] });
  await run;
  await Promise.resolve();
  return store;
}

describe('story view', () => {
  test('shows the story of the notes that arrive while the first story loads', async () => {
    const withNotedEvent = OMITTED.with(1, 0);
    const stories = [OMITTED, withNotedEvent];
    const store = createStore({
      view: DEFAULT_VIEW,
      fetchDetails: () => Promise.resolve({ details: [] }),
      fetchTracks: (_, from) => Promise.resolve({ from, to: from, of: {}, texts: [] }),
      fetchStory: () => Promise.resolve({ omitted: stories.shift()!, likeness: [] }),
    });
    const firstStory = new Promise((resolve) => store.on('run', () => resolve(store.run?.omitted)));
    const trace = traceOfRows(ROWS);
    const info = {
      title: 'T',
      kind: 'scenario',
      header: trace.header,
      covers: [],
      readOnly: false,
      bundled: false,
    } as const;
    store.receive({ type: 'open', run: 1, info, notes: [], verdicts: [] });
    for (const chunk of chunksOf(trace)) store.receive({ type: 'columns', run: 1, chunk });
    store.receive({ type: 'complete', run: 1, total: trace.length, missing: [] });
    store.receive({ type: 'annotations', run: 1, notes: [{ event: 1, text: 'mine' }], verdicts: [] });
    expect(await firstStory).toEqual(withNotedEvent);
  });

  test('keeps its lanes under a question', async () => {
    const likeness: Likeness[] = [{ like: 0 }, { like: 1 }, { like: 2, isIdle: true }];
    const store = await openStore({}, {}, OMITTED, false, likeness);
    store.setView({ sideOpen: false });
    expect(store.visible.storyLanes.owners).toEqual([0, 1, -1]);
    store.setVisit({ limit: 2, end() {} });
    expect(store.visible.storyLanes.owners).toEqual([0, 1, -1]);
    store.setVisit(undefined);
    expect(store.visible.lanes?.count).toBe(2);
  });

  test('starts at its first row if the saved event no longer exists', async () => {
    const before = await openStore();
    before.move('last');
    const step = { ...before.view.step!, label: 'another' };
    const store = await openStore({ ...before.view, step }, {}, Uint8Array.from([1, 1, 1, 0, 1, 1, 0, 1]), true);
    expect([store.step, store.storyPosition]).toEqual([3, { row: 1, rows: 2 }]);
  });

  test('steps by row and expands one gap at a time without counting its events', async () => {
    const store = await openStore();
    expect([store.showsStory, store.step, store.storyPosition]).toEqual([true, 0, { row: 1, rows: 3 }]);
    store.move('forward');
    expect(store.step).toBe(3);
    store.moveByEvent(-1);
    expect([store.step, store.storyPosition, store.visible.rows?.count]).toEqual([2, { row: 1, rows: 3 }, 5]);
    store.goTo(5);
    expect([store.step, store.visible.hiddenBy(1), store.visible.hiddenBy(4)]).toEqual([5, 'story', undefined]);
    store.move('forward');
    expect([store.step, store.visible.rows?.count, store.storyPosition]).toEqual([6, 3, { row: 3, rows: 3 }]);
    expect(store.endOf(6)).toBe(7);
  });

  test('switches to all events and returns to the nearest row', async () => {
    const store = await openStore();
    store.setView({ show: 'everything' });
    expect([store.showsStory, store.hasStory, store.visible.rows]).toEqual([false, true, undefined]);
    store.goTo(5);
    store.setView({ show: 'story' });
    expect(store.step).toBe(3);
  });

  test('shows all routine messages when viewing as a node, because omitting some would reveal their fate', async () => {
    const store = await openStore({}, {}, Uint8Array.from([1, ...OMITTED.subarray(1)]));
    expect(store.visible.hiddenBy(0)).toBe('story');
    store.setView({ seeAs: store.run!.columns.nodes[0]!.id });
    expect([store.visible.hiddenBy(0), store.visible.hiddenBy(4)]).toEqual([undefined, 'story']);
    store.setView({ seeAs: '' });
    expect(store.visible.hiddenBy(0)).toBe('story');
  });

  test('never hides an event that matches the filter', async () => {
    const store = await openStore();
    store.setHidden(Uint8Array.from([1, 0, 1, 1, 0, 1, 1, 1]));
    expect([store.visible.hiddenBy(1), store.visible.hiddenBy(4), store.storyPosition?.rows]).toEqual([
      undefined,
      undefined,
      2,
    ]);
  });

  test('is off for recorded traces and if the view shows everything', async () => {
    expect((await openStore({}, { kind: 'trace' })).showsStory).toBe(false);
    expect((await openStore({ show: 'everything' })).showsStory).toBe(false);
  });
});

test.each([
  ['a violation that the edit removes', 3, 1],
  ['a response that the edit keeps', 2, 2],
])(
  'after an edit, the step is at its main event only if it lost the selected one: %s',
  async (_, selected, expected) => {
    const call: Row[] = [
      [0, 0, 'send', 'Pay', -1, 1],
      [5, 1, 'deliver', 'Pay', 0, 0],
      [5, 1, 'send', 'Ok', 1],
    ];
    const store = await openStore({}, {}, new Uint8Array(ROWS.length));
    const showRun = async (run: number, rows: readonly Row[]): Promise<void> => {
      store.receive({ type: 'open', run, info: store.run!.info, notes: [], verdicts: [] });
      for (const chunk of chunksOf(traceOfRows(rows))) store.receive({ type: 'columns', run, chunk });
      store.receive({ type: 'complete', run, total: rows.length, missing: [] });
      await expect.poll(() => store.run?.number).toBe(run);
    };
    await showRun(2, [...call, [5, 1, 'violation', 'paid-once', 1]]);
    store.goTo(selected);
    await showRun(3, call);
    expect(store.step).toBe(expected);
  },
);
