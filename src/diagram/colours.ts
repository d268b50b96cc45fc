/** Colour classes. A message has the colour of the client whose operation caused it. The style sheet sets `--hue`. */
import { KIND } from '../trace/trace';
import type { Columns, EventDetails } from '../trace/trace';
import type { Scene } from './scene';

type ColouredScene = Pick<Scene, 'columns' | 'info'>;
type OperationScene = ColouredScene & Pick<Scene, 'details'>;

const CLIENT_COLOURS = 3;
/** A node is a client if it has a call within this many events. */
const MAX_SCANNED = 20_000;
/** Max length of a run in which messages are matched by their transaction. */
const MAX_MATCHED = 2_000;
/** Max length of a chain of causes that is followed. */
const MAX_CAUSES = 96;
/** Max number of events that one handler is assumed to emit before it returns. */
const MAX_HANDLER_EVENTS = 32;
/** After an operation has returned, a chain of this many messages still belongs to it, such as its replication. */
const MAX_MESSAGES_AFTER_RETURN = 3;

/** Returns the class of a client, or '' for any other node. */
export function clientClass(scene: ColouredScene, node: number): string {
  const index = clientsOf(scene).get(node);
  return index === undefined ? '' : `client-${index % CLIENT_COLOURS}`;
}

/**
 * Returns the class of the client whose operation an event belongs to, or `protocol` for the protocol's own traffic.
 * Returns '' in a trace without clients, where there is nothing to tell apart.
 */
export function operationClass(scene: OperationScene, event: number): string {
  const { columns } = scene;
  if (clientsOf(scene).size === 0) return '';
  const client = transactionClient(scene, event);
  if (client >= 0) return clientClass(scene, client);
  const returned = columns.kind[event] === KIND.send ? returnCausedBy(columns, columns.partner[event]!) : -1;
  const owner = returned >= 0 ? returned : callBehind(columns, event);
  if (owner < 0) return endClientClass(scene, event) || 'protocol';
  const node = columns.node[owner]!;
  return clientClass(scene, node) || `client-${node % CLIENT_COLOURS}`;
}

/**
 * Returns the client that first sent the transaction id `tx` of an event's message, or -1. Causes cannot tell the
 * transactions of one batch apart.
 */
function transactionClient({ columns, details }: OperationScene, event: number): number {
  const { cause, kind, length, node, partner } = columns;
  if (length > MAX_MATCHED) return -1;
  const idOf = (send: number): unknown => (details.get(send) as EventDetails['send'] | undefined)?.body?.['tx'];
  const send = kind[event] === KIND.send ? event : kind[cause[event]!] === KIND.deliver ? partner[cause[event]!]! : -1;
  const id = send < 0 ? undefined : idOf(send);
  if (typeof id !== 'number') return -1;
  for (let i = 0; i <= send; i++)
    if (kind[i] === KIND.send && kind[cause[i]!] === KIND.invoke && idOf(i) === id) return node[i]!;
  return -1;
}

/** Returns the class of the client at one end of a message, or ''. Between two clients, only a declared one counts. */
function endClientClass(scene: ColouredScene, send: number): string {
  const { columns, info } = scene;
  const ends = [send, columns.partner[send]!].filter((event) => event >= 0).map((event) => columns.node[event]!);
  const declared = ends.find((node) => info.header.show?.clients?.some((name) => columns.nodeIndex(name) === node));
  if (declared !== undefined) return clientClass(scene, declared);
  const roleOf = (node: number): string | undefined => columns.nodes[node]?.role;
  const clients = ends.filter((node) => clientsOf(scene).has(node));
  const isRequest = columns.kind[send] === KIND.send && ends.length === 2 && roleOf(ends[0]!) !== roleOf(ends[1]!);
  return isRequest && clients.length === 1 ? clientClass(scene, clients[0]!) : '';
}

/** Returns the return of an operation that a delivery completes, or -1. */
function returnCausedBy({ cause, kind, length, t }: Columns, deliver: number): number {
  if (deliver < 0 || kind[deliver] !== KIND.deliver) return -1;
  const to = Math.min(length, deliver + MAX_HANDLER_EVENTS);
  for (let i = deliver + 1; i < to && t[i] === t[deliver]; i++)
    if (kind[i] === KIND.return && cause[i] === deliver) return i;
  return -1;
}

/** Follows the causes of an event back to a call. A timer that fires after the return ends the operation's chain. */
function callBehind({ cause, kind, partner }: Columns, event: number): number {
  let lastTimer = -1;
  let sends = 0;
  let oldestAllowedSend = -1;
  for (let i = event, steps = 0; i >= 0 && steps < MAX_CAUSES; i = cause[i]!, steps++) {
    if (kind[i] === KIND.timer && lastTimer < 0) lastTimer = i;
    else if (kind[i] === KIND.send && sends++ === MAX_MESSAGES_AFTER_RETURN) oldestAllowedSend = i;
    else if (kind[i] === KIND.invoke)
      return partner[i]! >= 0 && Math.max(lastTimer, oldestAllowedSend) > partner[i]! ? -1 : i;
  }
  return -1;
}

/** The columns grow while a trace loads, so each entry records how far it has scanned. */
const clientCache = new WeakMap<
  Columns,
  { readonly scanned: number; readonly callers: Set<number>; readonly clients: Map<number, number> }
>();

function clientsOf({ columns, info }: ColouredScene): ReadonlyMap<number, number> {
  const entry = clientCache.get(columns) ?? { scanned: -1, callers: new Set<number>(), clients: new Map() };
  const to = Math.min(columns.length, MAX_SCANNED);
  if (entry.scanned >= to) return entry.clients;
  for (let i = Math.max(0, entry.scanned); i < to; i++)
    if (columns.kind[i] === KIND.invoke) entry.callers.add(columns.node[i]!);
  // The order of the names does not depend on the run, so a client keeps its colour in a variant.
  const keyOf = (node: number): string =>
    `${columns.nodes[node]!.role === 'client' ? 0 : 1} ${columns.nodes[node]!.id}`;
  const callers = [...entry.callers].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  const declared = (info.header.show?.clients ?? []).map((name) => columns.nodeIndex(name)).filter((node) => node >= 0);
  const clients = new Map([...new Set([...declared, ...callers])].map((node, k) => [node, k]));
  clientCache.set(columns, { scanned: to, callers: entry.callers, clients });
  return clients;
}
