/**
 * Gives the diagram of all events its brokers. The events have one message from a producer to each consumer. The diagram
 * draws one publish where the producer starts, and each delivery where its consumer starts.
 */
import { callsOf } from '../../../../trace/incident/calls';
import type { Call } from '../../../../trace/incident/incident';
import type { Explanation, SpanTable } from '../../../../trace/span-report/explanation';
import { KIND } from '../../../../trace/trace';
import type { Scene } from '../../../scene/scene';
import { laneIndexOf } from '../../../structure/lane-list';
import { positionOf } from '../../../structure/positions';
import type { TextFrame } from '../../text-frame';
import type { Message, MessageLine } from '../messages/message-line';
import { NO_LANE } from '../order/constraints';
import { createParties } from './parties';
import type { Parties } from './parties';
import { queueLabel } from './queue-labels';

interface Brokers {
  readonly parties: Parties;
  /** The calls by the event that sends their request, and the publishes by the event that sends their reply. */
  readonly publishes: ReadonlyMap<number, Call>;
  readonly deliveries: ReadonlyMap<number, Call>;
  readonly replies: ReadonlyMap<number, Call>;
  /** The other calls to a broker, such as an acknowledgement. Their replies are in `replies` too. */
  readonly settlements: ReadonlyMap<number, Call>;
  /** The spans of all deliveries that have an arrow. */
  readonly deliverySpans: ReadonlySet<number>;
}

const NO_PEER = { id: '', lane: NO_LANE };
const indexes = new WeakMap<SpanTable, Brokers>();

export function brokersOf(columns: Scene['columns'], explanation: Explanation): Brokers {
  if (!indexes.has(explanation.spans)) {
    const calls = callsOf(columns, explanation);
    const parties = createParties(columns, explanation);
    const toBrokers = calls.filter((call) => call.kind !== 'call' || parties.endsOf(call)[1] !== call.to);
    const indexed = (kind: Call['kind'], event: 'request' | 'response'): Map<number, Call> =>
      new Map(toBrokers.flatMap((call) => (call.kind === kind && call[event] >= 0 ? [[call[event], call]] : [])));
    indexes.set(explanation.spans, {
      parties,
      publishes: indexed('publish', 'request'),
      deliveries: indexed('delivery', 'request'),
      deliverySpans: new Set(calls.flatMap(({ kind, span }) => (kind === 'delivery' ? span : []))),
      replies: new Map([...indexed('publish', 'response'), ...indexed('call', 'response')]),
      settlements: indexed('call', 'request'),
    });
  }
  return indexes.get(explanation.spans)!;
}

/** The lane of a broker is the number of its party after the lanes of the frame, until `withBrokerLanes` places it. */
export function withBrokerLines(
  frame: TextFrame,
  explanation: Explanation,
  lines: readonly MessageLine[],
): MessageLine[] {
  const { axis, lanes, scene } = frame;
  const { deliveries, deliverySpans, parties, publishes, replies, settlements } = brokersOf(scene.columns, explanation);
  if (publishes.size + deliveries.size === 0) return [...lines];
  const laneOf = (party: number): number => Math.max(laneIndexOf(lanes, party), NO_LANE);
  const brokerLane = (party: number): number => lanes.count + party;
  return [...frame.events.flatMap(publishAt), ...lines.flatMap(replaced)];

  function publishAt(event: number): MessageLine | [] {
    const call = publishes.get(event);
    const lane = call === undefined ? NO_LANE : laneOf(call.from);
    if (call === undefined || lane === NO_LANE) return [];
    const { kind, partner } = scene.columns;
    const end = deliveries.has(event) ? -1 : partner[event]!;
    const sender = { id: '', lane };
    const message: Message = { ...UNTIMED, send: event, end: -1, event, sender, receiver: NO_PEER, isPublish: true };
    const line = queuedLine(call, message, lane, brokerLane(parties.endsOf(call)[1]));
    return { ...line, events: end < 0 ? [event] : [event, end], fate: kind[end] === KIND.lose ? 'lost' : 'delivered' };
  }

  function replaced(line: MessageLine): MessageLine | [] {
    const { message } = line;
    const request = message.send < 0 ? message.end : message.send;
    const [answered, call] = [replies.get(request), deliveries.get(request)];
    if (answered !== undefined && line.is === 'arrow')
      return { ...line, from: brokerLane(parties.endsOf(answered)[1]) };
    const settlement = settlements.get(request);
    if (settlement !== undefined && line.is === 'arrow')
      return { ...line, to: brokerLane(parties.endsOf(settlement)[1]) };
    if (call === undefined) return publishes.has(request) ? [] : line;
    if (message.event === message.send || message.receiver.lane === NO_LANE) return [];
    const delivery = { ...message, send: -1, sender: NO_PEER, isDelayed: false };
    const queued = queuedLine(call, delivery, brokerLane(parties.endsOf(call)[0]), message.receiver.lane);
    return publishes.has(request) ? queued : { ...queued, events: line.events };
  }

  function queuedLine(call: Call, message: Message, from: number, to: number): MessageLine & { is: 'arrow' } {
    const { name, remarks } = queueLabel(scene.columns, explanation, call, { deliverySpans });
    return {
      is: 'arrow',
      name,
      message,
      from,
      to,
      send: message.event,
      at: positionOf(axis, message.event),
      events: [message.event],
      paragraphs: [remarks.length === 0 ? name : `${name} · ${remarks.join(', ')}`],
      isResponse: false,
      fate: 'delivered',
      signs: { isQueued: true },
    };
  }
}

const UNTIMED = { isDelayed: false, sentAt: '', fold: undefined } as const;
