/**
 * Finds a lane order in which messages cross few other lanes, so that communicating nodes are adjacent. The optimum
 * (minimum linear arrangement) is NP-hard. This heuristic moves each node to the barycentre of its peers and then
 * improves the order by local search. The result is never worse than the input.
 */
import { KIND } from '../../trace/trace';
import type { Columns } from '../../trace/trace';

/** Message counts between pairs of nodes, in both directions: by node, then by peer. */
export type Traffic = readonly ReadonlyMap<number, number>[];

const ROUNDS = 24;
/** Up to this many lanes, local search tries every position for each lane. */
const MAX_TRIED = 64;

export function emptyTraffic(nodes: number): Map<number, number>[] {
  return Array.from({ length: nodes }, () => new Map<number, number>());
}

/** Adds the messages that end in the event range [from, to). */
export function addTraffic(
  traffic: Map<number, number>[],
  { node, kind, partner }: Columns,
  from: number,
  to: number,
): void {
  for (let i = from; i < to; i++) {
    if (kind[i] !== KIND.deliver && kind[i] !== KIND.lose) continue;
    const send = partner[i]!;
    if (send < 0) continue;
    const [a, b] = [node[send]!, node[i]!];
    if (a === b) continue;
    add(traffic[a], b);
    add(traffic[b], a);
  }
}

/** Returns the total number of lanes that messages cross. */
export function crossings(order: readonly number[], traffic: Traffic): number {
  const index = indicesOf(order, traffic.length);
  let sum = 0;
  for (const a of order) {
    for (const [b, count] of traffic[a]!)
      if (b > a && index[b]! >= 0) sum += count * (Math.abs(index[a]! - index[b]!) - 1);
  }
  return sum;
}

/** Returns the order with the fewest crossings found, or `order` itself if none is better. */
export function minimizeCrossings(order: readonly number[], traffic: Traffic): readonly number[] {
  let best = order;
  let minCrossings = crossings(order, traffic);
  const consider = (candidate: readonly number[]): void => {
    const improved = order.length <= MAX_TRIED ? moveLanes(candidate, traffic) : swapNeighbours(candidate, traffic);
    const sum = crossings(improved, traffic);
    if (sum < minCrossings) [best, minCrossings] = [improved, sum];
  };
  consider(order);
  consider(breadthFirstOrder(order, traffic));
  let next = order;
  for (let round = 0; round < ROUNDS && minCrossings > 0; round++) {
    const middle = barycentreOrder(next, traffic);
    if (middle.every((each, k) => each === next[k])) break;
    next = middle;
    if (round === 0 || round === ROUNDS - 1 || crossings(next, traffic) < minCrossings) consider(next);
  }
  return best;
}

/** Cuthill–McKee-style order: breadth-first through each component from its lowest-degree node, busiest peers first. */
function breadthFirstOrder(order: readonly number[], traffic: Traffic): number[] {
  const unvisited = new Set(order);
  const starts = [...order].sort((a, b) => traffic[a]!.size - traffic[b]!.size);
  const found: number[] = [];
  for (const start of starts) {
    if (!unvisited.delete(start)) continue;
    found.push(start);
    for (let at = found.length - 1; at < found.length; at++) {
      const others = [...traffic[found[at]!]!]
        .filter(([other]) => unvisited.has(other))
        .sort((a, b) => b[1] - a[1] || a[0] - b[0]);
      for (const [other] of others) {
        unvisited.delete(other);
        found.push(other);
      }
    }
  }
  return found;
}

/** Sorts the nodes by the weighted mean position of their peers. Nodes without traffic keep their position. */
function barycentreOrder(order: readonly number[], traffic: Traffic): number[] {
  const index = indicesOf(order, traffic.length);
  const targets = order.map((each, k) => {
    let [sum, weight] = [0, 0];
    for (const [other, count] of traffic[each]!) {
      if (index[other]! < 0) continue;
      sum += index[other]! * count;
      weight += count;
    }
    return { each, k, at: weight === 0 ? k : sum / weight };
  });
  return targets.sort((a, b) => a.at - b.at || a.k - b.k).map(({ each }) => each);
}

/** Moves single lanes to their best position until no move improves the order. */
function moveLanes(order: readonly number[], traffic: Traffic): number[] {
  let best = [...order];
  let minCrossings = crossings(best, traffic);
  for (let round = 0, improved = true; improved && round < ROUNDS; round++) {
    improved = false;
    for (const each of [...best]) {
      const without = best.filter((other) => other !== each);
      for (let index = 0; index <= without.length; index++) {
        const candidate = [...without.slice(0, index), each, ...without.slice(index)];
        const sum = crossings(candidate, traffic);
        if (sum >= minCrossings) continue;
        [best, minCrossings, improved] = [candidate, sum, true];
      }
    }
  }
  return best;
}

/** Local search for many lanes: swaps only adjacent lanes, which is cheap to evaluate. */
function swapNeighbours(order: readonly number[], traffic: Traffic): number[] {
  const best = [...order];
  const index = indicesOf(best, traffic.length);
  /** Returns the reduction in crossings from moving a node by one position, ignoring the neighbour it swaps with. */
  const gain = (node: number, other: number, by: 1 | -1): number => {
    let sum = 0;
    for (const [each, count] of traffic[node]!)
      if (each !== other && index[each]! >= 0) sum += (index[each]! - index[node]!) * by > 0 ? count : -count;
    return sum;
  };
  for (let round = 0, improved = true; improved && round < ROUNDS; round++) {
    improved = false;
    for (let k = 0; k + 1 < best.length; k++) {
      const [a, b] = [best[k]!, best[k + 1]!];
      if (gain(a, b, 1) + gain(b, a, -1) <= 0) continue;
      [best[k], best[k + 1]] = [b, a];
      [index[a], index[b]] = [k + 1, k];
      improved = true;
    }
  }
  return best;
}

function indicesOf(order: readonly number[], nodes: number): Int32Array {
  const index = new Int32Array(nodes).fill(-1);
  order.forEach((node, k) => (index[node] = k));
  return index;
}

function add(counts: Map<number, number> | undefined, other: number): void {
  counts?.set(other, (counts.get(other) ?? 0) + 1);
}
