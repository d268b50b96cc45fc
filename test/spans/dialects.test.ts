/** Each dialect has a span as its library writes it, and the facts that only this dialect reads from it. */
import { expect, it } from 'vitest';
import { DIALECTS } from '../../src/spans/facts/dialects';
import { withCountedFacts } from '../../src/old-forms/span-position/link';
import { factsOf, readFacts } from '../../src/spans/facts/read-facts';
import { vocabularyOf } from '../../src/spans/facts/vocabulary';
import type { Attributes, SpanNote } from '../../src/spans/span';
import { span } from '../span-analysis/spans';
import type { SpanOptions } from '../span-analysis/spans';

const SQL = { 'db.system.name': 'mysql' };
const SPRING = { method: 'POST', uri: '/orders/{id}', status: '500', outcome: 'SERVER_ERROR', exception: 'none' };
const event = (text: string, fields = {}): SpanNote => ({ at: 5e6, text, fields });
const call = (name: string, attributes: Attributes): SpanOptions => ({ kind: 'client', name, attributes });
const spanWith = (options: SpanOptions) => span('root/a', 0, 10, options);

const EXAMPLES: Record<string, readonly [SpanOptions, object]> = {
  OpenTelemetry: [call('GET', { 'url.full': 'http://a:81/b?c' }), { address: 'a:81', http: { path: '/b' } }],
  'OpenTelemetry, stable HTTP': [call('GET', { 'http.request.method': 'GET' }), { http: { recordsStatus: true } }],
  'OpenTelemetry, earlier names': [call('GET', { 'http.status_code': '503' }), { result: { hasFailed: true } }],
  'OpenTelemetry’s own instrumentations': [{ scope: 'io.opentelemetry.kafka' }, { result: { isRecorded: true } }],
  'OpenTracing, Zipkin and Datadog': [call('q', { 'sql.query': 'SELECT 1' }), { db: { query: 'SELECT 1' } }],
  'OpenTelemetry, RabbitMQ': [
    { kind: 'producer', attributes: { 'messaging.rabbitmq.destination.routing_key': 'order.116.paid' } },
    { message: { name: 'order.?.paid' } },
  ],
  'OpenTelemetry, Pub/Sub and Service Bus': [
    { attributes: { 'messaging.system': 'servicebus', 'azure.servicebus.message.delivery_count': '3' } },
    { message: { deliveryCount: 3 } },
  ],
  'Generative AI and MCP': [{ attributes: { 'openinference.span.kind': 'LLM' } }, { agent: { step: 'model' } }],
  Micrometer: [{ scope: 'org.springframework.boot' }, { result: { isRecorded: true } }],
  'Micrometer, HTTP': [
    { kind: 'server', attributes: SPRING },
    { http: { method: 'POST', route: '/orders/{id}' }, error: { status: '500', type: undefined } },
  ],
  'Micrometer, gRPC': [
    call('Pay/Charge', { 'rpc.type': 'UNARY', 'rpc.method': 'Charge', 'grpc.status_code': 'UNAVAILABLE' }),
    { result: { hasFailed: true, rpcStatus: 'UNAVAILABLE' } },
  ],
  'Micrometer, JDBC': [
    { ...call('connection', { 'jdbc.datasource.name': 'shop' }), notes: [event('acquired'), event('rollback')] },
    { part: 'pool-wait', db: { acquiredAt: 5e6, transactionEnds: [{ kind: 'rollback', at: 5e6 }] } },
  ],
  'Spring Kafka': [
    { attributes: { 'messaging.source.name': 'orders', 'messaging.kafka.source.partition': '2', 'kafka.offset': 41 } },
    { message: { name: 'orders', id: 'offset 41' } },
  ],
  'Brave, Kafka and RabbitMQ': [{ attributes: { 'kafka.topic': 'orders' } }, { message: { name: 'orders' } }],
  'Java agent, JDBC': [{ name: 'HikariDataSource.getConnection' }, { part: 'pool-wait' }],
  'Java agent, Hibernate': [{ name: 'Transaction.commit' }, { part: 'commit' }],
  'Java agent, WebFlux': [{ name: 'Orders.list', scope: 'io.opentelemetry.spring-webflux-5.0' }, { part: 'handler' }],
  PDO: [call('PDO::prepare', { ...SQL, 'db.query.text': 'DELETE FROM a' }), { part: 'prepare' }],
  mysqli: [call('mysqli_rollback', SQL), { part: 'rollback' }],
  pgsql: [call('pg_prepare', { ...SQL, 'db.query.text': 'DELETE FROM a' }), { part: 'prepare' }],
  Doctrine: [
    {
      ...call('Doctrine::rollBack', { 'db.operation.name': 'rollback' }),
      scope: 'io.opentelemetry.contrib.php.doctrine',
    },
    { part: 'rollback' },
  ],
  otelsql: [call('sql.rows', SQL), { part: 'fetch' }],
  otelhttp: [
    {
      kind: 'server',
      scope: 'go.opentelemetry.io/contrib/instrumentation/net/http/otelhttp',
      notes: [event('exception')],
    },
    { result: { hasFailed: true } },
  ],
  '.NET': [{ name: 'socket connect 10.0.0.1:443' }, { part: 'setup' }],
  'EF Core': [
    { ...call('shop', {}), scope: 'OpenTelemetry.Instrumentation.EntityFrameworkCore' },
    { db: { system: 'sql' } },
  ],
  'Sentry for .NET': [call('db.connection', SQL), { part: 'connection' }],
  Express: [{ attributes: { 'express.type': 'middleware' } }, { isNodeFramework: true, endsWithConnection: true }],
  'Connect and router': [{ attributes: { 'router.type': 'middleware' } }, { endsWithConnection: true }],
  'Koa, Fastify, hapi and NestJS': [{ attributes: { 'koa.type': 'router' } }, { isNodeFramework: true }],
  'Node.js, sockets': [{ name: 'tcp.connect' }, { part: 'setup' }],
  Prisma: [{ name: 'prisma:engine:connection', attributes: SQL }, { part: 'pool-wait' }],
  'Prisma 7': [
    {
      ...call('prisma:client:db_query', {
        ...SQL,
        'db.query.text': '-- Implicit "COMMIT" query via underlying driver',
      }),
      scope: 'prisma',
    },
    { db: { query: 'COMMIT' } },
  ],
  BullMQ: [
    {
      kind: 'consumer',
      attributes: { 'bullmq.job.id': '21' },
      notes: [event('job failed', { 'bullmq.job.failed.reason': 'no slug' })],
    },
    { message: { id: '21' }, error: { message: 'no slug' } },
  ],
  Celery: [{ kind: 'consumer', attributes: { 'celery.state': 'RETRY' } }, { result: { hasFailed: true } }],
  ASGI: [{ attributes: { 'asgi.event.type': 'http.disconnect' } }, { part: 'listener' }],
  SQLAlchemy: [call('connect', SQL), { part: 'connect' }],
  'Envoy and gRPC': [call('egress', { response_flags: 'UT' }), { result: { proxyFlags: 'UT' } }],
  'AWS SDK': [call('SQS', { 'rpc.system': 'aws-api', 'rpc.method': 'SendMessage' }), { message: { isEnqueue: true } }],
  Sidekiq: [{ attributes: { 'messaging.sidekiq.job_class': 'MailJob' } }, { message: { task: 'MailJob' } }],
  Temporal: [{ attributes: { temporalActivityID: '5' } }, { message: { taskId: '5' } }],
  'Database drivers': [call('sql.tx.rollback', SQL), { part: 'rollback' }],
};

it.for(DIALECTS)('$name has a source, and is needed for its example', (dialect) => {
  const [options, facts] = EXAMPLES[dialect.name]!;
  expect(new URL(dialect.source).protocol).toBe('https:');
  expect(factsOf(spanWith(options))).toMatchObject(facts);
  const others = vocabularyOf(DIALECTS.filter((each) => each !== dialect));
  expect(readFacts(spanWith(options), others)).not.toMatchObject(facts);
});

it('reads the same facts from attributes in any order', () => {
  const entries = Object.entries({ 'http.status_code': 500, 'http.response.status_code': 200, ...SPRING });
  for (const attributes of [entries, entries.toReversed()].map((each) => Object.fromEntries(each)))
    expect(factsOf(spanWith({ attributes })).result).toMatchObject({ httpCode: 200, hasFailed: false });
});

it.for(['method', 'uri', 'outcome'])('ignores the short key status without %s', (missing) => {
  const attributes = Object.fromEntries(Object.entries(SPRING).filter(([key]) => key !== missing));
  expect(factsOf(spanWith({ attributes })).result).toMatchObject({ hasFailed: false, hasStatus: false });
});

it('takes neither the template of a client nor a placeholder for a route', () => {
  expect(factsOf(spanWith(call('http post', SPRING))).http!.route).toBeUndefined();
  expect(
    factsOf(spanWith({ kind: 'server', attributes: { ...SPRING, uri: 'NOT_FOUND' } })).http!.route,
  ).toBeUndefined();
});

it('takes the database of X-Ray for no email address', () => {
  expect(factsOf(spanWith({ ...call('query', SQL), peer: 'stock@db.example' })).peer).toBe('stock@db.example');
});

it('joins the statements of a JDBC batch', () => {
  const attributes = { 'jdbc.query[1]': 'DELETE FROM b', 'jdbc.query[0]': 'DELETE FROM a' };
  expect(factsOf(spanWith(call('query', attributes))).db!.query).toBe('DELETE FROM a; DELETE FROM b');
});

it('gives no meaning to the names and events of a library on the spans of another', () => {
  const notes = [event('acquired'), event('job failed'), event('constructor')];
  expect(factsOf(spanWith({ name: 'connection', notes })).part).toBeUndefined();
  expect(factsOf(spanWith({ kind: 'consumer', notes })).result).toMatchObject({ hasFailed: false, isRecorded: false });
});

it('reads no recent dialect for the notes of earlier releases', () => {
  const server = spanWith({ kind: 'server', attributes: SPRING });
  expect(factsOf(withCountedFacts([server])[0]!).result.hasFailed).toBe(false);
  expect(factsOf(server).result.hasFailed).toBe(true);
});

it.each([[7], [true], [['SELECT 1']]])('reads %j as no statement', (value) => {
  const { db } = factsOf(spanWith(call('query', { ...SQL, 'db.query.text': value })));
  expect(db).toMatchObject({ system: 'mysql', query: undefined });
});
