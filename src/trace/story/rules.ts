/** The rules that add to a story the events that a shown event needs. story.ts lists them. */
import { KIND } from '../../kernel/event';
import { isFinalCheck } from '../final-checks';
import { matchPhrase } from '../labels/phrases';
import { createRoundOutcomes } from '../quorums/round-outcomes';
import { requestOf } from '../responses';
import { EXCLUDED, ROUTINE } from './messages';
import type { StoryMessages } from './messages';
import { isOwnCode } from './named-timers';
import { createOwnRequests } from './own-requests';
import type { StorySelection } from './selection';
import { createCountedVotes } from './tallies';
import { triggerOf } from '../trace';
import type { Columns, Trace } from '../trace';

/** Maximum distance in events at which other sends of the same broadcast are searched. */
const MAX_BROADCAST_DISTANCE = 1_000;

export interface StoryRules {
  /** Indexes an event. Call for every event, in order, before `apply`. */
  add(event: number): void;
  /** Shows the events that a shown event needs. */
  apply(event: number): void;
}

export function createStoryRules(trace: Trace, messages: StoryMessages, selection: StorySelection): StoryRules {
  const { flags, firstResponse, responses, isVoteRequest, isUndeliverable } = messages;
  const { hidden, show, showWithRequest } = selection;
  const votes = createCountedVotes(trace);
  const outcomes = createRoundOutcomes(trace);
  const ownRequests = isOwnCode(trace) ? createOwnRequests(trace) : undefined;
  /** 1 for each send whose broadcast has been shown. */
  const broadcast = new Uint8Array(trace.length);
  /** 1 for each send of a broadcast of which a response or a loss is shown. */
  const needsResponse = new Uint8Array(trace.length);
  return { add, apply };

  function add(i: number): void {
    votes.add(i);
    outcomes.add(i);
    ownRequests?.add(i);
  }

  function apply(i: number): void {
    const kind = trace.kind[i]!;
    for (const event of outcomes.shownWith(i))
      if (outcomes.isRepeated(event)) showVotes(event);
      else showWithRequest(event);
    if (kind === KIND.deliver || kind === KIND.lose) {
      show(trace.partner[i]!);
      for (const response of responses.get(i) ?? []) show(response);
      if (kind === KIND.lose && trace.partner[i]! >= 0) showResponses(trace.partner[i]!);
      if (needsResponse[trace.partner[i]!] === 1) show(firstResponse[i]!);
      return;
    }
    if (kind === KIND.quorum) showVotes(i);
    if (kind === KIND.violation && !isFinalCheck(trace, trace.header, i)) showTrigger(i);
    if (kind === KIND.send) {
      show(trace.partner[i]!);
      showBroadcast(i);
      show(ownRequests?.requestOf(i) ?? -1);
      show(ownRequests?.awaitedBefore(i) ?? -1);
      const request = requestOf(trace, i);
      if (firstResponse[request] === i) showResponses(trace.partner[request]!);
      if ((flags[i]! & ROUTINE) !== 0) return show(isVoteRequest(request) ? request : -1);
      // The call shares the mark of its request, and its bar shows how long the client waits.
      if (trace.kind[trace.cause[i]!] === KIND.invoke) show(trace.cause[i]!);
    }
    const cause = trace.cause[i]!;
    if (trace.kind[cause] === KIND.deliver) showWithRequest(cause);
  }

  function showTrigger(violation: number): void {
    const trigger = triggerOf(trace, violation);
    if (trace.kind[trigger] === KIND.deliver) show(trigger);
    if (trace.kind[trigger] !== KIND.timer) return;
    // A timer without a phrase has only its internal name, which adds nothing to a visible effect of its handler.
    const hasVisibleEffect = hidden
      .subarray(trigger, violation)
      .some((isHidden, k) => isHidden === 0 && trace.kind[trigger + k] !== KIND.violation);
    if (!hasVisibleEffect || matchPhrase(trace, trigger) !== undefined) show(trigger);
  }

  function showVotes(count: number): void {
    for (const delivery of votes.take(count)) showWithRequest(delivery);
  }

  function showBroadcast(send: number): void {
    if (broadcast[send] === 1) return;
    for (const each of broadcastOf(trace, send)) {
      if (isUndeliverable(each) || (flags[each]! & ~flags[send]! & EXCLUDED) !== 0) continue;
      broadcast[each] = 1;
      show(each);
    }
  }

  /** Shows the response to each shown request of a send's broadcast, and to each request that is shown later. */
  function showResponses(send: number): void {
    if (needsResponse[send] === 1) return;
    const sends = broadcastOf(trace, send);
    const receiverOf = (each: number): number | undefined => trace.node[trace.partner[each]!];
    if (sends.every((each) => receiverOf(each) === receiverOf(send))) return;
    for (const each of sends) {
      needsResponse[each] = 1;
      if (hidden[trace.partner[each]!] === 0) show(firstResponse[trace.partner[each]!]!);
    }
  }
}

/** Returns a send and the other sends of its type that its node makes at the same instant. */
function broadcastOf(columns: Columns, send: number): number[] {
  const sends = [send];
  for (const step of [-1, 1])
    for (let k = send + step; isSameInstant(columns, send, k) && Math.abs(k - send) < MAX_BROADCAST_DISTANCE; k += step)
      if (columns.kind[k] === KIND.send && columns.label[k] === columns.label[send]) sends.push(k);
  return sends;
}

function isSameInstant({ length, t, node }: Columns, i: number, k: number): boolean {
  return k >= 0 && k < length && t[k] === t[i] && node[k] === node[i];
}
