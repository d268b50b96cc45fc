/**
 * The primary appends to its log, flushes it and ships the flushed entries. It acknowledges a write when the durability
 * level `commit` is reached.
 *
 * A flush covers the entries appended before it started. Unflushed entries are never shipped; otherwise a standby could
 * have an entry that the primary lost in a crash.
 */
import { appended } from '../../../base/structures/persistent';
import type { Message } from '../../../kernel/api/process';
import { byWrite } from '../../parts/log';
import { WAL } from './state';
import type { DatabaseContext, Messages } from './state';

export function onPrimaryMessage(ctx: DatabaseContext, { from, type, body }: Message<Messages>): void {
  if (type === 'Write') return onWrite(ctx, from, body);
  if (type === 'Progress') return onProgress(ctx, from, body);
  if (type === 'Start') return onStartStreaming(ctx, from, body);
  ctx.ignore('is the primary itself');
}

function onWrite(ctx: DatabaseContext, client: string, { id: write, value }: Messages['Write']): void {
  if (byWrite.has(ctx.state.log, write)) return ctx.ignore('duplicate request');
  const log = appended(ctx.state.log, { write, value });
  if (ctx.params.commit !== 'off') {
    ctx.set({ log, waiting: appended(ctx.state.waiting, { client, write, position: log.length }) });
    return flush(ctx);
  }
  // An asynchronous commit is acknowledged before the flush. The WAL writer's timer runs only while there are unflushed
  // entries.
  if (ctx.state.log.length === ctx.state.flushed) ctx.setTimer('wal writer', ctx.params.walWriterDelay);
  ctx.set({ log, applied: log.length });
  ctx.send(client, 'Ok', { id: write });
}

export function flush(ctx: DatabaseContext): void {
  const { busy, flushed, log } = ctx.state;
  if (busy !== '' || flushed === log.length) return;
  ctx.disk.write(WAL, log);
  ctx.set({ busy: 'flushing' });
  ctx.work('flush', ctx.params.flush, log.length);
}

export function onPrimaryFlushed(ctx: DatabaseContext, position: number): void {
  ctx.disk.sync(WAL);
  ctx.set({ busy: '', flushed: position });
  for (const standby of ctx.nodes('standby')) ship(ctx, standby);
  acknowledgeCommits(ctx);
  if (ctx.params.commit !== 'off') flush(ctx);
  else if (ctx.state.log.length > position) ctx.setTimer('wal writer', ctx.params.walWriterDelay);
}

/** Sends a standby the flushed entries that it has not been sent yet. */
function ship(ctx: DatabaseContext, name: string): void {
  const { flushed, log, standbys } = ctx.state;
  const standby = standbys[name];
  if (standby === undefined || standby.sent >= flushed) return;
  ctx.set({ standbys: { ...standbys, [name]: { ...standby, sent: flushed } } });
  ctx.send(name, 'Wal', { from: standby.sent + 1, entries: log.slice(standby.sent, flushed) });
}

function onProgress(ctx: DatabaseContext, name: string, { written, flushed, applied }: Messages['Progress']): void {
  const standby = ctx.state.standbys[name];
  if (standby === undefined) return ctx.ignore('follows another');
  const reported = { sent: standby.sent, written, flushed, applied };
  // A late report must not withdraw the confirmation of a commit that still waits for other standbys.
  if (ctx.state.waiting.some(({ position }) => confirms(ctx, standby, position) && !confirms(ctx, reported, position)))
    return ctx.ignore('already counted');
  ctx.set({ standbys: { ...ctx.state.standbys, [name]: reported } });
  acknowledgeCommits(ctx);
}

/** A standby reports the end of its log and requests the entries after it. */
function onStartStreaming(ctx: DatabaseContext, name: string, request: Messages['Start']): void {
  const { after, flushed = after, applied = after } = request;
  const standby = ctx.state.standbys[name];
  if (standby === undefined) return ctx.ignore('follows another');
  if (after < ctx.state.log.length - ctx.params.keep)
    return after < standby.flushed ? ctx.ignore('has caught up since') : ctx.send(name, 'TooOld');
  ctx.set({
    standbys: { ...ctx.state.standbys, [name]: { sent: after, written: after, flushed, applied } },
  });
  ship(ctx, name);
  acknowledgeCommits(ctx);
}

/** Acknowledges the writes that have reached the durability level, and makes them visible to readers. */
function acknowledgeCommits(ctx: DatabaseContext): void {
  const waiting = ctx.state.waiting;
  const committed = waiting.filter(({ position }) => isCommitted(ctx, position));
  if (committed.length === 0) return;
  ctx.set({ waiting: waiting.slice(committed.length), applied: committed.at(-1)!.position });
  for (const { client, write } of committed) ctx.send(client, 'Ok', { id: write });
}

/** The standby position that each level of `commit` waits for. */
const REQUIRED_POSITION = { remote_write: 'written', on: 'flushed', remote_apply: 'applied' } as const;

function isCommitted(ctx: DatabaseContext, position: number): boolean {
  const {
    params: { commit, waitFor },
    state,
  } = ctx;
  if (state.flushed < position) return false;
  if (commit === 'off' || commit === 'local') return true;
  return Object.values(state.standbys).filter((standby) => confirms(ctx, standby, position)).length >= waitFor;
}

function confirms({ params: { commit } }: DatabaseContext, standby: Messages['Progress'], position: number): boolean {
  return commit !== 'off' && commit !== 'local' && standby[REQUIRED_POSITION[commit]] >= position;
}
