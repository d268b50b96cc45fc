/**
 * The rules for a line that names the leader, its term, or both. A report can confirm a leadership, add its term, move
 * its start, or add a leadership that no other line shows. Each `list` has one cluster's leaderships, in order of start.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import { endOf } from './leadership-end';
import { isAfterNotLeaderReport } from './not-leader-reports';
import { addReportedLeadership } from './reported-leadership';
import { isLaterTerm, laneOf, lastAt, lastLineOf, roleDetail, termAfter } from '../run';
import type { LeaderReport, Leadership, LogEvent, Run } from '../run';
import type { System } from '../rules/select';
import { SAME_EVENT_US } from '../tolerances';

/** A report whose `node` is the name of the leader's lane. */
export type NamedReport = LeaderReport & { readonly node: string };

/** The leaderships that a report can be about, in order of start. */
interface Candidates {
  /** These began before the report, or as part of the same event. */
  readonly begun: readonly Leadership[];
  readonly upcoming: readonly Leadership[];
}

/** A report is about one of this many leaderships before or after it. */
const MAX_SEARCHED = 100;

/** Applies the first rule that fits. Returns true if the list must be sorted again. */
export function applyNamedReport(report: NamedReport, list: Leadership[], run: Run, system: System): boolean {
  const { at, node, term } = report;
  const candidates = candidatesAt(at, list);
  const known = knownLeadership(report, candidates, run, system);
  if (known !== undefined && predatesLog(report, known, list)) {
    known.start.t = at.t;
    known.shownAt = at;
    return true;
  }
  if (known !== undefined && term !== undefined) return false;

  const { begun } = candidates;
  const own = begun.findLast(({ lane }) => lane.name === node);
  if (own !== undefined && mayDescribe(report, own)) {
    const latest = begun.at(-1)!;
    const hasEnded = endOf(own) <= at.t;
    if (own === latest && !hasEnded) {
      if (own.origin === 'promoted' || begun.length === 1) setTerm(own, term, system);
      return false;
    }
    if (mayBeStale(report, own, latest, system)) return false;
  }

  if (report.isFormer && (own !== undefined || !mayBeFirstLeader(at, list, candidates))) return false;
  if (repeatsTerm(report, list, system) || isContradicted(report, run, system)) return false;
  addReportedLeadership(report, laneOf(run, node), list, run, system);
  return true;
}

/**
 * Gives a term without a node to the leader that was not promoted, if no other node can lead at the time.
 *
 *     started streaming WAL from primary at 0/3000000 on timeline 1
 */
export function applyTermReport(
  { at, term }: LeaderReport,
  list: readonly Leadership[],
  run: Run,
  system: System,
): void {
  const [only, other] = list.filter((each) => mayLeadAt(each, at.t));
  if (only === undefined || other !== undefined || only.origin === 'promoted' || only.term !== undefined) return;
  if (!hasLostLeader(at, only, run)) setTerm(only, term, system);
}

function candidatesAt(at: LogEvent, list: readonly Leadership[]): Candidates {
  const count = firstWhere(0, list.length, (i) => list[i]!.start.t > at.t + SAME_EVENT_US);
  return {
    begun: list.slice(Math.max(0, count - MAX_SEARCHED), count),
    upcoming: list.slice(count, count + MAX_SEARCHED),
  };
}

/**
 * Returns the node's leadership in the reported term. Without a term, returns the one that began before the node's log.
 *
 *     423b42ce2ce66e49 became leader at term 2
 *     raft.node: 9e737febb6b99eee elected leader 423b42ce2ce66e49 at term 2
 */
function knownLeadership(
  { at, node, term }: NamedReport,
  { begun, upcoming }: Candidates,
  run: Run,
  { splitBrain }: System,
): Leadership | undefined {
  const own = [...begun, ...upcoming].filter(({ lane }) => lane.name === node);
  if (term !== undefined) return own.find((each) => each.term === term);
  // The writer cannot know of an election in a later term than its own.
  const writerChange = splitBrain ? undefined : lastAt(run.lanes.get(at.node)?.changes ?? [], at.t);
  const writerTerm = writerChange && termAfter(writerChange);
  return own.find((each) => each.origin === 'before' && !isLaterTerm(each.term, writerTerm));
}

/**
 * True if a peer names the leader before the leader's own log begins, as after a log rotation. A report without a term
 * counts only before all leaderships, because it could be about another one.
 *
 *     no action. I am (pg-2), a secondary, and following a leader (pg-1)
 */
function predatesLog({ at, term }: LeaderReport, known: Leadership, list: readonly Leadership[]): boolean {
  return known.origin === 'before' && at.t < known.start.t && (term !== undefined || list[0]!.start.t > at.t);
}

/** False if the report and the leadership have different terms, or if the node has lost the role in between. */
function mayDescribe({ at, term }: LeaderReport, own: Leadership): boolean {
  return !isAfterNotLeaderReport(at, own) && (own.term === undefined || term === undefined);
}

/**
 * True if a report about a leadership that has ended or has a successor may be out of date. Only a term that identifies
 * one leader rules that out, and this line has none:
 *
 *     "msg":"Member is in new state","attr":{"hostAndPort":"db-1:27017","newState":"PRIMARY"}
 */
function mayBeStale({ at, term }: LeaderReport, own: Leadership, latest: Leadership, { splitBrain }: System): boolean {
  if (term !== undefined && !splitBrain) return false;
  const isDuringTakeover = Math.abs(at.t - latest.start.t) <= SAME_EVENT_US;
  // A log that continues after the successor's start would show a second election of the node.
  const wouldBeLogged = lastLineOf(own.lane) >= latest.start.t;
  return own === latest || isDuringTakeover || wouldBeLogged;
}

/**
 * True if no other leader precedes the report. A former leader counts only as the first one, because the report does not
 * say when it led. The term in this line is that of the writer:
 *
 *     raft.node: 9e737febb6b99eee lost leader 423b42ce2ce66e49 at term 3
 */
function mayBeFirstLeader(at: LogEvent, list: readonly Leadership[], { begun }: Candidates): boolean {
  const isSuccessor = ({ start, origin }: Leadership): boolean =>
    origin === 'promoted' && start.t >= at.t - SAME_EVENT_US;
  return begun.length === 0 || list.every(isSuccessor);
}

/**
 * True if a system that allows split brain already has a leader in the reported term or a later one. Sentinel takes the
 * term of this line from an earlier line:
 *
 *     +switch-master cache 127.0.0.1 23001 127.0.0.1 23003
 */
function repeatsTerm({ term }: LeaderReport, list: readonly Leadership[], { splitBrain }: System): boolean {
  return splitBrain && term !== undefined && list.some((each) => isLaterTerm(each.term, term - 1));
}

/**
 * True if the node's own log covers the time of the report and states the node's role, so that it takes precedence.
 * Where each term has one leader, a report of a term or of a former leader can still be about the time before that log.
 *
 *     no action. I am (pg-1), a secondary, and following a leader (pg-2)
 */
function isContradicted({ at, node, term, isFormer }: NamedReport, run: Run, { splitBrain }: System): boolean {
  const lane = run.lanes.get(node);
  const statesRole = lane !== undefined && lastAt(lane.changes, at.t)?.kind === 'state' && lastLineOf(lane) >= at.t;
  return statesRole && (splitBrain || (term === undefined && !isFormer));
}

function mayLeadAt({ start, end }: Leadership, t: number): boolean {
  return start.t <= t && (end === undefined || end.kind === 'last-line' || end.event.t >= t);
}

/**
 * True if the writer of `at` has complained since the leader last showed its role. It may now follow a node without a log.
 *
 *     streaming replication receiver "walreceiver" could not connect to the primary server
 */
function hasLostLeader(at: LogEvent, { held }: Leadership, { signals }: Run): boolean {
  return signals.some(
    (each) => each.kind === 'suspects' && each.at.node === at.node && each.at.t > held.t && each.at.t <= at.t,
  );
}

function setTerm(leadership: Leadership, term: number | undefined, { leaderRole }: System): void {
  if (leadership.term !== undefined || term === undefined) return;
  leadership.term = term;
  leadership.start.detail = { ...leadership.start.detail, ...roleDetail(leaderRole, term) };
}
