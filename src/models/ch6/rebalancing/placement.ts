/** Three strategies that map keys to nodes. They are pure functions, so moves can be counted without a simulation. */
import { firstWhere } from '../../../base/structures/binary-search';
import { hashOf } from '../../parts/hash';

/** Number of positions on the ring: 2³². */
export const RING_SIZE = 4_294_967_296;

/** The sorted positions of all virtual nodes, and the owner of each. */
export interface Ring {
  readonly at: readonly number[];
  readonly node: readonly string[];
}

export function ringOf(nodes: readonly string[], virtualNodes: number): Ring {
  const points = nodes.flatMap((node) =>
    Array.from({ length: virtualNodes }, (_, i) => ({ at: hashOf(`${node}#${i}`), node })),
  );
  points.sort((a, b) => a.at - b.at);
  return { at: points.map(({ at }) => at), node: points.map(({ node }) => node) };
}

/** Returns the owner of the first virtual node clockwise from a hash. */
function ownerOnRing({ at, node }: Ring, hash: number): string {
  const next = firstWhere(0, at.length, (i) => at[i]! >= hash);
  return node[next % node.length]!;
}

export function assignRoundRobin(partitions: number, nodes: readonly string[]): readonly string[] {
  return Array.from({ length: partitions }, (_, i) => nodes[i % nodes.length]!);
}

/** Rebalances fixed partitions with the fewest moves: only from nodes above their share to nodes below it. */
export function reassigned(owners: readonly string[], nodes: readonly string[]): readonly string[] {
  const counts = new Map(nodes.map((node) => [node, 0]));
  for (const owner of owners) if (counts.has(owner)) counts.set(owner, counts.get(owner)! + 1);
  // If the partitions do not divide evenly, the nodes that already have the most get one extra.
  const ranked = [...nodes].sort((a, b) => counts.get(b)! - counts.get(a)!);
  const capacity = new Map(
    ranked.map((node, i) => [
      node,
      Math.floor(owners.length / nodes.length) + (i < owners.length % nodes.length ? 1 : 0),
    ]),
  );
  const stays = owners.map((owner) => {
    const remaining = capacity.get(owner) ?? 0;
    if (remaining > 0) capacity.set(owner, remaining - 1);
    return remaining > 0;
  });
  return owners.map((owner, i) => {
    if (stays[i]) return owner;
    const next = nodes.find((node) => capacity.get(node)! > 0)!;
    capacity.set(next, capacity.get(next)! - 1);
    return next;
  });
}

export type Placement = {
  readonly nodes: readonly string[];
  /** With fixed partitions: the owner of each partition. */
  readonly owners?: readonly string[];
};
export interface Strategy {
  readonly strategy: 'mod' | 'partitions' | 'ring';
  readonly virtualNodes: number;
}

/** Returns a function that maps a hash to its node. */
export function ownerLookup(
  { nodes, owners }: Placement,
  { strategy, virtualNodes }: Strategy,
): (hash: number) => string {
  if (strategy === 'mod') return (hash) => nodes[hash % nodes.length]!;
  if (strategy === 'partitions') return (hash) => owners![hash % owners!.length]!;
  const ring = ringOf(nodes, virtualNodes);
  return (hash) => ownerOnRing(ring, hash);
}

/** Counts the keys that a node owns in the placement `from`, grouped by their owner in the placement `to`. */
export function keyDestinations(
  node: string,
  from: Placement,
  to: Placement,
  options: Strategy & { readonly keys: number },
): ReadonlyMap<string, number> {
  const oldOwner = ownerLookup(from, options);
  const newOwner = to === from ? oldOwner : ownerLookup(to, options);
  const counts = new Map<string, number>();
  for (let key = 0; key < options.keys; key++) {
    const hash = hashOfKey(key);
    if (oldOwner(hash) !== node) continue;
    const owner = newOwner(hash);
    counts.set(owner, (counts.get(owner) ?? 0) + 1);
  }
  return counts;
}

/** Hashes of the keys, computed on first use. They are the same in every run. */
const keyHashes: number[] = [];

function hashOfKey(key: number): number {
  return (keyHashes[key] ??= hashOf(`key-${key}`));
}
