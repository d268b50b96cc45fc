/**
 * Finds triggered work. A storage event, a task queue or a webhook passes the context of a call on to a server, after
 * that call has ended. Such a server span looks like the callee with a skewed clock, but it sends no reply to the call.
 */
import { addTo } from '../base/structures/collections';
import { factsOf, withFacts } from './facts/read-facts';
import type { Lanes } from './lanes';
import { outcomeOf } from './outcome';
import { durationOf } from './span';
import type { Span } from './span';
import { hasFailed } from './span-error';
import type { SpanPairs } from './span-pairs';

/** The offsets of the server's clock with which a server span starts during its call, in nanoseconds. */
interface Offsets {
  readonly min: number;
  readonly max: number;
}

/** The JavaScript SDK records start times in whole milliseconds. */
const TOLERANCE_NS = 1e6;
/** A variable segment or a wildcard of a route. */
const VARIABLE = /[{:<[*]/;

/** Returns the spans, with `isTriggered` on a copy of each triggered one. Without any, it returns the same array. */
export function withTriggeredWork(
  spans: readonly Span[],
  { servers }: SpanPairs,
  { of: lane }: Lanes,
): readonly Span[] {
  const candidates: [client: number, server: number][] = [];
  for (const [client, own] of servers)
    for (const server of own) if (mayBeTriggered(spans[client]!, spans[server]!)) candidates.push([client, server]);
  if (candidates.length === 0) return spans;
  const witnesses = new Map<string, (Offsets & { readonly client: number })[]>();
  for (const [client, own] of servers)
    for (const server of own) {
      if (!showsClockError(spans[client]!, spans[server]!)) continue;
      const { min, max } = offsetsOf(spans[client]!, spans[server]!);
      addTo(witnesses, `${lane[client]} ${lane[server]}`, { client, min, max });
      addTo(witnesses, `${lane[server]} ${lane[client]}`, { client, min: -max, max: -min });
    }
  const marked = [...spans];
  for (const [client, server] of candidates) {
    const { min, max } = offsetsOf(spans[client]!, spans[server]!);
    const others = lane[client] === lane[server] ? [] : (witnesses.get(`${lane[client]} ${lane[server]}`) ?? []);
    // Another call between the same processes with the same offset shows that the late start is clock skew.
    if (others.some((other) => other.client !== client && other.min <= max && other.max >= min)) continue;
    marked[server] = withFacts({ ...spans[server]!, isTriggered: true, follows: true }, factsOf(spans[server]!));
  }
  return marked;
}

/** Returns whether a server span starts after its call has succeeded, and has another status or path than that call. */
export function mayBeTriggered(client: Span, server: Span): boolean {
  if (!(server.start! > client.end! + TOLERANCE_NS) || server.id === client.id) return false;
  const hasSucceeded = outcomeOf(client) === 'answered' && !hasFailed(client) && !(statusOf(client) >= 400);
  return hasSucceeded && (hasOtherStatus(client, server) || hasOtherPath(client, server));
}

/** A proxy may rewrite the path, so a call with another path still counts. */
function showsClockError(client: Span, server: Span): boolean {
  const { min, max } = offsetsOf(client, server);
  const fits = durationOf(server) <= durationOf(client) + TOLERANCE_NS;
  return (min > 0 || max < 0) && fits && !hasOtherStatus(client, server);
}

function offsetsOf(client: Span, { start = NaN }: Span): Offsets {
  return { min: start - client.end! - TOLERANCE_NS, max: start - client.start! + TOLERANCE_NS };
}

function statusOf(span: Span): number {
  return factsOf(span).result.httpCode;
}

function hasOtherStatus(client: Span, server: Span): boolean {
  return statusOf(client) >= 100 && statusOf(server) >= 100 && statusOf(client) !== statusOf(server);
}

function hasOtherPath(client: Span, server: Span): boolean {
  const [{ http, rpc }, served] = [factsOf(client), factsOf(server).http];
  const target = served?.path ?? served?.route;
  if (target === undefined) return false;
  // The path of an RPC over HTTP has its method.
  if (http?.path === undefined) return rpc?.method !== undefined && !target.includes(rpc.method);
  if (served?.path !== undefined) return segmentsOf(served.path).join('/') !== segmentsOf(http.path).join('/');
  // A route may lack the prefix at which its router is mounted.
  const called = segmentsOf(http.path);
  return segmentsOf(target).some((segment) => !VARIABLE.test(segment) && !called.includes(segment));
}

function segmentsOf(path: string): string[] {
  return path.toLowerCase().split('/').filter(Boolean);
}
