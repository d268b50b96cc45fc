/**
 * A reference into a diagram with a lane for each request. Such a lane had one span with the ID `request`, and copies
 * of the request's calls under the ID of its first trace.
 *
 *     ## Lane `"request 1"` (in trace “4bf92f” with 7a01c3)
 */
import type { SpanId } from '../trace/span-report/event-keys';
import { explainedOf } from '../trace/span-report/explained';
import type { Explanation } from '../trace/span-report/explanation';
import { requestName } from '../trace/span-report/together';
import type { Trace } from '../trace/trace';

const CALL_KINDS = ['client', 'internal'];

/** Returns the IDs that a span may have had on such a lane. */
export function requestLaneIds({ together, summary, root }: Explanation, span: number, { id }: SpanId): SpanId[] {
  const request =
    together === undefined
      ? { trace: summary.trace, span: root }
      : together.requests[together.requestOfSpan[span]! - 1];
  if (request === undefined) return [];
  const { trace } = request;
  return span === request.span
    ? [{ trace, id: 'request', kind: 'server' }]
    : CALL_KINDS.map((kind) => ({ trace, id, kind }));
}

/** Each request in a batch had copies of all calls of that batch, including the calls for other messages. */
export function batchCopyIds({ together }: Explanation, { id }: SpanId): SpanId[] {
  return together?.requests.flatMap(({ trace }) => CALL_KINDS.map((kind) => ({ trace, id, kind }))) ?? [];
}

/** Returns the start of the request that a lane stood for, or undefined for any other lane. */
export function eventOfRequestLane(trace: Trace, lane: string): number | undefined {
  const { together, spans } = explainedOf(trace)?.explanation ?? {};
  const request = together?.requests.find((_, index) => requestName(index + 1) === lane);
  return request && spans!.firstEvent[request.span];
}
