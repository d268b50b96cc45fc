/**
 * The ghost of the previous run in the current one: which events are new or changed, and which were removed, in a form
 * small enough to send to a view. It is derived from a comparison with the older run on the left.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { KIND } from '../trace';
import type { Trace } from '../trace';
import { CHANGE, isShifted } from './compare';
import type { RunComparison } from './compare';
import { ORIGIN } from './merged';
import type { StatedOutcome } from './stated-outcome';

/** Plain data, so that it can be sent to the view. */
export interface Ghost {
  /** The first event of the newer run that differs, or the run's length if none is new or changed. */
  readonly from: number;
  /** The origin of each event from `from` on, as an index into `ORIGINS`; never `left`. */
  readonly codes: Uint8Array;
  readonly past: GhostPast;
  readonly counts: GhostCounts;
  /**
   * The event of the newer run to show first: the first that differs, or the one after the first removed event. -1 if
   * the runs are equal.
   */
  readonly first: number;
  /** The host adds it, because it needs the scenarios of both runs. */
  readonly outcome?: StatedOutcome | undefined;
}

/** Removed events, and the former positions of message ends that moved, in the order of the older run. */
interface GhostPast {
  readonly t: Float64Array;
  /** Index of the node in the newer run, or `ABSENT`. */
  readonly node: Uint16Array;
  readonly kind: Uint8Array;
  /** Index into `labels`. */
  readonly label: Uint16Array;
  readonly labels: readonly string[];
  /** Insertion point: the number of events in the newer run that are not later. */
  readonly at: Int32Array;
  /**
   * For the end of a message, its send: an event of the newer run, entry k of this list encoded as -2 - k, or -1 if it
   * is in neither.
   */
  readonly start: Int32Array;
  /** The corresponding event of the newer run if the event moved, or -1 if it was removed. */
  readonly now: Int32Array;
}

interface GhostCounts {
  readonly added: number;
  readonly gone: number;
  /** Events with different content. */
  readonly changed: number;
  /** Events at a different time, other than those shifted with their cause. */
  readonly moved: number;
  /** Events that are early or late only because their cause is. */
  readonly shifted: number;
}

export const ABSENT = 0xffff;
/** Maximum number of removed events sent to the view; the rest are only counted. */
const MAX_GHOST_EVENTS = 20_000;

/** Computes a ghost in slices, in time linear in the length of the runs. */
export interface GhostJob {
  advance(maxRows: number): boolean;
  readonly result: Ghost | undefined;
}

export function startGhost(comparison: RunComparison): GhostJob {
  const { left, right, ofLeft, ofRight, change, rowOfLeft, rightNodes, length } = comparison;
  const origins = new Uint8Array(right.length);
  const counts = { added: 0, gone: 0, changed: 0, moved: 0, shifted: 0 };
  /** Maps each listed event of the left run to its index in the list. */
  const listed = new Map<number, number>();
  let from = right.length;
  let row = 0;
  let nextEvent = 0;
  let insertAt = 0;
  let result: Ghost | undefined;

  const t: number[] = [];
  const node: number[] = [];
  const kind: number[] = [];
  const label: number[] = [];
  const insertionPoints: number[] = [];
  const start: number[] = [];
  const now: number[] = [];
  const labels: string[] = [];
  const labelAt = new Map<string, number>();
  const nodeAt = new Map(rightNodes.map((nodeIndex, k) => [nodeIndex, k]));

  return {
    get result() {
      return result;
    },
    advance(maxRows) {
      if (result !== undefined) return true;
      for (const stop = Math.min(length, row + maxRows); row < stop; row++) classifyRow(row);
      if (row < length) return false;
      for (const stop = Math.min(left.length, nextEvent + maxRows); nextEvent < stop; nextEvent++) listEvent(nextEvent);
      if (nextEvent < left.length) return false;
      result = {
        from,
        codes: origins.slice(from),
        past: {
          t: Float64Array.from(t),
          node: Uint16Array.from(node),
          kind: Uint8Array.from(kind),
          label: Uint16Array.from(label),
          labels,
          at: Int32Array.from(insertionPoints),
          start: Int32Array.from(start),
          now: Int32Array.from(now),
        },
        counts,
        first: firstOf(comparison),
      };
      return true;
    },
  };

  function classifyRow(rowIndex: number): void {
    const j = ofRight[rowIndex]!;
    const code = change[rowIndex]!;
    if (code === CHANGE.same) return;
    if (code === CHANGE.left) return void counts.gone++;
    const origin =
      code === CHANGE.right
        ? ORIGIN.right
        : code === CHANGE.changed
          ? ORIGIN.changed
          : isShifted(comparison, rowIndex)
            ? ORIGIN.shifted
            : ORIGIN.moved;
    if (origin === ORIGIN.right) counts.added++;
    else if (origin === ORIGIN.changed) counts.changed++;
    else if (origin === ORIGIN.moved) counts.moved++;
    else counts.shifted++;
    origins[j] = origin;
    from = Math.min(from, j);
  }

  /** Lists an event of the older run. Events come in time order, so `insertAt` only grows. */
  function listEvent(i: number): void {
    const rowIndex = rowOfLeft[i]!;
    const isRemoved = change[rowIndex] === CHANGE.left;
    if (!isRemoved && !(isMessageEnd(left, i) && origins[ofRight[rowIndex]!] === ORIGIN.moved)) return;
    if (t.length >= MAX_GHOST_EVENTS) return;
    while (insertAt < right.length && right.t[insertAt]! <= left.t[i]!) insertAt++;
    listed.set(i, t.length);
    t.push(left.t[i]!);
    node.push(nodeAt.get(left.node[i]!) ?? ABSENT);
    kind.push(left.kind[i]!);
    label.push(labelOf(left.labels[left.label[i]!] ?? ''));
    insertionPoints.push(insertAt);
    start.push(isMessageEnd(left, i) ? startOf(i) : -1);
    now.push(isRemoved ? -1 : ofRight[rowIndex]!);
  }

  function startOf(end: number): number {
    const send = left.cause[end]!;
    if (send < 0 || send >= end || left.kind[send] !== KIND.send) return -1;
    const counterpart = ofRight[rowOfLeft[send]!]!;
    if (counterpart >= 0) return counterpart;
    const index = listed.get(send);
    return index === undefined ? -1 : -2 - index;
  }

  function labelOf(text: string): number {
    let index = labelAt.get(text);
    if (index === undefined) {
      index = labels.length;
      labelAt.set(text, index);
      labels.push(text);
    }
    return index;
  }

  function firstOf({ first }: RunComparison): number {
    if (first < 0) return -1;
    const [i, j] = [ofLeft[first]!, ofRight[first]!];
    return j >= 0 ? j : Math.max(0, Math.min(firstAfter(right, left.t[i]!), right.length - 1));
  }
}

function isMessageEnd(trace: Trace, i: number): boolean {
  return trace.kind[i] === KIND.deliver || trace.kind[i] === KIND.lose;
}

function firstAfter({ t, length }: Trace, tUs: number): number {
  return firstWhere(0, length, (i) => t[i]! > tUs);
}
