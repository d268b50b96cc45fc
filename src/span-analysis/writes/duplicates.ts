/**
 * Finds the requests and messages that may have taken effect more than once: they succeeded, or repeat an operation.
 * The attempts of a retry are one request. The corresponding calls inside them are again one request each, so a
 * duplicate is found at any number of hops below the retry.
 */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import type { Span } from '../../spans/span';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { RepeatedOperation, Write } from '../../trace/span-report/explanation';
import { severityOf } from '../../trace/span-report/finding-kinds';
import { childrenOf } from '../../trace/span-report/tree';
import { isTransport } from '../graph/duplicate-calls';
import type { Effects } from './effects';
import { hasCallerGivenUp } from '../failures/late-responses';
import { UNSAFE_METHOD } from './operations';
import { messageIdOf } from '../repeats/redeliveries';
import { requestKey } from '../repeats/retries';
import type { Retries } from '../repeats/retries';
import { hasFlag, isExecution, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Writes } from './writes';

export interface Duplicate {
  /** The server or consumer spans, in order of their start. A call stands for a server span that is missing. */
  readonly spans: readonly number[];
  readonly messageId: string | undefined;
  /** A write that each execution has. */
  readonly write: Write | undefined;
  /** Most severe first. Without any, the work only may have been repeated. */
  readonly operations: readonly RepeatedOperation[];
  /** True if the executions are part of another duplicate. */
  readonly isNested: boolean;
}

type Repeat = Pick<Duplicate, 'spans' | 'write' | 'operations'>;

/**
 * Without a failure, a handler runs twice only if one call has several server spans, or if one service has several
 * consumer spans. A server span finds its call by its parent, by its own ID, or by a link.
 */
export function mayRunTwice(spans: readonly Span[]): boolean {
  const seen = new Set<string | undefined>();
  const recurs = (key: string | undefined): boolean => seen.size === seen.add(key).size;
  return spans.some(({ kind, id, parent, process }) =>
    kind === 'server' ? recurs(id) || recurs(parent) : kind === 'consumer' && recurs(`in ${process.service}`),
  );
}

export function* duplicatesOf(
  graph: SpanGraph,
  retries: Retries,
  writes: Writes,
  effects: () => Effects,
): Generator<void, Duplicate[]> {
  const { spans, order, parent, role, start } = graph;
  const repeats = [...retries.chains, ...(yield* resendsOf(graph))];
  if (repeats.length === 0) return [];
  const found: Repeat[] = [];
  /** The severity of the duplicate of each execution, or 0. */
  const severity = new Uint8Array(order.length);
  for (const [n, executions] of (yield* executionsByRequest(graph, repeats, writes)).entries()) {
    if (n % (SLICE / 4) === 0) yield;
    const repeat = executions.length < 2 ? undefined : repeatAmong(executions);
    if (repeat === undefined) continue;
    found.push(repeat);
    for (const span of repeat.spans) severity[span] = severityOf(repeat.operations);
  }
  const above = new Uint8Array(order.length);
  for (const i of order) if (parent[i]! >= 0) above[i] = Math.max(above[parent[i]!]!, severity[parent[i]!]!);
  return found.map((repeat) => ({
    ...repeat,
    messageId: role[repeat.spans[0]!] === SPAN_ROLE.consumer ? messageIdOf(graph, repeat.spans[0]!) : undefined,
    isNested: repeat.spans.every((span) => above[span]! >= severity[span]!),
  }));

  function repeatAmong(executions: readonly number[]): Repeat | undefined {
    // A failed span that only passed the request on is not the duplicate. The server that wrote is.
    const writers = executions.filter((span) =>
      writes.operations(span).some((write) => writes.hasCompleted(span) || writes.owner[write] === span),
    );
    if (writers.length > 0) {
      const operations = effects().repeatedOperations(writers);
      const [worst] = operations;
      if (worst !== undefined) {
        const repeating = new Set(operations.flatMap((operation) => operation.executions));
        return { spans: [...repeating].sort((a, b) => start[a]! - start[b]!), write: worst, operations };
      }
      if (effects().singleWrite(executions)?.isComplete === true) return undefined;
    }
    const effective = [...effectiveAmong(executions, writers)];
    if (effective.length < 2 || !effective.some(matters)) return undefined;
    // The success of a transport says nothing about its call, which has a server span of its own.
    if (writers.length === 0 && parent[effective[0]!]! >= 0 && isTransport(graph, parent[effective[0]!]!))
      return undefined;
    effective.sort((a, b) => start[a]! - start[b]!);
    return { spans: effective, write: writes.commonTo(effective), operations: [] };
  }

  function effectiveAmong(executions: readonly number[], writers: readonly number[]): readonly number[] {
    if (writers.length > 1 && writes.commonTo(writers) !== undefined) return writers;
    // An execution that only reads where another one writes has recognized the duplicate.
    const hasWrite = executions.some((span) => writes.databaseUse(span) === 'write');
    return executions.filter((span) => writes.hasCompleted(span) && (!hasWrite || writes.databaseUse(span) !== 'read'));
  }

  /** Returns whether a server span is repeated only because its caller is. */
  function isInner(span: number): boolean {
    return (
      role[span] === SPAN_ROLE.server &&
      retries.chainOf[parent[span]!]! < 0 &&
      graph.server[parent[span]!] === span &&
      !hasCallerGivenUp(graph, span)
    );
  }

  /** A read that is repeated with its caller is harmless. A request without a response is reported with any method. */
  function matters(span: number): boolean {
    if (writes.databaseUse(span) === 'read' && writes.operations(span).length === 0 && isInner(span)) return false;
    return (
      role[span] === SPAN_ROLE.consumer ||
      hasCallerGivenUp(graph, span) ||
      writes.inside(span).length > 0 ||
      UNSAFE_METHOD.test(factsOf(spans[span]!).http?.method ?? '')
    );
  }
}

/** Groups the server and consumer spans by the request that they execute. Each of `repeats` is one request. */
function* executionsByRequest(
  graph: SpanGraph,
  repeats: readonly (readonly number[])[],
  writes: Writes,
): Generator<void, number[][]> {
  const { order, parent, scope, role, server } = graph;
  const repeatOf = new Int32Array(order.length).fill(-1);
  for (const [n, repeat] of repeats.entries()) for (const span of repeat) repeatOf[span] = n;
  /** The request of each span that is a repeat or inside one, and of each repeat. Others have 0. */
  const [request, requestOfRepeat] = [new Int32Array(order.length), new Int32Array(repeats.length)];
  const [ids, counts] = [new Map<string, number>(), new Map<string, number>()];
  const executions = new Map<number, number[]>();
  /** The request of the server spans that handle each call's request. */
  const handledAs = new Map<number, number>();
  const callsWithoutServer: number[] = [];
  let lastId = 0;
  /** The nth call with one key in one attempt corresponds to the nth such call in each other attempt. */
  const correspondingTo = (outer: number, key: string): number => {
    const nth = (counts.get(`${outer} ${key}`) ?? 0) + 1;
    counts.set(`${outer} ${key}`, nth);
    const identity = `${request[outer]} ${nth} ${key}`;
    if (!ids.has(identity)) ids.set(identity, ++lastId);
    return ids.get(identity)!;
  };
  for (let n = 0; n < order.length; n++) {
    if (n % (SLICE / 4) === 0) yield;
    const i = order[n]!;
    const [outer, repeat] = [
      role[i] === SPAN_ROLE.server && server[parent[i]!]! >= 0 ? parent[i]! : scope[i]!,
      repeatOf[i]!,
    ];
    const isExecuted = isExecution(graph, i);
    const isInside = outer >= 0 && request[outer] !== 0;
    if (
      !(isInside || repeat >= 0) ||
      !(isExecuted || role[i] === SPAN_ROLE.client || hasFlag(graph, i, SPAN_FLAG.call))
    )
      continue;
    if (repeat >= 0 && requestOfRepeat[repeat] !== 0) request[i] = requestOfRepeat[repeat]!;
    // Each attempt sends a new message, so a consumer corresponds to no consumer of another attempt.
    else if (!isInside || role[i] === SPAN_ROLE.consumer) request[i] = ++lastId;
    else request[i] = correspondingTo(outer, isExecuted ? `${nameKey(graph, i)}` : requestKey(graph, i));
    if (repeat >= 0) requestOfRepeat[repeat] = request[i]!;
    if (isExecuted) addTo(executions, request[i]!, i);
    if (isExecuted && isInside && server[outer] === i) handledAs.set(request[outer]!, request[i]!);
    if (writes.lacksServer(i)) callsWithoutServer.push(i);
  }
  for (const call of callsWithoutServer) addTo(executions, handledAs.get(request[call]!) ?? request[call]!, call);
  return [...executions.values()];
}

/** Returns the groups of server spans that received one HTTP request, which a proxy without spans sent again. */
function* resendsOf(graph: SpanGraph): Generator<void, number[][]> {
  const { spans, firstChild, server, role } = graph;
  const groups: number[][] = [];
  for (let n = 0; n < graph.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const i = graph.sequence[n]!;
    if (server[i]! < 0 || firstChild[i + 1]! - firstChild[i]! < 2) continue;
    const method = factsOf(spans[i]!).http?.method;
    if (method === undefined) continue;
    const byRequest = new Map<string, number[]>();
    for (const child of childrenOf(graph, i)) {
      const { http } = graph.facts[child]!;
      if (role[child] !== SPAN_ROLE.server || http?.method !== method) continue;
      addTo(byRequest, `${nameKey(graph, child)} ${http.path} ${http.parameters}`, child);
    }
    for (const same of byRequest.values()) if (same.length > 1) groups.push(same);
  }
  return groups;
}
