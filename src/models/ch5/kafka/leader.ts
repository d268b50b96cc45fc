/**
 * The leader of the partition appends records, serves fetches, and advances the high watermark to the offset that all
 * in-sync replicas (ISR) have reached.
 *
 * Followers send no acknowledgements: the offset of a fetch tells the leader where the follower's log ends. A follower
 * that has not caught up for `lagTimeMax` is removed from the ISR. The check runs twice in that period, so the removal
 * can take up to 1.5 times as long.
 */
import { appended } from '../../../base/structures/persistent';
import { byWrite } from '../../parts/log';
import { epochEndOffset, epochStartOffset, writeLog } from './log';
import { isImplicitChange, partitionEpochOf } from './partition-epoch';
import { effectiveMinIsr, without } from './state';
import type { BrokerContext, BrokerState, FollowerState, Messages } from './state';

export function becomeLeader(ctx: BrokerContext): void {
  const nowUs = ctx.clock('monotonic').readingUs;
  // Every follower counts as caught up now, which gives it `lagTimeMax` to start fetching.
  const initial: FollowerState = { end: 0, caughtUpUs: nowUs, fetchedUs: nowUs, endThen: 0 };
  const followers = ctx.nodes('broker').filter((broker) => broker !== ctx.self);
  ctx.set({
    role: 'leader',
    followers: Object.fromEntries(followers.map((follower) => [follower, initial])),
    fetches: [],
    waiting: [],
    asked: [],
    ledIn: ctx.state.epoch,
  });
  ctx.become('leader');
  ctx.cancelTimer('isr');
  scheduleIsrCheck(ctx);
  advanceHighWatermark(ctx);
}

export function onProduce(ctx: BrokerContext, producer: string, { id, value }: Messages['Produce']): void {
  const { epoch, log, waiting } = ctx.state;
  const { acks } = ctx.params;
  if (acks === 'all' && isUnderMinIsr(ctx))
    return ctx.send(producer, 'NotEnoughReplicas', byWrite.has(log, id) ? { id, afterAppend: true } : { id });
  // A retry has the same id, and is not appended again.
  if (!byWrite.has(log, id)) writeLog(ctx, appended(log, { epoch, write: id, value }));
  const position = byWrite.lastPosition(ctx.state.log, id);
  if (acks === '1') ctx.send(producer, 'Produced', { id });
  if (acks === 'all') ctx.set({ waiting: appended(waiting, { client: producer, write: id, position }) });
  advanceHighWatermark(ctx);
  for (const follower of ctx.state.fetches) completeFetch(ctx, follower);
}

/** A consumer reads only committed records. */
export function onPoll(ctx: BrokerContext, consumer: string, { id, offset }: Messages['Poll']): void {
  const { highWatermark, log } = ctx.state;
  ctx.send(consumer, 'Records', { id, value: offset < highWatermark ? log[offset]!.value : null });
}

export function onFetch(ctx: BrokerContext, follower: string, { epoch, from: offset }: Messages['Fetch']): void {
  if (epoch !== ctx.state.epoch) return ctx.ignore('another epoch');
  const { isr, log } = ctx.state;
  updateFollowerState(ctx, follower, offset);
  if (!isr.includes(follower) && isInSync(ctx.state, offset)) proposeIsr(ctx, [...isr, follower]);
  advanceHighWatermark(ctx);
  if (offset < log.length) completeFetch(ctx, follower);
  else delayFetch(ctx, follower);
}

/** A follower may join the ISR when it has all committed records and all records of earlier epochs. */
function isInSync({ epoch, highWatermark, log }: BrokerState, offset: number): boolean {
  return offset >= highWatermark && offset >= epochStartOffset(log, epoch);
}

function isUnderMinIsr(ctx: BrokerContext): boolean {
  return ctx.state.isr.length < effectiveMinIsr(ctx);
}

function updateFollowerState(ctx: BrokerContext, follower: string, offset: number): void {
  const { followers, log } = ctx.state;
  const previous = followers[follower]!;
  const nowUs = ctx.clock('monotonic').readingUs;
  let { caughtUpUs } = previous;
  if (offset >= log.length) caughtUpUs = nowUs;
  // Under constant load a follower never reaches the log end, only the log end as of its previous fetch.
  else if (offset >= previous.endThen) caughtUpUs = previous.fetchedUs;
  ctx.set({
    followers: { ...followers, [follower]: { end: offset, caughtUpUs, fetchedUs: nowUs, endThen: log.length } },
  });
}

/** Holds a fetch until a record arrives or `fetchWait` expires (long polling). */
function delayFetch(ctx: BrokerContext, follower: string): void {
  ctx.set({ fetches: [...without(ctx.state.fetches, follower), follower] });
  ctx.setTimer(`fetch of ${follower}`, ctx.params.fetchWait, follower);
}

export function completeFetch(ctx: BrokerContext, follower: string): void {
  const { epoch, fetches, followers, highWatermark, log } = ctx.state;
  const { end } = followers[follower]!;
  ctx.cancelTimer(`fetch of ${follower}`);
  ctx.set({ fetches: without(fetches, follower) });
  ctx.send(follower, 'Fetched', { epoch, from: end + 1, records: log.slice(end), highWatermark });
}

/** KIP-101: responds with the latest epoch up to the requested one, and the offset at which it ends. */
export function onOffsetForLeaderEpoch(
  ctx: BrokerContext,
  follower: string,
  { currentEpoch, epoch }: Messages['OffsetForLeaderEpoch'],
): void {
  if (currentEpoch !== ctx.state.epoch) return ctx.ignore('another epoch');
  const { log } = ctx.state;
  const end = epochEndOffset(log, epoch);
  ctx.send(follower, 'EpochEnd', { epoch: log[end - 1]?.epoch ?? 0, end, currentEpoch });
}

/** Commits the records that all in-sync replicas have, including the replicas that are proposed for the ISR. */
export function advanceHighWatermark(ctx: BrokerContext): void {
  if (isUnderMinIsr(ctx)) {
    rejectWaiting(ctx);
    // KIP-966: nothing is committed while the ISR is too small.
    if (ctx.params.eligible) return;
  }
  const { isr, asked: proposedIsr, highWatermark, log } = ctx.state;
  const replicated = Math.min(log.length, ...[...isr, ...proposedIsr].map((replica) => logEndOffset(ctx, replica)));
  if (replicated > highWatermark) {
    ctx.set({ highWatermark: replicated });
    for (const { value } of log.slice(highWatermark, replicated)) ctx.decide(value);
  }
  acknowledgeCommitted(ctx);
}

/** Fails the pending writes with `acks=all` (NOT_ENOUGH_REPLICAS_AFTER_APPEND). Their records stay in the log. */
function rejectWaiting(ctx: BrokerContext): void {
  const { waiting } = ctx.state;
  ctx.set({ waiting: [] });
  for (const { client, write } of waiting) ctx.send(client, 'NotEnoughReplicas', { id: write, afterAppend: true });
}

function logEndOffset(ctx: BrokerContext, replica: string): number {
  return replica === ctx.self ? ctx.state.log.length : ctx.state.followers[replica]!.end;
}

function acknowledgeCommitted(ctx: BrokerContext): void {
  const { highWatermark, waiting } = ctx.state;
  const committed = waiting.filter(({ position }) => position <= highWatermark);
  if (committed.length === 0) return;
  ctx.set({ waiting: waiting.filter(({ position }) => position > highWatermark) });
  for (const { client, write } of committed) ctx.send(client, 'Produced', { id: write });
}

function scheduleIsrCheck(ctx: BrokerContext): void {
  ctx.setTimer('isr', Math.ceil(ctx.params.lagTimeMax / 2));
}

/** Retries a pending proposal, or removes the followers that are behind and have not caught up for `lagTimeMax`. */
export function onIsrCheck(ctx: BrokerContext): void {
  scheduleIsrCheck(ctx);
  const { asked: proposedIsr, followers, isr, log } = ctx.state;
  if (proposedIsr.length > 0) return sendAlterPartition(ctx);
  const behind = isr.filter((replica) => logEndOffset(ctx, replica) < log.length);
  if (behind.length === 0) return;
  const nowUs = ctx.clock('monotonic').readingUs;
  const outOfSync = behind.filter((follower) => nowUs - followers[follower]!.caughtUpUs > ctx.params.lagTimeMax);
  if (outOfSync.length > 0) proposeIsr(ctx, without(isr, ...outOfSync));
}

/** Only the controller can change the ISR. At most one proposal is in flight. */
function proposeIsr(ctx: BrokerContext, isr: readonly string[]): void {
  if (ctx.state.asked.length > 0) return;
  ctx.set({ asked: isr });
  sendAlterPartition(ctx);
}

function sendAlterPartition(ctx: BrokerContext): void {
  const { asked: isr, epoch } = ctx.state;
  const version = isImplicitChange(ctx.state, isr) ? {} : { partitionEpoch: partitionEpochOf(ctx, ctx.state) };
  for (const controller of ctx.nodes('controller')) ctx.send(controller, 'AlterPartition', { epoch, isr, ...version });
}
