/** Finds the times for which each node had no leader: from its first suspicion until it reaches a leader again. */
import { firstWhere } from '../../base/binary-search';
import { logsContact } from './interpret';
import { endOf, isLogged } from './leaderships';
import type { Cluster } from './leaderships';
import { ANY_LEADER, MAJORITY } from './patterns';
import { lastLineOf } from './run';
import type { Lane, Leadership, LogEvent, Signal } from './run';
import type { System } from './select';

export interface Detachment {
  readonly lane: Lane;
  readonly from: LogEvent;
  to: number;
  /** True if the node reached a leader at `to`. Otherwise its process or its log ends, or the next leader starts. */
  isRestored: boolean;
  /** The node has not reached a leader since its `start`, since the `election` of the leader, or since the `bootstrap`. */
  readonly since: 'contact' | 'start' | 'election' | 'bootstrap';
}

/** Two consecutive leaderships. `old` is undefined before the first leader, and `next` after the last. */
export interface Ends {
  readonly old: Leadership | undefined;
  readonly next: Leadership | undefined;
}

/** The lines that the nodes write about one event lie within this time. */
export const SAME_EVENT_US = 1_000_000;
/** The lines about one message lie within this time. */
export const SAME_LINE_US = 100_000;

/** Returns the detachments that begin between two leaderships, in time order. */
export function detachmentsOf(
  signals: readonly Signal[],
  { old, next }: Ends,
  { lanes }: Cluster,
  system: System,
): Detachment[] {
  const end = next?.start.t ?? Infinity;
  const found: Detachment[] = [];
  for (const lane of lanes) {
    const own = signals.filter(({ at, kind }) => at.node === lane.name && (kind === 'suspects' || kind === 'reaches'));
    if (old?.lane === lane && old.end?.kind === 'stepped-down' && old.end.event.t <= end && logsContact(system)) {
      const at = old.end.event;
      const index = firstWhere(0, own.length, (i) => own[i]!.at.rank >= at.rank);
      own.splice(index, 0, {
        at,
        kind: 'suspects',
        about: ANY_LEADER,
        source: undefined,
        term: old.term,
        cluster: undefined,
      });
    }
    // A lost connection to the old leader proves nothing if the log does not show which leader the node followed.
    if (!system.splitBrain && own.every(({ about, term }) => isPeer(about) && term === undefined)) continue;
    let open: Detachment | undefined;
    let contact = -Infinity;
    /** The standing suspicions: the name of the leader, or the pattern file of a suspicion without a name. */
    const reasons = new Set<string | undefined>();
    for (const { at, kind, about, source, term } of own) {
      const isNamed = isPeer(about);
      if (open !== undefined && open.to < at.t) open = undefined;
      if (open === undefined) reasons.clear();
      if (isNamed && (about !== old?.lane.name || lane === old.lane)) continue;
      if (kind === 'suspects') {
        reasons.add(isNamed ? about : source);
        if (open !== undefined) continue;
        const hasStarted = lane.starts.some(({ t }) => t > contact && t <= at.t && t >= (old?.start.t ?? -Infinity));
        const missedElection =
          old?.origin === 'promoted' && lane !== old.lane && contact < 0 && lane.signs[0]!.t <= old.start.t;
        const isBootstrap =
          old === undefined &&
          contact < 0 &&
          (term === undefined ? hasStarted || (next?.term ?? Infinity) <= 1 : term <= 1);
        const since = isBootstrap
          ? 'bootstrap'
          : hasStarted
            ? 'start'
            : missedElection && logsContact(system)
              ? 'election'
              : 'contact';
        found.push((open = { lane, from: at, to: Math.min(end, runsUntil(lane, at.t)), isRestored: false, since }));
      } else if (isNamed || open === undefined || end - at.t > SAME_EVENT_US || !mayFollowNext(at, next)) {
        contact = at.t;
        // The lines of a tool such as Patroni can name a leader that the server itself cannot reach.
        const isEnded = (reason: string | undefined): boolean =>
          isNamed
            ? reason === about
            : source === undefined || reason === undefined || reason === source || reason === old?.lane.name;
        for (const reason of reasons) if (isEnded(reason)) reasons.delete(reason);
        if (open === undefined || reasons.size > 0) continue;
        Object.assign(open, { to: at.t, isRestored: true });
        open = undefined;
      }
    }
    // The last line of a voter can precede the line of the winner.
    if (open !== undefined && open.to === lastLineOf(lane) && end - open.to < SAME_LINE_US) open.to = end;
  }
  return found.sort((a, b) => a.from.t - b.from.t);

  /** A node can reach the new leader just before the line that shows its role, unless it names the old term. */
  function mayFollowNext(at: LogEvent, leader: Leadership | undefined): boolean {
    const term = signals.find((signal) => signal.at === at)?.term;
    return leader !== undefined && (system.splitBrain || term === undefined || term === leader.term);
  }
}

export function isPeer(about: Signal['about']): boolean {
  return about !== ANY_LEADER && about !== MAJORITY;
}

/** True if the leader, or a peer that was not detached, was running in the middle of this time. */
export function isContradicted(
  { lane, from, to, isRestored }: Detachment,
  detachments: readonly Detachment[],
  old: Leadership | undefined,
  { lanes }: Cluster,
): boolean {
  const middle = (from.t + to) / 2;
  if (old !== undefined && endOf(old) <= middle) return false;
  if (isRestored && old !== undefined && old.lane !== lane && isLogged(old) && old.end === undefined) return true;
  return lanes.some(
    (peer) =>
      (peer === old?.lane
        ? isLogged(old) && old.end?.kind !== 'last-line'
        : peer.kind === lane.kind && old !== undefined) &&
      isRunningAt(peer, middle) &&
      !detachments.some((each) => each.lane === peer && each.from.t <= middle + SAME_EVENT_US && each.to >= middle),
  );
}

/** Returns the time until which the process that runs at `t` is known to run. */
function runsUntil(lane: Lane, t: number): number {
  const { changes } = lane;
  let index = firstWhere(0, changes.length, (i) => changes[i]!.t >= t);
  while (index < changes.length && changes[index]!.kind !== 'crash') index++;
  return changes[index]?.t ?? lastLineOf(lane);
}

function isRunningAt(lane: Lane, t: number): boolean {
  const { signs, changes } = lane;
  const change = changes[firstWhere(0, changes.length, (i) => changes[i]!.t >= t) - 1];
  return signs[0]!.t <= t && t <= lastLineOf(lane) && change?.kind !== 'crash';
}
