/** How each messaging library records a publish, a delivery and a batch. */
import type { RecordedSpan } from '../recorder';

/** One copy of a message in the broker. */
export interface Envelope {
  readonly topic: string;
  /** The publisher chooses it, so a second publish has the same ID. */
  readonly id: string;
  /** The broker chooses these for each copy. */
  readonly brokerId: string;
  readonly offset: number;
}

export interface Receipt extends Envelope {
  readonly group: string;
  /** 1 for the first delivery of this copy to this group. */
  readonly attempt: number;
  /** The number of earlier deliveries that failed. */
  readonly failures: number;
  readonly error: string | undefined;
}

type Written = Pick<RecordedSpan, 'name' | 'attributes'>;

export interface MessagingDialect {
  readonly name: string;
  readonly broker: string;
  /** True if the spans have the publisher's ID. Otherwise, no span shows that two publishes are one message. */
  readonly recordsId?: true;
  /** True if a consumer's span names its group or its queue. */
  readonly recordsGroup?: true;
  /** True if a consumer's span counts the deliveries. */
  readonly recordsCount?: true;
  /** True if a consumer starts a trace, and links to the producer. Otherwise, the producer is its parent. */
  readonly startsTrace?: true;
  /** True if each topic has one subscriber. */
  readonly isJobQueue?: true;
  producer(envelope: Envelope): Written;
  consumer(receipt: Receipt): Written;
  /** A batch always starts a trace. */
  batch?(receipts: readonly Receipt[]): Written;
  link?(receipt: Receipt): RecordedSpan['attributes'];
  /** The event at the end of a consumer's span. */
  ending?(receipt: Receipt): string;
}

const operation = (system: string, type: string, destination: string): RecordedSpan['attributes'] => ({
  'messaging.system': system,
  'messaging.operation.type': type,
  'messaging.destination.name': destination,
});

const position = ({ offset }: Envelope): RecordedSpan['attributes'] => ({
  'messaging.destination.partition.id': '0',
  'messaging.kafka.offset': offset,
});

/** The semantic conventions for RabbitMQ. */
const CONVENTIONS: MessagingDialect = {
  name: 'the conventions for RabbitMQ',
  broker: 'rabbitmq',
  recordsId: true,
  recordsGroup: true,
  producer: ({ topic, id }) => ({
    name: `send shop:${topic}`,
    attributes: {
      ...operation('rabbitmq', 'send', `shop:${topic}`),
      'messaging.rabbitmq.destination.routing_key': topic,
      'messaging.message.id': id,
    },
  }),
  consumer: ({ topic, id, group }) => ({
    name: `process shop:${topic}:${group}`,
    attributes: {
      ...operation('rabbitmq', 'process', `shop:${topic}:${group}`),
      'messaging.rabbitmq.destination.routing_key': topic,
      'messaging.message.id': id,
    },
  }),
  batch: (receipts) => {
    const { topic, group } = receipts[0]!;
    const attributes = operation('rabbitmq', 'process', `shop:${topic}:${group}`);
    return {
      name: `process shop:${topic}:${group}`,
      attributes: { ...attributes, 'messaging.batch.message_count': receipts.length },
    };
  },
  link: ({ id }) => ({ 'messaging.message.id': id }),
};

function amqplib(hasId: boolean): MessagingDialect {
  const attributes = ({ topic, id }: Envelope): RecordedSpan['attributes'] => ({
    'messaging.system': 'rabbitmq',
    'messaging.destination': 'shop',
    'messaging.destination_kind': 'topic',
    'messaging.rabbitmq.routing_key': topic,
    ...(hasId && { 'messaging.message_id': id }),
  });
  return {
    name: hasId ? 'amqplib' : 'amqplib without message IDs',
    broker: 'rabbitmq',
    ...(hasId && { recordsId: true }),
    recordsGroup: true,
    producer: (envelope) => ({ name: 'publish shop', attributes: attributes(envelope) }),
    consumer: (receipt) => ({
      name: `${receipt.group} process`,
      attributes: { ...attributes(receipt), 'messaging.operation': 'process' },
    }),
  };
}

/** With the default exchange, pika records the routing key as the destination. */
const PIKA: MessagingDialect = {
  name: 'pika',
  broker: 'rabbitmq',
  recordsId: true,
  isJobQueue: true,
  producer: ({ topic, id }) => ({
    name: `${topic} send`,
    attributes: { 'messaging.system': 'rabbitmq', 'messaging.destination': topic, 'messaging.message.id': id },
  }),
  consumer: ({ topic, id }) => ({
    name: `${topic} receive`,
    attributes: {
      'messaging.system': 'rabbitmq',
      'messaging.destination': topic,
      'messaging.operation': 'receive',
      'messaging.message.id': id,
    },
  }),
};

const KAFKAJS: MessagingDialect = {
  name: 'KafkaJS',
  broker: 'kafka',
  producer: ({ topic }) => ({ name: `send ${topic}`, attributes: operation('kafka', 'send', topic) }),
  consumer: (receipt) => ({
    name: `process ${receipt.topic}`,
    attributes: { ...operation('kafka', 'process', receipt.topic), ...position(receipt) },
  }),
};

const JAVA_KAFKA: MessagingDialect = {
  name: 'the Java agent for Kafka',
  broker: 'kafka',
  recordsGroup: true,
  producer: (envelope) => ({
    name: `send ${envelope.topic}`,
    attributes: { ...operation('kafka', 'send', envelope.topic), ...position(envelope) },
  }),
  consumer: (receipt) => {
    const { name, attributes } = KAFKAJS.consumer(receipt);
    return { name, attributes: { ...attributes, 'messaging.consumer.group.name': receipt.group } };
  },
  batch: (receipts) => ({
    name: `process ${receipts[0]!.topic}`,
    attributes: {
      ...operation('kafka', 'process', receipts[0]!.topic),
      'messaging.consumer.group.name': receipts[0]!.group,
      'messaging.batch.message_count': receipts.length,
    },
  }),
};

const confluent = (topic: string): RecordedSpan['attributes'] => ({
  'messaging.system': 'kafka',
  'messaging.destination': topic,
  'messaging.destination_kind': 'queue',
});

const CONFLUENT: MessagingDialect = {
  name: 'confluent-kafka',
  broker: 'kafka',
  startsTrace: true,
  producer: ({ topic }) => ({
    name: `${topic} send`,
    attributes: { ...confluent(topic), 'messaging.operation': 'publish' },
  }),
  consumer: ({ topic, offset }) => ({
    name: `${topic} process`,
    attributes: {
      ...confluent(topic),
      'messaging.operation': 'process',
      'messaging.kafka.partition': 0,
      'messaging.message.id': `${topic}.0.${offset}`,
    },
  }),
  batch: ([first]) => ({
    name: `${first!.topic} process`,
    attributes: { ...confluent(first!.topic), 'messaging.operation': 'process' },
  }),
};

const SPRING_KAFKA: MessagingDialect = {
  name: 'Spring Kafka',
  broker: 'kafka',
  recordsGroup: true,
  producer: ({ topic }) => ({
    name: `${topic} send`,
    attributes: { 'messaging.system': 'kafka', 'messaging.operation': 'publish', 'messaging.destination.name': topic },
  }),
  consumer: ({ topic, offset, group }) => ({
    name: `${topic} process`,
    attributes: {
      'messaging.system': 'kafka',
      'messaging.operation': 'process',
      'messaging.source.name': topic,
      'messaging.kafka.source.partition': '0',
      'messaging.kafka.message.offset': String(offset),
      'messaging.kafka.consumer.group': group,
    },
  }),
};

/** The span that receives messages has their IDs only on its links. */
const SQS: MessagingDialect = {
  name: 'SQS for Node.js',
  broker: 'aws_sqs',
  startsTrace: true,
  isJobQueue: true,
  producer: ({ topic, brokerId }) => ({
    name: `${topic} send`,
    attributes: { ...operation('aws_sqs', 'send', topic), 'messaging.message.id': brokerId },
  }),
  consumer: (receipt) => SQS.batch!([receipt]),
  batch: (receipts) => ({
    name: `${receipts[0]!.topic} receive`,
    attributes: {
      ...operation('aws_sqs', 'receive', receipts[0]!.topic),
      'messaging.batch.message_count': receipts.length,
    },
  }),
  link: ({ brokerId }) => ({ 'messaging.message.id': brokerId }),
};

function withSubscriptions(name: string, broker: string, countKey: string): MessagingDialect {
  return {
    name,
    broker,
    recordsGroup: true,
    recordsCount: true,
    producer: ({ topic, brokerId }) => ({
      name: `send ${topic}`,
      attributes: { ...operation(broker, 'send', topic), 'messaging.message.id': brokerId },
    }),
    consumer: ({ topic, brokerId, group, attempt }) => ({
      name: `process ${topic}`,
      attributes: {
        ...operation(broker, 'process', topic),
        'messaging.destination.subscription.name': group,
        'messaging.message.id': brokerId,
        [countKey]: attempt,
      },
    }),
  };
}

const BULLMQ: MessagingDialect = {
  name: 'BullMQ',
  broker: 'bullmq',
  isJobQueue: true,
  producer: ({ topic, offset }) => ({
    name: `add jobs.${topic}`,
    attributes: {
      'bullmq.queue.name': 'jobs',
      'bullmq.queue.operation': 'add',
      'bullmq.job.name': topic,
      'bullmq.job.id': String(offset),
    },
  }),
  consumer: ({ topic, offset, failures }) => ({
    name: 'process jobs',
    attributes: {
      'bullmq.queue.name': 'jobs',
      'bullmq.queue.operation': 'process',
      'bullmq.worker.id': 'worker',
      'bullmq.job.attempts.made': failures + 1,
      'bullmq.job.name': topic,
      'bullmq.job.id': String(offset),
    },
  }),
  ending: ({ error }) => (error === undefined ? 'job completed' : 'job failed'),
};

const CELERY: MessagingDialect = {
  name: 'Celery',
  broker: 'celery',
  isJobQueue: true,
  producer: ({ topic, brokerId }) => ({
    name: `apply_async/${topic}`,
    attributes: { 'celery.task_name': topic, 'messaging.destination': 'celery', 'messaging.message.id': brokerId },
  }),
  consumer: (receipt) => ({
    name: `run/${receipt.topic}`,
    attributes: {
      ...CELERY.producer(receipt).attributes,
      'celery.state': receipt.error === undefined ? 'SUCCESS' : 'FAILURE',
    },
  }),
};

export const MESSAGING_DIALECTS: readonly MessagingDialect[] = [
  CONVENTIONS,
  { ...CONVENTIONS, name: 'the conventions with links', startsTrace: true },
  amqplib(true),
  amqplib(false),
  PIKA,
  KAFKAJS,
  JAVA_KAFKA,
  CONFLUENT,
  SPRING_KAFKA,
  SQS,
  withSubscriptions('Pub/Sub', 'gcp_pubsub', 'messaging.gcp_pubsub.message.delivery_attempt'),
  withSubscriptions('Service Bus', 'servicebus', 'messaging.servicebus.message.delivery_count'),
  BULLMQ,
  CELERY,
];
