/**
 * Single-leader replication. The leader acknowledges a write immediately and replicates it a little later, so its last
 * writes are lost in a failover, unless it waits for enough followers (`waitFor`).
 *
 * Each new leader starts an epoch. Messages from older epochs are rejected. A database that rejoins from an older epoch
 * truncates its log where it diverges from the leader's, as PostgreSQL's pg_rewind does at the fork of a timeline.
 */
import { maxBy, sumBy } from '../../../base/structures/list-index';
import { appended } from '../../../base/structures/persistent';
import type { Process } from '../../../kernel/api/process';
import { appendMissing, byKey, byWrite, findLastPosition } from '../../parts/log';
import { divergencePoint, forksOf } from './history';
import type { DatabaseContext, DatabaseState, Entry, Messages, Params } from './state';

export const database: Process<DatabaseState, Params, Messages> = {
  init: () => ({ role: 'follower', epoch: 0, leader: '', log: [], discarded: [], sent: 0, followers: {}, waiting: [] }),
  stable: ['role', 'epoch', 'leader', 'log', 'discarded'],

  setUp(ctx) {
    const [first] = ctx.nodes('database');
    ctx.set({ epoch: 1, leader: first! });
    ctx.set({ role: ctx.self === first ? 'leader' : 'follower' });
  },

  onStart: (ctx) => ctx.become(ctx.state.role),

  /** A restarted leader still acts as the leader, because it has not learned of a newer epoch. */
  onRestart(ctx) {
    ctx.set({ sent: ctx.state.log.length });
    setRole(ctx, ctx.state.role);
    if (ctx.state.role === 'follower') catchUp(ctx);
  },

  onMessage(ctx, { from, type, body }) {
    switch (type) {
      case 'Write':
        return onWrite(ctx, from, body);
      case 'Read':
        return onRead(ctx, from, body);
      case 'Replicate':
        return onReplicate(ctx, body);
      case 'Replicated':
        return onReplicated(ctx, from, body);
      case 'Fetch':
        return onFetch(ctx, from, body);
      case 'Heartbeat':
        return ctx.send(from, 'Alive', { epoch: ctx.state.epoch, end: ctx.state.log.length });
      case 'Promote':
        return onPromote(ctx, from, body);
      case 'Follow':
        return onFollow(ctx, body);
      default:
        return;
    }
  },

  onTimer(ctx) {
    if (ctx.state.role === 'leader' && ctx.state.sent < ctx.state.log.length) ship(ctx, ctx.state.sent);
  },
};

function setRole(ctx: DatabaseContext, role: DatabaseState['role']): void {
  ctx.set({ role });
  ctx.become(role);
}

function onWrite(ctx: DatabaseContext, client: string, request: Messages['Write']): void {
  const { epoch, leader, log, role, sent } = ctx.state;
  const { id, value } = request;
  if (role !== 'leader') return ctx.send(client, 'NotLeader', { id, leader });
  // A retry has the same id, and is not appended again.
  const isNew = !byWrite.has(log, id);
  if (isNew) ctx.set({ log: appended(log, { epoch, write: id, key: request.key ?? nextKey(ctx), value }) });
  const position = byWrite.lastPosition(ctx.state.log, id);
  const answer = request.key === undefined ? { id, value: ctx.state.log[position - 1]!.key } : { id };
  ctx.set({ waiting: appended(ctx.state.waiting, { client, position, answer }) });
  acknowledgeWrites(ctx);
  if (ctx.state.waiting.length > 0) ship(ctx, position - 1);
  else if (isNew && sent === log.length) ctx.setTimer('replicate', ctx.params.replicateEvery);
}

/** Acknowledges the writes that enough followers have stored. */
function acknowledgeWrites(ctx: DatabaseContext): void {
  const { followers, waiting } = ctx.state;
  const isReplicated = (position: number): boolean =>
    Object.values(followers).filter((end) => end >= position).length >= ctx.params.waitFor;
  const replicated = waiting.filter(({ position }) => isReplicated(position));
  if (replicated.length === 0) return;
  ctx.set({ waiting: waiting.filter(({ position }) => !isReplicated(position)) });
  for (const { client, answer } of replicated) ctx.send(client, 'Ok', answer);
}

/** Sends the entries after a position to all other databases. */
function ship(ctx: DatabaseContext, after: number): void {
  const { epoch, log } = ctx.state;
  for (const other of ctx.nodes('database')) {
    if (other !== ctx.self) ctx.send(other, 'Replicate', { epoch, from: after + 1, entries: log.slice(after) });
  }
  ctx.set({ sent: log.length });
}

function onReplicated(ctx: DatabaseContext, follower: string, { epoch, end }: Messages['Replicated']): void {
  if (epoch !== ctx.state.epoch || ctx.state.role !== 'leader') return ctx.ignore('older epoch');
  const { followers, waiting } = ctx.state;
  // A late response must not withdraw the confirmation of a write that still waits for other followers.
  if (waiting.some(({ position }) => end < position && position <= (followers[follower] ?? 0)))
    return ctx.ignore('already counted');
  ctx.set({ followers: { ...followers, [follower]: end } });
  acknowledgeWrites(ctx);
}

function onFetch(ctx: DatabaseContext, follower: string, { after }: Messages['Fetch']): void {
  const { epoch, log, role } = ctx.state;
  if (role !== 'leader') return ctx.ignore('is not the leader');
  if (after < log.length) ctx.send(follower, 'Replicate', { epoch, from: after + 1, entries: log.slice(after) });
}

const maxNumericKey = maxBy((entry: Entry) => Number(entry.key) || 0);
const countInEpoch = sumBy(
  (entry: Entry) => entry.epoch,
  () => 1,
);

/**
 * Generates an auto-increment key from the leader's own log. With the epoch as a prefix, no other leader can generate
 * the same key.
 */
function nextKey(ctx: DatabaseContext): string {
  const { epoch, log } = ctx.state;
  if (ctx.params.numbers === 'by-epoch') return `${epoch}-${1 + countInEpoch(log, epoch)}`;
  return String(1 + Math.max(0, maxNumericKey(log)));
}

function onRead(ctx: DatabaseContext, client: string, { id, key }: Messages['Read']): void {
  const { leader, log, role } = ctx.state;
  if (role !== 'leader') return ctx.send(client, 'NotLeader', { id, leader });
  ctx.send(client, 'Value', { id, value: byKey.last(log, key)?.value ?? null });
}

function onReplicate(ctx: DatabaseContext, { epoch, from, entries }: Messages['Replicate']): void {
  if (epoch < ctx.state.epoch) return ctx.ignore('older epoch');
  // Entries of a newer epoch are accepted only after `Follow`, which says where to truncate the log.
  if (epoch > ctx.state.epoch || ctx.state.role === 'leader') return ctx.ignore('does not follow yet');
  const log = appendMissing(ctx.state.log, from, entries);
  if (log !== undefined) {
    ctx.set({ log });
    if (ctx.params.waitFor > 0) ctx.send(ctx.state.leader, 'Replicated', { epoch, end: log.length });
    return;
  }
  ctx.ignore('something is missing before it');
  catchUp(ctx);
}

function catchUp(ctx: DatabaseContext): void {
  if (ctx.state.leader !== ctx.self) ctx.send(ctx.state.leader, 'Fetch', { after: ctx.state.log.length });
}

function onPromote(ctx: DatabaseContext, monitor: string, { epoch, retry }: Messages['Promote']): void {
  const { epoch: previous, log } = ctx.state;
  if (epoch === previous && retry) {
    const after = findLastPosition(log, (entry) => entry.epoch < epoch);
    return ctx.send(monitor, 'Promoted', { epoch, after, history: forksOf(log.slice(0, after)) });
  }
  if (epoch <= previous) return ctx.ignore('older epoch');
  const after = log.length;
  ctx.atomically(() => {
    ctx.set({ epoch, leader: ctx.self, sent: after, followers: {}, waiting: [] });
    setRole(ctx, 'leader');
  });
  // A database that skipped an epoch has not adopted that epoch's log.
  ctx.send(monitor, 'Promoted', { epoch, after, ...(epoch > previous + 1 ? { history: forksOf(log) } : {}) });
}

function onFollow(ctx: DatabaseContext, { leader, epoch, forks }: Messages['Follow']): void {
  const { log, discarded } = ctx.state;
  if (epoch <= ctx.state.epoch) return ctx.ignore('older epoch');
  const after = divergencePoint(log, forks);
  ctx.atomically(() => {
    ctx.set({ epoch, leader, waiting: [] });
    if (after < log.length && ctx.params.rejoin === 'rewind')
      ctx.set({ log: log.slice(0, after), discarded: [...discarded, ...log.slice(after)] });
    if (ctx.state.role === 'leader') setRole(ctx, 'follower');
  });
  catchUp(ctx);
}
