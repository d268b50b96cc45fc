/**
 * The router splits an operation into requests to the shards that own its keys, and returns when all have responded.
 */
import { withEntry, withoutEntry } from '../../../base/structures/persistent';
import type { Message, Process, Timer } from '../../../kernel/api/process';
import type { OperationOf } from '../../parts/handler-types';
import { parsePairs } from '../../parts/pairs';
import {
  compareKeys,
  isSaltSensitive,
  prefixOf,
  rangeAt,
  rangesOf,
  saltedEnd,
  shardByHash,
  withRange,
} from './placement';
import type { Messages, OpenOperation, Operations, Params, Part, RouterContext, RouterState, Row } from './state';

export const router: Process<RouterState, Params, Messages> = {
  init: () => ({ ranges: [], open: {}, asked: 0, puts: 0 }),
  onStart: loadRanges,
  // A restarted router has the initial ranges again. A shard corrects them when a scan crosses a newer split.
  onRestart: loadRanges,

  onInvoke(ctx, operation: OperationOf<Operations>) {
    const timer = ctx.setTimer('timeout', ctx.params.timeout, operation.id);
    const parts = partsOf(ctx, operation);
    if (operation.name === 'put') ctx.set({ puts: ctx.state.puts + 1 });
    const open = { name: operation.name, waits: {}, asked: 0, found: [], timer, ...filterOf(ctx, operation) };
    const asked = sendParts(ctx, operation.id, open, parts);
    if (asked === 0) finish(ctx, operation.id, ctx.state.open[operation.id]!);
  },

  onMessage(ctx, { type, body }: Message<Messages, 'Map' | 'Result'>) {
    if (type === 'Map') onMap(ctx, body);
    else onResult(ctx, body);
  },

  onTimer(ctx, { data: id }: Timer<number>) {
    closeOperation(ctx, id);
    ctx.return(id, 'unknown');
  },
};

/** Updates the ranges. If the message rejects a request, the request is sent again according to the new ranges. */
function onMap(ctx: RouterContext, { id, part: number, from, to, shard }: Messages['Map']): void {
  ctx.set({ ranges: withRange(ctx.state.ranges, from, to, shard) });
  if (id === undefined || number === undefined) return;
  const open = ctx.state.open[id];
  const { [number]: part, ...waits } = open?.waits ?? {};
  if (open === undefined || part === undefined) return ctx.ignore('no longer waiting');
  sendParts(ctx, id, { ...open, waits }, part.type === 'Scan' ? scanParts(ctx, part.key, part.to ?? null) : [part]);
}

function onResult(ctx: RouterContext, { id, part: number, rows }: Messages['Result']): void {
  const open = ctx.state.open[id];
  const { [number]: part, ...waits } = open?.waits ?? {};
  if (open === undefined || part === undefined) return ctx.ignore('no longer waiting');
  const updated = { ...open, waits, found: [...open.found, ...rows] };
  if (Object.keys(waits).length === 0) finish(ctx, id, updated);
  else ctx.set({ open: withEntry(ctx.state.open, id, updated) });
}

function loadRanges(ctx: RouterContext): void {
  if (ctx.params.by === 'range') ctx.set({ ranges: rangesOf(ctx.params.ranges, ctx.nodes('shard')) });
}

/** Returns the requests that an operation needs. */
function partsOf(ctx: RouterContext, { name, args }: OperationOf<Operations>): readonly Part[] {
  const { salt } = ctx.params;
  if (name === 'scan') {
    const { from, to } = args;
    return scanParts(ctx, from, to === '' ? null : salt > 1 ? saltedEnd(from, to) : to);
  }
  const { key } = args;
  // Round-robin salts spread the writes at least as evenly as random ones.
  if (name === 'put')
    return [{ type: 'Put', key: salt > 1 ? `${key}#${ctx.state.puts % salt}` : key, value: args.value }];
  if (salt <= 1) return [{ type: 'Get', key }];
  const salted = Array.from({ length: salt }, (_, n) => `${key}#${n}`);
  // The initial data is stored without a salt.
  const keys = parsePairs(ctx.params.data).has(key) ? [...salted, key] : salted;
  return keys.map((each) => ({ type: 'Get', key: each }));
}

/** Returns the bounds of a scan if a salted key can be on the other side of one than the key itself. */
function filterOf({ params }: RouterContext, { name, args }: OperationOf<Operations>): Pick<OpenOperation, 'bounds'> {
  const needsFilter = name === 'scan' && params.salt > 1 && [args.from, args.to].some(isSaltSensitive);
  return needsFilter ? { bounds: args } : {};
}

/** Splits a scan at the boundaries of the ranges. */
function scanParts(ctx: RouterContext, from: string, to: string | null): readonly Part[] {
  if (to !== null && to <= from) return [];
  if (ctx.params.by !== 'range') return [{ type: 'Scan', key: from, to }];
  const parts: Part[] = [];
  for (let key: string | null = from; key !== null && (to === null || key < to);) {
    const end: string | null = rangeAt(ctx.state.ranges, key).to;
    parts.push({ type: 'Scan', key, to: end === null || (to !== null && to < end) ? to : end });
    key = end;
  }
  return parts;
}

/** Sends the requests, and returns the number of shards involved. */
function sendParts(ctx: RouterContext, id: number, open: OpenOperation, parts: readonly Part[]): number {
  const waits: { [part: string]: Part } = { ...open.waits };
  const asked = new Set<string>();
  let number = open.asked;
  for (const part of parts) {
    for (const shard of shardsFor(ctx, part)) {
      waits[number] = part;
      const { type, ...body } = part;
      ctx.send(shard, type, { ...body, id, part: number++ });
      asked.add(shard);
    }
  }
  ctx.set({ asked: asked.size, open: withEntry(ctx.state.open, id, { ...open, waits, asked: number }) });
  return asked.size;
}

function shardsFor(ctx: RouterContext, { type, key, to }: Part): readonly string[] {
  const { by } = ctx.params;
  const shards = ctx.nodes('shard');
  if (by === 'range') return [rangeAt(ctx.state.ranges, key).shard];
  // Without its colon, the start of a range is followed by other prefixes: `garden` < `garden2:…` < `garden:…`.
  const hasOnePrefix = by === 'prefix' && key.includes(':') && typeof to === 'string' && prefixOf(to) === prefixOf(key);
  return type === 'Scan' && !hasOnePrefix ? shards : [shardByHash(by, key, shards)];
}

function finish(ctx: RouterContext, id: number, { name, found, timer, bounds }: OpenOperation): void {
  ctx.cancelTimer(timer);
  closeOperation(ctx, id);
  if (name === 'put') return ctx.return(id, 'ok');
  // The newest salted copy of a key wins.
  const newest = new Map<string, Row>();
  for (const row of found) {
    // The initial data has no salt, even if a key ends like one.
    const key = ctx.params.salt > 1 && row.write > 0 ? row.key.replace(/#\d+$/, '') : row.key;
    if (bounds !== undefined && (key < bounds.from || (bounds.to !== '' && key >= bounds.to))) continue;
    const known = newest.get(key);
    if (known === undefined || known.write < row.write) newest.set(key, { ...row, key });
  }
  const rows = [...newest.values()].sort((a, b) => compareKeys(a.key, b.key));
  ctx.return(id, 'ok', name === 'get' ? (rows[0]?.value ?? null) : rows.map(({ key, value }) => ({ key, value })));
}

function closeOperation(ctx: RouterContext, id: number): void {
  ctx.set({ open: withoutEntry(ctx.state.open, id) });
}
