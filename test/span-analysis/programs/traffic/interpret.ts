/** Runs traffic in virtual time, and returns its spans with the truth about each message. Times are in milliseconds. */
import { encode } from '../encode';
import { createInterpreter } from '../interpret';
import type { Spelling } from '../program';
import { OVERHEAD_MS } from '../recorder';
import type { RecordedSpan } from '../recorder';
import type { Envelope, Receipt } from './dialects';
import { MAX_DELIVERIES } from './traffic';
import type { ConsumerFault, OrderRequest, Subscriber, Traffic } from './traffic';

export interface TrafficRun {
  /** The spans that were exported. */
  readonly spans: readonly RecordedSpan[];
  /** One for each request. */
  readonly messages: readonly TrueMessage[];
}

export interface TrueMessage {
  readonly request: OrderRequest;
  /** The server span of the request. */
  readonly root: RecordedSpan;
  readonly publishes: RecordedSpan[];
  /** The failed statement between two publishes. */
  failedMark?: RecordedSpan;
  readonly deliveries: TrueDelivery[];
}

export interface TrueDelivery {
  readonly subscriber: Subscriber;
  /** The consumer's span. The messages of a batch share it. */
  readonly span: RecordedSpan;
  /** True if `span` was not exported. */
  readonly isKilled: boolean;
  readonly publish: RecordedSpan;
  /** 1 for the first delivery of that publish to the subscriber. Each instance of a broadcast has its own count. */
  readonly attempt: number;
  readonly batchSize: number;
  /** The INSERT for this message, if it was committed. */
  readonly row: RecordedSpan | undefined;
}

/** A published copy of a message. */
interface Copy extends Envelope {
  readonly message: TrueMessage;
  readonly publish: RecordedSpan;
}

export const POISON_REASON = 'new row violates check constraint "amount_check"';
export const MARK_REASON = 'canceling statement due to lock timeout';
const TRANSIENT_REASON = 'deadlock detected';
const SPELLING: Spelling = {
  format: 'otlp',
  calls: 'http',
  errors: 'status',
  wrapsErrors: false,
  hasHandlerSpans: false,
};
const QUEUE_MS = 5;
const RETRY_MS = 700;
/** A group notices a lost member only after a timeout. */
const REBALANCE_MS = 3000;
const MAX_BATCH_SIZE = 3;
/** The messages of a batch that has failed this often are delivered one by one. */
const MAX_BATCH_FAILURES = 2;

export function encodeTraffic(spans: readonly RecordedSpan[]): string {
  return encode(spans, SPELLING);
}

export function interpretTraffic({ dialect, subscribers, requests }: Traffic): TrafficRun {
  const { recorder, query, runAll } = createInterpreter(SPELLING);
  const copies: Copy[] = [];
  const killed = new Set<RecordedSpan>();
  let traceCount = 0;
  const newTrace = (): string => `7c1e5a90b3d24f66${(++traceCount).toString(16).padStart(16, '0')}`;

  function publish(message: TrueMessage, at: number): RecordedSpan {
    const { root, request } = message;
    const offset = 4000 + copies.length;
    const envelope = {
      topic: request.topic,
      id: `event-${7000 + requests.indexOf(request)}`,
      brokerId: `m${offset}`,
      offset,
    };
    const span = recorder.start(root, '', at, { kind: 'producer', ...dialect.producer(envelope), end: at + 1 });
    message.publishes.push(span);
    copies.push({ ...envelope, message, publish: span });
    return query(root, 'UPDATE outbox SET sent = true WHERE id = $1', span.end + OVERHEAD_MS);
  }

  function serve(request: OrderRequest): TrueMessage {
    const attributes = {
      'http.request.method': 'POST',
      'http.route': '/orders/:id',
      'url.path': `/orders/${request.order}`,
      'http.response.status_code': 200,
    };
    const fields = { kind: 'server', service: 'web', trace: newTrace(), attributes } as const;
    const root = recorder.start(undefined, 'POST /orders/:id', request.start, fields);
    const message: TrueMessage = { request, root, publishes: [], deliveries: [] };
    let mark = publish(message, runAll(request.body, root, root.start).end);
    if (request.fault?.kind === 'published-twice') {
      message.failedMark = Object.assign(mark, { error: MARK_REASON });
      mark = publish(message, mark.end + RETRY_MS);
    }
    root.end = mark.end + OVERHEAD_MS;
    return message;
  }

  function startConsumer(subscriber: Subscriber, receipts: readonly (Receipt & Copy)[], instance: number, at: number) {
    const [{ service, mode }, first] = [subscriber, receipts[0]!];
    const written = mode === 'batch' ? dialect.batch!(receipts) : dialect.consumer(first);
    const fields = { kind: 'consumer', service, instance: `${service}-${1 + (instance % 2)}`, ...written } as const;
    if (mode !== 'batch' && !dialect.startsTrace) return recorder.start(first.publish, '', at, fields);
    const links = receipts.map((receipt) => {
      const { id, trace } = receipt.publish;
      return { id, trace, ...(dialect.link && { attributes: dialect.link(receipt) }) };
    });
    return recorder.start(undefined, '', at, { ...fields, trace: newTrace(), links });
  }

  /** Runs the subscriber's statements for one message, and returns its INSERT. */
  function handle({ body, table }: Subscriber, parent: RecordedSpan, error: string | undefined): RecordedSpan {
    const insert = query(parent, `INSERT INTO ${table} VALUES ($1)`, runAll(body, parent, parent.start).end);
    parent.end = insert.end + OVERHEAD_MS;
    if (error !== undefined) insert.error = parent.error = error;
    return insert;
  }

  function deliver(subscriber: Subscriber, copy: Copy, instance: number): void {
    const fault = faultOf(copy, subscriber);
    const group = subscriber.mode === 'broadcast' ? `${subscriber.group}-${instance + 1}` : subscriber.group;
    const count = fault === undefined ? 1 : fault === 'poison' ? MAX_DELIVERIES : 2;
    for (
      let attempt = 1, at = copy.publish.end + QUEUE_MS + instance * (subscriber.lagMs ?? 1);
      attempt <= count;
      attempt++
    ) {
      const now = attempt === 1 || fault === 'poison' ? fault : undefined;
      const writeError = now === 'poison' ? POISON_REASON : now === 'transient' ? TRANSIENT_REASON : undefined;
      const error = now === 'failed-after-write' ? TRANSIENT_REASON : writeError;
      const failures = fault === 'killed' || fault === 'rebalanced' ? 0 : attempt - 1;
      const receipt = { ...copy, group, attempt, failures, error };
      const span = startConsumer(subscriber, [receipt], instance + attempt - 1, at);
      const insert = handle(subscriber, span, writeError);
      if (now === 'failed-after-write') {
        const read = query(span, 'SELECT * FROM carriers', span.end);
        read.error = span.error = TRANSIENT_REASON;
        span.end = read.end + OVERHEAD_MS;
      }
      if (dialect.ending) Object.assign(span, { events: [{ name: dialect.ending(receipt), at: span.end }] });
      const [isKilled, row] = [now === 'killed', writeError === undefined ? insert : undefined];
      if (isKilled) killed.add(span);
      copy.message.deliveries.push({ subscriber, span, isKilled, publish: copy.publish, attempt, batchSize: 1, row });
      at = span.end + (now === 'rebalanced' ? REBALANCE_MS : RETRY_MS);
    }
  }

  /** Returns the batch's span. The first poison message ends the batch, and rolls it back. */
  function runBatch(subscriber: Subscriber, batch: readonly Copy[], attempt: number, at: number): RecordedSpan {
    const delivery = { group: subscriber.group, attempt, failures: attempt - 1, error: undefined };
    const receipts = batch.map((copy) => ({ ...copy, ...delivery }));
    const span = startConsumer(subscriber, receipts, attempt, at);
    let { end } = query(span, 'BEGIN', at + OVERHEAD_MS);
    const inserts: RecordedSpan[] = [];
    for (const copy of batch) {
      if (span.error !== undefined) break;
      const attributes = { 'order.id': copy.message.request.order };
      const step = recorder.start(span, 'handle order', end + OVERHEAD_MS, { attributes });
      inserts.push(handle(subscriber, step, faultOf(copy, subscriber) === 'poison' ? POISON_REASON : undefined));
      if (step.error !== undefined) span.error = step.error;
      end = step.end;
    }
    span.end = query(span, span.error === undefined ? 'COMMIT' : 'ROLLBACK', end + OVERHEAD_MS).end + OVERHEAD_MS;
    for (const [index, { message, publish: sent }] of batch.entries()) {
      const row = span.error === undefined ? inserts[index] : undefined;
      message.deliveries.push({
        subscriber,
        span,
        isKilled: false,
        publish: sent,
        attempt,
        batchSize: batch.length,
        row,
      });
    }
    return span;
  }

  /** Delivers a batch until it is acknowledged or dropped, and returns the end of its last delivery. */
  function deliverBatch(subscriber: Subscriber, batch: readonly Copy[], attempt: number, at: number): number {
    const { end, error } = runBatch(subscriber, batch, attempt, at);
    const isRebalanced = attempt === 1 && batch.some((copy) => faultOf(copy, subscriber) === 'rebalanced');
    if ((error === undefined && !isRebalanced) || attempt === MAX_DELIVERIES) return end;
    const parts = attempt >= MAX_BATCH_FAILURES ? batch.map((copy) => [copy]) : [batch];
    const next = end + (error === undefined ? REBALANCE_MS : RETRY_MS);
    return parts.reduce((from, part) => deliverBatch(subscriber, part, attempt + 1, from + QUEUE_MS), next);
  }

  function consume(subscriber: Subscriber): void {
    const own = copies.filter(({ topic }) => topic === subscriber.topic).sort((a, b) => a.publish.end - b.publish.end);
    if (subscriber.mode !== 'batch') {
      for (const [index, copy] of own.entries())
        for (const instance of subscriber.mode === 'broadcast' ? [0, 1] : [index % 2])
          deliver(subscriber, copy, instance);
      return;
    }
    for (let at = 0; own.length > 0;) {
      const batch = own.splice(0, batchSize(own));
      at = deliverBatch(subscriber, batch, 1, Math.max(at, batch.at(-1)!.publish.end) + QUEUE_MS);
    }
  }

  const messages = requests.map(serve);
  subscribers.forEach(consume);
  return { spans: recorder.spans.filter((span) => !killed.has(span)), messages };
}

function faultOf({ message }: Copy, { group }: Subscriber): ConsumerFault | undefined {
  const { fault } = message.request;
  return fault !== undefined && fault.kind !== 'published-twice' && fault.group === group ? fault.kind : undefined;
}

/** The second copy of a message is published much later, so it starts a new batch. */
function batchSize(waiting: readonly Copy[]): number {
  const next = waiting.slice(0, MAX_BATCH_SIZE);
  const repeated = next.findIndex((copy, index) => next.findIndex(({ id }) => id === copy.id) < index);
  return repeated < 0 ? next.length : repeated;
}
