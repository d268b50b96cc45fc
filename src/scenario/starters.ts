/** The starters: small models of services that a user copies and edits. Their files are in media/starters. */

export interface Starter {
  readonly id: string;
  readonly summary: string;
  /** The names of the pattern and of its symptoms, in English and Russian. A search ranks the starter first for them. */
  readonly terms: readonly string[];
  /** Terms that bundled scenarios also show. A search ranks the starter below those. */
  readonly related: readonly string[];
}

interface StarterProject {
  /** The text of each file, by its name. */
  readonly files: { readonly [name: string]: string };
  /** The names of the two files. */
  readonly code: string;
  readonly scenario: string;
}

/** The starter without code: a Mermaid diagram that has each form of note. */
export const STORY_STARTER = {
  id: 'story',
  title: 'Write a sequence diagram',
  summary: 'List the messages, crashes and partitions in their order. It needs no protocol and no times.',
  path: 'media/starters/story.mmd',
  terms: termsOf(`
    draw, diagram, story, post-mortem, incident, exercise, no protocol, space-time diagram,
    нарисовать, рисовать, диаграмма, история, постмортем, инцидент, упражнение`),
} as const;

/** The name of the starters in the UI. */
export const OWN_SERVICES = 'My own services';

export const STARTERS: readonly Starter[] = [
  {
    id: 'webhook',
    summary: 'A provider retries a notification, and the shop credits the payment twice.',
    terms: termsOf(`
      webhook, webhook retry, duplicate webhook, webhook delivered twice, webhook fires twice, payment callback,
      payment notification, duplicate notification, credited twice, double refund, refunded twice,
      вебхук, веб-хук, повторный вебхук, дубли вебхуков, вебхук пришёл дважды, вебхук приходит два раза, колбэк,
      повторное уведомление, двойное зачисление, платёж зачислен дважды, двойной возврат`),
    related: termsOf(`
      idempotency key, deduplication, at-least-once delivery, retry, duplicate payment, double charge, charged twice,
      Stripe, идемпотентность, дедупликация, ретрай, двойное списание`),
  },
  {
    id: 'outbox',
    summary: 'A service stores an order and then publishes an event. A crash loses the event.',
    terms: termsOf(`
      outbox, transactional outbox, outbox pattern, inbox pattern, dual write, lost event, missing event,
      duplicate event, event not published, event never sent, order saved but event lost, publish after commit,
      write to database and publish to Kafka, message relay,
      аутбокс, транзакционный аутбокс, паттерн outbox, двойная запись, потеря события, событие потерялось,
      событие теряется, событие не отправлено, событие не опубликовано, дубли событий, заказ сохранён без события`),
    related: termsOf(`
      deduplication, at-least-once delivery, exactly-once, event-driven, message broker, RabbitMQ,
      дедупликация, брокер сообщений`),
  },
  {
    id: 'consumer',
    summary: 'A consumer crashes between its work and its commit, and skips or repeats a message.',
    terms: termsOf(`
      consumer, Kafka consumer, queue consumer, idempotent consumer, consumer offset, offset commit, auto commit,
      consumer crash, consumer skips a message, skipped message, message processed twice, reprocessing, redelivery,
      ack before processing,
      консьюмер, консумер, потребитель, коммит оффсета, коммит офсета, фиксация смещения, автокоммит,
      пропуск сообщения, сообщение пропущено, консьюмер теряет сообщения, повторная обработка,
      сообщение обработано дважды, сообщение обрабатывается два раза`),
    related: termsOf(`
      deduplication, at-least-once delivery, at-most-once delivery, exactly-once, duplicate message, message queue,
      lost message, RabbitMQ, SQS, дедупликация, дубли сообщений, очередь сообщений`),
  },
  {
    id: 'cache-aside',
    summary: 'A reader races with a writer, and fills the cache with a stale value.',
    terms: termsOf(`cache-aside, look-aside cache, кэш-асайд`),
    related: termsOf(`cache invalidation, stale cache, stale set, Redis, Memcached, инвалидация кэша, устаревший кэш`),
  },
];

export function findStarter(id: unknown): Starter | undefined {
  return STARTERS.find((starter) => starter.id === id);
}

/** Returns a copy of a starter's files under another name. `read` takes a path relative to the root of the package. */
export async function starterProject(
  { id }: Starter,
  name: string,
  read: (path: string) => string | Promise<string>,
): Promise<StarterProject> {
  const [code, scenario] = [`${name}.ts`, `${name}.scenario.yaml`];
  const codeText = await read(`media/starters/${id}.ts`);
  const scenarioText = await read(`media/starters/${id}.scenario.yaml`);
  const relinked = scenarioText.replace(`./${id}.ts`, `./${code}`);
  // Without a title, the scenario has that of the starter until its code models another flow.
  const retitled = name === id ? relinked : relinked.replace(/^model:/m, `title: "${name}"\nmodel:`);
  return { files: { [code]: codeText, [scenario]: retitled }, code, scenario };
}

function termsOf(list: string): readonly string[] {
  return list.split(',').map((term) => term.trim());
}
