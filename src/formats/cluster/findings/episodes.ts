/** Divides the time of a cluster at its changes of leader, and groups the complaint periods into episodes. */
import { resetAfter } from '../leaders/eras';
import { endOf, lastLineBefore } from '../leaders/leadership-end';
import type { Cluster } from '../leaders/leaderships';
import { between, isLaterTerm, isPeer, lastAt, lastLineOf } from '../run';
import type { Leadership, Signal } from '../run';
import type { System } from '../rules/select';
import { isAboutLeader, isRoutine, reachOf, complaintPeriodsOf } from './complaint-periods';
import type { ComplaintPeriod } from './complaint-periods';
import { MAX_SILENCE_US, PROCESS_START_US, SAME_EVENT_US, SAME_STEP_US, TAKEOVER_US } from '../tolerances';

/** Complaint periods that overlap, in order of their first line. */
export type Episode = readonly ComplaintPeriod[];

/** The time from the start of one leadership to the start of the next. */
export interface Interval {
  readonly cluster: Cluster;
  /** Undefined before the first leader. */
  readonly old: Leadership | undefined;
  /** Undefined after the last leader. */
  readonly next: Leadership | undefined;
  /** True if the terms start again between `old` and `next`. */
  readonly reusesTerm: boolean;
  /** The episodes that `next` does not end. */
  readonly episodes: readonly Episode[];
  /** The episode that lasts until `next`. It is empty if no node complained. */
  readonly closing: Episode;
  /** The complaints about nodes other than the leader. */
  readonly aboutPeers: readonly ComplaintPeriod[];
}

export function intervalsOf(cluster: Cluster, system: System): Interval[] {
  const chains = cluster.eras.map((era) => {
    const chain: Leadership[] = [];
    era.forEach((next, index) => {
      if (takesOver(next, chain.at(-1), era[index + 1], system)) chain.push(next);
    });
    return chain;
  });
  const eraStarts = new Set(chains.slice(1).map(([first]) => first));
  const leaderships = chains.flat();
  return [...leaderships, undefined].map((next, n) =>
    intervalOf({ cluster, old: leaderships[n - 1], next, reusesTerm: eraStarts.has(next) }, system),
  );
}

/** False for a leader that the cluster does not follow, such as a node that restarts with its old role. */
function takesOver(
  next: Leadership,
  current: Leadership | undefined,
  after: Leadership | undefined,
  { splitBrain }: System,
): boolean {
  if (current === undefined) return true;
  if (!splitBrain && next.term !== undefined) {
    // Delayed votes can elect a node after a majority has elected another in a higher term.
    const isOvertaken = after !== undefined && isLaterTerm(after.term, next.term) && after.start.t < next.start.t;
    if (isOvertaken && next.origin === 'promoted' && next.reportedBy === undefined) return false;
    if (current.term !== undefined)
      return next.term > current.term || (next.lane === current.lane && next.start.t <= (after?.start.t ?? Infinity));
    if (current.reportedBy !== undefined) return true;
  }
  if (next.origin === 'promoted' || endOf(current) <= next.start.t) return true;
  // A quiet leader crashes long after its last line. A former leader can restart and be demoted in that time.
  if (current.end !== undefined && current.end.event.t <= next.start.t) return endOf(next) > endOf(current);
  // Servers often all start as leaders, and all but one are then made followers.
  const lastOf = ({ end, lane }: Leadership): number => end?.event.t ?? lastLineOf(lane);
  return current.origin !== 'promoted' && current.end?.kind === 'stepped-down' && lastOf(current) < lastOf(next);
}

function intervalOf(bounds: Pick<Interval, 'cluster' | 'old' | 'next' | 'reusesTerm'>, system: System): Interval {
  const { cluster, old, next, reusesTerm } = bounds;
  // The first line about a leader from before the logs can follow the first complaint about it.
  const startOf = ({ start, origin }: Leadership): number => start.t - (origin === 'before' ? SAME_EVENT_US : 0);
  const end = next === undefined ? Infinity : startOf(next);
  const all = complaintPeriodsOf(
    between(cluster.signals, old === undefined ? -Infinity : startOf(old), end),
    old?.lane,
  );
  const aboutPeers = all.filter((period) => !isAboutLeader(period, old?.lane));
  const episodes: ComplaintPeriod[][] = [];
  let reach = -Infinity;
  // After a reset, a node waits for the first election of a new cluster. That election ends no earlier complaint.
  const isAfterReset = ({ lane, first }: ComplaintPeriod): boolean =>
    reusesTerm && first.at.t >= resetAfter(lane, old!);
  const complaints = all.filter((period) => isAboutLeader(period, old?.lane));
  for (const period of complaints.filter((each) => !isAfterReset(each))) {
    const to = next !== undefined && awaits(next, period, old, system) ? end : reachOf(period);
    if (to < end - SAME_EVENT_US && isRoutine(period, old)) continue;
    if (period.first.at.t > reach + SAME_EVENT_US || isFreshComplaint(period, episodes.at(-1)!, next))
      episodes.push([]);
    episodes.at(-1)!.push(period);
    reach = Math.max(reach, to);
  }
  if (reusesTerm) return { ...bounds, episodes, closing: complaints.filter(isAfterReset), aboutPeers };
  const closing = reach >= end - SAME_EVENT_US ? episodes.pop()! : [];
  return { ...bounds, episodes, closing, aboutPeers };
}

/** True if a complaint period belongs to the election of `next`, although it ends earlier. */
function awaits(
  next: Leadership,
  period: ComplaintPeriod,
  old: Leadership | undefined,
  { splitBrain }: System,
): boolean {
  const { lane, first, last, state, crash } = period;
  // The winner of an election can log it, which is a recovery, before a majority accepts its term.
  if (state === 'recovered') return !splitBrain && lane === next.lane && next.start.t - last.t < TAKEOVER_US;
  // A node that fails together with the leader cannot repeat its complaint.
  if (state !== 'standing' || crash === undefined || old?.end === undefined) return false;
  return Math.abs(lastLineBefore(old, next.start.t).t - first.at.t) < MAX_SILENCE_US && old.end.event.t <= crash.t;
}

/** True if the next leader begins to complain long after the others, which had a problem of their own until then. */
function isFreshComplaint(
  { lane, first: { at } }: ComplaintPeriod,
  episode: Episode,
  next: Leadership | undefined,
): boolean {
  const isFresh = episode.every((period) => period.lane !== lane) && at.t - episode[0]!.first.at.t > MAX_SILENCE_US;
  // A node that was down could not complain earlier.
  const since = episode[0]!.first.at.t - PROCESS_START_US;
  return (
    isFresh && lane === next?.lane && lane.signs[0]!.t <= since && (lastAt(lane.starts, at.t)?.t ?? since) <= since
  );
}

/**
 * Returns the first complaint that still stands when a peer reports the leader in another role. A complaint does not
 * count if the leader logs after it, or if another node reaches the leader after it.
 */
export function complaintAtReport({ cluster, old, episodes, closing }: Interval): ComplaintPeriod | undefined {
  const report = old?.notLeaderAt;
  if (old === undefined || report === undefined) return undefined;
  const contact = between(cluster.signals, old.start.t, report.t).findLast(
    ({ kind, about }) => kind === 'reaches' && !isPeer(about),
  );
  const lastSign = Math.max(lastLineOf(old.lane), contact?.at.t ?? -Infinity);
  return [...episodes.flat(), ...closing].find((period) => {
    const { t } = period.first.at;
    return t >= old.start.t && t > lastSign - SAME_EVENT_US && t < report.t && reachOf(period) >= report.t;
  });
}

/** Returns the line that announces a planned change of leader. `noticed` is the time of the first complaint. */
export function announcementOf(
  { cluster, old, next }: Interval,
  noticed: number,
  exited = Infinity,
): Signal | undefined {
  if (next === undefined) return undefined;
  const { t } = next.start;
  const from = Math.max(old?.start.t ?? -Infinity, Math.min(t, exited) - TAKEOVER_US);
  return between(cluster.signals, from, Math.min(t, noticed + SAME_STEP_US)).find(({ kind }) => kind === 'handover');
}
