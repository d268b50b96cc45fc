/** Recordings of each format that have a unique marker in each private place. */
import { inspect } from 'node:util';
import { csvOf } from '../formats/spans/row-dialects';

/** A marker is a pronounceable word, so that no rule for numbers or random tokens can hide it. */
export const MARKER = /ZQX[a-z]*/g;
const SYLLABLES = ['an', 'en', 'in', 'on', 'ar', 'er', 'or', 'al', 'el', 'ol'];
let markerCount = 0;

export function marker(prefix = 'ZQXp'): string {
  return `${prefix}${[...String(++markerCount)].map((digit) => SYLLABLES[Number(digit)]).join('')}`;
}

/** The markers in a text, and in a name, that their author may select. */
export const QUOTABLE = 'ZQXqu';
export const RESTORABLE = 'ZQXt';

const quotable = (): string => marker(QUOTABLE);
const restorable = (): string => marker(RESTORABLE);

export interface Recording {
  readonly file: string;
  readonly text: string | Uint8Array;
  /** The operations and reasons that each shared output must still have. */
  readonly kept: readonly string[];
}

interface Call {
  readonly id: string;
  readonly startMs: number;
  readonly name: string;
  readonly system?: string;
  readonly statement?: string;
  readonly url?: string;
  readonly error?: string;
  readonly attributes?: Record<string, string>;
}

const START_MS = 1_790_000_000_000;
const CALL_MS = 100;
const TRACE = 'a1'.repeat(16);
const ROOT = '00000000000000ff';
const REASON = 'ECONNRESET';
const KEPT = ['/charge', REASON];
const KEPT_STATEMENTS = [...KEPT, 'AUTH', 'SET session:…', 'UPDATE users', 'INSERT cards', 'find orders'];

/** A URL is a name if a span is named after it. */
const privateUrl = (path: string, mark: () => string = restorable): string =>
  `https://${mark()}:${mark()}@pay.example.org${path}/${mark()}/${mark()}?key=${mark()}&${mark()}#${mark()}`;
const errorText = (): string => `card of ${quotable()} failed: ${REASON}`;

/** Some tracers name a span after its statement or URL. */
function callsOf(isNamedByValue: boolean): Call[] {
  const calls: Partial<Call>[] = [
    { system: 'redis', statement: `AUTH ${marker()} ${marker()}` },
    { system: 'redis', statement: `SET session:${restorable()} ${marker()}\nGET ${marker()}` },
    {
      system: 'postgresql',
      statement: `UPDATE users SET a = '${marker()}', b = $$${marker()}$$ WHERE c = '${marker()}`,
    },
    { system: 'mysql', statement: `INSERT INTO cards VALUES ("${marker()}", 'it\\'s ${marker()}')` },
    { system: 'mongodb', statement: `{"find":"orders","filter":{"mail":"${marker()}","in":["${marker()}"]}}` },
    { system: 'oracle', statement: `SELECT q'[it's from ${marker()} where]' FROM dual` },
    { url: privateUrl('/charge'), error: errorText() },
    ...callsWithPrivateNames(),
  ];
  return calls.map((call, k) => ({
    ...call,
    id: String(k + 1).padStart(16, '0'),
    startMs: START_MS + (k + 0.5) * 1.1 * CALL_MS,
    name: call.name ?? (isNamedByValue ? (call.statement ?? `POST ${call.url}`) : (call.system ?? 'POST /charge')),
  }));
}

/** These names are published up to their first value, so each marker is a part of a value. */
function callsWithPrivateNames(): Partial<Call>[] {
  const publish = (queue: string): Partial<Call> => ({
    name: `${queue} publish`,
    attributes: { 'messaging.system': 'mqtt', 'messaging.destination.name': queue },
  });
  const select = (system: string, database: string): Partial<Call> => ({
    name: 'SELECT',
    system,
    statement: 'SELECT * FROM notes',
    attributes: { 'db.name': database },
  });
  const [route, first] = [`/reset/${restorable()}48213`, `/${restorable()}vKqXzTbNwRfLmYcHsDgJ`];
  return [
    publish(`homes.${restorable()}48213.${restorable()}`),
    publish(`${restorable()}@example.org`),
    select('sqlite', `/home/${restorable()}/app.db`),
    select('mariadb', `tenant_${restorable()}48213`),
    { name: `POST ${route}`, url: `https://pay.example.org${route}`, attributes: { 'http.route': route } },
    { name: `POST ${first}`, url: `https://pay.example.org${first}` },
  ];
}

function attributesOf({ system, statement, url, attributes }: Partial<Call>): Record<string, string> {
  return {
    ...attributes,
    'http.request.header.authorization': marker(),
    'enduser.id': marker(),
    ...(system && {
      'db.system': system,
      'db.statement': statement!,
      'db.connection_string': privateUrl('/db', marker),
    }),
    ...(url && { 'http.method': 'POST', 'http.url': url }),
  };
}

const ROOT_MS = 16 * CALL_MS;
const rootOf = (): Call => ({
  id: ROOT,
  startMs: START_MS,
  name: `GET /login/${restorable()}?code=${restorable()}`,
  error: errorText(),
});
const msOf = ({ id }: Call): number => (id === ROOT ? ROOT_MS : CALL_MS);
const parentOf = ({ id }: Call): string | undefined => (id === ROOT ? undefined : ROOT);
const isoOf = (ms: number): string => new Date(ms).toISOString();
const pairsOf = (fields: object): { key: string; value: unknown }[] =>
  Object.entries(fields).map(([key, value]) => ({ key, value }));
const otlpPairsOf = (fields: object): object[] =>
  pairsOf(fields).map(({ key, value }) => ({ key, value: { stringValue: value } }));
const nsOf = (ms: number): string => `${Math.round(ms)}000000`;

type Writer = (spans: readonly Call[]) => unknown;

const otlp: Writer = (spans) => ({
  resourceSpans: [
    {
      resource: { attributes: otlpPairsOf({ 'service.name': 'shop', 'process.command_line': marker() }) },
      scopeSpans: [
        {
          spans: spans.map((span) => ({
            traceId: TRACE,
            spanId: span.id,
            parentSpanId: parentOf(span),
            name: span.name,
            kind: span.id === ROOT ? 2 : 3,
            startTimeUnixNano: nsOf(span.startMs),
            endTimeUnixNano: nsOf(span.startMs + msOf(span)),
            attributes: otlpPairsOf(attributesOf(span)),
            status: span.error && { code: 2, message: span.error },
            events: [
              {
                timeUnixNano: nsOf(span.startMs + 20),
                name: 'exception',
                attributes: otlpPairsOf({
                  'exception.message': span.error ?? `caught ${quotable()}`,
                  'exception.stacktrace': marker(),
                }),
              },
              { timeUnixNano: nsOf(span.startMs + 60), name: 'log', attributes: otlpPairsOf({ password: marker() }) },
              { timeUnixNano: nsOf(span.startMs + 70), name: `user ${quotable()}` },
            ],
          })),
        },
      ],
    },
  ],
});

const jaeger: Writer = (spans) => ({
  data: [
    {
      traceID: TRACE,
      processes: { p: { serviceName: 'shop', tags: pairsOf({ arguments: marker() }) } },
      spans: spans.map((span) => ({
        traceID: TRACE,
        spanID: span.id,
        processID: 'p',
        operationName: span.name,
        references: span.id === ROOT ? [] : [{ refType: 'CHILD_OF', traceID: TRACE, spanID: ROOT }],
        startTime: span.startMs * 1000,
        duration: msOf(span) * 1000,
        tags: pairsOf({
          ...attributesOf(span),
          'span.kind': span.id === ROOT ? 'server' : 'client',
          error: span.error !== undefined,
        }),
        logs: span.error && [
          {
            timestamp: (span.startMs + 20) * 1000,
            fields: pairsOf({ event: 'error', message: span.error, stack: marker() }),
          },
        ],
      })),
    },
  ],
});

const zipkin: Writer = (spans) =>
  spans.map((span) => ({
    traceId: TRACE,
    id: span.id,
    parentId: parentOf(span),
    name: span.name,
    kind: span.id === ROOT ? 'SERVER' : 'CLIENT',
    timestamp: span.startMs * 1000,
    duration: msOf(span) * 1000,
    localEndpoint: { serviceName: 'shop' },
    tags: { ...attributesOf(span), error: span.error },
  }));

const nodeObjects: Writer = (spans) =>
  spans.map((span) => ({
    resource: { attributes: { 'service.name': 'shop' } },
    traceId: TRACE,
    id: span.id,
    parentId: parentOf(span),
    name: span.name,
    kind: span.id === ROOT ? 1 : 2,
    timestamp: span.startMs * 1000,
    duration: msOf(span) * 1000,
    attributes: attributesOf(span),
    status: { code: span.error ? 2 : 0, message: span.error },
  }));

const datadog: Writer = (spans) => [
  spans.map((span) => ({
    trace_id: 7,
    span_id: Number.parseInt(span.id, 16),
    parent_id: span.id === ROOT ? 0 : 255,
    service: 'shop',
    name: 'call',
    resource: span.name,
    type: 'custom',
    start: span.startMs * 1e6,
    duration: msOf(span) * 1e6,
    error: Number(span.error !== undefined),
    meta: { ...attributesOf(span), 'span.kind': span.id === ROOT ? 'server' : 'client', 'error.message': span.error },
  })),
];

const elastic: Writer = (spans) => ({
  hits: {
    hits: spans.map((span) => {
      const event = span.id === ROOT ? 'transaction' : 'span';
      const fields = {
        id: span.id,
        name: span.name,
        duration: { us: msOf(span) * 1000 },
        type: span.system ? 'db' : 'external',
        subtype: span.system,
        db: { statement: span.statement },
        destination: { service: { resource: span.system ?? 'pay' } },
      };
      return {
        _source: {
          processor: { event },
          trace: { id: TRACE },
          parent: { id: parentOf(span) },
          [event]: fields,
          service: { name: 'shop' },
          timestamp: { us: span.startMs * 1000 },
          labels: { user: marker() },
          url: { original: span.url },
          http: span.url && { request: { method: 'POST' } },
          event: { outcome: span.error ? 'failure' : 'success' },
          error: { message: span.error },
        },
      };
    }),
  },
});

const sentry: Writer = ([root, ...calls]) => [
  {
    type: 'transaction',
    transaction: root!.name,
    server_name: 'shop',
    start_timestamp: START_MS / 1000,
    timestamp: (START_MS + ROOT_MS) / 1000,
    request: { headers: { Cookie: marker() } },
    contexts: { trace: { trace_id: TRACE, span_id: ROOT, op: 'http.server', status: 'internal_error' } },
    spans: calls.map((call) => ({
      span_id: call.id,
      parent_span_id: ROOT,
      op: call.system ? 'db' : 'http.client',
      description: call.statement ?? `POST ${call.url}`,
      start_timestamp: call.startMs / 1000,
      timestamp: (call.startMs + CALL_MS) / 1000,
      status: call.error ? 'internal_error' : 'ok',
      data: { user: marker(), 'db.system': call.system === 'redis' ? undefined : call.system },
    })),
  },
];

const google: Writer = (spans) => ({
  projectId: 'p',
  traceId: TRACE,
  spans: spans.map((span) => ({
    spanId: span.id,
    parentSpanId: parentOf(span),
    kind: span.id === ROOT ? 'RPC_SERVER' : 'RPC_CLIENT',
    name: span.name,
    startTime: isoOf(span.startMs),
    endTime: isoOf(span.startMs + msOf(span)),
    labels: { 'service.name': 'shop', ...attributesOf(span), '/error/message': span.error },
  })),
});

const skywalking: Writer = (spans) => ({
  data: {
    trace: {
      spans: spans.map((span, k) => ({
        traceId: TRACE,
        segmentId: 'A',
        spanId: k,
        parentSpanId: k === 0 ? -1 : 0,
        refs: [],
        serviceCode: 'shop',
        endpointName: span.name,
        startTime: span.startMs,
        endTime: span.startMs + msOf(span),
        type: k === 0 ? 'Entry' : 'Exit',
        peer: k === 0 ? '' : (span.system ?? 'pay'),
        isError: span.error !== undefined,
        tags: pairsOf(attributesOf(span)),
        logs: span.error
          ? [{ time: span.startMs + 20, data: pairsOf({ event: 'error', message: span.error, stack: marker() }) }]
          : [],
      })),
    },
  },
});

const appInsights: Writer = (spans) =>
  spans.map((span) => ({
    TimeGenerated: isoOf(span.startMs),
    OperationId: TRACE,
    Id: span.id,
    ParentId: parentOf(span),
    Name: span.name,
    DurationMs: msOf(span),
    Success: span.error === undefined,
    AppRoleName: 'shop',
    Target: span.id === ROOT ? undefined : (span.system ?? 'pay'),
    DependencyType: span.system ?? 'HTTP',
    Data: span.statement ?? span.url,
    Properties: { user: marker() },
  }));

const xray: Writer = ([root, ...calls]) => ({
  id: ROOT,
  trace_id: '1-6ab13b00-0123456789abcdef01234567',
  name: 'shop',
  start_time: START_MS / 1000,
  end_time: (START_MS + ROOT_MS) / 1000,
  fault: true,
  annotations: { user: marker() },
  http: { request: { method: 'GET', url: privateUrl('/login'), user_agent: marker() } },
  cause: { exceptions: [{ message: root!.error }] },
  subsegments: calls.map((call) => ({
    id: call.id,
    name: call.system ?? 'pay',
    namespace: 'remote',
    start_time: call.startMs / 1000,
    end_time: (call.startMs + CALL_MS) / 1000,
    sql: call.system && { database_type: call.system, sanitized_query: call.statement, url: privateUrl('/db', marker) },
    http: call.url && { request: { method: 'POST', url: call.url } },
    ...(call.error && { fault: true, cause: { exceptions: [{ message: call.error }] } }),
  })),
});

const rows: Writer = (spans) =>
  spans.map((span) => ({
    trace_id: TRACE,
    span_id: span.id,
    parent_span_id: parentOf(span),
    service_name: 'shop',
    span_name: span.name,
    span_kind: span.id === ROOT ? 'Server' : 'Client',
    start_time: isoOf(span.startMs),
    duration_ms: msOf(span),
    status_code: span.error ? 'Error' : 'Unset',
    status_message: span.error,
    attributes: attributesOf(span),
  }));

const appInsightsCsv: Writer = (spans) => {
  const records = (appInsights(spans) as Record<string, unknown>[]).map((record) => Object.entries(record));
  const cell = (value: unknown): string =>
    `"${(typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).replaceAll('"', '""')}"`;
  const lines = [records[0]!.map(([name]) => name), ...records.map((record) => record.map(([, value]) => cell(value)))];
  return `${lines.join('\n')}\n`;
};

/** The console exporter of the SDK for Node.js. */
const console: Writer = (spans) =>
  spans
    .map((span) => ({
      resource: { attributes: { 'service.name': 'shop', 'process.command_line': marker() } },
      traceId: TRACE,
      parentId: parentOf(span),
      name: span.name,
      id: span.id,
      kind: span.id === ROOT ? 1 : 2,
      timestamp: span.startMs * 1000,
      duration: msOf(span) * 1000,
      attributes: attributesOf(span),
      status: span.error ? { code: 2, message: span.error } : { code: 0 },
      events: [],
      links: [],
    }))
    .map((span) => `${inspect(span, { depth: 3 })}\n`)
    .join('');

const protobuf: Writer = (spans) => {
  const varint = (n: number): number[] => (n < 128 ? [n] : [(n % 128) + 128, ...varint(Math.floor(n / 128))]);
  const field = (number: number, ...parts: (string | Iterable<number>)[]): number[] => {
    const bytes = parts.flatMap((part) => [...(typeof part === 'string' ? Buffer.from(part) : part)]);
    return [number * 8 + 2, ...varint(bytes.length), ...bytes];
  };
  const id = (number: number, hex = ''): number[] => field(number, Buffer.from(hex, 'hex'));
  const time = (number: number, ms: number): number[] => [
    number * 8 + 1,
    ...new Uint8Array(BigUint64Array.of(BigInt(nsOf(ms))).buffer),
  ];
  const pairs = (number: number, fields: Record<string, string>): number[] =>
    Object.entries(fields).flatMap(([key, value]) => field(number, field(1, key), field(2, field(1, value))));
  const encoded = spans.map((span) =>
    field(
      2,
      ...[id(1, TRACE), id(2, span.id), id(4, parentOf(span)), field(5, span.name), [48, span.id === ROOT ? 2 : 3]],
      ...[time(7, span.startMs), time(8, span.startMs + msOf(span)), pairs(9, attributesOf(span))],
      span.error ? field(15, field(2, span.error), [24, 2]) : [],
    ),
  );
  return Uint8Array.from(field(1, field(1, pairs(1, { 'service.name': 'shop' })), field(2, ...encoded)));
};

const rowsCsv: Writer = (spans) => csvOf(rows(spans) as object[]);

const SPAN_WRITERS = {
  ...{ otlp, protobuf, console, jaeger, zipkin, datadog, elastic, sentry, google },
  ...{ skywalking, appInsights, appInsightsCsv, xray, rows, rowsCsv, nodeObjects },
};
const WITHOUT_ERROR_TEXT = [appInsights, appInsightsCsv, sentry];

function serialized(value: unknown): string | Uint8Array {
  return typeof value === 'string' || value instanceof Uint8Array ? value : JSON.stringify(value);
}

export function spanRecordings(): Recording[] {
  return Object.entries(SPAN_WRITERS).flatMap(([name, write]) =>
    [false, true].map((isNamedByValue) => ({
      file: `${name}${isNamedByValue ? '-named' : ''}.json`,
      text: serialized(write([rootOf(), ...callsOf(isNamedByValue)])),
      kept: KEPT_STATEMENTS.filter((text) => text !== REASON || !WITHOUT_ERROR_TEXT.includes(write)),
    })),
  );
}

export function otherRecordings(): Recording[] {
  const headers = (): object[] => [{ name: 'Cookie', value: marker() }];
  const entry = (path: string, ms: number, response: object): object => ({
    startedDateTime: isoOf(START_MS + ms),
    time: 50,
    timings: { send: 1, wait: 40 },
    request: { method: 'POST', url: privateUrl(path), headers: headers(), postData: { text: marker() } },
    response: { headers: headers(), content: { text: marker() }, ...response },
  });
  const entries = [entry('/login', 0, { status: 200 }), entry('/charge', 100, { status: 0, _error: errorText() })];
  const packet = (ms: number, ports: number[], http: object): object => ({
    _source: {
      layers: {
        frame: { 'frame.time_epoch': String((START_MS + ms) / 1000) },
        ip: { 'ip.src': `10.0.0.${ports[0]! % 7}`, 'ip.dst': `10.0.0.${ports[1]! % 7}` },
        tcp: {
          'tcp.srcport': String(ports[0]),
          'tcp.dstport': String(ports[1]),
          'tcp.len': '80',
          'tcp.payload': marker(),
        },
        http: { ...http, 'http.cookie': marker() },
      },
    },
  });
  const packets = [
    packet(0, [50_312, 80], {
      'http.request.method': 'POST',
      'http.request.uri': `/a/${restorable()}?${restorable()}`,
    }),
    packet(30, [80, 50_312], { 'http.response.code': '503', 'http.request.uri': privateUrl('/') }),
  ];
  const traceEvents = [1, 2].flatMap((pid) => [
    { ph: 'X', pid, tid: 1, ts: 1000 * pid, dur: 500, name: `paint url=${restorable()}`, args: { url: marker() } },
    { ph: pid === 1 ? 's' : 'f', bp: 'e', pid, tid: 1, ts: 1000 * pid + 100, id: '0x1', name: 'ipc', cat: 'ipc' },
  ]);
  return [
    { file: 'login.har', text: JSON.stringify({ log: { entries } }), kept: KEPT },
    { file: 'packets.json', text: JSON.stringify(packets), kept: ['POST', '503'] },
    { file: 'chrome.json', text: JSON.stringify({ traceEvents }), kept: ['ipc'] },
  ];
}

/** The logs of a primary and its standby, with lines that no pattern matches. */
export function clusterLogs(): Record<string, string> {
  const logOf = (lines: readonly (readonly [string, string])[]): string =>
    lines.map(([second, text]) => `2026-12-01 10:00:${second} UTC [10] ${text}\n`).join('');
  const start = 'LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu';
  const ready = 'LOG:  database system is ready to accept connections';
  return {
    'n1.log': logOf([
      ['00.000', start],
      ['00.100', ready],
      ['05.000', `STATEMENT:  COMMENT ON ROLE app IS '${quotable()}';`],
      ['10.000', `LOG:  server process (PID 7) was terminated by signal 9: ${marker()}`],
      ['20.000', 'LOG:  received fast shutdown request'],
      ['20.100', `DETAIL:  Role ${quotable()} does not exist.`],
      ['20.200', 'LOG:  database system is shut down'],
    ]),
    'n2.log': logOf([
      ['01.000', start],
      ['01.050', 'LOG:  entering standby mode'],
      ['01.200', 'LOG:  started streaming WAL from primary at 0/3000000 on timeline 1'],
      ['24.000', `LOG:  parameter "primary_conninfo" changed to "user=${quotable()}"`],
      ['25.000', 'LOG:  received promote request'],
      ['25.100', 'LOG:  selected new timeline ID: 2'],
      ['25.300', ready],
      ['26.000', `ERROR:  role "${quotable()}" already exists`],
    ]),
  };
}

/** One exchange between two services, and a line that is no message. */
export function logRecordings(): Recording[] {
  const records = [
    { service: 'api', msg: 'sent Charge to bank' },
    { service: 'bank', msg: 'received Charge from api' },
    { service: 'bank', msg: `declined card ${quotable()}` },
  ].map((record, n) => ({
    time: `2026-12-01T10:00:0${n}Z`,
    level: 'info',
    ...record,
    trace_id: TRACE,
    card: marker(),
  }));
  const pairs = (record: object): string =>
    Object.entries(record)
      .map(([key, value]) => `${key}="${value}"`)
      .join(' ');
  const logs = {
    'records.jsonl': records.map((record) => JSON.stringify(record)),
    'fields.log': records.map(pairs),
    'text.log': [
      `10:00:00.000 api sent Charge to bank id=1 card=${marker()}`,
      '10:00:00.004 bank received Charge from api id=1',
      `10:00:00.005 bank declined card ${quotable()}`,
      `10:00:00.006 api sent invoice to ${restorable()}@example.org`,
      `10:00:00.006 ${restorable()}@example.org sent Login to api`,
      `10:00:00.007 api received order from ${restorable()}@example.org`,
      `10:00:00.008 api sent Push to device-${restorable()}48213`,
      `10:00:00.009 api sent Refund(card=${quotable()}) to bank`,
    ],
    'clocks.log': [
      ...['api {"api":1}', 'Charge', 'bank {"api":1,"bank":1}', `accepts ${quotable()}`],
      ...['bank {"api":1,"bank":2}', `declines ${quotable()}`, 'api {"api":2,"bank":2}', `shows ${quotable()}`],
    ],
    'raft.txt': [
      ...['> 1 handling Ready', '  Messages:', `  1->2 MsgCharge Term:1 Entries:[1/4 "${marker()}"]`],
      ...[
        '> 2 receiving messages',
        `  1->2 MsgCharge Term:1 Entries:[1/4 "${marker()}"]`,
        `  INFO 2 stores ${quotable()}`,
      ],
    ],
    'own.trace.jsonl': [
      { faultline: 1, title: 'Own', nodes: [{ id: 'api' }, { id: 'bank' }], unit: 'us' },
      { t: 0, node: 'api', kind: 'send', msg: 1, to: 'bank', type: 'Charge', body: { card: quotable() }, ip: marker() },
      { t: 5, node: 'bank', kind: 'deliver', msg: 1, log: { event: 'accepted', token: marker() } },
      { t: 6, node: 'bank', kind: 'state', set: { last: quotable() } },
      { t: 7, node: 'bank', kind: 'note', text: `declined ${quotable()}`, log: { user: marker() }, same: marker() },
    ].map((line) => JSON.stringify(line)),
    // A program has copied the header of a simulated run.
    'copied.trace.jsonl': [
      { faultline: 1, title: 'Own', model: 'request-reply', seed: 42, nodes: [{ id: 'api' }], unit: 'us' },
      { t: 0, node: 'api', kind: 'send', msg: 1, to: `${restorable()}4155`, type: 'Charge', body: { pin: quotable() } },
      { t: 7, node: 'api', kind: 'note', text: `declined ${quotable()}` },
    ].map((line) => JSON.stringify(line)),
  };
  return Object.entries(logs).map(([file, lines]) => ({ file, text: `${lines.join('\n')}\n`, kept: ['Charge'] }));
}
