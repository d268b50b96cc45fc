/**
 * Estimates the clock offsets between lanes. No message arrives before it is sent, so each call with a client and a
 * server span bounds the offset θ:
 *
 *     server.end − client.end ≤ θ ≤ server.start − client.start
 *
 * These are difference constraints, and shortest paths extend them to lanes that never communicated directly. Each lane
 * then keeps its clock or inherits the offset of the lane it was reached from, if its bounds allow that. Otherwise it
 * gets the smallest shift.
 */

import { addTo } from '../base/structures/collections';
import { SPAN_LIMITS } from '../trace/span-report/limits';

/** The clock of `to` is between `min` and `max` nanoseconds ahead of the clock of `from`. */
export interface ClockBound {
  readonly from: number;
  readonly to: number;
  readonly min: number;
  readonly max: number;
}

export interface LaneClock {
  readonly lane: number;
  /** Nanoseconds ahead of the root lane's clock, within the bounds `min` and `max`. */
  readonly offset: number;
  readonly min: number;
  readonly max: number;
}

export interface ClockEstimate {
  /** Lanes whose clocks differ from the root lane's. */
  readonly shifted: readonly LaneClock[];
  /** Lanes with contradictory bounds, because a clock was reset or drifts. */
  readonly inconsistent: readonly number[];
}

interface ConstraintGraph {
  /** The root is first. */
  readonly lanes: readonly number[];
  /** `from` and `to` are indexes into `lanes`. */
  readonly edges: readonly ClockBound[];
}

/** The point of its possible range to which a skewed clock is shifted. */
export type ClockShift = 'smallest' | 'middle';

/** Estimates the offsets. `machines[lane]` holds the machines of a lane; a lane with several has no single clock. */
export function estimateClocks(
  bounds: readonly ClockBound[],
  machines: readonly ReadonlySet<string>[],
  root: number,
  shift: ClockShift = 'smallest',
): ClockEstimate {
  const merged = mergeBounds(bounds.filter(({ from, to }) => machines[from]!.size <= 1 && machines[to]!.size <= 1));
  const isEmpty = ({ min, max }: ClockBound): boolean => !(min <= max);
  const inconsistent = new Set(merged.filter(isEmpty).map(({ from, to }) => (to === root ? from : to)));
  const graph = graphOf(
    merged.filter((bound) => !isEmpty(bound)),
    root,
  );
  const maxOffset = maxOffsetsOf(graph, machines);
  const onNegativeCycle = graph.lanes.filter((_, n) => maxOffset[n * graph.lanes.length + n]! < 0);
  if (onNegativeCycle.length === 0)
    return { shifted: chooseOffsets(graph, maxOffset, shift === 'middle'), inconsistent: [...inconsistent] };

  // Retry without the inconsistent lanes.
  for (const lane of onNegativeCycle) inconsistent.add(lane);
  const remaining = bounds.filter(({ from, to }) => !inconsistent.has(from) && !inconsistent.has(to));
  const retry = estimateClocks(remaining, machines, root, shift);
  return {
    shifted: retry.shifted,
    inconsistent: [...new Set([...inconsistent, ...retry.inconsistent])].filter((lane) => lane !== root),
  };
}

/** Intersects the bounds of all calls from one lane to another. */
function mergeBounds(bounds: readonly ClockBound[]): ClockBound[] {
  const pairs = new Map<number, { from: number; to: number; min: number; max: number }>();
  for (const { from, to, min, max } of bounds) {
    const key = from * 65_536 + to;
    const pair = pairs.get(key);
    if (pair === undefined) pairs.set(key, { from, to, min, max });
    else {
      pair.min = Math.max(pair.min, min);
      pair.max = Math.min(pair.max, max);
    }
  }
  return [...pairs.values()];
}

/** Returns whether the estimate leaves out lanes, because the shortest-path computation is cubic. */
export function exceedsClockLimit(bounds: readonly ClockBound[], root: number): boolean {
  return boundedLanes(mergeBounds(bounds), root).length > SPAN_LIMITS.clocks;
}

function boundedLanes(bounds: readonly ClockBound[], root: number): number[] {
  return [...new Set([root, ...bounds.flatMap(({ from, to }) => [from, to])])];
}

function graphOf(bounds: readonly ClockBound[], root: number): ConstraintGraph {
  const lanes = boundedLanes(bounds, root).slice(0, SPAN_LIMITS.clocks);
  const indexOf = new Map(lanes.map((lane, n) => [lane, n]));
  const edges = bounds.flatMap(({ from, to, min, max }) => {
    const [a, b] = [indexOf.get(from), indexOf.get(to)];
    return a === undefined || b === undefined ? [] : [{ from: a, to: b, min, max }];
  });
  return { lanes, edges };
}

/** Returns the shortest paths (Floyd–Warshall). Item `a * count + b` is the upper bound of b's offset relative to a. */
function maxOffsetsOf({ lanes, edges }: ConstraintGraph, machines: readonly ReadonlySet<string>[]): Float64Array {
  const count = lanes.length;
  const maxOffset = new Float64Array(count * count).fill(Infinity);
  const tighten = (a: number, b: number, max: number): void => {
    if (max < maxOffset[a * count + b]!) maxOffset[a * count + b] = max;
  };
  for (let n = 0; n < count; n++) maxOffset[n * count + n] = 0;
  for (const { from, to, min, max } of edges) {
    tighten(from, to, max);
    tighten(to, from, -min);
  }
  // Lanes on one machine share a clock.
  for (let a = 0; a < count; a++) {
    for (let b = 0; b < a; b++) {
      const [machine] = machines[lanes[a]!]!;
      if (machine === undefined || !machines[lanes[b]!]!.has(machine)) continue;
      tighten(a, b, 0);
      tighten(b, a, 0);
    }
  }
  for (let via = 0; via < count; via++) {
    for (let a = 0; a < count; a++) {
      const first = maxOffset[a * count + via]!;
      if (first === Infinity) continue;
      for (let b = 0; b < count; b++) {
        const sum = first + maxOffset[via * count + b]!;
        if (sum < maxOffset[a * count + b]!) maxOffset[a * count + b] = sum;
      }
    }
  }
  return maxOffset;
}

/** Fixes the offsets breadth-first from the root, and returns the lanes whose offset is not 0. */
function chooseOffsets(graph: ConstraintGraph, maxOffset: Float64Array, isCentred: boolean): LaneClock[] {
  const count = graph.lanes.length;
  const offsets = new Map([[0, 0]]);
  /** Returns the allowed offset that is nearest to the wanted one, given those that are fixed. */
  const nearest = (lane: number, wanted: number): number => {
    let [min, max] = [-Infinity, Infinity];
    for (const [fixed, offset] of offsets) {
      min = Math.max(min, offset - maxOffset[lane * count + fixed]!);
      max = Math.min(max, offset + maxOffset[fixed * count + lane]!);
    }
    return Math.min(max, Math.max(min, wanted));
  };
  const reachedFrom = breadthFirst(graph);
  // These come first, because the smallest shift of their caller could otherwise force one on them.
  for (const lane of isCentred ? [] : reachedFrom.keys())
    if (Number.isFinite(maxOffset[lane]! + maxOffset[lane * count]!) && nearest(lane, 0) === 0) offsets.set(lane, 0);
  const shifted: LaneClock[] = [];
  for (const [lane, from] of reachedFrom) {
    if (offsets.has(lane)) continue;
    const inherited = offsets.get(from)!;
    const middle = isCentred ? (nearest(lane, -Infinity) + nearest(lane, Infinity)) / 2 : 0;
    const wanted = Number.isFinite(middle) ? middle : inherited;
    const offset = nearest(lane, inherited) === inherited ? inherited : nearest(lane, wanted);
    offsets.set(lane, offset);
    if (offset !== 0)
      shifted.push({ lane: graph.lanes[lane]!, offset, min: -maxOffset[lane * count]!, max: maxOffset[lane]! });
  }
  return shifted;
}

/** Maps the lanes that the root reaches, in order of their distance, to the lane from which each is reached. */
function breadthFirst({ edges }: ConstraintGraph): Map<number, number> {
  const neighbours = new Map<number, number[]>();
  for (const { from, to } of edges) {
    addTo(neighbours, from, to);
    addTo(neighbours, to, from);
  }
  const reachedFrom = new Map([[0, 0]]);
  for (const at of reachedFrom.keys())
    for (const next of neighbours.get(at) ?? []) if (!reachedFrom.has(next)) reachedFrom.set(next, at);
  return reachedFrom;
}
