/** Messages that have a span at one end only. The other end is inferred from the attributes of that span. */
import { factsOf } from '../../spans/facts/read-facts';
import { OUTCOME } from '../../spans/call-outcomes';
import { replyType, requestType } from './message';
import type { MessageContext } from './message';
import type { Peers } from '../../spans/peers';
import { isEnqueue, isPoolWait } from '../../spans/queues';
import { errorText } from '../../spans/span-error';

/** Adds the messages of a span that has no counterpart, or marks the span as a bar. */
export function addUnpairedMessages(context: MessageContext, i: number, peers: Peers, wrappers: Uint8Array): void {
  const { spans, lanes, pairs, attemptOf, messages, bars } = context;
  const span = spans[i]!;
  const lane = lanes.of[i]!;
  // A call to a queue has a consumer as its child, but the response comes from the queue.
  if ((pairs.paired[i] === 1 && !isAnsweredByQueue(context, i)) || pairs.polled.has(i)) return;
  const isToolCall = factsOf(span).agent?.executesTool === true;
  if (span.kind === 'server' || (span.kind === 'internal' && !isToolCall)) return;
  const target = wrappers[i] === 1 || isPoolWait(span) ? -1 : peers.laneOf(i);
  if (target < 0) {
    bars[i] = 1;
    return;
  }
  if (span.kind === 'consumer') {
    messages.push({
      from: target,
      to: lane,
      sender: -1,
      receiver: i,
      type: span.name,
      isReply: false,
      arrivedAt: span.start,
      fate: 'arrives',
    });
    return;
  }
  const outcome = context.outcomes.of[i];
  const request = {
    from: lane,
    to: target,
    sender: i,
    receiver: -1,
    type: span.kind === 'producer' ? span.name : requestType(span),
    isReply: false,
    sentAt: span.start,
    attempt: attemptOf(i),
  } as const;
  if (outcome === OUTCOME.answered) {
    bars[i] = 0;
    messages.push({ ...request, ...(isToolCall ? { arrivedAt: span.start } : {}), fate: 'arrives' });
    if (span.kind === 'producer') return;
    messages.push({
      from: target,
      to: lane,
      sender: -1,
      receiver: i,
      type: replyType(span),
      isReply: true,
      arrivedAt: span.end,
      ...(isToolCall ? { sentAt: span.end } : {}),
      fate: 'arrives',
    });
  } else if (outcome === OUTCOME.notSent)
    messages.push({ ...request, arrivedAt: span.end, fate: 'never', detail: errorText(span) });
  else {
    bars[i] = 1;
    messages.push({ ...request, fate: 'unrecorded' });
  }
}

/** Adds the request of triggered work. It comes from the peer of the call that triggered it, if the call names one. */
export function addTriggerMessage(
  { spans, lanes, pairs, messages }: MessageContext,
  server: number,
  peers: Peers,
): void {
  const call = pairs.parents[server]!;
  const peer = peers.laneOf(call);
  const isFromPeer = peer >= 0 && peer !== lanes.of[server];
  messages.push({
    from: isFromPeer ? peer : lanes.of[call]!,
    to: lanes.of[server]!,
    sender: isFromPeer ? -1 : call,
    receiver: server,
    type: requestType(spans[server]!),
    isReply: false,
    arrivedAt: spans[server]!.start,
    fate: 'arrives',
  });
}

function isAnsweredByQueue({ spans, outcomes }: MessageContext, i: number): boolean {
  const span = spans[i]!;
  return span.kind === 'client' && span.links.length === 0 && isEnqueue(span) && outcomes.of[i] === OUTCOME.answered;
}

/**
 * Marks the client spans that wrap another sending client span on their lane: a library over HTTP, or an RPC with
 * retries.
 */
export function findWrapperCalls({ spans, lanes, pairs }: MessageContext): Uint8Array {
  const lane = lanes.of;
  const { parents, paired } = pairs;
  const wrappers = new Uint8Array(spans.length);
  for (let i = 0; i < spans.length; i++) {
    const parent = parents[i]!;
    if (parent < 0 || spans[i]!.kind !== 'client' || spans[parent]!.kind !== 'client' || lane[parent] !== lane[i])
      continue;
    if (paired[i] === 1 || factsOf(spans[i]!).peer !== undefined) wrappers[parent] = 1;
  }
  return wrappers;
}
