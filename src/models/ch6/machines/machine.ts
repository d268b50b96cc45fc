/** A request uses a CPU and then a disk. The architecture determines where these are and how many there are. */
import { withEntry } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import type { TimerOf } from '../../parts/handler-types';
import { hashOf } from '../../parts/hash';
import { parsePairs } from '../../parts/pairs';
import { IDLE } from './state';
import type { Job, MachineContext, MachineState, Messages, Params } from './state';
import { complete, enqueue } from './station';

export const machine: Process<MachineState, Params, Messages> = {
  init: () => ({ cpu: IDLE, disk: IDLE, block: {}, changes: [] }),
  stable: ['block'],

  setUp(ctx) {
    const machines = ctx.nodes('machine');
    if (sharedDisk(ctx) !== undefined) return;
    const owned = [...parsePairs(ctx.params.data)].filter(
      ([key]) => ctx.params.architecture !== 'shared-nothing' || machines[hashOf(key) % machines.length] === ctx.self,
    );
    ctx.set({ block: Object.fromEntries(owned) });
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Get' | 'Put' | 'Locked' | 'Block' | 'Written'>) {
    switch (type) {
      case 'Get':
        return enqueue(ctx, 'cpu', { from, id: body.id, key: body.key });
      case 'Put':
        return enqueue(ctx, 'cpu', { from, id: body.id, key: body.key, value: body.value });
      case 'Locked':
        return readBlock(ctx, body.job);
      case 'Block':
        return onBlock(ctx, body);
      case 'Written':
        return onWritten(ctx, body);
    }
  },

  onTimer(ctx, { name, data: job }: TimerOf<{ cpu: Job; disk: Job }>) {
    complete(ctx, name, job);
    if (name === 'cpu') onCpuDone(ctx, job);
    else onLocalDiskDone(ctx, job);
  },
};

const sharedDisk = (ctx: MachineContext): string | undefined =>
  ctx.params.architecture === 'shared-disk' ? ctx.nodes('disk')[0] : undefined;

/** A read needs no lock, because a block is written atomically. */
const needsLock = (ctx: MachineContext, { value }: Job): boolean =>
  value !== undefined && ctx.params.locking && ctx.nodes('locks').length > 0;

function onCpuDone(ctx: MachineContext, job: Job): void {
  if (sharedDisk(ctx) === undefined) enqueue(ctx, 'disk', job);
  else if (needsLock(ctx, job)) ctx.send(ctx.nodes('locks')[0]!, 'Lock', { job });
  else readBlock(ctx, job);
}

function onLocalDiskDone(ctx: MachineContext, job: Job): void {
  if (job.value !== undefined) ctx.set({ block: withEntry(ctx.state.block, job.key, job.value) });
  respond(ctx, job, ctx.state.block[job.key]);
}

function readBlock(ctx: MachineContext, job: Job): void {
  if (job.value !== undefined) ctx.set({ changes: [...ctx.state.changes, job.key] });
  ctx.send(sharedDisk(ctx)!, 'Read', { job });
}

/** The disk stores only whole blocks, so a put is a read-modify-write. */
function onBlock(ctx: MachineContext, { job, block }: Messages['Block']): void {
  if (job.value === undefined) respond(ctx, job, block[job.key]);
  else ctx.send(sharedDisk(ctx)!, 'Write', { job, block: { ...block, [job.key]: job.value } });
}

function onWritten(ctx: MachineContext, { job }: Messages['Written']): void {
  ctx.set({ changes: ctx.state.changes.filter((_, i) => i !== ctx.state.changes.indexOf(job.key)) });
  if (needsLock(ctx, job)) ctx.send(ctx.nodes('locks')[0]!, 'Unlock', { job });
  respond(ctx, job, undefined);
}

function respond(ctx: MachineContext, { from, id, value: written }: Job, value: string | undefined): void {
  if (written === undefined) ctx.send(from, 'Value', { id, value: value ?? null });
  else ctx.send(from, 'Done', { id });
}
