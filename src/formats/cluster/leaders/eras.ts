/**
 * Orders the leaderships of a cluster by term. A new era begins where the terms start again, as in a log of several
 * tests, or after a restore from a backup.
 */
import { endOf } from './leadership-end';
import { indexAfter, lastAt, lastLineOf } from '../run';
import type { Lane, Leadership, LogEvent } from '../run';
import type { System } from '../rules/select';

/** `list` is in order of start. Each era of the result has the oldest term first. */
export function erasOf(list: readonly Leadership[], lanes: readonly Lane[], { splitBrain }: System): Leadership[][] {
  const eras: Leadership[][] = [[]];
  for (const next of list) {
    const era = eras.at(-1)!;
    const last = era.at(-1);
    if (!splitBrain && last !== undefined && reusesTerm(last, next) && hasStartedAgain(last, next, lanes)) {
      eras.push([next]);
      continue;
    }
    let index = era.length;
    while (index > 0 && precedes(next, era[index - 1]!, splitBrain)) index--;
    era.splice(index, 0, next);
  }
  return eras;
}

function reusesTerm(last: Leadership, next: Leadership): boolean {
  return last.term !== undefined && next.term !== undefined && next.term <= last.term;
}

/** Returns the first time after the start of a leadership at which a node starts, or at which its term falls. */
export function resetAfter({ starts, resets }: Lane, { start }: Leadership): number {
  return Math.min(
    ...[starts, resets].map((events) => events[indexAfter(events, start.t, ({ t }) => t)]?.t ?? Infinity),
  );
}

/** True if the term of `next` fell without a restart, so that the log has the next run of a test. */
export function isNextTest(last: Leadership, { lane, start }: Leadership): boolean {
  const occurs = (events: readonly LogEvent[]): boolean => (lastAt(events, start.t)?.t ?? -Infinity) > last.start.t;
  return occurs(lane.resets) && !occurs(lane.starts);
}

/**
 * True if only nodes that were reset took part in the election of `next`. The others can return at any later time. One
 * node that forgets its term among running peers is a bug of the election, and no new cluster. A reset looks like this:
 *
 *     423b42ce2ce66e49 became follower at term 0
 */
function hasStartedAgain(last: Leadership, next: Leadership, lanes: readonly Lane[]): boolean {
  // A leader that restarts with its role has kept its term.
  if (next.origin === 'started' && next.lane === last.lane) return false;
  if (isNextTest(last, next)) return true;
  const since = witnessResetOf(last, next, lanes);
  if (since === undefined) return false;
  return lanes.every((lane) => resetAfter(lane, last) <= next.start.t || wasAbsent(lane, since, last, next));
}

/** Returns when the node whose log shows `next` was reset, if that precedes the election. */
function witnessResetOf(last: Leadership, next: Leadership, lanes: readonly Lane[]): number | undefined {
  const elected = next.start.t;
  const witness = lanes.find(({ name }) => name === (next.reportedBy ?? next.lane.name));
  const since = witness === undefined ? Infinity : resetAfter(witness, last);
  if (since > elected) return undefined;
  if (next.reportedBy === undefined) return since;
  // A node that restarts can report a leader of the past, so a report counts only after the node's term fell.
  return witness?.resets.some(({ t }) => t >= since && t <= elected) ? since : undefined;
}

/** True if a node did not lead, follow a leader or vote for `next` between `since` and its own reset. */
function wasAbsent(lane: Lane, since: number, last: Leadership, next: Leadership): boolean {
  // A leader without a logged end may still be running.
  if (lane === last.lane && (last.held.t > next.start.t || endOf(last) === Infinity)) return false;
  const reset = resetAfter(lane, last);
  const isMeanwhile = ({ t }: LogEvent): boolean => t >= since && t < reset;
  const isVote = ({ kind, detail }: LogEvent): boolean => kind === 'vote' && detail['for'] === next.lane.name;
  return !lane.contacts.some(isMeanwhile) && !lane.events.some((each) => isMeanwhile(each) && isVote(each));
}

/** True if `later`, whose first line is the later one, led before `other`. */
function precedes(later: Leadership, other: Leadership, splitBrain: boolean): boolean {
  if (!splitBrain && later.term !== undefined && other.term !== undefined) return later.term < other.term;
  // A paused leader can write the first line of its log after the election of its successor, and then steps down.
  const outlasts = (other.end?.event.t ?? lastLineOf(other.lane)) >= later.start.t;
  return later.origin === 'before' && later.end?.kind === 'stepped-down' && other.origin === 'promoted' && outlasts;
}
