/** A broker's replica of the partition's log. An offset counts the records before it. */
import { indexBy } from '../../../base/structures/list-index';
import { findLastPosition } from '../../parts/log';
import type { BrokerContext, Entry } from './state';

export const LOG_FILE = 'log';

const byEpoch = indexBy((entry: Entry) => entry.epoch);

/** Up to this log length every write starts its own flush timer. Beyond it, `flushPending` limits their number. */
const MAX_FLUSH_TIMERS = 64;

/** Writes the log to the page cache. The operating system flushes it `flushEvery` after the oldest unflushed write. */
export function writeLog(ctx: BrokerContext, log: readonly Entry[]): void {
  ctx.disk.write(LOG_FILE, log);
  ctx.set({ log });
  if (ctx.state.flushPending === true) return;
  ctx.setTimer('flush', ctx.params.flushEvery);
  if (log.length > MAX_FLUSH_TIMERS) ctx.set({ flushPending: true });
}

export function flushLog(ctx: BrokerContext): void {
  ctx.disk.sync(LOG_FILE);
  ctx.cancelTimer('flush');
  if (ctx.state.flushPending === true) ctx.set({ flushPending: false });
}

/** Returns the offset of the first record of an epoch, or the log end if the epoch has no records yet. */
export function epochStartOffset(log: readonly Entry[], epoch: number): number {
  return byEpoch.has(log, epoch) ? byEpoch.firstPosition(log, epoch) - 1 : log.length;
}

/** Returns the offset after the last record of this epoch or an earlier one. */
export function epochEndOffset(log: readonly Entry[], epoch: number): number {
  return findLastPosition(log, (entry) => entry.epoch <= epoch);
}
