/** Colour classes. A message has the colour of the client whose operation caused it. The style sheet sets `--hue`. */
import { KIND } from '../../../trace/trace';
import type { Columns, EventDetails, Plain } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { fieldOf } from '../../../trace/state/state-fields';
import { decodeColour } from '../../../trace/figures/data';
import { liarOf } from '../heads/roles';

type ColouredScene = Pick<Scene, 'columns' | 'info'>;
type OperationScene = ColouredScene & Pick<Scene, 'details'>;

const CLIENT_COLOURS = 3;
/** A node is a client if it has a call within this many events. */
const MAX_SCANNED = 20_000;
/** Max length of a run in which messages are matched by their request id. */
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
  const isSend = columns.kind[event] === KIND.send;
  const cause = columns.cause[event]!;
  const send = isSend ? event : columns.kind[cause] === KIND.deliver ? columns.partner[cause]! : -1;
  const client = send < 0 ? undefined : (waitingClient(scene, send) ?? clientOfRequest(scene, send));
  if (client !== undefined) return clientClass(scene, client);
  const returned = isSend ? returnCausedBy(columns, columns.partner[event]!) : -1;
  const owner = returned >= 0 ? returned : callBehind(columns, event);
  if (owner < 0) return endClientClass(scene, isSend ? event : sendAfter(columns, event)) || 'protocol';
  const node = columns.node[owner]!;
  return clientClass(scene, node) || `client-${node % CLIENT_COLOURS}`;
}

/** Returns the class of a message that is not lost. A Byzantine node's message has no client's colour. */
export function messageClass(scene: Scene, send: number): string {
  return liarOf(scene, send) === '' ? operationClass(scene, send) : 'faulty';
}

/** Returns the client at one end of a message that has an open call, if the other end has another role. */
function waitingClient(scene: ColouredScene, send: number): number | undefined {
  const { eventsOf, kind, node, nodes, partner } = scene.columns;
  const ends = [send, partner[send]!];
  if (ends[1]! < 0 || nodes[node[send]!]!.role === nodes[node[ends[1]!]!]!.role) return undefined;
  const isWaiting = (end: number): boolean => {
    const events = eventsOf(node[end]!);
    for (let k = events.before(end) - 1, steps = 0; k >= 0 && steps < MAX_HANDLER_EVENTS; k--, steps++)
      if (kind[events.at(k)] === KIND.invoke) return partner[events.at(k)]! < 0 || partner[events.at(k)]! > end;
    return false;
  };
  const clients = clientsOf(scene);
  const waiting = ends.filter((end) => clients.has(node[end]!) && isWaiting(end)).map((end) => node[end]!);
  return waiting.sort((a, b) => clients.get(a)! - clients.get(b)!)[0];
}

/** Returns the client of the request that a message names (`show.request`). Causes cannot tell a batch's requests apart. */
function clientOfRequest({ columns, details, info }: OperationScene, send: number): number | undefined {
  const { cause, kind, length, node } = columns;
  const request = info.header.show?.request;
  if (request === undefined || length > MAX_MATCHED) return undefined;
  const valueOf = (event: number, path: string): Plain | undefined =>
    fieldOf((details.get(event) as EventDetails['send'] | undefined)?.body ?? {}, path);
  const id = valueOf(send, request.id);
  for (let i = 0; id !== undefined && i <= send; i++) {
    if (kind[i] !== KIND.send || valueOf(i, request.id) !== id) continue;
    if (kind[cause[i]!] === KIND.invoke) return node[i]!;
    const name = request.client === undefined ? undefined : valueOf(i, request.client);
    if (typeof name === 'string' && columns.nodeIndex(name) >= 0) return columns.nodeIndex(name);
  }
  return undefined;
}

/** Returns how many of the sends that `clientOfRequest` reads are loaded. A cached colour is stale if that changes. */
export function loadedRequestCount({ columns, details, info }: OperationScene): number {
  if (info.header.show?.request === undefined || columns.length > MAX_MATCHED) return 0;
  let count = 0;
  for (let i = 0; i < columns.length; i++) if (columns.kind[i] === KIND.send && details.get(i) !== undefined) count++;
  return count;
}

/** Returns the next send of an event's handler, such as the response to a write, or else the event. */
function sendAfter({ cause, kind, length }: Columns, event: number): number {
  for (let i = event + 1; i < length && cause[i] === cause[event] && i < event + MAX_HANDLER_EVENTS; i++)
    if (kind[i] === KIND.send) return i;
  return event;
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

const OWNER_COLOURS = 6;

/** Returns the class that sets the colour of a shape or text. */
export function hueClass({ scene }: { readonly scene: ColouredScene }, colour: number | undefined): string {
  if (colour === undefined) return 'neutral';
  const { kind, number } = decodeColour(colour);
  // A node that is not known as a client has no colour of its own.
  if (kind === 'client') return clientClass(scene, number) || `owner-${(number + 3) % OWNER_COLOURS}`;
  return `owner-${number % OWNER_COLOURS}`;
}
