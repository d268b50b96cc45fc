/** The first database is the leader. The others replicate its log, and can invalidate the caches of their regions. */
import { appended } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { appendMissing, byKey, byWrite } from '../../parts/log';
import { inRegion } from './state';
import type { DatabaseContext, DatabaseState, Entry, Messages, Params } from './state';

export const database: Process<DatabaseState, Params, Messages> = {
  init: () => ({ log: [], reads: 0 }),
  stable: ['log'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Select' | 'Insert' | 'Replicate' | 'Resume'>) {
    switch (type) {
      case 'Select':
        return onSelect(ctx, from, body);
      case 'Insert':
        return onInsert(ctx, from, body);
      case 'Replicate':
        return onReplicate(ctx, from, body);
      case 'Resume':
        return ctx.send(from, 'Replicate', { position: body.after + 1, entries: ctx.state.log.slice(body.after) });
    }
  },

  onRestart(ctx) {
    const [leader] = ctx.nodes('database');
    if (leader !== ctx.self) ctx.send(leader!, 'Resume', { after: ctx.state.log.length });
  },
};

function onSelect(ctx: DatabaseContext, web: string, { id, key }: Messages['Select']): void {
  const { log, reads } = ctx.state;
  const position = byKey.lastPosition(log, key);
  ctx.set({ reads: reads + 1 });
  ctx.send(web, 'Row', { id, value: log[position - 1]?.value ?? null, position });
}

function onInsert(ctx: DatabaseContext, web: string, { id, key, value }: Messages['Insert']): void {
  if (byWrite.has(ctx.state.log, id)) return ctx.ignore('duplicate request');
  const entry = { write: id, key, value };
  applyLog(ctx, appended(ctx.state.log, entry));
  const position = ctx.state.log.length;
  for (const follower of ctx.nodes('database'))
    if (follower !== ctx.self) ctx.send(follower, 'Replicate', { position, entries: [entry] });
  ctx.send(web, 'Inserted', { id, position });
}

function onReplicate(ctx: DatabaseContext, leader: string, { position, entries }: Messages['Replicate']): void {
  const log = appendMissing(ctx.state.log, position, entries);
  if (log === undefined) return ctx.send(leader, 'Resume', { after: ctx.state.log.length });
  if (log === ctx.state.log) return ctx.ignore('has it already');
  applyLog(ctx, log);
}

/**
 * Stores the new rows and then invalidates them. In the opposite order, a reader could refill the cache with a stale
 * row.
 */
function applyLog(ctx: DatabaseContext, log: readonly Entry[]): void {
  const changed = new Set(log.slice(ctx.state.log.length).map(({ key }) => key));
  ctx.set({ log });
  if (ctx.params.invalidate !== 'by-stream') return;
  for (const [index, cache] of ctx.nodes('cache').entries()) {
    if (inRegion(ctx.nodes('database'), index) === ctx.self)
      for (const key of changed) ctx.send(cache, 'Delete', { key });
  }
}
