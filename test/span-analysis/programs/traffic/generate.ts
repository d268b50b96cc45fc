/** Draws traffic from a seed. */
import { seededDice } from '../generate';
import type { Statement } from '../program';
import { MESSAGING_DIALECTS } from './dialects';
import type { MessagingDialect } from './dialects';
import type { ConsumerFault, MessageFault, OrderRequest, Subscriber, Traffic } from './traffic';

const TOPICS = ['order.placed', 'order.paid'] as const;
const SERVICES = ['shipping', 'billing', 'mailer', 'loyalty', 'archive', 'reports'] as const;
const TABLES = ['stock', 'prices', 'customers', 'coupons', 'regions'] as const;
const FAULTS: Readonly<Record<Subscriber['mode'], readonly ConsumerFault[]>> = {
  queue: ['killed', 'rebalanced', 'failed-after-write', 'transient', 'poison'],
  batch: ['rebalanced', 'poison'],
  broadcast: [],
};
const FIRST_ORDER = 101;

/** The bodies only read and never fail, so the faults of the messages cause every finding. */
export function generateTraffic(
  seed: number,
  dialect: MessagingDialect = MESSAGING_DIALECTS[seed % MESSAGING_DIALECTS.length]!,
): Traffic {
  const { below, pick } = seededDice(seed);
  const query = (): Statement => ({ kind: 'query', name: pick(TABLES), ms: 2 + below(30) });
  const call = (): Statement => {
    return { kind: 'call', name: pick(TABLES), service: 'catalog', method: 'GET', onError: 'rethrow', body: [query()] };
  };
  const body = (): Statement[] => [query, call].filter(() => below(2) === 0).map((draw) => draw());

  const modes: Subscriber['mode'][] = ['queue', 'queue'];
  if (dialect.batch !== undefined) modes.push('batch', 'batch');
  if (!dialect.isJobQueue) modes.push('broadcast');
  const subscribers: Subscriber[] = [];
  for (const topic of TOPICS)
    for (let count = dialect.isJobQueue ? 1 : 1 + below(3); count > 0; count--) {
      const name = SERVICES[subscribers.length]!;
      // Two groups of one service differ only in the recorded name of the group.
      const service = dialect.recordsGroup && below(3) === 0 ? (subscribers.at(-1)?.service ?? name) : name;
      const table = `${name}_rows`;
      subscribers.push({ service, group: `${name}-queue`, topic, mode: pick(modes), table, body: body() });
    }

  function fault(topic: string): MessageFault | undefined {
    if (below(2) === 0) return undefined;
    if (below(5) === 0) return { kind: 'published-twice' };
    const { mode, group } = pick(subscribers.filter((subscriber) => subscriber.topic === topic));
    return FAULTS[mode].length === 0 ? undefined : { kind: pick(FAULTS[mode]), group };
  }

  const requests = Array.from({ length: 3 + below(5) }, (_, index): OrderRequest => {
    const topic = pick([TOPICS[0], ...TOPICS]);
    return { order: FIRST_ORDER + index, start: index * 120 + below(100), topic, body: body(), fault: fault(topic) };
  });
  return { dialect, subscribers, requests };
}
