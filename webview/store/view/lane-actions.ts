/** Hides, shows and reorders lanes. Each action announces its result, because it moves no focus. */
import { addTraffic, crossings, emptyTraffic, minimizeCrossings } from '../../../src/diagram/layout/min-crossings';
import { orderedNodes } from '../../../src/diagram/structure/lane-order';
import type { Traffic } from '../../../src/diagram/layout/min-crossings';
import { listText } from '../../../src/trace/labels/wording';
import type { ViewColumns } from '../run/columns';
import type { Store } from '../store';

export interface LaneActions {
  /** Hides the lane of a node, by default the node of the current event. */
  hide(name?: string): void;
  showAll(): void;
  /** Gives each node of a shared lane its own lane, or merges those lanes again. Returns the name of their owner. */
  toggleShared(name: string): string | undefined;
  /** Returns the names of the nodes that share a lane with this one unless it is expanded, or none. */
  equalTo(name: string): readonly string[];
  /** Returns the names of the lanes that the user has hidden. */
  hiddenNames(): readonly string[];
  /** Moves a lane one position left (-1) or right (1), by default the lane of the current event. */
  move(by: -1 | 1, name?: string): void;
  /** Moves a lane to a 0-based index among the visible lanes. */
  moveTo(name: string, index: number): void;
  /** Orders the lanes so that messages cross as few of them as possible. */
  minimizeCrossings(): void;
  /** Restores the lane order of the trace. */
  resetOrder(): void;
}

/** Number of events counted per slice, which takes 1 to 2 ms. */
const EVENTS_PER_SLICE = 50_000;

export function createLaneActions(store: Store): LaneActions {
  return {
    hide(name = currentName()) {
      const shown = shownNames();
      const names = namesInLaneOf(name);
      if (names.length === 0) return;
      if (shown.length === 1) return store.announce('The last lifeline can’t be hidden');
      store.setView({ hiddenLanes: [...store.view.hiddenLanes, ...names] });
      store.announce(`The lifeline of ${listText(names)} is hidden`);
    },
    showAll() {
      const { hiddenLanes } = store.view;
      if (hiddenLanes.length === 0) return store.announce('All lifelines are shown');
      store.setView({ hiddenLanes: [] });
      store.announce(
        hiddenLanes.length === 1
          ? `The lifeline of ${hiddenLanes[0]!} is shown again`
          : `${hiddenLanes.length} lifelines are shown again`,
      );
    },
    move(by, name = currentName()) {
      const [owner] = namesInLaneOf(name);
      if (owner !== undefined) moveTo(owner, shownNames().indexOf(owner) + by);
    },
    toggleShared(name) {
      const names = equalTo(name);
      if (names.length === 0) return undefined;
      const others = store.view.expandedLanes.filter((each) => !names.includes(each));
      const isShared = namesInLaneOf(name).length > 1;
      store.setView({ expandedLanes: isShared ? [...others, ...names] : others });
      store.announce(`${listText(names)} ${isShared ? 'have their own lifelines' : 'share one lifeline'}`);
      return namesInLaneOf(name)[0];
    },
    equalTo,
    hiddenNames: () => store.view.hiddenLanes.filter((name) => (store.run?.columns.nodeIndex(name) ?? -1) >= 0),
    moveTo,
    minimizeCrossings() {
      const { run } = store;
      if (run === undefined) return;
      const traffic = emptyTraffic(run.columns.nodes.length);
      let counted = 0;
      const countSlice = (): void => {
        if (store.run !== run) return;
        // A loading trace can add nodes between slices.
        while (traffic.length < run.columns.nodes.length) traffic.push(new Map());
        const to = Math.min(run.columns.length, counted + EVENTS_PER_SLICE);
        addTraffic(traffic, run.columns, counted, to);
        counted = to;
        if (counted < run.columns.length) setTimeout(countSlice, 0);
        else orderBy(run.columns, traffic);
      };
      countSlice();
    },
    resetOrder() {
      store.setView({ laneOrder: [] });
      store.announce('The lifelines are in their original order');
    },
  };

  function equalTo(name: string): readonly string[] {
    const { run, visible } = store;
    const { collapsed } = visible.storyLanes;
    const owner = collapsed[run?.columns.nodeIndex(name) ?? -1] ?? -1;
    const names = collapsed.flatMap((each, node) => (each === owner ? [run!.columns.nodes[node]!.id] : []));
    return owner < 0 || names.length < 2 ? [] : names;
  }

  function orderBy(columns: ViewColumns, traffic: Traffic): void {
    const all = orderedNodes(columns.nodes, store.view.laneOrder, columns.defaultLanes);
    const shown = shownNames().map((name) => columns.nodeIndex(name));
    const better = minimizeCrossings(shown, traffic);
    if (better === shown) return store.announce('The lifelines are already in the best order');
    const [before, after] = [crossings(shown, traffic), crossings(better, traffic)];
    saveOrder(columns, [...better, ...all.filter((node) => !better.includes(node))]);
    store.announce(`The lifelines are reordered: messages cross ${after} lifelines instead of ${before}`);
  }

  function moveTo(name: string, index: number): void {
    const columns = store.run?.columns;
    const shown = shownNames();
    const from = shown.indexOf(name);
    const to = Math.max(0, Math.min(shown.length - 1, index));
    if (columns === undefined || from < 0) return;
    if (to === from) return store.announce(`The lifeline of ${name} can’t move further`);
    // Insert next to the visible neighbour, so that hidden lanes keep their relative positions.
    const others = orderedNodes(columns.nodes, store.view.laneOrder, columns.defaultLanes).filter(
      (node) => columns.nodes[node]!.id !== name,
    );
    const neighbour = columns.nodeIndex(shown[to]!);
    const insertAt = others.indexOf(neighbour) + (to > from ? 1 : 0);
    saveOrder(columns, [...others.slice(0, insertAt), columns.nodeIndex(name), ...others.slice(insertAt)]);
    store.announce(`The lifeline of ${name} is number ${to + 1} of ${shown.length}`);
  }

  function saveOrder(columns: ViewColumns, order: readonly number[]): void {
    const byDefault = orderedNodes(columns.nodes, [], columns.defaultLanes);
    store.setView({
      laneOrder: order.every((node, k) => node === byDefault[k]) ? [] : order.map((node) => columns.nodes[node]!.id),
    });
  }

  function currentName(): string | undefined {
    const { run, step } = store;
    return run === undefined || run.columns.length === 0 ? undefined : run.columns.nodes[run.columns.node[step]!]?.id;
  }

  /** Returns the name of each visible lane's owner, from left to right. */
  function shownNames(): string[] {
    const { nodes = [] } = store.run?.columns ?? {};
    const { lanes } = store.visible;
    return Array.from({ length: lanes?.count ?? nodes.length }, (_, k) => nodes[lanes?.nodesAt(k)[0] ?? k]!.id);
  }

  /** Returns the names of all nodes on a node's lane, its owner first, or none if it has no lane. */
  function namesInLaneOf(name = ''): string[] {
    const { run, visible } = store;
    const node = run?.columns.nodeIndex(name) ?? -1;
    const nodes = node < 0 ? [] : (visible.lanes?.nodesAt(visible.lanes.indexOf(node)) ?? [node]);
    return nodes.map((each) => run!.columns.nodes[each]!.id);
  }
}
