/**
 * Indexes that the diagram queries repeatedly, built in one pass: events per lane, faults, violations, node start
 * events, and the slots of timers and operations next to their lane.
 */
import { createIntList } from '../../base/structures/int-list';
import type { IntList } from '../../base/structures/int-list';
import { KIND, isLostWrite } from '../../trace/trace';
import type { Columns } from '../../trace/trace';

export interface Indices {
  /** Events that are faults or result from one. "Next fault" stops at these. */
  readonly faults: IntList;
  readonly violations: IntList;
  /** Crashes, restarts, pauses and resumes of a node. */
  statusOf(node: number): IntList;
  /** All events of a node. */
  eventsOf(node: number): IntList;
  /** Returns a node's initial state event, or -1. Before it, a simulated node has only the messages sent to it. */
  birthOf(node: number): number;
  /** Returns the 0-based slot of a timer or operation among those open concurrently on its lane. */
  slotOf(start: number): number;
}

const FAULTS: ReadonlySet<number> = new Set([KIND.lose, KIND.crash, KIND.pause, KIND.partition, KIND['clock-set']]);
const STATUS: ReadonlySet<number> = new Set([KIND.crash, KIND.restart, KIND.pause, KIND.resume]);
/** Open timers or operations beyond this number share the outermost slot. */
const MAX_SLOTS = 16;

export interface IndicesBuilder {
  readonly indices: Indices;
  /** Returns the memory in use. */
  bytes(): number;
  /** Indexes all events before `to`. */
  extend(columns: Columns, to: number): void;
}

export function createIndices(): IndicesBuilder {
  const lanes: IntList[] = [];
  const statuses: IntList[] = [];
  const births: number[] = [];
  const [faults, violations, none] = [createIntList(), createIntList(), createIntList()];
  /** Per lane, bit masks of the slots in use by open timers and operations. `slots` stores only non-zero slots. */
  const timers: number[] = [];
  const operations: number[] = [];
  const slots = new Map<number, number>();
  let length = 0;

  return {
    indices: {
      faults,
      violations,
      statusOf: (node) => statuses[node] ?? none,
      eventsOf: (node) => lanes[node] ?? none,
      birthOf: (node) => births[node] ?? -1,
      slotOf: (start) => slots.get(start) ?? 0,
    },
    bytes: () => [...lanes, ...statuses, faults, violations].reduce((sum, list) => sum + (list?.bytes() ?? 0), 0),
    extend(columns, to) {
      const { kind, node, cause, partner } = columns;
      for (; length < to; length++) {
        const [i, code, lane, other] = [length, kind[length]!, node[length]!, partner[length]!];
        (lanes[lane] ??= createIntList()).push(i);
        if (FAULTS.has(code) || isLostWrite(columns, i)) faults.push(i);
        else if (code === KIND.deliver && other >= 0 && partner[other] !== i) faults.push(i);
        if (code === KIND.violation) violations.push(i);
        if (STATUS.has(code)) (statuses[lane] ??= createIntList()).push(i);
        if (code === KIND.state && cause[i]! < 0) births[lane] ??= i;
        if (code === KIND['timer-set']) open(timers, lane, i);
        else if (code === KIND.invoke || code === KIND.begin) open(operations, lane, i);
        else if (code === KIND.timer || code === KIND['timer-cancel']) close(timers, node, other);
        else if (code === KIND.return || code === KIND.end) close(operations, node, other);
        // A crash cancels the node's timers without emitting events.
        else if (code === KIND.crash) timers[lane] = 0;
      }
    },
  };

  function open(masks: number[], lane: number, i: number): void {
    const taken = masks[lane] ?? 0;
    let slot = 0;
    while (slot < MAX_SLOTS && (taken & (1 << slot)) !== 0) slot++;
    if (slot > 0) slots.set(i, slot);
    if (slot < MAX_SLOTS) masks[lane] = taken | (1 << slot);
  }
  function close(masks: number[], node: Uint16Array, start: number): void {
    if (start < 0) return;
    const slot = slots.get(start) ?? 0;
    if (slot < MAX_SLOTS) masks[node[start]!] = (masks[node[start]!] ?? 0) & ~(1 << slot);
  }
}
