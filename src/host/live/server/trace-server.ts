/**
 * Fetches one trace, or a list of recent traces, from a user-specified Jaeger or Tempo server. The server type is
 * detected from its responses. Independent of VS Code.
 */
import { spansInProtobuf } from '../../../formats/otlp/protobuf';
import { createOrigin } from '../../../spans/span';
import { ServerError, get } from './http-get';
import type { FetchOptions, GetResult, TraceServer } from './http-get';
import { firstErrorIn, isEmptyApiResult, noApiError, withReportedError } from './no-result';
import { inJaegerLegacyResponse, inJaegerResponse, inTempoResponse, worstFoundFirst } from './search-results';
import type { FoundTrace } from './search-results';

export interface SearchResult {
  /** Worst first. */
  readonly traces: readonly FoundTrace[];
  /** False if the server returned any traces of the period, and not necessarily the newest. */
  readonly areNewest: boolean;
}

export class TraceNotFoundError extends ServerError {}

export const MAX_FOUND = 50;
const HOUR_MS = 3_600_000;
const JSON_TYPE = 'application/json';
/** A JSON response with spans has its first one within this many bytes. */
const SEARCHED_BYTES = 1024 * 1024;

/** Fetches a raw trace, without the server's clock-skew adjustment. The file readers detect its format. */
export async function fetchTrace(server: TraceServer, id: string, options: FetchOptions = {}): Promise<Uint8Array> {
  const endpoints: readonly (readonly [path: string, accept: string])[] = [
    // Tempo's pruning would collapse repeated spans, which are the evidence of N+1 queries.
    [`/api/v2/traces/${id}?span_pruning=false`, 'application/protobuf'],
    [`/api/v3/traces/${id}?rawTraces=true&raw_traces=true`, JSON_TYPE],
    [`/api/traces/${id}?raw=true`, JSON_TYPE],
  ];
  const results: GetResult[] = [];
  for (const [path, accept] of endpoints) {
    const result = await get(server, path, accept, options);
    if (result.kind === 'data' && hasSpans(result.body)) return result.body;
    results.push(withReportedError(server, result));
  }
  const error = firstErrorIn(results);
  if (error !== undefined) throw error;
  if (!results.some(isEmptyApiResult) && !(await isTempo(server, options))) throw noApiError(server, results);
  // Servers omit leading zeros, so an ID of another length is looked up before it counts as incomplete.
  const reason =
    id.length === 16 || id.length === 32
      ? 'It may have been deleted.'
      : `A search needs the whole ID of 32 or 16 characters, and this one has ${id.length}.`;
  throw new TraceNotFoundError(`${server.address} has no trace ${id}. ${reason}`);
}

/** Lists a service's newest traces of the last hour. */
export async function newestTraces(
  server: TraceServer,
  service: string,
  nowMs: number,
  options: FetchOptions = {},
): Promise<SearchResult> {
  const results: GetResult[] = [];
  for (const { path, parameters, parse, areNewest = true } of searchesFor(service, nowMs - HOUR_MS, nowMs)) {
    // Tempo's search without the hint is needed only if the server refused the hint.
    if (!areNewest && results.at(-1)?.kind !== 'error') continue;
    const result = await get(server, `${path}?${new URLSearchParams(parameters)}`, JSON_TYPE, options);
    if (result.kind === 'not-found' && result.message === 'No traces found') return { traces: [], areNewest };
    const found = result.kind === 'data' ? await parse(result.body) : undefined;
    const checked = found?.length ? result : withReportedError(server, result);
    if (found !== undefined && checked.kind !== 'error')
      return { traces: found.filter(({ trace }) => trace !== '').sort(worstFoundFirst), areNewest };
    results.push(checked);
  }
  throw firstErrorIn(results) ?? noApiError(server, results);
}

interface Search {
  readonly path: string;
  readonly parameters: Record<string, string>;
  /** Returns undefined for a response of another API. */
  readonly parse: (body: Uint8Array) => Promise<readonly FoundTrace[] | undefined> | readonly FoundTrace[] | undefined;
  readonly areNewest?: boolean;
}

/** Returns the search requests of all supported APIs, in the order in which they are tried. */
function searchesFor(service: string, startMs: number, endMs: number): readonly Search[] {
  const limit = String(MAX_FOUND);
  const q = `{ resource.service.name = ${JSON.stringify(service)} }`;
  const tempo = { limit, start: String(Math.floor(startMs / 1000)), end: String(Math.ceil(endMs / 1000)) };
  const [from, to] = [new Date(startMs).toISOString(), new Date(endMs).toISOString()];
  return [
    // Without the hint, Tempo returns the first matches that it finds.
    { path: '/api/search', parameters: { q: `${q} with (most_recent=true)`, ...tempo }, parse: inTempoResponse },
    { path: '/api/search', parameters: { q, ...tempo }, parse: inTempoResponse, areNewest: false },
    {
      path: '/api/v3/traces',
      // Jaeger has renamed these parameters. Each version ignores the names that it does not know.
      parameters: {
        'query.serviceName': service,
        'query.service_name': service,
        'query.startTimeMin': from,
        'query.start_time_min': from,
        'query.startTimeMax': to,
        'query.start_time_max': to,
        'query.searchDepth': limit,
        'query.search_depth': limit,
        'query.num_traces': limit,
        'query.rawTraces': 'true',
        'query.raw_traces': 'true',
      },
      parse: inJaegerResponse,
    },
    {
      path: '/api/traces',
      parameters: { service, limit, start: String(Math.floor(startMs * 1000)), end: String(Math.ceil(endMs * 1000)) },
      parse: inJaegerLegacyResponse,
    },
  ];
}

/** Older versions of Tempo respond to an unknown ID with status 404 and no text, as to an unknown path. */
async function isTempo(server: TraceServer, options: FetchOptions): Promise<boolean> {
  const result = await get(server, '/api/echo', 'text/plain', options);
  return result.kind === 'data' && new TextDecoder().decode(result.body).trim() === 'echo';
}

/** A protobuf message can also begin with a line break and a brace, so the first key must follow. */
export function isJsonResponse(body: Uint8Array): boolean {
  return /^\s*\{\s*(?:"[\w-]+"\s*:|\}\s*$)/.test(new TextDecoder().decode(body.subarray(0, SEARCHED_BYTES)));
}

/** Whether a response contains spans. Tempo returns an empty trace for an unknown id. */
function hasSpans(body: Uint8Array): boolean {
  if (isJsonResponse(body))
    return /"spans"\s*:\s*\[\s*\{/.test(new TextDecoder().decode(body.subarray(0, SEARCHED_BYTES)));
  try {
    return spansInProtobuf(body, createOrigin()).next().done !== true;
  } catch {
    return false;
  }
}
