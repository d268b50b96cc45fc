/**
 * A reference implementation of happened-before, against which the tests check cones, clocks and readers.
 *
 * On each node, an event's past is a prefix, so a past is one index per node and a membership test is one comparison.
 */
import { grown } from '../../../src/base/structures/collections';
import { KIND } from '../../../src/kernel/event';
import type { Trace } from '../../../src/trace/trace';

export interface Causality {
  /** Number of events indexed so far. */
  readonly length: number;
  /** Indexes up to `maxEvents` new events. Returns true once the index is up to date. */
  update(maxEvents?: number): boolean;
  /** Returns the causal past of an event, including the event itself. */
  past(event: number): Cone;
  /** Returns the causal future of an event, including the event itself. */
  future(event: number): Cone;
  /** Returns whether neither event happened before the other. */
  concurrent(a: number, b: number): boolean;
  /** Returns whether `a` happened before `b`. False if they are the same event. */
  before(a: number, b: number): boolean;
}

/** A causal past or future. */
interface Cone {
  has(event: number): boolean;
  /** Number of events in the cone. */
  readonly size: number;
  /** Returns its events in ascending order, computed on demand. */
  events(): number[];
}

/** Kinds that are on a lane only for display. */
const DISPLAY_ONLY: ReadonlySet<number> = new Set([KIND.lose, KIND.partition, KIND.heal, KIND.violation]);

export function createCausality(trace: Trace): Causality {
  let length = 0;
  /** The previous and the next event on the same node, or -1. */
  let previous = new Int32Array(1024);
  let next = new Int32Array(1024);
  /** Linked lists of effects: an event's first effect, and in `sibling` the next effect of the same cause. */
  let effect = new Int32Array(1024);
  let sibling = new Int32Array(1024);
  const lastOnNode: number[] = [];
  /** The send of each delivery whose recorded cause is a different event. */
  const otherSend = new Map<number, number>();
  const otherDelivers = new Map<number, number[]>();

  return {
    get length() {
      return length;
    },
    update,
    past,
    future,
    before,
    concurrent,
  };

  function update(maxEvents = Infinity): boolean {
    const stop = Math.min(trace.length, length + maxEvents);
    if (stop > previous.length) {
      const capacity = Math.max(stop, previous.length * 2);
      previous = grown(previous, capacity);
      next = grown(next, capacity);
      effect = grown(effect, capacity);
      sibling = grown(sibling, capacity);
    }
    for (; length < stop; length++) indexEvent(length);
    return length === trace.length;
  }

  function indexEvent(i: number): void {
    const node = trace.node[i]!;
    previous[i] = next[i] = effect[i] = sibling[i] = -1;
    const kind = trace.kind[i]!;
    if (!DISPLAY_ONLY.has(kind)) {
      const last = lastOnNode[node] ?? -1;
      previous[i] = last;
      if (last >= 0) next[last] = i;
      lastOnNode[node] = i;
    }
    const cause = trace.cause[i]!;
    if (cause >= 0 && cause < i) {
      sibling[i] = effect[cause]!;
      effect[cause] = i;
    }
    const partner = trace.partner[i]!;
    if ((kind === KIND.deliver || kind === KIND.lose) && partner >= 0 && partner < i && partner !== cause) {
      otherSend.set(i, partner);
      const delivers = otherDelivers.get(partner);
      if (delivers === undefined) otherDelivers.set(partner, [i]);
      else delivers.push(i);
    }
  }

  function past(event: number): Cone {
    const reached = explorePast(event, -1);
    const last = new Map<number, number>();
    for (const i of reached.lanes) {
      const node = trace.node[i]!;
      last.set(node, Math.max(last.get(node) ?? -1, i));
    }
    return {
      size: reached.size,
      has(i) {
        if (reached.displayOnly.has(i)) return true;
        return i < length && !DISPLAY_ONLY.has(trace.kind[i]!) && i <= (last.get(trace.node[i]!) ?? -1);
      },
      events() {
        const events = [...reached.displayOnly];
        for (const end of last.values()) for (let i = end; i >= 0; i = previous[i]!) events.push(i);
        return events.sort((a, b) => a - b);
      },
    };
  }

  /** Walks back from an event, and stops early on reaching `target`. `lanes` holds the ends of the lane prefixes. */
  function explorePast(
    event: number,
    target: number,
  ): { readonly lanes: number[]; readonly displayOnly: Set<number>; readonly size: number; readonly found: boolean } {
    /** The last visited event of each node. All earlier events of that node are visited too. */
    const covered = new Map<number, number>();
    const displayOnly = new Set<number>();
    const ends: number[] = [];
    const stack = [event];
    let size = 0;
    let found = false;
    while (stack.length > 0 && !found) {
      let i = stack.pop()!;
      if (DISPLAY_ONLY.has(trace.kind[i]!)) {
        if (displayOnly.has(i)) continue;
        displayOnly.add(i);
        size++;
        if (i === target) found = true;
        pushCauses(i, stack);
        continue;
      }
      const node = trace.node[i]!;
      const until = covered.get(node) ?? -1;
      if (i <= until) continue;
      covered.set(node, i);
      ends.push(i);
      if (target >= 0 && trace.node[target] === node && target <= i && !DISPLAY_ONLY.has(trace.kind[target]!))
        found = true;
      for (; i > until; i = previous[i]!) {
        size++;
        pushCauses(i, stack);
      }
    }
    return { lanes: ends, displayOnly, size, found };
  }

  function pushCauses(i: number, stack: number[]): void {
    const cause = trace.cause[i]!;
    if (cause >= 0 && cause < i && cause !== previous[i]) stack.push(cause);
    const send = otherSend.get(i);
    if (send !== undefined) stack.push(send);
  }

  function future(event: number): Cone {
    const first = new Map<number, number>();
    const displayOnly = new Set<number>();
    const stack = [event];
    let size = 0;
    while (stack.length > 0) {
      let i = stack.pop()!;
      if (DISPLAY_ONLY.has(trace.kind[i]!)) {
        if (displayOnly.has(i)) continue;
        displayOnly.add(i);
        size++;
        pushEffects(i, stack);
        continue;
      }
      const node = trace.node[i]!;
      const from = first.get(node) ?? Infinity;
      if (i >= from) continue;
      first.set(node, i);
      for (; i >= 0 && i < from; i = next[i]!) {
        size++;
        pushEffects(i, stack);
      }
    }
    return {
      size,
      has: (i) =>
        displayOnly.has(i) ||
        (i < length && !DISPLAY_ONLY.has(trace.kind[i]!) && i >= (first.get(trace.node[i]!) ?? Infinity)),
      events() {
        const events = [...displayOnly];
        for (const start of first.values()) for (let i = start; i >= 0; i = next[i]!) events.push(i);
        return events.sort((a, b) => a - b);
      },
    };
  }

  function pushEffects(i: number, stack: number[]): void {
    for (let e = effect[i]!; e >= 0; e = sibling[e]!) stack.push(e);
    const delivers = otherDelivers.get(i);
    if (delivers !== undefined) for (const e of delivers) stack.push(e);
  }

  function before(a: number, b: number): boolean {
    return a !== b && a < b && explorePast(b, a).found;
  }

  function concurrent(a: number, b: number): boolean {
    return a !== b && !before(a, b) && !before(b, a);
  }
}

/** Returns the chain of causes of an event, from the first cause to the event itself. */
export function rootCauses(trace: Trace, event: number): number[] {
  const path = [event];
  for (let i = event; ;) {
    const cause = trace.cause[i]!;
    if (cause < 0 || cause >= i) break;
    path.push(cause);
    i = cause;
  }
  return path.reverse();
}
