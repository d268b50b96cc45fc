/**
 * Derives the findings from the leaderships of one cluster. They claim only what the logs prove:
 * 1. A node is known to run only until its last line. So an old leader overlaps with a new one only if it logs a line
 *    after the new one took over, and before it steps down or restarts.
 * 2. A failure lies between the old leader's last line and the first suspicion of another node. So the time without a
 *    leader is a range, unless the old leader logs its end or its stall. A leader in a network partition keeps
 *    logging, so its lines give no upper bound.
 * 3. Nodes that all start as leaders may be unrelated. They replicate the same data only if one has been a follower.
 */
import { firstWhere } from '../../base/binary-search';
import { formatDuration } from '../../trace/explanation/duration';
import type { ClusterFinding } from '../../trace/cluster/report';
import { MAJORITY } from './patterns';
import type { Divergence, Lane, Leadership, LogEvent, Run } from './run';
import type { System } from './select';

export interface Finding extends Pick<
  ClusterFinding,
  'kind' | 'nodes' | 'us' | 'minUs' | 'headline' | 'detail' | 'lesson'
> {
  readonly at: LogEvent;
  /** For a finding that is drawn as a violation: its label and the events that prove it. */
  readonly violation?: { readonly text: string; readonly events: readonly LogEvent[] };
}

export interface Facts {
  readonly run: Run;
  readonly system: System;
  readonly isTimed: boolean;
  /** False if no message connects the logs, so that their clocks cannot be compared. */
  readonly areClocksLinked: boolean;
}

/** A shorter overlap is within the error of the clocks. */
const MIN_OVERLAP_US = 20_000;
/** If the old leader keeps logging, only a suspicion within this time before the failover is related to it. */
const RECENT_US = 60_000_000;
/** A leader that logs a line this shortly before the failover has not failed. It may be partitioned. */
const MIN_SILENCE_US = 500_000;
/** Number of earlier leaderships that are compared with a new one. */
const MAX_COMPARED = 50;

export function leaderFindings(list: readonly Leadership[], facts: Facts): Finding[] {
  const findings: Finding[] = [];
  /** The leader that the cluster follows. A node that restarts with its old role does not replace it. */
  let current: Leadership | undefined;
  const stale = new Set<Leadership>();
  list.forEach((next, n) => {
    const isSameTerm = next.term !== undefined && next.term === current?.term;
    const isVacant = current === undefined || (current.end?.event.t ?? Infinity) < next.start.t;
    // An operator can also promote a follower by restarting it with another configuration.
    const takesOver = next.origin === 'promoted' || (next.hasFollowed === true && isVacant && current !== undefined);
    if (takesOver && current?.lane !== next.lane && !isSameTerm) findings.push(...failover(current, next, facts));
    for (const old of list.slice(Math.max(0, n - MAX_COMPARED), n)) {
      const [finding] = overlap(old, next, facts);
      // A leader is stale from its first successor on, however many follow.
      if (finding === undefined || (finding.kind === 'stale-leader' && stale.has(old))) continue;
      if (finding.kind === 'stale-leader') stale.add(old);
      findings.push(finding);
    }
    if (next.origin === 'promoted' || isVacant || outlasts(next, current!)) current = next;
  });
  return findings;
}

/** Servers often all start as leaders, and all but one are then made followers. */
function outlasts(next: Leadership, current: Leadership): boolean {
  return current.origin !== 'promoted' && current.end?.kind === 'stepped-down' && provenEnd(current) < provenEnd(next);
}

/** Returns the time until which the node is known to have had the role. */
export function provenEnd({ end, lane, start }: Leadership): number {
  return end?.event.t ?? lane.signs.at(-1)?.t ?? start.t;
}

function lastSignBefore({ signs }: Lane, t: number): number {
  return firstWhere(0, signs.length, (i) => signs[i]!.t > t) - 1;
}

function termText({ term }: Leadership, { termName }: System): string {
  return term === undefined ? '' : ` in ${termName} ${term}`;
}

function failover(old: Leadership | undefined, next: Leadership, facts: Facts): Finding[] {
  const { system, isTimed } = facts;
  // The first election of a cluster replaces no leader. A promotion always does.
  if (old === undefined && (!system.splitBrain || !next.lane.hasLog)) return [];
  const [from, to] = [old?.lane.name, next.lane.name];
  const gap = isTimed ? gapBefore(old, next, facts) : { us: 0, minUs: 0, text: '' };
  return [
    {
      kind: 'failover',
      nodes: from === undefined ? [to] : [from, to],
      us: gap.us,
      minUs: gap.minUs,
      at: next.start,
      headline: `Failover ${from === undefined ? '' : `from ${from} `}to ${to}${termText(next, system)}.`,
      detail: gap.text,
      lesson: system.splitBrain ? 'failover' : 'election',
    },
  ];
}

interface Gap {
  readonly us: number;
  readonly minUs: number;
  readonly text: string;
}

/** Returns the time without a working leader before `next`. */
function gapBefore(old: Leadership | undefined, next: Leadership, { run, system }: Facts): Gap {
  const { leaderRole } = system;
  const at = next.start.t;
  const about = next.start.line.resolution >= 1e6 || !next.lane.hasLog ? 'about ' : '';
  const exactly = (us: number, text: string): Gap => ({ us, minUs: us, text });
  const suspicionAfter = (t: number): LogEvent | undefined => {
    const { suspicions } = run;
    for (let n = firstWhere(0, suspicions.length, (i) => suspicions[i]!.at.t >= t); n < suspicions.length; n++) {
      const { at: event, node = old?.lane.name } = suspicions[n]!;
      if (event.t > at) break;
      const cluster = run.clusters.get(event.node);
      const isRelated = cluster === undefined || cluster === (run.clusters.get(next.lane.name) ?? cluster);
      if (isRelated && (old === undefined || (node === old.lane.name && event.node !== node))) return event;
    }
    return undefined;
  };
  const recent = suspicionAfter(Math.max(at - RECENT_US, old?.start.t ?? -Infinity));
  if (old === undefined || old.lane.signs.length === 0) {
    const missing = `The log of ${old?.lane.name ?? `the previous ${leaderRole}`} is missing, so the time of its failure is unknown.`;
    const text = recent && ` ${recent.node} suspected it ${formatDuration(at - recent.t)} before the failover.`;
    return exactly(recent === undefined ? 0 : at - recent.t, missing + (text ?? ''));
  }
  const { lane, end } = old;
  // The old leader can learn of its successor long after the election.
  if (next.reportedBy === lane.name)
    return exactly(
      0,
      `The log of ${next.lane.name} is missing, so the time of the failover is unknown. ${lane.name} learned of it at this time.`,
    );
  const stall = lane.stalls.find(({ from, to }) => from.t <= at && at <= to.t && from.t >= old.start.t);
  if (stall !== undefined) {
    const [us, length] = [at - stall.from.t, formatDuration(stall.to.t - stall.from.t)];
    return exactly(
      us,
      `${lane.name} stalled for ${length}. The cluster had no working ${leaderRole} for about ${formatDuration(us)}.`,
    );
  }
  if (hasLostMajority(old, run)) {
    const us = Math.max(0, at - Math.min(provenEnd(old), recent?.t ?? at));
    return exactly(
      us,
      `${lane.name} lost contact with the majority. The cluster had no working ${leaderRole} for at least ${formatDuration(us)}, plus the timeout that detected it.`,
    );
  }
  if (end !== undefined && end.kind !== 'crashed' && end.event.t <= at + uncertainty(end.event, next.start)) {
    const us = Math.max(0, at - end.event.t);
    const duration = about !== '' && us < 1e6 ? 'about 1 s or less' : about + formatDuration(us);
    const verb = end.kind === 'shut-down' ? 'shut down' : 'stepped down';
    return exactly(us, `${lane.name} ${verb}. The cluster had no ${leaderRole} for ${duration}.`);
  }
  const index = lastSignBefore(lane, at);
  const last = Math.max(old.start.t, Math.min(provenEnd(old), lane.signs[index]?.t ?? -Infinity));
  const suspicion = suspicionAfter(last);
  const isAlive = provenEnd(old) > at;
  // A promotion without a suspicion is planned, whereas an election shows that the old leader was unreachable.
  if (isAlive && (at - last < MIN_SILENCE_US || (suspicion === undefined && system.splitBrain))) {
    if (recent === undefined) return exactly(0, `${lane.name} was still running, and no line reports its failure.`);
    const text = `${lane.name} kept running, but ${recent.node} suspected it ${formatDuration(at - recent.t)} before the failover.`;
    return { us: at - recent.t, minUs: 0, text };
  }
  const [us, minUs] = [at - last + (about === '' ? 0 : next.start.line.resolution), at - (suspicion?.t ?? at)];
  const cause = isAlive
    ? `${lane.name} logged nothing for ${formatDuration((lane.signs[index + 1]?.t ?? at) - last)}.`
    : end === undefined
      ? `The log of ${lane.name} ends ${formatDuration(at - last)} before the failover.`
      : `${lane.name} crashed at an unknown time after its last line.`;
  const max = `at most ${formatDuration(us)} (since its last line)`;
  const min = minUs > 0 ? `at least ${formatDuration(minUs)} (since ${suspicion!.node} suspected it) and ` : '';
  return { us, minUs, text: `${cause} The cluster had no working ${leaderRole} for ${min}${max}.` };
}

function hasLostMajority(leadership: Leadership, { suspicions }: Run): boolean {
  const first = firstWhere(0, suspicions.length, (i) => suspicions[i]!.at.t >= leadership.start.t);
  const until = provenEnd(leadership) + MIN_OVERLAP_US;
  for (let n = first; n < suspicions.length && suspicions[n]!.at.t <= until; n++)
    if (suspicions[n]!.node === MAJORITY && suspicions[n]!.at.node === leadership.lane.name) return true;
  return false;
}

function uncertainty(a: LogEvent, b: LogEvent): number {
  return Math.max(MIN_OVERLAP_US, a.line.resolution, b.line.resolution);
}

function overlap(old: Leadership, next: Leadership, { system, isTimed, areClocksLinked }: Facts): Finding[] {
  const { leaderRole, termName } = system;
  if (old.lane === next.lane || ![old, next].some(({ origin, hasFollowed }) => origin === 'promoted' || hasFollowed))
    return [];
  const nodes = [old.lane.name, next.lane.name] as const;
  const isOneTerm = !system.splitBrain && old.term !== undefined && old.term === next.term;
  const staysStale = !system.splitBrain && !isOneTerm && !(old.term! > next.term!);
  const until = Math.min(provenEnd(old), staysStale ? Infinity : (next.end?.event.t ?? Infinity));
  const us = isTimed ? Math.max(0, until - next.start.t) : 0;
  const both = `${nodes[0]} and ${nodes[1]} were both ${leaderRole}`;
  const violation = { text: `${nodes[0]} and ${nodes[1]} are both ${leaderRole}`, events: [old.start, next.start] };
  const common = { nodes, us, at: next.start };
  if (isOneTerm && (us > 0 || old.end === undefined)) {
    const detail = `A ${termName} must have at most one ${leaderRole}, so the election is not safe.`;
    return [
      {
        ...common,
        kind: 'two-leaders',
        headline: `${both}${termText(old, system)}.`,
        detail,
        lesson: 'election-safety',
        violation,
      },
    ];
  }
  if (us <= uncertainty(old.end?.event ?? next.start, next.start) || !logsStepDown(system)) return [];
  if (system.splitBrain) {
    const isOpen = next.end === undefined && provenEnd(next) < until && next.lane.hasLog;
    const detail =
      (next.origin === 'promoted' ? '' : `${nodes[1]} started as ${leaderRole} while ${nodes[0]} had that role. `) +
      'Both could accept writes, and only the writes of one can be kept.' +
      silenceText(old, next) +
      (isOpen ? ` The log of ${nodes[1]} ends earlier, without a shutdown.` : '') +
      (areClocksLinked ? '' : ' This assumes that their clocks agree.');
    return [
      {
        ...common,
        kind: 'two-leaders',
        headline: `${both} for ${formatDuration(us)}.`,
        detail,
        lesson: 'split-brain',
        violation,
      },
    ];
  }
  const [stale, newer] = old.term! > next.term! ? [next, old] : [old, next];
  const consequence =
    system.staleLeader ?? `In Raft, a stale leader cannot commit, because a majority has moved to a newer ${termName}.`;
  return [
    {
      ...common,
      kind: 'stale-leader',
      nodes: [stale.lane.name, newer.lane.name],
      at: stale.end?.kind === 'stepped-down' ? stale.end.event : next.start,
      headline: `${stale.lane.name} was a stale ${leaderRole} for ${formatDuration(us)}.`,
      detail: `It had not noticed that ${newer.lane.name} was ${leaderRole}${termText(newer, system)}.${silenceText(stale, newer)} ${consequence}`,
      lesson: 'stale-leader',
    },
  ];
}

/** Without a rule for another role, every former leader would seem to keep its role. */
function logsStepDown({ rules, leaderRole }: System): boolean {
  return rules.some(({ role }) => role !== undefined && role.toLowerCase() !== leaderRole);
}

/** Says how much of an overlap the old leader was stalled. */
function silenceText({ lane }: Leadership, next: Leadership): string {
  const at = next.start.t;
  const stall = lane.stalls.find(({ from, to }) => from.t <= at && at < to.t);
  return stall === undefined ? '' : ` ${lane.name} was stalled for ${formatDuration(stall.to.t - at)} of that time.`;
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
      if (last !== undefined && hasLedSince !== true && (last.text === text || at.t - last.at.t < RECENT_US)) return [];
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
