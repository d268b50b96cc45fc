/** Records spans in the spelling of a program. Times are in milliseconds. */
import type { Call, Spelling } from './program';

export interface RecordedSpan {
  readonly id: string;
  readonly parent: string | undefined;
  readonly service: string;
  readonly kind: 'internal' | 'server' | 'client' | 'producer' | 'consumer';
  readonly name: string;
  readonly start: number;
  end: number;
  readonly attributes: Record<string, string | number>;
  /** The message of a failed span. It is empty if the span has only a status. */
  error?: string;
  follows?: boolean;
  /** Only the dialects and the traffic write these, and only as OTLP. A span inherits `trace` and `instance`. */
  readonly trace?: string | undefined;
  readonly instance?: string | undefined;
  readonly scope?: string;
  readonly links?: readonly RecordedLink[];
  readonly events?: readonly { readonly name: string; readonly at: number; readonly fields?: object }[];
}

/** Without `trace`, it links to a span of the only trace. */
interface RecordedLink extends Pick<RecordedSpan, 'id' | 'trace'> {
  readonly attributes?: RecordedSpan['attributes'];
}

/** The spans of one request to a service. */
interface Exchange {
  readonly server: RecordedSpan;
  /** Ends all the spans, and returns the time at which the caller has the response. */
  respond(at: number, status: number, message?: string): number;
  /** Ends the client span without a result, while the server continues until `serverEnd`. */
  cancel?(at: number, serverEnd: number, status: number): void;
}

export interface Recorder {
  readonly spans: readonly RecordedSpan[];
  start(parent: RecordedSpan | undefined, name: string, at: number, fields?: Partial<RecordedSpan>): RecordedSpan;
  /** Without `caller`, the request is the root, which is always an HTTP request. */
  request(caller: RecordedSpan | undefined, call: Pick<Call, 'service' | 'name' | 'method'>, at: number): Exchange;
}

const NETWORK_MS = 1;
/** The time between the start or end of a span and that of the span around it. */
export const OVERHEAD_MS = 0.25;
const GRPC_CODES: Readonly<Record<number, number>> = { 200: 0, 500: 13, 503: 14 };

export function createRecorder(spelling: Spelling): Recorder {
  const spans: RecordedSpan[] = [];
  const [methodKey, urlKey, statusKey] =
    spelling.calls === 'old-http'
      ? ['http.method', 'http.url', 'http.status_code']
      : ['http.request.method', 'url.full', 'http.response.status_code'];

  function start(parent: RecordedSpan | undefined, name: string, at: number, fields: Partial<RecordedSpan> = {}) {
    const id = `a${(spans.length + 1).toString(16).padStart(15, '0')}`;
    const common = { id, parent: parent?.id, service: parent?.service ?? '', name, start: at, end: at };
    const origin = { trace: parent?.trace, instance: fields.service === undefined ? parent?.instance : undefined };
    spans.push({ ...common, ...origin, kind: 'internal', attributes: {}, ...fields });
    return spans.at(-1)!;
  }

  function httpServer(parent: RecordedSpan | undefined, service: string, method: string, path: string, at: number) {
    const attributes = { [methodKey]: method, 'http.route': path, 'url.path': path };
    return start(parent, `${method} ${path}`, at, { kind: 'server', service, attributes });
  }

  function endHttp(span: RecordedSpan, at: number, status: number, message = ''): number {
    span.attributes[statusKey] = status;
    if (status >= 500) span.error = message;
    return (span.end = at);
  }

  function http(caller: RecordedSpan, service: string, method: string, path: string, at: number): Exchange {
    const attributes = { [methodKey]: method, [urlKey]: `http://${service}${path}` };
    const client = start(caller, method, at, { kind: 'client', attributes });
    const server = httpServer(client, service, method, path, at + NETWORK_MS);
    if (spelling.calls === 'follows') server.follows = true;
    const respond: Exchange['respond'] = (end, status, message) =>
      endHttp(client, endHttp(server, end, status, message) + NETWORK_MS, status);
    const cancel: Exchange['cancel'] = (end, serverEnd, status) => {
      client.end = end;
      endHttp(server, serverEnd, status);
    };
    return { server, respond, cancel };
  }

  function grpc(caller: RecordedSpan, service: string, method: string, at: number): Exchange {
    const attributes = { 'rpc.system': 'grpc', 'rpc.service': `shop.${service}`, 'rpc.method': method };
    const name = `shop.${service}/${method}`;
    const client = start(caller, name, at, { kind: 'client', attributes: { ...attributes } });
    const server = start(client, name, at + NETWORK_MS, { kind: 'server', service, attributes });
    const respond: Exchange['respond'] = (end, status, message = '') => {
      for (const span of [server, client]) {
        span.attributes['rpc.grpc.status_code'] = GRPC_CODES[status]!;
        if (status >= 500) span.error = message;
      }
      server.end = end;
      return (client.end = end + NETWORK_MS);
    };
    return { server, respond };
  }

  function nested(caller: RecordedSpan, service: string, method: string, name: string, at: number): Exchange {
    const sdk = start(caller, `${service}.${name}`, at, { kind: 'client' });
    const inner = http(sdk, service, method, `/${name}`, at + OVERHEAD_MS);
    const respond: Exchange['respond'] = (end, status, message) => {
      if (status >= 500) sdk.error = `Request failed with status code ${status}`;
      return (sdk.end = inner.respond(end, status, message) + OVERHEAD_MS);
    };
    return { server: inner.server, respond };
  }

  /** The transport succeeds even if the call fails, because the error is in the body of the response. */
  function mcp(caller: RecordedSpan, service: string, tool: string, at: number): Exchange {
    const attributes = { 'mcp.method.name': 'tools/call', 'gen_ai.tool.name': tool };
    const client = start(caller, `tools/call ${tool}`, at, { kind: 'client', attributes: { ...attributes } });
    const transport = http(client, service, 'POST', '/mcp', at + OVERHEAD_MS);
    const serverStart = transport.server.start + OVERHEAD_MS;
    const server = start(client, client.name, serverStart, { kind: 'server', service, attributes });
    const respond: Exchange['respond'] = (end, status, message = '') => {
      if (status >= 500) [server.error, client.error] = [message, ''];
      server.end = end;
      return (client.end = transport.respond(end + OVERHEAD_MS, 200) + OVERHEAD_MS);
    };
    return { server, respond };
  }

  const request: Recorder['request'] = (caller, { service, name, method }, at) => {
    if (caller === undefined || spelling.calls === 'server-only') {
      const networkMs = caller === undefined ? 0 : NETWORK_MS;
      const server = httpServer(caller, service, method, `/${name}`, at + networkMs);
      return { server, respond: (end, status, message) => endHttp(server, end, status, message) + networkMs };
    }
    if (spelling.calls === 'grpc') return grpc(caller, service, name, at);
    if (spelling.calls === 'nested') return nested(caller, service, method, name, at);
    if (spelling.calls === 'mcp') return mcp(caller, service, name, at);
    return http(caller, service, method, `/${name}`, at);
  };
  return { spans, start, request };
}
