/** Generates OTLP files of a shop that publishes each order, and of a worker that consumes the orders. */
import { addTo } from '../../src/base/structures/collections';

type Fields = Readonly<Record<string, string | number>>;

interface Recorded {
  readonly service: string;
  readonly span: object;
}

interface SpanOptions {
  readonly parent?: number;
  readonly error?: string | undefined;
  readonly links?: readonly object[];
}

export interface BatchOptions {
  readonly hasLinks?: boolean;
  /** Each statement of a batch records the ID of its order. */
  readonly namesOrders?: boolean;
  readonly error?: string;
}

const [SERVER, CLIENT, PRODUCER, CONSUMER] = [2, 3, 4, 5];
const BATCH_SIZE = 100;
const SPANS_PER_LINE = 200;
/** The IDs of the worker's spans and traces begin here. */
const WORKER = 1e7;
const INSERT = { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO ledger (id) VALUES ($1)' };

/** Each order has three spans. */
export function batchedOrders(orders: number, { hasLinks = true, namesOrders, error }: BatchOptions = {}): Buffer {
  const batch = (n: number): Recorded[] => {
    const members = range(BATCH_SIZE, (k) => [n * BATCH_SIZE + k]);
    const [id, at] = [WORKER + n, 2 * (n + 1) * BATCH_SIZE + 10];
    const links = hasLinks ? members.map((order) => idsOf(order, 2 * order + 1)) : [];
    const insert = (order: number, k: number): Recorded => {
      const fields = { ...INSERT, ...(namesOrders === true && { 'order.id': orderId(order) }) };
      return spanOf('worker', id, 2 * WORKER + order, 'INSERT', CLIENT, [at + k + 1, 0.5], fields, { parent: id });
    };
    return [consumerOf(id, id, [at, BATCH_SIZE + 2], { error, links }), ...members.map(insert)];
  };
  return otlpLines([...range(orders, requestOf), ...range(orders / BATCH_SIZE, batch)]);
}

/** Each consumer continues the trace of its order. Each order has four spans. */
export function singleOrders(orders: number): Buffer {
  return otlpLines(
    range(orders, (n) => [
      ...requestOf(n),
      consumerOf(n, WORKER + n, [2 * n + 3, 3], { parent: 2 * n + 1 }),
      spanOf('worker', n, 2 * WORKER + n, 'INSERT', CLIENT, [2 * n + 4, 1], INSERT, { parent: WORKER + n }),
    ]),
  );
}

/** One request publishes all messages. Every thousandth consumer fails with an error of its own. */
export function oneRequestWithMessages(messages: number): Buffer {
  const errorOf = (n: number): string | undefined => (n % 1000 === 0 ? `no ${'x'.repeat(1 + n / 1000)}` : undefined);
  return otlpLines([
    spanOf('shop', 0, 0, 'POST /import', SERVER, [0, 3 * messages + 9], { 'http.request.method': 'POST' }),
    ...range(messages, (n) => [
      spanOf('shop', 0, n + 1, 'send orders', PRODUCER, [3 * n + 1, 1], kafka('send'), { parent: 0 }),
      consumerOf(0, WORKER + n, [3 * n + 3, 2], { parent: n + 1, error: errorOf(n) }),
    ]),
  ]);
}

/** The file has the request of only one link. */
export function batchWithLinks(count: number): Buffer {
  const links = range(count, (order) => [idsOf(order, 2 * order + 1)]);
  return otlpLines([...requestOf(0), consumerOf(WORKER, WORKER, [10, 10], { error: 'disk full', links })]);
}

/** Two consecutive requests have the same order. */
export function orderId(request: number): number {
  return 100_000 + (request >> 1);
}

function requestOf(n: number): Recorded[] {
  const fields = { 'http.request.method': 'POST', 'http.response.status_code': 200, 'order.id': orderId(n) };
  return [
    spanOf('shop', n, 2 * n, 'POST /orders', SERVER, [2 * n, 5], fields),
    spanOf('shop', n, 2 * n + 1, 'send orders', PRODUCER, [2 * n + 1, 1], kafka('send'), { parent: 2 * n }),
  ];
}

function consumerOf(trace: number, id: number, times: [number, number], options: SpanOptions): Recorded {
  return spanOf('worker', trace, id, 'process orders', CONSUMER, times, kafka('process'), options);
}

function kafka(operation: string): Fields {
  return { 'messaging.system': 'kafka', 'messaging.destination.name': 'orders', 'messaging.operation.type': operation };
}

function spanOf(
  service: string,
  trace: number,
  id: number,
  name: string,
  kind: number,
  [startMs, durationMs]: [number, number],
  fields: Fields,
  { parent, error, links }: SpanOptions = {},
): Recorded {
  const nanos = (ms: number): string => String(1_760_000_000_000_000_000n + BigInt(ms * 1e6));
  const span = {
    ...idsOf(trace, id),
    parentSpanId: parent === undefined ? undefined : idsOf(trace, parent).spanId,
    name,
    kind,
    startTimeUnixNano: nanos(startMs),
    endTimeUnixNano: nanos(startMs + durationMs),
    attributes: attributesOf(fields),
    status: error === undefined ? undefined : { code: 2, message: error },
    links,
  };
  return { service, span };
}

function idsOf(trace: number, span: number): { traceId: string; spanId: string } {
  return { traceId: (trace + 1).toString(16).padStart(32, '0'), spanId: (span + 1).toString(16).padStart(16, '0') };
}

function attributesOf(fields: Fields): object[] {
  return Object.entries(fields).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: value } : { stringValue: value },
  }));
}

function otlpLines(all: readonly Recorded[]): Buffer {
  const lines = range(Math.ceil(all.length / SPANS_PER_LINE), (n) => {
    const byService = new Map<string, Recorded[]>();
    for (const each of all.slice(n * SPANS_PER_LINE, (n + 1) * SPANS_PER_LINE)) addTo(byService, each.service, each);
    const resourceSpans = Array.from(byService, ([service, own]) => ({
      resource: { attributes: attributesOf({ 'service.name': service }) },
      scopeSpans: [{ spans: own.map(({ span }) => span) }],
    }));
    return [`${JSON.stringify({ resourceSpans })}\n`];
  });
  return Buffer.from(lines.join(''));
}

function range<T>(length: number, itemsAt: (n: number) => readonly T[]): T[] {
  return Array.from({ length }, (_, n) => itemsAt(n)).flat();
}
