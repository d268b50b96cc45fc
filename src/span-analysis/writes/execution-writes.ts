/** Finds the operations of one execution that may have written, and how certain each is. */
import { addTo } from '../../base/structures/collections';
import { memoize } from '../../base/structures/memoize';
import { factsOf } from '../../spans/facts/read-facts';
import { OUTCOME } from '../../spans/call-outcomes';
import { isEnqueue, isSettlement } from '../../spans/queues';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import type { Doubt } from '../../trace/span-report/explanation';
import { spanLabel } from '../../trace/span-report/operation';
import { isInterruption } from '../failures/causes';
import { hasCallerGivenUp } from '../failures/late-responses';
import { SAFE_METHOD, UNSAFE_METHOD, isQuery, wasRejected } from './operations';
import { withRelatedWrites } from './related-writes';
import { hasFlag, isExecution, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { REPETITIONS } from '../statements/statement';
import type { Repetition, Statement } from '../statements/statement';
import { independentParts, isEnclosingCommit, queriesOf } from './statement-order';
import { writesOfTransactions } from './concurrent-transactions';
import { withPlacesMerged } from './tied-statements';
import type { KeptWrite, Query } from './transactions';
import { isPossibleWrite, withPossibleWrites } from './unnamed-executions';

const TRANSACTION_BOUNDS = ['begin', 'commit', 'rollback'] as const;

/** The significance of an operation. No span shows that a `possible` one wrote. */
export const RANK = { possible: 0, request: 1, message: 2, keyValue: 3, statement: 4 } as const;

export interface Operation {
  readonly span: number;
  readonly rank: number;
  readonly repetition: Repetition;
  readonly doubt?: Doubt | undefined;
  /** True for a statement with a response whose transaction committed, or else whose execution succeeded. */
  readonly isCommitted?: boolean;
  /** True if a span or an event records the commit of its transaction. */
  readonly hasCommit?: boolean | undefined;
  readonly isUndecided?: KeptWrite['isUndecided'] | undefined;
  /** True for an UPDATE of a table that its execution has read. It may store a value that it computed from that row. */
  readonly followsRead?: boolean;
}

const SQL_WRITE = /^(?:batch )?(?:with|insert|update|delete|merge|upsert|replace)\s/i;
/** The stores that accept such statements, but run each one by itself. */
const WITHOUT_TRANSACTIONS = /mongo|dynamo|cosmos|couch|cassandra|scylla|clickhouse|elastic|opensearch/i;
const READ_TABLE = /\b(?:from|join) (?:\S+\.)?["`[]?([\p{L}\d_$#]+)/giu;

/** Returns a function that gives the operations among the calls of an execution. `requeues` are no operations. */
export function createOperationFinder(
  graph: SpanGraph,
  statementsAt: (span: number) => readonly Statement[],
  requeues: ReadonlySet<number>,
): (execution: number, calls: readonly number[]) => Iterable<Operation> {
  const { spans, service } = graph;
  const servicesWith = memoize((wanted: Statement['kind']): ReadonlySet<number> => {
    const isWanted = (span: number): boolean =>
      isQuery(graph, span) && statementsAt(span).some(({ kind }) => kind === wanted);
    return new Set(
      spansWith(graph, SPAN_FLAG.query | SPAN_FLAG.call)
        .filter(isWanted)
        .map((span) => service[span]!),
    );
  });

  return (execution, calls) => {
    const operations = new Map<number, Operation>();
    const bySystem = new Map<string | undefined, number[]>();
    const commits = calls.filter((span) => isEnclosingCommit(graph, span));
    const failedCalls: number[] = [];
    for (const span of calls.filter((each) => !isEnclosingCommit(graph, each))) {
      if (isQuery(graph, span) || hasFlag(graph, span, SPAN_FLAG.poolWait)) {
        addTo(bySystem, factsOf(spans[span]!).db?.system, span);
        continue;
      }
      if (hasFlag(graph, span, SPAN_FLAG.failed | SPAN_FLAG.abandoned)) failedCalls.push(span);
      const operation = requeues.has(span) ? undefined : callOperation(graph, span);
      if (operation !== undefined) operations.set(span, operation);
    }
    const lastStart = calls.reduce((last, span) => Math.max(last, graph.start[span]!), -Infinity);
    const doubtfulFrom = hasFailedItself(graph, execution) ? lastStart : Infinity;
    // A transaction covers only the statements of its own database system.
    for (const [system = '', own] of bySystem) {
      const queries = queriesOf(
        graph,
        WITHOUT_TRANSACTIONS.test(system) ? own : [...own, ...commits],
        statementsAt,
        doubtfulFrom,
      );
      const kept = independentParts(graph, withPossibleWrites(graph, queries), failedCalls).flatMap((part) =>
        withPlacesMerged(writesOfTransactions(part, () => assumedCommit(execution))),
      );
      const updatesAfterRead = kept.length === 0 ? undefined : updatesAfterReads(graph, queries);
      const possible = kept
        .filter(({ span }) => isPossibleWrite(graph, span))
        .map((write): KeptWrite => ({ ...write, doubt: 'unknown-statement', hasCommit: false }));
      const certain = kept.filter(({ span }) => !isPossibleWrite(graph, span));
      for (const write of [...withRelatedWrites(certain), ...possible]) {
        const doubted = mayBeRolledBack(write, execution)
          ? ({ ...write, doubt: commits.length > 0 ? 'unknown-transaction' : 'no-transactions' } as const)
          : write;
        const followsRead = write.transaction !== 'aborted' && updatesAfterRead!.has(write.span);
        const operation = { ...statementOperation(graph, doubted, execution), followsRead };
        const other = operations.get(write.span);
        if (other === undefined || isMoreSevere(operation, other) || isKeptLater(operation, other))
          operations.set(write.span, operation);
      }
    }
    return operations.values();
  };

  /** Some drivers record a BEGIN but no COMMIT, so a handler that succeeded counts as one. */
  function assumedCommit(execution: number): Query['response'] {
    if (!hasFlag(graph, execution, SPAN_FLAG.succeeded)) return 'refused';
    return servicesWith('commit').has(service[execution]!) ? 'none' : 'ok';
  }

  /** An ORM often records no BEGIN, COMMIT or ROLLBACK, so their absence proves no autocommit. */
  function mayBeRolledBack({ span, statement, doubt, transaction }: KeptWrite, execution: number): boolean {
    if (statement.kind !== 'write' || doubt !== undefined || transaction !== 'none') return false;
    const system = factsOf(spans[span]!).db?.system ?? '';
    const isSql = SQL_WRITE.test(`${graph.texts[graph.name[span]!]} `) && !WITHOUT_TRANSACTIONS.test(system);
    const recordsTransactions = (): boolean =>
      TRANSACTION_BOUNDS.some((kind) => servicesWith(kind).has(service[span]!));
    return isSql && hasFailedItself(graph, execution) && !recordsTransactions();
  }
}

/** Returns the spans that update a table after a SELECT has read it. `queries` are in order of execution. */
function updatesAfterReads(graph: SpanGraph, queries: readonly Query[]): Set<number> {
  const readTables = new Set<string>();
  const updates = new Set<number>();
  for (const { span, response } of queries) {
    const [verb, table = ''] = spanLabel(graph, span).toLowerCase().split(' ');
    if (hasFlag(graph, span, SPAN_FLAG.besideStatement)) continue;
    if (verb === 'update' && readTables.has(table)) updates.add(span);
    if (verb !== 'select' || response !== 'ok') continue;
    for (const [, name] of graph.texts[graph.name[span]!]!.matchAll(READ_TABLE)) readTables.add(name!.toLowerCase());
  }
  return updates;
}

function isMoreSevere(a: Operation, b: Operation): boolean {
  return REPETITIONS.indexOf(a.repetition) < REPETITIONS.indexOf(b.repetition);
}

/** One execution of a prepared statement may have been aborted, and another not. */
function isKeptLater(operation: Operation, earlier: Operation): boolean {
  return operation.doubt === 'unknown-statement' && operation.rank > earlier.rank;
}

function statementOperation(graph: SpanGraph, write: KeptWrite, execution: number): Operation {
  const { span, statement, doubt, transaction } = write;
  const repetition = statement.repetition!;
  if (statement.kind === 'unknown' || transaction === 'aborted') return { span, rank: RANK.possible, repetition };
  const rank = statement.kind === 'write' ? RANK.statement : RANK.keyValue;
  // Many drivers record no transactions, so a failed execution may have rolled the statement back.
  const isCommitted = doubt === undefined && (transaction === 'committed' || !hasFailedItself(graph, execution));
  return { span, rank, repetition, doubt, isCommitted, hasCommit: write.hasCommit, isUndecided: write.isUndecided };
}

/** The status that a server span gets because its caller timed out is no failure of the execution. */
function hasFailedItself(graph: SpanGraph, execution: number): boolean {
  if (hasFlag(graph, execution, SPAN_FLAG.succeeded)) return false;
  const isDisconnected = isExecution(graph, execution) && hasCallerGivenUp(graph, execution);
  return !(isDisconnected && isInterruption(graph.spans[execution]!));
}

/** Returns the operation of a send or of a call that is no query, unless it is a read or was refused. */
function callOperation(graph: SpanGraph, call: number): Operation | undefined {
  const span = graph.spans[call]!;
  const hasSucceeded = hasFlag(graph, call, SPAN_FLAG.succeeded);
  const method = factsOf(span).http?.method ?? '';
  if (!hasSucceeded && (wasRejected(graph, call) || graph.outcomes.of[call] === OUTCOME.answered)) return undefined;
  if (isEnqueue(span)) return { span: call, rank: hasSucceeded ? RANK.message : RANK.possible, repetition: 'sends' };
  if (hasSucceeded && UNSAFE_METHOD.test(method)) return { span: call, rank: RANK.request, repetition: 'may-add' };
  const isTraced = graph.outcomes.callee[call]! >= 0;
  if (isTraced || SAFE_METHOD.test(method) || isSettlement(span)) return undefined;
  return { span: call, rank: RANK.possible, repetition: 'unreadable' };
}
