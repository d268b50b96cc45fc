/**
 * A look-aside cache: it stores what web servers fill in until the key is invalidated. Entries have no TTL, because
 * expiry would only mask stale entries.
 */
import { withEntry, withoutEntry } from '../../../base/structures/persistent';
import type { Message, Process, Timer } from '../../../kernel/api/process';
import type { CacheContext, CacheState, Messages, Params } from './state';

export const cache: Process<CacheState, Params, Messages> = {
  init: () => ({ entries: {}, leases: {}, markers: {}, given: 0 }),
  // Lease tokens are never reused, so a token from before a restart is not valid after it.
  stable: ['given'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Get' | 'Fill' | 'Mark' | 'Delete'>) {
    switch (type) {
      case 'Get':
        return onGet(ctx, from, body);
      case 'Fill':
        return onFill(ctx, body);
      case 'Mark':
        ctx.set({ markers: withEntry(ctx.state.markers, body.key, true) });
        return ctx.send(from, 'Marked', { id: body.id });
      case 'Delete':
        return onDelete(ctx, from, body);
    }
  },

  onTimer(ctx, { data: key }: Timer<string>) {
    endLease(ctx, key);
  },
};

function onGet(ctx: CacheContext, web: string, { id, key }: Messages['Get']): void {
  const { entries, leases, markers } = ctx.state;
  const marker = key in markers ? { marked: true } : {};
  if (key in entries) return ctx.send(web, 'Hit', { id, ...entries[key]! });
  if (!ctx.params.lease) return ctx.send(web, 'Miss', { id, ...marker });
  if (key in leases) return ctx.send(web, 'Wait', { id });
  const lease = ctx.state.given + 1;
  ctx.set({ leases: withEntry(leases, key, lease), given: lease });
  ctx.setTimer(`lease for ${key}`, ctx.params.leaseTime, key);
  ctx.send(web, 'Miss', { id, lease, ...marker });
}

function onFill(ctx: CacheContext, { key, value, position, lease }: Messages['Fill']): void {
  if (ctx.params.lease) {
    if (lease === undefined || ctx.state.leases[key] !== lease) return ctx.ignore('lease void');
    endLease(ctx, key);
  }
  if (ctx.state.entries[key]?.position === position) return ctx.ignore('has it already');
  ctx.set({ entries: withEntry(ctx.state.entries, key, { value, position }) });
}

function onDelete(ctx: CacheContext, from: string, { id, key }: Messages['Delete']): void {
  const { entries, leases, markers } = ctx.state;
  if (key in entries) ctx.set({ entries: withoutEntry(entries, key) });
  if (key in leases) endLease(ctx, key);
  // Only an invalidation from the database proves that the row has been replicated to this region.
  if (key in markers && ctx.nodes('database').includes(from)) ctx.set({ markers: withoutEntry(markers, key) });
  if (id !== undefined) ctx.send(from, 'Deleted', { id });
}

function endLease(ctx: CacheContext, key: string): void {
  ctx.cancelTimer(`lease for ${key}`);
  ctx.set({ leases: withoutEntry(ctx.state.leases, key) });
}
