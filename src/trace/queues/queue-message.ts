/**
 * A message that passes through a broker or a job queue: its name, its publishes and its deliveries. It is plain data.
 * The numbers of spans are indexes of the `SpanTable`.
 */

import type { Named, SpanError } from '../span-words';

export interface QueueMessage {
  /** Its task, or else its routing key, or else its destination, or else the name of its first span. */
  readonly name: string;
  /** The messaging system, such as `rabbitmq`, or `queue` if no span names it. */
  readonly broker: string;
  /** Its ID, or else its offset. A shared copy omits it. */
  readonly id: string | undefined;
  /** In order of their start. It is empty if no producer is recorded. A span that sends a batch is in several messages. */
  readonly publishes: readonly Publish[];
  /** In order of their start. It is empty if no consumer is recorded. A span that handles a batch is in several messages. */
  readonly deliveries: readonly Delivery[];
  /** The further spans that exchange it with the broker: second records of a publish or a delivery, polls and settlements. */
  readonly otherSpans?: readonly number[] | undefined;
}

export interface Publish {
  readonly span: number;
  /**
   * 1 for the first copy of the message, and 2 if it is published again with the same ID. A publish that adds no copy
   * has 0: it failed and was not delivered, or a failed consumer returned its own message to the queue.
   */
  readonly number: number;
  /** The span of the publisher that failed between the previous publish and this one. */
  readonly failureBefore?: number | undefined;
}

export interface Delivery {
  /** The span that handles or receives the message. For a missing handler, it is the first of `orphans`. */
  readonly span: number;
  /** Set if the consumer's own span is missing, as after a kill: the spans that name it as their parent, in order. */
  readonly orphans?: readonly number[] | undefined;
  /** The span of the publish whose copy this is, or -1 if that is unknown. */
  readonly publish: number;
  /** Equal for the deliveries of this message to one consumer: a handler of one service, in one consumer group. */
  readonly consumer: number;
  /** The consumer group or the subscription. A shared copy omits it. */
  readonly group?: string | undefined;
  /** Counts the deliveries to that consumer from 1. A recorded delivery count makes it skip those that have no span. */
  readonly number: number;
  /** True if the number is above 1, but another instance may have got its own copy of a broadcast. */
  readonly mayBeBroadcast?: boolean | undefined;
  /** The number of messages that the span handles. It is 1 without a batch, and 0 for a batch of unknown size. */
  readonly batchSize: number;
}

/** What a finding states about a message that was published more than once, or delivered so to one consumer. */
export interface MessageRepeat extends Pick<QueueMessage, 'name' | 'id'> {
  /** An index of `Explanation.messages`. */
  readonly message: number;
  readonly published: number;
  /** The number of deliveries to the consumer of the finding. It is 0 if the finding is about the publishes. */
  readonly delivered: number;
  /** True if several publishes explain all deliveries, so that the broker repeated nothing. */
  readonly isOncePerPublish: boolean;
  /** The numbers of the deliveries that have their own span. */
  readonly numbers: readonly number[];
  readonly mayBeBroadcast: boolean;
  readonly largestBatch: number;
  /** The number of deliveries whose batch failed in the work for another request. */
  readonly failedForOthers?: number | undefined;
  /** The first operation that failed between two publishes. */
  readonly failure: (Named & { readonly span: number; readonly error: SpanError }) | undefined;
  /** The deliveries of which only the calls are recorded, and the lane or the service that made those calls. */
  readonly missing: { readonly numbers: readonly number[]; readonly lane: string } | undefined;
}

export function publishCount({ publishes }: QueueMessage): number {
  return publishes.reduce((count, { number }) => Math.max(count, number), 0);
}
