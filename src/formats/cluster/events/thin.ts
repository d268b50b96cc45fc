/**
 * Removes most unmatched lines from long logs, for a report without a diagram. Such lines only show when a node was
 * running, so the report needs those near a matched line of any node, and those that bound a silence.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import { UNMATCHED } from './interpret';
import type { NodeLog } from '../lines/node-logs';
import type { Run } from '../run';
import type { Line } from '../lines/scan';

const MIN_LINES = 10_000;
/** This many lines stay on each side of a matched line. */
const MARGIN = 200;
/** Of each group of this many other lines, the two around its longest silence stay. */
const GROUP = 64;

export function thinned(logs: readonly NodeLog[]): NodeLog[] {
  const times = logs.flatMap(({ lines }) => lines.filter(({ hits }) => hits !== undefined).map(({ t }) => t));
  return logs.map((log) => (log.lines.length < MIN_LINES ? log : { ...log, lines: relevantLines(log.lines, times) }));
}

/** Keeps the first line of each lane, because the times of the report count from the first line. */
export function dropUnmatchedEvents({ lanes }: Run): void {
  for (const { events, signs } of lanes.values())
    for (const event of events.splice(0)) if (event.detail !== UNMATCHED || event === signs[0]) events.push(event);
}

function relevantLines(lines: readonly Line[], times: readonly number[]): Line[] {
  const isKept = new Uint8Array(lines.length);
  const keep = (index: number, margin: number): void =>
    void isKept.fill(1, Math.max(0, index - margin), index + margin);
  keep(0, MARGIN);
  keep(lines.length, MARGIN);
  for (const t of times)
    keep(
      firstWhere(0, lines.length, (n) => lines[n]!.t > t),
      MARGIN,
    );
  let longest = { index: 0, us: -1 };
  for (let n = 1; n < lines.length; n++) {
    const { t, hits } = lines[n]!;
    if (hits !== undefined) keep(n, MARGIN);
    if (t - lines[n - 1]!.t > longest.us) longest = { index: n, us: t - lines[n - 1]!.t };
    if (n % GROUP > 0) continue;
    keep(longest.index, 1);
    longest = { index: n, us: -1 };
  }
  return lines.filter((_, n) => isKept[n] === 1);
}
