/** The selection, the faults and the time axis of a span trace in the store. */
import { expect, test } from 'vitest';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { pinReaderNote } from '../../../src/notes/user/pins';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { findingSelection } from '../../../src/trace/span-report/selection';
import type { Trace } from '../../../src/trace/trace';
import { createStore } from '../../../webview/store/create-store';
import { currentSpan } from '../../../webview/store/spans/current-span';
import type { Store } from '../../../webview/store/store';
import { chooseTimeAxis, showsTimeline, timeAxisOf } from '../../../webview/store/view/time-axis';
import { DEFAULT_VIEW, readViewState } from '../../../webview/store/view/view-state';
import { recorded, traceOfSpans } from '../../diagram/timeline/drawn';
import type { SpanSketch } from '../../diagram/timeline/drawn';
import { fixture, open } from '../../formats/drawn';
import { ROOT, call } from '../../span-analysis/told';
import { chunksOf } from '../chunks';

const LOADS = [1, 3, 5].map((ms) => ({ ...call('load', ms, ms + 1), id: `load-${ms}` }));
/** The traces by run number. */
const TRACES: readonly Trace[] = [
  recorded('hotrod.jaeger.json'),
  recorded('checkout-timeout.otlp.jsonl'),
  open(fixture('steps/background-task.json')).trace,
  traceOfSpans([{ ...ROOT, failed: true, message: 'the cart is empty' }, call('load', 1, 2)]),
  traceOfSpans([ROOT, LOADS[1]!, LOADS[2]!]),
  // An equal call has arrived before the others.
  traceOfSpans([ROOT, LOADS[2]!, LOADS[0]!, LOADS[1]!]),
  traceOfSpans([ROOT, { on: 'web', parent: 0, name: 'render', ms: [100, 9900] }, call('a', 200, 1200, { parent: 1 })]),
  traceOfSpans([
    { ...ROOT, notes: [{ at: 5e6, text: 'exception', fields: { 'exception.type': 'TypeError' } }] },
    LOADS[0]!,
  ]),
  traceOfSpans([ROOT, ...[100, 1200].flatMap(attemptWithInsert)]),
];

/** The first attempt times out before its handler inserts the row. */
function attemptWithInsert(start: number, n: number): SpanSketch[] {
  const http = { 'http.method': 'POST', 'http.url': 'http://bank/charges' };
  const served = { ...http, 'http.status_code': 200 };
  const outcome = n === 0 ? { failed: true, message: 'request timed out', attributes: http } : { attributes: served };
  const end = start + (n === 0 ? 900 : 490);
  const insert = { 'db.system': 'postgresql', 'db.statement': 'INSERT INTO charges VALUES (1)' };
  return [
    call('POST', start, start + 500, { peer: undefined, ...outcome }),
    { on: 'bank', kind: 'server', name: 'POST /charges', parent: 3 * n + 1, ms: [start + 5, end], attributes: served },
    call('query', end - 50, end - 45, { on: 'bank', parent: 3 * n + 2, attributes: insert }),
  ];
}

function storeOf(view = DEFAULT_VIEW): Store {
  return createStore({
    view,
    fetchDetails: () => Promise.resolve({ details: [] }),
    fetchTracks: (_, from) => Promise.resolve({ from, to: from, of: {}, texts: [] }),
    fetchExplanation: (run) => Promise.resolve(explainedOf(TRACES[run]!)!.explanation),
  });
}

async function show(store: Store, run: number): Promise<Store> {
  const { header, length } = TRACES[run]!;
  const shown = new Promise<void>((resolve) => store.on('run', resolve));
  const info = {
    title: '',
    kind: 'trace',
    header,
    covers: [],
    readOnly: true,
    bundled: false,
    hasSpans: true,
  } as const;
  store.receive({ type: 'open', run, info, notes: [], verdicts: [] });
  for (const chunk of chunksOf(TRACES[run]!)) store.receive({ type: 'columns', run, chunk });
  store.receive({ type: 'complete', run, total: length, missing: [] });
  await shown;
  return store;
}

test('opens at the first finding, and a step selects its own spans', async () => {
  const store = await show(storeOf(), 0);
  expect(store.spanSelection?.finding).toBe(0);
  expect(store.step).toBe(store.run!.explanation!.spans.firstEvent[store.spanSelection!.spans[0]!]);
  store.selectSpans(findingSelection(store.run!.explanation!, 1));
  store.move('forward');
  const { root } = store.run!.explanation!;
  expect([store.spanSelection?.spans, store.view.selection]).toMatchObject([[root], { of: 'span', index: root }]);
});

test('opens at the step that has the reason, if the failed span has steps inside it', async () => {
  const { caption, current, us } = (await show(storeOf(), 3)).recordingSteps!;
  expect([caption, current, us]).toEqual([expect.stringContaining('fails after 10 s: “the cart is empty”'), 2, 10e6]);
});

test('opens with the time of an inner span that shares the step of its request', async () => {
  const steps = (await show(storeOf(), 6)).recordingSteps!;
  const start = 'web receives the request “GET / › render”.';
  expect([steps.current, steps.caption]).toEqual([
    0,
    `${start} It ends after 10 s. Its own time is 9 s, or 90% of the total time.`,
  ]);
  steps.goTo(0);
  expect(steps.caption).toBe(start);
});

test('opens with the recorded error, if its span has steps inside it', async () => {
  const { spanSelection, recordingSteps } = await show(storeOf(), 7);
  expect([spanSelection?.finding, recordingSteps!.caption]).toEqual([0, expect.stringContaining('error: “TypeError')]);
});

test('the result of a sequence diagram describes its marked span, which is not the first of its finding', async () => {
  const store = await show(storeOf(), 8);
  const startMs = (): number => store.run!.explanation!.spans.start[currentSpan(store)]! / 1000;
  expect([store.spanSelection?.finding, startMs()]).toEqual([0, 1640]);
  store.recordingSteps!.goTo(0);
  expect(startMs()).toBe(0);
  store.recordingSteps!.goTo(Infinity);
  expect(startMs()).toBe(1640);
});

test('a link to an event overrides the first finding', async () => {
  const store = storeOf();
  store.receive({ type: 'goTo', event: 17 });
  await show(store, 0);
  expect([store.step, store.spanSelection]).toEqual([17, undefined]);
});

test('a note that 0.13.0 wrote on a span that is no longer a step opens that span', async () => {
  const { notes } = parseNotesFile(Buffer.from(fixture('steps/background-task.released-notes.txt')).toString());
  const note = notes.find(({ heading }) => heading.includes('begins Handler.register'))!;
  const { event } = pinReaderNote(note, TRACES[2]!);
  const store = storeOf();
  store.receive({ type: 'goTo', event });
  await show(store, 2);
  const steps = store.recordingSteps!;
  expect(Array.from({ length: steps.count }, (_, k) => steps.captionOf(k)).join()).not.toContain('Handler.register');
  expect([store.step, steps.caption]).toEqual([event, 'agent runs “Handler.register”. It ends after 10 µs.']);
});

test('keeps the selection and the zoom of the same trace, and resets them for another', async () => {
  const first = await show(storeOf(), 0);
  first.selectSpans({ spans: [7] });
  first.persistView({ timeline: { ...first.view.timeline, zoom: 4 } });
  const store = await show(storeOf(readViewState(JSON.parse(JSON.stringify(first.view)))), 0);
  expect([store.spanSelection, store.step, store.view.timeline.zoom]).toEqual([{ spans: [7] }, first.step, 4]);
  await show(store, 1);
  expect([store.spanSelection?.finding, store.view.timeline.zoom]).toEqual([0, 1]);
});

test('the next fault is a failed span, and wraps around', async () => {
  const store = await show(storeOf(), 0);
  const { faults } = store.run!.columns;
  const after = (move: 'nextFault' | 'previousFault'): number => {
    store.move(move);
    return faults.before(store.step);
  };
  // The trace opens at its first fault.
  expect(faults.length).toBe(2);
  expect([after('nextFault'), after('nextFault'), after('nextFault'), after('previousFault')]).toEqual([1, 0, 1, 0]);
});

test('shows the timeline regardless of the settings, until the user chooses another axis', async () => {
  const store = await show(storeOf(), 0);
  expect(timeAxisOf(store)).toEqual({ spacing: 'scale', timeDirection: 'right' });
  store.setView({ cones: true });
  expect([showsTimeline(store), timeAxisOf(store)]).toEqual([false, { spacing: 'even', timeDirection: 'down' }]);
  store.setView({ cones: false });
  chooseTimeAxis(store, { timeDirection: 'down' });
  expect([showsTimeline(store), timeAxisOf(store)]).toEqual([false, { spacing: 'scale', timeDirection: 'down' }]);
});

test('the step, the selection and the focus keep their span when the file is reordered', async () => {
  const store = await show(storeOf(), 4);
  store.explainFrom(2);
  store.selectSpans({ spans: [2] });
  const stateOf = (each: Store): unknown[] => {
    const { root, spanOfEvent } = each.run!.explanation!;
    return [root, each.spanSelection?.spans[0], spanOfEvent[each.step]].map(
      (span) => explainedOf(TRACES[each.run!.number]!)!.detail(span!).id,
    );
  };
  const before = stateOf(store);
  expect(new Set(before).size).toBe(1);
  const reloaded = await show(storeOf(readViewState(JSON.parse(JSON.stringify(store.view)))), 5);
  expect([stateOf(await show(store, 5)), stateOf(reloaded)]).toEqual([before, before]);
});

test('an incident opens as its sequence diagram, and the next trace as its timeline, until the user chooses', async () => {
  const store = storeOf();
  const tabsOf = async (...runs: number[]): Promise<string[]> => {
    const tabs: string[] = [];
    for (const run of runs) tabs.push((await show(store, run)).view.tab);
    return tabs;
  };
  expect(await tabsOf(1, 3, 1)).toEqual(['sequence', 'diagram', 'sequence']);
  store.setView({ tab: 'diagram' });
  expect(await tabsOf(3, 1)).toEqual(['diagram', 'diagram']);
  store.setView({ tab: 'sequence' });
  expect(await tabsOf(3, 1, 3)).toEqual(['sequence', 'sequence', 'sequence']);
});

test('a finding selects its picture, which stays during its steps and after a reload', async () => {
  const store = await show(storeOf(), 1);
  const resultOf = ({ recordingSteps }: Store) => recordingSteps!.incident!.picture.result!;
  const first = resultOf(store);
  expect([store.step, store.recordingSteps!.current]).toEqual([first.event, store.recordingSteps!.count - 1]);
  store.selectSpans(findingSelection(store.run!.explanation!, 1));
  const second = resultOf(store);
  expect([store.step, second.label === first.label]).toEqual([second.event, false]);
  store.move('first');
  const reloaded = await show(storeOf(readViewState(JSON.parse(JSON.stringify(store.view)))), 1);
  expect([resultOf(store), resultOf(reloaded), reloaded.recordingSteps!.current]).toEqual([second, second, 0]);
});

test('the sequence diagram draws a folded event while it is the current one, and always if it has a note', async () => {
  const store = await show(storeOf(), 1);
  const isDrawn = (event: number): boolean => store.recordingSteps!.incident!.picture.events.includes(event);
  const folded = store.run!.explanation!.spans.firstEvent.find((event) => event >= 0 && !isDrawn(event))!;
  store.goTo(folded);
  expect(isDrawn(folded)).toBe(true);
  store.move('last');
  expect(isDrawn(folded)).toBe(false);
  store.receive({ type: 'annotations', run: 1, notes: [{ event: folded, text: 'Look here.' }], verdicts: [] } as never);
  expect(isDrawn(folded)).toBe(true);
});
