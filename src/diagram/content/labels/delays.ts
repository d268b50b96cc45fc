/** Finds the messages whose label says that they are delayed, because their arrow does not show the time in transit. */
import { addTo } from '../../../base/structures/collections';
import { hasTime, isTimed } from '../../scene/scene';
import type { Scene } from '../../scene/scene';
import { KIND } from '../../../trace/trace';
import { isClusterLog } from '../../../trace/cluster/report';
import { followsModel } from '../../../trace/origin';

/** A message is slow if it takes this many times as long as another, and at least `MIN_DELAY_US` more. */
const DELAY_FACTOR = 3;
const MIN_DELAY_US = 2_000;
/** On a network without jitter, this excess over the usual latency is a delay, whatever the factor. */
const MIN_EXCESS_US = 10_000;
/** The latencies of a recording include its jitter and the skew of its clocks. */
const MIN_RECORDED_DELAY_US = 50_000;
/** Max number of earlier deliveries that are compared with each one. */
const MAX_LOOKBACK = 50;

export function latencyOf({ columns: { partner, t } }: Scene, delivery: number): number {
  return t[delivery]! - t[partner[delivery]!]!;
}

/** A recording's corrected clock gives the whole time in transit to one direction of a call, which proves no delay. */
function isWithinClockError(scene: Scene, delivery: number): boolean {
  const { clocks, nodes } = scene.info.header;
  if (followsModel(scene.info.header) || clocks === undefined) return false;
  const { node, partner } = scene.columns;
  const uncertaintyAt = (event: number): number => clocks[nodes[node[event]!]!.id]?.uncertainty ?? 0;
  const errorUs = uncertaintyAt(delivery) + uncertaintyAt(partner[delivery]!);
  return latencyOf(scene, delivery) - errorUs < MIN_RECORDED_DELAY_US;
}

/**
 * A delivery is delayed if it is slow for its link, if it is slow for the run and a later message arrives before it, or
 * if a whole later exchange does. A link that is always slow thus gets no remark until it changes the order.
 */
export function delayedDeliveries(scene: Scene, events: readonly number[]): ReadonlySet<number> {
  // The two lines of a log come from different clocks, and need not mark the send and the arrival.
  if (!isTimed(scene) || isClusterLog(scene.info.header)) return new Set();
  const { cause, kind, node, partner, t } = scene.columns;
  const deliveries = events.filter(
    (i) => kind[i] === KIND.deliver && partner[i]! >= 0 && hasTime(scene, i) && hasTime(scene, partner[i]!),
  );
  const linkOf = (end: number): string => [node[end]!, node[partner[end]!]!].sort((a, b) => a - b).join();
  const bySpeed = deliveries.toSorted((a, b) => latencyOf(scene, a) - latencyOf(scene, b));
  const byLink = new Map<string, number[]>();
  for (const end of bySpeed) addTo(byLink, linkOf(end), end);
  const minUs = !followsModel(scene.info.header) ? MIN_RECORDED_DELAY_US : MIN_DELAY_US;
  const latencies = bySpeed.map((end) => latencyOf(scene, end));
  const usualUs = latencies[(latencies.length - 1) >> 1]!;
  const isConstant = 2 * latencies.filter((us) => us === usualUs).length > latencies.length;
  const isSlowAmong = (end: number, sorted: readonly number[]): boolean => {
    const medianUs = latencyOf(scene, sorted[(sorted.length - 1) >> 1]!);
    return latencyOf(scene, end) >= Math.max(DELAY_FACTOR * medianUs, medianUs + minUs);
  };
  return new Set(
    deliveries.filter((end, k) => {
      if (isWithinClockError(scene, end)) return false;
      const sentUs = t[partner[end]!]!;
      const faster = deliveries
        .slice(Math.max(0, k - MAX_LOOKBACK), k)
        .filter((i) => t[partner[i]!]! >= sentUs && t[i]! < t[end]!);
      const link = byLink.get(linkOf(end))!;
      if (isConstant && latencyOf(scene, link[0]!) === usualUs)
        return latencyOf(scene, end) >= usualUs + Math.max(minUs, MIN_EXCESS_US);
      if (isSlowAmong(end, bySpeed))
        return faster.length > 0 || link.length === 1 || isSlowAmong(end, link.slice(0, 1));
      const later = faster.filter((i) => t[partner[i]!]! > sentUs);
      return isSlowAmong(end, link) || later.some((i) => later.includes(cause[partner[i]!]!) && isSlowAmong(end, [i]));
    }),
  );
}
