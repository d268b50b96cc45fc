/** Looks up the publish or the delivery that a span records. */
import type { Delivery, Publish, QueueMessage } from '../queues/queue-message';
import type { Explanation, Finding } from '../span-report/explanation';

export interface MessageSpan {
  readonly message: QueueMessage;
  readonly publish?: Publish;
  /** Also set for each call of a handler whose own span is missing. */
  readonly delivery?: Delivery;
}

const indexed = new WeakMap<readonly QueueMessage[], ReadonlyMap<number, MessageSpan>>();
const otherSpans = new WeakMap<readonly QueueMessage[], ReadonlyMap<number, QueueMessage>>();

/** A span with a batch has its first message. */
export function messageSpanOf({ messages }: Explanation, span: number): MessageSpan | undefined {
  if (!indexed.has(messages)) indexed.set(messages, indexSpans(messages));
  return indexed.get(messages)!.get(span);
}

/** Returns the message of a span that is one of its `otherSpans`, such as a poll or a settlement. */
export function messageBeside({ messages }: Explanation, span: number): QueueMessage | undefined {
  if (!otherSpans.has(messages))
    otherSpans.set(messages, new Map(messages.flatMap((each) => each.otherSpans?.map((other) => [other, each]) ?? [])));
  return otherSpans.get(messages)!.get(span);
}

/** Returns the span of the delivery that a poll or a second instrumentation records again: the next one on its lane. */
export function deliveryBeside(
  explanation: Explanation,
  record: number,
  isCandidate: (span: number) => boolean = () => true,
): number | undefined {
  const { lane, start } = explanation.spans;
  const candidates = (messageBeside(explanation, record)?.deliveries ?? [])
    .map(({ span }) => span)
    .filter((span) => lane[span] === lane[record] && isCandidate(span));
  return candidates.find((span) => start[span]! >= start[record]!) ?? candidates.at(-1);
}

/** Returns the delivery in whose missing handler a span ran. */
export function missingHandlerOf(explanation: Explanation, span: number): Delivery | undefined {
  const delivery = messageSpanOf(explanation, span)?.delivery;
  return delivery?.orphans === undefined ? undefined : delivery;
}

/** Returns the spans of a finding. A missing handler has none, although the finding names it by its first call. */
export function recordedSpans(explanation: Explanation, { spans, queued }: Finding): readonly number[] {
  return queued === undefined ? spans : spans.filter((span) => missingHandlerOf(explanation, span) === undefined);
}

function indexSpans(messages: readonly QueueMessage[]): Map<number, MessageSpan> {
  const bySpan = new Map<number, MessageSpan>();
  for (const message of messages.toReversed())
    for (const delivery of message.deliveries)
      for (const span of delivery.orphans ?? [delivery.span]) bySpan.set(span, { message, delivery });
  for (const message of messages.toReversed())
    for (const publish of message.publishes) {
      const delivery = bySpan.get(publish.span)?.delivery;
      bySpan.set(publish.span, { message, publish, ...(delivery && { delivery }) });
    }
  return bySpan;
}
