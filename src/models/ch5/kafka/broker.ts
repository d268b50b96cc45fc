/**
 * A broker takes the role that the controller assigns: it leads the partition, follows the leader, or waits for one.
 */
import type { Process, Timer } from '../../../kernel/api/process';
import { onEpochEnd, onFetched, sendNextRequest, startFollowing } from './follower';
import {
  advanceHighWatermark,
  becomeLeader,
  completeFetch,
  onFetch,
  onIsrCheck,
  onOffsetForLeaderEpoch,
  onPoll,
  onProduce,
} from './leader';
import { flushLog, LOG_FILE } from './log';
import { partitionEpochField, partitionEpochOf } from './partition-epoch';
import type { BrokerContext, BrokerState, Entry, Messages, Params, Partition } from './state';

export const broker: Process<BrokerState, Params, Messages> = {
  optional: ['partitionEpoch', 'truncating'],
  init: () => ({
    role: 'waits',
    leader: '',
    epoch: 0,
    isr: [],
    elr: [],
    log: [],
    highWatermark: 0,
    discarded: [],
    followers: {},
    fetches: [],
    waiting: [],
    asked: [],
  }),
  // Kafka checkpoints the high watermark in a separate file.
  stable: ['highWatermark', 'ledIn'],

  /** The partition starts in a steady state: the first broker is the leader, and all are in sync. */
  onStart(ctx) {
    const isr = ctx.nodes('broker');
    applyPartition(ctx, { leader: isr[0]!, epoch: 1, isr, elr: [], last: '' });
    sendHeartbeat(ctx);
  },

  onRestart(ctx) {
    const log = (ctx.disk.read(LOG_FILE) ?? []) as readonly Entry[];
    ctx.set({ log, highWatermark: Math.min(log.length, ctx.state.highWatermark) });
    sendHeartbeat(ctx);
  },

  onMessage(ctx, { from, type, body }) {
    const isLeader = ctx.state.role === 'leader';
    if (!isLeader && (type === 'Produce' || type === 'Poll'))
      return ctx.send(from, 'NotLeader', { id: body.id, leader: ctx.state.leader });
    if (!isLeader && (type === 'Fetch' || type === 'OffsetForLeaderEpoch')) return ctx.ignore('does not lead');
    switch (type) {
      case 'Partition':
        return onPartition(ctx, body);
      case 'Produce':
        return onProduce(ctx, from, body);
      case 'Poll':
        return onPoll(ctx, from, body);
      case 'Fetch':
        return onFetch(ctx, from, body);
      case 'Fetched':
        return onFetched(ctx, body);
      case 'OffsetForLeaderEpoch':
        return onOffsetForLeaderEpoch(ctx, from, body);
      case 'EpochEnd':
        return onEpochEnd(ctx, body);
      default:
        return;
    }
  },

  onTimer(ctx, { name, data: follower }: Timer<string>) {
    const { role, fetches } = ctx.state;
    switch (name) {
      case 'heartbeat':
        return sendHeartbeat(ctx);
      case 'flush':
        return flushLog(ctx);
      case 'fetch again':
        return role === 'follower' ? sendNextRequest(ctx) : undefined;
      case 'isr':
        return role === 'leader' ? onIsrCheck(ctx) : undefined;
      default:
        // The delayed fetch of this follower has expired.
        return role === 'leader' && fetches.includes(follower) ? completeFetch(ctx, follower) : undefined;
    }
  },
};

/** After a restart the heartbeat has the flag `restarted`, until the broker has accepted a partition state. */
function sendHeartbeat(ctx: BrokerContext): void {
  const { epoch } = ctx.state;
  const body = epoch === 0 ? ({ epoch, restarted: true } as const) : { epoch, ...partitionEpochField(ctx.state) };
  for (const controller of ctx.nodes('controller')) ctx.send(controller, 'BrokerHeartbeat', body);
  ctx.setTimer('heartbeat', ctx.params.heartbeat);
}

function onPartition(ctx: BrokerContext, partition: Partition): void {
  const { epoch, ledIn = 0 } = ctx.state;
  if (partition.epoch < epoch) return ctx.ignore('older epoch');
  if (partition.epoch === epoch && partitionEpochOf(ctx, partition) < partitionEpochOf(ctx, ctx.state))
    return ctx.ignore('older partition epoch');
  // A restarted leader may have lost the end of its log, so it may lead again only in a new epoch.
  if (partition.epoch > epoch && partition.epoch <= ledIn) return ctx.ignore('led in this epoch before its restart');
  if (epoch === 0 && predatesRestart(ctx, partition)) return ctx.ignore('restart not registered yet');
  applyPartition(ctx, partition);
}

/** Whether the state was sent before the controller removed this restarted broker from the ISR and the ELR. */
function predatesRestart(ctx: BrokerContext, { isr, elr }: Partition): boolean {
  // Without an unclean election, a restarted broker leads only if no other replica is in the ISR or the ELR.
  const hasBetterReplica = isr.length > 1 || (elr.length > 0 && !ctx.params.unclean);
  return elr.includes(ctx.self) || (isr.includes(ctx.self) && hasBetterReplica);
}

function applyPartition(ctx: BrokerContext, partition: Partition): void {
  const { leader, epoch, isr, elr } = partition;
  const isNewEpoch = epoch > ctx.state.epoch;
  // A proposed ISR stays pending until a newer state shows that the controller has accepted it or will reject it.
  const isNewer = isNewEpoch || partitionEpochOf(ctx, partition) > partitionEpochOf(ctx, ctx.state);
  ctx.set({ leader, epoch, isr, elr, ...partitionEpochField(partition), asked: isNewer ? [] : ctx.state.asked });
  if (!isNewEpoch) return ctx.state.role === 'leader' ? advanceHighWatermark(ctx) : undefined;
  if (leader === ctx.self) return becomeLeader(ctx);
  ctx.set({ role: leader === '' ? 'waits' : 'follower', waiting: [], fetches: [] });
  ctx.become(ctx.state.role);
  if (leader !== '') startFollowing(ctx);
}
