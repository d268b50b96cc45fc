/**
 * Finds two nodes that have the leader's role at one time, or in one term.
 * 1. An old leader overlaps with a new one only until its last line that only a running leader writes.
 * 2. Nodes that all start as leaders may be unrelated. They replicate the same data only if one has been a follower.
 */
import { formatDuration } from '../../../base/wording/duration';
import type { Facts, Finding } from './finding';
import { endOf, stallAt } from '../leaders/leadership-end';
import { isLaterTerm, lastAt, lastLineOf } from '../run';
import type { Leadership, LogEvent } from '../run';
import { CLOCK_ERROR_US, SAME_STEP_US } from '../tolerances';
import { leaderWord, lengthText, sentences, termText } from './wording';

/** Number of earlier leaderships that are compared with a new one. */
const MAX_COMPARED = 50;
const BOTH_WRITE = 'could accept writes, and only the writes of one can be kept.';
const CLOCKS_ASSUMED = 'This assumes that their clocks agree.';

interface Overlap {
  readonly old: Leadership;
  readonly next: Leadership;
  /** The one that takes the role later. The overlap begins at its start. */
  readonly second: Leadership;
  /** The one that leaves the role first, as far as the lines show, and the line at which the overlap ends. */
  readonly leaving: Leadership;
  readonly until: LogEvent;
  readonly us: number;
}

export function overlapFindings(era: readonly Leadership[], facts: Facts): Finding[] {
  const findings: Finding[] = [];
  const stale = new Set<Leadership>();
  era.forEach((next, n) => {
    const earlier = era.slice(Math.max(0, n - MAX_COMPARED), n);
    const successor = successorOf(next, earlier);
    for (const old of earlier) {
      const finding =
        overlapFinding(old, next, facts) ?? (old === successor ? returnFinding(old, next, facts) : undefined);
      // A leader is stale from its first successor on, however many follow.
      if (finding === undefined || (finding.kind === 'stale-leader' && stale.has(old))) continue;
      if (finding.kind === 'stale-leader') stale.add(old);
      findings.push(finding);
    }
  });
  return findings;
}

function wasFollower({ origin, hasFollowed }: Leadership): boolean {
  return origin === 'promoted' || hasFollowed === true;
}

/** For a former leader that starts in that role again, returns the leadership that has replaced it. */
function successorOf({ lane, origin }: Leadership, earlier: readonly Leadership[]): Leadership | undefined {
  const index = earlier.findLastIndex(wasFollower);
  if (origin !== 'started' || index < 0 || earlier[index]!.lane === lane) return undefined;
  // A new server also starts as a leader. If the logs begin too late to show the former leader, it can be any node.
  const mayHaveLed = index === 0 || earlier.slice(0, index).some((each) => each.lane === lane);
  return mayHaveLed ? earlier[index] : undefined;
}

function overlapFinding(old: Leadership, next: Leadership, facts: Facts): Finding | undefined {
  const { splitBrain } = facts.system;
  const isOneTerm = !splitBrain && old.term !== undefined && old.term === next.term;
  const areRelated = [old, next].some(wasFollower) || isOneTerm || (!splitBrain && isLaterTerm(next.term, old.term));
  if (old.lane === next.lane || !areRelated) return undefined;
  // A report about a former leader does not show when it led.
  if (next.reportedBy !== undefined && next.origin === 'before') return undefined;
  const second = facts.isTimed && old.start.t > next.start.t ? old : next;
  // A stale leader stays stale after its successor has left.
  const nextEnd = splitBrain || isOneTerm ? next.end?.event : undefined;
  const [leaving, until] = nextEnd !== undefined && nextEnd.t < old.held.t ? [next, nextEnd] : [old, old.held];
  const us = facts.isTimed ? Math.max(0, until.t - second.start.t) : 0;
  const overlap = { old, next, second, leaving, until, us };
  if (isOneTerm) return oneTermFinding(overlap, facts);
  // The clocks cannot order two lines that are this close.
  if (us <= Math.max(CLOCK_ERROR_US, old.held.line.resolution, second.start.line.resolution)) return undefined;
  return splitBrain ? splitBrainFinding(overlap, facts) : staleFinding(overlap, facts);
}

/** Returns the fields that all findings of two leaders share. */
function twoLeaders(
  old: Leadership,
  next: Leadership,
  verb: string,
  { system }: Facts,
): Pick<Finding, 'kind' | 'nodes' | 'violation'> {
  const nodes = [old.lane.name, next.lane.name];
  const text = `${nodes.join(' and ')} ${verb} ${leaderWord(system)}`;
  return { kind: 'two-leaders', nodes, violation: { text, events: [old.start, next.start] } };
}

function oneTermFinding({ old, next, second, us }: Overlap, facts: Facts): Finding {
  const { system } = facts;
  const first = second === next ? old : next;
  const [from, to] = [first.shownAt ?? first.start, second.shownAt ?? second.start];
  // A restore from a snapshot and a node that forgets its term can give the same lines.
  const hasRestarted = (lastAt(second.lane.restarts, to.t)?.t ?? -Infinity) > from.t;
  const rule = `Each ${system.termName} must have at most one ${leaderWord(system)}`;
  return {
    ...twoLeaders(old, next, 'are both', facts),
    us,
    at: second.start,
    lines: [from, to],
    headline: `${bothText(old, next, facts)}${termText(old, system)}.`,
    detail: sentences(
      to.t > from.t && `The line of ${to.node} follows that of ${from.node} by ${lengthText(from, to)}.`,
      hasRestarted
        ? `${second.lane.name} restarted in between. ${rule}, unless the cluster was restored or created again.`
        : `${rule}, so the election is not safe.`,
    ),
    lesson: 'election-safety',
  };
}

function splitBrainFinding(overlap: Overlap, facts: Facts): Finding {
  const { old, next, second, leaving, until, us } = overlap;
  const leader = leaderWord(facts.system);
  const [from, to] = [startText(second, leader), endText(leaving, until, leader)];
  // If the log of `next` ends earlier, no line shows how long that node kept the role.
  const isOpen = next.end === undefined && next.reportedBy === undefined && lastLineOf(next.lane) < until.t;
  const length = formatDuration(us);
  const extent = isOpen ? `: ${to} came ${length} after ${from}` : ` for ${length}, from ${from} to ${to}`;
  return {
    ...twoLeaders(old, next, 'are both', facts),
    us,
    at: second.start,
    period: [second.start, until],
    headline: `${bothText(old, next, facts)}${extent}.`,
    detail: sentences(
      next.origin === 'started' && `${next.lane.name} started as ${leader} while ${old.lane.name} had that role.`,
      `Both ${BOTH_WRITE}`,
      stallText(overlap),
      isOpen && `The log of ${next.lane.name} ends earlier, without a shutdown.`,
      !facts.areClocksLinked && CLOCKS_ASSUMED,
    ),
    lesson: 'split-brain',
  };
}

/** A working leader can be silent for minutes, so the return of its predecessor needs no later line to be a finding. */
function returnFinding(successor: Leadership, returned: Leadership, facts: Facts): Finding | undefined {
  const at = returned.start;
  // Where a commit needs a majority, a node that starts in its old role can do no harm.
  if (!facts.system.splitBrain || !facts.isTimed || endOf(successor) <= at.t) return undefined;
  const [leader, { name }, promotion] = [
    leaderWord(facts.system),
    successor.lane,
    successor.shownAt ?? successor.start,
  ];
  const untilThen = endOf(successor) === Infinity ? '' : ' before that';
  return {
    ...twoLeaders(successor, returned, 'may both be', facts),
    us: 0,
    at,
    lines: [promotion],
    headline: `${at.node} started as ${leader}, and no matched line shows that ${name} stopped${untilThen}.`,
    detail: sentences(
      at.t > promotion.t && `That was ${lengthText(promotion, at)} after ${startText(successor, leader)}.`,
      `If ${name} was still running, both ${BOTH_WRITE}`,
      !facts.areClocksLinked && CLOCKS_ASSUMED,
    ),
    lesson: 'split-brain',
  };
}

function staleFinding(overlap: Overlap, { system }: Facts): Finding | undefined {
  const { old, next, second, us } = overlap;
  const leader = leaderWord(system);
  // A shutdown is no evidence of the role if the node had found the new leader, because its step-down may be missing.
  const contact = lastAt(old.lane.contacts, old.held.t)?.t ?? -Infinity;
  if (old.end?.kind === 'shut-down' && contact > second.start.t - SAME_STEP_US) return undefined;
  return {
    kind: 'stale-leader',
    nodes: [old.lane.name, next.lane.name],
    us,
    at: old.held,
    period: [second.start, old.held],
    headline: `${old.lane.name} was a stale ${leader} for ${formatDuration(us)}.`,
    detail: sentences(
      `Until this time, it had not noticed that ${next.lane.name} was ${leader}${termText(next, system)}.`,
      stallText(overlap),
      system.staleLeader ??
        `A stale ${leader} cannot commit, because a majority has moved to a newer ${system.termName}.`,
    ),
    lesson: 'stale-leader',
  };
}

function bothText(old: Leadership, next: Leadership, { system }: Facts): string {
  return `${old.lane.name} and ${next.lane.name} were both ${leaderWord(system)}`;
}

function startText({ lane: { name }, origin, reportedBy }: Leadership, leader: string): string {
  if (reportedBy !== undefined) return `${reportedBy}’s report of ${name} as ${leader}`;
  return `${name}’s ${{ promoted: 'promotion', started: 'start', before: 'first line' }[origin]}`;
}

function endText({ lane: { name }, end }: Leadership, line: LogEvent, leader: string): string {
  const texts = { 'stepped-down': 'step-down', 'shut-down': 'shutdown', 'last-line': `last line as ${leader}` };
  return `${name}’s ${texts[end?.event === line ? end.kind : 'last-line']}`;
}

function stallText({ old, second: { start } }: Overlap): string | undefined {
  const stall = stallAt(old, start.t);
  return stall && `${old.lane.name} was stalled for ${formatDuration(stall.to.t - start.t)} of that time.`;
}
