/**
 * Request and reply: a client asks a shop to charge its account over an unreliable network.
 *
 * The client sends `Charge` and retries after a timeout. It cannot know whether the request was lost, the shop crashed,
 * or the reply was lost (DDIA ch. 8, "Unreliable Networks"). After the last attempt the outcome is therefore `unknown`,
 * not `fail`.
 *
 * With an idempotency key, the shop stores its reply for each key and answers a retry with the stored reply. The key is
 * the call identifier of Birrell and Nelson, "Implementing Remote Procedure Calls", ACM TOCS 2(1), 1984, §3.2. Here the
 * application carries it and stores it with the account, which makes duplicate suppression end-to-end (Saltzer, Reed
 * and Clark, "End-to-End Arguments in System Design", 1984, §3).
 */
import { indexBy, sumBy } from '../../base/structures/list-index';
import { appended, withEntry, withoutEntry, withoutFirst } from '../../base/structures/persistent';
import type { Finding, Invariant, Model, Monitor, NodeView, ParamValues, WorldView } from '../../kernel/api/model';
import type { Context, Message, Operation, Process, Timer } from '../../kernel/api/process';
import type { EventDetails } from '../../kernel/event';
import { answeredTwice, hasEvent, labelAt } from '../parts/evidence';

const params = {
  timeout: {
    type: 'duration',
    default: 100_000,
    min: 1,
    max: 3_600_000_000,
    summary: 'The time that the client waits for the reply to one attempt.',
  },
  retries: {
    type: 'integer',
    default: 1,
    min: 0,
    max: 100,
    summary: 'The maximum number of retries after a timeout.',
  },
  idempotencyKey: {
    type: 'boolean',
    default: false,
    summary: 'Whether all attempts of an operation carry the same key, which the shop uses to detect duplicates.',
  },
  work: {
    type: 'duration',
    default: 20_000,
    min: 0,
    max: 3_600_000_000,
    summary: 'The processing time of a request. The shop processes one request at a time, in order of arrival.',
  },
  balance: {
    type: 'integer',
    default: 100,
    min: 0,
    max: 1_000_000,
    summary: 'The initial balance of each client’s account.',
  },
} as const;
type Params = ParamValues<typeof params>;

type Status = 'charged' | 'refused';
type Messages = {
  Charge: { readonly order: number; readonly amount: number; readonly key?: string };
  Reply: { readonly order: number; readonly status: Status };
};

/** A charge for which the client awaits a reply. */
type Order = { readonly operation: number; readonly amount: number; readonly attempt: number; readonly timer: number };
type ClientState = { readonly orders: number; readonly waiting: { readonly [order: string]: Order } };

type Charge = { readonly client: string; readonly order: number; readonly amount: number };
type Request = Charge & { readonly key?: string };
type ShopState = {
  /** Completed charges, in order: the side effect that must not happen twice. */
  readonly ledger: readonly Charge[];
  /** The reply for each idempotency key, written in one transaction with the ledger. */
  readonly replies: { readonly [key: string]: Status };
  /** Pending requests; the first one is being processed. */
  readonly queue: readonly Request[];
};

const totalCharged = sumBy(
  (charge: Charge) => charge.client,
  (charge) => charge.amount,
);

const client: Process<ClientState, Params, Messages> = {
  init: () => ({ orders: 0, waiting: {} }),
  // If the counter restarted, a new order would reuse the idempotency key of an old one.
  stable: ['orders'],

  onInvoke(ctx, { id, args }: Operation<{ amount: number }>) {
    const number = ctx.state.orders + 1;
    ctx.set({ orders: number });
    sendCharge(ctx, number, { operation: id, amount: args.amount, attempt: 1 });
  },

  onTimer(ctx, { data: number }: Timer<number>) {
    const order = ctx.state.waiting[number]!;
    if (order.attempt <= ctx.params.retries) {
      sendCharge(ctx, number, { ...order, attempt: order.attempt + 1 });
    } else {
      ctx.set({ waiting: withoutEntry(ctx.state.waiting, number) });
      ctx.return(order.operation, 'unknown');
    }
  },

  onMessage(ctx, { body: reply }: Message<Messages, 'Reply'>) {
    const order = ctx.state.waiting[reply.order];
    if (order === undefined) return ctx.ignore('no longer waiting');
    ctx.cancelTimer(order.timer);
    ctx.set({ waiting: withoutEntry(ctx.state.waiting, reply.order) });
    ctx.return(order.operation, reply.status === 'charged' ? 'ok' : 'fail', reply.status);
  },
};

function sendCharge(ctx: Context<ClientState, Params, Messages>, number: number, order: Omit<Order, 'timer'>): void {
  const charge = { order: number, amount: order.amount };
  const key = `${ctx.self}-${number}`;
  ctx.send(ctx.nodes('server')[0]!, 'Charge', ctx.params.idempotencyKey ? { ...charge, key } : charge);
  const timer = ctx.setTimer('timeout', ctx.params.timeout, number);
  ctx.set({ waiting: withEntry(ctx.state.waiting, number, { ...order, timer }) });
}

const server: Process<ShopState, Params, Messages> = {
  init: () => ({ ledger: [], replies: {}, queue: [] }),
  stable: ['ledger', 'replies'],

  onMessage(ctx, { from, body }: Message<Messages, 'Charge'>) {
    const status = storedReply(ctx.state, body.key);
    if (status !== undefined) {
      ctx.ignore('already seen');
      return ctx.send(from, 'Reply', { order: body.order, status });
    }
    ctx.set({ queue: appended(ctx.state.queue, { client: from, ...body }) });
    if (ctx.state.queue.length === 1) ctx.work('work', ctx.params.work);
  },

  onTimer(ctx) {
    const request = ctx.state.queue[0]!;
    // An earlier attempt with the same key may have been ahead in the queue.
    const status = storedReply(ctx.state, request.key) ?? applyCharge(ctx, request);
    ctx.send(request.client, 'Reply', { order: request.order, status });
    ctx.set({ queue: withoutFirst(ctx.state.queue) });
    if (ctx.state.queue.length > 0) ctx.work('work', ctx.params.work);
  },
};

function storedReply({ replies }: ShopState, key: string | undefined): Status | undefined {
  return key === undefined ? undefined : replies[key];
}

function applyCharge(ctx: Context<ShopState, Params, Messages>, { client, order, amount, key }: Request): Status {
  const { ledger, replies } = ctx.state;
  const status = totalCharged(ledger, client) + amount <= ctx.params.balance ? 'charged' : 'refused';
  // One state change is one transaction: after a crash, both the charge and the key are stored, or neither is.
  ctx.set({
    ledger: status === 'charged' ? appended(ledger, { client, order, amount }) : ledger,
    replies: key === undefined ? replies : withEntry(replies, key, status),
  });
  return status;
}

const orderId = ({ client, order }: Omit<Charge, 'amount'>): string => `order ${order} of ${client}`;
const byOrder = indexBy(orderId);
const shopOf = (view: WorldView): NodeView => view.byRole('server')[0]!;
const ledgerOf = (view: WorldView): readonly Charge[] => (shopOf(view).state as ShopState).ledger;

/** The event that wrote each entry of the ledger. */
const chargeEvents: Monitor<number[]> = {
  init: () => [],
  onState(events, { event, set }) {
    const { ledger = [] } = set as Partial<ShopState>;
    if (ledger.length > events.length) events.push(event);
  },
};

function receivesOrderTwice(log: WorldView['log']): boolean {
  const orders = new Set<string>();
  return hasEvent(log, 'deliver', (event) => {
    if (labelAt(log, event) !== 'Charge') return false;
    const send = log.partner[event]!;
    const { body } = log.detail(send) as EventDetails['send'];
    const order = `${log.node[send]} ${(body as Messages['Charge']).order}`;
    const isRepeated = orders.has(order);
    orders.add(order);
    return isRepeated;
  });
}

const chargedAtMostOnce: Invariant = {
  id: 'charged-at-most-once',
  summary: 'No order is charged more than once, regardless of retries.',
  held: 'no order is charged twice',
  failure: 'an order is charged more than once',
  isCumulative: true,
  see: 'ch8/unreliable-networks#idempotency-keys',
  when: 'always',
  check(view) {
    const duplicate = byOrder.firstDuplicate(ledgerOf(view));
    if (duplicate === undefined) return undefined;
    const positions = byOrder.positions(ledgerOf(view), orderId(duplicate));
    const detail = `${orderId(duplicate)} is charged ${positions.length} times`;
    const times = positions.length === 2 ? 'twice' : `${positions.length} times`;
    return {
      detail,
      transcript: detail,
      text: `${duplicate.client} is charged ${times} for order ${duplicate.order}`,
      events: positions.map((position) => view.observe(chargeEvents)[position - 1]!),
    };
  },
  missingWork: ({ log, params: { idempotencyKey } }) =>
    idempotencyKey === true && !receivesOrderTwice(log) ? 'the server receives no repeated request' : undefined,
};

/** The first operation that returned ok without a charge. A client numbers its orders in the order of invocation. */
const acknowledgements: Monitor<{
  readonly countByClient: Map<string, number>;
  readonly orderByOperation: Map<number, string>;
  finding?: Finding;
}> = {
  init: () => ({ countByClient: new Map(), orderByOperation: new Map() }),
  onInvoke({ countByClient, orderByOperation }, { id, client }) {
    const number = (countByClient.get(client) ?? 0) + 1;
    countByClient.set(client, number);
    orderByOperation.set(id, orderId({ client, order: number }));
  },
  onReturn(state, { operation }, view) {
    const order = state.orderByOperation.get(operation.id)!;
    if (operation.status === 'ok' && !byOrder.has(ledgerOf(view), order))
      state.finding ??= { detail: `${order} returned ok and was never charged`, events: [operation.invoke] };
  },
};

const okMeansCharged: Invariant = {
  id: 'ok-means-charged',
  summary: 'An operation that returned ok has been charged.',
  failure: 'an acknowledged order is not charged',
  see: 'ch8/unreliable-networks',
  when: 'always',
  check: (view) => view.observe(acknowledgements).finding,
};

const ledgerNonNegative: Invariant = {
  id: 'ledger-non-negative',
  summary: 'No account is charged beyond its balance.',
  failure: 'an account is overdrawn',
  see: 'ch8/unreliable-networks',
  when: 'always',
  check(view) {
    for (const { id } of view.byRole('client')) {
      const balance = (view.params as Params).balance - totalCharged(ledgerOf(view), id);
      if (balance < 0) return { detail: `${id} is at ${balance}`, events: view.observe(chargeEvents).slice(-1) };
    }
    return undefined;
  },
};

const CHARGE_TRANSCRIPT = 'charge {ledger.length}: {ledger.last.client} pays {ledger.last.amount}';

export const model: Model = {
  id: 'request-reply',
  title: 'Request and reply',
  chapter: 'ch8',
  source:
    'Birrell and Nelson, Implementing Remote Procedure Calls, ACM TOCS 2(1), 1984, §3.2; Saltzer, Reed and ' +
    'Clark, End-to-End Arguments in System Design, ACM TOCS 2(4), 1984, §3',
  see: 'ch8/unreliable-networks',
  summary:
    'A client asks a shop to charge its account, and retries after a timeout. An idempotency key ' +
    'prevents duplicate charges.',
  simplifications: [
    'The client retries after a fixed timeout, without backoff or jitter.',
    'The server stores the charge and its idempotency key in one atomic, durable write.',
    'Idempotency keys never expire. Real services delete them after some time.',
    'A client that restarts does not retry its pending requests.',
  ],
  params,
  roles: {
    client: {
      summary: 'Requests charges, and retries after a timeout.',
      icon: 'person',
      names: ['alice'],
      min: 1,
      max: 16,
      process: client,
    },
    server: {
      summary: 'Charges accounts, one request at a time, and replies.',
      icon: 'server',
      names: ['shop'],
      min: 1,
      max: 1,
      process: server,
    },
  },
  messages: {
    Charge: {
      noun: 'request',
      summary: 'Asks the shop to charge an amount. A retry is identical to the first attempt.',
      from: ['client'],
      to: ['server'],
    },
    Reply: {
      noun: 'reply',
      summary: 'Reports that an order was charged or refused.',
      from: ['server'],
      to: ['client'],
    },
  },
  operations: {
    charge: {
      summary: 'Charge the client’s account.',
      role: 'client',
      args: { amount: { type: 'integer', default: 10, min: 1, max: 1_000_000, summary: 'The amount to charge.' } },
    },
  },
  show: {
    figures: [
      {
        is: 'boxes',
        title: 'Ledger',
        noun: 'ledger',
        caption: 'one box for each charge',
        role: 'server',
        list: 'ledger',
        say: '{client} pays {amount}',
      },
    ],
    says: [
      {
        role: 'server',
        field: 'replies',
        say: 'stores key {added}',
        transcript: CHARGE_TRANSCRIPT,
        story: true,
      },
      {
        role: 'server',
        field: 'ledger',
        say: 'records charge {ledger.length}',
        transcript: CHARGE_TRANSCRIPT,
        story: true,
      },
      { timer: 'timeout', say: 'times out', story: true },
      { event: 'return', where: { status: 'ok' }, say: 'gets “{result}”' },
      { sends: 'Charge', say: 'Charge {amount}, key {key}' },
      { sends: 'Charge', say: 'Charge {amount}, order {order}' },
      { sends: 'Reply', say: 'Reply {status}', transcript: '' },
    ],
    captions: [
      { sends: 'Charge', say: 'asks {$receivers} to charge {amount} with the key {key}' },
      { sends: 'Charge', say: 'asks {$receivers} to charge {amount} for order {order}' },
      {
        event: 'deliver',
        where: { type: 'Charge', ignored: 'already seen' },
        say: 'recognizes the retry and returns the stored result',
      },
      { sends: 'Reply', where: { status: 'refused' }, say: 'refuses the charge' },
      { event: 'lose', where: { type: 'Reply', reason: 'dropped' }, say: "{$sender}'s reply is lost" },
      { event: 'lose', where: { type: 'Charge', reason: 'dropped' }, say: "{$sender}'s request is lost" },
      {
        field: 'ledger',
        role: 'server',
        // `added` has no value if the ledger already contains an equal charge.
        where: { added: null },
        say: 'charges {ledger.last.client} {ledger.last.amount} again',
      },
      { field: 'ledger', role: 'server', say: 'charges {ledger.last.client} {ledger.last.amount}' },
      { event: 'return', where: { status: 'ok' }, say: 'gets the reply “{result}”' },
      { event: 'return', where: { status: 'unknown' }, say: 'does not know whether the charge succeeded' },
    ],
  },
  designChoices: [
    {
      name: 'an idempotency key',
      params: { idempotencyKey: true },
      protects: ['charged-at-most-once'],
      hasActed: answeredTwice('Reply', 'order'),
      effect: 'The server recognizes the retry and returns the stored result.',
      cost: 'It must store the key atomically with the charge, for as long as a retry can arrive.',
      see: 'ch8/unreliable-networks#idempotency-keys',
      scenario: 'ch8/reply-lost-with-key',
    },
  ],
  invariants: [chargedAtMostOnce, okMeansCharged, ledgerNonNegative],
  stats(view) {
    const ledger = ledgerOf(view);
    const orders = [...new Set(ledger.map(orderId))];
    const ended = view.operations.filter((operation) => operation.status !== undefined);
    return {
      charges: ledger.length,
      ordersChargedTwice: orders.filter((order) => byOrder.positions(ledger, order).length > 1).length,
      operationsOk: ended.filter((operation) => operation.status === 'ok').length,
      operationsUnknown: ended.filter((operation) => operation.status === 'unknown').length,
    };
  },
};
