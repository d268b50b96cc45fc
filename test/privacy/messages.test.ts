/** What a shared copy says about the messages of a broker. */
import { expect, test } from 'vitest';
import { quotationsOf, sharedCopy } from '../../src/sharing/shared-copy';
import { sharedExplanationOf } from '../../src/trace/shared-trace';
import { findingText } from '../../src/trace/span-report/text';
import type { Trace } from '../../src/trace/trace';
import { open } from '../formats/drawn';

/** A message is published twice with a failure between, and a consumer gets both copies. */
function traceWith(routingKey: string): Trace {
  const tags = {
    'messaging.system': 'rabbitmq',
    'messaging.destination.name': 'shop',
    'messaging.rabbitmq.routing_key': routingKey,
    'messaging.message.id': 'secretid',
    'messaging.consumer.group.name': 'secretgroup',
  };
  const spanOf = (id: number, parent: number, serviceName: string, fields: object): object => ({
    traceId: 'a'.repeat(16),
    id: String(id).padStart(16, '0'),
    ...(parent > 0 && { parentId: String(parent).padStart(16, '0') }),
    timestamp: 1_790_000_000_000_000 + id * 10_000,
    duration: parent > 0 ? 5000 : 100_000,
    localEndpoint: { serviceName },
    ...fields,
  });
  const [publish, process] = [
    { kind: 'PRODUCER', name: 'publish shop', tags },
    { kind: 'CONSUMER', name: 'process mails', tags },
  ];
  const spans = [
    spanOf(1, 0, 'orders', { kind: 'SERVER', name: 'checkout' }),
    spanOf(2, 1, 'orders', publish),
    spanOf(3, 1, 'orders', { name: 'mark', tags: { error: 'row of secretuser is locked' } }),
    spanOf(4, 1, 'orders', publish),
    spanOf(5, 2, 'mailer', process),
    spanOf(6, 4, 'mailer', process),
  ];
  return open(JSON.stringify(spans)).trace;
}

test.for([
  ['order.paid', 'order.paid'],
  ['order.48213.paid', expect.stringMatching(/^order/)],
  ['order.x48213y', 'message'],
  ['secretname@example.org', 'message'],
  ['to "secretname" now', expect.stringMatching(/^to/)],
])('the routing key %s has no value in a copy, and neither has the ID or the group', ([key, name]) => {
  const explanation = sharedExplanationOf(sharedCopy(traceWith(key)))!;
  expect(explanation.messages).toMatchObject([
    { name, broker: 'rabbitmq', deliveries: [{ number: 1 }, { number: 2 }] },
  ]);
  expect(findingText(explanation.findings[0]!)).toMatch(/was published twice.* Between the publishes, mark failed/);
  expect(JSON.stringify(explanation)).not.toMatch(/secret|48213/);
});

test('the author can restore the name of a message', () => {
  const trace = traceWith('order.x48213y');
  const { key } = quotationsOf(trace).find(({ text }) => text === 'order.x48213y')!;
  expect(sharedExplanationOf(sharedCopy(trace, new Set([key])))!.messages[0]!.name).toBe('order.x48213y');
});
