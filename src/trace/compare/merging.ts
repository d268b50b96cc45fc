/**
 * Merges the events of two runs into one order that has each pair once and respects happened-before in both: an event
 * follows its cause and the earlier process events of its node. Among the ready events, the earliest goes first.
 *
 * Pairs can conflict, for example if two messages reach a node in opposite orders. The pair with fewer dependents is
 * then split, together with its effects, just as a text diff shows a moved line as removed and added. Weak pairs are
 * split before any others.
 */
import { isProcessEvent } from '../causality';
import { labelOf, nodeOf } from '../trace';
import type { Trace } from '../trace';
import { createHeap } from '../../base/structures/heap';
import { causeOf, startEffects } from './pairing';
import type { Effects, Pairing } from './pairing';

export interface MergeJob {
  /** Number of rows so far. `left` and `right` hold each row's event in that run, or -1. */
  readonly length: number;
  readonly left: Int32Array;
  readonly right: Int32Array;
  /** Adds about `maxRows` rows. Returns true once all are added. */
  advance(maxRows: number): boolean;
}

/** Starts merging. The pairing must be complete, and conflicting pairs are removed from it. */
export function startMergeJob(left: Trace, right: Trace, pairing: Pairing): MergeJob {
  const [leftSide, rightSide] = [startSide(left), startSide(right)];
  const { ofLeft, ofRight, weak } = pairing;
  const total = left.length + right.length;
  const rowLeft = new Int32Array(total);
  const rowRight = new Int32Array(total);
  const anchors = new Int32Array(right.length);
  const ready = createHeap();
  let anchored = 0;
  let anchor = -1;
  let seeded = 0;
  let weakLeft = 0;
  let weakRight = 0;
  let placed = 0;
  let length = 0;

  return {
    get length() {
      return length;
    },
    left: rowLeft,
    right: rowRight,
    advance(maxRows) {
      if (!leftSide.update(maxRows) || !rightSide.update(maxRows)) return false;
      // Among left events with the same time, a right event goes after the last paired event that precedes it in its
      // own run.
      for (const stop = Math.min(right.length, anchored + maxRows); anchored < stop; anchored++) {
        anchor = Math.max(anchor, ofRight[anchored]!);
        anchors[anchored] = anchor;
      }
      if (anchored < right.length) return false;
      for (const stop = Math.min(total, seeded + maxRows); seeded < stop; seeded++) {
        if (seeded < left.length) {
          if (leftSide.waiting[seeded] === 0) offerLeft(seeded);
        } else if (rightSide.waiting[seeded - left.length] === 0 && ofRight[seeded - left.length]! < 0)
          offerRight(seeded - left.length);
      }
      if (seeded < total) return false;
      for (let budget = maxRows; budget > 0 && placed < total; budget--) {
        if (ready.size === 0) splitPair();
        else addRow(ready.pop());
      }
      return placed === total;
    },
  };

  /** Called when a left event has no pending dependency. It is ready if its counterpart, if any, has none either. */
  function offerLeft(i: number): void {
    const j = ofLeft[i]!;
    if (j < 0) ready.push(left.t[i]!, 2 * i, i);
    else if (rightSide.waiting[j] === 0) ready.push(Math.min(left.t[i]!, right.t[j]!), 2 * i, i);
  }

  function offerRight(j: number): void {
    const i = ofRight[j]!;
    if (i < 0) ready.push(right.t[j]!, 2 * anchors[j]! + 1, -1 - j);
    else if (leftSide.waiting[i] === 0) offerLeft(i);
  }

  function addRow(entry: number): void {
    const i = entry >= 0 ? entry : -1;
    const j = entry >= 0 ? ofLeft[entry]! : -1 - entry;
    rowLeft[length] = i;
    rowRight[length] = j;
    length++;
    if (i >= 0) {
      placed++;
      leftSide.markPlaced(i, offerLeft);
    }
    if (j >= 0) {
      placed++;
      rightSide.markPlaced(j, offerRight);
    }
  }

  /** Returns whether left event `i` has fewer effects than right event `j`. Ties are broken by content, not by side. */
  function isLighter(i: number, j: number): boolean {
    const weights = leftSide.weight(i) - rightSide.weight(j);
    if (weights !== 0) return weights < 0;
    if (left.t[i] !== right.t[j]) return left.t[i]! < right.t[j]!;
    return sortKey(left, i) <= sortKey(right, j);
  }

  /** Splits the earliest unplaced weak pair of either run. Returns false if there is none. */
  function splitWeakPair(): boolean {
    const isUnplacedWeak = (i: number): boolean => i >= 0 && weak[i] === 1 && ofLeft[i]! >= 0 && !leftSide.isPlaced(i);
    while (weakLeft < left.length && !isUnplacedWeak(weakLeft)) weakLeft++;
    if (weakLeft === left.length) return false;
    while (!isUnplacedWeak(ofRight[weakRight]!)) weakRight++;
    const i = isLighter(weakLeft, weakRight) ? weakLeft : ofRight[weakRight]!;
    const j = ofLeft[i]!;
    ofLeft[i] = -1;
    ofRight[j] = -1;
    weak[i] = 0;
    if (leftSide.waiting[i] === 0) offerLeft(i);
    if (rightSide.waiting[j] === 0) offerRight(j);
    return true;
  }

  /**
   * Resolves a deadlock among the remaining pairs. The first unplaced event of each run waits only for its counterpart.
   */
  function splitPair(): void {
    if (splitWeakPair()) return;
    const i = leftSide.firstUnplaced();
    const j = rightSide.firstUnplaced();
    const victim = i >= 0 && (j < 0 || isLighter(i, j)) ? i : ofRight[j]!;
    const stack = [victim];
    for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
      const counterpart = ofLeft[at]!;
      if (counterpart < 0) continue;
      ofLeft[at] = -1;
      ofRight[counterpart] = -1;
      if (leftSide.waiting[at] === 0) offerLeft(at);
      if (rightSide.waiting[counterpart] === 0) offerRight(counterpart);
      for (let e = leftSide.effects.first(at); e >= 0; e = leftSide.effects.next(e)) stack.push(e);
    }
  }
}

function sortKey(trace: Trace, i: number): string {
  return `${trace.kind[i]} ${nodeOf(trace, i)} ${labelOf(trace, i)}`;
}

/** The dependency state of one run. */
interface Side {
  readonly effects: Effects;
  /** Number of unplaced dependencies of each event. */
  readonly waiting: Uint8Array;
  update(maxEvents: number): boolean;
  markPlaced(event: number, onReady: (event: number) => void): void;
  isPlaced(event: number): boolean;
  /** Returns the first unplaced event, or -1. */
  firstUnplaced(): number;
  /** Returns the number of events caused by this one, directly or indirectly, plus one. */
  weight(event: number): number;
}

function startSide(trace: Trace): Side {
  const { length } = trace;
  const effects = startEffects(trace);
  const waiting = new Uint8Array(length);
  const placed = new Uint8Array(length);
  const nextOnLane = new Int32Array(length).fill(-1);
  const weights = new Int32Array(length).fill(1);
  const lastOnLane = new Map<number, number>();
  let at = 0;
  let weighed = length - 1;
  let first = 0;
  return {
    effects,
    waiting,
    update(maxEvents) {
      if (!effects.update(maxEvents)) return false;
      for (const stop = Math.min(length, at + maxEvents); at < stop; at++) {
        if (causeOf(trace, at) >= 0) waiting[at]!++;
        // Display-only events are not part of the lane order.
        if (!isProcessEvent(trace.kind[at]!)) continue;
        const previous = lastOnLane.get(trace.node[at]!);
        lastOnLane.set(trace.node[at]!, at);
        if (previous === undefined) continue;
        nextOnLane[previous] = at;
        waiting[at]!++;
      }
      for (const stop = Math.max(-1, weighed - maxEvents); weighed > stop; weighed--) {
        const cause = causeOf(trace, weighed);
        if (cause >= 0) weights[cause]! += weights[weighed]!;
      }
      return at === length && weighed < 0;
    },
    markPlaced(event, onReady) {
      placed[event] = 1;
      const next = nextOnLane[event]!;
      if (next >= 0 && --waiting[next]! === 0) onReady(next);
      for (let e = effects.first(event); e >= 0; e = effects.next(e)) if (--waiting[e]! === 0) onReady(e);
    },
    isPlaced: (event) => placed[event] === 1,
    firstUnplaced() {
      while (first < length && placed[first] === 1) first++;
      return first < length ? first : -1;
    },
    weight: (event) => weights[event]!,
  };
}
