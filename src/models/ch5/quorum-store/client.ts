/**
 * A client coordinates its own reads and writes: it sends to all replicas of the key and returns when a quorum has
 * responded. With `writeBack`, a read then waits until w replicas have its result (Attiya, Bar-Noy and Dolev, 1995).
 */
import { withEntry, withoutEntry } from '../../../base/structures/persistent';
import type { Message, Process, Timer } from '../../../kernel/api/process';
import type { OperationOf } from '../../parts/handler-types';
import {
  hasNewerThan,
  homeReplicas,
  isAtLeast,
  mergeSiblings,
  mergeVersions,
  preferenceList,
  versionOf,
  visibleValue,
} from './state';
import type {
  ClientContext,
  ClientState,
  Messages,
  Operations,
  Params,
  PendingRequest,
  Siblings,
  Version,
} from './state';

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ open: {}, seen: {} }),
  // If its entry in a version vector restarted at 0, replicas would reject new writes as stale.
  stable: ['seen'],

  onInvoke(ctx, { id, name, args }: OperationOf<Operations>) {
    const { key } = args;
    const write = name === 'put' ? { value: args.value, version: nextVersion(ctx, id, key), by: ctx.self } : null;
    if (write !== null) recordVersion(ctx, key, write.version);
    const asked = homeReplicas(key, ctx.nodes('replica'), ctx.params);
    for (const replica of asked) sendToReplica(ctx, replica, id, { key, write });
    const timers = [ctx.setTimer('timeout', ctx.params.timeout, id)];
    if (ctx.params.sloppy) timers.push(ctx.setTimer('silence', ctx.params.standInAfter, id));
    saveRequest(ctx, id, { key, write, asked, answers: {}, returned: false, timers });
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Value' | 'Stored'>) {
    const { id } = body;
    const before = ctx.state.open[id];
    if (before === undefined) return ctx.ignore('has enough answers');
    if (before.holders !== undefined)
      return type === 'Stored' ? onWrittenBack(ctx, id, before, from) : ctx.ignore('has enough answers');
    const isRead = before.write === null;
    const answers = { ...before.answers, [from]: type === 'Value' ? body.stored : [] };
    const quorum = isRead ? ctx.params.r : ctx.params.w;
    const responders = Object.keys(answers);
    if (!before.returned) ctx.quorum(id, responders, quorum, before.asked);
    const request = { ...before, answers, returned: responders.length >= quorum };
    if (!request.returned) return saveRequest(ctx, id, request);
    if (!before.returned && needsWriteBack(ctx, request)) return startWriteBack(ctx, id, request);
    if (!before.returned) finish(ctx, id, request);
    if (isRead && ctx.params.repair && ctx.params.versions !== 'none') {
      readRepair(ctx, request, before.returned ? [from] : responders);
      // The request stays open, so that replicas that respond late are repaired too.
      if (responders.length < request.asked.length) return saveRequest(ctx, id, request);
    }
    closeRequest(ctx, id);
  },

  onTimer(ctx, { name, data: id }: Timer<number>) {
    const request = ctx.state.open[id]!;
    if (name === 'silence') return sendToFallbacks(ctx, id, request);
    closeRequest(ctx, id);
    // Some replicas may have stored the write, and it is not rolled back.
    if (!request.returned) ctx.return(id, 'unknown');
  },
};

function sendToReplica(
  ctx: ClientContext,
  replica: string,
  id: number,
  { key, write }: Pick<PendingRequest, 'key' | 'write'>,
  hint?: string,
): void {
  if (write === null) ctx.send(replica, 'Get', { id, key });
  else ctx.send(replica, 'Put', { id, key, ...write, ...(hint === undefined ? {} : { hint }) });
}

function newestSiblings({ answers }: PendingRequest): Siblings {
  return Object.values(answers).reduce((acc, stored) => mergeSiblings(acc, stored), []);
}

/** Without versions, a client cannot choose between the responses, so its read returns each value once. */
function distinctValues({ answers }: PendingRequest): Siblings {
  const all = Object.values(answers).flat();
  return [...new Map(all.map((stored) => [stored.value, stored])).values()];
}

/**
 * Returns the version of a new write. A timestamp supersedes every write that started earlier, on any client: operation
 * ids increase with time, so they act as perfectly synchronized clocks. A version vector supersedes only the versions
 * that this client has seen.
 */
function nextVersion(ctx: ClientContext, operation: number, key: string): Version {
  if (ctx.params.versions !== 'vector') return operation;
  const seen = ctx.state.seen[key] ?? 0;
  const vector = typeof seen === 'object' ? seen : {};
  return { ...vector, [ctx.self]: (vector[ctx.self] ?? 0) + 1 };
}

/** Returns the responders that have the newest version among the responses. */
function holdersOf(request: PendingRequest): string[] {
  const newest = newestSiblings(request);
  return Object.keys(request.answers).filter((replica) => !hasNewerThan(newest, request.answers[replica]));
}

/** A read needs no write-back if it has found no value, or if w replicas have already reported its result. */
function needsWriteBack({ params }: ClientContext, request: PendingRequest): boolean {
  if (!params.writeBack || params.versions === 'none' || request.write !== null) return false;
  return newestSiblings(request).length > 0 && holdersOf(request).length < params.w;
}

function startWriteBack(ctx: ClientContext, id: number, request: PendingRequest): void {
  cancelFallback(ctx, request);
  const holders = holdersOf(request);
  const body = { id, key: request.key, stored: newestSiblings(request) };
  for (const replica of request.asked) if (!holders.includes(replica)) ctx.send(replica, 'WriteBack', body);
  saveRequest(ctx, id, { ...request, returned: false, holders });
}

function onWrittenBack(ctx: ClientContext, id: number, request: PendingRequest, replica: string): void {
  const holders = [...new Set([...request.holders!, replica])];
  ctx.quorum(`write-back ${id}`, holders, ctx.params.w, request.asked);
  if (holders.length < ctx.params.w) return saveRequest(ctx, id, { ...request, holders });
  finish(ctx, id, request);
  closeRequest(ctx, id);
}

function cancelFallback(ctx: ClientContext, { timers: [, fallbackTimer] }: PendingRequest): void {
  if (fallbackTimer !== undefined) ctx.cancelTimer(fallbackTimer);
}

function finish(ctx: ClientContext, id: number, request: PendingRequest): void {
  cancelFallback(ctx, request);
  if (request.write !== null) return ctx.return(id, 'ok', undefined, { version: request.write.version });
  const newest = newestSiblings(request);
  const siblings = ctx.params.versions === 'none' ? distinctValues(request) : newest;
  const version = versionOf(newest);
  recordVersion(ctx, request.key, version);
  ctx.return(id, 'ok', visibleValue(siblings), { version });
}

/**
 * Sends the newest version to those of `answered` that returned a stale one. If they brought a newer version, the
 * earlier responders are repaired too.
 */
function readRepair(ctx: ClientContext, request: PendingRequest, newResponders: readonly string[]): void {
  const newest = newestSiblings(request);
  const before = Object.keys(request.answers).filter((replica) => !newResponders.includes(replica));
  const known = before.reduce<Siblings>((acc, replica) => mergeSiblings(acc, request.answers[replica]), []);
  for (const replica of hasNewerThan(newest, known) ? Object.keys(request.answers) : newResponders) {
    if (hasNewerThan(newest, request.answers[replica]))
      ctx.send(replica, 'Repair', { key: request.key, stored: newest });
  }
}

/**
 * Sloppy quorum: for each unresponsive replica, sends the request to the next one on the ring, with a hint that names
 * the owner.
 */
function sendToFallbacks(ctx: ClientContext, id: number, request: PendingRequest): void {
  const fallbacks = preferenceList(request.key, ctx.nodes('replica')).slice(ctx.params.n);
  const unresponsive = request.asked
    .filter((replica) => request.answers[replica] === undefined)
    .slice(0, fallbacks.length);
  unresponsive.forEach((owner, i) => sendToReplica(ctx, fallbacks[i]!, id, request, owner));
  saveRequest(ctx, id, { ...request, asked: [...request.asked, ...fallbacks.slice(0, unresponsive.length)] });
}

function recordVersion(ctx: ClientContext, key: string, version: Version): void {
  const seen = ctx.state.seen[key] ?? 0;
  if (!isAtLeast(seen, version)) ctx.set({ seen: withEntry(ctx.state.seen, key, mergeVersions(seen, version)) });
}

function saveRequest(ctx: ClientContext, id: number, request: PendingRequest): void {
  ctx.set({ open: withEntry(ctx.state.open, id, request) });
}

function closeRequest(ctx: ClientContext, id: number): void {
  for (const timer of ctx.state.open[id]!.timers) ctx.cancelTimer(timer);
  ctx.set({ open: withoutEntry(ctx.state.open, id) });
}
