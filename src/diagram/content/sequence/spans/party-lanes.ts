/** Orders the parties of a span trace's diagram from left to right, and gives each one its head. */
import { addTo } from '../../../../base/structures/collections';
import type { Scene } from '../../../scene/scene';
import { serviceNameLines } from '../authored-names';
import { plainName } from '../plain-text';
import type { Head } from '../rows';
import { isLine } from '../statements';
import type { Statement } from '../statements';
import type { Parties, Party } from './parties';

/** With more lanes than this, the port of an address has its own line, unless that makes the head too high. */
const MAX_WIDE_LANES = 6;
const MAX_HEAD_LINES = 3;

/**
 * The parties stand in the order in which they first act, and the instances of a service are adjacent. A party that is
 * only called, such as a database, follows the last of its callers. So most arrows are short, and point to the right.
 */
export function partyOrder(parties: Parties, statements: readonly Statement[]): number[] {
  const seen = new Set<number>();
  const senders = new Set<number>();
  const callers = new Map<number, number[]>();
  for (const line of statements.filter(isLine))
    if (line.is === 'arrow') {
      seen.add(line.from).add(line.to);
      if (!line.isResponse) senders.add(line.from);
      if (!line.isResponse) addTo(callers, line.to, line.from);
    } else if (typeof line.lane === 'number') seen.add(line.lane);
  const isOnlyCalled = (party: number): boolean =>
    parties.at(party).service === undefined && !senders.has(party) && callers.has(party);
  const groups = new Map<number, number[]>();
  for (const party of seen) if (!isOnlyCalled(party)) addTo(groups, parties.at(party).service ?? -1 - party, party);
  const ordered = [...groups.values()];
  const groupOf = new Map(ordered.flatMap((group, k) => group.map((party) => [party, k])));
  for (const party of [...seen].filter(isOnlyCalled))
    ordered[callers.get(party)!.reduce((last, caller) => Math.max(last, groupOf.get(caller)!), 0)]!.push(party);
  return ordered.flat();
}

/** The nodes that the reader has ordered exchange their places. */
export function inReadersOrder(
  order: readonly number[],
  { nodeIndex }: Scene['columns'],
  ids: readonly string[] = [],
): number[] {
  const present = new Set(order);
  const chosen = new Set(ids.map(nodeIndex).filter((node) => present.has(node)));
  const next = chosen.values();
  return order.map((party) => (chosen.has(party) ? next.next().value! : party));
}

/** Replaces the number of each party with the index of its lane. */
export function onLanes(statement: Statement, laneOf: (party: number) => number): Statement {
  if (statement.is === 'arrow') return { ...statement, from: laneOf(statement.from), to: laneOf(statement.to) };
  if ('band' in statement) return statement;
  if (!('lane' in statement) || typeof statement.lane !== 'number') return statement;
  return { ...statement, lane: laneOf(statement.lane) };
}

export function partyHead({ icon, name, node }: Party, laneCount: number): Head {
  const words = serviceNameLines(plainName(name), laneCount);
  const withPortBelow = words.flatMap((line) => line.split(/(?<=.{8})(?=:\d+$)/));
  const lines = laneCount > MAX_WIDE_LANES && withPortBelow.length <= MAX_HEAD_LINES ? withPortBelow : words;
  return { colour: '', icon, hasIconAbove: true, name: lines, subtitles: [], nodes: node === undefined ? [] : [node] };
}
