/**
 * Derives the findings of one cluster:
 * 1. Each change of leader and each episode of complaints is a finding. evidence.ts chooses its lines.
 * 2. An old leader overlaps with a new one only until its last line that only a running leader writes.
 * 3. Nodes that all start as leaders may be unrelated. They replicate the same data only if one has been a follower.
 */
import { formatDuration } from '../../base/duration';
import { UNKNOWN_NODE } from '../events/raw-event';
import type { Interval } from './episodes';
import { evidenceOf, termChangesOf } from './evidence';
import type { Change, Loss, Mark, TermChange } from './evidence';
import type { Facts, Finding } from './finding';
import { stallAt } from './leaderships';
import type { Cluster } from './leaderships';
import { indexAfter, isLaterTerm, lastAt, lastLineOf } from './run';
import type { Divergence, Leadership, Run } from './run';
import type { System } from './select';
import { CATCH_UP_US, CLOCK_ERROR_US, SAME_STEP_US } from './tolerances';
import { changeText, leaderWord, lossText, termChangeText, termText } from './wording';

/** Number of earlier leaderships that are compared with a new one. */
const MAX_COMPARED = 50;

export function clusterFindings(cluster: Cluster, intervals: readonly Interval[], facts: Facts): Finding[] {
  const { system, isTimed } = facts;
  return [
    ...intervals.flatMap((interval) => {
      const { change, losses } = evidenceOf(interval, system, isTimed);
      return [...losses.map((loss) => lossFinding(loss, system)), ...(change ? [changeFinding(change, system)] : [])];
    }),
    ...termChangesOf(cluster).map((change) => termChangeFinding(change, system)),
    ...cluster.eras.flatMap((era) => overlapFindings(era, facts)),
  ];
}

function changeFinding(change: Change, system: System): Finding {
  const { old, next, isFailover, to, marks, since, silence, candidacies } = change;
  const usSince = (mark: Mark | undefined): number => (mark === undefined ? 0 : Math.max(0, to.t - mark.at.t));
  const minUs = usSince(since);
  const lines = [next.start, ...marks.map(({ at }) => at)];
  const period = marks.length > 0 ? ([marks.at(-1)!.at, to] as const) : undefined;
  const common = {
    ...changeText(change, system),
    lines,
    period,
    elections: Math.max(0, candidacies.length - 1),
    lesson: lessonOf(system),
  };
  if (!isFailover)
    return { ...common, kind: 'no-leader', nodes: [next.lane.name], us: minUs, at: since?.at ?? next.start };
  const nodes = old === undefined ? [next.lane.name] : [old.lane.name, next.lane.name];
  return { ...common, kind: 'failover', nodes, us: Math.max(minUs, usSince(silence)), minUs, at: next.start };
}

function lossFinding(loss: Loss, system: System): Finding {
  const { exit, complaint, writers, otherWriters, to, candidacies } = loss;
  const { at } = exit !== undefined && exit.at.t <= to.t ? exit : complaint!;
  const nodes = complaint === undefined ? [at.node] : [...writers, ...otherWriters];
  const elections = candidacies.length;
  const period = complaint && complaint.at !== to ? ([complaint.at, to] as const) : undefined;
  return {
    ...lossText(loss, system),
    lines: [exit?.at, complaint?.at],
    period,
    kind: 'no-leader',
    nodes,
    us: to.t - at.t,
    elections,
    at,
    lesson: lessonOf(system),
  };
}

/** The last node of a failover is its new leader, so the followers that report the change cannot be its nodes. */
function termChangeFinding(change: TermChange, system: System): Finding {
  const unknown = { nodes: [UNKNOWN_NODE], us: 0, minUs: 0, elections: 0 };
  return { ...termChangeText(change, system), ...unknown, kind: 'failover', at: change.at, lesson: lessonOf(system) };
}

function lessonOf({ splitBrain }: System): Finding['lesson'] {
  return splitBrain ? 'failover' : 'election';
}

function overlapFindings(era: readonly Leadership[], facts: Facts): Finding[] {
  const findings: Finding[] = [];
  const stale = new Set<Leadership>();
  era.forEach((next, n) => {
    for (const old of era.slice(Math.max(0, n - MAX_COMPARED), n)) {
      const finding = overlap(old, next, facts);
      // A leader is stale from its first successor on, however many follow.
      if (finding === undefined || (finding.kind === 'stale-leader' && stale.has(old))) continue;
      if (finding.kind === 'stale-leader') stale.add(old);
      findings.push(finding);
    }
  });
  return findings;
}

function overlap(old: Leadership, next: Leadership, { system, isTimed, areClocksLinked }: Facts): Finding | undefined {
  const { termName, splitBrain } = system;
  const leader = leaderWord(system);
  const isOneTerm = !splitBrain && old.term !== undefined && old.term === next.term;
  const areRelated = [old, next].some(({ origin, hasFollowed }) => origin === 'promoted' || hasFollowed);
  if (old.lane === next.lane || !(areRelated || isOneTerm || (!splitBrain && isLaterTerm(next.term, old.term))))
    return undefined;
  // A report about a former leader does not show when it led.
  if (next.reportedBy !== undefined && next.origin === 'before') return undefined;
  const nodes = [old.lane.name, next.lane.name] as const;
  const at = isTimed && old.start.t > next.start.t ? old.start : next.start;
  const until = Math.min(old.held.t, splitBrain || isOneTerm ? (next.end?.event.t ?? Infinity) : Infinity);
  const us = isTimed ? Math.max(0, until - at.t) : 0;
  const both = `${nodes[0]} and ${nodes[1]} were both ${leader}`;
  const violation = { text: `${nodes[0]} and ${nodes[1]} are both ${leader}`, events: [old.start, next.start] };
  if (isOneTerm) {
    const headline = `${both}${termText(old, system)}.`;
    const detail = `Each ${termName} must have at most one ${leader}, so the election is not safe.`;
    return { kind: 'two-leaders', nodes, us, at, headline, detail, lesson: 'election-safety', violation };
  }
  if (us <= Math.max(CLOCK_ERROR_US, old.held.line.resolution, at.line.resolution)) return undefined;
  // A shutdown is no evidence of the role if the node had found the new leader, because its step-down may be missing.
  const contact = lastAt(old.lane.contacts, old.held.t)?.t ?? -Infinity;
  if (!splitBrain && old.end?.kind === 'shut-down' && contact > at.t - SAME_STEP_US) return undefined;
  const stall = stallAt(old, at.t);
  const stalled =
    stall === undefined ? '' : ` ${nodes[0]} was stalled for ${formatDuration(stall.to.t - at.t)} of that time.`;
  if (splitBrain) {
    const isOpen = next.end === undefined && next.reportedBy === undefined && lastLineOf(next.lane) < until;
    const detail =
      (next.origin === 'started' ? `${nodes[1]} started as ${leader} while ${nodes[0]} had that role. ` : '') +
      `Both could accept writes, and only the writes of one can be kept.${stalled}` +
      (isOpen ? ` The log of ${nodes[1]} ends earlier, without a shutdown.` : '') +
      (areClocksLinked ? '' : ' This assumes that their clocks agree.');
    const headline = `${both} for ${formatDuration(us)}.`;
    const period = [at, until === old.held.t ? old.held : next.end!.event] as const;
    return { kind: 'two-leaders', nodes, us, at, period, headline, detail, lesson: 'split-brain', violation };
  }
  const consequence =
    system.staleLeader ?? `A stale ${leader} cannot commit, because a majority has moved to a newer ${termName}.`;
  return {
    kind: 'stale-leader',
    nodes,
    us,
    at: old.held,
    period: [at, old.held],
    headline: `${nodes[0]} was a stale ${leader} for ${formatDuration(us)}.`,
    detail: `It had not noticed that ${nodes[1]} was ${leader}${termText(next, system)}.${stalled} ${consequence}`,
    lesson: 'stale-leader',
  };
}

/** Returns one finding for each node and incident. A node repeats its error, or logs one rollback in several lines. */
export function divergenceFindings({ divergences, lanes }: Run, { leaderRole }: System): Finding[] {
  const previous = new Map<string, Divergence>();
  const isRepeat = ({ at, node, result }: Divergence, last: Divergence): boolean => {
    const changes = lanes.get(node)?.changes ?? [];
    const [from, to] = [last.at, at].map(({ t }) => indexAfter(changes, t, (change) => change.t));
    const hasLedSince = changes.slice(from, to).some(({ detail }) => detail['role'] === leaderRole);
    return !hasLedSince && (last.result === result || at.t - last.at.t < CATCH_UP_US);
  };
  return divergences
    .sort((a, b) => a.at.t - b.at.t)
    .flatMap((divergence): Finding[] => {
      const { at, node, result, consequence: detail, isSafe } = divergence;
      const last = previous.get(node);
      previous.set(node, divergence);
      if (last !== undefined && isRepeat(divergence, last)) return [];
      const violation = isSafe ? {} : { violation: { text: `the data of ${node} has diverged`, events: [at] } };
      const headline = `${node} ${result}`;
      return [
        { kind: 'diverged', nodes: [node], us: 0, at, headline, detail, isSafe, lesson: 'divergence', ...violation },
      ];
    });
}
