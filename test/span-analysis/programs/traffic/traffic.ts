/**
 * Traffic is several requests whose messages pass through a broker. `generate.ts` draws it, and `interpret.ts` records
 * its spans in a dialect of `dialects.ts`. None of them imports the product.
 */
import type { Statement } from '../program';
import type { MessagingDialect } from './dialects';

export interface Traffic {
  readonly dialect: MessagingDialect;
  readonly subscribers: readonly Subscriber[];
  /** In order of their start. */
  readonly requests: readonly OrderRequest[];
}

/** A consumer group of two instances. For each message, it runs `body` and then inserts a row into `table`. */
export interface Subscriber {
  readonly service: string;
  /** The name of its queue or group, which is unique. */
  readonly group: string;
  readonly topic: string;
  /** With `queue`, one instance gets each message, and with `broadcast` each has its own group. A `batch` is one transaction. */
  readonly mode: 'queue' | 'broadcast' | 'batch';
  /** The second instance gets each message this much later than the first. The default is 1 ms. */
  readonly lagMs?: number;
  readonly table: string;
  readonly body: readonly Statement[];
}

/** `POST /orders/ORDER`: runs `body`, publishes one message, and marks it as sent. */
export interface OrderRequest {
  readonly order: number;
  /** In milliseconds. */
  readonly start: number;
  readonly topic: string;
  readonly body: readonly Statement[];
  readonly fault?: MessageFault | undefined;
}

/**
 * - `published-twice`: the publisher fails to mark the message as sent, and publishes it again
 * - `killed`: the consumer is killed after its write, so it exports its calls but not its own span
 * - `rebalanced`: the consumer succeeds, but the other instance gets the message or the whole batch again
 * - `failed-after-write`: the first delivery writes, and then fails
 * - `transient`: the write of the first delivery fails
 * - `poison`: the write always fails, and the broker drops the message after `MAX_DELIVERIES`
 */
export type MessageFault =
  | { readonly kind: 'published-twice' }
  | { readonly kind: ConsumerFault; readonly group: string };

export type ConsumerFault = 'killed' | 'rebalanced' | 'failed-after-write' | 'transient' | 'poison';

export const MAX_DELIVERIES = 4;

/** Returns the traffic as text, for the message of a failed test. */
export function trafficText({ dialect, subscribers, requests }: Traffic): string {
  return [
    dialect.name,
    ...subscribers.map(({ service, group, topic, mode }) => `${mode} ${group} of ${service} for ${topic}`),
    ...requests.map(({ order, topic, fault }) => `order ${order} to ${topic} ${JSON.stringify(fault ?? {})}`),
  ].join('\n');
}
