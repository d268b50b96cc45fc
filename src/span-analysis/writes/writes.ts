/**
 * Finds the writes of each server and consumer span that may remain: those that were committed, and those whose outcome
 * is unknown (transactions.ts).
 */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { Doubt, Write } from '../../trace/span-report/explanation';
import { operationName } from '../../trace/span-report/operation';
import { treeOf } from '../../trace/span-report/tree';
import type { Tree } from '../../trace/span-report/tree';
import { RANK, createOperationFinder } from './execution-writes';
import type { Operation } from './execution-writes';
import { createStatementReader, isQuery, redundantSpansOf } from './operations';
import { isEnclosingCommit } from './statement-order';
import { TOLERANCE_NS, calleeOf, hasFlag, isExecution, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Repetition, Statement } from '../statements/statement';
import { SPAN_LIMITS } from '../../trace/span-report/limits';
import type { Publish, QueueMessage } from '../../trace/queues/queue-message';

export interface Writes {
  /** The spans, with the work of a missing server span under the failed call during which it ran. */
  readonly tree: Tree;
  /** The nearest execution above each span, or -1. The first span of a missing handler stands for that handler. */
  readonly owner: Int32Array;
  /** The writes to a database or a queue, in order of their end. */
  readonly stored: readonly number[];
  /** Returns whether a call stands for its missing server span. */
  lacksServer(call: number): boolean;
  /** Returns the span that stands for the missing handler in which a span ran directly. */
  missingHandlerOf(orphan: number): number | undefined;
  /** Returns the writes below a span, most significant first. Of equal ones, the last is first. */
  inside(span: number): readonly number[];
  /** Like `inside`, followed by the operations that only may have written, such as a stored procedure. */
  operations(span: number): readonly number[];
  /** Returns the writes below a span that were rolled back or refused. */
  undone(span: number): readonly number[];
  /** Returns whether a span has a statement of this kind. */
  hasStatement(span: number, kind: Statement['kind']): boolean;
  /** Returns whether other spans describe a call better. */
  isRedundant(call: number): boolean;
  /** Returns whether the transaction of a statement committed, or else its execution succeeded. */
  isCommitted(write: number): boolean;
  /** Returns whether the trace records the commit of a write. */
  hasCommit(write: number): boolean;
  /** Returns whether a write has the start of a ROLLBACK or its BEGIN, and may be on either side of it. */
  isUndecided(write: number): boolean;
  /** Returns whether a span wrote to a database, only read from one, or neither. */
  databaseUse(span: number): 'write' | 'read' | undefined;
  /** Returns whether a server or consumer span succeeded, including the work that continued after a disconnect. */
  hasCompleted(span: number): boolean;
  /** Returns why the outcome of a write is unknown, or undefined if it completed. */
  doubtOf(write: number): Doubt | undefined;
  /** Returns whether a write is an HTTP request, whose effect depends on its server. */
  isRequest(write: number): boolean;
  repetitionOf(write: number): Repetition;
  /** Returns whether a write updates a table that its execution has read. */
  followsRead(write: number): boolean;
  /** Describes equal writes for a finding. */
  describe(spans: readonly number[]): Write;
  /** Returns the most significant write that all these executions have, or undefined. */
  commonTo(executions: readonly number[]): Write | undefined;
}

export function* writesOf(graph: SpanGraph, messages: readonly QueueMessage[]): Generator<void, Writes> {
  const { name, role, end, outcomes } = graph;
  const missingHandlers = missingHandlersByOrphan(messages);
  const { tree, callsWithoutServer } = withMissingServers(graph, missingHandlers);
  const { order, parent } = tree;
  const owner = new Int32Array(order.length).fill(-1);
  const isRedundant = redundantSpansOf(graph);
  const callsOf = new Map<number, number[]>();
  for (let n = 0; n < order.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const i = order[n]!;
    const up = parent[i]!;
    // A consumer does not work for the request that sent its message.
    if (role[i] === SPAN_ROLE.consumer) continue;
    if (up < 0) owner[i] = missingHandlers.get(i) ?? -1;
    else owner[i] = isExecution(graph, up) || callsWithoutServer.has(up) ? up : owner[up]!;
    if (owner[i]! < 0 || isRedundant[i] === 1 || hasFlag(graph, i, SPAN_FLAG.setup)) continue;
    const sends = role[i] === SPAN_ROLE.client || role[i] === SPAN_ROLE.producer;
    if (sends || hasFlag(graph, i, SPAN_FLAG.query) || isEnclosingCommit(graph, i)) addTo(callsOf, owner[i]!, i);
  }
  const statementsAt = createStatementReader(graph);
  const operationsAmong = createOperationFinder(graph, statementsAt, requeuesAmong(graph, messages));
  const operationOf = new Map<number, Operation>();
  const below = new Map<number, number[]>();
  const undone = new Map<number, number[]>();
  const readers = new Set<number>();
  const stored: number[] = [];
  const forCallers = (execution: number, visit: (caller: number) => void): void => {
    let at = execution;
    for (let n = 0; at >= 0 && n < SPAN_LIMITS.callers; at = owner[at] === at ? -1 : owner[at]!, n++) visit(at);
    if (at >= 0) graph.limits.add('callers');
  };
  for (const [execution, calls] of callsOf) {
    yield;
    if (calls.some((span) => isQuery(graph, span))) forCallers(execution, (caller) => readers.add(caller));
    for (const operation of operationsAmong(execution, calls)) {
      operationOf.set(operation.span, operation);
      forCallers(execution, (caller) => addTo(below, caller, operation.span));
      if (operation.rank > RANK.request) stored.push(operation.span);
    }
    for (const span of calls)
      if (!operationOf.has(span) && isQuery(graph, span) && statementsAt(span).some(({ repetition }) => repetition))
        forCallers(execution, (caller) => addTo(undone, caller, span));
  }
  const rankOf = (write: number): number => operationOf.get(write)!.rank;
  const doubtOf = (write: number): Doubt | undefined => operationOf.get(write)?.doubt;
  const isUndecided = (write: number): boolean => operationOf.get(write)!.isUndecided === true;
  const describe = (spans: readonly number[]): Write => {
    const first = spans[0]!;
    const peer = rankOf(first) <= RANK.request && !isQuery(graph, first) ? calleeOf(graph, first) : undefined;
    const own = operationName(graph, first);
    const prefix = peer === undefined ? '' : `${peer} `;
    return {
      spans,
      doubt: spans.map(doubtOf).find((doubt) => doubt !== undefined),
      name: prefix + own.name,
      label: own.label && prefix + own.label,
    };
  };
  const operations = (span: number): readonly number[] =>
    below.get(span)?.sort((a, b) => rankOf(b) - rankOf(a) || end[b]! - end[a]!) ?? [];
  const inside = (span: number): readonly number[] => operations(span).filter((each) => rankOf(each) > RANK.possible);
  const hasStatement: Writes['hasStatement'] = (span, wanted) => statementsAt(span).some(({ kind }) => kind === wanted);
  return {
    tree,
    owner,
    stored: stored.sort((a, b) => end[a]! - end[b]! || compareTied(graph, a, b)),
    lacksServer: (call) => callsWithoutServer.has(call),
    missingHandlerOf: (orphan) => missingHandlers.get(orphan),
    inside,
    operations,
    undone: (span) => undone.get(span) ?? [],
    hasStatement,
    isRedundant: (call) => isRedundant[call] === 1,
    isCommitted: (write) => operationOf.get(write)!.isCommitted === true,
    hasCommit: (write) => operationOf.get(write)!.hasCommit === true,
    isUndecided,
    databaseUse(span) {
      const statements = below.get(span)?.filter((each) => isQuery(graph, each)) ?? [];
      if (statements.some((each) => rankOf(each) > RANK.possible)) return 'write';
      return readers.has(span) && statements.length === 0 ? 'read' : undefined;
    },
    hasCompleted(span) {
      if (!hasFlag(graph, span, SPAN_FLAG.succeeded) || missingHandlers.has(span)) return false;
      const last = outcomes.lastWork(span);
      return last === span || (hasFlag(graph, last, SPAN_FLAG.succeeded) && !hasStatement(last, 'rollback'));
    },
    doubtOf,
    isRequest: (write) => rankOf(write) === RANK.request,
    repetitionOf: (write) => operationOf.get(write)!.repetition,
    followsRead: (write) => operationOf.get(write)!.followsRead === true,
    describe,
    commonTo(executions) {
      const byName = executions.map(
        (span) =>
          new Map(
            inside(span)
              .filter((write) => !isUndecided(write))
              .toReversed()
              .map((write) => [name[write]!, write]),
          ),
      );
      const first = inside(executions[0]!).find((write) => byName.every((writes) => writes.has(name[write]!)));
      return first === undefined ? undefined : describe(byName.map((writes) => writes.get(name[first]!)!));
    },
  };
}

function missingHandlersByOrphan(messages: readonly QueueMessage[]): Map<number, number> {
  const handlers = new Map<number, number>();
  for (const { deliveries } of messages)
    for (const { span, orphans = [] } of deliveries) for (const orphan of orphans) handlers.set(orphan, span);
  return handlers;
}

/** Returns the publishes by which a consumer returns its own message to the queue, which is how Celery retries. */
function requeuesAmong(graph: SpanGraph, messages: readonly QueueMessage[]): Set<number> {
  const isRequeue = ({ span, number }: Publish): boolean => number === 0 && !hasFlag(graph, span, SPAN_FLAG.failed);
  return new Set(messages.flatMap(({ publishes }) => publishes.filter(isRequeue).map(({ span }) => span)));
}

/**
 * A server that is killed exports its finished inner spans, but not its own span. Each of them belongs to the only
 * failed call without a server span that another service had open at the time.
 */
function withMissingServers(
  graph: SpanGraph,
  missingHandlers: ReadonlyMap<number, number>,
): { readonly tree: Tree; readonly callsWithoutServer: Set<number> } {
  const { order, parent, server, service, start, end } = graph;
  const callsWithoutServer = new Set<number>();
  const orphans = spansWith(graph, SPAN_FLAG.orphan).filter(
    (span) => span !== graph.root && !isExecution(graph, span) && !missingHandlers.has(span),
  );
  if (orphans.length === 0) return { tree: graph, callsWithoutServer };
  const isUnderRoot = new Uint8Array(order.length);
  for (const i of order) isUnderRoot[i] = i === graph.root ? 1 : (isUnderRoot[parent[i]!] ?? 0);
  const calls = spansWith(graph, SPAN_FLAG.abandoned).filter(
    (call) =>
      isUnderRoot[call] === 1 && server[call]! < 0 && hasFlag(graph, call, SPAN_FLAG.call) && !isQuery(graph, call),
  );
  if (orphans.length * calls.length > SPAN_LIMITS.orphanPairs) {
    graph.limits.add('orphanPairs');
    return { tree: graph, callsWithoutServer };
  }
  const placed = parent.slice();
  for (const orphan of orphans) {
    const [call, other] = calls.filter(
      (each) =>
        service[each] !== service[orphan] &&
        start[each]! <= start[orphan]! + TOLERANCE_NS &&
        start[orphan]! <= end[each]!,
    );
    if (call === undefined || other !== undefined) continue;
    placed[orphan] = call;
    callsWithoutServer.add(call);
  }
  return { tree: treeOf(placed, graph.sequence), callsWithoutServer };
}

/** Of the writes with one end, the statements come first, as a program sends a message after it has stored its data. */
function compareTied(graph: SpanGraph, a: number, b: number): number {
  return Number(isQuery(graph, b)) - Number(isQuery(graph, a));
}
