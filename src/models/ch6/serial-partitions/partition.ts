/** A partition has one thread and no locks. It runs each transaction to completion before it starts the next. */
import { appended, withEntries, withoutFirst } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { parsePairs } from '../../parts/pairs';
import { partitionOf } from './state';
import type { Job, Messages, Params, PartitionContext, PartitionState } from './state';

export const partition: Process<PartitionState, Params, Messages> = {
  init: () => ({ accounts: {}, queue: [], running: null, stalled: null, speculated: [], last: 0, next: 1, early: {} }),
  // The balances include undecided transactions, so the undo information and the queue must be as durable as they are.
  stable: ['accounts', 'queue', 'running', 'stalled', 'speculated', 'last', 'next', 'early'],

  setUp(ctx) {
    const owned = [...parsePairs(ctx.params.accounts)].filter(
      ([name]) => partitionOf(name, ctx.nodes('partition')) === ctx.self,
    );
    ctx.set({ accounts: Object.fromEntries(owned.map(([name, amount]) => [name, Number(amount) || 0])) });
  },

  onRestart(ctx) {
    if (ctx.state.running !== null) ctx.work('work', ctx.params.work);
    else runNext(ctx, ctx.state.queue);
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Run' | 'Fragment' | 'Commit' | 'Abort'>) {
    switch (type) {
      case 'Run':
        return enqueue(ctx, [{ type, id: body.id, from, changes: body.changes }]);
      case 'Fragment':
        return onFragment(ctx, from, body);
      case 'Commit':
      case 'Abort':
        return ctx.atomically(() => onDecision(ctx, body.id, type === 'Commit'));
    }
  },

  onTimer(ctx) {
    const { accounts, running, stalled, speculated } = ctx.state;
    const { type, id, from, changes } = running!;
    const after = Object.fromEntries(
      Object.entries(changes).map(([name, amount]) => [name, (accounts[name] ?? 0) + amount]),
    );
    const ok = Object.values(after).every((amount) => amount >= 0);
    const updated = ok ? withEntries(accounts, after) : accounts;
    const hasty = ctx.params.scheme === 'hasty';
    if (type === 'Fragment') {
      ctx.set({ accounts: updated, running: null, stalled: { id, by: from, before: accounts } });
      ctx.send(from, 'Ready', { id, ok });
    } else if (stalled !== null) {
      ctx.set({
        accounts: updated,
        running: null,
        speculated: appended(speculated, { ...running!, ok, ...(hasty ? { answered: true as const } : {}) }),
      });
      if (hasty) ctx.send(from, 'Done', { id, ok });
    } else {
      ctx.set({ accounts: updated, running: null, last: id });
      ctx.send(from, 'Done', { id, ok });
    }
    runNext(ctx, ctx.state.queue);
  },
};

/** Numbered fragments are queued in the coordinator's order, whatever their order of arrival. */
function onFragment(ctx: PartitionContext, from: string, { id, changes, number }: Messages['Fragment']): void {
  const job: Job = { type: 'Fragment', id, from, changes };
  if (number === undefined) return enqueue(ctx, [job]);
  const early: { [number: string]: Job } = { ...ctx.state.early, [number]: job };
  const ready: Job[] = [];
  let { next } = ctx.state;
  for (; early[next] !== undefined; next++) {
    ready.push(early[next]!);
    delete early[next];
  }
  ctx.atomically(() => {
    ctx.set({ early, next });
    enqueue(ctx, ready);
  });
}

function enqueue(ctx: PartitionContext, jobs: readonly Job[]): void {
  runNext(ctx, appended(ctx.state.queue, ...jobs));
}

/** Stores the queue, and starts its first job if the scheme allows it. */
function runNext(ctx: PartitionContext, queue: readonly Job[]): void {
  const job = queue[0];
  const { running, stalled } = ctx.state;
  // Only single-partition transactions run speculatively: the vote of a fragment would expose speculative results.
  const canStart = stalled === null || (ctx.params.scheme !== 'blocking' && job?.type === 'Run');
  if (job === undefined || running !== null || !canStart) return ctx.set({ queue });
  ctx.set({ queue: withoutFirst(queue), running: job });
  ctx.work('work', ctx.params.work);
}

function onDecision(ctx: PartitionContext, id: number, committed: boolean): void {
  const { stalled, speculated, running, queue } = ctx.state;
  if (stalled?.id !== id) return ctx.ignore('does not wait for that');
  if (committed) {
    ctx.set({ stalled: null, speculated: [], last: id });
    for (const job of speculated) {
      ctx.set({ last: job.id });
      if (job.answered !== true) ctx.send(job.from, 'Done', { id: job.id, ok: job.ok! });
    }
    return runNext(ctx, queue);
  }
  // Speculative transactions depend on the aborted one, so they are rolled back and run again.
  ctx.set({ accounts: stalled.before, stalled: null, speculated: [], last: id });
  if (running === null || speculated.length === 0) return runNext(ctx, [...speculated, ...queue]);
  // The running transaction restarts too, because it must not overtake the ones that were rolled back.
  ctx.cancelTimer('work');
  ctx.set({ running: null });
  runNext(ctx, [...speculated, running, ...queue]);
}
