/** Words the publishes and the deliveries of a trace, from the model of its messages. */
import { addTo } from '../../../../base/structures/collections';
import { grouped } from '../../../../base/wording/count';
import type { Call } from '../../../../trace/incident/incident';
import { deliveryBeside, messageBeside } from '../../../../trace/incident/message-spans';
import type { Delivery, QueueMessage } from '../../../../trace/queues/queue-message';
import type { Explanation } from '../../../../trace/span-report/explanation';
import { labelOf } from '../../../../trace/trace';
import type { Columns } from '../../../../trace/trace';

interface QueueLabel {
  readonly broker: string | undefined;
  readonly name: string;
  /** Such as “delivery 2” and “in a batch of 4”. */
  readonly remarks: readonly string[];
}

/** What the diagram draws around an arrow. */
interface DrawnAround {
  /** Set if the arrow's row stands for several rounds. It has their spans if they are known. */
  readonly equal?: readonly number[] | undefined;
  /** The spans of the deliveries that have an arrow. */
  readonly deliverySpans?: ReadonlySet<number>;
}

/** The consumer of a delivery, if it exported its calls but not its own span. */
interface MissingHandler {
  readonly orphans: readonly number[];
  readonly paragraphs: readonly string[];
}

interface QueueIndex {
  readonly publishes: ReadonlyMap<number, readonly QueueMessage[]>;
  readonly deliveries: ReadonlyMap<number, readonly (readonly [QueueMessage, Delivery])[]>;
}

const indexes = new WeakMap<Explanation['messages'], QueueIndex>();

/** `call` is a publish or a delivery. Without a message in the model, it keeps the label of its event. */
export function queueLabel(
  columns: Columns,
  explanation: Explanation,
  call: Call,
  { equal, deliverySpans }: DrawnAround = {},
): QueueLabel {
  const { publishes, deliveries } = queueIndex(explanation);
  const published = call.kind === 'publish' ? publishes.get(call.span) : undefined;
  if (published !== undefined) return publishLabel(published, call.span);
  const all = (call.kind === 'delivery' && deliveries.get(call.span)) || [];
  // A batch has an arrow for each of its messages whose publish is in the trace.
  const sender = explanation.spanOfEvent[call.request];
  const own = all.find(([, { publish }]) => publish === sender) ?? all[0];
  if (own !== undefined) return { broker: own[0].broker, name: own[0].name, remarks: deliveryRemarks(...own, equal) };
  const message = messageBeside(explanation, call.span);
  if (message === undefined) return { broker: undefined, name: labelOf(columns, call.request), remarks: [] };
  if (call.kind === 'publish') return publishLabel([message], call.span);
  // A poll that names no message is drawn where it starts, which may precede the publish.
  if (sender === call.span) return { broker: message.broker, name: labelOf(columns, call.request), remarks: [] };
  const hasOtherArrow = deliverySpans?.has(deliveryBeside(explanation, call.span) ?? -1) === true;
  return { broker: message.broker, name: message.name, remarks: hasOtherArrow ? ['same delivery'] : [] };
}

export function missingHandlers({ messages }: Explanation): MissingHandler[] {
  const byFirstSpan = new Map<number, MissingHandler>();
  for (const { name, deliveries } of messages)
    for (const { span, orphans } of deliveries)
      if (orphans !== undefined)
        byFirstSpan.set(span, { orphans, paragraphs: [`handler of ${name}`, '(its span is missing)'] });
  return [...byFirstSpan.values()];
}

function publishLabel(messages: readonly QueueMessage[], span: number): QueueLabel {
  const { broker, name, publishes } = messages[0]!;
  const isRepeated = publishes.some((each) => each.span === span && each.number > 1);
  const remarks = [
    isRepeated && 'again, with the same ID',
    messages.length > 1 && `a batch of ${grouped(messages.length)}`,
  ];
  return { broker, name, remarks: remarks.filter((each) => each !== false) };
}

function deliveryRemarks(
  { deliveries }: QueueMessage,
  { batchSize, consumer, mayBeBroadcast, number }: Delivery,
  equal: readonly number[] | undefined,
): string[] {
  const isRepeat = (each: Delivery): boolean =>
    each.consumer === consumer && each.number > 1 && each.mayBeBroadcast !== true;
  const isNumbered = mayBeBroadcast !== true && (number > 1 || deliveries.some(isRepeat));
  const last = deliveries.findLast((each) => each.consumer === consumer && each.span === equal?.at(-1))?.number;
  const numbers =
    last === undefined ? `delivery ${grouped(number)}` : `deliveries ${grouped(number)} to ${grouped(last)}`;
  return [
    isNumbered && numbers,
    batchSize !== 1 && (batchSize === 0 || equal !== undefined ? 'in a batch' : `in a batch of ${grouped(batchSize)}`),
  ].filter((each) => each !== false);
}

function queueIndex({ messages }: Explanation): QueueIndex {
  if (indexes.has(messages)) return indexes.get(messages)!;
  const publishes = new Map<number, QueueMessage[]>();
  const deliveries = new Map<number, (readonly [QueueMessage, Delivery])[]>();
  for (const message of messages) {
    for (const { span } of message.publishes) addTo(publishes, span, message);
    for (const delivery of message.deliveries) addTo(deliveries, delivery.span, [message, delivery]);
  }
  indexes.set(messages, { publishes, deliveries });
  return { publishes, deliveries };
}
