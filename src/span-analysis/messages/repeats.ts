/** Finds the messages that one consumer got more than once, or that were published more than once. */
import { addTo } from '../../base/structures/collections';
import { factsOf, linkedMessageFacts } from '../../spans/facts/read-facts';
import type { Link, Span } from '../../spans/span';
import { publishCount } from '../../trace/queues/queue-message';
import type { Delivery, QueueMessage } from '../../trace/queues/queue-message';

export interface RepeatedMessage {
  /** An index of the messages. */
  readonly message: number;
  /** The deliveries to one consumer, each with its last run. It is empty if only the publish is repeated. */
  readonly deliveries: readonly Delivery[];
  /** The spans of those deliveries that have one. */
  readonly spans: readonly number[];
}

/** The messages of a failing batch share its spans. The one with the most deliveries then stands for the others. */
export function repeatedMessages(messages: readonly QueueMessage[]): RepeatedMessage[] {
  const all = messages.flatMap((each, message): RepeatedMessage[] => {
    const repeats = redeliveries(each).map((deliveries) => ({
      message,
      deliveries,
      spans: deliveries.flatMap(({ span, orphans }) => (orphans === undefined ? span : [])),
    }));
    const recorded = repeats.filter(({ spans }) => spans.length > 0);
    return recorded.length === 0 && publishCount(each) > 1 ? [{ message, deliveries: [], spans: [] }] : recorded;
  });
  const covered = new Set<number>();
  const kept = new Set<RepeatedMessage>();
  for (const repeat of all.toSorted((a, b) => b.deliveries.length - a.deliveries.length)) {
    if (repeat.spans.length > 0 && repeat.spans.every((span) => covered.has(span))) continue;
    for (const span of repeat.spans) covered.add(span);
    kept.add(repeat);
  }
  return all.filter((repeat) => kept.has(repeat));
}

function redeliveries({ deliveries }: QueueMessage): Delivery[][] {
  if (deliveries.every(({ number }) => number === 1)) return [];
  const byConsumer = new Map<number, Delivery[]>();
  for (const delivery of deliveries) addTo(byConsumer, delivery.consumer, delivery);
  return [...byConsumer.values()]
    .filter((same) => same.at(-1)!.number > 1)
    .map((same) => same.filter(({ number }, n) => same[n + 1]?.number !== number));
}

/** Returns the spans of the deliveries, or else those of the publishes. */
export function repeatedSpans(
  messages: readonly QueueMessage[],
  { message, spans }: RepeatedMessage,
): readonly number[] {
  return spans.length > 0
    ? spans
    : messages[message]!.publishes.flatMap(({ span, number }) => (number > 0 ? span : []));
}

/** Returns whether equal operations in these deliveries may be for different messages, or for different subscribers. */
export function isUncertainRepeat({ deliveries }: RepeatedMessage): boolean {
  return deliveries.some(
    ({ orphans, mayBeBroadcast, batchSize }) => orphans !== undefined || mayBeBroadcast === true || batchSize !== 1,
  );
}

/** Returns false if the spans alone show that `repeatedMessages` finds nothing. */
export function mayRepeatMessage(spans: readonly Span[]): boolean {
  const seen = new Set<string>();
  const recurs = (key: string): boolean => seen.size === seen.add(key).size;
  let hasConsumer = false;
  for (const span of spans) {
    const { message } = factsOf(span);
    if (span.kind === 'consumer' || message?.operation === 'receive') {
      hasConsumer = true;
      const isCounted = (message?.deliveryCount ?? 0) > 1 || span.links.some((link) => isRedelivered(link, span));
      if (isCounted || recurs(`in ${span.process.service}`)) return true;
    } else if (message?.isEnqueue === true && message.id !== undefined && recurs(`id ${message.id}`)) return true;
  }
  if (!hasConsumer) return false;
  const ids = new Set(spans.map(({ id }) => id));
  return spans.some(({ parent }) => parent !== undefined && !ids.has(parent));
}

function isRedelivered(link: Link, consumer: Span): boolean {
  return (linkedMessageFacts(link, consumer)?.deliveryCount ?? 0) > 1;
}
