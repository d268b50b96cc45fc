/** Finds the writes inside server and consumer spans, and decides whether those spans completed their work. */
import { attribute, textOf } from '../spans/attributes';
import { isEnqueue } from '../spans/queues';
import { SPAN_FLAG, SPAN_ROLE } from '../trace/explanation/explanation';
import type { Write } from '../trace/explanation/explanation';
import { calleeOf, hasFlag, isExecution } from './span-graph';
import type { SpanGraph } from './span-graph';

export interface Writes {
  /** Returns the most significant write among the descendants of a span, or -1. Of equal ones, it is the last. */
  inside(span: number): number;
  /** Returns whether a span wrote to a database, only read from one, or neither. */
  databaseUse(span: number): 'write' | 'read' | undefined;
  /** Returns whether a server or consumer span succeeded, including the work that continued after a disconnect. */
  hasCompleted(span: number): boolean;
  /** Returns undefined unless all spans are writes with one name. */
  describe(spans: readonly number[]): Write | undefined;
}

/** The significance of a write. */
const RANK = { none: 0, request: 1, message: 2, keyValue: 3, statement: 4 } as const;
const STATEMENT =
  /^(?:\/\*.*?\*\/ ?)?(?:insert|update|delete|merge|upsert|replace|findAndModify|(?:Put|Update|Delete)Item)/i;
const KEY_VALUE = /^(?:[hm]?set(?:ex|nx)?|h?(?:incr|decr)(?:by)?|[lr]push|[szx]add|append|h?del)\b/i;
const ROLLBACK = /^rollback\b/i;
export const UNSAFE_METHOD = /^(?:POST|PUT|PATCH|DELETE)$/i;

interface Index {
  readonly write: Int32Array;
  readonly rank: Uint8Array;
  readonly hasQuery: Uint8Array;
}

export function createWrites(graph: SpanGraph): Writes {
  const { texts, name, outcomes } = graph;
  let index: Index | undefined;
  const indexed = (): Index => (index ??= indexWrites(graph));
  return {
    inside: (span) => indexed().write[span]!,
    databaseUse: (span) =>
      indexed().rank[span]! >= RANK.keyValue ? 'write' : indexed().hasQuery[span] === 1 ? 'read' : undefined,
    hasCompleted(span) {
      if (!hasFlag(graph, span, SPAN_FLAG.succeeded)) return false;
      const last = outcomes.lastWork(span);
      return last === span || (hasFlag(graph, last, SPAN_FLAG.succeeded) && !ROLLBACK.test(texts[name[last]!]!));
    },
    describe(writes) {
      const first = writes[0]!;
      if (writes.some((write) => write < 0 || name[write] !== name[first])) return undefined;
      const isRequest = rankOf(graph, first) === RANK.request;
      const peer = calleeOf(graph, first);
      return { spans: writes, name: `${isRequest && peer !== undefined ? `${peer} ` : ''}${texts[name[first]!]}` };
    },
  };
}

function indexWrites(graph: SpanGraph): Index {
  const { order, parent, role, texts, name, end } = graph;
  const write = new Int32Array(order.length).fill(-1);
  const rank = new Uint8Array(order.length);
  const hasQuery = new Uint8Array(order.length);
  /** The end of the last rollback inside each span, without those of the servers that it calls. */
  const rolledBack = new Float64Array(order.length).fill(-Infinity);
  const offer = (to: number, span: number, spanRank: number): void => {
    if (spanRank < rank[to]! || spanRank === RANK.none) return;
    if (spanRank === rank[to] && end[span]! <= end[write[to]!]!) return;
    write[to] = span;
    rank[to] = spanRank;
  };
  for (let n = order.length - 1; n >= 0; n--) {
    const i = order[n]!;
    const up = parent[i]!;
    if (isExecution(graph, i) && rank[i] === RANK.statement && rolledBack[i]! > end[write[i]!]!) {
      write[i] = -1;
      rank[i] = RANK.none;
    }
    // A consumer does not work for the request that sent its message.
    if (up < 0 || role[i] === SPAN_ROLE.consumer) continue;
    if (hasFlag(graph, i, SPAN_FLAG.query)) {
      hasQuery[i] = 1;
      if (ROLLBACK.test(texts[name[i]!]!)) rolledBack[i] = end[i]!;
    }
    if (!isExecution(graph, i)) rolledBack[up] = Math.max(rolledBack[up]!, rolledBack[i]!);
    hasQuery[up]! |= hasQuery[i]!;
    offer(up, write[i]!, rank[i]!);
    offer(up, i, rankOf(graph, i));
  }
  return { write, rank, hasQuery };
}

function rankOf(graph: SpanGraph, i: number): number {
  const { spans, texts, name, role } = graph;
  const span = spans[i]!;
  const sends = role[i] === SPAN_ROLE.client || role[i] === SPAN_ROLE.producer || hasFlag(graph, i, SPAN_FLAG.query);
  if (!sends || !hasFlag(graph, i, SPAN_FLAG.succeeded)) return RANK.none;
  if (hasFlag(graph, i, SPAN_FLAG.query) || attribute(span.attributes, 'db.system.name') !== undefined) {
    const operation = textOf(span.attributes, 'db.operation.name') ?? texts[name[i]!]!;
    return STATEMENT.test(operation) ? RANK.statement : KEY_VALUE.test(operation) ? RANK.keyValue : RANK.none;
  }
  if (isEnqueue(span)) return RANK.message;
  return UNSAFE_METHOD.test(textOf(span.attributes, 'http.request.method') ?? '') ? RANK.request : RANK.none;
}
