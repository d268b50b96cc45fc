/**
 * The default order of a scenario's lanes: clients outside, services in the order of their calls, and the sides of a
 * partition together. It depends only on the scenario, so lanes do not move while a run is loading or when the seed
 * changes.
 */
import type { WorldSpec } from '../../kernel/api/spec';
import { crossingCount, nodesInCallOrder } from './call-order';

type Nodes = WorldSpec['nodes'];
type Groups = readonly (readonly string[])[];

/** Larger scenarios keep the order of their nodes. */
const MAX_NODES = 24;

/** Returns the node names from left to right, or undefined if that is the order of the scenario. */
export function defaultLanesOf(world: WorldSpec, declaredClients: readonly string[] = []): string[] | undefined {
  const { nodes, workload, faults } = world;
  if (nodes.length > MAX_NODES) return undefined;
  const callers = new Set([...declaredClients, ...workload.map(({ client }) => client)]);
  const clientRoles = new Set(nodes.filter(({ id }) => callers.has(id)).map(({ role }) => role));
  const clients = nodes.filter(({ role }) => clientRoles.has(role));
  const base = baseOrder(world, clientRoles);
  const partitions = faults.flatMap((fault): Groups[] =>
    fault.kind !== 'partition' ? [] : ['groups' in fault.cut ? fault.cut.groups : [fault.cut.from, fault.cut.to]],
  );
  const clientIds = new Set(clients.length === nodes.length ? [] : clients.map(({ id }) => id));
  const wallsOf = (order: readonly string[]): number =>
    partitions
      .slice(0, MAX_NODES)
      .reduce((sum, groups) => sum + wallCount(order, groups) * MAX_NODES + unnamedBetween(order, groups).length, 0);
  const order = partitions
    .slice(0, MAX_NODES)
    .map((groups) => sidesTogether(base, groups, clientIds))
    .flatMap((sorted, k) => [sorted, sidesAdjacent(sorted, partitions[k]!, clientIds)])
    .filter((each) => crossingCount(world, each) <= crossingCount(world, base))
    .reduce((best, each) => (wallsOf(each) < wallsOf(best) ? each : best), base);
  return order.every((id, k) => id === nodes[k]!.id) ? undefined : order;
}

/** Returns the order of the calls, unless the declared order has fewer crossings, as with a caller between two callees. */
function baseOrder(world: WorldSpec, clientRoles: ReadonlySet<string>): string[] {
  const declared = clientsOutside(world.nodes, clientRoles);
  const hasCalls = Object.values(world.model.roles).some(({ calls = [] }) => calls.length > 0);
  if (!hasCalls) return declared.map(({ id }) => id);
  const called = nodesInCallOrder(world, clientRoles);
  const isClient = ({ role }: Nodes[number]): boolean => clientRoles.has(role);
  const clientsFirst = [...called.filter(isClient), ...called.filter((node) => !isClient(node))];
  return [clientsOutside(clientsFirst, clientRoles), called, clientsFirst, declared]
    .map((order) => order.map(({ id }) => id))
    .reduce((best, each) => (crossingCount(world, each) < crossingCount(world, best) ? each : best));
}

/**
 * Puts one client on the left, and several on either side. An order that has servers on both sides of a client, or
 * clients on both sides of a server, is deliberate and kept.
 */
function clientsOutside(nodes: Nodes, clientRoles: ReadonlySet<string>): Nodes {
  const clients = nodes.filter(({ role }) => clientRoles.has(role));
  const servers = nodes.filter(({ role }) => !clientRoles.has(role));
  const isTogether = [0, servers.length].some((first) => clients.every((client, k) => client === nodes[first + k]));
  if (!isTogether || servers.length === 0) return nodes;
  // Behind a single gateway, a client on the far side would send across the whole pool.
  const hasGateway =
    servers.length > 2 && servers[0]!.role !== servers[1]!.role && servers[1]!.role === servers[2]!.role;
  const isMixed = clients.length > 2 && servers.some(({ role }) => role !== servers[0]!.role);
  const leftCount = hasGateway || isMixed ? clients.length : Math.ceil(clients.length / 2);
  return [...clients.slice(0, leftCount), ...servers, ...clients.slice(leftCount)];
}

/** Returns how often the side changes from one named lane to the next. */
function wallCount(order: readonly string[], groups: Groups): number {
  const sides = order.map((id) => groups.findIndex((group) => group.includes(id))).filter((side) => side >= 0);
  return sides.filter((side, k) => k > 0 && side !== sides[k - 1]).length;
}

/** Returns the lanes between the sides of a partition that are on neither side. Its bracket would seem to cut them off. */
function unnamedBetween(order: readonly string[], groups: Groups): string[] {
  const sideOf = (id: string | undefined): number =>
    groups.findIndex((group) => id !== undefined && group.includes(id));
  const isNamed = (id: string): boolean => sideOf(id) >= 0;
  return order.filter((id, k) => {
    const [left, right] = [sideOf(order.slice(0, k).findLast(isNamed)), sideOf(order.slice(k).find(isNamed))];
    return !isNamed(id) && left >= 0 && right >= 0 && left !== right;
  });
}

/** Moves the lanes between the sides of a partition behind its last lane, unless one of the sides is a client. */
function sidesAdjacent(order: readonly string[], groups: Groups, clients: ReadonlySet<string>): string[] {
  if (groups.flat().some((id) => clients.has(id))) return [...order];
  const between = unnamedBetween(order, groups);
  const rest = order.filter((id) => !between.includes(id));
  return rest.toSpliced(rest.findLastIndex((id) => groups.flat().includes(id)) + 1, 0, ...between);
}

/** Sorts the lanes that a partition names by side, with clients at the outer edges. The other lanes keep their places. */
function sidesTogether(order: readonly string[], groups: Groups, clients: ReadonlySet<string>): string[] {
  const sides = groups
    .map((group) => order.filter((id) => groups.find((each) => each.includes(id)) === group))
    .filter((side) => side.length > 0)
    .sort((a, b) => meanIndex(order, a) - meanIndex(order, b) || order.indexOf(a[0]!) - order.indexOf(b[0]!));
  const sorted = sides.flatMap((side, k) => {
    const [own, others] = [side.filter((id) => clients.has(id)), side.filter((id) => !clients.has(id))];
    return k === 0 ? [...own, ...others] : [...others, ...own];
  });
  const named = new Set(sorted);
  return order.map((id) => (named.has(id) ? sorted.shift()! : id));
}

function meanIndex(order: readonly string[], ids: readonly string[]): number {
  return ids.reduce((sum, id) => sum + order.indexOf(id), 0) / ids.length;
}
