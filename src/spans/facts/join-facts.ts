/**
 * Completes the spans that prepare, execute and fetch one statement, of which only one may have its text. The result
 * depends only on the given spans, so the pass can run again when more of them arrive.
 */
import { SLICE } from '../../base/job';
import { firstWhere } from '../../base/structures/binary-search';
import { addTo } from '../../base/structures/collections';
import type { Span, SpanIds } from '../span';
import { joinStores } from './join-stores';
import { isOuterEdge, joinTransactions } from './join-transactions';
import { factsOf, withFacts } from './read-facts';
import type { SpanFacts } from './span-facts';

/** Reads the facts of all spans. */
export function* readAllFacts(spans: readonly Span[], ids: SpanIds): Generator<void, void> {
  const [executions, fetches] = [new Map<string, Span[]>(), new Map<string, Span[]>()];
  let [hasOuterEdge, sharesStore] = [false, false];
  for (let i = 0; i < spans.length; i++) {
    if (i % (SLICE / 4) === SLICE / 4 - 1) yield;
    const span = spans[i]!;
    const facts = factsOf(span);
    hasOuterEdge ||= isOuterEdge(facts);
    sharesStore ||= facts.db?.sharesStore === true;
    if (facts.db === undefined || (facts.db.query !== undefined && !facts.db.isJoined)) continue;
    if (span.links.length > 0 && followLinks(span, facts, spans, ids)) continue;
    if (facts.part === 'fetch') addTo(fetches, parentKey(span), span);
    else if (facts.part === 'execute' && span.links.length === 0) addTo(executions, parentKey(span), span);
  }
  if (hasOuterEdge) yield* joinTransactions(spans, ids);
  if (sharesStore) yield* joinStores(spans, ids);
  if (executions.size + fetches.size === 0) return;
  yield;
  const prepared = statementsBeside(executions, spans, ['prepare']);
  for (const [key, own] of executions) followPrepares(own, prepared.get(key) ?? []);
  const executed = statementsBeside(fetches, spans, [undefined, 'execute']);
  for (const [key, own] of fetches) followOrder(own, executed.get(key) ?? []);
}

/** Returns the spans with a statement and one of these parts, by the keys of `groups`. */
function statementsBeside(
  groups: ReadonlyMap<string, unknown>,
  spans: readonly Span[],
  parts: readonly SpanFacts['part'][],
): Map<string, Span[]> {
  const statements = new Map<string, Span[]>();
  for (const span of groups.size === 0 ? [] : spans) {
    const { db, part } = factsOf(span);
    if (db?.query === undefined || !parts.includes(part) || span.end === undefined) continue;
    if (groups.has(parentKey(span))) addTo(statements, parentKey(span), span);
  }
  return statements;
}

/**
 * Some exports drop links. An execution then has the only statement that was prepared since the previous one, or else
 * the only one so far.
 */
function followPrepares(executions: readonly Span[], prepares: readonly Span[]): void {
  let [recent, count]: [Span[], number] = [[], 0];
  let last: Span | undefined;
  for (const span of [...prepares, ...executions].sort((a, b) => (a.start ?? 0) - (b.start ?? 0))) {
    if (factsOf(span).part === 'prepare') {
      recent.push((last = span));
      count++;
      continue;
    }
    if (recent.length === 1 || count === 1) join(span, factsOf(last!));
    recent = [];
  }
}

/** PDO links each later span of a statement to the span that prepared it. */
function followLinks(span: Span, facts: SpanFacts, spans: readonly Span[], ids: SpanIds): boolean {
  if (facts.part !== undefined && facts.part !== 'execute' && facts.part !== 'fetch') return false;
  const targets = span.links.flatMap(({ trace, id }) => spans[ids.first(trace, id)] ?? []).map(factsOf);
  const prepared = targets.find(({ part, db }) => part === 'prepare' && db?.query !== undefined);
  if (prepared !== undefined) join(span, prepared);
  return prepared !== undefined;
}

/**
 * A fetch without a link belongs to the statement of its parent that ends nearest to its start. otelsql starts it just
 * before that end.
 */
function followOrder(fetches: readonly Span[], statements: Span[]): void {
  statements.sort((a, b) => a.end! - b.end!);
  for (const fetch of fetches) {
    const { start = NaN } = fetch;
    const ended = firstWhere(0, statements.length, (n) => !(statements[n]!.end! <= start));
    const [before, running] = [statements[ended - 1], statements[ended]];
    const isRunningNearer =
      running !== undefined && running.start! < start && running.end! - start < start - (before?.end ?? -Infinity);
    const statement = isRunningNearer ? running : before;
    if (statement !== undefined) join(fetch, factsOf(statement));
  }
}

function join(span: Span, statement: SpanFacts): void {
  const facts = factsOf(span);
  const { query, operation, collection, summary } = statement.db!;
  withFacts(span, { ...facts, db: { ...facts.db!, query, operation, collection, summary, isJoined: true } });
}

function parentKey({ trace, parent }: Span): string {
  return `${trace} ${parent}`;
}
