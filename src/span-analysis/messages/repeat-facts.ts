/** What a finding states about a repeated message. All its counts come from the model of that message. */
import { publishCount } from '../../trace/queues/queue-message';
import type { MessageRepeat, QueueMessage } from '../../trace/queues/queue-message';
import type { SpanError } from '../../trace/span-report/explanation';
import { operationName } from '../../trace/span-report/operation';
import { ownName } from '../../trace/span-report/party-names';
import type { SpanGraph } from '../graph/span-graph';
import type { RepeatedMessage } from './repeats';

export function messageRepeatFacts(
  graph: SpanGraph,
  messages: readonly QueueMessage[],
  { message, deliveries }: RepeatedMessage,
  errorOf: (span: number) => SpanError,
): MessageRepeat {
  const { name, id, publishes } = messages[message]!;
  const failed = publishes.find(({ failureBefore }) => failureBefore !== undefined)?.failureBefore;
  const missing = deliveries.filter(({ orphans }) => orphans !== undefined);
  const missingSpans = missing.map(({ span }) => span);
  const published = publishCount(messages[message]!);
  const delivered = deliveries.at(-1)?.number ?? 0;
  const copies = new Set(deliveries.map(({ publish }) => publish));
  return {
    message,
    name,
    id,
    published,
    delivered,
    isOncePerPublish: published > 1 && delivered <= published && copies.size === delivered,
    numbers: deliveries.flatMap(({ number, orphans }) => (orphans === undefined ? number : [])),
    mayBeBroadcast: deliveries.some(({ mayBeBroadcast }) => mayBeBroadcast),
    largestBatch: deliveries.reduce((largest, { batchSize }) => Math.max(largest, batchSize), 1),
    failure:
      failed === undefined ? undefined : { ...operationName(graph, failed), span: failed, error: errorOf(failed) },
    missing:
      missing.length === 0
        ? undefined
        : { numbers: missing.map(({ number }) => number), lane: ownName(graph, missingSpans) },
  };
}
