import { expect, test } from 'vitest';
import type { DocumentInfo } from '../../../src/rpc/messages';
import { createLaneActions } from '../../../webview/store/view/lane-actions';
import { createStore } from '../../../webview/store/create-store';
import type { Store } from '../../../webview/store/store';
import { DEFAULT_VIEW } from '../../../webview/store/view/view-state';
import { chunksOf, traceOfRows } from '../chunks';
import type { Row } from '../chunks';

const ROWS: readonly Row[] = [
  [0, 0, 'send'],
  [1, 3, 'deliver', '', 0, 0],
  [2, 3, 'send'],
  [3, 1, 'deliver', '', 2, 2],
  [4, 2, 'state'],
];

function storeWith(rows = ROWS): Store {
  const store = createStore({
    view: DEFAULT_VIEW,
    fetchDetails: () => Promise.resolve({ details: [] }),
    fetchTracks: () => new Promise(() => undefined),
  });
  const trace = traceOfRows(rows, ['a', 'b', 'c', 'd']);
  const info: DocumentInfo = {
    title: 'T',
    kind: 'scenario',
    header: trace.header,
    covers: [],
    readOnly: false,
    bundled: false,
  };
  store.receive({ type: 'open', run: 1, info, notes: [], verdicts: [] });
  for (const chunk of chunksOf(trace)) store.receive({ type: 'columns', run: 1, chunk });
  return store;
}
const lanes = (store: Store): string => {
  const { lanes: order } = store.visible;
  const { nodes } = store.run!.columns;
  return (
    order === undefined ? nodes : Array.from({ length: order.count }, (_, index) => nodes[order.nodesAt(index)[0]!]!)
  )
    .map(({ id }) => id)
    .join('');
};

test('moves a lane by one or to an index, and resets the order', () => {
  const store = storeWith();
  const actions = createLaneActions(store);
  actions.move(1);
  expect(lanes(store)).toBe('bacd');
  actions.move(-1, 'd');
  expect(lanes(store)).toBe('badc');
  actions.move(1, 'c');
  expect(lanes(store)).toBe('badc');
  actions.moveTo('b', 3);
  expect(lanes(store)).toBe('adcb');
  actions.resetOrder();
  expect([lanes(store), store.visible.lanes]).toEqual(['abcd', undefined]);
});

test('keeps the position of a hidden lane while others move, and refuses to hide the last lane', () => {
  const store = storeWith();
  const actions = createLaneActions(store);
  actions.hide('b');
  actions.move(1, 'a');
  expect(lanes(store)).toBe('cad');
  actions.hide('c');
  actions.hide('d');
  actions.hide('a');
  expect([lanes(store), store.notice]).toEqual(['a', 'The last lifeline can’t be hidden']);
  actions.showAll();
  expect(lanes(store)).toBe('bcad');
  expect(store.notice).toBe('3 lifelines are shown again');
});

test('moves to the nearest visible event when the current lane is hidden', () => {
  const store = storeWith();
  store.goTo(2);
  createLaneActions(store).hide();
  expect([store.step, lanes(store)]).toEqual([0, 'abc']);
});

test('places communicating nodes next to each other', () => {
  const store = storeWith();
  const actions = createLaneActions(store);
  actions.minimizeCrossings();
  expect(['adbc', 'cbda', 'bdac', 'cadb']).toContain(lanes(store));
  expect(store.notice).toMatch(/cross 0 lifelines instead of 3/);
  actions.minimizeCrossings();
  expect(store.notice).toMatch(/already in the best order/);
});
