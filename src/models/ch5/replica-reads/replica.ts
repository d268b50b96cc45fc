/** The leader orders the writes and replicates them asynchronously. Followers apply them in that order. */
import { appended, withEntry } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { byKey, byWrite } from '../../parts/log';
import type { Entry, Messages, Params, ReplicaContext, ReplicaState } from './state';

/** How long a follower waits for a missing entry before it requests the entry, and between retries. */
const GAP_TIMEOUT_US = 200_000;

export const leader: Process<ReplicaState, Params, Messages> = {
  init: () => ({ log: [] }),
  stable: ['log'],

  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Write' | 'Read' | 'Resume'>) {
    switch (type) {
      case 'Write':
        // A rejected compare-and-set is not in the log, so its duplicate could otherwise succeed later.
        if (isDuplicate && body.expected !== undefined) return ctx.ignore('duplicate request');
        return onWrite(ctx, from, body);
      case 'Read':
        return sendValue(ctx, body.client ?? from, body);
      case 'Resume':
        return onResume(ctx, from, body);
    }
  },
};

function onWrite(ctx: ReplicaContext, client: string, { id, key, value, expected }: Messages['Write']): void {
  if (byWrite.has(ctx.state.log, id)) return ctx.ignore('duplicate request');
  if (expected !== undefined && byKey.last(ctx.state.log, key)?.value !== expected)
    return ctx.send(client, 'Written', { id, position: ctx.state.log.length, rejected: true });
  const entry = { write: id, key, value };
  const log = appended(ctx.state.log, entry);
  ctx.set({ log });
  for (const follower of ctx.nodes('follower')) ctx.send(follower, 'Replicate', { position: log.length, ...entry });
  ctx.send(client, 'Written', { id, position: log.length });
}

function onResume(ctx: ReplicaContext, follower: string, { after }: Messages['Resume']): void {
  for (const [i, entry] of ctx.state.log.slice(after).entries())
    ctx.send(follower, 'Replicate', { position: after + i + 1, ...entry });
}

export const follower: Process<ReplicaState, Params, Messages> = {
  init: () => ({ log: [], early: {}, held: [] }),
  stable: ['log'],

  onMessage(ctx, { from, type, body }: Message<Messages, 'Read' | 'Replicate'>) {
    if (type === 'Read') onRead(ctx, from, body);
    else onReplicate(ctx, body);
  },

  onRestart: catchUp,

  onTimer(ctx) {
    catchUp(ctx);
    ctx.setTimer('gap', GAP_TIMEOUT_US);
  },
};

function catchUp(ctx: ReplicaContext): void {
  ctx.send(ctx.nodes('leader')[0]!, 'Resume', { after: ctx.state.log.length });
}

const hasGap = (early: ReplicaState['early'] = {}): boolean => Object.keys(early).length > 0;

function onReplicate(ctx: ReplicaContext, { position, ...entry }: Messages['Replicate']): void {
  if (position <= ctx.state.log.length) return ctx.ignore('has it already');
  const early: { [position: number]: Entry } = { ...ctx.state.early, [position]: entry };
  let { log } = ctx.state;
  for (let next = early[log.length + 1]; next !== undefined; next = early[log.length + 1]) {
    log = appended(log, next);
    delete early[log.length];
  }
  // A missing entry may only be delayed, so the follower waits before it requests the entry.
  if (hasGap(early) && !hasGap(ctx.state.early)) ctx.setTimer('gap', GAP_TIMEOUT_US);
  if (!hasGap(early) && hasGap(ctx.state.early)) ctx.cancelTimer('gap');
  if (log.length === ctx.state.log.length) return ctx.set({ early });
  ctx.set({ log, early });
  releaseHeldReads(ctx);
}

function onRead(ctx: ReplicaContext, client: string, { id, key, atLeast }: Messages['Read']): void {
  if (atLeast <= ctx.state.log.length) return sendValue(ctx, client, { id, key });
  // If a read is retried while it is still held, the entry that it waits for was probably lost.
  if (ctx.state.held!.some((read) => read.id === id)) catchUp(ctx);
  else if (ctx.params.behind === 'wait') ctx.set({ held: appended(ctx.state.held!, { client, id, key, atLeast }) });
  else ctx.send(ctx.nodes('leader')[0]!, 'Read', { id, key, atLeast, client });
}

function releaseHeldReads(ctx: ReplicaContext): void {
  const { held = [], log } = ctx.state;
  const ready = held.filter(({ atLeast }) => atLeast <= log.length);
  if (ready.length === 0) return;
  ctx.set({ held: held.filter(({ atLeast }) => atLeast > log.length) });
  for (const read of ready) sendValue(ctx, read.client, read);
}

function sendValue(ctx: ReplicaContext, client: string, { id, key }: Pick<Messages['Read'], 'id' | 'key'>): void {
  const { log } = ctx.state;
  ctx.send(client, 'Value', { id, value: byKey.last(log, key)?.value ?? null, position: log.length });
}

/** For each user, the highest position that any of their devices has written or read. */
type DirectoryState = { readonly seen: { readonly [user: string]: number } };

export const directory: Process<DirectoryState, Params, Messages> = {
  init: () => ({ seen: {} }),
  stable: ['seen'],
  onMessage(ctx, { from, type, body }: Message<Messages, 'Remember' | 'Recall'>) {
    const position = Math.max(ctx.state.seen[body.user] ?? 0, type === 'Remember' ? body.position : 0);
    ctx.set({ seen: withEntry(ctx.state.seen, body.user, position) });
    ctx.send(from, 'Position', { id: body.id, position });
  },
};
