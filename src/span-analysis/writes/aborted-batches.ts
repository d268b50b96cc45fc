/**
 * A batch that fails may stop before it reaches a message. If it has made fewer equal writes than it has messages, and
 * none of them names this request, the spans do not show that it wrote for this message.
 */
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { hasFlag, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { RepeatedMessage } from '../messages/repeats';
import type { Writes } from './writes';

/** Returns the deliveries whose writes may all be for other messages. `isNamed` tells whether a span names the request. */
export function abortedBatchesOf(
  graph: SpanGraph,
  messages: readonly RepeatedMessage[],
  writes: Writes,
  isNamed: (span: number) => boolean,
): Set<number> {
  const aborted = new Set<number>();
  for (const { deliveries } of messages) {
    const writers = deliveries.filter(({ span, batchSize }) => batchSize > 1 && writes.operations(span).length > 0);
    const countBySize = new Map<number, number>();
    for (const { batchSize } of writers) countBySize.set(batchSize, (countBySize.get(batchSize) ?? 0) + 1);
    for (const { span, batchSize } of writers) {
      // A batch that is delivered again as a whole repeats its writes, whichever messages they are for.
      if (!hasFlag(graph, span, SPAN_FLAG.failed) || countBySize.get(batchSize)! > 1) continue;
      const made = writes.operations(span);
      if (!made.some(isNamed) && longestSeries(graph, made) < batchSize) aborted.add(span);
    }
  }
  return aborted;
}

function longestSeries(graph: SpanGraph, operations: readonly number[]): number {
  const counts = new Map<number, number>();
  for (const key of operations.map((span) => nameKey(graph, span))) counts.set(key, (counts.get(key) ?? 0) + 1);
  return [...counts.values()].reduce((longest, count) => Math.max(longest, count), 0);
}
