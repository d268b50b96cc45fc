/** Generates the requests of a shop in virtual time, with the truth about each order. Times are in milliseconds. */
import type { OrderFact } from '../../../src/span-analysis/follow/order-fact';
import { encode } from '../programs/encode';
import { seededDice } from '../programs/generate';
import type { Spelling } from '../programs/program';
import { createRecorder } from '../programs/recorder';
import type { RecordedSpan } from '../programs/recorder';
import { MESSAGING_DIALECTS } from '../programs/traffic/dialects';

export type Race = OrderFact['kind'];

export const RACES: readonly Race[] = [
  'overtaken',
  'read-then-write',
  'read-then-fill',
  'other-server',
  'after-commit',
  'no-consumer',
];

export interface TrueOrder {
  readonly id: string;
  /** The trace IDs of its requests, in the order of their start. */
  readonly requests: string[];
  /** The call that the statement about its race must mark. */
  marked?: RecordedSpan;
}

export interface Shop {
  readonly spans: readonly RecordedSpan[];
  /** Only the first order has the race. */
  readonly orders: readonly TrueOrder[];
}

/** A request that is running. Each step starts at `at`, and advances it. */
interface Handler {
  readonly span: RecordedSpan;
  at: number;
}

const SPELLING: Spelling = {
  format: 'otlp',
  calls: 'http',
  errors: 'status',
  wrapsErrors: false,
  hasHandlerSpans: false,
};
const [PRIMARY, REPLICA] = ['db-1', 'db-2'];
const ORDER_COUNT = 6;
const FIRST_ORDER = 1101;
const UPDATE_ORDER = 'UPDATE orders SET note = $1 WHERE id = $2';
const SELECT_ORDER = 'SELECT * FROM orders WHERE id = $1';

export function encodeShop(spans: readonly RecordedSpan[]): Uint8Array {
  return new TextEncoder().encode(encode(spans, SPELLING));
}

/** Without `race`, the requests of one order never overlap. Those of different orders always do. */
export function generateShop(seed: number, race?: Race): Shop {
  const { below, pick } = seededDice(seed);
  const dialect = MESSAGING_DIALECTS[seed % MESSAGING_DIALECTS.length]!;
  const { spans, start } = createRecorder(SPELLING);
  const orders = Array.from({ length: ORDER_COUNT }, (_, n): TrueOrder => ({ id: `${FIRST_ORDER + n}`, requests: [] }));
  let [traceCount, lastEnd] = [0, 0];
  const newTrace = (): string => (++traceCount).toString(16).padStart(32, 'a');

  /** Each request records its order in one way, beside the digits of other orders. */
  function request(order: TrueOrder, method: string, at: number, body: (handler: Handler) => void): void {
    const place = pick([...(method === 'POST' ? [] : ['path']), 'query', 'attribute', 'log']);
    const other = (): number => Number(pick(orders).id);
    const route = place === 'path' ? '/orders/:id' : '/checkout';
    const attributes = {
      'http.request.method': method,
      'http.route': route,
      'url.path': route.replace(':id', order.id),
      'http.response.status_code': 200,
      'client.port': other(),
      duration_ms: other(),
      coupon: other(),
      ...(place === 'query' && { 'url.query': `limit=${other()}&order_id=${order.id}` }),
      ...(place === 'attribute' && { 'shop.order.id': order.id }),
    };
    const fields = place === 'log' ? { orderId: Number(order.id) } : {};
    const events = [{ name: `waited ${other()} ms behind order ${other()}`, at, fields }];
    const server = { kind: 'server', attributes, events } as const;
    const root = start(undefined, `${method} ${route}`, at, { ...server, service: 'gateway', trace: newTrace() });
    const client = start(root, method, at + 1, { kind: 'client', attributes: { 'http.response.status_code': 200 } });
    const instance = `web-${below(2)}`;
    const span = start(client, `${method} ${route}`, at + 2, { ...server, service: 'web', instance });
    const handler = { span, at: at + 3 };
    body(handler);
    [span.end, client.end, root.end] = [handler.at, handler.at + 1, handler.at + 2];
    lastEnd = Math.max(lastEnd, root.end);
    order.requests.push(root.trace!);
  }

  function call(handler: Handler, text: string, ms = 3 + below(10), host = PRIMARY): RecordedSpan {
    const store = /^(?:GET|SET|DEL) /.test(text) ? ['redis', 'cache'] : ['postgresql', host];
    const attributes = { 'db.system.name': store[0]!, 'server.address': store[1]!, 'db.query.text': text };
    const end = handler.at + ms;
    const span = start(handler.span, text.split(' ')[0]!, handler.at, { kind: 'client', attributes, end });
    handler.at = end + 1;
    return span;
  }

  function publish(
    handler: Handler,
    topic: string,
    service?: string,
    body?: (consumer: Handler) => void,
  ): RecordedSpan {
    const envelope = { topic, id: `e${spans.length}`, brokerId: `m${spans.length}`, offset: spans.length };
    const sent = start(handler.span, '', handler.at, { kind: 'producer', ...dialect.producer(envelope) });
    sent.end = ++handler.at;
    if (service === undefined) return sent;
    const receipt = { ...envelope, group: service, attempt: 1, failures: 0, error: undefined };
    const fields = {
      kind: 'consumer',
      service,
      instance: `${service}-${below(2)}`,
      ...dialect.consumer(receipt),
    } as const;
    const at = sent.end + 3 + below(5);
    const span = dialect.startsTrace
      ? start(undefined, '', at, { ...fields, trace: newTrace(), links: [{ id: sent.id, trace: sent.trace }] })
      : start(sent, '', at, fields);
    const consumer = { span, at: at + 1 };
    body!(consumer);
    lastEnd = Math.max(lastEnd, (span.end = consumer.at));
    return sent;
  }

  // Each operation returns the call with which it can take part in a race. `delay` precedes that call.
  type Operation = (order: TrueOrder, at: number, delay?: number) => RecordedSpan;
  const operation =
    (method: string, body: (handler: Handler, order: TrueOrder, delay: number) => RecordedSpan): Operation =>
    (order, at, delay = below(30)) => {
      let last: RecordedSpan | undefined;
      request(order, method, at, (handler) => (last = body(handler, order, delay)));
      return last!;
    };
  const after = (handler: Handler, delay: number): Handler => Object.assign(handler, { at: handler.at + delay });
  const create = operation('POST', (handler) => {
    const insert = call(handler, 'INSERT INTO orders VALUES ($1)');
    publish(handler, 'order.placed', 'shipping', (consumer) => call(consumer, 'INSERT INTO shipments VALUES ($1)'));
    publish(handler, 'order.mailed', 'mailer', (consumer) => call(consumer, 'INSERT INTO mails VALUES ($1)'));
    return insert;
  });
  const move = operation('PUT', (handler, _, delay) => {
    let update: RecordedSpan | undefined;
    publish(handler, 'order.moved', 'shipping', (consumer) => {
      update = call(after(consumer, delay), 'UPDATE shipments SET address = $1 WHERE order_id = $2');
    });
    return update!;
  });
  const edit = operation('PUT', (handler, _, delay) => {
    call(handler, SELECT_ORDER);
    return call(after(handler, delay), UPDATE_ORDER);
  });
  const view = operation('GET', (handler, { id }, delay) => {
    call(handler, `GET order:${id}`);
    call(handler, SELECT_ORDER);
    return call(after(handler, delay), `SET order:${id} ?`);
  });
  const invalidate = operation('PUT', (handler, { id }) => {
    call(handler, `UPDATE orders SET total = 0 WHERE id = ${id}`);
    return call(handler, `DEL order:${id}`);
  });
  const hold = operation('POST', (handler, _, delay) => {
    call(handler, 'BEGIN');
    call(handler, 'UPDATE orders SET paid = true WHERE id = $1');
    return call(after(handler, delay), 'COMMIT');
  });
  const write = operation('PUT', (handler, _, ms) => call(handler, UPDATE_ORDER, ms + 1));
  const readReplica = operation('GET', (handler) => call(handler, SELECT_ORDER, 4, REPLICA));
  const refuse = operation('POST', (handler) => publish(handler, 'order.refused'));

  const plant: Record<Race, (order: TrueOrder, at: number) => RecordedSpan> = {
    overtaken: (order, at) => [move(order, at, 400 + below(2000)), move(order, at + 100)][0]!,
    'read-then-write': (order, at) => [edit(order, at, 400 + below(2000)), edit(order, at + 100)][0]!,
    'read-then-fill': (order, at) => [view(order, at, 400 + below(2000)), invalidate(order, at + 100)][0]!,
    'other-server': (order, at) => readReplica(order, write(order, at).end + 20 + below(800)),
    'after-commit': (order, at) => write(order, at + 100, hold(order, at, 400 + below(2000)).end - (at + 100) + 5),
    'no-consumer': refuse,
  };

  for (const order of orders) {
    lastEnd = below(50);
    create(order, lastEnd);
    const raceAt = order === orders[0] && race !== undefined ? below(6) : -1;
    for (let step = 0; step < 6; step++) {
      const next = pick([move, move, edit, edit, view, invalidate, hold, write, readReplica]);
      // A read from a replica soon after a write is a fact, even if no requests overlap.
      next(order, lastEnd + (next === readReplica ? 1200 : 30 + below(200)));
      if (step === raceAt) order.marked = plant[race!](order, lastEnd + 1200);
    }
  }
  // The recording continues, so that no message is still on its way.
  start(undefined, 'GET /health', 60_000, { kind: 'server', service: 'gateway', trace: newTrace(), end: 60_001 });
  return { spans, orders };
}

/** Gives each process a clock that is up to 3 s wrong. */
export function withSkewedClocks(spans: readonly RecordedSpan[], seed: number): RecordedSpan[] {
  const { below } = seededDice(seed);
  const offsets = new Map<string, number>();
  return spans.map((span) => {
    const process = `${span.service} ${span.instance}`;
    const offset = offsets.get(process) ?? offsets.set(process, below(6000) - 3000).get(process)!;
    return { ...span, start: span.start + offset, end: span.end + offset };
  });
}

export function withHalfOfTraces(spans: readonly RecordedSpan[], seed: number): RecordedSpan[] {
  const { below } = seededDice(seed);
  const kept = new Set([...new Set(spans.map(({ trace }) => trace))].filter(() => below(2) === 0));
  return spans.filter(({ trace, name }) => kept.has(trace) || name === 'GET /health');
}
