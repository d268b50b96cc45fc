/**
 * Finds the times without a leader between one leadership and the next.
 *
 * One detached node proves no outage, because it may be the one that is partitioned. The cluster has no working leader
 * if a majority is detached, or if the old leader has given up its role and no other node can have taken it unseen.
 * Anything less is claimed only for the nodes that saw it, and only if no other log contradicts them.
 */
import { firstWhere } from '../../base/binary-search';
import { SAME_EVENT_US, SAME_LINE_US, detachmentsOf, isContradicted, isPeer } from './detachments';
import type { Detachment, Ends } from './detachments';
import { logsContact } from './interpret';
import { endingOf, isLogged } from './leaderships';
import type { Cluster } from './leaderships';
import { ANY_LEADER, MAJORITY } from './patterns';
import { lastLineOf } from './run';
import type { Lane, Leadership, LogEvent, Signal } from './run';
import type { System } from './select';

/** A time without a leader. */
export interface Gap {
  readonly from: LogEvent;
  readonly to: number;
  /** The nodes that had no leader, if the logs prove no more. Empty if the whole cluster had none. */
  readonly witnesses: readonly Lane[];
}

/** The time from the start of one leadership to the start of the next. */
export interface Interval extends Ends {
  readonly signals: readonly Signal[];
  readonly detachments: readonly Detachment[];
  /** The gap that `next` ends. */
  readonly closing: Gap | undefined;
  readonly others: readonly Gap[];
  /** False if a node whose log is missing may have led in between. */
  readonly isComplete: boolean;
}

/** A shorter gap without a change of leader is a reconnection, or the end of the logs. */
const MIN_GAP_US = 1_000_000;
/** A node that starts may take this long to find the leader. */
const JOIN_US = 10_000_000;

type Evidence = Pick<Interval, 'old' | 'next' | 'signals' | 'detachments'>;

export function intervalOf(
  old: Leadership | undefined,
  next: Leadership | undefined,
  cluster: Cluster,
  system: System,
): Interval {
  const ends = { old, next };
  const end = next?.start.t ?? Infinity;
  // The first line about a leader from before the logs can follow the first suspicion.
  const start = old === undefined ? -Infinity : old.start.t - (old.origin === 'before' ? SAME_EVENT_US : 0);
  const signals = between(cluster.signals, start, end);
  const detachments = detachmentsOf(signals, ends, cluster, system);
  const evidence = { ...ends, signals, detachments };
  const reachesNext = ({ to }: Pick<Gap, 'to'>): boolean => to >= end;
  const isNotable = (each: Detachment): boolean => {
    if (old !== undefined && reachesNext(each)) return true;
    // Without a rule that ends a suspicion, only an election shows that it lasted.
    if (!logsContact(system) && !signals.some(({ kind, at }) => kind === 'stands' && at.node === each.lane.name))
      return false;
    if (each.since === 'contact' || each.since === 'election' || !(each.isRestored || reachesNext(each))) return true;
    return each.since === 'start' && each.to - each.from.t >= JOIN_US;
  };
  const notable = detachments.filter(isNotable);
  const seenBy = (from: LogEvent, to: number): Gap => ({
    from,
    to,
    witnesses: detachments.filter((each) => each.from.t <= from.t && each.to >= to).map(({ lane }) => lane),
  });
  const majorities = majorityGaps(notable, ends, cluster);
  const isProven = ({ from }: Gap): boolean =>
    cluster.lanes.length > 1 &&
    (system.splitBrain
      ? old !== undefined && isLogged(old) && old.held.t <= from.t && next?.reportedBy === undefined
      : cluster.lanes.length + cluster.unlogged > 2);
  // Servers that never followed the old leader may be unrelated to it.
  const isRelated =
    !system.splitBrain ||
    detachments.length > 0 ||
    next?.lane === old?.lane ||
    next?.origin === 'promoted' ||
    next?.hasFollowed;
  const vacancy = isRelated ? vacancyOf(evidence, cluster, system) : undefined;
  const gaps = [
    ...merged([...majorities.filter(isProven), ...(vacancy === undefined ? [] : [vacancy])]),
    ...[
      ...majorities.filter((gap) => !isProven(gap)),
      ...notable.filter(
        (each) => (each.since !== 'election' || reachesNext(each)) && !isContradicted(each, detachments, old, cluster),
      ),
    ]
      .map(({ from, to }) => seenBy(from, to))
      .filter(({ witnesses }) => witnesses.length > 0),
  ].sort((a, b) => weightOf(b) - weightOf(a));
  const standing = notable.findLast(reachesNext);
  const closing = gaps.find(reachesNext) ?? (old && (standing ? seenBy(standing.from, end) : catchUpOf(next)));
  const chosen = closing === undefined ? [] : [closing];
  for (const gap of gaps) {
    const us = gap.to - gap.from.t;
    const isCovered = chosen.some(({ from, to }) => (Math.min(to, gap.to) - Math.max(from.t, gap.from.t)) * 2 > us);
    if (us >= MIN_GAP_US && !isCovered && !reachesNext(gap)) chosen.push(gap);
  }
  const isComplete =
    isSuccessor(ends, system) || coveredUntil(old?.start.t ?? end, evidence, cluster, system) >= end - SAME_EVENT_US;
  return { ...evidence, closing, others: chosen.filter((gap) => gap !== closing), isComplete };
}

/** Returns the items from `from` to `to`, including both. */
export function between<T extends Pick<Signal, 'at'>>(items: readonly T[], from: number, to: number): readonly T[] {
  const first = firstWhere(0, items.length, (i) => items[i]!.at.t >= from);
  return items.slice(
    first,
    firstWhere(first, items.length, (i) => items[i]!.at.t > to),
  );
}

/** Returns the gap of a new leader that takes long to accept writes. */
function catchUpOf(next: Leadership | undefined): Gap | undefined {
  const isSlow = next?.ready !== undefined && next.ready.t - next.start.t >= MIN_GAP_US;
  return isSlow ? { from: next.start, to: next.start.t, witnesses: [next.lane] } : undefined;
}

export function isLongEnough({ from, to }: Gap): boolean {
  return to - from.t >= MIN_GAP_US;
}

/** A statement about the cluster is preferred to a slightly longer one about some nodes, and so are more nodes. */
function weightOf({ from, to, witnesses }: Gap): number {
  const us = to - from.t;
  return us + Math.max(SAME_EVENT_US, us / 10) * (witnesses.length === 0 ? 1 : Math.min(witnesses.length, 9) / 10);
}

/** True if no term lies between the two leaders. */
function isSuccessor({ old, next }: Ends, { splitBrain }: System): boolean {
  return old?.term !== undefined && next?.term === old.term + 1 && (!splitBrain || old.lane !== next.lane);
}

/** Returns the number of nodes of a kind that form a majority. */
function majorityOf(kind: string, { old, next }: Ends, { lanes, unlogged }: Cluster): number {
  const isLeaderKind = kind === ((old ?? next)?.lane.kind ?? kind);
  return ((lanes.filter((lane) => lane.kind === kind).length + (isLeaderKind ? unlogged : 0)) >> 1) + 1;
}

/** Returns the times at which a majority of one kind of node was detached. */
function majorityGaps(detachments: readonly Detachment[], ends: Ends, cluster: Cluster): Gap[] {
  const gaps: Gap[] = [];
  let open: Detachment[] = [];
  for (const each of detachments) {
    open = [...open.filter(({ to }) => to > each.from.t), each];
    const peers = open.filter(({ lane }) => lane.kind === each.lane.kind);
    const to = peers.map((peer) => peer.to).sort((a, b) => b - a)[majorityOf(each.lane.kind, ends, cluster) - 1];
    if (to !== undefined) gaps.push({ from: each.from, to, witnesses: [] });
  }
  return merged(gaps);
}

function merged(gaps: readonly Gap[]): Gap[] {
  const result: Gap[] = [];
  for (const gap of gaps.toSorted((a, b) => a.from.t - b.from.t)) {
    const last = result.at(-1);
    if (last === undefined || last.to < gap.from.t) result.push(gap);
    else result[result.length - 1] = { ...last, to: Math.max(last.to, gap.to) };
  }
  return result;
}

/** Returns the time until which the logs that begin by `from` would show a new leader. */
function coveredUntil(from: number, evidence: Evidence, cluster: Cluster, system: System): number {
  const { old, next, signals, detachments } = evidence;
  const { lanes, unlogged } = cluster;
  if (lanes.length < 2) return -Infinity;
  const { kind } = (old ?? next)?.lane ?? lanes[0]!;
  const covering = lanes.filter(
    (lane) => (system.splitBrain || lane.kind === kind) && lane.signs[0]!.t <= from + SAME_LINE_US,
  );
  const latest = (list: readonly Lane[], count: number): number =>
    list.map(lastLineOf).sort((a, b) => b - a)[count - 1] ?? -Infinity;
  if (system.splitBrain || !logsContact(system))
    return unlogged === 0 && covering.length > 1 ? latest(covering, 1) : -Infinity;
  // A leader needs a majority, so one of its followers has a log and reports it, unless it did so before that log begins.
  const wouldReport = (lane: Lane): boolean =>
    lane === old?.lane ||
    (lane === next?.lane && isStartLogged(next)) ||
    (old?.origin === 'promoted' && lane.signs[0]!.t <= old.start.t + SAME_LINE_US) ||
    detachments.some((each) => each.lane === lane && each.from.t <= from + SAME_EVENT_US && each.to >= from);
  // If no rule names the leader, as for ZooKeeper, any contact after the election may be with a node without a log.
  const later = between(signals, (old?.start.t ?? 0) + SAME_EVENT_US, (next?.start.t ?? Infinity) - SAME_EVENT_US);
  const namesLeader = system.rules.some(({ leader }) => leader !== undefined);
  const contact = namesLeader ? undefined : later.find((each) => each.kind === 'reaches' && each.about === ANY_LEADER);
  return Math.min(latest(covering.filter(wouldReport), majorityOf(kind, evidence, cluster)), contact?.at.t ?? Infinity);
}

/** True if the leader's own log shows its start. Otherwise it can have started at any earlier time. */
function isStartLogged({ reportedBy, origin }: Leadership): boolean {
  return reportedBy === undefined && origin !== 'before';
}

/** Returns the time after the old leader gave up its role or stalled, as far as no other node can have led. */
function vacancyOf(evidence: Evidence, cluster: Cluster, system: System): Gap | undefined {
  const { old, next, signals } = evidence;
  if (old === undefined || (system.splitBrain && next?.reportedBy !== undefined)) return undefined;
  const end = next?.start.t ?? Infinity;
  const from = (next && stallAt(old, end)?.from) ?? quorumLossOf(old, evidence, cluster) ?? endingOf(old);
  if (from === undefined || from.t > end) return undefined;
  if (isSuccessor(evidence, system) && isStartLogged(next!)) return { from, to: end, witnesses: [] };
  // A node can reach a leader that no line names.
  const ending = endingOf(old)?.t ?? Infinity;
  const contact = signals.find(
    ({ at, kind, about }) =>
      kind === 'reaches' &&
      about === ANY_LEADER &&
      at.t > ending + (at.node === old.lane.name ? 0 : SAME_EVENT_US) &&
      at.t < end - SAME_EVENT_US,
  );
  const covered = coveredUntil(from.t, evidence, cluster, system);
  const to = Math.min(covered > end - SAME_LINE_US ? end : covered, contact?.at.t ?? end);
  return to < from.t ? undefined : { from, to, witnesses: [] };
}

export function stallAt({ lane, start }: Leadership, t: number): Lane['stalls'][number] | undefined {
  return lane.stalls.find(({ from, to }) => from.t >= start.t && from.t <= t && t <= to.t);
}

/** For a leader that steps down without a majority, returns the line at which it lost the peer that it needed. */
function quorumLossOf(old: Leadership, evidence: Evidence, cluster: Cluster): LogEvent | undefined {
  const { signals } = evidence;
  const report = signals.find(
    ({ at, kind, about }) => kind === 'suspects' && about === MAJORITY && at.node === old.lane.name,
  );
  if (report === undefined || old.end?.kind !== 'stepped-down' || report.at.t > old.end.event.t) return undefined;
  const lost = [...unreachablePeers(old.lane, between(signals, -Infinity, report.at.t)).values()];
  const members = cluster.lanes.length + cluster.unlogged;
  return lost[members - majorityOf(old.lane.kind, evidence, cluster)] ?? report.at;
}

/** Returns the peers that a node suspects after these signals, each with its first suspicion, in time order. */
export function unreachablePeers({ name }: Lane, signals: readonly Signal[]): Map<string, LogEvent> {
  const peers = new Map<string, LogEvent>();
  for (const { at, kind, about, source } of signals) {
    if (at.node !== name || source === undefined || !isPeer(about)) continue;
    if (kind === 'reaches') peers.delete(about);
    else if (kind === 'suspects' && !peers.has(about)) peers.set(about, at);
  }
  return peers;
}
