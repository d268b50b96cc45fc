/**
 * Aligns the clocks of the nodes. The evidence is causality: a message arrives after its send, a node is elected before
 * others report it, and it is a candidate before others vote for it.
 *
 * Local times in different zones differ by a multiple of 15 minutes, which is removed first. The remaining skew is
 * corrected by the minimum that restores causality.
 */
import { addTo } from '../../../base/structures/collections';
import { formatTime } from '../../../base/wording/time';
import { minimalSkew, shiftClocks, shiftNotes } from '../../events/clock-skew';
import type { ReadContext } from '../../io/reader';
import { mayHaveEarlierCause, pairLogMessages, silentSince } from './messages';
import { indexAfter, lastAt } from '../run';
import type { Lane, LogEvent, Run } from '../run';
import { MAX_UNCERTAIN_SKEW_US, SKEW_TOLERANCES_US } from '../tolerances';

/** `from` happened before `to`. */
interface Edge {
  readonly from: LogEvent;
  readonly to: LogEvent;
  /** True if a term or an id ties the two events together. Other edges count only if their times are close. */
  readonly isCertain: boolean;
}

const ZONE_STEP_US = 15 * 60_000_000;
const MAX_ZONE_US = 26 * 3_600_000_000;
const COARSE_US = 1_000_000;
/** Max number of consecutive messages along which a time is refined. */
const MAX_CHAIN = 6;

/** Shifts the events of the lanes. Returns false if there is no evidence to compare the clocks. */
export function* alignClocks(run: Run, context: ReadContext): Generator<void, boolean> {
  const lanes = [...run.lanes.values()].filter(({ signs }) => signs.length > 0);
  const nameOf = (lane: number): string => lanes[lane]!.name;
  let edges = yield* edgesOf(run);
  if (edges.length === 0 && lanes.length > 1 && run.leaderships.length > 1)
    context.note('No message connects these logs, so their clocks are assumed to agree.');
  const zones = zoneShifts(lanes, edges);
  for (const [lane, us] of zones) {
    shift(lanes[lane]!, us);
    const direction = us > 0 ? 'later' : 'earlier';
    context.note(
      `The log of ${nameOf(lane)} is in another time zone; its events are drawn ${formatTime(Math.abs(us))} ${direction}.`,
    );
  }
  if (zones.size > 0) edges = yield* edgesOf(run);
  const shifts = skewShifts(lanes, edges);
  for (const [lane, us] of shifts) shift(lanes[lane]!, us);
  refineCoarseTimes(lanes, edges);
  for (const text of shiftNotes(shifts, nameOf)) context.note(text);
  if (shifts.size > 0) context.builder.describe({ clocks: shiftClocks(shifts, nameOf) });
  return edges.length > 0;
}

/** Moves each line with a time in whole seconds to the earliest moment in that second that causality allows. */
function refineCoarseTimes(lanes: readonly Lane[], edges: readonly Edge[]): void {
  for (let round = 0; round < MAX_CHAIN; round++) {
    const early = edges.filter(
      ({ from, to }) => to.line.resolution >= COARSE_US && from.t > to.t && from.t - to.t < to.line.resolution,
    );
    if (early.length === 0) return;
    for (const { from, to } of early) to.t = Math.max(to.t, from.t);
    for (const { events } of lanes) {
      let latest = -Infinity;
      for (const event of events.sort((a, b) => a.rank - b.rank)) event.t = latest = Math.max(latest, event.t);
    }
  }
}

function shift({ events }: Lane, us: number): void {
  for (const event of events) event.t += us;
}

function* edgesOf(run: Run): Generator<void, Edge[]> {
  const { messages, pairs } = yield* pairLogMessages(run);
  const edges: Edge[] = [];
  const sends = new Map<string, LogEvent[]>();
  const linkOf = ({ node, detail }: LogEvent): string => `${node}\n${detail['to']}\n${detail['type']}`;
  for (const message of messages) if (message.kind === 'send') addTo(sends, linkOf(message), message);
  const guessed = new Set(pairs.guessed);
  messages.forEach((to, n) => {
    const from = messages[pairs.sendOf[n]!];
    if (from === undefined) return;
    const isCertain = from.content !== undefined && to.content !== undefined && !guessed.has(pairs.sendOf[n]!);
    const rivals = sends.get(linkOf(from))!;
    const isFar = Math.abs(to.t - from.t) > MAX_UNCERTAIN_SKEW_US;
    // An arrival before its supposed send proves no skew if an equal message may have waited for the receiver.
    const hasRival = from.t > to.t && (lastAt(rivals, to.t)?.t ?? -Infinity) > silentSince(to, run);
    const isNearest = nearest(rivals, to.t, ({ t }) => t).t === from.t;
    if (isCertain || isFar || (isNearest && !hasRival)) edges.push({ from, to, isCertain });
  });
  /** The events with which each node enters each term as a candidate or as the leader. */
  const entries = new Map<string, LogEvent[]>();
  const promotions = new Map<string, LogEvent[]>();
  const votes = [...run.lanes.values()].flatMap(({ events }) => events.filter(({ kind }) => kind === 'vote'));
  for (const vote of votes)
    if (vote.detail['for'] === vote.node && vote.detail['voter'] === vote.node)
      addTo(entries, `vote ${vote.node} ${vote.detail['round']}`, vote);
  for (const { lane, term, start, origin } of run.leaderships) {
    if (origin !== 'promoted') continue;
    if (term === undefined) addTo(promotions, lane.name, start);
    else addTo(entries, `lead ${lane.name} ${term}`, start);
  }
  const follow = (key: string, to: LogEvent): void => {
    const list = entries.get(key);
    if (list?.length === 1) edges.push({ from: list[0]!, to, isCertain: true });
  };
  for (const vote of votes) follow(`vote ${vote.detail['for']} ${vote.detail['round']}`, vote);
  for (const { at, node, term } of run.leaderReports) {
    if (node === undefined || term === undefined) continue;
    follow(`lead ${node} ${term}`, at);
    const starts = promotions.get(node);
    if (starts !== undefined) edges.push({ from: nearest(starts, at.t, ({ t }) => t), to: at, isCertain: false });
  }
  const isDoubtful = ({ from, to, isCertain }: Edge): boolean =>
    !isCertain && from.t - to.t < MAX_UNCERTAIN_SKEW_US && mayHaveEarlierCause(to, from, run);
  return edges.filter(
    (edge) => edge.from.node !== edge.to.node && !Number.isNaN(edge.from.t + edge.to.t) && !isDoubtful(edge),
  );
}

/** Returns the item whose time is closest to `t`. The list is in time order. */
function nearest<T>(items: readonly T[], t: number, timeOf: (item: T) => number): T {
  const next = indexAfter(items, t, timeOf);
  const [before, after] = [items[next - 1], items[next]];
  return before === undefined || (after !== undefined && timeOf(after) - t < t - timeOf(before)) ? after! : before;
}

/** Returns the shifts of the lanes whose zone differs from that of most lanes. */
function zoneShifts(lanes: readonly Lane[], edges: readonly Edge[]): Map<number, number> {
  const indexOf = new Map(lanes.map(({ name }, n) => [name, n]));
  /** For each lane and each neighbour, how far the neighbour's times are ahead. */
  const leads = lanes.map(() => new Map<number, number[]>());
  for (const { from, to } of edges) {
    const [a, b] = [indexOf.get(from.node)!, indexOf.get(to.node)!];
    addTo(leads[a]!, b, to.t - from.t);
    addTo(leads[b]!, a, from.t - to.t);
  }
  const result = new Map<number, number>();
  const visited = new Set<number>();
  for (const root of lanes.keys()) {
    if (visited.has(root)) continue;
    const offsets = new Map([[root, 0]]);
    for (const [a, offset] of offsets) {
      visited.add(a);
      for (const [b, differences] of leads[a]!) {
        const zone = offsets.has(b) ? undefined : zoneDifference(lanes[a]!, lanes[b]!, differences);
        if (zone !== undefined && !visited.has(b)) offsets.set(b, offset + zone);
      }
    }
    const all = [...offsets.values()];
    const count = (offset: number): number => all.filter((each) => each === offset).length;
    const zoned = [...offsets].find(([lane]) => lanes[lane]!.hasZone)?.[1];
    const reference = zoned ?? all.reduce((best, offset) => (count(offset) > count(best) ? offset : best));
    for (const [lane, offset] of offsets) if (offset !== reference) result.set(lane, reference - offset);
  }
  return result;
}

/** Returns how far the zone of `b` is ahead of that of `a`, or undefined if the edges do not show it. */
function zoneDifference(a: Lane, b: Lane, differences: number[]): number | undefined {
  if (a.hasZone && b.hasZone) return 0;
  const median = differences.sort((x, y) => x - y)[differences.length >> 1]!;
  const zone = Math.round(median / ZONE_STEP_US) * ZONE_STEP_US;
  if (Math.abs(median - zone) > MAX_UNCERTAIN_SKEW_US || Math.abs(zone) > MAX_ZONE_US) return undefined;
  // A message to a paused node is late too, but a shift would then move the two logs apart.
  const distance = (by: number): number =>
    Math.abs(b.signs[0]!.t - by - a.signs[0]!.t) + Math.abs(b.signs.at(-1)!.t - by - a.signs.at(-1)!.t);
  return zone === 0 ? 0 : median * zone > 0 && distance(zone) <= distance(0) ? zone : undefined;
}

function skewShifts(lanes: readonly Lane[], edges: readonly Edge[]): ReadonlyMap<number, number> {
  const indexOf = new Map(lanes.map(({ name }, n) => [name, n]));
  const usable = edges.filter(({ from, to, isCertain }) => isCertain || from.t - to.t < MAX_UNCERTAIN_SKEW_US);
  const certain = edges.filter(({ isCertain }) => isCertain);
  // If no shift fits, a wrong pair of messages is more likely than a drift.
  const edgeSets = certain.length > 0 ? [usable, certain] : [usable];
  for (const tolerance of SKEW_TOLERANCES_US)
    for (const edgeSet of edgeSets) {
      const constraints = edgeSet.map(({ from, to }) => ({
        from: indexOf.get(from.node)!,
        to: indexOf.get(to.node)!,
        sent: from.t,
        arrived: to.t + to.line.resolution + tolerance,
      }));
      if (constraints.every(({ sent, arrived }) => sent <= arrived)) return new Map();
      const shifts = minimalSkew(constraints, lanes.length);
      if (shifts.size > 0) return shifts;
    }
  return new Map();
}
