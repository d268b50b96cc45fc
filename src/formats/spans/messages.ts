/**
 * Derives messages from spans. A fate is claimed only with evidence: a delivery needs both spans or one span with a
 * response, and a failure to send needs an error that proves it. Every other fate is unrecorded.
 */
import { factsOf } from '../../spans/facts/read-facts';
import { createAttemptCounter } from '../../spans/attempts';
import { guessNotes } from './guesses';
import type { LinkedSpans } from '../../spans/link-spans';
import { requestType } from './message';
import type { Message, MessageContext } from './message';
import { addCallMessages, addParentMessages, addQueueMessage } from './paired-messages';
import { createPeers } from '../../spans/peers';
import type { Peers } from '../../spans/peers';
import { addTriggerMessage, addUnpairedMessages, findWrapperCalls } from './unpaired-messages';

const SLICE = 10_000;

export interface Messages {
  readonly messages: readonly Message[];
  /** 1 for each span that is drawn as a bar. */
  readonly bars: Uint8Array;
  /** For each parent span that is missing from the file, its earliest child. */
  readonly missing: readonly number[];
  /** Notes for the user on what was guessed or merged. */
  readonly notes: readonly string[];
  readonly formerLanes: Peers['formerLanes'];
}

export function* messagesOf({ spans, lanes, pairs, outcomes, clockOffset }: LinkedSpans): Generator<void, Messages> {
  const { of: lane } = lanes;
  const { parents, servers, producers, paired } = pairs;
  const messages: Message[] = [];
  const bars = new Uint8Array(spans.length);
  const missing: number[] = [];
  const attemptOf = createAttemptCounter(spans, parents);
  const context: MessageContext = {
    spans,
    lanes,
    pairs,
    outcomes,
    clockOffset,
    attemptOf,
    messages,
    bars,
    guessedResponses: [],
    detached: [],
  };
  const peers = createPeers(context);
  yield;
  const wrappers = findWrapperCalls(context);
  yield;
  const missingByParent = new Map<string, number>();

  let yieldAt = SLICE;
  for (let i = 0; i < spans.length; i++) {
    const span = spans[i]!;
    const { kind } = span;
    // Count the messages too, because one span may produce many.
    if (i + messages.length > yieldAt) {
      yieldAt = i + messages.length + SLICE;
      yield;
    }
    bars[i] = kind === 'client' || kind === 'producer' ? 0 : 1;
    if (span.parent !== undefined && parents[i]! < 0 && paired[i] === 0) addOrphan(i);
    const serverSpans = servers.get(i);
    if (serverSpans !== undefined) addCallMessages(context, i, serverSpans);
    const producerSpans = producers.get(i);
    if (producerSpans !== undefined) for (const producer of producerSpans) addQueueMessage(context, producer, i);
    if (span.isTriggered === true) addTriggerMessage(context, i, peers);
    // Paired spans already have their messages.
    else if (
      producerSpans === undefined &&
      (kind !== 'server' || paired[i] === 0) &&
      !(kind === 'consumer' && factsOf(span).peer !== undefined)
    )
      addParentMessages(context, i);
    if (serverSpans === undefined && producerSpans === undefined) addUnpairedMessages(context, i, peers, wrappers);
  }
  const notes = [...lanes.notes, ...guessNotes(context, peers.guessed)];
  return { messages, bars, missing, notes, formerLanes: peers.formerLanes };

  /** Records a span whose parent is missing. A server or consumer span gets a message from an unknown sender. */
  function addOrphan(i: number): void {
    const span = spans[i]!;
    const key = `${span.trace} ${span.parent}`;
    const first = missingByParent.get(key);
    if (first === undefined) {
      missingByParent.set(key, missing.length);
      missing.push(i);
    } else if ((span.start ?? Infinity) < (spans[missing[first]!]!.start ?? Infinity)) missing[first] = i;
    if (span.kind === 'server' || span.kind === 'consumer') {
      messages.push({
        from: -1,
        to: lane[i]!,
        sender: -1,
        receiver: i,
        type: requestType(span),
        isReply: false,
        arrivedAt: span.start,
        fate: 'unrecorded',
      });
      paired[i] = 1;
    }
  }
}
