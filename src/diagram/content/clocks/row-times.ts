/** Rounds the times of a story to the digits that are needed to tell neighbouring rows apart. */
import { firstWhere } from '../../../base/structures/binary-search';
import type { Columns } from '../../../trace/trace';
import type { Moments } from '../../structure/moments';
import { SAME_INSTANT_US } from '../../structure/long-waits';

/** Returns the time of an event in microseconds. Without `moments`, it is exact. */
export function roundedTime(moments: Moments | undefined, { t }: Pick<Columns, 't'>, event: number): number {
  if (moments === undefined) return t[event]!;
  const { all } = moments;
  // A final check has the time of the row that it joins.
  const us = t[all.at(-1)?.events.includes(event) === true ? all.at(-1)!.events[0]! : event]!;
  const timeOf = (row: number): number | undefined => all[row] && t[all[row].events[0]!];
  const first = firstWhere(0, all.length, (row) => timeOf(row)! >= us);
  const next = firstWhere(first, all.length, (row) => timeOf(row)! > us);
  return roundBetween(us, timeOf(first - 1), timeOf(next));
}

/**
 * Rounds to three significant digits, or to whole seconds from 100 s on. Keeps more digits while the error would exceed
 * a quarter of the distance to a neighbour, so the labels stay in order and the intervals stay recognizable.
 */
export function roundBetween(us: number, beforeUs = -Infinity, afterUs = Infinity): number {
  const toleranceUs = Math.max(Math.min(us - beforeUs, afterUs - us) / 4, Math.min(us / 1000, SAME_INSTANT_US));
  for (let unit = 10 ** Math.min(6, String(Math.round(us)).length - 3); unit > 1; unit /= 10) {
    const rounded = Math.round(us / unit) * unit;
    if (Math.abs(rounded - us) <= toleranceUs) return rounded;
  }
  return us;
}
