/** Counts the publishes of one message, and finds the failure that may explain why it was published again. */
import { addTo } from '../../base/structures/collections';
import { memoize } from '../../base/structures/memoize';
import type { Delivery, Publish } from '../../trace/queues/queue-message';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { TOLERANCE_NS, hasFlag, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

type PublishCounter = (spans: readonly number[], deliveries: readonly Delivery[]) => Publish[];

/** The counter takes the publishes of a message in order of their start. */
export function createPublishCounter(graph: SpanGraph): PublishCounter {
  const { start, end, scope, service, parent } = graph;
  /** The failed spans of each handler that have no failed child, in order of their end. */
  const failures = memoize<void, ReadonlyMap<string, readonly number[]>>(() => {
    const failed = spansWith(graph, SPAN_FLAG.failed).sort((a, b) => end[a]! - end[b]!);
    const outer = new Set(failed.filter((span) => scope[span] === scope[parent[span]!]).map((span) => parent[span]));
    const byHandler = new Map<string, number[]>();
    for (const span of failed) if (!outer.has(span)) addTo(byHandler, handlerKey(span), span);
    return byHandler;
  });
  return (spans, deliveries) => {
    const delivered = new Set(deliveries.map(({ publish }) => publish));
    const handlers = new Set(deliveries.map(({ span }) => span));
    const copies: number[] = [];
    return spans.map((span) => {
      const isRequeue = handlers.has(scope[span]!);
      if (isRequeue || (hasFlag(graph, span, SPAN_FLAG.failed) && !delivered.has(span))) return { span, number: 0 };
      const failureBefore = copies.length === 0 ? undefined : failureBetween(copies.at(-1)!, span);
      return { span, number: copies.push(span), ...(failureBefore !== undefined && { failureBefore }) };
    });
  };

  function handlerKey(span: number): string {
    return `${scope[span]} ${service[span]}`;
  }

  function failureBetween(previous: number, next: number): number | undefined {
    const first = failures()
      .get(handlerKey(previous))
      ?.find((span) => end[span]! > start[previous]!);
    return first !== undefined && end[first]! <= start[next]! + TOLERANCE_NS ? first : undefined;
  }
}
