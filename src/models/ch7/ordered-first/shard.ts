/**
 * A shard stores one account and executes transactions serially, in plan order. Before each transaction, the shards
 * exchange read sets. All derive the same outcome from them, so no commit protocol is needed.
 */
import { appended } from '../../../base/structures/persistent';
import type { Context, Message, Process } from '../../../kernel/api/process';
import { parsePairs } from '../../parts/pairs';
import type { Messages, Params, ShardState, TransactionBody } from './state';

type ShardContext = Context<ShardState, Params, Messages>;

export function initialBalance(shard: string, { accounts }: Params): number {
  return Number(parsePairs(accounts).get(shard) ?? 0) || 0;
}

export const shard: Process<ShardState, Params, Messages> = {
  init: (self, params) => ({
    balance: initialBalance(self, params),
    known: {},
    step: 0,
    early: {},
    queue: [],
    told: [],
    consent: {},
    done: [],
    ran: '',
  }),
  stable: ['balance', 'known', 'step', 'early', 'queue', 'told', 'consent', 'done', 'ran'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Propose' | 'Step' | 'ReadSet' | 'CatchUp'>) {
    switch (type) {
      case 'Propose':
        ctx.atomically(() => onPropose(ctx, from, body));
        break;
      case 'Step':
        if (body.again === true) return onResentStep(ctx, body);
        onStep(ctx, body);
        break;
      case 'ReadSet':
        storeReadSet(ctx, from, body);
        break;
      case 'CatchUp':
        return onCatchUp(ctx, from, body);
    }
    executeQueue(ctx);
  },

  /** The crash may have interrupted a broadcast. Read sets are idempotent, so all are sent again. */
  onRestart(ctx) {
    for (const tx of ctx.state.told) {
      if (ctx.state.consent[tx]?.[ctx.self] === undefined) storeReadSet(ctx, ctx.self, computeReadSet(ctx, tx));
      broadcastReadSet(ctx, ownReadSet(ctx, tx));
    }
    ctx.set({ restartedUs: ctx.clock('wall').readingUs });
    requestCatchUp(ctx, ctx.nodes('client'));
  },
};

function onPropose(ctx: ShardContext, client: string, { tx, body }: Messages['Propose']): void {
  if (ctx.state.known[tx] !== undefined) return ctx.ignore('knows that');
  ctx.set({ known: { ...ctx.state.known, [tx]: { tx, client, body } } });
  if (ctx.params.order === 'arrival') return ctx.set({ queue: [...ctx.state.queue, tx] });
  const nowUs = (ctx.state.restartedUs ?? 0) + ctx.clock('monotonic').readingUs;
  ctx.send(client, 'Prepared', { tx, until: nowUs + ctx.params.giveUp });
}

/** Buffers the plan step, then queues all steps that follow without a gap. */
function onStep(ctx: ShardContext, { step, txs }: Messages['Step']): void {
  if (step <= ctx.state.step) return ctx.ignore('has done that step');
  ctx.set({ early: { ...ctx.state.early, [step]: txs } });
  for (let next = ctx.state.step + 1; next in ctx.state.early; next++) {
    const { [next]: planned, ...early } = ctx.state.early;
    ctx.set({ step: next, early, queue: [...ctx.state.queue, ...planned!] });
  }
}

/** A client is still waiting for this step. Repeats its results, and requests the messages that this shard lacks. */
function onResentStep(ctx: ShardContext, message: Messages['Step']): void {
  for (const tx of message.txs.filter((each) => ctx.state.done.includes(each)))
    ctx.send(ctx.state.known[tx]!.client, 'Result', { tx, ok: Object.values(ctx.state.consent[tx]!).every(Boolean) });
  if (message.step > ctx.state.step) onStep(ctx, message);
  executeQueue(ctx);
  if (ctx.state.step < message.step || ctx.state.queue.length > 0) requestCatchUp(ctx);
}

/** Asks the coordinator for missing plan steps, and the other shards for read sets. Also notifies `clients`. */
function requestCatchUp(ctx: ShardContext, clients: readonly string[] = []): void {
  const { step, done } = ctx.state;
  for (const node of [...ctx.nodes('coordinator'), ...ctx.nodes('shard'), ...clients])
    if (node !== ctx.self) ctx.send(node, 'CatchUp', { step, done: done.length });
}

/** With a plan, all shards send their read sets in the same order, so the sender lacks only a suffix of them. */
function onCatchUp(ctx: ShardContext, from: string, { done }: Messages['CatchUp']): void {
  for (const tx of ctx.state.told.slice(ctx.params.order === 'planned' ? done : 0))
    ctx.send(from, 'ReadSet', ownReadSet(ctx, tx));
}

function ownReadSet({ self, state }: ShardContext, tx: number): Messages['ReadSet'] {
  return { tx, ok: state.consent[tx]![self]! };
}

function computeReadSet(ctx: ShardContext, tx: number): Messages['ReadSet'] {
  return { tx, ok: !wouldOverdraw(ctx, ctx.state.known[tx]!.body) };
}

function storeReadSet(ctx: ShardContext, from: string, { tx, ok }: Messages['ReadSet']): void {
  ctx.set({ consent: { ...ctx.state.consent, [tx]: { ...ctx.state.consent[tx], [from]: ok } } });
}

function broadcastReadSet(ctx: ShardContext, readSet: Messages['ReadSet']): void {
  for (const shard of ctx.nodes('shard')) if (shard !== ctx.self) ctx.send(shard, 'ReadSet', readSet);
}

/** With a plan, a blocked transaction blocks all later ones. Without a plan, they overtake it. */
function executeQueue(ctx: ShardContext): void {
  for (const tx of ctx.state.queue) {
    const isExecuted = tryExecute(ctx, tx);
    if (!isExecuted && ctx.params.order === 'planned') return;
  }
}

/** Sends this shard's read set once. Executes the transaction and returns true if all read sets have arrived. */
function tryExecute(ctx: ShardContext, tx: number): boolean {
  const { client, body } = ctx.state.known[tx]!;
  if (!ctx.state.told.includes(tx)) {
    const readSet = computeReadSet(ctx, tx);
    ctx.set({ told: [...ctx.state.told, tx] });
    storeReadSet(ctx, ctx.self, readSet);
    broadcastReadSet(ctx, readSet);
  }
  const readSets = Object.values(ctx.state.consent[tx]!);
  if (readSets.length < ctx.nodes('shard').length) return false;
  const ok = readSets.every(Boolean);
  ctx.set({
    balance: ok ? balanceAfter(ctx, body) : ctx.state.balance,
    queue: ctx.state.queue.filter((each) => each !== tx),
    done: appended(ctx.state.done, tx),
    ran: ok ? body.what : `no ${body.what}`,
  });
  ctx.send(client, 'Result', { tx, ok });
  return true;
}

function wouldOverdraw({ self, state }: ShardContext, body: TransactionBody): boolean {
  return body.what === 'transfer' && body.from === self && state.balance < body.amount;
}

function balanceAfter({ self, state: { balance } }: ShardContext, body: TransactionBody): number {
  if (body.what === 'double') return 2 * balance;
  return balance + (body.to === self ? body.amount : 0) - (body.from === self ? body.amount : 0);
}
