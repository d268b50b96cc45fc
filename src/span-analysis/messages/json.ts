/** The messages of a trace in the JSON format of `faultline explain`. `JSON.stringify` omits the fields without a value. */
import type { Span } from '../../spans/span';
import type { MessageRepeat, QueueMessage } from '../../trace/queues/queue-message';

export function messageJson({ name, broker, id, publishes, deliveries }: QueueMessage, spans: readonly Span[]): object {
  return {
    name,
    broker,
    id,
    publishes: publishes.map(({ span, number }) => ({ span: spans[span]!.id, number })),
    deliveries: deliveries.map(({ span, orphans, group, number, mayBeBroadcast, batchSize }) => ({
      span: orphans === undefined ? spans[span]!.id : spans[span]!.parent,
      service: spans[span]!.process.service,
      group,
      number,
      batchSize: batchSize || undefined,
      spanMissing: orphans === undefined ? undefined : true,
      mayBeBroadcast,
    })),
  };
}

export function repeatJson(repeat: MessageRepeat, spans: readonly Span[]): object {
  const { name, id, published, delivered, mayBeBroadcast, failure } = repeat;
  return {
    name,
    id,
    published,
    delivered: delivered || undefined,
    mayBeBroadcast: mayBeBroadcast || undefined,
    failedSpan: failure && spans[failure.span]!.id,
  };
}
