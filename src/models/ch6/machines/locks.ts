/** The lock manager of the shared-disk architecture grants one machine at a time the right to modify the block. */
import { appended, withoutFirst } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import type { LocksContext, LocksState, Messages, Params } from './state';

export const locks: Process<LocksState, Params, Messages> = {
  init: () => ({ holder: null, queue: [] }),
  stable: ['holder', 'queue'],
  onRestart: (ctx) => void (ctx.state.holder !== null && ctx.setTimer('lock', ctx.params.lockTimeout)),

  onMessage(ctx, { from, type, body: { job } }: Message<Messages, 'Lock' | 'Unlock'>) {
    const { holder, queue } = ctx.state;
    if (type === 'Lock') {
      ctx.set({ queue: appended(queue, { machine: from, job }) });
      if (holder === null) grantNext(ctx);
    } else if (holder?.machine === from && holder.job.id === job.id) grantNext(ctx);
    else ctx.ignore('has lost the lock');
  },

  // The lock has timed out, so its holder is presumed to have crashed.
  onTimer: grantNext,
};

function grantNext(ctx: LocksContext): void {
  const [holder, queue] = [ctx.state.queue[0], withoutFirst(ctx.state.queue)];
  ctx.cancelTimer('lock');
  ctx.set({ holder: holder ?? null, queue });
  if (holder === undefined) return;
  ctx.send(holder.machine, 'Locked', { job: holder.job });
  ctx.setTimer('lock', ctx.params.lockTimeout);
}
