/**
 * Finds who is connected to whom. A link joins two nodes that exchange a message in the story, with corrections for
 * what a story omits, and for what it would reveal.
 */
import { bandLookOf } from '../../trace/labels/role-styles';
import { bandShow } from '../../trace/periods/roles';
import { KIND } from '../../trace/trace';
import type { EventDetails, Trace } from '../../trace/trace';
import type { HeadFacts } from '../content/heads/head-facts';
import { lookOf } from '../content/heads/roles';
import type { Scene } from '../scene/scene';

/** A run, and the nodes that have a card in its picture. */
export interface Cast {
  readonly trace: Trace;
  readonly scene: Scene;
  readonly story: readonly number[];
  /** The last event of the first step. */
  readonly last: number;
  readonly cards: readonly { readonly node: number; readonly head: HeadFacts; readonly isClient: boolean }[];
  /** Returns -1 for a node without a card. */
  cardOf(node: number): number;
  /** Whether a partition drops the messages from one card to another. */
  isCut(from: number, to: number): boolean;
}

type Link = readonly [from: number, to: number];

interface Graph {
  /** Returns each link in both directions, as of this call. */
  ends(): Link[];
  add(from: number, to: number): void;
  isLinked(card: number): boolean;
  /** Returns the cards with the same assigned role, including this one. */
  peersOf(card: number): number[];
}

export function linksOf(cast: Cast): Link[] {
  const { trace, cards } = cast;
  const links = new Map<string, Link>();
  const kindOf = (card: number): string | undefined => trace.header.nodes[cards[card]!.node]!.role;
  const graph: Graph = {
    ends: () =>
      [...links.values()].flatMap(([a, b]): Link[] => [
        [a, b],
        [b, a],
      ]),
    add(from, to) {
      const key = `${Math.min(from, to)} ${Math.max(from, to)}`;
      if (from >= 0 && to >= 0 && from !== to && !links.has(key)) links.set(key, [from, to]);
    },
    isLinked: (card) => [...links.values()].some((link) => link.includes(card)),
    peersOf: (card) => [...cards.keys()].filter((other) => kindOf(other) === kindOf(card)),
  };
  addMessages(cast, graph);
  addPowerSwitches(cast, graph);
  addIdleNodes(cast, graph);
  addElections(cast, graph);
  addHubs(cast, graph);
  return [...links.values()].filter((link) => !bypassesHub(cast, graph, link));
}

export function receiverOf({ trace, scene }: Cast, send: number): number {
  return scene.columns.nodeIndex((trace.detail(send) as EventDetails['send']).to);
}

export function leadsAt(scene: Scene, node: number, event: number): boolean {
  const changes = scene.tracks.of('role', node);
  const k = changes.at(event);
  // As in the head of its lane, a crashed node keeps its role.
  const isDown = k > 0 && scene.columns.kind[changes.event(k)] === KIND.crash;
  if (k >= 0) return lookOf(scene, changes, isDown ? k - 1 : k) === 'leads';
  const { role = '' } = scene.columns.nodes[node]!;
  return bandLookOf(role, bandShow(scene.info.header, role)) === 'leads';
}

function addMessages(cast: Cast, graph: Graph): void {
  const { trace, story, cards, cardOf, isCut } = cast;
  const requesters = new Set<number>();
  const addSend = (send: number): void => {
    const [from, to] = [cardOf(trace.node[send]!), cardOf(receiverOf(cast, send))];
    if (from < 0 || to < 0) return;
    if (requesters.has(to) && !cards[from]!.isClient) return addResponse(graph, from, to);
    if (cards[from]!.isClient) requesters.add(from);
    const present = presentCards(cast, graph, to, send);
    // A client that is cut off from the present leader would seem to reach no node.
    const isCutOff = cards[from]!.isClient && !present.includes(to) && present.every((card) => isCut(from, card));
    const receivers = isCutOff ? [...present, ...graph.peersOf(to)] : present;
    for (const sender of presentCards(cast, graph, from, send))
      for (const receiver of receivers) graph.add(sender, receiver);
  };
  for (const event of story) if (trace.kind[event] === KIND.send) addSend(event);
  // The story can omit all messages of a node.
  const unlinked = new Set([...cards.keys()].filter((card) => !graph.isLinked(card)));
  for (let i = 0; i < trace.length && unlinked.size > 0; i++) {
    if (trace.kind[i] !== KIND.send) continue;
    if (unlinked.has(cardOf(trace.node[i]!)) || unlinked.has(cardOf(receiverOf(cast, i)))) addSend(i);
  }
}

/**
 * A response that skips a router links its sender to all such clients, or a missing link would reveal who gets none.
 * If the sender has peers, it adds no link, because that would reveal the router's choice.
 */
function addResponse(graph: Graph, server: number, client: number): void {
  const isDirect = graph.ends().some(([from, to]) => from === client && to === server);
  if (isDirect || graph.peersOf(server).length > 1) return;
  for (const peer of graph.peersOf(client)) graph.add(server, peer);
}

/** The links of a future leader would reveal the winner. They go to the present leader, or else to all candidates. */
function presentCards({ scene, cards, last }: Cast, graph: Graph, card: number, event: number): readonly number[] {
  const { node, isClient } = cards[card]!;
  if (isClient || !leadsAt(scene, node, event) || leadsAt(scene, node, last)) return [card];
  const isRival = (other: number): boolean =>
    cards[other]!.head.icon === cards[card]!.head.icon && leadsAt(scene, cards[other]!.node, last);
  const leader = [...graph.peersOf(card), ...cards.keys()].find(isRival);
  return leader === undefined ? graph.peersOf(card) : [leader];
}

/** A power switch sends no message. It reaches all peers, or its link would reveal which one it switches off. */
function addPowerSwitches({ trace, scene, story, cardOf }: Cast, graph: Graph): void {
  for (const event of story) {
    if (trace.kind[event] !== KIND.crash && trace.kind[event] !== KIND.restart) continue;
    const { by } = trace.detail(event) as EventDetails['crash'];
    const target = cardOf(trace.node[event]!);
    if (by === undefined || target < 0) continue;
    for (const peer of graph.peersOf(target)) graph.add(cardOf(scene.columns.nodeIndex(by)), peer);
  }
}

/** An idle node gets the links of its peers, or the picture would reveal which shard is hot. */
function addIdleNodes({ cards }: Cast, graph: Graph): void {
  const ends = graph.ends();
  for (const idle of [...cards.keys()].filter((card) => !graph.isLinked(card))) {
    const peers = graph.peersOf(idle);
    for (const [peer, other] of ends) if (peers.includes(peer) && !peers.includes(other)) graph.add(other, idle);
  }
}

/** Nodes that elect a leader are all linked. They have a round, and a role that they can lose. */
function addElections({ cards }: Cast, graph: Graph): void {
  for (const [card, { head, isClient }] of cards.entries()) {
    if (isClient || head.round === '' || head.role === head.kind) continue;
    for (const peer of graph.peersOf(card)) graph.add(card, peer);
  }
}

/** A single monitor or router reaches all peers of the nodes that it talks to. */
function addHubs(cast: Cast, graph: Graph): void {
  for (const [hub, other] of graph.ends()) {
    if (!isHub(cast, graph, hub) || cast.cards[other]!.isClient) continue;
    for (const peer of graph.peersOf(other)) graph.add(hub, peer);
  }
}

function isHub({ cards }: Cast, graph: Graph, card: number): boolean {
  const { icon } = cards[card]!.head;
  return graph.peersOf(card).length === 1 && (icon === 'server' || icon === 'router');
}

/** A client's link to only one of the peers behind its coordinator would suggest that it uses no other peer. */
function bypassesHub(cast: Cast, graph: Graph, [client, node]: Link): boolean {
  const ends = graph.ends();
  const neighboursOf = (card: number): number[] => ends.flatMap(([from, to]) => (from === card ? to : []));
  const [first, ...others] = neighboursOf(client);
  if (!cast.cards[client]!.isClient || !isHub(cast, graph, first!) || !neighboursOf(first!).includes(node))
    return false;
  return graph.peersOf(node).some((peer) => !others.includes(peer));
}
