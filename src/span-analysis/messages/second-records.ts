/** Several spans may record one delivery: a poll, the client library, the listener of a framework, and a settlement. */
import { isSameProcess } from '../../spans/span';
import type { Delivery } from '../../trace/queues/queue-message';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { childrenOf } from '../../trace/span-report/tree';
import { hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Receipt } from './receipts';

/** Keeps one receipt for each delivery. `missing` are the handlers without a span. */
export function withoutSecondRecords(
  graph: SpanGraph,
  receipts: readonly Receipt[],
  missing: readonly Receipt[],
): readonly Receipt[] {
  const { scope, service, parent, flags } = graph;
  const handling = new Set([...receipts, ...missing].flatMap(({ span, isPoll }) => (isPoll ? [] : service[span]!)));
  const bySpan = new Map<number, Receipt>();
  for (const each of receipts) if (!each.isPoll || !handling.has(service[each.span]!)) bySpan.set(each.span, each);
  const second = new Set<number>();
  for (const { span } of bySpan.values()) {
    const outer = bySpan.get(scope[span]!);
    // A Celery task that retries sends its message again, and so encloses the next delivery.
    if (outer === undefined || service[outer.span] !== service[span]) continue;
    if ((flags[parent[span]!]! & SPAN_FLAG.enqueue) === 0) second.add(outer.batchSize === 1 ? span : outer.span);
  }
  const outermost = [...bySpan.values()].filter(({ span }) => !second.has(span));
  return withoutHandovers(graph, outermost);
}

/**
 * The Java agent records a span for RabbitMQ's client, which only hands the message over, and a sibling for Spring's
 * listener. The first span names its queue and is empty. The listener follows in that process, and names no queue.
 */
function withoutHandovers(graph: SpanGraph, receipts: readonly Receipt[]): Receipt[] {
  const { facts, spans, firstChild } = graph;
  const isRabbit = ({ span }: Receipt): boolean => facts[span]!.message?.system === 'rabbitmq';
  const namesQueue = ({ span }: Receipt): boolean => facts[span]!.message?.workQueue !== undefined;
  const isEmpty = ({ span }: Receipt): boolean =>
    firstChild[span] === firstChild[span + 1] && !hasFlag(graph, span, SPAN_FLAG.failed);
  const waiting: Receipt[] = [];
  const handedOver = new Set<Receipt>();
  const merged = receipts.map((receipt) => {
    if (!isRabbit(receipt)) return receipt;
    if (namesQueue(receipt)) {
      if (isEmpty(receipt)) waiting.push(receipt);
      return receipt;
    }
    const position = waiting.findIndex(
      ({ span, publish }) =>
        publish === receipt.publish && isSameProcess(spans[span]!.process, spans[receipt.span]!.process),
    );
    if (position < 0) return receipt;
    const first = waiting.splice(position, 1)[0]!;
    handedOver.add(first);
    return { ...receipt, firstRecord: first.span };
  });
  return merged.filter((receipt) => !handedOver.has(receipt));
}

export function settlementsOf(graph: SpanGraph, handler: number): Int32Array {
  return childrenOf(graph, handler).filter((child) => graph.facts[child]!.message?.isSettlement === true);
}

/** Returns the spans beside the deliveries that receive or settle their message. */
export function secondRecordsOf(
  graph: SpanGraph,
  receipts: readonly Receipt[],
  deliveries: readonly Delivery[],
): number[] {
  const { facts, parent } = graph;
  const records = new Set(receipts.map(({ span }) => span));
  for (const { span, batchSize } of deliveries) {
    // A poll may name no message, and only be the parent of the handlers.
    if (facts[parent[span]!]?.message?.operation === 'receive') records.add(parent[span]!);
    if (batchSize === 1) for (const settlement of settlementsOf(graph, span)) records.add(settlement);
  }
  for (const { span } of deliveries) records.delete(span);
  return [...records];
}
