/**
 * Groups the complaints of each node into periods. A complaint is a line that reports a lost leader, majority or peer.
 */
import { isPeer, lastAt, lastLineOf, nextCrash } from '../run';
import type { Lane, Leadership, LogEvent, Signal } from '../run';
import { JOIN_US, MAX_SILENCE_US, SAME_EVENT_US } from '../tolerances';

/** The repetitions of one complaint by one node. */
export interface ComplaintPeriod {
  readonly lane: Lane;
  readonly first: Signal;
  /** The last repetition, or the recovery. */
  last: LogEvent;
  /** `lapsed`: the node complained again after a long silence, so a recovery may be missing from the log. */
  state: 'standing' | 'recovered' | 'lapsed';
  /** The end of the process, if the log shows one. */
  readonly crash: LogEvent | undefined;
}

/** Returns the complaint periods in order of their first line. `leader` is the leader at the time of these signals. */
export function complaintPeriodsOf(signals: readonly Signal[], leader: Lane | undefined): ComplaintPeriod[] {
  const periods: ComplaintPeriod[] = [];
  let standing: ComplaintPeriod[] = [];
  for (const signal of signals) {
    const { lane, at, kind, about, source } = signal;
    standing = standing.filter(({ state, crash }) => state === 'standing' && at.t <= (crash?.t ?? Infinity));
    // Patroni can name a leader that its server cannot reach, so a pattern file ends only its own complaints.
    const own = standing.filter(
      ({ first }) => first.lane === lane && (first.source ?? source) === (source ?? first.source),
    );
    const same = own.find(({ first }) => (isPeer(about) ? first.about === about : !isPeer(first.about)));
    const aboutLeader = own.filter((period) => isAboutLeader(period, leader));
    const isRecent = ({ last }: ComplaintPeriod): boolean => at.t - last.t <= MAX_SILENCE_US;
    if (kind === 'stands') {
      // A candidacy repeats the complaint that the node has no leader.
      for (const period of own) if (!isPeer(period.first.about) && isRecent(period)) period.last = at;
    } else if (kind === 'reaches') {
      const ended = isPeer(about) ? own.filter((period) => period === same) : aboutLeader;
      for (const period of ended) [period.last, period.state] = [at, 'recovered'];
    } else if (kind === 'suspects' && same !== undefined && isRecent(same)) {
      same.last = at;
    } else if (kind === 'suspects') {
      if (same !== undefined) same.state = 'lapsed';
      const period: ComplaintPeriod = {
        lane,
        first: signal,
        last: at,
        state: 'standing',
        crash: nextCrash(lane, at.t),
      };
      standing.push(period);
      periods.push(period);
    }
  }
  return periods;
}

/** False for a complaint about a peer that is not known to be the leader. */
export function isAboutLeader({ first: { about } }: ComplaintPeriod, leader: Lane | undefined): boolean {
  return !isPeer(about) || about === leader?.name;
}

export function lengthOf({ first, last }: ComplaintPeriod): number {
  return last.t - first.at.t;
}

/**
 * Returns the time until which a period can overlap with others. ZooKeeper and Sentinel complain only once, so a period
 * stands until its recovery. That requires a log that has recoveries, which `grep` may have removed.
 */
export function reachOf({ lane, last, state, crash }: ComplaintPeriod): number {
  if (state !== 'standing') return last.t;
  return Math.min(crash?.t ?? lastLineOf(lane), lane.contacts.length > 0 ? Infinity : last.t + MAX_SILENCE_US);
}

/** True if the node has had no leader since its recent start, or since the election of `leader`. */
export function isJoining({ lane, first: { at } }: ComplaintPeriod, leader: Leadership | undefined): boolean {
  const contact = lastAt(lane.contacts, at.t)?.t ?? -Infinity;
  const follows = (t: number | undefined, us: number): boolean => t !== undefined && t > contact && at.t - t < us;
  const election = leader?.origin === 'promoted' ? leader.start : undefined;
  return follows(lastAt(lane.starts, at.t)?.t, JOIN_US) || follows(election?.t, SAME_EVENT_US);
}

/** True for a reconnection, for a node that joins in time, and for one that loses its connections as it stops. */
export function isRoutine(period: ComplaintPeriod, leader: Leadership | undefined): boolean {
  if (period.state === 'recovered') return lengthOf(period) < (isJoining(period, leader) ? JOIN_US : SAME_EVENT_US);
  // The loser of an election stays a candidate if no rule matches its return to the role of a follower.
  const hasLost = period.first.isCandidacy && lengthOf(period) < SAME_EVENT_US && isJoining(period, leader);
  return hasLost || (period.crash?.t ?? Infinity) - period.first.at.t < SAME_EVENT_US;
}
