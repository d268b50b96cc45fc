/**
 * Pairs the events of two runs: the same kind of event, on the same node, with the same cause.
 *
 * Index and time are poor keys, because a lost message shifts everything after it. Events are therefore paired
 * top-down: first those without a cause, then the effects of each pair. Among the effects of one cause, those of the
 * same kind and name are aligned by content and time, then by content, and the rest in order. An effect of an unpaired
 * event is paired only with an identical event on the same lane whose cause is also unpaired, so that equal events
 * still match after the runs have diverged. Such a pair is weak, and is the first to be split in a conflict.
 */
import { EVENT_KINDS } from '../../kernel/event';
import type { EventKind } from '../../kernel/event';
import type { Trace } from '../trace';
import { contentHash } from './content';
import { alignSequences } from '../../base/structures/sequences';

export interface Pairing {
  /** For each event of the left run, its counterpart in the right run, or -1. `ofRight` is the inverse. */
  readonly ofLeft: Int32Array;
  readonly ofRight: Int32Array;
  /**
   * Node names of both runs, those of the left run first. `rightNodes` maps each node of the right run to its index
   * here.
   */
  readonly nodes: readonly string[];
  readonly rightNodes: readonly number[];
  /** 1 for each event of the left run whose pair is weak. */
  readonly weak: Uint8Array;
  /** Pairs about `maxEvents` more events. Returns true once the pairing is complete. */
  advance(maxEvents: number): boolean;
}

/** Kinds whose label is content, not identity: a different vote counts as a changed vote. */
const LABEL_IS_CONTENT: ReadonlySet<EventKind> = new Set<EventKind>(['state', 'vote', 'disk', 'note']);
/** Maximum number of events per lane that are aligned after the runs diverge. */
const MAX_ALIGNED = 20_000;
const NAMED = Uint8Array.from(EVENT_KINDS, (kind) => (LABEL_IS_CONTENT.has(kind) ? 0 : 1));

/** Starts pairing. Both traces must be complete. */
export function startPairing(left: Trace, right: Trace): Pairing {
  const ofLeft = new Int32Array(left.length).fill(-1);
  const ofRight = new Int32Array(right.length).fill(-1);
  const nodes = left.header.nodes.map(({ id }) => id);
  const rightNodes = right.header.nodes.map(({ id }) => {
    const index = nodes.indexOf(id);
    return index < 0 ? nodes.push(id) - 1 : index;
  });
  const labels = new Map(left.labels.map((label, k) => [label, k]));
  const rightLabels = right.labels.map((label) => {
    let index = labels.get(label);
    if (index === undefined) labels.set(label, (index = labels.size));
    return index;
  });
  const leftEffects = startEffects(left);
  const rightEffects = startEffects(right);
  /** Queue of paired left events whose effects are not paired yet. The first entry, -1, represents "no cause". */
  const pending = new Int32Array(left.length + 1);
  let pendingEnd = 1;
  let pendingAt = 0;
  pending[0] = -1;
  const weak = new Uint8Array(left.length);
  /** Number of lanes whose unpaired events have been aligned; -1 until they are collected. */
  let lanesDone = -1;
  let pruned = false;
  let unpaired: readonly { readonly left: number[]; readonly right: number[] }[] = [];

  return { ofLeft, ofRight, nodes, rightNodes, weak, advance };

  function advance(maxEvents: number): boolean {
    if (!leftEffects.update(maxEvents) || !rightEffects.update(maxEvents)) return false;
    let budget = maxEvents;
    while (pendingAt < pendingEnd && budget > 0) {
      const event = pending[pendingAt++]!;
      budget -= 1 + pairEffects(event, event < 0 ? -1 : ofLeft[event]!);
    }
    if (pendingAt < pendingEnd || budget <= 0) return false;
    if (lanesDone < 0) collectUnpaired();
    // Align the events that follow from differences.
    for (; lanesDone < unpaired.length && budget > 0; lanesDone++) budget -= pairUnpaired(unpaired[lanesDone]!);
    if (lanesDone < unpaired.length) return false;
    if (!pruned) pruneWeakPairs();
    return true;
  }

  /** Collects, per lane, the unpaired events whose cause is unpaired too. */
  function collectUnpaired(): void {
    const lanes = nodes.map(() => ({ left: [] as number[], right: [] as number[] }));
    const gather = (trace: Trace, counterparts: Int32Array, lane: (i: number) => number[]): void => {
      for (let i = 0; i < trace.length; i++) {
        const cause = causeOf(trace, i);
        if (counterparts[i]! >= 0 || cause < 0 || counterparts[cause]! >= 0) continue;
        const list = lane(i);
        if (list.length < MAX_ALIGNED) list.push(i);
      }
    };
    gather(left, ofLeft, (i) => lanes[left.node[i]!]!.left);
    gather(right, ofRight, (j) => lanes[rightNodes[right.node[j]!]!]!.right);
    unpaired = lanes.filter((lane) => lane.left.length > 0 && lane.right.length > 0);
    lanesDone = 0;
  }

  /**
   * Removes weak pairs whose causes belong to different pairs, because they would match by content only and not by
   * cause.
   */
  function pruneWeakPairs(): void {
    pruned = true;
    for (let i = 0; i < left.length; i++) {
      if (weak[i] === 0) continue;
      const j = ofLeft[i]!;
      const [cause, other] = [causeOf(left, i), causeOf(right, j)];
      if (ofLeft[cause] === other || (ofLeft[cause]! < 0 && ofRight[other]! < 0)) continue;
      ofLeft[i] = -1;
      ofRight[j] = -1;
      weak[i] = 0;
    }
  }

  function pairUnpaired(lane: { readonly left: readonly number[]; readonly right: readonly number[] }): number {
    const keys = (trace: Trace, events: readonly number[], kindAndName: (i: number) => number): readonly string[] =>
      events.map((i) => `${kindAndName(i)} ${contentHash(trace, i)}`);
    const [a, b] = [keys(left, lane.left, leftClass), keys(right, lane.right, rightClass)];
    const join = (x: number, y: number): void => {
      const [i, j] = [lane.left[x]!, lane.right[y]!];
      weak[i] = 1;
      ofLeft[i] = j;
      ofRight[j] = i;
    };
    // Order the arguments canonically, so that the alignment is the same if the runs are swapped.
    if (isBefore(a, b)) alignSequences(a.length, b.length, [(x, y) => a[x] === b[y]], join, true);
    else alignSequences(b.length, a.length, [(y, x) => a[x] === b[y]], (y, x) => join(x, y), true);
    return a.length + b.length;
  }

  /** Pairs the effects of a pair, or the events without a cause. Returns the number of events visited. */
  function pairEffects(i: number, j: number): number {
    const first = leftEffects.first(i);
    const other = rightEffects.first(j);
    if (first < 0 || other < 0) return 0;
    // Fast path for the common case of a single effect on each side.
    if (leftEffects.next(first) < 0 && rightEffects.next(other) < 0) {
      if (leftClass(first) === rightClass(other)) pair(first, other);
      return 2;
    }
    const groups = new Map<number, { readonly left: number[]; readonly right: number[] }>();
    let count = 0;
    for (let e = first; e >= 0; e = leftEffects.next(e), count++) groupOf(groups, leftClass(e)).left.push(e);
    for (let e = other; e >= 0; e = rightEffects.next(e), count++) groupOf(groups, rightClass(e)).right.push(e);
    for (const group of groups.values()) {
      if (group.left.length === 1 && group.right.length === 1) pair(group.left[0]!, group.right[0]!);
      else if (group.left.length > 0 && group.right.length > 0) pairByContent(group.left, group.right);
    }
    return count;
  }

  function pairByContent(leftEvents: readonly number[], rightEvents: readonly number[]): void {
    const hashes = (trace: Trace, events: readonly number[]): Int32Array =>
      Int32Array.from(events, (i) => contentHash(trace, i));
    const [a, b] = [hashes(left, leftEvents), hashes(right, rightEvents)];
    alignSequences(
      leftEvents.length,
      rightEvents.length,
      [(x, y) => a[x] === b[y] && left.t[leftEvents[x]!] === right.t[rightEvents[y]!], (x, y) => a[x] === b[y]],
      (x, y) => pair(leftEvents[x]!, rightEvents[y]!),
    );
  }

  function pair(i: number, j: number): void {
    ofLeft[i] = j;
    ofRight[j] = i;
    pending[pendingEnd++] = i;
  }

  function leftClass(i: number): number {
    return classOf(left.kind[i]!, left.node[i]!, left.label[i]!);
  }

  function rightClass(i: number): number {
    return classOf(right.kind[i]!, rightNodes[right.node[i]!]!, rightLabels[right.label[i]!]!);
  }
}

/** Packs node, kind and label into one number. Assumes fewer than 2^17 labels and 2^5 kinds. */
function classOf(kind: number, node: number, label: number): number {
  return (node * 32 + kind) * 131_072 + (NAMED[kind] === 1 ? label : 131_071);
}

function isBefore(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return a.length < b.length;
  const k = a.findIndex((key, at) => key !== b[at]);
  return k < 0 || a[k]! < b[k]!;
}

function groupOf(groups: Map<number, { readonly left: number[]; readonly right: number[] }>, key: number) {
  let group = groups.get(key);
  if (group === undefined) groups.set(key, (group = { left: [], right: [] }));
  return group;
}

/** The effects of each event as linked lists in ascending order. Event -1 lists the events without a cause. */
export interface Effects {
  update(maxEvents: number): boolean;
  first(event: number): number;
  next(event: number): number;
}

export function startEffects(trace: Trace): Effects {
  const { length } = trace;
  // One extra slot for the events without a cause.
  const first = new Int32Array(length + 1).fill(-1);
  const next = new Int32Array(length).fill(-1);
  let at = length - 1;
  return {
    update(maxEvents) {
      for (const stop = Math.max(-1, at - maxEvents); at > stop; at--) {
        const slot = causeOf(trace, at) + 1;
        next[at] = first[slot]!;
        first[slot] = at;
      }
      return at < 0;
    },
    first: (event) => first[event + 1]!,
    next: (event) => next[event]!,
  };
}

/** Returns the cause of an event, or -1. A recorded cause that is not earlier is ignored. */
export function causeOf(trace: Trace, i: number): number {
  const cause = trace.cause[i]!;
  return cause < i ? cause : -1;
}
