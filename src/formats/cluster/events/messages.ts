/** Pairs the sends and arrivals that the rules found, and adds the sends that only their arrival proves. */
import { firstWhere } from '../../../base/structures/binary-search';
import { pairMessages } from '../../events/pairing';
import type { Pairs } from '../../events/pairing';
import { UNKNOWN_NODE, isRawSendOrDelivery } from '../../events/raw-event';
import { infer, laneOf, lastAt } from '../run';
import type { Lane, LogEvent, Run } from '../run';
import { MAX_EARLY_US, SAME_STEP_US } from '../tolerances';

export function* pairLogMessages({ lanes }: Run): Generator<void, { messages: LogEvent[]; pairs: Pairs }> {
  const messages = [...lanes.values()].flatMap(({ events }) => events.filter(isRawSendOrDelivery));
  // A time is truncated, so an arrival may be up to one unit later than its line says.
  const times = Float64Array.from(messages, ({ t, kind, line }) => (t || 0) + (kind === 'send' ? 0 : line.resolution));
  const pairs = yield* pairMessages(messages, times, { exactTypes: true });
  // Two ends with different terms or ids belong to two messages, whose other ends are not in the logs.
  messages.forEach(({ content }, n) => {
    if (content !== undefined && (messages[pairs.sendOf[n]!]?.content ?? content) !== content) pairs.sendOf[n] = -1;
  });
  return { messages, pairs };
}

/** Completes the details of all messages. Returns the send of each arrival that has one. */
export function* connectMessages(run: Run): Generator<void, Map<LogEvent, LogEvent>> {
  const { messages, pairs } = yield* pairLogMessages(run);
  const sendOf = new Map<LogEvent, LogEvent>();
  // A guess that contradicts the aligned clocks is rejected. A certain pair can do so, because clocks drift.
  const guessed = new Set(pairs.guessed);
  messages.forEach((message, n) => {
    if (message.kind === 'send') message.detail = { msg: n + 1, ...message.detail, fate: 'unrecorded' };
  });
  messages.forEach((arrival, n) => {
    if (arrival.kind === 'send') return;
    const { body, ...detail } = arrival.detail;
    const paired = messages[pairs.sendOf[n]!];
    const maxEarlyUs = guessed.has(pairs.sendOf[n]!) ? arrival.line.resolution + SAME_STEP_US : MAX_EARLY_US;
    const send =
      paired !== undefined && !mayHaveEarlierCause(arrival, paired, run) && !(paired.t - arrival.t > maxEarlyUs)
        ? paired
        : impliedSend(run, arrival, { msg: n + 1, to: arrival.node, type: detail['type'], body, untimed: true });
    if (send === undefined) return void (arrival.detail = { msg: n + 1, ...detail, fate: 'unrecorded' });
    const { fate: _, ...sent } = send.detail;
    send.detail = { ...sent, to: arrival.node };
    arrival.detail = { msg: sent['msg'], ...detail, from: send.node };
    sendOf.set(arrival, send);
  });
  for (const { kind, detail } of messages)
    if (kind === 'send' && detail['to'] !== UNKNOWN_NODE) laneOf(run, String(detail['to']));
  return sendOf;
}

/**
 * True if `event` precedes its supposed `cause`, and the real cause may lie before the first line of that log. A message
 * can wait for as long as its receiver was silent.
 */
export function mayHaveEarlierCause(event: LogEvent, cause: LogEvent, run: Run): boolean {
  const isEarly = event.t + event.line.resolution + SAME_STEP_US < cause.t;
  return isEarly && silentSince(event, run) < run.lanes.get(cause.node)!.signs[0]!.t;
}

/** Returns the time of the last line of an event's node before the step of that event. */
export function silentSince({ node, t }: LogEvent, { lanes }: Run): number {
  return lastAt(lanes.get(node)!.signs, t - SAME_STEP_US)?.t ?? -Infinity;
}

/** Adds the send at the time of its arrival, unless the sender is unknown or was not running then. */
function impliedSend(run: Run, arrival: LogEvent, detail: LogEvent['detail']): LogEvent | undefined {
  if (arrival.detail['from'] === UNKNOWN_NODE) return undefined;
  const lane = laneOf(run, String(arrival.detail['from']));
  if (!isRunningAt(lane, arrival.t)) return undefined;
  const { signs } = lane;
  // The send precedes the sender's own arrivals at this time, which could otherwise depend on it in a cycle.
  const rank = firstWhere(0, signs.length, (i) => signs[i]!.t >= arrival.t) - 0.3;
  return infer(lane, { t: arrival.t, rank, line: arrival.line }, 'send', detail);
}

function isRunningAt({ changes, stalls }: Lane, t: number): boolean {
  const change = changes[firstWhere(0, changes.length, (i) => changes[i]!.t >= t) - 1];
  const stall = stalls[firstWhere(0, stalls.length, (i) => stalls[i]!.from.t >= t) - 1];
  return change?.kind !== 'crash' && !(stall !== undefined && t < stall.to.t);
}
