/**
 * A standby writes, flushes and applies the entries that it receives, and reports its progress to the primary.
 *
 * As in PostgreSQL, one process writes and flushes, so entries that arrive during a flush wait. Another process applies
 * the flushed entries. Its progress is reported immediately only if commits wait for it.
 */
import { appended } from '../../../base/structures/persistent';
import type { Message } from '../../../kernel/api/process';
import { appendMissing } from '../../parts/log';
import { flush } from './primary';
import { WAL } from './state';
import type { DatabaseContext, Messages } from './state';

export function onStandbyMessage(ctx: DatabaseContext, { from, type, body }: Message<Messages>): void {
  if (type === 'TooOld') {
    ctx.set({ outdated: true });
    return ctx.become('needs a new copy');
  }
  if (type === 'Wal') onWal(ctx, from, body);
  else ctx.ignore('is a standby');
}

function onWal(ctx: DatabaseContext, primary: string, { from, entries }: Messages['Wal']): void {
  if (ctx.state.outdated === true) return ctx.ignore('needs a new copy');
  const { log, received = [], busy, flushed, applied } = ctx.state;
  const pending = appendMissing(received, from - log.length, entries);
  if (pending === undefined) {
    ctx.ignore('something is missing before it');
    return ctx.send(primary, 'Start', { after: log.length, ...(applied < log.length ? { flushed, applied } : {}) });
  }
  if (pending === received) return reportProgress(ctx);
  ctx.set({ received: pending });
  if (busy === '') startWrite(ctx);
}

function startWrite(ctx: DatabaseContext): void {
  ctx.set({ busy: 'writing' });
  ctx.work('write', ctx.params.standbyWrite);
}

export function onWritten(ctx: DatabaseContext): void {
  const log = appended(ctx.state.log, ...ctx.state.received!);
  ctx.disk.write(WAL, log);
  ctx.set({ log, received: [], busy: 'flushing' });
  reportProgress(ctx);
  ctx.work('flush', ctx.params.standbyFlush, log.length);
}

export function onStandbyFlushed(ctx: DatabaseContext, position: number): void {
  ctx.disk.sync(WAL);
  const idle = ctx.state.applied === ctx.state.flushed;
  ctx.set({ flushed: position, busy: '' });
  reportProgress(ctx);
  if (idle) ctx.work('apply', ctx.params.apply);
  if (ctx.state.received!.length > 0) startWrite(ctx);
}

export function onApplied(ctx: DatabaseContext): void {
  ctx.set({ applied: ctx.state.applied + 1 });
  if (ctx.params.commit === 'remote_apply') reportProgress(ctx);
  if (ctx.state.applied < ctx.state.flushed) ctx.work('apply', ctx.params.apply);
}

function reportProgress(ctx: DatabaseContext): void {
  const { log, flushed, applied } = ctx.state;
  ctx.send(ctx.nodes('primary')[0]!, 'Progress', { written: log.length, flushed, applied });
}

/** Applies the whole log and starts accepting writes. The other standbys are not reconfigured to follow this one. */
export function promote(ctx: DatabaseContext): void {
  for (const work of ['write', 'flush', 'apply']) ctx.cancelTimer(work);
  ctx.set({ role: 'primary', applied: ctx.state.log.length, busy: '', received: [], waiting: [], standbys: {} });
  ctx.become('primary');
  flush(ctx);
}
