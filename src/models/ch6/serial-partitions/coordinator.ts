/**
 * A client sends a single-partition transaction directly to its partition. A multi-partition transaction goes through
 * the coordinator, which orders them globally and runs two-phase commit.
 */
import { appended, withEntry, withoutEntry } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { changesOf, partitionOf } from './state';
import type { Accounts, CoordinatorContext, CoordinatorState, Messages, Params } from './state';

export const coordinator: Process<CoordinatorState, Params, Messages> = {
  init: () => ({ open: {}, sent: {}, asked: [] }),
  stable: ['open', 'sent'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Begin' | 'Ready'>) {
    // A fragment's number must be stored when it is sent, or it would be used again after a restart.
    if (type === 'Begin') ctx.atomically(() => startTransaction(ctx, from, body.id, body.changes));
    else onReady(ctx, from, body);
  },
};

export const client: Process<CoordinatorState, Params, Messages> = {
  init: () => ({ open: {}, sent: {}, asked: [] }),
  stable: ['open'],

  onInvoke(ctx, operation) {
    const { id } = operation;
    ctx.set({ asked: appended(ctx.state.asked, id) });
    const changes = changesOf(operation);
    const [first, ...others] = partitionsOf(ctx, changes);
    if (others.length === 0) return ctx.send(first!, 'Run', { id, changes });
    if (ctx.params.oneOrder) return ctx.send(ctx.nodes('coordinator')[0]!, 'Begin', { id, changes });
    startTransaction(ctx, ctx.self, id, changes);
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Ready' | 'Done'>) {
    if (type === 'Ready') onReady(ctx, from, body);
    else finish(ctx, body.id, body.ok);
  },
};

function partitionsOf(ctx: CoordinatorContext, changes: Accounts): readonly string[] {
  return [...new Set(Object.keys(changes).map((account) => partitionOf(account, ctx.nodes('partition'))))];
}

/** Sends each partition its fragment of the transaction. */
function startTransaction(ctx: CoordinatorContext, from: string, id: number, changes: Accounts): void {
  const partitions = partitionsOf(ctx, changes);
  const sent: { [partition: string]: number } = { ...ctx.state.sent };
  for (const partition of partitions) {
    sent[partition] = (sent[partition] ?? 0) + 1;
    const fragment = Object.fromEntries(
      Object.entries(changes).filter(([account]) => partitionOf(account, ctx.nodes('partition')) === partition),
    );
    ctx.send(partition, 'Fragment', {
      id,
      changes: fragment,
      ...(ctx.params.oneOrder ? { number: sent[partition] } : {}),
    });
  }
  ctx.set({ sent, open: withEntry(ctx.state.open, id, { client: from, partitions, waits: partitions, ok: true }) });
}

/** Counts a partition's vote, and decides when all have voted. */
function onReady(ctx: CoordinatorContext, from: string, { id, ok }: Messages['Ready']): void {
  const { open } = ctx.state;
  const before = open[id];
  if (before === undefined || !before.waits.includes(from)) return ctx.ignore('is decided already');
  const txn = { ...before, waits: before.waits.filter((partition) => partition !== from), ok: before.ok && ok };
  if (txn.waits.length > 0) return ctx.set({ open: withEntry(open, id, txn) });
  ctx.set({ open: withoutEntry(open, id) });
  for (const partition of txn.partitions) ctx.send(partition, txn.ok ? 'Commit' : 'Abort', { id });
  if (txn.client === ctx.self) finish(ctx, id, txn.ok);
  else ctx.send(txn.client, 'Done', { id, ok: txn.ok });
}

function finish(ctx: CoordinatorContext, id: number, ok: boolean): void {
  if (!ctx.state.asked.includes(id)) return ctx.ignore('knows that already');
  ctx.set({ asked: ctx.state.asked.filter((each) => each !== id) });
  ctx.return(id, ok ? 'ok' : 'fail', ...(ok ? [] : ['not enough money']));
}
