/** Compares the wall clocks of two selected lanes at each step. */
import { describeSkew } from '../../../src/trace/clocks/skew';
import type { ClockAt } from '../../../src/trace/clocks/skew';
import { truncatedLine } from '../../../src/base/wording/text';
import { formatTime } from '../../../src/base/wording/time';
import type { ClockStore } from './clocks';
import type { Store } from '../store';
import { isTimed } from '../run/event-labels';

export interface Skew {
  /** Selects or deselects a lane. Selecting a third one drops the oldest. */
  toggle(name: string): void;
  /** Selects these lanes; an empty list ends the comparison. */
  select(names: readonly string[]): void;
  /** Returns the two nodes and a description of their skew at the current step, or undefined if it is not available. */
  current(): { readonly nodes: readonly [number, number]; readonly label: string } | undefined;
}

export function createSkew(store: Store, clocks: ClockStore): Skew {
  return {
    toggle(name) {
      const { skew } = store.view;
      select(skew.includes(name) ? skew.filter((each) => each !== name) : [...skew, name].slice(-2));
    },
    select,
    current,
  };

  function select(names: readonly string[]): void {
    store.setView({ skew: names.slice(-2) });
    const [first, second] = store.view.skew;
    if (first === undefined) return store.announce('Clocks are no longer compared');
    if (second === undefined) return store.announce(`Choose another node to compare its clock with that of ${first}`);
    const skew = current();
    store.announce(skew === undefined ? `The clocks of ${first} and ${second} are compared` : skew.label);
  }

  function current(): { readonly nodes: readonly [number, number]; readonly label: string } | undefined {
    const { run, step, view } = store;
    const [first, second] = view.skew;
    if (run === undefined || first === undefined || second === undefined || !isTimed(run) || step >= run.columns.length)
      return undefined;
    const nodes = [run.columns.nodeIndex(first), run.columns.nodeIndex(second)] as const;
    if (nodes[0] < 0 || nodes[1] < 0) return undefined;
    const [a, b] = nodes.map((node) => clockAt(node));
    return a === undefined || b === undefined ? undefined : { nodes, label: describeSkew(a, b, formatTime) };
  }

  function clockAt(node: number): ClockAt | undefined {
    const { run, step } = store;
    const reading = clocks.wallOf(node, step);
    if (run === undefined || reading === undefined) return undefined;
    const { id } = run.columns.nodes[node]!;
    const configured = run.info.header.clocks;
    const uncertaintyUs =
      configured !== undefined && Object.hasOwn(configured, id) ? (configured[id]!.uncertainty ?? 0) : 0;
    return { name: truncatedLine(id, 40), ...reading, uncertaintyUs };
  }
}
