/** Finds the calls of a span trace among its message events. It pairs each request with its reply, and adds no arrow. */
import { SPAN_FLAG, SPAN_ROLE } from '../span-report/explanation';
import type { Explanation, SpanTable } from '../span-report/explanation';
import { isInFocus } from '../span-report/focus';
import { isDuplicateMessage } from '../story/spans';
import { KIND } from '../trace';
import type { Columns } from '../trace';
import type { Call } from './incident';

/** The first event of a message, and the spans of its ends. An end without a span is -1. */
interface Sent {
  readonly event: number;
  readonly sender: number;
  readonly receiver: number;
}

type OpenCall = Call & { response: number };

/** Returns all calls inside the focus, in the order of their requests. */
export function callsOf(columns: Columns, explanation: Explanation): Call[] {
  const { spans } = explanation;
  const calls: OpenCall[] = [];
  /** The call that a span handles, and its call to a lane without spans. */
  const [handled, unpaired] = [new Map<number, OpenCall>(), new Map<number, OpenCall>()];
  const doubtful: Sent[] = [];
  for (const sent of sentMessages(columns, explanation)) {
    if (isSurelyRequest(columns, spans, sent)) addRequest(sent);
    else doubtful.push(sent);
  }
  // With skewed clocks, a reply can precede its request.
  for (const sent of doubtful) {
    const { event, sender, receiver } = sent;
    const isUnanswered = receiver < 0 && spans.peerLane[sender]! >= 0 && !unpaired.has(sender);
    const call = sender < 0 ? unpaired.get(receiver) : isUnanswered ? undefined : handled.get(sender);
    if (call === undefined || call.response >= 0) addRequest(sent);
    else call.response = event;
  }
  return [...missingPublishes(explanation, calls, unpaired), ...calls]
    .filter(({ span, handler }) => isInFocus(explanation, handler < 0 ? span : handler))
    .sort((a, b) => a.request - b.request);

  function addRequest(sent: Sent): void {
    const call = requestOf(columns, spans, sent);
    calls.push(call);
    if (sent.receiver < 0) unpaired.set(sent.sender, call);
    else if (call.kind === 'call' || !handled.has(sent.receiver)) handled.set(sent.receiver, call);
  }
}

/** Returns the events of the arrow of a call, and those of its reply. */
export function eventsOfCall({ partner }: Columns, { spanOfEvent }: Explanation, call: Call): number[] {
  const { kind, span, request, response } = call;
  const arrival = partner[request]!;
  const isOwnArrival = kind !== 'publish' || spanOfEvent[arrival] === span;
  return [request, isOwnArrival ? arrival : -1, response, partner[response] ?? -1].filter((event) => event >= 0);
}

function* sentMessages(columns: Columns, explanation: Explanation): Generator<Sent> {
  const { kind, node, partner } = columns;
  const { spans, spanOfEvent } = explanation;
  for (let event = 0; event < columns.length; event++) {
    const hasUnknownSender = kind[event] === KIND.deliver && partner[event]! < 0;
    const own = spanOfEvent[event] ?? -1;
    if ((kind[event] !== KIND.send && !hasUnknownSender) || own < 0) continue;
    if (isDuplicateMessage(columns, explanation, event)) continue;
    const other = spanOfEvent[partner[event]!] ?? own;
    if (hasUnknownSender || node[event] !== spans.lane[own]) yield { event, sender: -1, receiver: own };
    else yield { event, sender: own, receiver: other === own ? -1 : other };
  }
}

function isSurelyRequest({ kind, partner }: Columns, { parent, role }: SpanTable, sent: Sent): boolean {
  const { event, sender, receiver } = sent;
  if (sender < 0) return kind[event] === KIND.deliver;
  if (receiver < 0) return partner[event]! >= 0;
  if (parent[receiver] === sender) return true;
  return parent[sender] !== receiver && role[sender] !== SPAN_ROLE.server;
}

function requestOf({ kind, node, partner }: Columns, spans: SpanTable, { event, sender, receiver }: Sent): OpenCall {
  const from = kind[event] === KIND.send ? node[event]! : -1;
  const arrival = partner[event]!;
  const peer = kind[arrival] === KIND.deliver ? node[arrival]! : spans.peerLane[sender]!;
  const to = receiver < 0 ? peer : spans.lane[receiver]!;
  const ends = { handler: receiver, request: event, response: -1, from, to };
  const isPublished = sender >= 0 && publishes(spans, sender);
  if (receiver < 0) return { kind: isPublished ? 'publish' : 'call', span: sender, ...ends };
  const isQueued = isPublished || spans.role[receiver] === SPAN_ROLE.consumer || (sender < 0 && from >= 0);
  if (isQueued) return { kind: 'delivery', span: receiver, ...ends };
  return { kind: 'call', span: spans.role[sender] === SPAN_ROLE.client ? sender : receiver, ...ends };
}

function publishes({ role, flags }: SpanTable, span: number): boolean {
  return role[span] === SPAN_ROLE.producer || (flags[span]! & SPAN_FLAG.enqueue) !== 0;
}

/** The events have one message from a producer to each consumer. The first of them also stands for the publish. */
function missingPublishes(
  explanation: Explanation,
  calls: readonly Call[],
  unpaired: ReadonlyMap<number, Call>,
): Call[] {
  const bySender = new Map<number, Call>();
  for (const call of calls) {
    const span = call.kind === 'delivery' ? senderOf(explanation, call) : -1;
    if (span < 0 || bySender.has(span) || unpaired.get(span)?.kind === 'publish') continue;
    const isSendingSpan = publishes(explanation.spans, span) || explanation.spans.role[span] === SPAN_ROLE.client;
    if (isSendingSpan) bySender.set(span, { ...call, kind: 'publish', span, handler: -1, response: -1 });
  }
  return [...bySender.values()];
}

/** Returns the span that sent the request of a call, or -1 if none is recorded. */
export function senderOf({ spanOfEvent }: Explanation, { request, handler }: Call): number {
  return spanOfEvent[request] === handler ? -1 : spanOfEvent[request]!;
}
