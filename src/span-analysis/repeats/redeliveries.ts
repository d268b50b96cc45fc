/** Finds the consumer spans that process one message for one subscriber. A batch or a fan-out is no redelivery. */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { isEnqueue, isSettlement } from '../../spans/queues';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { TOLERANCE_NS, hasFlag, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

/** Instances that receive a message within this time of each other are subscribers of a broadcast. */
const MAX_BROADCAST_NS = 1e9;

/** Returns the deliveries of each redelivered message, in order. */
export function* redeliveriesOf(graph: SpanGraph): Generator<void, number[][]> {
  const { role, start } = graph;
  const byMessage = new Map<string, number[]>();
  for (let n = 0; n < graph.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const i = graph.sequence[n]!;
    const message = role[i] === SPAN_ROLE.consumer ? messageKey(graph, i) : undefined;
    if (message === undefined) continue;
    addTo(byMessage, [nameKey(graph, i), message, graph.facts[i]!.message?.subscriber ?? ''].join('\n'), i);
  }
  return [...byMessage.values()]
    .filter((same) => same.length > 1)
    .map((same) =>
      deliveriesAmong(
        graph,
        same.sort((a, b) => start[a]! - start[b]!),
      ),
    )
    .filter((deliveries) => deliveries.length > 1);
}

export function messageIdOf({ facts }: SpanGraph, span: number): string | undefined {
  return facts[span]!.message?.id;
}

/** Identifies the message that a consumer processes: by its ID, or else by the span that sent it. */
function messageKey(graph: SpanGraph, consumer: number): string | undefined {
  const { spans, parent, role, scope } = graph;
  const span = spans[consumer]!;
  if (!isDelivery(graph, consumer)) return undefined;
  const sender = spans[parent[consumer]!];
  const isSent = sender !== undefined && isEnqueue(sender);
  const id = messageIdOf(graph, consumer);
  if (id === undefined)
    return isSent && !factsOf(sender).isBatch && !factsOf(span).isBatch ? `sender ${parent[consumer]}` : undefined;
  // Two instrumentations may each record one delivery. A Celery task that retries sends its message again.
  const outer = scope[consumer]!;
  const isInner =
    !isSent && role[outer] === SPAN_ROLE.consumer && messageIdOf(graph, outer) === id && isDelivery(graph, outer);
  return isInner ? undefined : `id ${id}`;
}

/** Some instrumentations, such as pika's, name the handler `receive`. A span that only polls has no work inside it. */
function isDelivery(graph: SpanGraph, consumer: number): boolean {
  const { spans, role, firstChild, children } = graph;
  const operation = factsOf(spans[consumer]!).message?.operation ?? 'process';
  if (operation === 'process' || operation === 'deliver') return true;
  if (isSettlement(spans[consumer]!)) return false;
  const inner = children.subarray(firstChild[consumer], firstChild[consumer + 1]);
  if (inner.some((child) => role[child] === SPAN_ROLE.consumer && !isSettlement(spans[child]!))) return false;
  const isWork = (child: number): boolean => !isSettlement(spans[child]!) && !hasFlag(graph, child, SPAN_FLAG.setup);
  return inner.some(isWork);
}

/** `consumers` are in order of their start. */
function deliveriesAmong(graph: SpanGraph, consumers: number[]): number[] {
  const { lane, start, end } = graph;
  const first = consumers[0]!;
  const followsFailure = (span: number, previous: number): boolean =>
    hasFlag(graph, previous, SPAN_FLAG.failed) &&
    (start[span]! >= end[previous]! - TOLERANCE_NS || graph.scope[span] === previous);
  const isLater = (span: number): boolean => start[span]! - start[first]! > MAX_BROADCAST_NS;
  if (messageIdOf(graph, first) === undefined) {
    // Without an ID, a consumer that follows a success shows that the sender had several messages.
    const isRetry = (span: number, n: number): boolean =>
      followsFailure(span, consumers[n]!) && (lane[span] === lane[first] || isLater(span));
    return consumers.slice(1).every(isRetry) ? consumers : [];
  }
  const deliveries = [first];
  for (const span of consumers.slice(1)) {
    const followsOnLane = lane[span] === lane[first] && start[span]! >= end[first]!;
    if (followsOnLane || isLater(span) || followsFailure(span, deliveries.at(-1)!)) deliveries.push(span);
  }
  return deliveries;
}
