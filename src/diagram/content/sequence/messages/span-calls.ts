/** Finds the calls of a span trace among its messages. */
import { SPAN_ROLE } from '../../../../trace/span-report/explanation';
import type { Explanation } from '../../../../trace/span-report/explanation';
import { KIND } from '../../../../trace/trace';
import type { Columns } from '../../../../trace/trace';
import type { Call, SpanCalls } from './drawn-calls';

export function spanCallsOf(columns: Columns, explanation: Explanation): SpanCalls {
  const spanOf = (event: number): number => owningSpan(columns, explanation, event);
  const calls = findCalls(columns, spanOf);
  return { explanation, callOf: (event) => (sendOf(columns, event) < 0 ? undefined : calls.get(spanOf(event))) };
}

/** Returns the send of an event's message, or -1. */
export function sendOf({ kind, partner }: Columns, event: number): number {
  if (kind[event] === KIND.send) return event;
  return kind[event] === KIND.deliver || kind[event] === KIND.lose ? partner[event]! : -1;
}

/** Returns the span of an event. Both ends of a message belong to its client span, or else to the span that it starts. */
export function owningSpan(
  columns: Columns,
  { spans: { parent, role }, spanOfEvent }: Explanation,
  event: number,
): number {
  const own = spanOfEvent[event] ?? -1;
  const other = sendOf(columns, event) < 0 ? own : (spanOfEvent[columns.partner[event]!] ?? own);
  const [outer, inner] = parent[own] === other ? [other, own] : [own, other];
  if (parent[inner] !== outer) return own;
  return role[outer] === SPAN_ROLE.client || role[outer] === SPAN_ROLE.producer ? outer : inner;
}

/** Returns the calls by span, in the order of their requests. */
export function findCalls({ length, kind, node }: Columns, spanOf: (event: number) => number): Map<number, Call> {
  const calls = new Map<number, Call>();
  for (let event = 0; event < length; event++) {
    const span = kind[event] === KIND.send ? spanOf(event) : -1;
    if (span < 0) continue;
    const call = calls.get(span);
    if (call === undefined) calls.set(span, { span, request: event, response: -1 });
    else if (node[event] !== node[call.request]) call.response = event;
  }
  return calls;
}
