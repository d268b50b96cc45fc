/**
 * Derives the findings from the leaderships of one cluster. They claim only what the logs prove:
 * 1. Each time without a leader is a finding (outages.ts). It is a failover if another node leads next.
 * 2. An old leader overlaps with a new one only until its last line that only a running leader writes.
 * 3. Nodes that all start as leaders may be unrelated. They replicate the same data only if one has been a follower.
 */
import { formatDuration } from '../../base/duration';
import type { Facts, Finding } from './finding';
import { endOf } from './leaderships';
import type { Cluster } from './leaderships';
import { gapFindings, leaderWord, termText } from './outage-findings';
import { intervalOf, stallAt } from './outages';
import type { Interval } from './outages';
import { lastLineOf } from './run';
import type { Divergence, Leadership, Run } from './run';
import type { System } from './select';

/** A shorter overlap is within the error of the clocks. */
const MIN_OVERLAP_US = 20_000;
/** The lines about one divergence lie within this time. */
const EPISODE_US = 60_000_000;
/** Number of earlier leaderships that are compared with a new one. */
const MAX_COMPARED = 50;

/** Returns the intervals between the leaders that the cluster followed. */
export function intervalsOf(cluster: Cluster, system: System): Interval[] {
  return cluster.eras.flatMap((era, n) => {
    const chain: Leadership[] = [];
    era.forEach((next, index) => {
      if (takesOver(next, chain.at(-1), era[index + 1], system)) chain.push(next);
    });
    // The time between two eras belongs to neither.
    const ends = [...(n === 0 ? [undefined] : []), ...chain, ...(n === cluster.eras.length - 1 ? [undefined] : [])];
    return ends.slice(1).map((next, index) => intervalOf(ends[index], next, cluster, system));
  });
}

/** A node that restarts with its old role does not replace the leader that the cluster follows. */
function takesOver(
  next: Leadership,
  current: Leadership | undefined,
  after: Leadership | undefined,
  system: System,
): boolean {
  if (current === undefined) return true;
  // Delayed votes can elect a node after a majority has elected another in a higher term. No majority follows it.
  const isElected = !system.splitBrain && next.origin === 'promoted' && next.reportedBy === undefined;
  if (isElected && after !== undefined && after.term! > next.term! && after.start.t < next.start.t) return false;
  if (!system.splitBrain && next.term !== undefined && current.term !== undefined)
    return next.term > current.term || (next.lane === current.lane && next.start.t <= (after?.start.t ?? Infinity));
  if (!system.splitBrain && current.reportedBy !== undefined && next.term !== undefined) return true;
  if (next.origin === 'promoted' || (current.end?.event.t ?? endOf(current)) <= next.start.t) return true;
  // Servers often all start as leaders, and all but one are then made followers.
  const lastOf = ({ end, lane }: Leadership): number => end?.event.t ?? lastLineOf(lane);
  return current.origin !== 'promoted' && current.end?.kind === 'stepped-down' && lastOf(current) < lastOf(next);
}

export function leaderFindings({ eras }: Cluster, intervals: readonly Interval[], facts: Facts): Finding[] {
  const findings = intervals.flatMap((interval) => gapFindings(interval, facts));
  const stale = new Set<Leadership>();
  for (const era of eras) {
    era.forEach((next, n) => {
      for (const old of era.slice(Math.max(0, n - MAX_COMPARED), n)) {
        const finding = overlap(old, next, facts);
        // A leader is stale from its first successor on, however many follow.
        if (finding === undefined || (finding.kind === 'stale-leader' && stale.has(old))) continue;
        if (finding.kind === 'stale-leader') stale.add(old);
        findings.push(finding);
      }
    });
  }
  return findings;
}

function overlap(old: Leadership, next: Leadership, { system, isTimed, areClocksLinked }: Facts): Finding | undefined {
  const { termName, splitBrain } = system;
  const leader = leaderWord(system);
  const isOneTerm = !splitBrain && old.term !== undefined && old.term === next.term;
  const areRelated = [old, next].some(({ origin, hasFollowed }) => origin === 'promoted' || hasFollowed);
  if (old.lane === next.lane || !(areRelated || isOneTerm || (!splitBrain && old.term! < next.term!))) return undefined;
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
  if (us <= Math.max(MIN_OVERLAP_US, old.held.line.resolution, at.line.resolution)) return undefined;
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
    return { kind: 'two-leaders', nodes, us, at, headline, detail, lesson: 'split-brain', violation };
  }
  const consequence =
    system.staleLeader ?? `A stale ${leader} cannot commit, because a majority has moved to a newer ${termName}.`;
  return {
    kind: 'stale-leader',
    nodes,
    us,
    at: old.held,
    headline: `${nodes[0]} was a stale ${leader} for ${formatDuration(us)}.`,
    detail: `It had not noticed that ${nodes[1]} was ${leader}${termText(next, system)}.${stalled} ${consequence}`,
    lesson: 'stale-leader',
  };
}

/** Returns one finding for each node and episode. A node repeats its error, or logs one rollback in several lines. */
export function divergenceFindings({ divergences, lanes }: Run, { leaderRole }: System): Finding[] {
  const previous = new Map<string, Divergence>();
  return divergences
    .sort((a, b) => a.at.t - b.at.t)
    .flatMap((divergence) => {
      const { at, node, text, isSafe } = divergence;
      const last = previous.get(node);
      previous.set(node, divergence);
      const hasLedSince = lanes
        .get(node)
        ?.changes.some(({ t, detail }) => detail['role'] === leaderRole && t > (last?.at.t ?? 0) && t < at.t);
      if (last !== undefined && hasLedSince !== true && (last.text === text || at.t - last.at.t < EPISODE_US))
        return [];
      const [, headline = text, detail = ''] = /^(.*?\.) (.*)$/.exec(text) ?? [];
      const violation = isSafe ? {} : { violation: { text: `the data of ${node} has diverged`, events: [at] } };
      return [
        {
          kind: 'diverged',
          nodes: [node],
          us: 0,
          at,
          headline: `${node} ${headline}`,
          detail,
          lesson: 'divergence',
          ...violation,
        } as const,
      ];
    });
}
