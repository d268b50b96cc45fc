// @module-tag slow
/** Tests the trace client against mocks of Jaeger, which serves its UI on unknown paths, and multi-tenant Tempo. */
import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { PbfWriter } from 'pbf';
import { afterEach, expect, test, vi } from 'vitest';
import { AuthError } from '../../../../src/host/live/server/http-get';
import type { TraceServer } from '../../../../src/host/live/server/http-get';
import { newestTraces, fetchTrace } from '../../../../src/host/live/server/trace-server';
import { labelOf } from '../../../../src/host/recording/trace-items';
import { fixture, lanes, open as openTrace } from '../../../formats/drawn';
import { request as otlpRequest, traceId } from '../../../receiver/requests';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
  vi.restoreAllMocks();
});

async function serve(
  handler: (path: string, request: IncomingMessage, response: ServerResponse) => void,
  headers = {},
): Promise<TraceServer> {
  const server = createServer((request, response) => handler(request.url!, request, response));
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, headers };
}
const json = (response: ServerResponse, value: unknown, status = 200): void =>
  void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
const ID = '0123456789abcdef';

test('fetches a raw trace and lists the newest traces of a service from a Jaeger without API v3', async () => {
  const requestedPaths: string[] = [];
  const server = await serve((path, _request, response) => {
    requestedPaths.push(path);
    if (path.startsWith(`/api/traces/${ID}`))
      return json(response, { data: [{ traceID: ID, spans: [{ spanID: 'a' }], processes: {} }] });
    if (!path.startsWith('/api/traces?')) return void response.setHeader('content-type', 'text/html').end('<html>');
    const spans = [{ processID: 'p1', operationName: 'GET /', startTime: 2000, duration: 5000, references: [] }];
    json(response, {
      data: [
        { traceID: 'a', spans, processes: { p1: { serviceName: 'web' } } },
        {
          traceID: 'b',
          spans: [{ ...spans[0], startTime: 9000, tags: [{ key: 'error', value: true }] }],
          processes: {},
        },
      ],
    });
  });
  expect(new TextDecoder().decode(await fetchTrace(server, ID))).toContain('"spanID":"a"');
  expect(requestedPaths.at(-1)).toContain('raw=true');
  expect((await newestTraces(server, 'web', 1e12)).traces).toMatchObject([
    { trace: 'b', name: 'GET /', failed: true, startMs: 9 },
    { trace: 'a', service: 'web', name: 'GET /', us: 5000, failed: false, startMs: 2 },
  ]);
});

const page = (response: ServerResponse): void => void response.setHeader('content-type', 'text/html').end('<html>');
const labelsFrom = async (server: TraceServer): Promise<string[]> =>
  (await newestTraces(server, 'web', 1e12)).traces.map(labelOf);

test.each(['one document', 'one line per trace'])('searches with API v3 of Jaeger: %s', async (form) => {
  const traces = [
    otlpRequest(1, { ms: 20 }),
    otlpRequest(2, { ms: 1900 }),
    otlpRequest(3, { ms: 500, outcome: 'late' }),
    otlpRequest(4, { ms: 5, outcome: 'failed' }),
  ];
  let parameters: Record<string, string> = {};
  const server = await serve((path, _request, response) => {
    if (!path.startsWith('/api/v3/traces?')) return page(response);
    parameters = Object.fromEntries(new URLSearchParams(path.split('?')[1]));
    const results =
      form === 'one document' ? [{ resourceSpans: traces.flatMap((each) => each.resourceSpans) }] : traces;
    response.end(results.map((result) => JSON.stringify({ result })).join('\n'));
  });
  const found = (await newestTraces(server, 'web', 1e12)).traces;
  expect(found.map(labelOf)).toEqual([
    '5 ms · failed · web checkout',
    '500 ms · late response · web checkout',
    '1.9 s · web checkout',
    '20 ms · web checkout',
  ]);
  expect([found[0]!.trace, Math.round(found[0]!.startMs!)]).toEqual([traceId(4), 1_800_000_004_000]);
  expect(parameters).toMatchObject({
    'query.service_name': 'web',
    'query.serviceName': 'web',
    'query.start_time_min': '2001-09-09T00:46:40.000Z',
    'query.startTimeMax': '2001-09-09T01:46:40.000Z',
  });
});

test('understands the empty results of API v3', async () => {
  const current = await serve((path, _request, response) =>
    path.startsWith('/api/v3/')
      ? json(response, { error: { httpCode: 404, message: 'No traces found' } }, 404)
      : page(response),
  );
  // Jaeger 1.31 sends an empty body for a search, and status 500 for an unknown ID.
  const old = await serve((path, _request, response) =>
    path.startsWith('/api/v3/traces?')
      ? response.end()
      : path.startsWith('/api/v3/')
        ? json(response, { error: { grpcCode: 2, httpCode: 500, message: 'trace not found' } }, 500)
        : page(response),
  );
  for (const server of [current, old]) {
    expect(await labelsFrom(server)).toEqual([]);
    await expect(fetchTrace(server, ID)).rejects.toThrow('may have been deleted');
    await expect(fetchTrace(server, '5ce3a9e')).rejects.toThrow('needs the whole ID');
  }
});

test.each([true, false])('requests the newest traces from Tempo (hint supported: %s)', async (supportsHint) => {
  const queries: string[] = [];
  const server = await serve((path, _request, response) => {
    queries.push(new URLSearchParams(path.split('?')[1]).get('q')!);
    if (!supportsHint && path.includes('most_recent')) return void response.writeHead(400).end('parse error');
    const root = { rootServiceName: 'web', rootTraceName: 'GET /' };
    json(response, {
      traces: [
        { traceID: 'a', ...root, durationMs: 12 },
        { traceID: 'b', ...root, durationMs: 900, serviceStats: { web: { spanCount: 3 } } },
        { traceID: 'c', ...root, durationMs: 7, serviceStats: { web: { spanCount: 3 }, db: { errorCount: 2 } } },
      ],
    });
  });
  const { traces, areNewest } = await newestTraces(server, 'web', 1e12);
  expect(traces.map(labelOf)).toEqual(['7 ms · 2 failed spans · web GET /', '900 ms · web GET /', '12 ms · web GET /']);
  const query = '{ resource.service.name = "web" }';
  expect([areNewest, queries]).toEqual([
    supportsHint,
    [`${query} with (most_recent=true)`, ...(supportsHint ? [] : [query])],
  ]);
});

test('asks for the tenant of Jaeger, and refuses a custom tenant header', async () => {
  const server = await serve((_path, _request, response) => void response.writeHead(401).end('missing tenant header'));
  await expect(fetchTrace(server, ID)).rejects.toMatchObject({ header: 'X-Tenant' });
  await expect(fetchTrace({ ...server, headers: { 'X-Tenant': 'shop' } }, ID)).rejects.toThrow('only x-tenant');
});

test('refuses Basic authentication without sending or repeating the password', async () => {
  let requests = 0;
  const server = await serve((_path, _request, response) => {
    requests++;
    response.writeHead(401, { 'www-authenticate': 'Basic realm="traces"' }).end();
  });
  const address = server.address.replace('//', '//alice:hunter2@');
  const error = (await fetchTrace({ address, headers: {} }, ID).catch((each: unknown) => each)) as Error;
  expect([error.message, error.cause, requests]).toEqual([
    expect.stringContaining('Basic authentication'),
    undefined,
    0,
  ]);
  expect(error.message).not.toContain('hunter2');
  await expect(fetchTrace(server, ID)).rejects.toThrow('does not support Basic authentication');
});

test('reports a web page, such as a login, instead of a missing trace', async () => {
  const login = await serve((path, _request, response) =>
    path === '/login' ? page(response) : response.writeHead(302, { location: '/login' }).end(),
  );
  await expect(fetchTrace(login, ID)).rejects.toThrow('responds with a web page');
  await expect(labelsFrom(login)).rejects.toThrow('responds with a web page');
});

test('sends the tenant header that Tempo requires', async () => {
  const handler = (_path: string, request: IncomingMessage, response: ServerResponse): void => {
    if (request.headers['x-scope-orgid'] !== 'shop') return void response.writeHead(401).end('no org id');
    json(response, {
      traces: [{ traceID: ID, rootServiceName: 'web', rootTraceName: 'GET /', startTimeUnixNano: '5000000' }],
    });
  };
  await expect(newestTraces(await serve(handler), 'web', 1e12)).rejects.toThrow(AuthError);
  expect((await newestTraces(await serve(handler, { 'X-Scope-OrgID': 'shop' }), 'web', 1e12)).traces).toMatchObject([
    { trace: ID, service: 'web', name: 'GET /', startMs: 5 },
  ]);
});

/** Encodes Tempo's `TraceByIDResponse`: the trace, metrics, and for a partial trace the status and message. */
function tempoResponse(trace: Uint8Array, partial?: string): Buffer {
  const pbf = new PbfWriter();
  pbf.writeBytesField(1, trace);
  pbf.writeMessage(2, (_, metrics) => metrics.writeVarintField(1, 4096), undefined);
  if (partial !== undefined) {
    pbf.writeVarintField(3, 1);
    pbf.writeStringField(4, partial);
  }
  return Buffer.from(pbf.finish());
}
const protobuf = (response: ServerResponse, bytes: Buffer): void =>
  void response.setHeader('content-type', 'application/protobuf').end(bytes);

test('reports a partial trace from Tempo', async () => {
  const reason = 'Trace exceeds maximum size of 1000 bytes, a partial trace is returned';
  const server = await serve((path, _request, response) =>
    path === `/api/v2/traces/${ID}?span_pruning=false`
      ? protobuf(response, tempoResponse(fixture('spans/skew.otlp.pb'), reason))
      : response.writeHead(404).end(),
  );
  const reader = openTrace(await fetchTrace(server, ID));
  expect([lanes(reader), reader.trace.holes]).toEqual([
    ['web', 'cart', 'stock'],
    [`Spans may be missing: the server returned a partial result (“${reason}”).`],
  ]);
});

test('distinguishes a missing trace and an empty result from an unsupported server', async () => {
  // Tempo responds with an empty trace, and omits the list if it is empty.
  const tempo = await serve((path, _request, response) =>
    path.startsWith('/api/v2/')
      ? protobuf(response, tempoResponse(new Uint8Array(0)))
      : path.startsWith('/api/search')
        ? json(response, { metrics: { inspectedBytes: '0' } })
        : response.writeHead(404).end(),
  );
  await expect(fetchTrace(tempo, ID)).rejects.toThrow(`has no trace ${ID}`);
  expect(await labelsFrom(tempo)).toEqual([]);
  const jaeger = await serve((path, _request, response) =>
    path.startsWith('/api/traces?')
      ? json(response, { data: [], total: 0, limit: 0, offset: 0, errors: null })
      : json(response, { data: null, errors: [{ code: 404, msg: 'trace not found' }] }, 404),
  );
  await expect(fetchTrace(jaeger, ID)).rejects.toThrow(`has no trace ${ID}`);
  expect(await labelsFrom(jaeger)).toEqual([]);
  const other = await serve((_path, _request, response) => json(response, { hello: 'world' }));
  await expect(newestTraces(other, 'web', 1e12)).rejects.toThrow('like Jaeger or Tempo');
});

test.each([
  [404, 'application/json', '{"message":"no Route matched"}', 'has no API of Jaeger or Tempo (“no Route matched”)'],
  [404, 'text/plain', '404 page not found\n', 'has no API of Jaeger or Tempo (“404 page not found”)'],
  [404, 'text/html', '<html><title>404 Not Found</title>', 'has no API of Jaeger or Tempo (“404 Not Found”)'],
  [404, 'text/plain', '', 'has no API of Jaeger or Tempo (“Not Found”)'],
  [405, 'text/plain', 'only POST', 'has no API of Jaeger or Tempo (“only POST”)'],
  [200, 'application/json', '{"data":[],"errors":[{"msg":"all shards failed"}]}', 'an error: all shards failed'],
  [200, 'application/json', '{"errors":[{"msg":"all shards failed"}]}', 'an error: all shards failed'],
  [200, 'application/json', '{"hello":"world"}', 'doesn’t respond like Jaeger or Tempo (“{"hello":"world"}”)'],
  [200, 'text/plain', 'OK', 'doesn’t respond like Jaeger or Tempo (“OK”)'],
  [403, 'text/plain', 'Your IP is not allowed', 'responds with status 403: Your IP is not allowed'],
  [403, 'text/html', 'Your IP is not allowed', 'responds with status 403: Your IP is not allowed'],
])('reports status %i with %s “%s” on every path', async (status, type, body, message) => {
  const server = await serve((_path, _request, response) => {
    response.writeHead(status, { 'content-type': type }).end(body);
  });
  await expect(fetchTrace(server, ID)).rejects.toThrow(message);
  await expect(labelsFrom(server)).rejects.toThrow(message);
});

test('reports a missing trace on a Tempo that gives no reason for status 404', async () => {
  const server = await serve((path, _request, response) =>
    path === '/api/echo' ? response.end('echo\n') : response.writeHead(404).end(),
  );
  await expect(fetchTrace(server, ID)).rejects.toThrow(`has no trace ${ID}`);
});

test('reports HTTP and connection errors with a clear message', async () => {
  const busy = await serve(
    (_path, _request, response) => void response.writeHead(500).end('response larger than the max (17 vs 16)'),
  );
  await expect(fetchTrace(busy, ID)).rejects.toThrow(
    'responds with status 500: response larger than the max (17 vs 16)',
  );
  const strict = await serve((_path, _request, response) =>
    json(response, { error: { httpCode: 400, message: 'malformed parameter trace_id' } }, 400),
  );
  await expect(fetchTrace(strict, ID)).rejects.toThrow('status 400: malformed parameter trace_id');
  const large = await serve((_path, _request, response) => protobuf(response, Buffer.alloc(3_000_000)));
  await expect(fetchTrace(large, ID, { maxBytes: 2 * 1024 * 1024 })).rejects.toThrow(
    'too large: it has more than 2 MB',
  );
  await expect(fetchTrace({ ...large, address: large.address.replace('http:', 'https:') }, ID)).rejects.toThrow(
    'doesn’t support HTTPS',
  );
  const unreachable = await serve(() => {});
  const closed = servers.pop()!;
  await new Promise((resolve) => closed.close(resolve));
  await expect(fetchTrace(unreachable, ID)).rejects.toThrow('the connection was refused');
});

const LEGACY = {
  data: [
    {
      traceID: ID,
      spans: [{ traceID: ID, spanID: 'a', operationName: 'GET', startTime: 1, duration: 1 }],
      processes: {},
    },
  ],
};

test.each(['\n', ' \r\n\t', '\ufeff'])('accepts a trace that begins with %j', async (start) => {
  const server = await serve((path, _request, response) =>
    path.startsWith('/api/traces') ? response.end(start + JSON.stringify(LEGACY, undefined, 1)) : page(response),
  );
  expect(openTrace(await fetchTrace(server, ID)).trace.length).toBeGreaterThan(0);
  expect(await labelsFrom(server)).toHaveLength(1);
});

test.each([
  [403, {}],
  [401, {}],
  [302, { location: 'http://127.0.0.1:1/login' }],
])('asks the only API that a gateway allows, after status %i', async (status, headers) => {
  const server = await serve((path, _request, response) => {
    if (!path.startsWith('/api/traces')) response.writeHead(status, headers).end();
    else if (path.includes('f00d')) json(response, { data: null, errors: [{ msg: 'trace not found' }] }, 404);
    else json(response, LEGACY);
  });
  expect(new TextDecoder().decode(await fetchTrace(server, ID))).toContain('"spanID":"a"');
  expect(await labelsFrom(server)).toHaveLength(1);
  await expect(fetchTrace(server, 'f00d'.repeat(4))).rejects.toThrow('has no trace');
});

test.each(['ok ', '{"status":"ok"}\n'])('takes no long response without spans for a trace: %j', async (text) => {
  const server = await serve((_path, _request, response) => response.end(text.repeat(100_000)));
  await expect(fetchTrace(server, ID)).rejects.toThrow('doesn’t respond like Jaeger or Tempo');
});

test('names a response that breaks off or stalls', async () => {
  const half = (response: ServerResponse, then?: () => void): void =>
    void response.writeHead(200, { 'content-length': 100 }).write('{"data":', then);
  const closing = await serve((_path, _request, response) => half(response, () => response.socket!.end()));
  await expect(fetchTrace(closing, ID)).rejects.toThrow(/sent an incomplete response: after \d bytes, the connection/);

  const timeout = new AbortController();
  const realFetch = fetch;
  vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(timeout.signal);
  vi.spyOn(globalThis, 'fetch').mockImplementationOnce(async (...request) => {
    const response = await realFetch(...request);
    setImmediate(() => timeout.abort(new DOMException('', 'TimeoutError')));
    return response;
  });
  const stalling = await serve((_path, _request, response) => half(response));
  await expect(fetchTrace(stalling, ID)).rejects.toThrow(/sent an incomplete response: .* did not arrive within 20 s/);
});

test('tells a redirect to a login from a server that has moved', async () => {
  const other = await serve((_path, _request, response) => page(response));
  const redirecting = (to: (path: string) => string): Promise<TraceServer> =>
    serve((path, _request, response) => void response.writeHead(302, { location: other.address + to(path) }).end());
  const login = await redirecting((path) => `oauth2/start?rd=${encodeURIComponent(path)}`);
  await expect(fetchTrace(login, ID)).rejects.toThrow('probably for a login');
  await expect(labelsFrom(login)).rejects.toThrow('probably for a login');
  await expect(fetchTrace(await redirecting((path) => path.slice(1)), ID)).rejects.toThrow('Enter that address');
});

test('does not send the token to another origin on a redirect', async () => {
  const reached: string[] = [];
  const other = await serve((path, _request, response) => (reached.push(path), response.end()));
  const server = await serve(
    (_path, _request, response) => void response.writeHead(302, { location: other.address }).end(),
    { Authorization: 'Bearer secret' },
  );
  await expect(fetchTrace(server, ID)).rejects.toThrow('redirects to');
  expect(reached).toEqual([]);
  // A same-origin redirect is followed.
  const moved = await serve((path, _request, response) =>
    path.startsWith('/jaeger/api/traces/')
      ? json(response, { data: [{ spans: [{}] }] })
      : path.startsWith('/jaeger')
        ? response.writeHead(404).end()
        : response.writeHead(307, { location: `/jaeger${path}` }).end(),
  );
  expect(new TextDecoder().decode(await fetchTrace(moved, ID))).toBe('{"data":[{"spans":[{}]}]}');
});
