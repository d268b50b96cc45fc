/** CPUs and disks as queueing stations: each serves one job at a time, and the other jobs wait in FIFO order. */
import { appended, withoutFirst } from '../../../base/structures/persistent';
import { ln } from '../../../kernel/exact-math';
import type { Job, MachineContext } from './state';

type Resource = 'cpu' | 'disk';

export function enqueue(ctx: MachineContext, resource: Resource, job: Job): void {
  const { works, waits, queue } = ctx.state[resource];
  const servers = resource === 'cpu' && ctx.params.architecture === 'shared-memory' ? ctx.params.cpus : 1;
  if (works.length === servers)
    return ctx.set({ [resource]: { works, waits: appended(waits, job.key), queue: appended(queue, job) } });
  ctx.set({ [resource]: { works: [...works, job.key], waits, queue } });
  startJob(ctx, resource, job);
}

export function complete(ctx: MachineContext, resource: Resource, { key }: Job): void {
  const { works, waits, queue: queued } = ctx.state[resource];
  const [next, queue] = [queued[0], withoutFirst(queued)];
  const others = works.filter((_, i) => i !== works.indexOf(key));
  ctx.set({
    [resource]:
      next === undefined
        ? { works: others, waits, queue }
        : { works: [...others, next.key], waits: withoutFirst(waits), queue },
  });
  if (next !== undefined) startJob(ctx, resource, next);
}

function startJob(ctx: MachineContext, resource: Resource, job: Job): void {
  const { spread, cpuWork, diskWork } = ctx.params;
  const us = resource === 'cpu' ? cpuWork : diskWork;
  ctx.work(resource, spread === 'fixed' ? us : Math.round(-us * ln((ctx.random(1_000_000) + 0.5) / 1_000_000)), job);
}
