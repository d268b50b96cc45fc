/** Words the times without a leader, and the changes of leader that end them. */
import { firstWhere } from '../../base/binary-search';
import { countText } from '../../base/count';
import { formatDuration } from '../../base/duration';
import { listText } from '../../trace/labels/wording';
import { UNKNOWN_NODE } from '../events/raw-event';
import { SAME_EVENT_US } from './detachments';
import type { Detachment } from './detachments';
import type { Facts, Finding } from './finding';
import { crashOf, endOf, endingOf } from './leaderships';
import { between, isLongEnough, stallAt, unreachablePeers } from './outages';
import type { Gap, Interval } from './outages';
import { ANY_LEADER, MAJORITY } from './patterns';
import { termAfter } from './run';
import type { Leadership, LogEvent } from './run';
import type { System } from './select';

/** The new leader of a planned change starts within this time. */
const HANDOVER_US = 5_000_000;
const CLOCK_ERROR_US = 20_000;
const MAX_NOTES = 3;
/** Max number of earlier signals that are searched for the reason of a gap. */
const MAX_SEARCHED = 2000;

/** Returns the noun for the leader. A role such as LEADING is none. */
export function leaderWord({ leaderRole }: System): string {
  return leaderRole.endsWith('ing') ? 'leader' : leaderRole;
}

export function termText({ term }: Leadership, { termName }: System): string {
  return term === undefined ? '' : ` in ${termName} ${term}`;
}

export function gapFindings(interval: Interval, facts: Facts): Finding[] {
  const { old, next, closing, others } = interval;
  const { system } = facts;
  const findings = others.map((gap) => outage(gap, interval, system));
  if (next === undefined) return findings;
  // The first election of a cluster replaces no leader. A promotion always does.
  const isPromoted = next.origin === 'promoted' && (old !== undefined || (system.splitBrain && next.lane.hasLog));
  const isElected = !system.splitBrain && (old?.term ?? Infinity) < (next.term ?? 0);
  // An operator can also promote a follower by restarting it with another configuration.
  const isRestarted = old !== undefined && next.hasFollowed === true && (old.end?.event.t ?? Infinity) <= next.start.t;
  if (old?.lane !== next.lane && (isPromoted || isElected || isRestarted))
    findings.push(failover(next, interval, facts));
  else if (closing !== undefined && (old?.lane === next.lane || isLongEnough(closing)))
    findings.push(outage(closing, interval, system));
  else if (old?.lane === next.lane && (old.reportedBy === undefined || isElected))
    findings.push(comeback(old, next, interval, facts));
  return findings;
}

/** Returns the first suspicion that belongs to a gap. */
export function firstSuspicion(gap: Gap, { old, detachments }: Interval): Detachment | undefined {
  return detachments.find(
    ({ lane, from, to }) =>
      lane !== old?.lane && from.t >= gap.from.t - SAME_EVENT_US && from.t <= gap.to && to >= gap.from.t,
  );
}

/** Returns the last line of the old leader's process before `t`. */
export function lastLineBefore({ lane, start, end }: Leadership, t: number): LogEvent {
  const { signs } = lane;
  const until = Math.min(t, end?.event.t ?? t);
  const last = signs[firstWhere(0, signs.length, (i) => signs[i]!.t > until) - 1];
  return last === undefined || last.t < start.t ? start : last;
}

/** The gap lasts until the new leader accepts writes. */
function lengthOf(gap: Gap, { next, closing }: Interval): number {
  return (gap === closing ? (next!.ready ?? next!.start).t : gap.to) - gap.from.t;
}

function gapText(gap: Gap, interval: Interval, system: System): string {
  const { old, next, closing } = interval;
  const us = lengthOf(gap, interval);
  const isExact =
    gap === closing && gap.witnesses.length === 0 && gap.from === old?.end?.event && !hasLostMajority(interval);
  const isCoarse = Math.max(gap.from.line.resolution, gap === closing ? next!.start.line.resolution : 0) >= 1e6;
  const length =
    isCoarse && us < 1e6
      ? 'about 1 s or less'
      : `${isCoarse || gap.from.kind === 'pause' ? 'about ' : isExact ? '' : 'at least '}${formatDuration(us)}`;
  const names = listText(gap.witnesses.map(({ name }) => name));
  return `${names === '' ? 'No' : `${names} had no`} ${leaderWord(system)} for ${length}`;
}

function outage(gap: Gap, interval: Interval, system: System): Finding {
  const { old, next, closing, detachments } = interval;
  const leader = leaderWord(system);
  const restored = detachments.find(({ to, isRestored }) => isRestored && to === gap.to);
  const isOpen = gap !== closing && restored === undefined;
  const endsLogs = isOpen && next === undefined && detachments.every(({ from }) => from.t <= gap.to);
  const outcome =
    gap === closing
      ? `Then ${next!.lane.name} was the ${leader}${next!.lane === old?.lane ? ' again' : ''}${termText(next!, system)}.`
      : restored === undefined
        ? ''
        : `Then ${restored.lane.name} reached a ${leader} again.`;
  const sinceEnd = between(interval.signals, old === undefined ? Infinity : endOf(old), gap.from.t);
  const hadOtherLeader = sinceEnd.some(({ kind, about }) => kind === 'reaches' && about === ANY_LEADER);
  const { elections, text } = electionsOf(gap, interval, system);
  return {
    kind: 'no-leader',
    nodes: gap.witnesses.length > 0 || old === undefined ? gap.witnesses.map(({ name }) => name) : [old.lane.name],
    us: lengthOf(gap, interval),
    elections,
    at: gap.from,
    headline: sentences(
      `${gapText(gap, interval, system)}${endsLogs ? `, and no later line shows a ${leader}` : ''}.`,
      outcome,
    ),
    detail: sentences(
      hadOtherLeader ? '' : causeText(gap, gap.to, interval, system),
      text,
      reasonText(gap, interval),
      gap.witnesses.length > 0 ? `The logs do not show whether other nodes had a ${leader}.` : '',
    ),
    lesson: system.splitBrain ? 'failover' : 'election',
  };
}

/** Describes a node that leads again, if the logs do not show what the other nodes did meanwhile. */
function comeback(old: Leadership, next: Leadership, interval: Interval, { system, isTimed }: Facts): Finding {
  const leader = leaderWord(system);
  const ending = endingOf(old);
  const us =
    isTimed && ending !== undefined && next.reportedBy === undefined ? Math.max(0, next.start.t - ending.t) : 0;
  const pause = us === 0 ? '' : `, after at least ${formatDuration(us)} without that role`;
  return {
    kind: 'no-leader',
    nodes: [old.lane.name],
    us,
    elections: 0,
    at: us === 0 ? next.start : ending!,
    headline: `${old.lane.name} became the ${leader} again${termText(next, system)}${pause}.`,
    detail: sentences(
      isTimed ? causeText(undefined, next.start.t, interval, system) : '',
      `The logs do not show how long the cluster had no ${leader}.`,
    ),
    lesson: system.splitBrain ? 'failover' : 'election',
  };
}

function failover(next: Leadership, interval: Interval, { system, isTimed }: Facts): Finding {
  const { old, closing: gap, isComplete } = interval;
  const at = next.start.t;
  const isPlanned = isTimed && isHandover(next, interval);
  const change = `${isPlanned ? 'Handover' : 'Failover'} ${old === undefined ? '' : `from ${old.lane.name} `}to ${next.lane.name}${termText(next, system)}.`;
  const minUs = gap === undefined ? 0 : lengthOf(gap, interval);
  const { elections, text } = electionsOf(gap, interval, system);
  const isUnmeasured = gap === undefined || (minUs === 0 && next.reportedBy !== undefined);
  const outageText = isUnmeasured ? '' : `${gapText(gap, interval, system)}.`;
  const mayHideLeader = !isComplete && !system.splitBrain && old !== undefined && isTimed && !isPlanned;
  return {
    kind: 'failover',
    nodes: old === undefined ? [next.lane.name] : [old.lane.name, next.lane.name],
    us: isTimed ? Math.max(minUs, maxLengthOf(next, interval, system)) : 0,
    minUs,
    elections,
    at: next.start,
    headline: isPlanned ? change : sentences(outageText, change),
    detail: sentences(
      isPlanned ? outageText : '',
      old === undefined ? `No line shows the previous ${leaderWord(system)}.` : '',
      isTimed ? causeText(gap, at, interval, system) : '',
      text,
      elections > 0 ? reasonText(gap!, interval) : '',
      next.reportedBy === undefined ? '' : `This is the time at which ${next.reportedBy} learned of the change.`,
      mayHideLeader ? 'Another node may have led in between.' : '',
    ),
    lesson: system.splitBrain ? 'failover' : 'election',
  };
}

/** A change is planned if a line announces it, or if the leader left cleanly before any node suspected it. */
function isHandover(next: Leadership, interval: Interval): boolean {
  const { old, signals, closing } = interval;
  const { kind, event } = old?.end ?? {};
  const term = event && termAfter(event);
  const suspects = signals.some(
    ({ at, kind }) => kind === 'suspects' && at.node === old?.lane.name && at.rank <= (event?.rank ?? 0),
  );
  const leftCleanly =
    kind === 'shut-down' || (kind === 'stepped-down' && term !== undefined && term === old!.term && !suspects);
  const announced = signals.findLast((signal) => signal.kind === 'handover')?.at;
  return [announced, leftCleanly ? event : undefined].some(
    (at) =>
      at !== undefined &&
      at.t <= next.start.t &&
      next.start.t - at.t <= HANDOVER_US &&
      (closing?.from.t ?? Infinity) >= at.t - Math.max(CLOCK_ERROR_US, closing?.from.line.resolution ?? 0),
  );
}

/** Returns the time from the old leader's last sign of work to the start of the next. */
function maxLengthOf(next: Leadership, interval: Interval, { splitBrain }: System): number {
  const { old, closing } = interval;
  const at = next.start.t;
  if (old === undefined || (old.reportedBy !== undefined && old.end === undefined)) return 0;
  if (next.reportedBy === old.lane.name || stallAt(old, at) !== undefined || hasLostMajority(interval)) return 0;
  if (hasLeft(old, at)) return (next.ready ?? next.start).t - old.end!.event.t;
  // A promotion without a suspicion is an operator's, whereas an election shows that the old leader was unreachable.
  if (splitBrain && closing === undefined && old.held.t > at) return 0;
  const unit = next.start.line.resolution >= 1e6 ? next.start.line.resolution : 0;
  return (next.ready ?? next.start).t + unit - lastLineBefore(old, closing?.from.t ?? at).t;
}

function hasLeft({ end }: Leadership, t: number): boolean {
  return (
    end !== undefined &&
    end.kind !== 'last-line' &&
    end.event.t <= t + Math.max(CLOCK_ERROR_US, end.event.line.resolution)
  );
}

function hasLostMajority({ old, signals }: Interval): boolean {
  return signals.some(
    ({ at, kind, about }) =>
      kind === 'suspects' && about === MAJORITY && at.node === old?.lane.name && at.t <= old.held.t,
  );
}

/** Says what became of the old leader by the time `t`. */
function causeText(gap: Gap | undefined, t: number, interval: Interval, system: System): string {
  const { old } = interval;
  if (old === undefined) return '';
  const { lane, end } = old;
  const { name } = lane;
  const stall = stallAt(old, t);
  if (stall !== undefined) return `${name} stalled for ${formatDuration(stall.to.t - stall.from.t)}.`;
  if (hasLostMajority(interval) && hasLeft(old, t)) return `${name} lost contact with the majority, and stepped down.`;
  const first = gap && firstSuspicion(gap, interval);
  const left = end?.kind === 'shut-down' ? 'shut down' : `stepped down${higherTermText(old, system)}`;
  if (hasLeft(old, Math.min(t, (first?.from.t ?? t) + SAME_EVENT_US))) return `${name} ${left}.`;
  const suspected = first === undefined ? '' : `${first.lane.name} lost contact with ${name}.`;
  if (hasLeft(old, t)) return sentences(suspected, `Later, ${name} ${left}.`);
  if (old.reportedBy !== undefined && end === undefined)
    return sentences(
      suspected,
      lane.hasLog ? `The log of ${name} does not show what happened.` : `The log of ${name} is missing.`,
    );
  const silence = formatDuration((first?.from.t ?? t) - lastLineBefore(old, first?.from.t ?? t).t);
  if (old.held.t > t && first === undefined && system.splitBrain)
    return `${name} was still running, and no line reports its failure.`;
  const isCovered = lane.signs[0]!.t <= (first?.from.t ?? t);
  if (old.held.t > t)
    return sentences(suspected, `${name} kept its role${isCovered ? `, and had logged nothing for ${silence}` : ''}.`);
  const hasCrashed = (crashOf(old)?.crash.t ?? Infinity) <= t;
  return sentences(
    suspected,
    hasCrashed
      ? `${name} crashed at an unknown time after its last line, which was ${silence} earlier.`
      : `The last line of ${name} was ${silence} earlier.`,
  );
}

/** Names the peer whose message made the leader step down. */
function higherTermText({ end, term }: Leadership, { termName }: System): string {
  const [from, entered] = [end?.event.cause?.detail['from'], end && termAfter(end.event)];
  return typeof from === 'string' && from !== UNKNOWN_NODE && entered! > term!
    ? `, because ${from} was in ${termName} ${entered}`
    : '';
}

/** Counts the elections in a gap that had no winner. */
function electionsOf(
  gap: Gap | undefined,
  { signals, next, closing }: Interval,
  { rules }: System,
): { elections: number; text: string } {
  const during = gap === undefined ? [] : between(signals, gap.from.t, gap.to);
  const stands = during.filter(({ kind }) => kind === 'stands');
  const won = gap === closing ? stands.findLast(({ at }) => at.node === next!.lane.name) : undefined;
  // The winner can be another process than the new leader, such as a sentinel. Then any recent election may have won.
  const undecidedFrom = gap !== undefined && gap === closing && won === undefined ? gap.to - HANDOVER_US : Infinity;
  const failed = stands.filter((each) => each !== won && each.at.t < undecidedFrom);
  if (failed.length === 0) return { elections: 0, text: '' };
  const candidates = [...new Set(failed.map(({ at }) => at.node))];
  const logsArrivals = rules.some(({ receive }) => receive?.from !== undefined);
  const isAlone = logsArrivals && gap !== closing && during.every(({ kind }) => kind !== 'receives');
  const times = failed.length === 1 ? 'once' : countText(failed.length, 'time');
  return {
    elections: failed.length,
    text: `${listText(candidates)} stood for election ${times} without success${isAlone ? ', and no line shows a response' : ''}.`,
  };
}

/** Lists the peers that a node could not reach at the start of a gap, and the notes of the rules during it. */
function reasonText(gap: Gap, { signals, old, detachments }: Interval): string {
  const middle = firstWhere(0, signals.length, (i) => signals[i]!.at.t > (gap.from.t + gap.to) / 2);
  const before = signals.slice(Math.max(0, middle - MAX_SEARCHED), middle);
  const unreachable = detachments
    .filter(({ from, to }) => from.t <= gap.to && to >= gap.from.t)
    .map(({ lane }) => ({
      lane,
      peers: [...unreachablePeers(lane, before).keys()].filter((peer) => peer !== old?.lane.name),
    }))
    .find(({ peers }) => peers.length > 0);
  const counts = new Map<string, number>();
  for (const { kind, about } of between(signals, gap.from.t, gap.to))
    if (kind === 'note') counts.set(about, (counts.get(about) ?? 0) + 1);
  const notes = [...counts]
    .slice(-MAX_NOTES)
    .map(([text, count]) => `“${text}”${count === 1 ? '' : ` (${count} times)`}`);
  return sentences(
    unreachable === undefined ? '' : `${unreachable.lane.name} could not reach ${listText(unreachable.peers)}.`,
    notes.length === 0 ? '' : `Logged meanwhile: ${notes.join(', ')}.`,
  );
}

function sentences(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}
