/** Finds what the attempts of a retry wrote, unless a duplicate already warns of it. */
import { addTo } from '../../base/structures/collections';
import { SLICE } from '../../base/job';
import { spanError } from '../../spans/span-error';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import type { RetryFinding } from '../../trace/span-report/explanation';
import { isNeutral } from '../../trace/span-report/finding-kinds';
import type { Duplicate } from './duplicates';
import type { Effects } from './effects';
import { isQuery, wasRejected } from './operations';
import type { Retries } from '../repeats/retries';
import { hasFlag, isExecution } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Writes } from './writes';

export type RetryWrites = Pick<RetryFinding, 'single' | 'operations'>;

/** Returns the writes by the index of their chain, and sets the flag `recovered` in the graph. */
export function* retryWritesOf(
  graph: SpanGraph,
  retries: Retries,
  writes: Writes,
  effects: () => Effects,
  duplicates: readonly Duplicate[],
  abortedBatches: ReadonlySet<number>,
): Generator<void, ReadonlyMap<number, RetryWrites>> {
  const found = new Map<number, RetryWrites>();
  const harmless = new Set<number>();
  if (retries.chains.length === 0) return found;
  const executions = executionsByAttempt(graph, retries, writes);
  const hasDuplicate = new Set<number>();
  for (const span of duplicates.flatMap(({ spans, operations }) => (isNeutral(operations) ? [] : spans)))
    for (let at = span; at >= 0 && !hasDuplicate.has(at); at = graph.parent[at]!) hasDuplicate.add(at);
  for (const [chain, attempts] of retries.chains.entries()) {
    if (chain % (SLICE / 4) === 0) yield;
    const all = attempts.flatMap((attempt) => executions.get(attempt) ?? []);
    const hasWrite = all.some((execution) => writes.operations(execution).length > 0);
    if (!hasWrite || attempts.some((attempt) => hasDuplicate.has(attempt) || abortedBatches.has(attempt))) continue;
    const isRecorded = attempts.every((attempt) => executions.has(attempt) || wasRejected(graph, attempt));
    const operations = effects().repeatedOperations(all);
    const single = effects().singleWrite(all);
    const isComplete = isRecorded && single?.isComplete === true;
    found.set(chain, { operations, single: single && { ...single, isComplete } });
    const mayAdd = (span: number): boolean => writes.isUndecided(span) && writes.repetitionOf(span) !== 'conditional';
    const isDecided = !all.some((execution) => writes.operations(execution).some(mayAdd));
    if (isComplete || (isRecorded && isDecided && isNeutral(operations))) harmless.add(chain);
  }
  if (harmless.size > 0) markRecovered(graph, retries, harmless);
  return found;
}

/** Returns the outermost server spans below each attempt. A delivery is its own execution. */
function executionsByAttempt(graph: SpanGraph, { chainOf }: Retries, writes: Writes): Map<number, number[]> {
  const { order, parent, role } = graph;
  const executions = new Map<number, number[]>();
  const attemptOf = new Int32Array(order.length).fill(-1);
  for (const i of order) {
    const attempt = chainOf[i]! >= 0 ? i : (attemptOf[parent[i]!] ?? -1);
    if (attempt < 0) continue;
    const isDelivery = role[i] === SPAN_ROLE.consumer && attempt === i;
    if (isDelivery || role[i] === SPAN_ROLE.server || writes.lacksServer(i)) addTo(executions, attempt, i);
    else if (!isExecution(graph, i)) attemptOf[i] = attempt;
  }
  return executions;
}

function markRecovered(graph: SpanGraph, { chains, chainOf }: Retries, harmless: ReadonlySet<number>): void {
  const { order, parent, role, flags } = graph;
  /** The nearest attempt at or above each span, or -1. */
  const attemptOf = new Int32Array(order.length).fill(-1);
  for (const i of order) {
    if (role[i] === SPAN_ROLE.consumer && chainOf[i]! < 0) continue;
    const attempt = (attemptOf[i] = chainOf[i]! >= 0 ? i : (attemptOf[parent[i]!] ?? -1));
    if (attempt < 0 || !harmless.has(chainOf[attempt]!)) continue;
    const last = chains[chainOf[attempt]!]!.at(-1)!;
    if (!hasFlag(graph, last, SPAN_FLAG.succeeded)) continue;
    // A unique key rejects the repeated write of the last attempt. Its other failures are not recovered.
    if (attempt !== last || i === last || (isQuery(graph, i) && violatesUniqueKey(graph, i)))
      flags[i]! |= SPAN_FLAG.recovered;
  }
}

function violatesUniqueKey({ spans }: SpanGraph, query: number): boolean {
  const { type, message } = spanError(spans[query]!);
  return /duplicate|unique|\b23505\b/i.test(`${type} ${message}`);
}
