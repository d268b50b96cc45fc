/**
 * A shard serves one request at a time, in order of arrival. With range sharding it splits ranges that grow too large.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import { appended, spliced, withoutFirst } from '../../../base/structures/persistent';
import type { Message, Process } from '../../../kernel/api/process';
import { parsePairs } from '../../parts/pairs';
import { compareKeys, rangeAt, rangesOf, shardByHash, withRange } from './placement';
import type { Handoff, Messages, Params, Part, Request, Row, ShardContext, ShardState } from './state';

/** Interval at which an unacknowledged `Split` is sent again. */
const RESEND_US = 1_000_000;

export const shard: Process<ShardState, Params, Messages> = {
  init: () => ({
    rows: [],
    ranges: [],
    serving: '',
    waiting: 0,
    queue: [],
    served: 0,
    leaving: null,
    taken: {},
    splits: 0,
  }),
  stable: ['rows', 'ranges', 'leaving', 'taken', 'splits'],

  setUp(ctx) {
    const { by, data } = ctx.params;
    const shards = ctx.nodes('shard');
    const ranges = by === 'range' ? rangesOf(ctx.params.ranges, shards) : [];
    const ownerOf = (key: string): string =>
      by === 'range' ? rangeAt(ranges, key).shard : shardByHash(by, key, shards);
    const rows = parseRows(data).filter(({ key }) => ownerOf(key) === ctx.self);
    ctx.set({ ranges, rows });
  },

  onRestart(ctx) {
    if (ctx.state.leaving !== null) sendSplit(ctx);
  },

  onMessage(ctx, { from, type, body }: Message<Messages, Part['type'] | 'Split' | 'Taken'>) {
    if (type === 'Split') return onSplit(ctx, from, body);
    if (type === 'Taken') return onTaken(ctx, body);
    // A request that another shard has forwarded already names its router.
    enqueue(ctx, [{ router: from, ...body, type }]);
  },

  onTimer(ctx, timer) {
    if (timer.name === 'again') return sendSplit(ctx);
    const request = ctx.state.queue[0]!;
    const queue = withoutFirst(ctx.state.queue);
    serve(ctx, request);
    ctx.set({ served: ctx.state.served + 1 });
    serveNext(ctx, request.type === 'Put' ? splitIfLarge(ctx, request.key, queue) : queue);
  },
};

function enqueue(ctx: ShardContext, requests: readonly Request[]): void {
  const queue = appended(ctx.state.queue, ...requests);
  if (ctx.state.serving === '') serveNext(ctx, queue);
  else ctx.set({ queue, waiting: queue.length - 1 });
}

/** Stores the queue and starts its first request, unless a split is in progress. */
function serveNext(ctx: ShardContext, queue: readonly Request[]): void {
  const { leaving } = ctx.state;
  const local = leaving === null && ctx.params.by === 'range' ? forwardMisrouted(ctx, queue) : queue;
  const request = local[0];
  if (request === undefined || leaving !== null) return ctx.set({ queue: local, serving: '', waiting: local.length });
  ctx.set({ queue: local, serving: `${request.type.toLowerCase()} ${request.key}`, waiting: local.length - 1 });
  ctx.work('served', request.type === 'Scan' ? ctx.params.scanWork : ctx.params.work);
}

/** Forwards the requests for keys that another shard owns, and returns the remaining ones. */
function forwardMisrouted(ctx: ShardContext, queue: readonly Request[]): readonly Request[] {
  return queue.filter((request) => {
    const owner = rangeAt(ctx.state.ranges, request.key).shard;
    if (owner === ctx.self) return true;
    const { type, ...body } = request;
    ctx.send(owner, type, body);
    return false;
  });
}

function serve(ctx: ShardContext, { type, router, id, part, key, to, value }: Request): void {
  const { rows, ranges } = ctx.state;
  const index = lowerBound(rows, key);
  const matches = rows[index]?.key === key ? 1 : 0;
  if (type === 'Put') {
    // If two writes arrive out of order, the newer one wins.
    if (matches === 0 || rows[index]!.write < id)
      ctx.set({ rows: spliced(rows, index, matches, { key, value: value!, write: id }) });
    return ctx.send(router, 'Result', { id, part, rows: [] });
  }
  if (type === 'Get') return ctx.send(router, 'Result', { id, part, rows: rows.slice(index, index + matches) });
  const end = ctx.params.by === 'range' ? rangeAt(ranges, key).to : null;
  // The router splits scans at the boundaries that it knows, and this range has been split since.
  if (end !== null && (typeof to !== 'string' || to > end)) {
    const { from, to: last, shard: owner } = rangeAt(ranges, end);
    return ctx.send(router, 'Map', { id, part, from, to: last, shard: owner });
  }
  ctx.send(router, 'Result', {
    id,
    part,
    rows: rows.slice(index, typeof to === 'string' ? lowerBound(rows, to) : rows.length),
  });
}

/**
 * Splits the range of a key if it has too many rows. Queued requests for the upper half move with it. Returns the
 * requests that stay.
 */
function splitIfLarge(ctx: ShardContext, key: string, queue: readonly Request[]): readonly Request[] {
  const { splitAt, by } = ctx.params;
  const shards = ctx.nodes('shard');
  if (by !== 'range' || splitAt === 0 || shards.length === 1) return queue;
  const { rows, ranges } = ctx.state;
  const { from, to } = rangeAt(ranges, key);
  const [first, end] = [lowerBound(rows, from), to === null ? rows.length : lowerBound(rows, to)];
  if (end - first <= splitAt) return queue;
  const middle = Math.ceil((first + end) / 2);
  const splitKey = rows[middle]!.key;
  const recipient = shards[(shards.indexOf(ctx.self) + 1) % shards.length]!;
  const number = ctx.state.splits + 1;
  const moves = (request: Request): boolean => request.key >= splitKey && (to === null || request.key < to);
  ctx.set({
    splits: number,
    leaving: {
      number,
      from: splitKey,
      to,
      shard: recipient,
      rows: rows.slice(middle, end),
      queue: queue.filter(moves),
    },
    rows: [...rows.slice(0, middle), ...rows.slice(end)],
    ranges: withRange(ranges, splitKey, to, recipient),
  });
  sendSplit(ctx);
  return queue.filter((request) => !moves(request));
}

function sendSplit(ctx: ShardContext): void {
  const { shard: recipient, ...half } = ctx.state.leaving!;
  ctx.send(recipient, 'Split', half);
  ctx.setTimer('again', RESEND_US);
}

function onSplit(ctx: ShardContext, from: string, { number, rows, from: start, to, queue }: Handoff): void {
  const isNew = number > (ctx.state.taken[from] ?? 0);
  // The sender deletes the rows when it gets the acknowledgement.
  ctx.atomically(() => {
    ctx.send(from, 'Taken', { number });
    if (!isNew) return ctx.ignore('has it already');
    ctx.set({
      taken: { ...ctx.state.taken, [from]: number },
      rows: [...ctx.state.rows, ...rows].sort((a, b) => compareKeys(a.key, b.key)),
      ranges: withRange(ctx.state.ranges, start, to, ctx.self),
    });
  });
  if (isNew) enqueue(ctx, queue);
}

function onTaken(ctx: ShardContext, { number }: Messages['Taken']): void {
  const { leaving } = ctx.state;
  if (leaving?.number !== number) return ctx.ignore('knows that already');
  ctx.cancelTimer('again');
  ctx.set({ leaving: null });
  for (const router of ctx.nodes('router'))
    ctx.send(router, 'Map', { from: leaving.from, to: leaving.to, shard: leaving.shard });
  serveNext(ctx, ctx.state.queue);
}

/** Returns the index of the first row whose key is at least `key`. */
function lowerBound(rows: readonly Row[], key: string): number {
  return firstWhere(0, rows.length, (i) => rows[i]!.key >= key);
}

export function parseRows(data: string): readonly Row[] {
  return [...parsePairs(data)]
    .map(([key, value]) => ({ key, value, write: 0 }))
    .sort((a, b) => compareKeys(a.key, b.key));
}
