/**
 * Gives a statement to the spans with which a library starts and ends a transaction, where no span inside them has it.
 * Prisma 7 records each COMMIT and ROLLBACK, but neither a BEGIN nor the savepoints of a nested transaction.
 */
import { SLICE, inRanges } from '../../base/job';
import { addTo } from '../../base/structures/collections';
import type { Span, SpanIds } from '../span';
import { factsOf, withFacts } from './read-facts';
import type { SpanFacts } from './span-facts';

/** The spans with a statement, by their parent. */
type InnerStatements = ReadonlyMap<Span, readonly Span[]>;

export function isOuterEdge({ part }: SpanFacts): boolean {
  return part === 'outer-begin' || part === 'outer-commit' || part === 'outer-rollback';
}

export function* joinTransactions(spans: readonly Span[], ids: SpanIds): Generator<void, void> {
  const edges = new Map<string, Span[]>();
  const inner = new Map<Span, Span[]>();
  yield* inRanges(spans.length, (from, to) => {
    for (const span of spans.slice(from, to)) {
      const facts = factsOf(span);
      if (isOuterEdge(facts)) {
        // An earlier pass may have had fewer spans.
        if (facts.db?.isJoined === true) withFacts(span, { ...facts, db: undefined, peer: undefined });
        addTo(edges, `${span.trace} ${span.process.service}`, span);
      } else if (facts.db?.query !== undefined && span.parent !== undefined) {
        const parent = spans[ids.first(span.trace, span.parent)];
        if (parent !== undefined && isOuterEdge(factsOf(parent))) addTo(inner, parent, span);
      }
    }
  });
  let count = 0;
  for (const own of edges.values()) {
    if (++count % (SLICE / 4) === 0) yield;
    joinRequest(own.sort(byStart), inner);
  }
}

function joinRequest(edges: readonly Span[], inner: InnerStatements): void {
  const statementIn = (spans: readonly Span[]): Span | undefined => spans.flatMap((each) => inner.get(each) ?? [])[0];
  const anyStatement = statementIn(edges);
  if (anyStatement === undefined) return;
  let savepoints = 0;
  for (const [begin, ends] of transactionsOf(edges)) {
    // A start without an end has failed, for example because no connection was free.
    if (ends.length === 0) continue;
    const statement = statementIn([begin, ...ends]);
    if (statement === undefined) implySavepoint(begin, ends[0]!, `nested_${++savepoints}`, anyStatement);
    else if (!inner.get(begin)?.some((child) => runsDuring(child, begin))) imply(begin, 'BEGIN', statement);
  }
}

/** The ROLLBACK after a timeout is a later child of the start. */
function runsDuring({ start = 0 }: Span, { end = Infinity }: Span): boolean {
  return start <= end;
}

function implySavepoint(begin: Span, end: Span, name: string, beside: Span): void {
  imply(begin, `SAVEPOINT ${name}`, beside);
  imply(end, `${factsOf(end).part === 'outer-commit' ? 'RELEASE' : 'ROLLBACK TO'} SAVEPOINT ${name}`, beside);
}

/** Maps each start to the ends that follow it under its parent. A rollback follows a commit that has failed. */
function transactionsOf(edges: readonly Span[]): Map<Span, Span[]> {
  const transactions = new Map<Span, Span[]>();
  const latest = new Map<string | undefined, Span[]>();
  for (const edge of edges) {
    if (isStart(edge)) {
      const ends: Span[] = [];
      transactions.set(edge, ends);
      latest.set(edge.parent, ends);
    } else latest.get(edge.parent)?.push(edge);
  }
  return transactions;
}

/** The JavaScript SDK truncates start times to milliseconds, so a short transaction can start and end at one time. */
function byStart(a: Span, b: Span): number {
  return (a.start ?? 0) - (b.start ?? 0) || Number(isStart(b)) - Number(isStart(a)) || (a.id < b.id ? -1 : 1);
}

function isStart(edge: Span): boolean {
  return factsOf(edge).part === 'outer-begin';
}

/** `beside` is another statement to the same database. */
function imply(span: Span, query: string, beside: Span): void {
  const { db, peer } = factsOf(beside);
  withFacts(span, { ...factsOf(span), peer, db: { ...db!, query, operation: undefined, isJoined: true } });
}
