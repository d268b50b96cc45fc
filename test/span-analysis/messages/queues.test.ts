/** One queue cannot broadcast, and several spans may record one delivery. */
import { describe, expect, it } from 'vitest';
import type { Attributes, Span } from '../../../src/spans/span';
import { explain, span } from '../spans';

const INSERT = { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO shipments VALUES ($1)' };
const RABBIT = { 'messaging.system': 'rabbitmq', 'messaging.destination.name': 'shop' };
const AMQPLIB = '@opentelemetry/instrumentation-amqplib';
const PAID = { ...RABBIT, 'messaging.rabbitmq.routing_key': 'order.paid' };

function delivery(id: string, at: number, machine: string, name: string, attributes: Attributes): Span[] {
  const on = { service: 'shipping', machine };
  return [
    span(`p/${id}`, at, at + 10, { ...on, kind: 'consumer', name, attributes, scope: AMQPLIB }),
    span(`${id}/${id}-insert`, at + 1, at + 5, { ...on, kind: 'client', attributes: INSERT }),
  ];
}

function report(attributes: Attributes, ...spans: readonly Span[]): { texts: string[]; deliveries: unknown } {
  const { findings, messages } = explain(
    span('root', 0, 9),
    span('root/p', 1, 2, { kind: 'producer', attributes }),
    ...spans,
  );
  return {
    texts: findings.map(({ text }) => text),
    deliveries: (messages as { deliveries: unknown }[])[0]!.deliveries,
  };
}

describe.for([300, 30_000])('a second instance that gets the message after %i ms', (at) => {
  const textsOf = (attributes: Attributes, first: string, second = first): string[] =>
    report(attributes, ...delivery('a', 20, 'a', first, attributes), ...delivery('b', at, 'b', second, attributes))
      .texts;
  const queueOf = (system: string): Attributes => ({
    'messaging.system': system,
    'messaging.destination.name': 'orders',
    'messaging.message.id': 'm-1',
  });

  it.for<[Attributes, string]>([
    [queueOf('aws_sqs'), 'orders process'],
    [queueOf('AmazonSQS'), 'orders process'],
    [queueOf('servicebus'), 'orders process'],
  ])('from one queue writes twice: %o', ([attributes, name]) => {
    const texts = textsOf(attributes, name);
    expect(texts[0]).toMatch(/^INSERT shipments was written twice/);
    expect(texts.join()).not.toContain('broadcast');
  });

  it.for<[Attributes, string, string?]>([
    [queueOf('kafka'), 'orders process'],
    [queueOf('gcp_pubsub'), 'orders process'],
    [PAID, 'events.stream process'],
    [PAID, 'shop process'],
    [PAID, 'order.paid process'],
    [PAID, 'shop.order.paid process'],
    [PAID, '<generated> process'],
    [PAID, 'web-1 process', 'web-2 process'],
  ])('may have its own copy: %o, %s', ([attributes, first, second]) => {
    expect(textsOf(attributes, first, second).join()).not.toMatch(/was (?:written|delivered) twice/);
  });
});

it('takes no name of a hand-written span for a queue', () => {
  const spans = ['a', 'b', 'c'].flatMap((id, n) => delivery(id, 20 + n, id, 'PriceChanged process', PAID));
  expect(report(PAID, ...spans.map((each) => ({ ...each, scope: 'shop' }))).texts).toEqual([]);
});

describe('the spans of RabbitMQ’s client and of a listener', () => {
  const pair = (id: string, at: number, machine: string, queue: string): Span[] => [
    { ...delivery(`${id}-client`, at, machine, `${queue} process`, PAID)[0]!, end: (at + 0.3) * 1e6 },
    ...delivery(id, at + 1, machine, 'order.paid process', RABBIT),
  ];

  it('are one delivery', () => {
    expect(report(PAID, ...pair('a', 20, 'a', 'q'))).toMatchObject({
      texts: [],
      deliveries: [{ span: 'a', number: 1 }],
    });
  });

  it('are one delivery for each queue', () => {
    expect(report(PAID, ...pair('a', 20, 'a', 'mail'), ...pair('b', 50, 'a', 'sms'))).toMatchObject({
      texts: [],
      deliveries: [{ number: 1 }, { number: 1 }],
    });
  });

  it('show a redelivery from one queue', () => {
    const { texts } = report(PAID, ...pair('a', 20, 'a', 'q'), ...pair('b', 50, 'a', 'q'));
    expect(texts[0]).toMatch(/^INSERT shipments was written twice/);
  });

  it('are two deliveries in two processes', () => {
    const [client] = pair('a', 20, 'a', 'q');
    expect(report(PAID, client!, ...pair('b', 20, 'b', 'q').slice(1)).deliveries).toHaveLength(2);
  });
});

it.for([true, false])('a consumer without an ID is a redelivery only if the last settlement failed: %s', (failed) => {
  const bus = { 'messaging.system': 'servicebus', 'messaging.destination.name': 'orders' };
  const attributes = { ...bus, 'messaging.operation': 'settle' };
  const settle = span('a/settle', 26, 29, { service: 'shipping', machine: 'a', kind: 'client', attributes, failed });
  const { texts } = report(
    bus,
    ...delivery('a', 20, 'a', 'run', bus),
    settle,
    ...delivery('b', 60_000, 'a', 'run', bus),
  );
  expect(texts.some((text) => text.startsWith('INSERT shipments was written twice'))).toBe(failed);
});
