/** The diagram has one lane for a broker, one arrow for a delivery, and the order of a publish and its writes. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import { rowName } from '../../../src/diagram/sequence/row-name';
import { mapSpans } from '../../../src/formats/spans/map';
import type { Span } from '../../../src/spans/span';
import { createTraceBuilder } from '../../../src/trace/builder';
import { span } from '../../span-analysis/spans';
import type { SpanOptions } from '../../span-analysis/spans';

const INSERT: SpanOptions = {
  kind: 'client',
  attributes: { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO orders VALUES ($1)' },
};
const toMessage = [{ trace: 't', id: 'message' }];

function messaging(system: string, kind: Span['kind'], operation?: string, more = {}): SpanOptions {
  const named = { 'messaging.system': system, 'messaging.destination.name': 'orders', ...more };
  const isConsumer = operation !== undefined && operation !== 'publish';
  return {
    kind,
    service: isConsumer ? 'shipping' : 'web',
    attributes: { ...named, ...(operation && { 'messaging.operation': operation }) },
  };
}

function drawn(spans: readonly Span[], story: boolean): { lanes: string[]; rows: string[] } {
  const builder = createTraceBuilder({ title: '', source: 'otlp' });
  runToEnd(mapSpans([span('root', 0, 60), ...spans], builder, { explain: { others: [] } }));
  const diagram = sequenceDiagramOf(runToEnd(sceneOf(builder.trace)), { story });
  return {
    lanes: diagram.heads.map(({ name }) => name[0]!).filter((name) => name !== 'client'),
    rows: diagram.rows.map((_, row) => rowName(diagram, row)),
  };
}

const RECORDINGS: Record<string, Span[]> = {
  servicebus: [
    span('root/message', 3, 3.1, messaging('servicebus', 'producer')),
    span('root/send', 4, 25, { ...messaging('servicebus', 'client', 'publish'), links: toMessage }),
    span('poll', 1, 39, { ...messaging('servicebus', 'client', 'receive'), trace: 'poll', links: toMessage }),
    span('message/process', 40, 80, messaging('servicebus', 'consumer', 'process')),
    span('process/complete', 50, 70, messaging('servicebus', 'client', 'settle')),
  ],
  kafka: [
    span('root/message', 3, 4, messaging('kafka', 'producer', 'publish')),
    span('poll', 1, 39, { ...messaging('kafka', 'consumer', 'receive'), trace: 'poll' }),
    span('poll/process', 40, 80, { ...messaging('kafka', 'consumer', 'process'), trace: 'poll', links: toMessage }),
  ],
  rabbitmq: [
    span('root/message', 3, 4, messaging('rabbitmq', 'producer', 'publish')),
    span('message/client', 8, 8.3, {
      ...messaging('rabbitmq', 'consumer', 'process', { 'messaging.rabbitmq.routing_key': 'paid' }),
      name: 'shipping.q process',
      scope: 'io.opentelemetry.rabbitmq-2.7',
    }),
    span('message/listener', 9, 20, messaging('rabbitmq', 'consumer', 'process')),
  ],
};

describe.for(Object.entries(RECORDINGS))('%s', ([broker, spans]) => {
  it.for([true, false])('has one lane, with story: %s', (story) => {
    expect(drawn(spans, story).lanes.sort()).toEqual([broker, 'shipping', 'web']);
  });

  it('delivers its message once', () => {
    expect(drawn(spans, true).rows.filter((row) => row.startsWith(`${broker} to shipping`))).toHaveLength(1);
  });
});

describe('a poll that records a delivery again', () => {
  const publish = span('root/message', 3, 4, messaging('kafka', 'producer', 'publish'));
  const poll = { ...messaging('kafka', 'consumer', 'receive'), trace: 'poll', links: toMessage };
  const handler = messaging('kafka', 'consumer', 'process');
  const saysSame = (spans: readonly Span[], story: boolean): boolean[] =>
    drawn([publish, ...spans], story).rows.flatMap((row) =>
      row.startsWith('kafka to shipping') ? row.includes('same delivery') : [],
    );

  it('refers to that delivery only if its arrow is not folded', () => {
    const spans = [span('poll', 5, 9, { ...poll, failed: true }), span('message/process', 40, 80, handler)];
    expect([saysSame(spans, true), saysSame(spans, false)]).toEqual([[false], [true, false]]);
  });

  it.for([true, false])('does not refer to a handler without an arrow, with story: %s', (story) => {
    const spans = [
      span('poll', 5, 9, poll),
      span('poll/process', 40, 80, { ...handler, trace: 'poll', links: toMessage }),
    ];
    expect(saysSame(spans, story)).toEqual([false]);
  });
});

it('draws a write that follows the publish of a failed consumer’s message', () => {
  const call = { service: 'shipping', kind: 'client', attributes: { 'http.request.method': 'GET' } } as const;
  const { rows } = drawn(
    [
      span('root/message', 2, 4, messaging('kafka', 'producer', 'publish')),
      span('root/insert', 40, 43, INSERT),
      span('message/process', 10, 25, { ...messaging('kafka', 'consumer', 'process'), failed: true }),
      span('process/get', 11, 21, { ...call, failed: true, message: 'no such order', peer: 'stock' }),
    ],
    true,
  );
  expect(rows.join('\n')).toMatch(/web to kafka[^]*the failure begins here[^]*web to postgresql.*INSERT/);
});
