/**
 * Finds the nodes that do the same in a story, and those that have no part in it.
 *
 * Two nodes are equal if each did everything that the story shows for their role, at the same time and with the same
 * peers, or neither did, and their states are equal throughout. The story may omit such an event of one of them, such as
 * a response that arrives after the quorum. The lane then draws the node whose events include those of the other.
 */
import { addTo } from '../../base/structures/collections';
import { explainedOf } from '../../trace/span-report/explained';
import { figuresIn } from '../../trace/figures/declared';
import { listOf } from '../../trace/figures/values';
import { isFinalCheck } from '../../trace/final-checks';
import { phraseTextOf } from '../../trace/labels/phrases';
import { KIND } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { MAX_MOMENT_EVENTS, groupMoments } from './moments';
import { partitionGroups } from './partition-groups';
import type { PartitionFields } from './partition-groups';
import { isMessageEvent, isPartitionOrHeal } from '../../trace/kinds';

/** How a node compares with the others. */
export interface Likeness {
  /** The node whose lane can stand for it, or its own index. */
  readonly like: number;
  /** Set if the story does not need the node's lane. */
  readonly isIdle?: true;
}

/** Nodes are compared in traces up to these sizes. */
const MAX_EVENTS = 10_000;
const MAX_NODES = 256;
/** If nodes cannot be compared, idle ones cannot share a lane. They then keep theirs only among this many nodes. */
const MAX_UNCOMPARED_NODES = 12;
/** Fields that only number a message, a timer, a span or a request of a user's protocol. */
const IDS: ReadonlySet<string> = new Set(['msg', 'timer', 'work', 'span', '#']);
/** Kinds that strips, blocks and heads draw even if the event itself is not shown. */
const LASTING: ReadonlySet<number> = new Set(
  (['state', 'crash', 'restart', 'pause', 'resume', 'clock-set', 'partition', 'heal', 'note'] as const).map(
    (kind) => KIND[kind],
  ),
);

/** What happened to one node, as descriptions of its events. */
interface History {
  readonly node: number;
  /** Its events and the other ends of its messages, as far as a lane may draw them. */
  readonly all: Set<string>;
  /** Those that the story shows. The description includes the row. */
  readonly shown: Set<string>;
}

/**
 * Returns an entry for each node, or none if the story keeps all lanes. `events` are those of the story. A node with
 * one of the `noted` events is never drawn by another.
 */
export function compareNodes(trace: Trace, events: ArrayLike<number>, noted: readonly number[] = []): Likeness[] {
  const { nodes } = trace.header;
  const explanation = explainedOf(trace)?.explanation;
  if (explanation !== undefined) return withoutDuplicateLanes(trace, explanation.duplicateLanes, noted);
  if (events.length === 0 || events.length > MAX_MOMENT_EVENTS) return [];
  const story = new Set(Array.from(events));
  const likeness: Likeness[] = nodes.map((_, like) => ({ like }));
  const canCompare = trace.length <= MAX_EVENTS && nodes.length <= MAX_NODES;
  if (canCompare)
    for (const { histories, drawn } of historiesByRole(trace, story)) {
      const isNoted = ({ node }: History): boolean => noted.some((event) => trace.node[event] === node);
      const distinct: History[] = [];
      histories.sort((a, b) => b.shown.size - a.shown.size || Number(isNoted(b)) - Number(isNoted(a)));
      for (const history of histories) {
        const owner = isNoted(history) ? undefined : distinct.find((other) => canStandFor(other, history, drawn));
        if (owner === undefined) distinct.push(history);
        else likeness[history.node] = { like: owner.node };
      }
    }
  const isNeeded = neededNodes(trace, story, canCompare || nodes.length <= MAX_UNCOMPARED_NODES);
  return likeness.map((each, node) => (isNeeded[node] === true ? each : { ...each, isIdle: true }));
}

/** A span trace keeps all its lanes, except those of hidden tool calls without a note. */
function withoutDuplicateLanes(
  { header, node, partner }: Trace,
  lanes: readonly number[],
  noted: readonly number[],
): Likeness[] {
  if (lanes.length === 0) return [];
  const notedLanes = new Set(noted.flatMap((event) => [node[event], node[partner[event]!]]));
  return header.nodes.map((_, like) =>
    lanes.includes(like) && !notedLanes.has(like) ? { like, isIdle: true } : { like },
  );
}

/**
 * A node is needed if the story has an event of it or names it. So are the other nodes of its role, or of a figure
 * that they share, unless they are clients: a replica that receives nothing is missing from a quorum, or is stale.
 */
function neededNodes(trace: Trace, story: ReadonlySet<number>, withPeers: boolean): boolean[] {
  const { nodes, show } = trace.header;
  const names = new Set<unknown>();
  const roles = new Set<string | undefined>();
  const clientRoles = new Set<string | undefined>(['client']);
  for (const event of story) {
    const { id, role } = nodes[trace.node[event]!]!;
    const detail = trace.detail(event) as PartitionFields & { readonly facts?: { readonly among?: string } };
    names.add(id).add(detail.to).add(detail.from);
    // Nodes without a role are peers if they vote.
    if (role !== undefined || trace.kind[event] === KIND.vote || trace.kind[event] === KIND.quorum) roles.add(role);
    if (detail.facts?.among !== undefined) roles.add(detail.facts.among);
    if (trace.kind[event] === KIND.partition) for (const name of partitionGroups(detail).flat()) names.add(name);
    if (show?.clients?.includes(id) === true) clientRoles.add(role);
  }
  if (failsFinalCheck(trace)) for (const { role } of nodes) roles.add(role);
  for (const figure of figuresIn(trace.header)) {
    const shared = figure.is === 'spread' || figure.lane === false ? [] : listOf(figure.role);
    if (shared.some((role) => roles.has(role))) for (const role of shared) roles.add(role);
  }
  return nodes.map(({ id, role }) => names.has(id) || (withPeers && roles.has(role) && !clientRoles.has(role)));
}

/** Whether a user's protocol fails a final check. The cause may be an idle node, such as one that never got an event. */
function failsFinalCheck(trace: Trace): boolean {
  return trace.header.show?.labelsOperations === true && isFinalCheck(trace, trace.header, trace.length - 1);
}

/**
 * Groups the nodes that have the same head, except those that the scenario places itself. `drawn` has the descriptions
 * that the lane of any of them draws.
 */
function historiesByRole(
  trace: Trace,
  story: ReadonlySet<number>,
): { readonly histories: History[]; readonly drawn: ReadonlySet<string> }[] {
  const { nodes, regions = {}, clocks, show } = trace.header;
  const groups = new Map<string, number[]>();
  nodes.forEach(({ id, role }, node) => {
    const boxes = [regions, show?.groups ?? {}].map((all) => Object.values(all).findIndex((ids) => ids.includes(id)));
    // Each client has its own colour.
    const isClient = role === 'client' || show?.clients?.includes(id) === true;
    if (!isClient && show?.firstLanes?.includes(id) !== true)
      addTo(groups, JSON.stringify([role, boxes, clocks?.[id]]), node);
  });
  const candidates = [...groups.values()].filter((group) => group.length > 1);
  if (candidates.length === 0) return [];
  const { rowAt } = groupMoments(trace, [...story]);
  const instantOf = (event: number): string => `${trace.t[event]} ${trace.kind[event]} ${trace.label[event]}`;
  const instants = new Set(Array.from(story, instantOf));
  const eventsOf = eventsByNode(trace, (event) => LASTING.has(trace.kind[event]!) || instants.has(instantOf(event)));
  return candidates.map((group) => {
    const drawn = new Set<string>();
    const histories = group.map((node): History => {
      const history: History = { node, all: new Set(), shown: new Set() };
      for (const event of eventsOf.get(node) ?? []) {
        let key = describe(trace, event, node);
        while (history.all.has(key)) key += '+';
        history.all.add(key);
        if (story.has(event) || LASTING.has(trace.kind[event]!)) drawn.add(key);
        if (story.has(event)) history.shown.add(`${key} ${rowAt(event)}`);
      }
      return history;
    });
    return { histories, drawn };
  });
}

/** Returns the relevant events of each node, with the other ends of its messages and with all partitions. */
function eventsByNode(
  { length, kind, node, partner, header }: Trace,
  isRelevant: (event: number) => boolean,
): Map<number, number[]> {
  const events = new Map<number, number[]>();
  for (let i = 0; i < length; i++) {
    if (!isRelevant(i)) continue;
    const peer = isMessageEvent(kind[i]!) && partner[i]! >= 0 ? node[partner[i]!]! : node[i]!;
    for (const each of isPartitionOrHeal(kind[i]!) ? header.nodes.keys() : new Set([node[i]!, peer]))
      addTo(events, each, i);
  }
  return events;
}

/** Describes an event without naming the node `self`, so that the same event of another node has the same text. */
function describe(trace: Trace, event: number, self: number): string {
  const { t, kind, node, cause, partner, label, header } = trace;
  const { id } = header.nodes[self]!;
  const detail = trace.detail(event);
  if (isPartitionOrHeal(kind[event]!))
    return `${event} ${partitionGroups(detail as PartitionFields).map((group) => group.includes(id))}`;
  const isOwn = node[event] === self;
  const withoutSelf = (fields: object): unknown[] =>
    Object.entries(fields).flatMap(([field, value]) =>
      IDS.has(field) ? [] : [field, value === id ? ['self'] : value],
    );
  const { body = {}, ...rest } = detail as { readonly body?: object };
  // Whether a peer ignores a message is nothing that this node did.
  const fields = Object.entries(rest).filter(([field]) => isOwn || field !== 'ignored');
  return JSON.stringify([
    [t[event], kind[event], label[event], isOwn || node[event]],
    // The start of a message or of a timeout is drawn too.
    [t[cause[event]!], partner[event]! < event && t[partner[event]!]],
    [withoutSelf(Object.fromEntries(fields)), withoutSelf(body ?? {}), phraseTextOf(trace, event)],
  ]);
}

function canStandFor(owner: History, other: History, drawn: ReadonlySet<string>): boolean {
  const hasDrawnEventsOf = (history: History, source: History): boolean =>
    [...source.all].every((key) => history.all.has(key) || !drawn.has(key));
  const hasShownEvents = [...other.shown].every((key) => owner.shown.has(key));
  return hasShownEvents && hasDrawnEventsOf(owner, other) && hasDrawnEventsOf(other, owner);
}
