/** Orders the parties of a span trace's diagram from left to right, and gives each one its head. */
import { addTo } from '../../../../base/structures/collections';
import type { Scene } from '../../../scene/scene';
import { laneListOf, nodeAt } from '../../../structure/lane-list';
import { lanesOfPart } from '../../../structure/part';
import { serviceNameLines } from '../authored-names';
import { plainName } from '../plain-text';
import type { Head } from '../rows';
import type { Arrow, Note, Statement } from '../statements';
import type { Parties, Party } from './parties';

/** With more lanes than this, the port of an address has its own line, unless that makes the head too high. */
const MAX_WIDE_LANES = 6;
const MAX_HEAD_LINES = 3;

/** Returns the parties that have a line. `laneOrder` has the nodes that the reader has moved. */
export function partyOrder(
  { header }: Scene['info'],
  parties: Parties,
  lines: readonly (Arrow | Note)[],
  laneOrder: readonly string[] = [],
): number[] {
  const arrows = lines.filter((line) => line.is === 'arrow');
  const used = new Set(lines.flatMap((line) => (line.is === 'arrow' ? [line.from, line.to] : [line.lane])));
  const lanes = laneListOf(header.nodes.length, lanesOfPart({ header }, { laneOrder }, Infinity));
  const nodes = header.nodes.map((_, lane) => nodeAt(lanes, lane)).filter((node) => used.has(node));
  return withDrawnParties(parties, laneOrder.length > 0 ? nodes : tidied(parties, nodes, arrows), arrows);
}

/** The instances of a service are adjacent, and a peer without spans follows the last of its callers. */
function tidied(parties: Parties, nodes: readonly number[], arrows: readonly Arrow[]): number[] {
  const groups = new Map<number, number[]>();
  for (const node of nodes) addTo(groups, parties.at(node).service ?? -1 - node, node);
  const ranks = new Map([...groups.values()].flatMap((group, rank) => group.map((node) => [node, rank])));
  for (const { from, isResponse, to } of arrows) {
    const isPeer = !isResponse && ranks.has(to) && parties.at(to).service === undefined;
    if (isPeer && parties.at(to).icon !== 'queue')
      ranks.set(to, Math.max(ranks.get(to)!, (ranks.get(from) ?? 0) + 0.5));
  }
  return nodes.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
}

/** The client is first. A broker stands before the first of its consumers that follows a producer, or else last. */
export function withDrawnParties(parties: Parties, nodes: readonly number[], arrows: readonly Arrow[]): number[] {
  const order = [...nodes];
  for (const party of new Set(arrows.flatMap(({ from, to }) => [from, to]))) {
    if (order.includes(party)) continue;
    const producers = new Set(arrows.flatMap(({ from, to }) => (to === party ? from : [])));
    const consumers = new Set(arrows.flatMap(({ from, to }) => (from === party ? to : [])));
    const firstProducer = order.findIndex((each) => producers.has(each));
    const next = order.findIndex((each, lane) => lane > firstProducer && consumers.has(each));
    order.splice(parties.at(party).icon === 'person' ? 0 : next < 0 ? order.length : next, 0, party);
  }
  return order;
}

/** Replaces the number of each party with the index of its lane. */
export function onLanes(statement: Statement, laneOf: (party: number) => number): Statement {
  if (statement.is === 'arrow') return { ...statement, from: laneOf(statement.from), to: laneOf(statement.to) };
  if ('band' in statement) return statement;
  if (!('lane' in statement) || typeof statement.lane !== 'number') return statement;
  return { ...statement, lane: laneOf(statement.lane) };
}

export function partyHeads(parties: readonly Party[]): Head[] {
  return parties.map((party) => partyHead(party, parties.length));
}

function partyHead({ icon, name, node }: Party, laneCount: number): Head {
  const words = serviceNameLines(plainName(name), laneCount);
  const withPortBelow = words.flatMap((line) => line.split(/(?<=.{8})(?=:\d+$)/));
  const lines = laneCount > MAX_WIDE_LANES && withPortBelow.length <= MAX_HEAD_LINES ? withPortBelow : words;
  return { colour: '', icon, hasIconAbove: true, name: lines, subtitles: [], nodes: node === undefined ? [] : [node] };
}
