/** The order of the calls between the roles of a user-written protocol, as a basis for the order of its lanes. */
import type { WorldSpec } from '../../kernel/api/spec';

type Nodes = WorldSpec['nodes'];
type CallGraph = Pick<WorldSpec, 'model' | 'nodes'>;

/** Sorts the nodes by a depth-first traversal of the calls. It starts at the clients, then at roles without a caller. */
export function nodesInCallOrder({ model: { roles }, nodes }: CallGraph, clientRoles: Iterable<string>): Nodes {
  const visited = new Set<string>();
  const visit = (role: string): void => {
    if (visited.has(role)) return;
    visited.add(role);
    roles[role]!.calls?.forEach(visit);
  };
  const called = new Set(Object.values(roles).flatMap(({ calls = [] }) => calls));
  const all = Object.keys(roles);
  [...clientRoles, ...all.filter((role) => !called.has(role)), ...all].forEach(visit);
  return [...visited].flatMap((role) => nodes.filter((node) => node.role === role));
}

/** Returns the number of lanes that the calls cross. Lanes of the caller's or the callee's role do not count. */
export function crossingCount({ model: { roles }, nodes }: CallGraph, order: readonly string[]): number {
  const roleOf = new Map(nodes.map(({ id, role }) => [id, role]));
  const lanes = order.map((id) => roleOf.get(id)!);
  let count = 0;
  for (const [from, caller] of lanes.entries())
    for (const [to, callee] of lanes.entries()) {
      if (!roles[caller]!.calls?.includes(callee)) continue;
      const between = lanes.slice(Math.min(from, to), Math.max(from, to));
      count += between.filter((role) => role !== caller && role !== callee).length;
    }
  return count;
}
