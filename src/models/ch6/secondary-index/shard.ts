/** A shard stores some documents and a part of the index. It acknowledges a write without waiting for other shards. */
import { withEntry } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { DUPLICATE } from '../../parts/calls';
import { parsePairs } from '../../parts/pairs';
import { shardOf } from './state';
import type { Document, Index, IndexUpdate, Messages, Params, PendingUpdate, ShardContext, ShardState } from './state';

export const shard: Process<ShardState, Params, Messages> = {
  init: () => ({ documents: {}, version: 0, index: {}, applied: {}, outbox: [] }),
  stable: ['documents', 'version', 'index', 'applied', 'outbox'],

  onStart(ctx) {
    const all = [...parsePairs(ctx.params.data)];
    ctx.set({
      documents: Object.fromEntries(all.filter(([key]) => shardOf(key, ctx.nodes('shard')) === ctx.self)),
      index: all.reduce<Index>((index, [key, term]) => reindexed(ctx, index, { key, term }), {}),
    });
  },

  onRestart: resendUpdates,
  onTimer: resendUpdates,

  onMessage(
    ctx,
    { from, type, body, isDuplicate }: Message<Messages, 'Put' | 'Query' | 'Index' | 'Unindex' | 'Indexed'>,
  ) {
    switch (type) {
      case 'Put':
        return isDuplicate ? ctx.ignore(DUPLICATE) : onPut(ctx, from, body);
      case 'Query':
        return ctx.send(from, 'Matches', { id: body.id, keys: ctx.state.index[body.term] ?? [] });
      case 'Index':
      case 'Unindex':
        return onUpdate(ctx, from, body);
      case 'Indexed':
        return onIndexed(ctx, from, body.version);
    }
  },
};

/** Stores the document, this shard's index entry and the updates for other shards in one atomic write. */
function onPut(ctx: ShardContext, client: string, { id, key, term }: Messages['Put']): void {
  const { documents, index, outbox } = ctx.state;
  const version = ctx.state.version + 1;
  const updates = remoteUpdates(ctx, { key, term, version });
  ctx.set({
    documents: withEntry(documents, key, term),
    version,
    index: reindexed(ctx, index, { key, term }),
    outbox: [...outbox, ...updates],
  });
  ctx.send(client, 'Stored', { id });
  for (const { to, type, update } of updates) ctx.send(to, type, update);
  if (outbox.length === 0 && updates.length > 0) ctx.setTimer('resend', ctx.params.timeout);
}

/** Returns the updates for the other shards that index the document's new term and its previous term. */
function remoteUpdates(ctx: ShardContext, update: IndexUpdate): readonly PendingUpdate[] {
  const { key, term } = update;
  const owner = indexShardOf(ctx, update);
  const previousOwner = indexShardOf(ctx, { key, term: ctx.state.documents[key] ?? term });
  return [...new Set([owner, previousOwner])]
    .filter((to) => to !== ctx.self)
    .map((to) => ({ to, type: to === owner ? 'Index' : 'Unindex', update }));
}

function onUpdate(ctx: ShardContext, from: string, update: IndexUpdate): void {
  const { applied, index } = ctx.state;
  const { key, version } = update;
  if (version <= (applied[key] ?? 0)) ctx.ignore('stale version');
  else ctx.set({ index: reindexed(ctx, index, update), applied: withEntry(applied, key, version) });
  ctx.send(from, 'Indexed', { version });
}

function onIndexed(ctx: ShardContext, from: string, version: number): void {
  const outbox = ctx.state.outbox.filter(({ to, update }) => to !== from || update.version !== version);
  if (outbox.length === ctx.state.outbox.length) return ctx.ignore('no longer waiting');
  ctx.set({ outbox });
  if (outbox.length === 0) ctx.cancelTimer('resend');
}

function resendUpdates(ctx: ShardContext): void {
  const { outbox } = ctx.state;
  for (const { to, type, update } of outbox) ctx.send(to, type, update);
  if (outbox.length > 0) ctx.setTimer('resend', ctx.params.timeout);
}

function indexShardOf(ctx: ShardContext, { key, term }: Document): string {
  return shardOf(ctx.params.index === 'local' ? key : term, ctx.nodes('shard'));
}

/** Removes the previous entry of a document, and adds its new entry if that belongs to this shard. */
function reindexed(ctx: ShardContext, index: Index, document: Document): Index {
  const { key, term } = document;
  const entries = new Map(Object.entries(index).map(([each, keys]) => [each, keys.filter((other) => other !== key)]));
  if (indexShardOf(ctx, document) === ctx.self) entries.set(term, [...(entries.get(term) ?? []), key].sort());
  return Object.fromEntries([...entries].filter(([, keys]) => keys.length > 0));
}
