/** The messages of brokers in a shared copy. An ID or a consumer group may be a business key, so both are omitted. */
import { shortenName } from '../span-analysis/shortened-names';
import type { QueueMessage } from '../trace/queues/queue-message';
import type { Explanation } from '../trace/span-report/explanation';
import { spanLabel } from '../trace/span-report/operation';
import { createNameList } from './distinct-names';
import type { Quoter } from './quotations';
import type { SharedNames } from './shared-names';

export interface SharedMessages {
  readonly all: readonly QueueMessage[];
  /** Passes the names of the messages that have such a span to the quoter. */
  visit(isVisited: (span: number) => boolean): void;
}

export function sharedMessagesOf({ messages, spans }: Explanation, names: SharedNames, quoter: Quoter): SharedMessages {
  const list = createNameList(quoter);
  const peers = new Set(messages.length === 0 ? [] : Array.from(new Set(spans.callee), (id) => spans.texts[id]));
  const all = messages.map((message) => ({
    name: sharedName(message),
    broker: shortenName(message.broker, 'operation') || 'queue',
    id: undefined,
    publishes: message.publishes,
    otherSpans: message.otherSpans,
    deliveries: message.deliveries.map((delivery) => ({ ...delivery, group: undefined })),
  }));
  return {
    all,
    visit(isVisited) {
      for (const message of messages)
        if ([...message.publishes, ...message.deliveries].some(({ span }) => isVisited(span))) sharedName(message);
    },
  };

  /** The name of a queue or of a span has its shared form already. */
  function sharedName({ name, publishes: [publish], deliveries: [delivery] }: QueueMessage): string {
    const { span } = publish ?? delivery!;
    if (peers.has(name)) return names.party(name);
    if (name === spans.texts[spans.name[span]!]) return spanLabel(names.table, span);
    const short = shortenName(shortenName(name, 'queue'), 'operation');
    return list.shared({ whole: name, short: short || 'message' });
  }
}
