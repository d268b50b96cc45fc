/** Writes the same spans in every span format, so that one table of cases tests all readers. */
import { inspect } from 'node:util';

export interface TestSpan {
  readonly id: number;
  readonly parent?: number;
  readonly service: string;
  readonly host?: string;
  readonly kind: 'client' | 'server';
  /** Milliseconds. */
  readonly start: number;
  readonly end: number;
  /** The callee of a client span: an HTTP host, a database or a queue. */
  readonly peer?: string;
  readonly protocol?: 'db' | 'queue';
  readonly status?: number;
  readonly error?: string;
}

export interface Encoder {
  /** The id of the format that must be detected. */
  readonly format: string;
  /** Returns a file. With `junk`, an invalid record follows the first one. */
  readonly encode: (spans: readonly TestSpan[], junk?: boolean) => string;
  /** What the format cannot record. */
  readonly lacks?: readonly ('server spans' | 'hosts' | 'databases' | 'queues')[];
}

const TRACE = '5b8aa5a2d2c872e8321cf37308d69df2';
const EPOCH_MS = 1_772_445_600_000;
const JUNK = { unexpected: true };

const hex = (id: number | undefined): string | undefined => id?.toString(16).padStart(16, '0');
const us = (ms: number): number => (EPOCH_MS + ms) * 1000;
const seconds = (ms: number): number => (EPOCH_MS + ms) / 1000;
const iso = (ms: number): string => new Date(EPOCH_MS + ms).toISOString();
const urlOf = ({ peer, protocol }: TestSpan): string | undefined =>
  (protocol ?? !peer) ? undefined : `http://${peer}/pay`;
const methodOf = (span: TestSpan): string | undefined => urlOf(span) && 'POST';
const json = (value: unknown): string => JSON.stringify(value);
const entries = (fields: object): [string, unknown][] =>
  Object.entries(fields).filter(([, value]) => value !== undefined);
const capitalized = (word: string): string => word[0]!.toUpperCase() + word.slice(1);

function withJunk<T>(records: readonly T[], junk: boolean | undefined, invalid: unknown = JUNK): unknown[] {
  return junk === true ? [records[0], invalid, ...records.slice(1)] : [...records];
}

function attributesOf(span: TestSpan): object {
  return {
    'http.request.method': methodOf(span),
    'url.full': urlOf(span),
    'http.response.status_code': span.status,
    'db.system': span.protocol === 'db' ? span.peer : undefined,
    'messaging.system': span.protocol === 'queue' ? span.peer : undefined,
  };
}

const resourceOf = ({ service, host }: TestSpan): object => ({ 'service.name': service, 'host.name': host });

function otlpResource(span: TestSpan, junk = false): object {
  const pairs = (fields: object): object[] =>
    entries(fields).map(([key, value]) => ({
      key,
      value: { [typeof value === 'number' ? 'intValue' : 'stringValue']: value },
    }));
  const converted = {
    traceId: TRACE,
    spanId: hex(span.id),
    parentSpanId: hex(span.parent),
    name: 'pay',
    kind: span.kind === 'server' ? 2 : 3,
    startTimeUnixNano: `${us(span.start)}000`,
    endTimeUnixNano: `${us(span.end)}000`,
    attributes: pairs(attributesOf(span)),
    status: span.error === undefined ? {} : { code: 2, message: span.error },
  };
  return { resource: { attributes: pairs(resourceOf(span)) }, scopeSpans: [{ spans: withJunk([converted], junk) }] };
}

function datadogTags(span: TestSpan): object {
  return { ...attributesOf(span), 'span.kind': span.kind, 'error.message': span.error };
}

function insightsRow(span: TestSpan): object {
  return {
    timestamp: iso(span.start),
    id: hex(span.id),
    name: 'pay',
    success: span.error === undefined ? 'True' : 'False',
    resultCode: String(span.status ?? ''),
    duration: span.end - span.start,
    itemType: span.kind === 'server' ? 'request' : 'dependency',
    operation_Id: TRACE,
    operation_ParentId: hex(span.parent) ?? TRACE,
    cloud_RoleName: span.service,
    cloud_RoleInstance: span.host ?? '',
    target: span.peer ?? '',
    type:
      span.kind === 'server' ? '' : { db: 'SQL', queue: 'Azure Service Bus', http: 'HTTP' }[span.protocol ?? 'http'],
    customDimensions: json({ Error: span.error }),
  };
}

function insightsTable(spans: readonly TestSpan[], junk?: boolean): unknown[][] {
  const rows = spans.map(insightsRow);
  return [Object.keys(rows[0]!), ...(withJunk(rows.map(Object.values), junk, ['unexpected']) as unknown[][])];
}

/** Returns an encoder for a console exporter. Its invalid record is a span whose end is cut off. */
function consoleEncoder(print: (span: TestSpan) => string, cutAt: string): Encoder {
  return {
    format: 'otel-console',
    encode(spans, junk) {
      const texts = spans.map(print);
      return `${withJunk(texts, junk, texts[0]!.slice(0, texts[0]!.indexOf(cutAt))).join('\n')}\n`;
    },
  };
}

/** A span as Node's console exporter summarizes it. */
export function printedNodeSpan(span: TestSpan): object {
  return {
    resource: { attributes: resourceOf(span) },
    traceId: TRACE,
    parentId: hex(span.parent),
    name: 'pay',
    id: hex(span.id),
    kind: span.kind === 'server' ? 1 : 2,
    timestamp: us(span.start),
    duration: (span.end - span.start) * 1000,
    attributes: attributesOf(span),
    status: span.error === undefined ? { code: 0 } : { code: 2, message: span.error },
  };
}

function goSpan(span: TestSpan): object {
  const pairs = (fields: object): object[] => entries(fields).map(([Key, Value]) => ({ Key, Value: { Value } }));
  return {
    Name: 'pay',
    SpanContext: { TraceID: TRACE, SpanID: hex(span.id) },
    Parent: { SpanID: hex(span.parent ?? 0) },
    SpanKind: span.kind === 'server' ? 2 : 3,
    StartTime: iso(span.start),
    EndTime: iso(span.end),
    Attributes: pairs(attributesOf(span)),
    Status: { Code: span.error === undefined ? 'Unset' : 'Error', Description: span.error ?? '' },
    Resource: pairs(resourceOf(span)),
  };
}

export const ENCODERS: { readonly [name: string]: Encoder } = {
  OTLP: {
    format: 'otlp',
    encode: (spans, junk) => json({ resourceSpans: spans.map((span, n) => otlpResource(span, junk && n === 0)) }),
  },
  Jaeger: {
    format: 'jaeger',
    encode(spans, junk) {
      const tags = (fields: object): object[] => entries(fields).map(([key, value]) => ({ key, value }));
      const converted = spans.map((span) => ({
        traceID: TRACE,
        spanID: hex(span.id),
        operationName: 'pay',
        references:
          span.parent === undefined ? [] : [{ refType: 'CHILD_OF', traceID: TRACE, spanID: hex(span.parent) }],
        startTime: us(span.start),
        duration: (span.end - span.start) * 1000,
        tags: tags({ ...attributesOf(span), 'span.kind': span.kind, error: span.error && true }),
        logs:
          span.error === undefined
            ? []
            : [{ timestamp: us(span.end), fields: tags({ event: 'error', message: span.error }) }],
        process: { serviceName: span.service, tags: tags({ hostname: span.host }) },
      }));
      return json({ data: [{ traceID: TRACE, spans: withJunk(converted, junk) }] });
    },
  },
  Zipkin: {
    format: 'zipkin',
    encode: (spans, junk) =>
      json(
        withJunk(
          spans.map((span) => ({
            traceId: TRACE,
            id: hex(span.id),
            parentId: hex(span.parent),
            kind: span.kind.toUpperCase(),
            name: 'pay',
            timestamp: us(span.start),
            duration: (span.end - span.start) * 1000,
            localEndpoint: { serviceName: span.service, ipv4: span.host },
            tags: { ...attributesOf(span), error: span.error },
          })),
          junk,
        ),
      ),
  },
  HAR: {
    format: 'har',
    lacks: ['server spans', 'hosts', 'databases', 'queues'],
    encode(spans, junk) {
      const converted = spans.map((span) => ({
        startedDateTime: iso(span.start),
        time: span.end - span.start,
        request: { method: 'POST', url: urlOf(span) },
        response: { status: span.status ?? -1, _failureText: span.error },
        timings: { send: -1, wait: -1, receive: -1 },
      }));
      return json({ log: { entries: withJunk(converted, junk) } });
    },
  },
  'Datadog tracer': {
    format: 'datadog',
    encode: (spans, junk) =>
      json([
        withJunk(
          spans.map((span) => ({
            trace_id: 7,
            span_id: span.id,
            parent_id: span.parent ?? 0,
            service: span.kind === 'client' ? 'library' : span.service,
            resource: 'pay',
            start: `${us(span.start)}000`,
            duration: (span.end - span.start) * 1e6,
            error: Number(span.error !== undefined),
            meta: { ...datadogTags(span), '_dd.base_service': span.service, '_dd.hostname': span.host },
          })),
          junk,
        ),
      ]),
  },
  'Datadog search': {
    format: 'datadog',
    encode(spans, junk) {
      const nested = (fields: object): object => {
        const root: { [key: string]: object } = {};
        for (const [name, value] of entries(fields)) {
          const [first, ...rest] = name.split('.');
          root[first!] = { ...root[first!], [rest.join('.')]: value };
        }
        return root;
      };
      const converted = spans.map((span) => ({
        type: 'spans',
        attributes: {
          trace_id: '7',
          span_id: String(span.id),
          parent_id: String(span.parent ?? 0),
          service: span.service,
          host: span.host,
          resource_name: 'pay',
          start_timestamp: iso(span.start),
          end_timestamp: iso(span.end),
          status: span.error === undefined ? 'ok' : 'error',
          custom: nested(datadogTags(span)),
        },
      }));
      return json({ data: withJunk(converted, junk) });
    },
  },
  'X-Ray': {
    format: 'xray',
    encode(spans, junk) {
      const fields = (span: TestSpan): object => ({
        id: hex(span.id),
        start_time: seconds(span.start),
        end_time: seconds(span.end),
        http: { request: { method: methodOf(span), url: urlOf(span) }, response: { status: span.status } },
        fault: span.error !== undefined,
        cause: { exceptions: [{ message: span.error }] },
      });
      const segments = spans.map((span) => ({
        ...fields(span),
        trace_id: '1-69a55fa0-0a1b2c3d4e5f60718293a4b5',
        parent_id: hex(span.parent),
        name: span.service,
        aws: { ec2: { instance_id: span.host } },
        // A call is a subsegment of the caller's segment.
        ...(span.kind === 'client' && {
          id: hex(span.id + 100),
          subsegments: [
            {
              ...fields(span),
              name: span.peer,
              namespace: span.protocol === 'queue' ? 'aws' : 'remote',
              aws: span.protocol === 'queue' ? { operation: 'SendMessage' } : undefined,
              sql: span.protocol === 'db' ? {} : undefined,
            },
          ],
        }),
      }));
      return json({ Traces: [{ Segments: withJunk(segments, junk).map((each) => ({ Document: json(each) })) }] });
    },
  },
  Elastic: {
    format: 'elastic',
    encode(spans, junk) {
      const hits = spans.map((span) => {
        const type = span.kind === 'server' ? 'transaction' : 'span';
        const fields = {
          'processor.event': type,
          'trace.id': TRACE,
          'parent.id': hex(span.parent),
          'timestamp.us': us(span.start),
          'service.name': span.service,
          'host.name': span.host,
          'event.outcome': span.error === undefined ? 'success' : 'failure',
          'error.message': span.error,
          'http.response.status_code': span.status,
          'span.destination.service.resource': span.peer,
          [`${type}.id`]: hex(span.id),
          [`${type}.name`]: 'pay',
          [`${type}.type`]: { db: 'db', queue: 'messaging', http: 'external' }[span.protocol ?? 'http'],
          [`${type}.duration.us`]: (span.end - span.start) * 1000,
        };
        return { fields: Object.fromEntries(entries(fields).map(([key, value]) => [key, [value]])) };
      });
      return json({ hits: { hits: withJunk(hits, junk) } });
    },
  },
  'Application Insights': {
    format: 'app-insights',
    encode(spans, junk) {
      const [names, ...rows] = insightsTable(spans, junk);
      return json({ tables: [{ columns: names!.map((name) => ({ name })), rows }] });
    },
  },
  'Application Insights CSV': {
    format: 'app-insights-csv',
    encode: (spans, junk) =>
      insightsTable(spans, junk)
        .map((row) => row.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(','))
        .join('\n'),
  },
  Sentry: {
    format: 'sentry',
    lacks: ['hosts'],
    encode(spans, junk) {
      const events = spans.map((span) => {
        const times = { start_timestamp: seconds(span.start), timestamp: seconds(span.end) };
        const ids = { trace_id: TRACE, span_id: hex(span.id), parent_span_id: hex(span.parent) };
        const status = span.error === undefined ? 'ok' : 'internal_error';
        const call = {
          ...ids,
          ...times,
          status,
          op: span.protocol === 'db' ? 'db.query' : 'http.client',
          data: { ...attributesOf(span), 'error.message': span.error },
        };
        const isServer = span.kind === 'server';
        const trace = isServer ? { ...ids, status, op: 'http.server' } : { ...ids, span_id: hex(span.id + 100) };
        return {
          type: 'transaction',
          server_name: span.service,
          ...times,
          contexts: { trace },
          spans: isServer ? [] : [call],
        };
      });
      return withJunk(events, junk).map(json).join('\n');
    },
  },
  Google: {
    format: 'google',
    encode(spans, junk) {
      const converted = spans.map((span) => ({
        spanId: String(span.id),
        parentSpanId: span.parent?.toString(),
        kind: `RPC_${span.kind.toUpperCase()}`,
        name: 'pay',
        startTime: iso(span.start),
        endTime: iso(span.end),
        labels: {
          ...(span.protocol && attributesOf(span)),
          '/component': `${span.kind} library`,
          '/http/url': urlOf(span),
          '/http/status_code': span.status?.toString(),
          '/error/message': span.error,
          'g.co/r/k8s_container/container_name': span.service,
          'g.co/r/k8s_container/pod_name': span.host,
        },
      }));
      return json({ projectId: 'p', traceId: TRACE, spans: withJunk(converted, junk) });
    },
  },
  SkyWalking: {
    format: 'skywalking',
    encode(spans, junk) {
      const pairs = (fields: object): object[] =>
        entries(fields).map(([key, value]) => ({ key, value: String(value) }));
      const converted = spans.map((span) => ({
        traceId: TRACE,
        segmentId: hex(span.id),
        spanId: 0,
        parentSpanId: -1,
        refs: span.parent === undefined ? [] : [{ parentSegmentId: hex(span.parent), parentSpanId: 0 }],
        serviceCode: span.service,
        serviceInstanceName: span.host,
        startTime: EPOCH_MS + span.start,
        endTime: EPOCH_MS + span.end,
        endpointName: 'pay',
        type: span.kind === 'server' ? 'Entry' : 'Exit',
        layer: { db: 'Database', queue: 'MQ', http: 'Http' }[span.protocol ?? 'http'],
        peer: span.peer,
        isError: span.error !== undefined,
        tags: pairs({ status_code: span.status, 'db.type': span.protocol === 'db' ? 'sql' : undefined }),
        logs:
          span.error === undefined
            ? []
            : [{ time: EPOCH_MS + span.end, data: pairs({ event: 'error', message: span.error }) }],
      }));
      return json({ spans: withJunk(converted, junk) });
    },
  },
  'Node objects': {
    format: 'otel-objects',
    encode: (spans, junk) => `${withJunk(spans.map(printedNodeSpan), junk).map(json).join('\n')}\n`,
  },
  'Python console': consoleEncoder(
    (span) =>
      JSON.stringify(
        {
          name: 'pay',
          context: { trace_id: `0x${TRACE}`, span_id: `0x${hex(span.id)}` },
          kind: `SpanKind.${span.kind.toUpperCase()}`,
          parent_id: span.parent === undefined ? null : `0x${hex(span.parent)}`,
          start_time: iso(span.start),
          end_time: iso(span.end),
          status: { status_code: span.error === undefined ? 'UNSET' : 'ERROR', description: span.error },
          attributes: attributesOf(span),
          resource: { attributes: resourceOf(span) },
        },
        undefined,
        4,
      ),
    '"end_time"',
  ),
  'Node console': consoleEncoder((span) => inspect(printedNodeSpan(span), { depth: 3 }), 'duration'),
  'Go console': consoleEncoder((span) => json(goSpan(span)), '"EndTime"'),
  'Go console, pretty': consoleEncoder((span) => JSON.stringify(goSpan(span), undefined, '\t'), '"EndTime"'),
  'Java console': consoleEncoder((span) => `INFO: ${json(otlpResource(span))}`, '"endTime'),
  '.NET console': consoleEncoder((span) => {
    const section = (fields: object): string[] => entries(fields).map(([key, value]) => `    ${key}: ${String(value)}`);
    return [
      `Activity.TraceId:            ${TRACE}`,
      `Activity.SpanId:             ${hex(span.id)}`,
      ...(span.parent === undefined ? [] : [`Activity.ParentSpanId:       ${hex(span.parent)}`]),
      `Activity.Kind:               ${capitalized(span.kind)}`,
      `Activity.StartTime:          ${iso(span.start)}`,
      `Activity.Duration:           ${new Date(span.end - span.start).toISOString().slice(11, -1)}`,
      'Activity.Tags:',
      ...section(attributesOf(span)),
      ...(span.error === undefined ? [] : ['StatusCode: Error', `Activity.StatusDescription:  ${span.error}`]),
      'Resource associated with Activity:',
      ...section(resourceOf(span)),
      '',
    ].join('\n');
  }, 'Activity.Duration'),
  'Collector console': consoleEncoder((span) => {
    const section = (fields: object): string[] =>
      entries(fields).map(
        ([key, value]) => `     -> ${key}: ${typeof value === 'number' ? 'Int' : 'Str'}(${String(value)})`,
      );
    const time = (ms: number): string => iso(ms).replace('T', ' ').replace('Z', ' +0000 UTC');
    return [
      'ResourceSpans #0',
      'Resource SchemaURL: ',
      'Resource attributes:',
      ...section(resourceOf(span)),
      'Span #0',
      `    Trace ID       : ${TRACE}`,
      `    Parent ID      : ${hex(span.parent) ?? ''}`,
      `    ID             : ${hex(span.id)}`,
      `    Kind           : ${capitalized(span.kind)}`,
      `    Start time     : ${time(span.start)}`,
      `    End time       : ${time(span.end)}`,
      `    Status code    : ${span.error === undefined ? 'Unset' : 'Error'}`,
      `    Status message : ${span.error ?? ''}`,
      'Attributes:',
      ...section(attributesOf(span)),
    ].join('\n');
  }, 'End time'),
};
