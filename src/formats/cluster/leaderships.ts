/** Completes the list of leaders with what the nodes report about each other, and orders it by cluster. */
import { addTo } from '../../base/collections';
import { beside, infer, laneOf, roleDetail } from './run';
import type { LeaderRemark, Leadership, LogEvent, Run } from './run';
import type { System } from './select';

/** A node can report the old leader this long after the election of the new one. */
const LATE_REMARK_US = 1_000_000;

/** Returns the leaderships of each cluster, in order of their start. */
export function leadershipsByCluster(run: Run, system: System, isTimed: boolean): Leadership[][] {
  const names = new Set(run.clusters.values());
  const clusterOf = (node: string): string => (names.size > 1 ? (run.clusters.get(node) ?? '') : '');
  const clusters = new Map<string, Leadership[]>();
  for (const leadership of run.leaderships) addTo(clusters, clusterOf(leadership.lane.name), leadership);
  const order = (a: Leadership, b: Leadership): number =>
    (isTimed ? a.start.t - b.start.t : 0) || (a.term ?? 0) - (b.term ?? 0);
  for (const list of clusters.values()) list.sort(order);
  for (const remark of isTimed ? run.leaderRemarks.sort((a, b) => a.at.t - b.at.t) : []) {
    const { node, at } = remark;
    const cluster = clusterOf(node !== undefined && run.clusters.has(node) ? node : at.node);
    const list = clusters.get(cluster) ?? clusters.set(cluster, []).get(cluster)!;
    const added = node === undefined ? void nameTerm(remark, list, system) : apply(remark, node, list, run, system);
    if (added === undefined) continue;
    list.push(added);
    list.sort(order);
  }
  return [...clusters.values()];
}

function setTerm(leadership: Leadership, term: number | undefined, { leaderRole }: System): void {
  if (leadership.term !== undefined || term === undefined) return;
  leadership.term = term;
  leadership.start.detail = { ...leadership.start.detail, ...roleDetail(leaderRole, term) };
}

/** A term without a node belongs to the first leader, if there has been no other. */
function nameTerm({ at, term }: LeaderRemark, list: readonly Leadership[], system: System): void {
  const [first, second] = list;
  const isOnly = first !== undefined && first.start.t <= at.t && (second === undefined || second.start.t > at.t);
  const hasLeft = first?.end !== undefined && first.end.kind !== 'crashed' && first.end.event.t < at.t;
  if (isOnly && first.origin !== 'promoted' && !hasLeft) setTerm(first, term, system);
}

/** Returns the leadership that only this remark shows, if there is one. */
function apply(
  { at, term, isFormer }: LeaderRemark,
  node: string,
  list: readonly Leadership[],
  run: Run,
  system: System,
): Leadership | undefined {
  if (term !== undefined && list.some((each) => each.term === term && each.lane.name === node)) return undefined;
  const begun = list.filter(({ start }) => start.t <= at.t + LATE_REMARK_US);
  const own = begun.findLast(({ lane }) => lane.name === node);
  const latest = begun.at(-1);
  if (own !== undefined && own === latest && (own.term === undefined || term === undefined)) {
    if (at.t <= (own.end?.event.t ?? Infinity) && (own.origin === 'promoted' || begun.length === 1))
      setTerm(own, term, system);
    return undefined;
  }
  // A former leader counts only as the first one, because the remark does not say when it led.
  if (
    isFormer &&
    (own !== undefined || list.some(({ start, origin }) => origin !== 'promoted' || start.t < at.t - LATE_REMARK_US))
  )
    return undefined;
  const lane = run.lanes.get(node);
  if (lane === undefined || lane.signs.length === 0) {
    const isStale =
      term === undefined ? own !== undefined && !hasEnded(latest!, at.t) : list.some((each) => each.term! >= term);
    if (isStale) return undefined;
    const isFirst = isFormer || (begun.length === 0 && term === undefined);
    const t = isFormer ? Math.min(at.t, list[0]?.start.t ?? Infinity, run.lanes.get(at.node)!.signs[0]!.t) : at.t;
    const detail = { ...roleDetail(system.leaderRole, term), untimed: true };
    const start = infer(laneOf(run, node), { t, rank: -1, line: at.line }, 'state', detail);
    return {
      lane: laneOf(run, node),
      term,
      start,
      origin: isFirst ? 'before' : 'promoted',
      reportedBy: at.node,
      end: undefined,
    };
  }
  // The node's log shows no role before this remark, so the node has been the leader since that log begins.
  const [change] = lane.changes;
  if (
    own !== undefined ||
    (change !== undefined && change.kind === 'state' && (change.t < at.t || isInitial(change, lane.signs[0]!)))
  )
    return undefined;
  if (change !== undefined && change.detail['role'] === system.leaderRole) return undefined;
  const start = infer(lane, beside(lane.signs[0]!, -1), 'state', roleDetail(system.leaderRole, term));
  lane.changes.unshift(start);
  return { lane, term, start, origin: 'before', end: change && { kind: endKind(change), event: change } };
}

function isInitial(change: LogEvent, firstSign: LogEvent): boolean {
  return change.rank <= firstSign.rank;
}

function hasEnded({ end, lane }: Leadership, t: number): boolean {
  return (end?.event.t ?? lane.signs.at(-1)?.t ?? Infinity) <= t;
}

function endKind({ kind, detail }: LogEvent): NonNullable<Leadership['end']>['kind'] {
  return kind === 'state' ? 'stepped-down' : detail['untimed'] === true ? 'crashed' : 'shut-down';
}
