/**
 * The parties of a span trace's diagram. A party is a node of the trace, or a lane that exists only in the drawing: a
 * broker, or the client of a request. Such a lane has a number above those of the nodes.
 */
import type { Call } from '../../../../trace/incident/incident';
import { messageBeside } from '../../../../trace/incident/message-spans';
import { SPAN_FLAG } from '../../../../trace/span-report/explanation';
import type { Explanation } from '../../../../trace/span-report/explanation';
import type { Scene } from '../../../scene/scene';
import { laneName } from '../../heads/lane-names';
import type { Head } from '../rows';
import { queueLabel } from './queue-labels';

export interface Party {
  readonly name: string;
  readonly icon: Head['icon'];
  /** Undefined for a lane that exists only in the drawing. */
  readonly node: number | undefined;
  /** Equal for the instances of a service. Undefined for a party without spans. */
  readonly service: number | undefined;
}

export interface Parties {
  at(party: number): Party;
  /** Returns the sender of a request whose caller recorded no span. */
  client(): number;
  /** Returns the sender and the receiver of an arrow. One of them is the broker of a publish or a delivery. */
  endsOf(call: Call): readonly [from: number, to: number];
}

const MAX_NAME_CHARS = 60;

export function createParties(columns: Scene['columns'], explanation: Explanation): Parties {
  const parties = nodeParties(columns, explanation);
  // A broker that the trace already has as an inferred lane keeps that lane.
  const byName = new Map(parties.flatMap(({ name, service }, party) => (service === undefined ? [[name, party]] : [])));
  const partyNamed = (name: string, icon: Party['icon']): number => {
    if (!byName.has(name)) byName.set(name, parties.push({ name, icon, node: undefined, service: undefined }) - 1);
    return byName.get(name)!;
  };
  const client = (): number => partyNamed('client', 'person');
  const brokerOf = (call: Call, end: number): number => {
    const { broker } = queueLabel(columns, explanation, call);
    const isInferred = end >= 0 && parties[end]!.service === undefined;
    return isInferred && broker === undefined ? end : partyNamed(broker ?? 'queue', 'queue');
  };
  return {
    at: (party) => parties[party]!,
    client,
    endsOf(call) {
      const { from, kind, to } = call;
      if (kind === 'publish') return [from, brokerOf(call, to)];
      if (kind === 'delivery') return [brokerOf(call, from), to];
      const settled = call.handler < 0 ? messageBeside(explanation, call.span) : undefined;
      return [from < 0 ? client() : from, settled === undefined ? to : partyNamed(settled.broker, 'queue')];
    },
  };
}

function nodeParties(columns: Scene['columns'], { spans, messages }: Explanation): Party[] {
  const services = new Map<number, number>();
  const stores = new Set<number>();
  const queues = new Set<number>();
  for (let span = 0; span < spans.length; span++) {
    services.set(spans.lane[span]!, spans.service[span]!);
    if ((spans.flags[span]! & SPAN_FLAG.query) !== 0) stores.add(spans.peerLane[span]!);
    if ((spans.flags[span]! & SPAN_FLAG.enqueue) !== 0) queues.add(spans.peerLane[span]!);
  }
  for (const { otherSpans = [] } of messages) for (const span of otherSpans) queues.add(spans.peerLane[span]!);
  const brokers = new Set(messages.map(({ broker }) => broker));
  return columns.nodes.map((_, node) => {
    const name = laneName(columns, node, ({ length }) => length <= MAX_NAME_CHARS);
    const service = services.get(node);
    const peerIcon = queues.has(node) || brokers.has(name) ? 'queue' : stores.has(node) ? 'database' : 'host';
    return { name, node, service, icon: service === undefined ? peerIcon : 'server' };
  });
}
