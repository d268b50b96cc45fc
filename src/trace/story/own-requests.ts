/** Pairs the responses of a user's code with their requests by id, because a method can wait before it returns. */
import { RESPONSE_SUFFIX } from '../../base/response-type';
import { KIND, labelOf, nodeOf, triggerOf } from '../trace';
import type { EventDetails, Trace } from '../trace';

export interface OwnRequests {
  /** Indexes an event. Call for every event, in order. */
  add(event: number): void;
  /** Returns the delivery of the request that a send responds to, or -1. */
  requestOf(send: number): number;
  /** Returns the delivery of the response that the code awaited before a send, or -1. */
  awaitedBefore(send: number): number;
}

export function createOwnRequests(trace: Trace): OwnRequests {
  /** The last delivery of each request, by the key of its response. */
  const deliveries = new Map<string, number>();
  const requests = new Map<number, number>();
  return { add, requestOf, awaitedBefore };

  function requestOf(send: number): number {
    return requests.get(send) ?? -1;
  }

  function awaitedBefore(send: number): number {
    const trigger = triggerOf(trace, send);
    const isResponse = trace.kind[trigger] === KIND.deliver && requestOf(trace.partner[trigger]!) >= 0;
    if (!isResponse) return -1;
    // A loop that repeats one call would otherwise be shown with all its iterations.
    const isSameCall = labelOf(trace, trace.partner[trigger]!) === labelOf(trace, send) + RESPONSE_SUFFIX;
    return isSameCall ? -1 : trigger;
  }

  function add(event: number): void {
    const send = trace.kind[event] === KIND.deliver ? trace.partner[event]! : event;
    if (trace.kind[send] !== KIND.send) return;
    const { to, type, body } = trace.detail(send) as EventDetails['send'];
    const id = body?.['#'];
    if (id === undefined) return;
    const from = nodeOf(trace, send);
    if (event === send) requests.set(send, deliveries.get(JSON.stringify([from, to, type, id])) ?? -1);
    else deliveries.set(JSON.stringify([to, from, type + RESPONSE_SUFFIX, id]), event);
  }
}
