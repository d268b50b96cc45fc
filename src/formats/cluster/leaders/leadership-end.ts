/** Queries about the end of a leadership, and about the leader's last lines. */
import { firstWhere } from '../../../base/structures/binary-search';
import { indexAfter, isUntimed, lastAt } from '../run';
import type { Leadership, LogEvent, Stall } from '../run';

/** Returns the first line that proves that the node no longer had the role. An inferred restart can be too early. */
function endingOf(leadership: Leadership): LogEvent | undefined {
  const { end, lane } = leadership;
  if (end !== undefined && end.kind !== 'last-line') return end.event;
  const change = laterOf(lane.changes, leadership, 3).find((each) => each.kind !== 'restart' && !isUntimed(each));
  const [start] = laterOf(lane.starts, leadership, 1);
  return start !== undefined && start.t < (change?.t ?? Infinity) ? start : change;
}

/** Returns the inferred crash that ends the role, and the restart that shows it. */
export function crashOf(leadership: Leadership): { readonly crash: LogEvent; readonly restart: LogEvent } | undefined {
  const [crash, restart] = laterOf(leadership.lane.changes, leadership, 2);
  return crash?.kind === 'crash' && isUntimed(crash) ? { crash, restart: restart! } : undefined;
}

/** Returns the first `count` events after the last line that shows the role. */
function laterOf(events: readonly LogEvent[], { held }: Leadership, count: number): LogEvent[] {
  const first = firstWhere(0, events.length, (i) => (events[i]!.t - held.t || events[i]!.rank - held.rank) > 0);
  return events.slice(first, first + count);
}

/** Returns the time by which the role has certainly ended, or Infinity if no line shows an end. */
export function endOf(leadership: Leadership): number {
  return (leadership.notLeaderAt ?? endingOf(leadership))?.t ?? Infinity;
}

/** Returns the stall of the leader that includes `t`. */
export function stallAt({ lane: { stalls }, start }: Leadership, t: number): Stall | undefined {
  const stall = stalls[indexAfter(stalls, t, ({ from }) => from.t) - 1];
  return stall !== undefined && stall.from.t >= start.t && t <= stall.to.t ? stall : undefined;
}

/** Returns the last line of the leader's process up to `t`, or else the start of the leadership. */
export function lastLineBefore({ lane, start, end }: Leadership, t: number): LogEvent {
  const last = lastAt(lane.signs, Math.min(t, end?.event.t ?? t));
  return last === undefined || last.t < start.t ? start : last;
}
