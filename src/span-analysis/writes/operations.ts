/** Decides which spans are the operations of a handler, and reads their statements. */
import { memoize } from '../../base/structures/memoize';
import { factsOf } from '../../spans/facts/read-facts';
import { OUTCOME } from '../../spans/call-outcomes';
import { isEnqueue, isSettlement } from '../../spans/queues';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { isKeyValueSystem } from '../../spans/key-value-commands';
import { hasFlag, isExecution } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { unreadable } from '../statements/sql';
import type { Statement } from '../statements/statement';
import { statementOfPart, statementsOf } from '../statements/statements';

export const SAFE_METHOD = /^(?:GET|HEAD)$/i;
export const UNSAFE_METHOD = /^(?:POST|PUT|PATCH|DELETE)$/i;
/** The usual limits on the length of an attribute. An SDK truncates a value without marking it. */
const LENGTH_LIMITS: ReadonlySet<number> = new Set([255, 256, 500, 512, 1000, 1024, 2000, 2048, 4095, 4096, 8192]);

export function isQuery(graph: SpanGraph, span: number): boolean {
  const isClient = graph.role[span] === SPAN_ROLE.client;
  return (
    hasFlag(graph, span, SPAN_FLAG.query) ||
    (isClient && !hasFlag(graph, span, SPAN_FLAG.poolWait) && graph.facts[span]!.db?.system !== undefined)
  );
}

/** Returns whether a call was not sent, or was rejected with a client error. */
export function wasRejected({ spans, outcomes }: SpanGraph, call: number): boolean {
  const code = factsOf(spans[call]!).result.httpCode;
  const isTimeout = code === 408 || code === 499;
  return outcomes.of[call] === OUTCOME.notSent || (code >= 400 && code < 500 && !isTimeout);
}

/**
 * Returns 1 for each span that other spans describe better. A call is described by the calls inside it, such as the
 * query of an ORM by that of its driver. A query, a send or an acknowledgement describes the calls that implement it.
 */
export function redundantSpansOf(graph: SpanGraph): Uint8Array {
  const { spans, order, parent, role, firstChild } = graph;
  const isRedundant = new Uint8Array(order.length);
  /** The nearest call, send or acknowledgement at or above each span with children, within its execution. */
  const enclosing = new Int32Array(order.length).fill(-1);
  const isMessaging = (span: number): boolean => isEnqueue(spans[span]!) || isSettlement(spans[span]!);
  for (let n = 0; n < order.length; n++) {
    const i = order[n]!;
    if (parent[i]! < 0 || isExecution(graph, i)) continue;
    const outer = (enclosing[i] = enclosing[parent[i]!]!);
    if (outer < 0 && firstChild[i] === firstChild[i + 1]) continue;
    if (hasFlag(graph, i, SPAN_FLAG.setup | SPAN_FLAG.poolWait)) continue;
    const hasText = hasFlag(graph, i, SPAN_FLAG.query) && !hasFlag(graph, i, SPAN_FLAG.besideStatement);
    if (role[i] === SPAN_ROLE.internal && !hasText && !isSettlement(spans[i]!)) continue;
    if (outer >= 0 && (isMessaging(outer) || (isQuery(graph, outer) && !hasText))) {
      isRedundant[i] = 1;
      continue;
    }
    // The timer that rolls back a slow transaction records its statement as a child of the start.
    if (outer >= 0 && graph.facts[outer]!.part !== 'outer-begin') isRedundant[outer] = 1;
    enclosing[i] = i;
  }
  return isRedundant;
}

/** Returns a function that gives the statements of a span. It classifies each distinct text once. */
export function createStatementReader(graph: SpanGraph): (span: number) => readonly Statement[] {
  const readerOf = memoize((system: string) =>
    memoize((operation: string | undefined) => memoize((text: string) => statementsOf({ text, operation, system }))),
  );
  return (i) => {
    const { part, db } = graph.facts[i]!;
    const named = statementOfPart(part);
    if (named !== undefined) return [named];
    const text = graph.texts[graph.name[i]!]!;
    const { system = '', operation, query } = db ?? {};
    if (query === undefined) return statementsOf({ text, isMissing: true, operation, system });
    if (LENGTH_LIMITS.has(query.length) && !isKeyValueSystem(system)) return [unreadable(text)];
    const read = readerOf(system)(operation);
    // A Redis pipeline has one command in each line.
    const isPipeline = query.includes('\n') && isKeyValueSystem(system);
    return isPipeline
      ? query
          .trim()
          .split('\n')
          .flatMap((line) => statementsOf({ text: line, system }))
      : read(text);
  };
}
