/**
 * Vector clocks over any trace (Fidge 1988; Mattern, "Virtual Time and Global States of Distributed Systems", 1989).
 * For each node, the vector counts that node's events in the causal past, including the event itself. Thus a → b if and
 * only if V(a) < V(b).
 *
 * Storing a vector per event would take events × nodes numbers. Along one lane, however, an entry only grows, and only
 * at deliveries. Each entry is therefore stored as a step function, as in the message compression of Singhal and
 * Kshemkalyani (1992). A trace in which every node learns of tens of thousands of others still has too many steps.
 * Processing then stops at a limit, and `vectorAt` computes single vectors by scanning backward.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { grown } from '../../base/structures/collections';
import type { Columns } from '../../kernel/log';
import { isProcessEvent } from '../causality';
import { causeOf, otherCauseOf, columnArraysOf } from './order';
import type { ColumnArrays } from './order';

/** Maps each node, in ascending order, to the number of its events in the past. Zero entries are omitted. */
export type VectorReading = ReadonlyMap<number, number>;

export interface VectorClocks {
  /** Number of events processed so far. */
  readonly length: number;
  /** True if a limit was reached. Events from `length` on then have no readings. */
  readonly full: boolean;
  /** Processes new events for about `maxWork` events or compared entries. Returns true when there is no more to do. */
  update(maxWork?: number): boolean;
  /** Returns the reading at an event, or undefined if it is display-only or not processed. */
  at(event: number): VectorReading | undefined;
  /** Returns the node's own entry and the number of other non-zero entries, as a summary for traces with many nodes. */
  sizeAt(event: number): VectorSize | undefined;
}

export interface VectorSize {
  readonly own: number;
  readonly others: number;
}

export interface VectorLimits {
  /** Maximum number of stored steps, of up to 16 bytes each. The first step of a function counts for more. */
  readonly kept: number;
  /** Maximum number of entries compared at deliveries. A hub's full vector is compared for each of its messages. */
  readonly work: number;
}
const VECTOR_LIMITS: VectorLimits = { kept: 6_000_000, work: 30_000_000 };
/** Cost of a first step, which allocates a map entry and two arrays. */
const NEW_ENTRY_COST = 16;

/** One vector entry over time: from event `from[k]` on, its value is `count[k]`. */
interface StepFunction {
  readonly from: number[];
  readonly count: number[];
}
/** The vector entries of one node. `events` is its own counter. */
interface Lane {
  events: number;
  readonly others: Map<number, StepFunction>;
  /** The events at which an entry first became non-zero. */
  readonly met: number[];
}

export function createVectorClocks(columns: Columns, limits: VectorLimits = VECTOR_LIMITS): VectorClocks {
  let length = 0;
  let full = false;
  let rows: ColumnArrays = columnArraysOf(columns);
  let storedSteps = 0;
  let work = 0;
  /** The 1-based position of each event among those of its node. */
  let ordinals = new Int32Array(1024);
  const lanes: (Lane | undefined)[] = [];

  return {
    get length() {
      return length;
    },
    get full() {
      return full;
    },
    update(maxWork = Infinity) {
      if (columns.length > ordinals.length) ordinals = grown(ordinals, Math.max(columns.length, ordinals.length * 2));
      const stop = work + length + maxWork;
      rows = columnArraysOf(columns);
      const end = columns.length;
      while (!full && length < end && work + length < stop) {
        processEvent(length++);
        full = storedSteps > limits.kept || work > limits.work;
      }
      return full || length === columns.length;
    },
    at: (event) => (event < length && isProcessEvent(columns.kind[event]!) ? readingOf(event) : undefined),
    sizeAt(event) {
      if (event >= length || !isProcessEvent(columns.kind[event]!)) return undefined;
      return { own: ordinals[event]!, others: 1 + lastNotAfter(lanes[columns.node[event]!]!.met, event) };
    },
  };

  function processEvent(i: number): void {
    const node = rows.node[i]!;
    if (!isProcessEvent(rows.kind[i]!)) return;
    const lane = (lanes[node] ??= { events: 0, others: new Map(), met: [] });
    ordinals[i] = ++lane.events;
    const cause = causeOf(rows, i);
    const other = otherCauseOf(rows, i);
    if (cause >= 0) mergeCause(lane, node, i, cause);
    if (other >= 0) mergeCause(lane, node, i, other);
  }

  /** Merges the vector of a cause. A display-only cause passes on the vectors of its own causes. */
  function mergeCause(lane: Lane, node: number, i: number, source: number): void {
    if (isProcessEvent(rows.kind[source]!)) {
      if (rows.node[source] !== node) merge(lane, node, i, source);
      return;
    }
    const stack = [source];
    for (let at = stack.pop(); at !== undefined && work <= limits.work; at = stack.pop()) {
      work++;
      for (const next of [causeOf(rows, at), otherCauseOf(rows, at)]) {
        if (next < 0) continue;
        if (!isProcessEvent(rows.kind[next]!)) stack.push(next);
        else if (rows.node[next] !== node) merge(lane, node, i, next);
      }
    }
  }

  /** Merges the vector at event `at` of another node into the lane at event `i`. */
  function merge(lane: Lane, node: number, i: number, at: number): void {
    const sender = rows.node[at]!;
    raise(lane, sender, i, ordinals[at]!);
    const { others } = lanes[sender]!;
    work += others.size;
    for (const [third, steps] of others) if (third !== node) raise(lane, third, i, stepAt(steps, at));
  }

  function raise(lane: Lane, other: number, i: number, count: number): void {
    if (count === 0) return;
    const steps = lane.others.get(other);
    if (steps === undefined) {
      lane.others.set(other, { from: [i], count: [count] });
      lane.met.push(i);
      storedSteps += NEW_ENTRY_COST;
    } else {
      const last = steps.count.length - 1;
      if (steps.count[last]! >= count) return;
      if (steps.from[last] === i) {
        steps.count[last] = count;
        return;
      }
      steps.from.push(i);
      steps.count.push(count);
      storedSteps++;
    }
  }

  function readingOf(event: number): VectorReading {
    const node = rows.node[event]!;
    const entries: [number, number][] = [[node, ordinals[event]!]];
    for (const [other, steps] of lanes[node]!.others) {
      const count = stepAt(steps, event);
      if (count > 0) entries.push([other, count]);
    }
    return new Map(entries.sort(([a], [b]) => a - b));
  }
}

/** Returns the value of a step function at an event. */
function stepAt({ from, count }: StepFunction, event: number): number {
  const step = lastNotAfter(from, event);
  return step < 0 ? 0 : count[step]!;
}

/**
 * Returns the index of the last number not above `event`, or -1. Gallops backward, because most queries are near the
 * end.
 */
function lastNotAfter(ascending: readonly number[], event: number): number {
  let high = ascending.length;
  let low = high - 1;
  for (let stride = 1; low >= 0 && ascending[low]! > event; stride *= 2) {
    high = low;
    low -= stride;
  }
  return firstWhere(Math.max(low + 1, 0), high, (i) => ascending[i]! > event) - 1;
}

/** Computes the vector of one event by scanning backward, for traces too wide for `createVectorClocks`. */
export function vectorAt(columns: Columns, event: number): VectorReading | undefined {
  if (event >= columns.length || !isProcessEvent(columns.kind[event]!)) return undefined;
  const rows = columnArraysOf(columns);
  const counts = new Map<number, number>();
  const marked = new Uint8Array(event + 1);
  marked[event] = 1;
  for (let i = event; i >= 0; i--) {
    const node = rows.node[i]!;
    const inProcess = isProcessEvent(rows.kind[i]!);
    if (marked[i] === 0 && !(inProcess && counts.has(node))) continue;
    if (inProcess) counts.set(node, (counts.get(node) ?? 0) + 1);
    const cause = causeOf(rows, i);
    if (cause >= 0) marked[cause] = 1;
    const other = otherCauseOf(rows, i);
    if (other >= 0) marked[other] = 1;
  }
  return new Map([...counts].sort(([a], [b]) => a - b));
}

/** Returns whether V(a) < V(b): no entry is greater, and at least one is less. */
export function isBefore(a: VectorReading, b: VectorReading): boolean {
  let less = false;
  for (const [node, count] of a) {
    const other = b.get(node) ?? 0;
    if (count > other) return false;
    if (count < other) less = true;
  }
  return less || b.size > a.size;
}
