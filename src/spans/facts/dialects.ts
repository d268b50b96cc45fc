/** The keys, span names and events that each library writes. `dialect.ts` describes the columns. */
import type { Dialect } from './dialect';

const OTEL = 'https://github.com/open-telemetry';
const JAVA_AGENT = `${OTEL}/opentelemetry-java-instrumentation/tree/main/instrumentation`;
const JS_CONTRIB = `${OTEL}/opentelemetry-js-contrib/tree/main/packages`;
const PHP_CONTRIB = `${OTEL}/opentelemetry-php-contrib/tree/main/src/Instrumentation`;
const PYTHON_CONTRIB = `${OTEL}/opentelemetry-python-contrib/tree/main/instrumentation/opentelemetry-instrumentation`;

const CONVENTIONS: readonly Dialect[] = [
  {
    name: 'OpenTelemetry',
    source: `${OTEL}/semantic-conventions/tree/main/model`,
    keys: {
      status: ['otel.status_code'],
      httpCode: ['http.response.status_code'],
      rpcCode: ['rpc.status_code', 'rpc.response.status_code'],
      databaseCode: ['db.response.status_code'],
      errorType: ['error.type'],
      errorMessage: ['error.message'],
      route: ['http.route'],
      path: ['url.path'],
      url: ['url.full'],
      parameters: ['url.query'],
      bodySize: ['http.request.body.size'],
      userAgent: ['user_agent.original'],
      resends: ['http.request.resend_count'],
      rpcSystem: ['rpc.system.name'],
      rpcMethod: ['rpc.method'],
      system: ['db.system.name'],
      namespace: ['db.namespace'],
      query: ['db.query.text'],
      operation: ['db.operation.name'],
      collection: ['db.collection.name'],
      summary: ['db.query.summary'],
      queueSystem: ['messaging.system.name'],
      destination: ['messaging.destination.name'],
      queueOperation: ['messaging.operation.type'],
      messageId: ['messaging.message.id'],
      partition: ['messaging.destination.partition.id'],
      offset: ['kafka.offset'],
      group: ['messaging.consumer.group.name'],
      subscription: ['messaging.destination.subscription.name'],
      batchSize: ['messaging.batch.message_count'],
      peerService: ['server.service.name'],
      host: ['server.address'],
      port: ['server.port'],
      ip: ['network.peer.address'],
      ipPort: ['network.peer.port'],
      scope: ['otel.scope.name'],
    },
  },
  {
    name: 'OpenTelemetry, stable HTTP',
    source: `${OTEL}/semantic-conventions/blob/main/docs/http/http-spans.md`,
    keys: { method: ['http.request.method'] },
    traits: { recordsStatus: true },
  },
  {
    name: 'OpenTelemetry, earlier names',
    source: `${OTEL}/semantic-conventions/tree/main/schemas`,
    keys: {
      httpCode: ['http.status_code'],
      rpcCode: ['rpc.grpc.status_code'],
      method: ['http.method'],
      target: ['http.target'],
      url: ['http.url'],
      bodySize: ['http.request_content_length'],
      userAgent: ['http.user_agent'],
      resends: ['http.resend_count', 'http.retry_count'],
      rpcSystem: ['rpc.system'],
      system: ['db.system'],
      namespace: ['db.name'],
      databaseIndex: ['db.redis.database_index'],
      query: ['db.statement'],
      operation: ['db.operation'],
      collection: ['db.sql.table', 'db.mongodb.collection'],
      queueSystem: ['messaging.system'],
      destination: ['messaging.destination'],
      queueOperation: ['messaging.operation'],
      messageId: ['messaging.message_id'],
      partition: ['messaging.kafka.destination.partition', 'messaging.kafka.partition'],
      offset: ['messaging.kafka.offset', 'messaging.kafka.message.offset'],
      group: ['messaging.kafka.consumer.group', 'messaging.kafka.consumer_group'],
      peerService: ['service.peer.name', 'peer.service'],
      host: ['net.peer.name'],
      port: ['net.peer.port'],
      hostHeader: ['http.host'],
      ip: ['net.sock.peer.addr', 'net.peer.ip'],
      ipPort: ['net.sock.peer.port'],
      scope: ['otel.library.name'],
    },
  },
  {
    name: 'OpenTelemetry’s own instrumentations',
    source: 'https://opentelemetry.io/docs/specs/semconv/general/recording-errors/',
    scope: /^(?:@|io\.|go\.)?opentelemetry\b/i,
    traits: { recordsFailures: true },
  },
  {
    name: 'OpenTracing, Zipkin and Datadog',
    source: 'https://github.com/opentracing/specification/blob/master/semantic_conventions.md',
    keys: {
      errorMessage: ['error.msg'],
      otherPath: ['http.path'],
      system: ['db.type'],
      namespace: ['db.instance'],
      query: ['sql.query'],
      destination: ['message_bus.destination'],
      host: ['peer.hostname', 'out.host'],
      port: ['peer.port'],
    },
  },
  {
    name: 'OpenTelemetry, RabbitMQ',
    source: `${OTEL}/semantic-conventions/blob/main/docs/messaging/rabbitmq.md`,
    keys: {
      routingKey: [
        'rabbitmq.destination.routing_key',
        'messaging.rabbitmq.destination.routing_key',
        'messaging.rabbitmq.routing_key',
      ],
    },
  },
  {
    name: 'OpenTelemetry, Pub/Sub and Service Bus',
    source: `${OTEL}/semantic-conventions/tree/main/docs/messaging`,
    keys: {
      deliveryCount: [
        'gcp.pubsub.message.delivery_attempt',
        'messaging.gcp_pubsub.message.delivery_attempt',
        'azure.servicebus.message.delivery_count',
        'messaging.servicebus.message.delivery_count',
      ],
    },
  },
  {
    name: 'Generative AI and MCP',
    source: `${OTEL}/semantic-conventions/tree/main/docs/gen-ai`,
    keys: {
      agentOperation: ['gen_ai.operation.name'],
      mcpMethod: ['mcp.method.name'],
      // LangChain is usually traced with OpenInference or OpenLLMetry.
      agentSpanKind: ['openinference.span.kind', 'llm.request.type', 'traceloop.span.kind'],
      agentName: ['gen_ai.agent.name'],
      tool: ['gen_ai.tool.name'],
      otherTool: ['tool.name'],
      toolArguments: ['gen_ai.tool.call.arguments', 'mcp.resource.uri', 'input.value', 'traceloop.entity.input'],
      provider: ['gen_ai.provider.name', 'gen_ai.system'],
      model: ['gen_ai.request.model'],
    },
    traits: {
      // Embeddings are omitted, because a loop of them can be batched like any other N+1 calls.
      agentSteps: {
        chat: 'model',
        text_completion: 'model',
        generate_content: 'model',
        completion: 'model',
        LLM: 'model',
        execute_tool: 'tool',
        'tools/call': 'tool',
        TOOL: 'tool',
        tool: 'tool',
      },
    },
  },
];

const JAVA: readonly Dialect[] = [
  {
    name: 'Micrometer',
    source: 'https://docs.micrometer.io/tracing/reference/',
    isRecent: true,
    scope: /^org\.springframework\.boot$/,
    traits: { recordsFailures: true },
  },
  {
    name: 'Micrometer, HTTP',
    source: 'https://docs.spring.io/spring-framework/reference/integration/observability.html',
    isRecent: true,
    shortKeys: {
      together: ['outcome', 'status', 'method', 'uri'],
      keys: { method: ['method'], httpCode: ['status'], serverRoute: ['uri'], thrownType: ['exception'] },
      unknown: /^(?:none|None|root|UNKNOWN|NOT_FOUND|REDIRECTION|CLIENT_ERROR|IO_ERROR)$/,
    },
    traits: { recordsStatus: true },
  },
  {
    name: 'Micrometer, gRPC',
    source:
      'https://github.com/micrometer-metrics/micrometer/blob/main/micrometer-core/src/main/java/io/micrometer/core/instrument/binder/grpc/GrpcObservationDocumentation.java',
    isRecent: true,
    shortKeys: { together: ['rpc.type', 'rpc.method', 'grpc.status_code'], keys: { rpcCode: ['grpc.status_code'] } },
    traits: { missingStatus: 'UNKNOWN', events: { cancelled: 'cancelled' }, failsByStatus: true },
  },
  {
    name: 'Micrometer, JDBC',
    source:
      'https://github.com/jdbc-observations/datasource-micrometer/blob/main/datasource-micrometer/src/main/java/net/ttddyy/observation/tracing/JdbcObservationDocumentation.java',
    isRecent: true,
    keys: { query: ['jdbc.query[0]'], namespace: ['jdbc.datasource.name'] },
    markers: ['jdbc.datasource.pool', 'jdbc.datasource.driver', 'jdbc.row-count', 'jdbc.generated-keys'],
    names: [
      { name: /^connection$/, part: 'connection', among: 'dialect' },
      { name: /^(?:result-set|generated-keys)$/, part: 'fetch', among: 'dialect' },
    ],
    traits: {
      system: 'sql',
      peerService: 'namespace',
      events: { acquired: 'acquired', commit: 'commit', rollback: 'rollback' },
      recordsFailures: true,
    },
  },
  {
    name: 'Spring Kafka',
    source:
      'https://github.com/spring-projects/spring-kafka/blob/c7828053a/spring-kafka/src/main/java/org/springframework/kafka/support/micrometer/KafkaListenerObservation.java',
    isRecent: true,
    keys: { queue: ['messaging.source.name'], partition: ['messaging.kafka.source.partition'] },
  },
  {
    name: 'Brave, Kafka and RabbitMQ',
    source: 'https://github.com/openzipkin/brave/tree/master/instrumentation',
    isRecent: true,
    keys: { queue: ['kafka.topic', 'rabbit.queue'], routingKey: ['rabbit.routing_key'] },
  },
  {
    name: 'Java agent, JDBC',
    source: `${JAVA_AGENT}/jdbc`,
    names: [{ name: /DataSource\.getConnection$/i, part: 'pool-wait' }],
  },
  {
    name: 'Java agent, Hibernate',
    source: `${JAVA_AGENT}/hibernate`,
    isRecent: true,
    // It records neither the start of a transaction nor a rollback.
    names: [{ name: /^transaction\.commit$/i, part: 'commit', among: 'internal' }],
  },
  {
    name: 'Java agent, WebFlux',
    source: `${JAVA_AGENT}/spring/spring-webflux`,
    isRecent: true,
    scope: /^io\.opentelemetry\.spring-webflux\b/,
    // WebFlux and Spring Cloud Gateway record a handler and its calls as sibling spans.
    names: [{ name: /^FilteringWebHandler\.handle$/i, part: 'handler', among: 'internal' }],
    traits: { internalPart: 'handler' },
  },
];

const PHP: readonly Dialect[] = [
  {
    name: 'PDO',
    source: `${PHP_CONTRIB}/PDO/src/PDOInstrumentation.php`,
    isRecent: true,
    // The other spans of a statement link to `prepare`, and have its text only with an option.
    names: [
      { name: /^PDO::prepare$/i, part: 'prepare' },
      { name: /^PDOStatement::execute$/i, part: 'execute' },
      { name: /^PDOStatement::fetch\w*$/i, part: 'fetch' },
      { name: /^PDO::__construct$/i, part: 'session' },
    ],
  },
  {
    name: 'mysqli',
    source: `${PHP_CONTRIB}/MySqli/src/MySqliInstrumentation.php`,
    isRecent: true,
    names: [
      { name: /^mysqli(?:::|_)prepare$/i, part: 'prepare' },
      // `mysqli::next_result` is no fetch: it runs the next statement of a `multi_query`.
      { name: /^mysqli_stmt(?:::|_)next_result$/i, part: 'fetch' },
      { name: /^mysqli(?:::|_)(?:__construct|(?:real_)?connect)$/i, part: 'session' },
      { name: /^mysqli(?:::|_)begin_transaction$/i, part: 'begin' },
      { name: /^mysqli(?:::|_)commit$/i, part: 'commit' },
      { name: /^mysqli(?:::|_)rollback$/i, part: 'rollback' },
    ],
  },
  {
    name: 'pgsql',
    source: `${PHP_CONTRIB}/PostgreSql/src/PostgreSqlInstrumentation.php`,
    isRecent: true,
    // `pg_execute` repeats the text of `pg_prepare`.
    names: [
      { name: /^pg_(?:send_)?prepare$/, part: 'prepare' },
      { name: /^pg_get_result$/, part: 'fetch' },
      { name: /^pg_p?connect$/, part: 'session' },
    ],
  },
  {
    name: 'Doctrine',
    source: `${PHP_CONTRIB}/Doctrine/src/DoctrineInstrumentation.php`,
    isRecent: true,
    scope: /^io\.opentelemetry\.contrib\.php\.doctrine$/,
    // The general rules for drivers know its other names, such as `Doctrine::rollBack`.
    traits: {
      system: 'sql',
      sharesStore: true,
      operations: new Map([
        ['prepare', 'prepare'],
        ['execute', 'execute'],
      ]),
      recordsFailures: true,
    },
  },
];

const GO: readonly Dialect[] = [
  {
    name: 'otelsql',
    source: 'https://github.com/XSAM/otelsql/blob/main/methods.go',
    isRecent: true,
    // The general rules for drivers know its other names, such as `sql.tx.rollback`.
    names: [{ name: /^sql\.rows$/, part: 'fetch' }],
  },
  {
    name: 'otelhttp',
    source: `${OTEL}/opentelemetry-go-contrib/blob/main/instrumentation/net/http/otelhttp/handler.go`,
    isRecent: true,
    scope: /^go\.opentelemetry\.io\/contrib\/instrumentation\//,
    // After a panic, the SDK records an exception, and the handler records no status.
    traits: { events: { exception: 'failed' }, failsSilently: 'server' },
  },
];

const DOTNET: readonly Dialect[] = [
  {
    name: '.NET',
    source: 'https://learn.microsoft.com/dotnet/core/diagnostics/distributed-tracing-builtin-activities',
    isRecent: true,
    scope: /^(?:System\.Net\.Http|Microsoft\.AspNetCore|Npgsql)$/,
    names: [
      {
        name: /^(?:DNS (?:reverse )?lookup|socket connect|TLS client handshake|HTTP connection_setup)(?: |$)/,
        part: 'setup',
        among: 'internal',
      },
    ],
    traits: { recordsFailures: true },
  },
  {
    name: 'EF Core',
    source: `${OTEL}/opentelemetry-dotnet-contrib/blob/main/src/OpenTelemetry.Instrumentation.EntityFrameworkCore/Implementation/EntityFrameworkDiagnosticListener.cs`,
    isRecent: true,
    scope: /^OpenTelemetry\.Instrumentation\.EntityFrameworkCore$/,
    // A span has the name of its database, and is the parent of the driver's span. Transactions have no spans.
    traits: { system: 'sql', peerService: 'host' },
  },
  {
    name: 'Sentry for .NET',
    source:
      'https://github.com/getsentry/sentry-dotnet/tree/main/src/Sentry.DiagnosticSource/Internal/DiagnosticSource',
    isRecent: true,
    names: [{ name: /^db\.connection$/, part: 'connection' }],
  },
];

const NODE: readonly Dialect[] = [
  {
    name: 'Express',
    source: `${JS_CONTRIB}/instrumentation-express`,
    markers: ['express.type'],
    traits: { isNodeFramework: true, endsWithConnection: true },
  },
  {
    name: 'Connect and router',
    source: `${JS_CONTRIB}/instrumentation-router`,
    markers: ['router.type', 'connect.type'],
    traits: { endsWithConnection: true },
  },
  {
    name: 'Koa, Fastify, hapi and NestJS',
    source: JS_CONTRIB,
    markers: ['koa.type', 'fastify.type', 'hapi.type', 'nestjs.type'],
    traits: { isNodeFramework: true },
  },
  {
    name: 'Node.js, sockets',
    source: `${JS_CONTRIB}/instrumentation-net`,
    // It may record a later reconnect of an idle connection in the trace that first used it.
    names: [{ name: /^(?:tcp\.connect|tls\.connect|dns\.lookup)$/, part: 'setup' }],
  },
  {
    name: 'Prisma',
    source: 'https://www.prisma.io/docs/orm/prisma-client/observability-and-logging/opentelemetry-tracing',
    isRecent: true,
    names: [{ name: /^prisma:engine:connection$/, part: 'pool-wait' }],
  },
  {
    name: 'Prisma 7',
    source:
      'https://github.com/prisma/prisma/blob/97ea359250/packages/client-engine-runtime/src/transaction-manager/transaction-manager.ts',
    isRecent: true,
    scope: /^prisma$/,
    names: [
      { name: /^prisma:client:start_transaction$/, part: 'outer-begin', among: 'internal' },
      { name: /^prisma:client:commit_transaction$/, part: 'outer-commit', among: 'internal' },
      { name: /^prisma:client:rollback_transaction$/, part: 'outer-rollback', among: 'internal' },
    ],
    traits: {
      // The adapters for MariaDB, SQL Server, libSQL and PlanetScale end a transaction with a method of their driver.
      statements: new Map([
        ['-- Implicit "COMMIT" query via underlying driver', 'COMMIT'],
        ['-- Implicit "ROLLBACK" query via underlying driver', 'ROLLBACK'],
      ]),
    },
  },
  {
    name: 'BullMQ',
    source: 'https://github.com/taskforcesh/bullmq/blob/master/src/classes/worker.ts',
    keys: {
      messageId: ['bullmq.job.id'],
      jobOperation: ['bullmq.queue.operation'],
      queue: ['bullmq.queue.name'],
      task: ['bullmq.job.name'],
      // A worker records it after the run, which it then includes.
      deliveryCount: ['bullmq.job.attempts.made', 'bullmq.job.attempts_made'],
    },
    markers: ['bullmq.worker.id'],
    systems: ['bullmq'],
    traits: {
      // Only version 6 adds an exception to `job failed`.
      events: { 'job failed': 'failed', exception: 'failed', 'job completed': 'completed' },
      reasonField: 'bullmq.job.failed.reason',
      suspendsJobs: true,
      broker: 'bullmq',
      failsSilently: 'consumer',
    },
  },
];

const PYTHON: readonly Dialect[] = [
  {
    name: 'Celery',
    source: `${PYTHON_CONTRIB}-celery`,
    keys: {
      state: ['celery.state'],
      thrownMessage: ['celery.retry.reason'],
      task: ['celery.task_name'],
      retryCount: ['celery.retries'],
    },
    traits: {
      broker: 'celery',
      states: { RETRY: 'failed', FAILURE: 'failed', SUCCESS: 'completed' },
      failsSilently: 'consumer',
    },
  },
  {
    name: 'ASGI',
    source: `${PYTHON_CONTRIB}-asgi`,
    // The server listens for a disconnect while it streams a response.
    keys: { state: ['asgi.event.type', 'type'] },
    names: [{ name: /(?:http|asgi)[ .]send$/, part: 'response', among: 'internal' }],
    traits: { states: { 'http.disconnect': 'listener' } },
  },
  {
    name: 'SQLAlchemy',
    source: `${PYTHON_CONTRIB}-sqlalchemy`,
    names: [{ name: /^connect$/, part: 'connect', among: 'database' }],
  },
];

const INFRASTRUCTURE: readonly Dialect[] = [
  {
    name: 'Envoy and gRPC',
    source: 'https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/observability/tracing',
    keys: {
      proxyFlags: ['response_flags'],
      trailerCode: ['grpc.status_code'],
      rpcMessage: ['grpc.error_message', 'grpc.message'],
    },
  },
  {
    name: 'AWS SDK',
    source: `${OTEL}/semantic-conventions/blob/main/docs/cloud-providers/aws-sdk.md`,
    keys: { cloudOperation: ['aws.operation'] },
    systems: ['aws-api'],
    // SQS, SNS, Kinesis, EventBridge and Step Functions
    traits: { sends: /^(?:SendMessage|Publish|PutRecords?|PutEvents|StartExecution)(?:Batch)?$/ },
  },
  {
    name: 'Sidekiq',
    source: `${OTEL}/opentelemetry-ruby-contrib/tree/main/instrumentation/sidekiq`,
    keys: { task: ['messaging.sidekiq.job_class'] },
  },
  {
    name: 'Temporal',
    source: 'https://github.com/temporalio/sdk-go/blob/master/interceptor/tracing_interceptor.go',
    keys: { taskId: ['temporalActivityID'] },
  },
];

/** The names that many drivers share, such as those of node-postgres, generic-pool, pgx, otelsql and MongoDB. */
const DRIVERS: Dialect = {
  name: 'Database drivers',
  source: `${JS_CONTRIB}/instrumentation-pg`,
  names: [
    { name: /pool[. ](?:connect|acquire)$/i, part: 'pool-wait' },
    { name: /^prepare\b|\.prepare$/i, part: 'prepare', among: 'database' },
    {
      name: /(?:^|[.:])(?:begin(?:_?tx|_?transaction)?|start[_ ]?transaction)(?: \S+)?$/i,
      part: 'begin',
      among: 'no-statement',
    },
    { name: /(?:^|[.:])commit(?:_?transaction)?(?: \S+)?$/i, part: 'commit', among: 'no-statement' },
    {
      name: /(?:^|[.:])(?:rollback(?:_?transaction)?|abortTransaction)(?: \S+)?$/i,
      part: 'rollback',
      among: 'no-statement',
    },
    {
      name: /(?:^|[.:-])(?:connect|connection|dial|acquire|release|close|ping|reset_session|rows)$/i,
      part: 'session',
      among: 'no-statement',
    },
  ],
};

export const DIALECTS: readonly Dialect[] = [
  ...CONVENTIONS,
  ...JAVA,
  ...PHP,
  ...GO,
  ...DOTNET,
  ...NODE,
  ...PYTHON,
  ...INFRASTRUCTURE,
  DRIVERS,
];

/** In any library, the inner spans that handle an error or send the response, and the spans of several items. */
export const CLEANUP_NAME =
  /error|exception|middleware|rollback|abort|close|release|clean|unlock|\bsend\b|respon|render|\blog|teardown/i;
export const BATCH_NAME = /batch|bulk/i;
export const BATCH_OPERATION = /many|bulk/i;
export const SETTLEMENT = /^(?:settle|n?ack|complete|retry|delay|fail)$/;
