/**
 * Finds the requests and messages that may have taken effect more than once: they succeeded, or repeat an operation.
 * The attempts of a retry are one request. The corresponding calls inside them are again one request each, so a
 * duplicate is found at any number of hops below the retry.
 */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { factsOf } from '../../spans/facts/read-facts';
import type { Span } from '../../spans/span';
import { SPAN_ROLE } from '../../trace/span-report/explanation';
import type { RepeatedOperation, Write } from '../../trace/span-report/explanation';
import { severityOf } from '../../trace/span-report/finding-kinds';
import { childrenOf } from '../../trace/span-report/tree';
import { isTransport } from '../graph/duplicate-calls';
import type { Effects } from './effects';
import { hasCallerGivenUp } from '../failures/late-responses';
import { UNSAFE_METHOD } from './operations';
import type { Retries } from '../repeats/retries';
import { nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Writes } from './writes';
import { isUncertainRepeat, mayRepeatMessage } from '../messages/repeats';
import type { RepeatedMessage } from '../messages/repeats';
import type { Delivery } from '../../trace/queues/queue-message';
import { executionsByRequest } from './executions';

export interface Duplicate {
  /** The server or consumer spans, in order of their start. A call stands for a server span that is missing. */
  readonly spans: readonly number[];
  /** Set if the executions are deliveries. */
  readonly message: RepeatedMessage | undefined;
  /** A write that each execution has. */
  readonly write: Write | undefined;
  /** Most severe first. Without any, the work only may have been repeated. */
  readonly operations: readonly RepeatedOperation[];
  /** True if the executions are part of another duplicate. */
  readonly isNested: boolean;
}

type Repeat = Pick<Duplicate, 'spans' | 'write' | 'operations'>;

/**
 * Without a failure, a handler runs twice only if one call has several server spans, or if a message is repeated. A
 * server span finds its call by its parent, by its own ID, or by a link.
 */
export function mayRunTwice(spans: readonly Span[]): boolean {
  const seen = new Set<string | undefined>();
  const recurs = (key: string | undefined): boolean => seen.size === seen.add(key).size;
  return (
    spans.some(({ kind, id, parent }) => kind === 'server' && (recurs(id) || recurs(parent))) || mayRepeatMessage(spans)
  );
}

export function* duplicatesOf(
  graph: SpanGraph,
  retries: Retries,
  writes: Writes,
  effects: () => Effects,
  abortedBatches: ReadonlySet<number>,
): Generator<void, Duplicate[]> {
  const { spans, order, parent, role, start } = graph;
  const chains = retries.chains.map((chain) => chain.filter((span) => !abortedBatches.has(span)));
  const repeats = [...chains, ...(yield* resendsOf(graph))];
  const messageOf = new Map<number, RepeatedMessage>();
  const redeliveries: (readonly Delivery[])[] = [];
  for (const message of retries.repeatedMessages) {
    const deliveries = message.deliveries.filter(({ span }) => !abortedBatches.has(span));
    if (deliveries.length < 2 || deliveries.some(({ span }) => messageOf.has(span))) continue;
    for (const { span } of deliveries) messageOf.set(span, message);
    redeliveries.push(deliveries);
  }
  if (repeats.length + redeliveries.length === 0) return [];
  const requests = yield* executionsByRequest(graph, repeats, redeliveries, writes);
  /** The deliveries in or above each execution may be for different messages or subscribers. */
  const isUncertain = new Uint8Array(order.length);
  for (const message of new Set(messageOf.values()))
    if (isUncertainRepeat(message))
      for (const { span, orphans = [span] } of message.deliveries) for (const each of orphans) isUncertain[each] = 1;
  for (const i of order) if (role[i] !== SPAN_ROLE.consumer) isUncertain[i]! |= isUncertain[parent[i]!] ?? 0;
  const found: Repeat[] = [];
  /** The severity of the duplicate of each execution, or 0. */
  const severity = new Uint8Array(order.length);
  for (const [n, executions] of requests.entries()) {
    if (n % (SLICE / 4) === 0) yield;
    const repeat = executions.length < 2 ? undefined : repeatAmong(executions);
    if (repeat === undefined) continue;
    found.push(repeat);
    for (const span of repeat.spans) severity[span] = severityOf(repeat.operations);
  }
  const above = new Uint8Array(order.length);
  for (const i of order) {
    const up = parent[i]!;
    if (up >= 0) above[i] = Math.max(above[up]!, severity[writes.missingHandlerOf(up) ?? up]!);
  }
  return found.map((repeat) => ({
    ...repeat,
    message: messageOf.get(repeat.spans[0]!),
    isNested: repeat.spans.every((span) => above[span]! >= severity[span]!),
  }));

  function repeatAmong(executions: readonly number[]): Repeat | undefined {
    // A failed span that only passed the request on is not the duplicate. The server that wrote is.
    const writers = executions.filter((span) =>
      writes.operations(span).some((write) => writes.hasCompleted(span) || writes.owner[write] === span),
    );
    if (writers.length > 0) {
      const operations = effects().repeatedOperations(
        writers,
        writers.some((span) => isUncertain[span] === 1),
        executions,
      );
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
