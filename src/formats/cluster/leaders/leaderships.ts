/** Completes the list of leaders with what the nodes report about each other, and groups it by cluster. */
import { addTo } from '../../../base/structures/collections';
import { isRawSendOrDelivery } from '../../events/raw-event';
import { erasOf } from './eras';
import { applyNamedReport, applyTermReport } from './leader-reports';
import { applyNotLeaderReport } from './not-leader-reports';
import { lastLineOf, namesSeveralClusters } from '../run';
import type { Lane, LeaderReport, Leadership, LogEvent, NotLeaderReport, Run, Signal } from '../run';
import type { System } from '../rules/select';
import { SAME_EVENT_US, TAKEOVER_US } from '../tolerances';

export interface Cluster {
  /** Lists of leaderships, the oldest term first. A new list begins where the terms start again. */
  readonly eras: readonly (readonly Leadership[])[];
  /** In time order. */
  readonly signals: readonly Signal[];
  /** The members that have a log. */
  readonly lanes: readonly Lane[];
  /** False if a line names a node that has no log. */
  readonly hasAllLogs: boolean;
}

/** What the reports have established so far. */
interface Roster {
  /** The leaderships of each cluster. Each list is in order of start, and then of term. */
  readonly lists: Map<string, Leadership[]>;
  /** The logs that the reports have identified, by the name that the other nodes use. No log has two aliases. */
  readonly aliases: Map<string, string>;
  /** False if the logs have at most one cluster. Its name is then ''. */
  readonly hasSeveralClusters: boolean;
  /** Returns the cluster of a node, or else that of the writer that names the node. */
  clusterOf(node: string, writer?: string): string;
}

/** Logs without times cannot be related to each other, so their reports and signals are ignored. */
export function clustersOf(run: Run, system: System, isTimed: boolean): Cluster[] {
  const logged = lanesByFirstLine(run);
  const roster = createRoster(run, isTimed);
  const reports = [...run.leaderReports, ...run.notLeaderReports];
  if (isTimed) applyReports(inTimeOrder(reports, logged), roster, run, system);
  const signals = signalsByCluster(isTimed ? inTimeOrder(run.signals, logged) : [], roster);
  const members = new Set([...run.lanes.values()].filter((lane) => !isUnrelated(lane)));
  const hasAllLogs = everyNodeHasLog([...members]);
  const names = new Set([...roster.lists.keys(), ...signals.keys()]);
  return [...names].map((name) => {
    const own = signals.get(name) ?? [];
    const writers = new Set(own.map(({ at }) => at.node));
    const isInCluster = (lane: Lane): boolean => roster.clusterOf(lane.name) === name || writers.has(lane.name);
    const lanes = logged.filter((lane) => members.has(lane) && isInCluster(lane));
    return { eras: erasOf(roster.lists.get(name) ?? [], lanes, system), signals: own, lanes, hasAllLogs };
  });
}

/** Returns the roster of the leaderships that the leaders' own logs show. */
function createRoster(run: Run, isTimed: boolean): Roster {
  const hasSeveralClusters = namesSeveralClusters(run);
  const clusterOf = (node: string, writer = node): string =>
    hasSeveralClusters ? (run.clusters.get(node) ?? run.clusters.get(writer) ?? '') : '';
  const lists = new Map<string, Leadership[]>();
  for (const each of run.leaderships.toSorted(isTimed ? byStart : byTerm))
    addTo(lists, clusterOf(each.lane.name), each);
  return { lists, aliases: new Map(), hasSeveralClusters, clusterOf };
}

function byStart(a: Leadership, b: Leadership): number {
  return a.start.t - b.start.t || byTerm(a, b);
}

function byTerm(a: Leadership, b: Leadership): number {
  return (a.term ?? 0) - (b.term ?? 0);
}

/** `reports` are in time order, so the reports of one line are adjacent. */
function applyReports(
  reports: readonly (LeaderReport | NotLeaderReport)[],
  { lists, aliases, hasSeveralClusters, clusterOf }: Roster,
  run: Run,
  system: System,
): void {
  /** The last line in which a writer named a leader, by the two names. */
  const lastReports = new Map<string, LogEvent>();
  let ambiguousLine: LogEvent | undefined;
  for (const [n, report] of reports.entries()) {
    const { at } = report;
    const named = hasSeveralClusters && 'cluster' in report ? report.cluster : undefined;
    const cluster = named ?? clusterOf(report.node ?? at.node, at.node);
    const list = lists.get(cluster) ?? [];
    const key = `${at.node} ${report.node}`;
    if (!('isFormer' in report)) {
      applyNotLeaderReport({ at, node: aliases.get(report.node) ?? report.node }, list, lastReports.get(key));
      continue;
    }
    lists.set(cluster, list);
    if (!report.isFormer) lastReports.set(key, at);
    const owner = ownerOf(report, list, aliases);
    const namesBoth = report.isFormer && reports[n + 1]?.at === at;
    if (namesBoth && owner !== undefined && mayBeEitherLeader(owner)) ambiguousLine = at;
    if (at === ambiguousLine) continue;
    if (report.node === undefined) {
      applyTermReport(report, list, run, system);
      continue;
    }
    if (owner !== undefined) aliases.set(report.node, owner.lane.name);
    const node = aliases.get(report.node) ?? report.node;
    if (applyNamedReport({ ...report, node }, list, run, system)) list.sort(byStart);
  }
}

/**
 * Returns the leadership that an unknown name refers to: that of a log without its own name that leads at the time. The
 * log of a Redis server, for example, may not show the address by which Sentinel names it:
 *
 *     +sdown master cache 127.0.0.1 23001
 */
function ownerOf(
  { at, node, owners, isFormer }: LeaderReport,
  list: readonly Leadership[],
  aliases: ReadonlyMap<string, string>,
): Leadership | undefined {
  if (node === undefined || owners.length === 0) return undefined;
  if (aliases.has(node) || list.some(({ lane }) => lane.name === node)) return undefined;
  const taken = new Set(aliases.values());
  const unnamed = list.filter(({ lane: { name } }) => owners.includes(name) && !taken.has(name) && name !== at.node);
  if (!isFormer) return unnamed.findLast((each) => mayBeCurrentLeader(each, at));
  const former = unnamed.filter((each) => mayBeFormerLeader(each, at));
  return former.length === 1 ? former[0] : undefined;
}

/** True if the leadership has just begun at the time of the line, or if its log continues until then. */
function mayBeCurrentLeader({ lane, start, end }: Leadership, at: LogEvent): boolean {
  const isNew = Math.abs(start.t - at.t) < TAKEOVER_US;
  return start.t <= at.t + SAME_EVENT_US && (isNew || (end?.event.t ?? lastLineOf(lane)) >= at.t);
}

/** True if the node had the role without a promotion, and has not stepped down before the line. */
function mayBeFormerLeader({ start, end, origin }: Leadership, at: LogEvent): boolean {
  const hasSteppedDown = end?.kind === 'stepped-down' && end.event.t < at.t;
  return start.t <= at.t && origin !== 'promoted' && !hasSteppedDown;
}

/**
 * True if a log begins in the leader's role and keeps it. A line that names both the former and the new leader can be
 * late, so such a log can belong to either.
 *
 *     +switch-master cache 127.0.0.1 23001 127.0.0.1 23003
 */
function mayBeEitherLeader({ origin, end }: Leadership): boolean {
  return origin === 'before' && end?.kind !== 'stepped-down';
}

/** Groups the signals, and replaces each alias with the name of its lane. */
function signalsByCluster(
  signals: readonly Signal[],
  { aliases, hasSeveralClusters, clusterOf }: Roster,
): Map<string, Signal[]> {
  const groups = new Map<string, Signal[]>();
  for (const signal of signals) {
    const name = (hasSeveralClusters ? signal.cluster : undefined) ?? clusterOf(signal.about, signal.at.node);
    addTo(groups, name, { ...signal, about: aliases.get(signal.about) ?? signal.about });
  }
  return groups;
}

/** A log without a matched line or an inferred event shows no membership, so it must not affect an election. */
function isUnrelated({ hasLog, signs, events }: Lane): boolean {
  return hasLog && events.length === signs.length && signs.every(({ line }) => line.hits === undefined);
}

/** A peer without a log may have no lane yet. */
function everyNodeHasLog(lanes: readonly Lane[]): boolean {
  const names = new Set(lanes.map(({ name }) => name));
  const peerHasLog = ({ detail }: LogEvent): boolean => names.has(String(detail['to'] ?? detail['from']));
  return lanes.every(({ hasLog, events }) => hasLog && events.filter(isRawSendOrDelivery).every(peerHasLog));
}

/** Returns the lanes with lines, in an order that depends neither on their names nor on the order of the files. */
function lanesByFirstLine({ lanes }: Run): Lane[] {
  return [...lanes.values()]
    .filter(({ signs }) => signs.length > 0)
    .sort(({ signs: [a] }, { signs: [b] }) => a!.t - b!.t || (a!.line.text < b!.line.text ? -1 : 1));
}

/** Omits the items of a log without times, which cannot be related to the lines of the other logs. */
function inTimeOrder<T extends { readonly at: LogEvent }>(items: readonly T[], lanes: readonly Lane[]): T[] {
  const ranks = new Map(lanes.map(({ name }, n) => [name, n]));
  return items
    .filter(({ at }) => !Number.isNaN(at.t))
    .sort((a, b) => a.at.t - b.at.t || ranks.get(a.at.node)! - ranks.get(b.at.node)! || a.at.rank - b.at.rank);
}
