/** Builds the model of the messages of a trace. Everything that the analysis says about a message comes from it. */
import { SLICE } from '../../base/job';
import type { MessageFacts } from '../../spans/facts/span-facts';
import type { QueueMessage } from '../../trace/queues/queue-message';
import { SPAN_ROLE } from '../../trace/span-report/explanation';
import type { SpanGraph } from '../graph/span-graph';
import { createPublishCounter } from './copies';
import { numberDeliveries } from './deliveries';
import { groupByMessage } from './identity';
import { findMissingHandlers } from './missing-handlers';
import { findPublishes } from './publishes';
import { findReceipts } from './receipts';
import type { Receipt } from './receipts';
import { secondRecordsOf } from './second-records';

const UNNAMED_BROKER = 'queue';

/** Returns the messages in order of their first span. */
export function* queueMessagesOf(graph: SpanGraph): Generator<void, QueueMessage[]> {
  const { facts, role, start, texts, name } = graph;
  if (!role.includes(SPAN_ROLE.consumer) && facts.every(({ message }) => message === undefined)) return [];
  const publishes = findPublishes(graph);
  const receipts = withoutInnerHandlers(graph, yield* findReceipts(graph, publishes));
  const groups = yield* groupByMessage(graph, publishes, receipts);
  const missing = findMissingHandlers(graph, groups);
  const countPublishes = createPublishCounter(graph);
  const messages: QueueMessage[] = [];
  for (const group of groups) {
    if (messages.length % (SLICE / 4) === 0) yield;
    const sent = [...group.publishes].sort((a, b) => start[a]! - start[b]!);
    const deliveries = numberDeliveries(graph, group.receipts, missing.get(group) ?? []);
    const [ofPublishes, ofReceipts] = [sent.map((span) => facts[span]!.message), group.receipts.map((r) => r.facts)];
    const all = [...ofPublishes, ...ofReceipts];
    const otherSpans = [
      ...sent.flatMap(publishes.secondRecordsOf),
      ...secondRecordsOf(graph, group.receipts, deliveries),
    ];
    messages.push({
      name: messageName(all) ?? texts[name[sent[0] ?? deliveries[0]!.span]!]!,
      broker: all.find((each) => each?.broker !== undefined)?.broker ?? UNNAMED_BROKER,
      id: messageId(sent.length > 1 ? all : [...ofReceipts, ...ofPublishes]),
      publishes: countPublishes(sent, deliveries),
      deliveries,
      ...(otherSpans.length > 0 && { otherSpans }),
    });
  }
  const firstStart = ({ publishes: [publish], deliveries: [delivery] }: QueueMessage): number =>
    start[(publish ?? delivery!).span]!;
  return messages.sort((a, b) => firstStart(a) - firstStart(b));
}

type AllFacts = readonly (MessageFacts | undefined)[];

/** A task or a routing key outranks a destination, even if only the consumer records it. */
function messageName(all: AllFacts): string | undefined {
  const named =
    all.find((each) => each?.task !== undefined) ??
    all.find((each) => each?.routingKey !== undefined) ??
    all.find((each) => each?.name !== undefined);
  return named?.name;
}

function messageId(all: AllFacts): string | undefined {
  const identified = all.filter((each) => each?.id !== undefined);
  return (identified.find((each) => !each!.isOffset) ?? identified[0])?.id;
}

/** A consumer span that names no message, inside a handler of its service, is a part of that handler. */
function withoutInnerHandlers({ scope, service }: SpanGraph, receipts: readonly Receipt[]): Receipt[] {
  const handlers = new Set(receipts.flatMap(({ span, isPoll }) => (isPoll ? [] : span)));
  return receipts.filter(
    ({ span, publish, facts }) =>
      publish >= 0 || facts?.id !== undefined || !handlers.has(scope[span]!) || service[scope[span]!] !== service[span],
  );
}
