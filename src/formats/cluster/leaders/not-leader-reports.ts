/**
 * Ends a leadership at the line of a peer that reports the leader in another role. Such a report is as old as the
 * peer's last heartbeat, so the role ended at an unknown time before it.
 */
import { indexAfter, lastLineOf } from '../run';
import type { NotLeaderReport, Leadership, LogEvent } from '../run';
import { TAKEOVER_US } from '../tolerances';

/** `list` is in order of start. `lastReport` is the last line in which the same peer named the node as the leader. */
export function applyNotLeaderReport(
  { at, node }: NotLeaderReport,
  list: readonly Leadership[],
  lastReport: LogEvent | undefined,
): void {
  // A not-leader report after the start of a successor adds nothing.
  const current = list[indexAfter(list, at.t, ({ start }) => start.t) - 1];
  if (current?.lane.name !== node || current.notLeaderAt !== undefined) return;
  // The leader's own log takes precedence.
  if (current.end !== undefined || lastLineOf(current.lane) >= at.t) return;
  const hasSeenRole = lastReport !== undefined && lastReport.t >= current.start.t;
  if (hasSeenRole || isLater(at, current.shownAt ?? current.start)) current.notLeaderAt = at;
}

/** True if a report that names the leader follows its not-leader report, so that the node has taken the role again. */
export function isAfterNotLeaderReport(at: LogEvent, { notLeaderAt }: Leadership): boolean {
  return notLeaderAt !== undefined && isLater(at, notLeaderAt);
}

/** The reports of one writer are in order. The report of another writer can be stale, or its clock can differ. */
function isLater(report: LogEvent, than: LogEvent): boolean {
  return report.node === than.node ? report.rank > than.rank : report.t - than.t > TAKEOVER_US;
}
