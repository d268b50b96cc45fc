/** The rules by which spans become messages, each with the cases that it must not claim. */
import { describe, expect, it } from 'vitest';
import type { Attributes, Link, Span } from '../../../src/spans/span';
import { explain, span } from '../spans';
import type { SpanOptions } from '../spans';

const ROOT = span('root', 0, 10);
const RABBIT = { 'messaging.system': 'rabbitmq', 'messaging.destination.name': 'shop' };
const PAID = { ...RABBIT, 'messaging.rabbitmq.routing_key': 'order.paid', 'messaging.message.id': 'm-1' };
const FAILED = { failed: true, message: 'no address' };
const query = (text: string): SpanOptions => ({
  kind: 'client',
  attributes: { 'db.system.name': 'postgresql', 'db.query.text': text },
});
const INSERT = query('INSERT INTO shipments VALUES ($1)');
const on = (machine: string): SpanOptions => ({ service: 'shipping', machine });

function publish(id: string, at: number, attributes: Attributes = PAID, options: SpanOptions = {}): Span {
  return span(`root/${id}`, at, at + 1, { kind: 'producer', name: 'publish shop', attributes, ...options });
}

/** A consumer with an INSERT. `path` is `publish/id`. */
function delivery(path: string, at: number, machine: string, options: SpanOptions = {}): Span[] {
  const id = path.split('/').at(-1)!;
  return [
    span(path, at, at + 10, { ...on(machine), kind: 'consumer', name: 'process', attributes: PAID, ...options }),
    span(`${id}/${id}-insert`, at + 1, at + 5, { ...on(machine), ...INSERT }),
  ];
}

const killed = (id: string, at: number, machine: string): Span[] => delivery(id, at, machine).slice(1);
const link = (id: string, attributes?: Attributes): Link => ({ trace: 't', id, ...(attributes && { attributes }) });

function batch(id: string, at: number, links: readonly Link[], options: SpanOptions = {}): Span[] {
  return delivery(id, at, 'a', { attributes: RABBIT, links, ...options }).map((each) => ({ ...each, trace: id }));
}

const textsOf = (...spans: readonly Span[]): string[] => explain(ROOT, ...spans).findings.map(({ text }) => text);

function countsOf(...spans: readonly Span[]): object[] {
  return explain(ROOT, ...spans).findings.flatMap(({ queueMessage }) => queueMessage ?? []);
}

describe('the name of a message', () => {
  it.for<[string, Attributes]>([
    ['shop', RABBIT],
    ['order.paid', PAID],
    ['order.?.paid', { ...PAID, 'messaging.rabbitmq.routing_key': 'order.116.paid' }],
    ['send_mail', { ...PAID, 'celery.task_name': 'send_mail' }],
  ])('is %s, also in the row of its publish', ([name, attributes]) => {
    expect(explain(ROOT, publish('p', 1, attributes)).messages).toMatchObject([{ name, broker: 'rabbitmq' }]);
    expect(textsOf(publish('p', 1, attributes, FAILED))[0]).toContain(`publish ${name} failed`);
  });
});

describe('two publishes', () => {
  const mark = span('root/mark', 2, 3, { ...query('UPDATE outbox SET sent = true'), failed: true, message: 'lock' });

  it('of one ID are no redelivery, and the finding quotes the failure between them', () => {
    const deliveries = [...delivery('p/a', 20, 'a'), ...delivery('q/b', 21, 'b')];
    const [first, ...others] = textsOf(publish('p', 1), mark, publish('q', 4), ...deliveries);
    expect(first).toBe(
      'INSERT shipments was written twice. shipping ran the handler “process” twice for the order.paid message “m-1”, which was ' +
        'published twice. Between the publishes, UPDATE outbox failed: “lock”.',
    );
    expect(others.join()).not.toContain('delivered');
  });

  it('are reported without a consumer, and quote no failure that followed both', () => {
    expect(textsOf(publish('p', 0), publish('q', 1), { ...mark, start: 5e6, end: 6e6 })[0]).toBe(
      'web published the order.paid message “m-1” twice.',
    );
  });

  it.for<[string, Span]>([
    ['another ID', publish('q', 4, { ...PAID, 'messaging.message.id': 'm-2' })],
    ['another routing key', publish('q', 4, { ...PAID, 'messaging.rabbitmq.routing_key': 'order.dead' })],
    ['a failure', publish('q', 4, PAID, FAILED)],
    ['two spans of one publish', { ...publish('q', 1), parent: 'p' }],
  ])('are not counted with %s', ([, second]) => expect(countsOf(publish('p', 1), second)).toEqual([]));
});

describe('a killed consumer', () => {
  it('is the first delivery of a write that may have been written twice', () => {
    expect(textsOf(publish('p', 1), ...killed('lost', 20, 'a'), ...delivery('p/b', 40, 'b'))).toEqual([
      expect.stringMatching(/^INSERT shipments ran twice, and may have written twice\..* Delivery 1 has calls but no/),
    ]);
  });

  it('counts once for each run', () => {
    const runs = [...killed('x', 20, 'a'), ...killed('y', 40, 'b'), ...delivery('p/c', 60, 'c')];
    expect(countsOf(publish('p', 1), ...runs)).toMatchObject([{ delivered: 3 }]);
  });

  it('is told by its calls from another handler that ran in its process', () => {
    const select = (path: string, at: number, machine: string): Span =>
      span(path, at, at + 1, { ...on(machine), ...query('SELECT 1 FROM orders') });
    const audit = [delivery('p/audit', 18, 'a', { name: 'audit' })[0]!, select('audit/read', 19, 'a')];
    const runs = [
      select('x/x-read', 20, 'a'),
      ...killed('x', 20, 'a'),
      ...delivery('p/b', 40, 'b'),
      select('b/r', 40, 'b'),
    ];
    expect(textsOf(publish('p', 1), ...audit, ...runs)).toEqual([
      expect.stringContaining('ran the handler “process” twice'),
    ]);
  });

  it('repeats the write of a service that it has called', () => {
    const post: SpanOptions = { kind: 'client', attributes: { 'http.request.method': 'POST', 'url.path': '/labels' } };
    const run = (handler: string, at: number, machine: string): Span[] => [
      span(`${handler}/${handler}-call`, at, at + 8, { ...on(machine), ...post, isOk: true }),
      span(`${handler}-call/${handler}-server`, at + 1, at + 7, { ...post, kind: 'server', service: 'labels' }),
      span(`${handler}-server/${handler}-row`, at + 2, at + 6, { ...INSERT, service: 'labels' }),
    ];
    const spans = [publish('p', 1), ...run('lost', 20, 'a'), delivery('p/b', 40, 'b')[0]!, ...run('b', 41, 'b')];
    expect(textsOf(...spans)).toEqual([expect.stringMatching(/^INSERT shipments ran twice, and may have written/)]);
  });

  it.for<[string, Span[]]>([
    ['makes other calls', [{ ...killed('lost', 20, 'a')[0]!, ...query('DELETE FROM carts') }]],
    ['ran before the publish', killed('lost', -20, 'a')],
    ['is inside the recorded handler', killed('lost', 42, 'b')],
    ['fits an undelivered message', [...killed('x', 20, 'a'), publish('q', 3, { ...PAID, 'messaging.message.id': 2 })]],
  ])('is no delivery of the message if it %s', ([, spans]) => {
    expect(countsOf(publish('p', 1), ...spans, ...delivery('p/b', 40, 'b'))).toEqual([]);
  });
});

describe('deliveries to two instances', () => {
  const both = (at: number, attributes: Attributes = PAID): Span[] => [
    publish('p', 1),
    ...delivery('p/a', 20, 'a', { attributes }),
    ...delivery('p/b', at, 'b', { attributes }),
  ];

  it('are a broadcast if they are close', () => expect(textsOf(...both(40))).toEqual([]));

  it('may be a broadcast if they are not', () => {
    const [duplicate, retry] = textsOf(...both(5000));
    expect(duplicate).toContain('may have written twice');
    expect(retry).toContain('may have been delivered twice');
  });

  it('are a redelivery in one consumer group', () => {
    const [duplicate, retry] = textsOf(...both(40, { ...PAID, 'messaging.consumer.group.name': 'shipping' }));
    expect(duplicate).toContain('was written twice');
    expect(retry).toContain('was delivered twice');
  });

  it('count for each subscriber of a broadcast that was published twice', () => {
    const again = [publish('q', 3), ...delivery('q/c', 60, 'a'), ...delivery('q/d', 61, 'b')];
    const twice = { published: 2, delivered: 2 };
    expect(countsOf(...both(21), ...again)).toMatchObject([twice, twice]);
  });
});

describe('a batch', () => {
  const others = [{ trace: 'other', id: 'x' }];

  it('is a delivery of each message that it links, and its equal writes prove nothing', () => {
    const batches = [20, 40, 60].flatMap((at) => batch(`b${at}`, at, [...others, link('p')]));
    const [duplicate, retry] = textsOf(publish('p', 1), ...batches);
    expect(duplicate).toContain('may have written 3 times');
    expect(retry).toContain('was delivered 3 times to shipping process, in batches of up to 2 messages.');
  });

  it('has one finding for the messages that fail together, with the highest count', () => {
    const second = publish('q', 3, { ...PAID, 'messaging.message.id': 'm-2' });
    const handlers = [
      ...batch('b1', 20, [link('p'), link('q')], FAILED),
      ...batch('b2', 40, [link('p'), link('q')], FAILED),
      ...batch('b3', 60, [link('q')], FAILED),
    ].filter(({ kind }) => kind === 'consumer');
    expect(countsOf(publish('p', 1), second, ...handlers)).toMatchObject([{ id: 'm-2', delivered: 3 }]);
  });

  it('names its messages by the IDs on its links', () => {
    const poll = (id: string, at: number, messages: readonly string[]): Span =>
      span(`root/${id}`, at, at + 1, {
        kind: 'consumer',
        name: 'receive',
        attributes: { 'messaging.system': 'aws_sqs', 'messaging.operation.type': 'receive' },
        links: messages.map((each) => link('unrecorded', { 'messaging.message.id': each })),
      });
    expect(countsOf(poll('a', 1, ['1', '2']), poll('b', 4, ['2', '3']))).toContainEqual(
      expect.objectContaining({ id: '2', delivered: 2 }),
    );
    expect(countsOf(poll('a', 1, ['1', '2']), poll('b', 4, ['3', '4']))).toEqual([]);
  });
});

describe('a recorded count', () => {
  it.for<Attributes>([
    { 'gcp.pubsub.message.delivery_attempt': 3 },
    { 'messaging.servicebus.message.delivery_count': '3' },
    { 'celery.retries': 2 },
  ])('counts the deliveries without a span: %o', (count) => {
    const [text] = textsOf(publish('p', 1), ...delivery('p/a', 20, 'a', { attributes: { ...PAID, ...count } }));
    expect(text).toMatch(/was delivered 3 times .* 2 of the deliveries are not in this trace/);
  });

  it.for([1, 0, -1, 1.5, 'many'])('of %s is no redelivery', (count) => {
    const attributes = { ...PAID, 'gcp.pubsub.message.delivery_attempt': count };
    expect(textsOf(publish('p', 1), ...delivery('p/a', 20, 'a', { attributes }))).toEqual([]);
  });
});

describe('a BullMQ job', () => {
  const JOB = { 'bullmq.queue.name': 'imports', 'bullmq.job.id': '7' };
  const run = (at: number, event?: string, made = 0): Span[] =>
    delivery(`p/r${at}`, at, 'a', {
      attributes: { ...JOB, 'bullmq.job.attempts.made': made },
      notes: event === undefined ? [] : [{ at: (at + 9) * 1e6, text: event, fields: {} }],
    });

  it('that continues in steps is not redelivered', () => {
    expect(textsOf(publish('p', 1, JOB), ...run(20), ...run(2000), ...run(4000, 'job completed', 1))).toEqual([]);
  });

  it('is redelivered once if one of its steps fails', () => {
    const runs = [...run(20), ...run(2000, 'job failed', 1), ...run(4000, 'job completed', 2)];
    expect(countsOf(publish('p', 1, JOB), ...runs)).toContainEqual(expect.objectContaining({ delivered: 2 }));
  });
});

it('an offset identifies a message only in its partition', () => {
  const listener = (partition: number): SpanOptions => ({
    attributes: {
      'messaging.source.name': 'orders',
      'messaging.kafka.source.partition': partition,
      'messaging.kafka.message.offset': 41,
    },
  });
  const spans = (partition: number): Span[] => [
    publish('p', 1, {}),
    ...delivery('p/a', 20, 'a', listener(2)),
    ...delivery('p/b', 40, 'a', listener(partition)),
  ];
  expect(textsOf(...spans(2))[0]).toContain('was written twice');
  expect(textsOf(...spans(3))).toEqual([]);
});

it('consumers without any evidence of their message get the general rules', () => {
  const unnamed = [20, 40].flatMap((at) => delivery(`root/c${at}`, at, 'a', { attributes: {}, ...FAILED }));
  expect(explain(ROOT, ...unnamed).findings.map(({ kind }) => kind)).toEqual(['failure']);
});

it('a batch with 100,000 links gets a report', { tags: ['slow'] }, () => {
  const links = Array.from({ length: 100_000 }, (_, n) => link(`x${n}`, { 'messaging.message.id': `m-${n}` }));
  const batches = [20, 40].map((at) => ({
    ...batch('b', at, links, FAILED)[0]!,
    trace: 't',
    id: `b${at}`,
    parent: 'root',
  }));
  expect(countsOf(...batches)).toMatchObject([{ delivered: 2 }]);
});
