/** Groups the server and consumer spans by the request or the message that they execute. */
import { SLICE } from '../../base/job';
import { addTo } from '../../base/structures/collections';
import type { Delivery } from '../../trace/queues/queue-message';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { hasFlag, isExecution, nameKey } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { requestKey } from '../repeats/retries';
import type { Writes } from './writes';

/** Each of `repeats` and of `redeliveries` is one request. */
export function* executionsByRequest(
  graph: SpanGraph,
  repeats: readonly (readonly number[])[],
  redeliveries: readonly (readonly Delivery[])[],
  writes: Writes,
): Generator<void, number[][]> {
  const { order, parent, role, server } = graph;
  const scope = scopesWithMissingHandlers(graph, writes);
  const repeatOf = new Int32Array(order.length).fill(-1);
  for (const [n, repeat] of repeats.entries()) for (const span of repeat) repeatOf[span] = n;
  /** The request of each span that is a repeat or inside one, and of each repeat. Others have 0. */
  const [request, requestOfRepeat] = [new Int32Array(2 * order.length), new Int32Array(repeats.length)];
  const [ids, counts] = [new Map<string, number>(), new Map<string, number>()];
  const executions = new Map<number, number[]>();
  /** The request of the server spans that handle each call's request. */
  const handledAs = new Map<number, number>();
  const callsWithoutServer: number[] = [];
  let lastId = 0;
  const requestOfDelivery = new Map<number, number>();
  for (const deliveries of redeliveries) {
    lastId++;
    for (const { span, orphans } of deliveries) {
      if (orphans === undefined) requestOfDelivery.set(span, lastId);
      else addTo(executions, (request[order.length + span] = lastId), span);
    }
  }
  /** The nth call with one key in one attempt corresponds to the nth such call in each other attempt. */
  const correspondingTo = (outer: number, key: string): number => {
    const nth = (counts.get(`${outer} ${key}`) ?? 0) + 1;
    counts.set(`${outer} ${key}`, nth);
    const identity = `${request[outer]} ${nth} ${key}`;
    if (!ids.has(identity)) ids.set(identity, ++lastId);
    return ids.get(identity)!;
  };
  for (let n = 0; n < order.length; n++) {
    if (n % (SLICE / 4) === 0) yield;
    const i = order[n]!;
    const outer = role[i] === SPAN_ROLE.server && server[parent[i]!]! >= 0 ? parent[i]! : scope[i]!;
    const repeat = repeatOf[i]!;
    const isExecuted = isExecution(graph, i);
    if (isExecuted && requestOfDelivery.has(i)) {
      addTo(executions, (request[i] = requestOfDelivery.get(i)!), i);
      continue;
    }
    const isInside = outer >= 0 && request[outer] !== 0;
    if (!(isInside || repeat >= 0) || !(isExecuted || isCall(graph, i))) continue;
    if (repeat >= 0 && requestOfRepeat[repeat] !== 0) request[i] = requestOfRepeat[repeat]!;
    // Each attempt sends a new message, so a consumer corresponds to no consumer of another attempt.
    else if (!isInside || role[i] === SPAN_ROLE.consumer) request[i] = ++lastId;
    else request[i] = correspondingTo(outer, isExecuted ? `${nameKey(graph, i)}` : requestKey(graph, i));
    if (repeat >= 0) requestOfRepeat[repeat] = request[i]!;
    if (isExecuted) addTo(executions, request[i]!, i);
    if (isExecuted && isInside && server[outer] === i) handledAs.set(request[outer]!, request[i]!);
    if (writes.lacksServer(i)) callsWithoutServer.push(i);
  }
  for (const call of callsWithoutServer) addTo(executions, handledAs.get(request[call]!) ?? request[call]!, call);
  return [...executions.values()];
}

function isCall(graph: SpanGraph, span: number): boolean {
  return graph.role[span] === SPAN_ROLE.client || hasFlag(graph, span, SPAN_FLAG.call);
}

/** Returns the scope of each span. That of a missing handler is the index of its first span plus the number of spans. */
function scopesWithMissingHandlers({ order, parent, scope }: SpanGraph, writes: Writes): Int32Array {
  const scopes = scope.slice();
  for (const i of order) {
    if (scope[i]! >= 0) continue;
    const handler = writes.missingHandlerOf(i);
    if (handler !== undefined) scopes[i] = order.length + handler;
    else if (parent[i]! >= 0) scopes[i] = scopes[parent[i]!]!;
  }
  return scopes;
}
