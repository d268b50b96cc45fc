/** Reads what a span records about a message of a broker, or about a job. */
import type { Span } from '../span';
import { SETTLEMENT } from './dialects';
import { isSuspendedJob } from './read-result';
import type { MessageFacts } from './span-facts';
import { FIELD, textAt } from './vocabulary';
import type { Fields } from './vocabulary';

const MESSAGE_FIELDS = [
  FIELD.destination,
  FIELD.partition,
  FIELD.group,
  FIELD.subscription,
  FIELD.queueSystem,
  FIELD.queueOperation,
  FIELD.jobOperation,
  FIELD.messageId,
  FIELD.taskId,
  FIELD.task,
  FIELD.queue,
];
/** The systems in which all receivers of one destination compete. A destination of Service Bus includes its subscription. */
const POINT_TO_POINT = /^(?:(?:aws[._]|amazon)?sqs|(?:azure[._]?)?(?:servicebus|queue))$/i;
const SEND = /^(?:send|publish|create)$/;
/** A number or a UUID between the dots of a routing key, or the random name of a reply queue. */
const KEY_VALUE = /(?<=^|[.:/])(?:\d+|[\da-f-]{16,})(?=[.:/]|$)|(?<=^amq\.gen-|^amq\.rabbitmq\.reply-to\.).+/gi;
/** A placeholder such as `<generated>` stands for the queues of all instances. */
const NAMES_ITS_QUEUE = /^(?:@opentelemetry\/instrumentation-amqplib$|io\.opentelemetry\.rabbitmq-)/;
const QUEUE_IN_NAME = /^(?![<(])(\S+) process$/;
const MAX_KEY_CHARS = 255;

export function readMessage(span: Span, fields: Fields): MessageFacts | undefined {
  const { kind } = span;
  const [system, operation] = [textAt(fields, FIELD.queueSystem), textAt(fields, FIELD.queueOperation)];
  const isEnqueue =
    kind === 'producer' ||
    (kind === 'client' && (system === undefined ? isCloudSend(fields) : SEND.test(operation ?? 'send')));
  if (!isEnqueue && !hasAny(fields, MESSAGE_FIELDS)) return undefined;
  const [destination, task] = [textAt(fields, FIELD.destination), textAt(fields, FIELD.task)];
  const queue = textAt(fields, FIELD.queue) ?? destination;
  const routingKey = textAt(fields, FIELD.routingKey);
  const partition = textAt(fields, FIELD.partition);
  const [group, subscription] = [textAt(fields, FIELD.group), textAt(fields, FIELD.subscription)];
  const { id, isOffset } = readId(fields, partition);
  return {
    system,
    broker: system ?? fields.dialects.traits.broker,
    name: task ?? routingKey?.slice(0, MAX_KEY_CHARS).replace(KEY_VALUE, '?') ?? destination ?? queue,
    destination,
    routingKey,
    operation,
    partition,
    id,
    isOffset,
    queue,
    task,
    taskId: textAt(fields, FIELD.taskId),
    group: group && subscription ? `${group} ${subscription}` : (group ?? subscription),
    workQueue: POINT_TO_POINT.test(system ?? '') ? queue : rabbitQueueOf(span, destination, routingKey),
    deliveryCount: readDeliveryCount(fields),
    isEnqueue,
    isSettlement: SETTLEMENT.test(operation ?? textAt(fields, FIELD.jobOperation) ?? ''),
    isSuspended: isSuspendedJob(span, fields),
  };
}

/**
 * amqplib and the Java agent record the exchange as the destination, and have the queue only in the name of the span.
 * Any other instrumentation may put a handler or a type of message there.
 */
function rabbitQueueOf({ kind, name, scope = '' }: Span, exchange?: string, routingKey?: string): string | undefined {
  if (kind !== 'consumer' || routingKey === undefined || !NAMES_ITS_QUEUE.test(scope)) return undefined;
  const queue = QUEUE_IN_NAME.exec(name)?.[1];
  return [exchange, routingKey, `${exchange}.${routingKey}`].includes(queue) ? undefined : queue;
}

/** An offset identifies a message only with its partition. Some clients of Kafka record it as the ID. */
function readId(fields: Fields, partition: string | undefined): Pick<MessageFacts, 'id' | 'isOffset'> {
  const id = textAt(fields, FIELD.messageId);
  if (id !== undefined) return { id, isOffset: partition !== undefined && /^-?\d+$/.test(id) };
  const offset = partition === undefined ? undefined : textAt(fields, FIELD.offset);
  const isKnown = offset !== undefined && !offset.startsWith('-');
  return { id: isKnown ? `offset ${offset}` : undefined, isOffset: isKnown };
}

function readDeliveryCount({ values }: Fields): number | undefined {
  const count = Number(values[FIELD.deliveryCount] ?? Number(values[FIELD.retryCount]) + 1);
  return Number.isSafeInteger(count) && count > 0 ? count : undefined;
}

function hasAny({ values }: Fields, wanted: readonly number[]): boolean {
  for (const field of wanted) if (values[field] !== undefined) return true;
  return false;
}

function isCloudSend(fields: Fields): boolean {
  const { sends } = fields.dialects.traits;
  return sends?.test(textAt(fields, FIELD.cloudOperation) ?? textAt(fields, FIELD.rpcMethod) ?? '') === true;
}
