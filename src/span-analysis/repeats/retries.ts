/** Finds the calls that are attempts of one request. The deliveries of one message are attempts too. */
import { addTo } from '../../base/structures/collections';
import { createHeap } from '../../base/structures/heap';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import { hostOf, urlPath } from '../../spans/urls';
import type { SpanFacts } from '../../spans/facts/span-facts';
import { resendCount } from '../../spans/attempts';
import { spanError } from '../../spans/span-error';
import { httpName } from '../../spans/span-name';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { sortSpans } from '../../trace/span-report/sort-spans';
import { isMiss } from '../failures/causes';
import { isConflict, splitAtAcceptedConflicts } from './conflicts';
import { isHandler, rerunsOf, taskIdOf } from './reruns';
import { TOLERANCE_NS, hasFlag, isExecution, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { memoize } from '../../base/structures/memoize';
import { nearestAncestors } from '../../trace/span-report/tree';
import { queueMessagesOf } from '../messages/queue-messages';
import { repeatedMessages } from '../messages/repeats';
import type { RepeatedMessage } from '../messages/repeats';
import type { QueueMessage } from '../../trace/queues/queue-message';

export interface Retries {
  /** The attempts of each retried call or redelivered message, in order. */
  readonly chains: readonly (readonly number[])[];
  /** For each span, the index of the chain of which it is an attempt, or -1. */
  readonly chainOf: Int32Array;
  readonly messages: readonly QueueMessage[];
  /** A repeat is a chain too if it has several spans, none of which is in another chain. */
  readonly repeatedMessages: readonly RepeatedMessage[];
}

/** The statuses below 500 after which a client sends the same request again. For 409, see also conflicts.ts. */
const RETRIED_STATUSES: ReadonlySet<number> = new Set([401, 408, 409, 423, 425, 429, 499]);
/** Errors that the same request would get again, so the next call has other arguments. */
const RPC_PERMANENT = /^(?:INVALID_ARGUMENT|ALREADY_EXISTS|PERMISSION_DENIED|FAILED_PRECONDITION|OUT_OF_RANGE)$/;
const QUERY_PERMANENT = /duplicate (?:key|entry)|constraint/i;
/** The methods whose arguments are in the body, so that equal URLs do not prove equal requests. */
const HAS_BODY = /^(?:POST|PATCH)$/i;

export function* retriesOf(graph: SpanGraph): Generator<void, Retries> {
  const { spans, scope, start } = graph;
  const chains: (readonly number[])[] = [];
  const chainOf = new Int32Array(spans.length).fill(-1);
  const scopes = new Set<number>();
  const calls = new Map<number, number[]>();
  for (let i = 0; i < spans.length; i++) {
    if (i % SLICE === SLICE - 1) yield;
    if (isAttempt(graph, i) && canBeRetried(graph, i)) scopes.add(scope[i]!);
  }
  if (scopes.size > 0)
    for (const i of graph.sequence) if (isAttempt(graph, i) && scopes.has(scope[i]!)) addTo(calls, scope[i]!, i);
  const toolsOrScopes = memoize<void, Int32Array>(() =>
    nearestAncestors(
      graph,
      (span) => hasFlag(graph, span, SPAN_FLAG.tool | SPAN_FLAG.call) || isExecution(graph, span),
    ),
  );
  let work = 0;
  for (const siblings of calls.values()) {
    const byRequest = new Map<string, number[]>();
    for (const call of siblings.length > 1 ? siblings : []) {
      if (++work % (SLICE / 4) === 0) yield;
      addTo(byRequest, `${requestKey(graph, call)} ${argumentsOf(graph, call, toolsOrScopes)}`, call);
    }
    let inOrder: readonly number[] | undefined;
    for (const same of byRequest.values()) {
      if (same.length < 2) continue;
      let found = chainsAmong(graph, yield* sortSpans(same, (call) => start[call]!));
      if (found.some((chain) => chain.some((call) => isConflict(graph, call)))) {
        const all = (inOrder ??= yield* sortSpans(siblings, (call) => start[call]!));
        found = found.flatMap((chain) => splitAtAcceptedConflicts(graph, chain, all));
      }
      for (const chain of found) chains.push(chain);
    }
  }
  for (const runs of rerunsOf(graph)) chains.push(runs);
  for (const [n, chain] of chains.entries()) for (const attempt of chain) chainOf[attempt] = n;
  const messages = yield* queueMessagesOf(graph);
  const repeats = repeatedMessages(messages);
  for (const { spans: deliveries } of repeats) {
    if (deliveries.length < 2 || deliveries.some((span) => chainOf[span]! >= 0)) continue;
    for (const span of deliveries) chainOf[span] = chains.length;
    chains.push(deliveries);
  }
  return { chains, chainOf, messages, repeatedMessages: repeats };
}

export interface RetryGroup {
  readonly attempts: readonly number[];
  /** The retries that recur inside the attempts, earliest first. Each entry has the chains of one call. */
  readonly nested: (readonly number[])[][];
}

/** Joins each retry with the retries that recur inside its attempts, which multiply the load. */
export function retryGroupsOf(graph: SpanGraph, { chains, chainOf }: Retries): RetryGroup[] {
  if (chains.length === 0) return [];
  const { order, parent, start } = graph;
  /** Chains are alike if they have one name and lie inside alike chains. `outer` is such a set, or -1. */
  const sets: { readonly outer: number; readonly chains: (readonly number[])[] }[] = [];
  const setIds = new Map<string, number>();
  const setOf = new Int32Array(order.length);
  for (const i of order) {
    const outer = (setOf[i] = setOf[parent[i]!] ?? -1);
    const chain = chains[chainOf[i]!];
    if (chain === undefined) continue;
    const key = outer < 0 ? `${chainOf[i]}` : `${outer} ${nameKey(graph, chain[0]!)}`;
    if (!setIds.has(key)) setIds.set(key, sets.push({ outer, chains: [] }) - 1);
    setOf[i] = setIds.get(key)!;
    if (chain[0] === i) sets[setOf[i]!]!.chains.push(chain);
  }
  const groups: RetryGroup[] = [];
  const groupOf: (RetryGroup | undefined)[] = [];
  for (const [n, { outer, chains: alike }] of sets.entries()) {
    groupOf[n] = alike.length > 1 ? groupOf[outer] : undefined;
    if (groupOf[n] !== undefined) groupOf[n].nested.push(alike);
    else for (const attempts of alike) groups.push((groupOf[n] = { attempts, nested: [] }));
  }
  const startOf = (alike: readonly (readonly number[])[]): number =>
    alike.reduce((min, [first]) => Math.min(min, start[first!]!), Infinity);
  for (const { nested } of groups) nested.sort((a, b) => startOf(a) - startOf(b));
  return groups;
}

/** Returns false if the calls may differ in their bodies, which spans do not record. */
export function isProvenRetry(graph: SpanGraph, [first, second]: readonly number[]): boolean {
  const { spans, outcomes } = graph;
  if (isHandler(graph, first!)) return taskIdOf(graph, first!) !== undefined;
  if (hasFlag(graph, first!, SPAN_FLAG.tool)) return factsOf(spans[first!]!).agent?.arguments !== undefined;
  const isInsideSdk = !hasFlag(graph, first!, SPAN_FLAG.call);
  const method = factsOf(spans[first!]!).http?.method ?? '';
  return !HAS_BODY.test(method) || isInsideSdk || resendCount(spans[second!]!) > 0 || outcomes.isForwarded(first!);
}

/** Returns a key that is equal for calls that may be one request. It omits the host, which a retry may change. */
export function requestKey({ spans, facts, service }: SpanGraph, call: number): string {
  const span = spans[call]!;
  const { db, http } = facts[call]!;
  const url = urlOf(facts[call]!);
  const request =
    db?.query ??
    (url === undefined
      ? (httpName(span) ?? span.name)
      : `${http!.method} ${url.slice(url.indexOf(urlPath(url)!, url.indexOf('//') + 2))}`);
  return `${service[call]} ${systemOf(facts[call]!)} ${request}`;
}

/** Returns the kind of system that a call goes to. A name such as `GET` occurs in several of them. */
function systemOf({ db, message, rpc, http }: SpanFacts): string {
  return db?.system ?? message?.system ?? rpc?.system ?? (http?.method === undefined ? '' : 'http');
}

/** Returns the arguments of a tool call. The body of a request is not recorded, so it has those of the tool around it. */
function argumentsOf(graph: SpanGraph, call: number, toolsOrScopes: () => Int32Array): string {
  const { facts, scope } = graph;
  const { agent, http } = facts[call]!;
  if (hasFlag(graph, call, SPAN_FLAG.tool) || agent?.isMcp === true) return agent?.arguments ?? '';
  if (!HAS_BODY.test(http?.method ?? '')) return '';
  const outer = toolsOrScopes()[call]!;
  return outer !== scope[call] && hasFlag(graph, outer, SPAN_FLAG.tool) ? (facts[outer]!.agent?.arguments ?? '') : '';
}

/** Returns the full URL of a call if it has a path. */
function urlOf({ http }: SpanFacts): string | undefined {
  return http?.url !== undefined && urlPath(http.url) !== undefined ? http.url : undefined;
}

/** A client span inside another call counts too, because SDKs retry inside their own span. */
function isAttempt({ spans, role, flags }: SpanGraph, span: number): boolean {
  const isBeside = (flags[span]! & SPAN_FLAG.besideStatement) !== 0;
  if (isBeside && ((flags[span]! & SPAN_FLAG.succeeded) !== 0 || isMiss(spans[span]!))) return false;
  if ((flags[span]! & (SPAN_FLAG.noStart | SPAN_FLAG.poolWait)) !== 0) return false;
  return role[span] === SPAN_ROLE.client || (flags[span]! & SPAN_FLAG.call) !== 0;
}

function canBeRetried(graph: SpanGraph, call: number): boolean {
  if (hasFlag(graph, call, SPAN_FLAG.succeeded | SPAN_FLAG.noEnd)) return false;
  const span = graph.spans[call]!;
  const code = factsOf(span).result.httpCode;
  if (code >= 400 && code < 500) return RETRIED_STATUSES.has(code);
  if (RPC_PERMANENT.test(factsOf(span).result.rpcStatus ?? '')) return false;
  if (hasFlag(graph, call, SPAN_FLAG.query) && QUERY_PERMANENT.test(spanError(span).message ?? '')) return false;
  return hasFlag(graph, call, SPAN_FLAG.failed | SPAN_FLAG.abandoned) && !isMiss(span);
}

/** Returns the retries among calls with one key, which are in order of their start. */
function chainsAmong(graph: SpanGraph, calls: readonly number[]): (readonly number[])[] {
  const { spans, facts } = graph;
  const first = facts[calls[0]!]!;
  // Without a URL, a call that follows a failure may have other arguments. Only an unbroken chain counts.
  if (urlOf(first) === undefined || first.db?.query !== undefined)
    return calls.every((call, n) => n === 0 || isRetryOf(graph, call, calls[n - 1]!)) ? [calls].filter(isProven) : [];
  // A request goes to another host only if it says that it is resent, or if a proxy sends it.
  const hosts = calls.map((call) => hostOf(urlOf(facts[call]!) ?? ''));
  const isOneTarget =
    hosts.every((host) => host === hosts[0]) ||
    calls.some((call) => resendCount(spans[call]!) > 0 || graph.outcomes.isForwarded(call));
  const byHost = new Map<string | undefined, number[]>();
  for (const [n, call] of calls.entries()) addTo(byHost, isOneTarget ? '' : hosts[n], call);
  const hasBody = HAS_BODY.test(first.http?.method ?? '');
  return [...byHost.values()].flatMap((same) => {
    const all = linkAttempts(graph, same);
    const chains = all.filter((chain) => chain.length > 1 && isProven(chain));
    // If one of the calls stands alone, the caller sends different bodies to this URL.
    const isLoop = hasBody && all.some((chain) => chain.length === 1);
    return chains.filter((chain) => (!isLoop && hasOneBodySize(chain)) || resendCount(spans[chain[1]!]!) > 0);
  });

  /** Calls without a status are cancelled only if the instrumentation records statuses at all. */
  function isProven(chain: readonly number[]): boolean {
    return chain.some((call) => hasFlag(graph, call, SPAN_FLAG.failed) || !hasFlag(graph, call, SPAN_FLAG.abandoned));
  }

  function hasOneBodySize(chain: readonly number[]): boolean {
    return new Set(chain.flatMap((call) => facts[call]!.http?.bodySize ?? [])).size < 2;
  }
}

function isRetryOf(graph: SpanGraph, call: number, previous: number): boolean {
  const { spans, server, name } = graph;
  const [a, b] = [spans[previous]!, spans[call]!];
  return (
    follows(graph, call, previous) &&
    factsOf(a).http?.path === factsOf(b).http?.path &&
    ((factsOf(a).address === factsOf(b).address && !haveDifferentPeers(graph, call, previous)) || resendCount(b) > 0) &&
    (server[call]! < 0 || server[previous]! < 0 || name[call] === name[previous])
  );
}

/** One recorded peer can stand for several services, and a proxy can retry at another service. */
function haveDifferentPeers({ spans, callee, outcomes }: SpanGraph, call: number, previous: number): boolean {
  if (callee[call]! < 0 || callee[previous]! < 0 || callee[call] === callee[previous]) return false;
  const peer = factsOf(spans[call]!).peer;
  return (peer === undefined || peer !== factsOf(spans[previous]!).peer) && !outcomes.isForwarded(call);
}

/** Links each call to the failed call that ended first and has no successor yet. */
function linkAttempts(graph: SpanGraph, calls: readonly number[]): number[][] {
  // Most requests have one chain, which needs no heap.
  if (calls.every((call, n) => n === 0 || follows(graph, call, calls[n - 1]!))) return [[...calls]];
  const chains: number[][] = [];
  const open = createHeap();
  for (const call of calls) {
    let chain = open.size > 0 ? open.pop() : -1;
    if (chain >= 0 && !startsAfter(graph, call, chains[chain]!.at(-1)!)) {
      open.push(graph.end[chains[chain]!.at(-1)!]!, 0, chain);
      chain = -1;
    }
    if (chain < 0) chain = chains.push([]) - 1;
    chains[chain]!.push(call);
    if (canBeRetried(graph, call)) open.push(graph.end[call]!, 0, chain);
  }
  return chains;
}

function follows(graph: SpanGraph, call: number, previous: number): boolean {
  return canBeRetried(graph, previous) && startsAfter(graph, call, previous);
}

function startsAfter({ start, end }: SpanGraph, call: number, previous: number): boolean {
  return start[call]! >= end[previous]! - TOLERANCE_NS;
}
