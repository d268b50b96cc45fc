/** Names the two ends of a span as their lanes do. Spans on several lanes have the name of their service. */
import { SPAN_FLAG } from './explanation';
import type { SpanTable } from './explanation';

type LaneColumns = Pick<SpanTable, 'texts' | 'service' | 'lane' | 'laneNames'>;

/** `spans` are one or more spans of one service. */
export function ownName({ texts, service, lane, laneNames }: LaneColumns, spans: readonly number[]): string {
  const first = spans[0]!;
  const hasOneLane = spans.every((span) => lane[span] === lane[first]);
  return (hasOneLane && laneNames[lane[first]!]) || texts[service[first]!]!;
}

/** Returns the callee or the queue of spans with one callee, or undefined if they have none. */
export function peerName(table: SpanTable, spans: readonly number[]): string | undefined {
  const { texts, callee, peerLane, laneNames, flags } = table;
  const first = spans[0]!;
  if ((flags[first]! & SPAN_FLAG.enqueue) !== 0) return texts[callee[first]!];
  const hasOneLane = spans.every((span) => peerLane[span] === peerLane[first]);
  return (hasOneLane && laneNames[peerLane[first]!]) || texts[callee[first]!];
}
