// @module-tag slow
/** Tests the outcomes, lanes and labels that depend on the attributes of one format or convention. */
import { describe, expect, it } from 'vitest';
import type { TraceReader } from '../../../src/formats/format';
import { outcomeOf, receivedResponse } from '../../../src/spans/outcome';
import type { Attributes, Span } from '../../../src/spans/span';
import { spanWith } from '../../../src/formats/vendors/spans';
import { KIND } from '../../../src/trace/trace';
import type { EventDetails } from '../../../src/trace/trace';
import { arrows, fixture, lanes, messages, open } from '../drawn';

const failed = (attributes: Attributes, message?: string): Span =>
  spanWith({
    trace: '',
    id: '',
    kind: 'client',
    name: '',
    process: { service: 'a', attributes: {} },
    start: 0,
    end: 1,
    failed: true,
    attributes,
    message,
  });
const database = (code?: string): Attributes => ({
  'db.system': 'sql',
  ...(code && { 'db.response.status_code': code }),
});
const grpc = (code: number): Attributes => ({ 'rpc.grpc.status_code': code });

function labels({ trace }: TraceReader, kind: number = KIND.send): string[] {
  return Array.from({ length: trace.length }, (_, i) => i)
    .filter((i) => trace.kind[i] === kind)
    .map((i) => trace.detail(i) as EventDetails['send'] & EventDetails['note'])
    .map(({ type, text }) => type ?? text);
}

interface OtlpSpan {
  readonly resource: object;
  readonly kind: number;
  /** The position of the parent in the file, from 1. */
  readonly parent?: number;
  readonly attributes?: object;
  readonly error?: string;
}

/** Returns an OTLP file with one resource for each span. Each span lies within the one before it. */
function otlp(...spans: readonly OtlpSpan[]): string {
  const id = (n: number | undefined): string | undefined => n?.toString().padStart(16, '0');
  const resourceSpans = spans.map(({ resource, kind, parent, attributes, error }, n) => {
    const times = { startTimeUnixNano: `17724456000${n}0000000`, endTimeUnixNano: `17724456009${9 - n}0000000` };
    const status = error === undefined ? {} : { code: 2, message: error };
    const span = {
      traceId: 'a'.repeat(32),
      spanId: id(n + 1),
      parentSpanId: id(parent),
      name: 'work',
      kind,
      attributes,
      status,
      ...times,
    };
    return { resource: { attributes: resource }, scopeSpans: [{ spans: [span] }] };
  });
  return JSON.stringify({ resourceSpans });
}

describe('the outcome of a failed call', () => {
  it.each<[Attributes, string | undefined, string]>([
    [database(), undefined, 'unknown'],
    [database(), 'Lost connection to MySQL server during query', 'unknown'],
    [database('2013'), undefined, 'unknown'],
    [database('08006'), 'An I/O error occurred while sending to the backend.', 'unknown'],
    [database('-2'), 'Execution Timeout Expired.', 'unknown'],
    [database('ECONNRESET'), undefined, 'unknown'],
    [database('08001'), undefined, 'never'],
    [database('ECONNREFUSED'), undefined, 'never'],
    [database('23505'), undefined, 'answered'],
    [database('1205'), 'Lock wait timeout exceeded', 'answered'],
    [{ ...database(), 'error.type': '40P01' }, undefined, 'answered'],
    [{ ...database(), 'error.type': '1062' }, undefined, 'answered'],
    [{ ...database(), 'error.type': '2013' }, undefined, 'unknown'],
    [database('ERR'), undefined, 'answered'],
    [database(), 'relation "carts" does not exist', 'answered'],
    [grpc(4), undefined, 'unknown'],
    [grpc(14), 'connect ECONNREFUSED', 'never'],
    [grpc(10), 'transaction aborted', 'answered'],
    [grpc(13), 'Received RST_STREAM with code 2', 'unknown'],
    [grpc(13), 'dial tcp 10.0.0.5:5432: connection refused', 'unknown'],
    [grpc(13), 'out of stock', 'answered'],
    [{ 'error.type': '503' }, undefined, 'answered'],
    [{ 'http.status_code': '503', response_flags: 'UF,URX' }, undefined, 'never'],
    [{ 'http.status_code': '504', response_flags: 'UT' }, undefined, 'unknown'],
    [{ 'http.status_code': '503', response_flags: '-' }, undefined, 'answered'],
  ])('with %j and the message %s is %s', (attributes, message, outcome) => {
    expect(outcomeOf(failed(attributes, message))).toBe(outcome);
  });

  it('is unknown for HTTP status 0, even if the span is not marked as failed', () => {
    expect(outcomeOf({ ...failed({ 'http.status_code': 0 }), failed: false })).toBe('unknown');
  });

  it('is a response if the server span has the same failure', () => {
    expect(receivedResponse(failed(grpc(14)), failed(grpc(14)))).toBe(true);
    expect(receivedResponse(failed(grpc(4)), failed(grpc(4)))).toBe(false);
    expect(receivedResponse(failed({}), failed({}))).toBe(true);
    expect(receivedResponse(failed({}), { ...failed({}), failed: false })).toBe(false);
  });

  it('applies to a send to a queue', () => {
    const send = (error: string): string[] =>
      messages(
        open(
          otlp({ resource: { 'service.name': 'shop' }, kind: 4, attributes: { 'messaging.system': 'kafka' }, error }),
        ),
      );
    expect([send('timed out'), send('ECONNREFUSED')]).toEqual([['shop → kafka (0 → ?) ?'], ['shop → kafka (0 → ) ✕']]);
  });
});

describe('lanes', () => {
  const api = { 'service.name': 'api' };

  it.each([
    [{ 'service.namespace': 'shop' }, { 'service.namespace': 'bank' }, ['shop/api', 'bank/api']],
    [{ 'host.name': 'vm', 'process.pid': 7 }, { 'host.name': 'vm', 'process.pid': 8 }, ['api pid 7', 'api pid 8']],
    [{ 'service.namespace': 'shop' }, { 'service.namespace': 'shop' }, ['api']],
  ])('of the resources %j and %j are %j', (caller, callee, names) => {
    const file = otlp(
      { resource: { ...api, ...caller }, kind: 3 },
      { resource: { ...api, ...callee }, kind: 2, parent: 1 },
    );
    expect(lanes(open(file))).toEqual(names);
  });

  it('separate the servers of a database, but not the spellings of an address', () => {
    const call = (attributes: object): OtlpSpan => ({
      resource: api,
      kind: 3,
      attributes,
    });
    const file = otlp(
      call({ 'db.system': 'postgresql', 'server.address': 'primary', 'server.port': 5432 }),
      call({ 'db.system': 'postgresql', 'server.address': 'primary' }),
      call({ 'db.system': 'postgresql', 'server.address': 'replica' }),
      call({ 'url.full': 'https://pay.example/' }),
      call({ 'server.address': 'pay.example', 'server.port': 443 }),
    );
    expect(lanes(open(file))).toEqual(['api', '[postgresql primary:5432]', '[postgresql replica]', '[pay.example]']);
  });

  it('report a service with too many instances, and an instance that is guessed', () => {
    const spans = Array.from({ length: 17 }, (_, n) => ({
      traceId: 'a',
      id: `${n + 1}`,
      timestamp: 1 + n,
      localEndpoint: { serviceName: 'api', ipv4: `10.0.0.${n}` },
    }));
    expect(open(JSON.stringify(spans)).missing).toEqual(['The 17 instances of api share one lifeline.']);
    expect(open(fixture('spans/instances.otlp.json')).missing).toEqual([
      expect.stringContaining('the instance is guessed by its address'),
    ]);
  });

  it.each([
    [undefined, ['api']],
    ['CLIENT', ['api 10.0.0.1', 'api 10.0.0.2']],
  ])('of Zipkin for work at another address under a span of the kind %s are %j', (kind, names) => {
    const span = (id: string, fields: object): object => ({
      traceId: 'a',
      id,
      timestamp: 1,
      duration: 9,
      localEndpoint: { serviceName: 'api', ipv4: `10.0.0.${id}` },
      ...fields,
    });
    expect(lanes(open(JSON.stringify([span('1', { kind }), span('2', { parentId: '1' })])))).toEqual(names);
  });

  it('of Datadog keep a called service whose span has the type http', () => {
    const span = (id: number, service: string): object => ({
      trace_id: 7,
      span_id: id,
      parent_id: id - 1,
      service,
      type: 'http',
      start: 1,
      duration: 1,
    });
    expect(lanes(open(JSON.stringify([span(1, 'web'), span(2, 'cart')])))).toEqual(['web', 'cart']);
  });

  it('of Datadog are processes, also without a base service or any service', () => {
    const text = new TextDecoder().decode(fixture('responses/datadog-base-service.json'));
    expect(lanes(open(text.replaceAll('_dd.base_service', 'other')))).toEqual(['kiosk', 'bank', '[postgres]']);
    expect(lanes(open(text.replace(/service": ?"[\w-]+"/g, 'service":""')))).toEqual(['unnamed', '[postgres]']);
  });
});

describe('a server span that ends after its response has arrived', () => {
  it('does not delay the response if it has the clock of the client, also beside other machines', () => {
    const span = (
      id: string,
      serviceName: string,
      ipv4: string,
      ms: number,
      duration: number,
      fields: object,
    ): object => ({
      traceId: 'a',
      id,
      timestamp: 1e15 + ms * 1000,
      duration: duration * 1000,
      localEndpoint: { serviceName, ipv4 },
      ...fields,
    });
    const reader = open(
      JSON.stringify([
        span('1', 'web', '10.0.0.1', 0, 40, { kind: 'CLIENT' }),
        span('2', 'shop', '10.0.0.1', 5, 38, { kind: 'SERVER', parentId: '1' }),
        span('3', 'mailer', '10.0.0.2', 50, 1, {}),
      ]),
    );
    expect([messages(reader), reader.missing]).toEqual([['web → shop (0 → 5)', 'shop → web (? → 40)'], []]);
  });
});

describe('labels', () => {
  it('name a request by its route or query, and a response by the status of its own call', () => {
    const file = otlp(
      {
        resource: { 'service.name': 'web' },
        kind: 3,
        attributes: { 'http.method': 'GET', 'http.url': 'http://customer/users/7' },
      },
      {
        resource: { 'service.name': 'customer' },
        kind: 2,
        parent: 1,
        attributes: { 'http.method': 'GET', 'http.route': '/users/:id', 'http.status_code': 200 },
      },
      {
        resource: { 'service.name': 'mysql' },
        kind: 3,
        parent: 2,
        attributes: { 'sql.query': 'SELECT name FROM users WHERE id=7' },
      },
    );
    expect(labels(open(file))).toEqual(['GET /users/:id', 'SELECT name FROM users WHERE id=?', 'reply', '200']);
  });
});

describe('a vendor’s file', () => {
  const call = (from: string, to: string): string[] => [`${from} → ${to}`, `${to} → ${from}`];

  it.each([
    ['xray-queue.json', ['orders', 'packer', '[SQS]'], ['orders → SQS', 'orders → packer', 'SQS → orders']],
    ['xray-subsegment.jsonl', ['orders', '[stock@db.example]'], call('orders', 'stock@db.example')],
    [
      'sentry.json',
      ['javascript', '[api.example]'],
      [...call('javascript', 'api.example'), ...call('javascript', 'api.example')],
    ],
    [
      'datadog-base-service.json',
      ['kiosk', 'bank', '[postgres]'],
      [...call('kiosk', 'postgres'), ...call('kiosk', 'bank')],
    ],
    ['datadog-refused.json', ['kiosk', '[bank]'], []],
    ['insights-inproc.json', ['kiosk'], []],
    ['google-no-name.json', ['kiosk', 'bank'], call('kiosk', 'bank')],
    ['elastic-fields.json', ['kiosk', 'bank'], call('kiosk', 'bank')],
  ])('%s', (name, names, arrived) => {
    const reader = open(fixture(`responses/${name}`));
    expect([lanes(reader), arrows(reader), reader.missing, reader.problems]).toEqual([names, arrived, [], []]);
  });

  it.each([
    // X-Ray's SDK records no ports, and Sentry's no error messages.
    ['xray-sdk.jsonl', 2, ['?', '✕']],
    ['sentry-sdk.jsonl', 3, ['?', '?']],
  ])(
    '%s has two responses and a reset from one server, and a refused connection to another',
    (name, laneCount, fates) => {
      const reader = open(fixture(`responses/${name}`));
      expect([lanes(reader).length, arrows(reader).length, reader.missing]).toEqual([laneCount, 4, []]);
      expect(labels(reader)).toEqual(['GET /ok', '200', 'GET /fail', '500', 'GET /reset', 'GET /refused']);
      expect(
        messages(reader)
          .slice(4)
          .map((each) => each.at(-1)),
      ).toEqual(fates);
    },
  );

  it('of X-Ray may have its times in milliseconds', () => {
    const text = new TextDecoder().decode(fixture('responses/xray-subsegment.jsonl'));
    const inMs = text.replace(/(?<=_time": )[\d.]+/g, (seconds) => String(Math.round(Number(seconds) * 1000)));
    expect(messages(open(inMs))).toEqual(['orders → stock@db.example (10 → ?)', 'stock@db.example → orders (? → 30)']);
  });

  it('of Sentry has the status of a call in its tags', () => {
    expect(labels(open(fixture('responses/sentry.json')))).toEqual(['GET /users', '200', 'GET /cart', '500']);
  });

  it('of X-Ray may have a segment twice, and a consumer under an inferred segment', () => {
    const text = new TextDecoder().decode(fixture('responses/xray-queue.json'));
    const {
      Traces: [{ Segments: segments }],
    } = JSON.parse(text) as { Traces: [{ Segments: { Document: string }[] }] };
    const [orders, queue, packer] = segments.map(({ Document }) => JSON.parse(Document) as { id: string });
    const consumer = { ...packer, parent_id: queue!.id };
    const reader = open(JSON.stringify([orders, queue, { ...consumer, in_progress: true }, consumer]));
    expect([messages(reader), reader.missing]).toEqual([
      ['orders → SQS (10 → ?)', 'orders → packer (10 → 5000)', 'SQS → orders (? → 40)'],
      [],
    ]);
  });
});

describe('a HAR file', () => {
  const har = (fields: object, response: object = {}): TraceReader => {
    const request = { method: 'GET', url: 'https://shop.example/' };
    const entry = {
      startedDateTime: '2026-03-02T10:00:00Z',
      time: 9,
      request,
      response: { status: 200, ...response },
      ...fields,
    };
    return open(JSON.stringify({ log: { entries: [entry] } }));
  };

  it('of Playwright has messages only for the requests that the server logged, and for a refused one', () => {
    const reader = open(fixture('responses/playwright.har'));
    const answered = ['/', '/a.js', '/two', '/etag', '/etag', '/disk'].flatMap((path) => [`GET ${path}`, '200']);
    expect(labels(reader)).toEqual([...answered, 'GET /reset', 'GET /x', 'GET /slow']);
    expect(
      messages(reader)
        .slice(-3)
        .map((each) => each.at(-1)),
    ).toEqual(['?', '✕', '?']);
    expect(labels(reader, KIND.note).map((text) => text.replace(/ of .*:/, ':'))).toEqual([
      'GET /a.js: 200 from the cache',
      'GET /disk: 200 from the cache',
      'GET /reset fails: net::ERR_EMPTY_RESPONSE',
      'GET /slow fails: net::ERR_ABORTED',
    ]);
  });

  it.each<[object, object, string]>([
    [{ _fromCache: 'disk' }, {}, 'the cache'],
    [{ _fetchType: 'Memory Cache' }, {}, 'the cache'],
    [{}, { _fetchedViaServiceWorker: true }, 'a service worker'],
    [{ _wasFulfilled: true }, {}, 'a route handler of Playwright'],
    [{}, { headers: [{ name: 'Non-Authoritative-Reason', value: 'HSTS' }] }, 'the browser'],
  ])('has a note for a local response: %j %j', (fields, response, source) => {
    const reader = har(fields, response);
    expect([lanes(reader), labels(reader, KIND.note)]).toEqual([
      ['browser'],
      [`GET / of shop.example: 200 from ${source}`],
    ]);
  });

  it('has a response for status 304', () => {
    expect(labels(har({ _fromCache: 'disk' }, { status: 304 }))).toEqual(['GET /', '304']);
  });

  it('does not prove the arrival of a WebSocket frame at the server', () => {
    const frames = [
      { type: 'send', time: 1_772_445_600.02 },
      { type: 'receive', time: 1_772_445_600.03 },
    ];
    expect(messages(har({ time: 50, timings: { wait: 5 }, _webSocketMessages: frames }, { status: 101 }))).toEqual([
      'browser → shop.example (0 → ?)',
      'shop.example → browser (? → 5)',
      'browser → shop.example (20 → ?) ?',
      'shop.example → browser (? → 30)',
    ]);
  });
});
