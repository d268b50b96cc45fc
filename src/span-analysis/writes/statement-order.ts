/**
 * Lists the statements of one execution in the order in which they ran. The end of a transaction can be a statement, an
 * event of its connection, or an inner span that runs the last statements.
 */
import { addTo } from '../../base/structures/collections';
import { hasUnknownError, outcomeOf } from '../../spans/outcome';
import { durationOf } from '../../spans/span';
import { compareTiedSpans } from '../../spans/span-order';
import { spanError } from '../../spans/span-error';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { childrenOf } from '../../trace/span-report/tree';
import { isMiss } from '../failures/causes';
import { hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { mayBeEqual } from '../overlaps/store';
import type { Statement } from '../statements/statement';
import { isQuery } from './operations';
import { withTiesResolved } from './tied-statements';
import type { Query, TimedQuery } from './transactions';
import { SPAN_LIMITS } from '../../trace/span-report/limits';

const BEGIN: Statement = { kind: 'begin' };

/** Returns whether an inner span commits the transaction, as Hibernate's does. It names no database. */
export function isEnclosingCommit({ role, facts }: SpanGraph, span: number): boolean {
  return role[span] === SPAN_ROLE.internal && facts[span]!.part === 'commit' && facts[span]!.db === undefined;
}

/**
 * Micrometer records the event of a commit also if that fails. `doubtfulFrom` is the time from which such a failure may
 * be the one that ended the execution.
 */
export function queriesOf(
  graph: SpanGraph,
  calls: readonly number[],
  statementsAt: (span: number) => readonly Statement[],
  doubtfulFrom: number,
): TimedQuery[] {
  const { spans, facts, start, end } = graph;
  const queries: TimedQuery[] = [];
  for (const span of calls) {
    const response = responseOf(graph, span);
    const at = isEnclosingCommit(graph, span) ? end[span]! : start[span]!;
    for (const statement of statementsAt(span)) queries.push({ span, statement, response, at });
    let beganAt = at;
    for (const { kind, at: recordedAt } of facts[span]!.db?.transactionEnds ?? []) {
      queries.push({ span, statement: BEGIN, response: 'ok', at: beganAt });
      beganAt = at + recordedAt - (spans[span]!.start ?? recordedAt);
      queries.push({ span, statement: { kind }, response: beganAt >= doubtfulFrom ? 'none' : 'ok', at: beganAt });
    }
  }
  queries.sort((a, b) => a.at - b.at || compareTiedSpans(spans[a.span]!, spans[b.span]!));
  return withTiesResolved(graph, queries);
}

/**
 * Splits the statements of one system into the parts that no transaction spans: one for each connection that has a
 * span, and one for each enclosing commit.
 */
export function independentParts(
  graph: SpanGraph,
  queries: readonly TimedQuery[],
  failedCalls: readonly number[],
): (readonly Query[])[] {
  const hasConnections = queries.some(({ span }) => graph.facts[span]!.db?.acquiredAt !== undefined);
  const commitOf = enclosingCommitsOf(graph, queries, failedCalls);
  if (!hasConnections && commitOf.size === 0) return [queries];
  const connectionOf = createConnectionFinder(graph);
  const parts = new Map<number, Query[]>();
  for (const query of queries) addTo(parts, commitOf.get(query.span) ?? connectionOf(query), query);
  return [...parts.values()];
}

/**
 * Maps each enclosing commit and its statements to that commit. Hibernate records neither a start nor a rollback, so an
 * earlier statement may belong to another transaction. Only a successful commit without statements proves more: it
 * has the statement just before it, unless a call failed between them.
 */
function enclosingCommitsOf(
  graph: SpanGraph,
  queries: readonly TimedQuery[],
  failedCalls: readonly number[],
): Map<number, number> {
  const commitOf = new Map<number, number>();
  // If the driver records the ends of transactions, those decide.
  if (queries.some(({ span, statement }) => statement.kind === 'commit' && !isEnclosingCommit(graph, span)))
    return commitOf;
  for (const [n, { span: commit, response, at }] of queries.entries()) {
    if (!isEnclosingCommit(graph, commit)) continue;
    const inside = childrenOf(graph, commit).filter((span) => isQuery(graph, span));
    for (const span of [commit, ...inside]) commitOf.set(span, commit);
    const last = queries[n - 1];
    if (last === undefined || inside.length > 0 || response !== 'ok' || commitOf.has(last.span)) continue;
    if (!failedCalls.some((call) => graph.end[call]! > last.at && graph.end[call]! < at))
      commitOf.set(last.span, commit);
  }
  return commitOf;
}

/**
 * Returns a function that gives the span of each statement's connection, or -1. It takes the statements in order. That
 * span is their parent, or else the innermost open connection to their database.
 */
function createConnectionFinder({ spans, facts, start, limits }: SpanGraph): (query: TimedQuery) => number {
  let open: number[] = [];
  return ({ span, at }) => {
    const { acquiredAt, namespace } = facts[span]!.db ?? {};
    open = open.filter((each) => start[each]! + durationOf(spans[each]!) >= at);
    if (acquiredAt !== undefined) {
      if (!open.includes(span) && open.push(span) > SPAN_LIMITS.openConnections) {
        open.shift();
        limits.add('openConnections');
      }
      return span;
    }
    return (
      open.find((each) => spans[each]!.id === spans[span]!.parent) ??
      open.findLast((each) => mayBeEqual(facts[each]!.db!.namespace, namespace)) ??
      -1
    );
  };
}

function responseOf(graph: SpanGraph, query: number): Query['response'] {
  if (isRejectedInWrapper(graph, query)) return 'refused';
  if (hasFlag(graph, query, SPAN_FLAG.succeeded | SPAN_FLAG.poolWait) || isMiss(graph.spans[query]!)) return 'ok';
  if (outcomeOf(graph.spans[query]!) !== 'unknown') return 'refused';
  const isRefused = (inner: number): boolean => isQuery(graph, inner) && responseOf(graph, inner) === 'refused';
  if (isEnclosingCommit(graph, query) && childrenOf(graph, query).some(isRefused)) return 'refused';
  return hasUnknownError(graph.spans[query]!) ? 'unknown-error' : 'none';
}

/** MongoDB reports a duplicate key in a successful response, so only the span of the library has the error. */
function isRejectedInWrapper(graph: SpanGraph, query: number): boolean {
  const wrapper = graph.parent[query]!;
  if (wrapper < 0 || !hasFlag(graph, wrapper, SPAN_FLAG.failed) || !isQuery(graph, wrapper)) return false;
  const isOnlyChild = graph.firstChild[wrapper + 1]! - graph.firstChild[wrapper]! === 1;
  const { isBatch, db } = graph.facts[wrapper]!;
  const { message = '' } = spanError(graph.spans[wrapper]!);
  // A batch may have written its other documents, and a hook of the model may have failed on another collection.
  return isOnlyChild && !isBatch && message.includes('E11000') && message.includes(`.${db?.collection} `);
}
