/**
 * The controller elects the leader of the partition and stores the in-sync replicas (ISR). A single controller decides
 * immediately; several form a Raft quorum (quorum.ts) in which one is active.
 *
 * Nothing is committed while the ISR is too small, so a replica that leaves it then still has all committed records.
 * With `eligible` it becomes an eligible leader replica (ELR, KIP-966). Without it, the last replica is never removed
 * from the ISR, even if it has lost data.
 */
import type { Message, Process, Timer } from '../../../kernel/api/process';
import { isImplicitChange, isUpToDate, partitionEpochField, partitionEpochOf } from './partition-epoch';
import {
  committedState,
  hasQuorum,
  isActive,
  latestState,
  onRaftMessage,
  onRaftTimer,
  propose,
  startRaft,
} from './quorum';
import { effectiveMinIsr, without } from './state';
import type { ControllerContext, ControllerState, Messages, Params, Partition, QuorumMessages } from './state';

/** Prefix of the name of a broker's session timer. */
const SESSION_TIMER = 'silence of ';

export const controller: Process<ControllerState, Params, Messages> = {
  init: () => ({ leader: '', epoch: 0, isr: [], elr: [], last: '', fenced: [] }),
  stable: ['leader', 'epoch', 'isr', 'elr', 'last', 'partitionEpoch', 'quorum'],

  onStart(ctx) {
    const brokers = ctx.nodes('broker');
    if (ctx.state.epoch === 0) ctx.set({ leader: brokers[0]!, epoch: 1, isr: brokers });
    if (hasQuorum(ctx)) startRaft(ctx);
    if (isActive(ctx)) for (const broker of brokers) renewSession(ctx, broker);
  },

  onMessage(ctx, message: Message<Messages, 'AlterPartition' | 'BrokerHeartbeat' | keyof QuorumMessages>) {
    const { from, type, body } = message;
    if (type !== 'AlterPartition' && type !== 'BrokerHeartbeat')
      return stepQuorum(ctx, () => onRaftMessage(ctx, message));
    if (!isActive(ctx)) return ctx.ignore('is not the active controller');
    if (type === 'AlterPartition') onAlterPartition(ctx, from, body);
    else onBrokerHeartbeat(ctx, from, body);
  },

  onTimer(ctx, timer: Timer<string>) {
    if (!timer.name.startsWith(SESSION_TIMER)) stepQuorum(ctx, () => onRaftTimer(ctx, timer));
    else if (isActive(ctx)) fence(ctx, timer.data);
  },
};

/** Runs a Raft handler. It may commit a new partition state, or make this controller the active one. */
function stepQuorum(ctx: ControllerContext, step: () => void): void {
  const wasActive = isActive(ctx);
  step();
  if (!isActive(ctx)) adopt(ctx, committedState(ctx));
  else if (!wasActive) takeOver(ctx);
}

function adopt(ctx: ControllerContext, partition: Partition | undefined): void {
  if (partition === undefined) return;
  ctx.set(partition);
  if (ctx.state.partitionEpoch !== undefined) ctx.set({ partitionEpoch: partitionEpochOf(ctx, partition) });
}

function takeOver(ctx: ControllerContext): void {
  adopt(ctx, latestState(ctx));
  // The new controller has received no heartbeats yet, so every broker gets a full session.
  ctx.set({ fenced: [] });
  for (const broker of ctx.nodes('broker')) renewSession(ctx, broker);
  publish(ctx);
}

function onAlterPartition(ctx: ControllerContext, broker: string, request: Messages['AlterPartition']): void {
  if (broker !== ctx.state.leader || request.epoch !== ctx.state.epoch) return ctx.ignore('older epoch');
  if (!isUpToDate(ctx, ctx.state, request)) {
    ctx.ignore('older partition epoch');
    return sendPartition(ctx, broker);
  }
  setIsr(ctx, without(request.isr, ...ctx.state.fenced));
  publish(ctx);
}

function onBrokerHeartbeat(ctx: ControllerContext, broker: string, heartbeat: Messages['BrokerHeartbeat']): void {
  const { epoch, fenced, leader, partitionEpoch = 0 } = ctx.state;
  const wasFenced = fenced.includes(broker);
  renewSession(ctx, broker);
  if (wasFenced) ctx.set({ fenced: without(fenced, broker) });
  if (heartbeat.restarted === true) onUncleanRestart(ctx, broker);
  else if (leader === '') electLeader(ctx);
  else if (wasFenced) announceReturn(ctx);
  else if (heartbeat.epoch < epoch || (heartbeat.partitionEpoch ?? 0) < partitionEpoch) sendPartition(ctx, broker);
}

/**
 * Starts a new partition epoch for a broker that is back. Heartbeats then reveal a leader that has missed the broker's
 * removal from the ISR, and a request to add the broker that was sent before its failure is rejected.
 */
function announceReturn(ctx: ControllerContext): void {
  advancePartitionEpoch(ctx);
  publish(ctx);
}

function renewSession(ctx: ControllerContext, broker: string): void {
  ctx.cancelTimer(`${SESSION_TIMER}${broker}`);
  ctx.setTimer(`${SESSION_TIMER}${broker}`, ctx.params.session, broker);
}

/**
 * A broker may have lost unflushed records in an unclean shutdown, so its restart counts as a failure, even within its
 * session. KIP-966 removes it from the ISR and the ELR. Without KIP-966, the last member of the ISR stays.
 */
function onUncleanRestart(ctx: ControllerContext, broker: string): void {
  const { elr, isr, leader } = ctx.state;
  if (ctx.params.eligible) ctx.set({ elr: without(elr, broker), isr: without(isr, broker) });
  else if (isr.length > 1) ctx.set({ isr: without(isr, broker) });
  if (leader === broker || leader === '') electLeader(ctx);
  else announceReturn(ctx);
}

/** Fences a broker whose session has expired: it leaves the ISR and cannot be elected. */
function fence(ctx: ControllerContext, broker: string): void {
  const { fenced, isr, leader } = ctx.state;
  ctx.set({ fenced: [...without(fenced, broker), broker] });
  if (isr.includes(broker)) setIsr(ctx, without(isr, broker));
  if (leader === broker) electLeader(ctx);
  else if (isr.includes(broker)) publish(ctx);
}

/** Stores the ISR. While it is below `minInsync`, the replicas that leave it become eligible leaders. */
function setIsr(ctx: ControllerContext, isr: readonly string[]): void {
  const { elr, isr: previous } = ctx.state;
  if (!isImplicitChange(ctx.state, isr)) advancePartitionEpoch(ctx);
  if (!ctx.params.eligible) return ctx.set({ isr: isr.length === 0 ? previous.slice(0, 1) : isr });
  const eligible = isr.length < effectiveMinIsr(ctx) ? without([...elr, ...previous], ...isr) : [];
  ctx.set({ isr, elr: [...new Set(eligible)] });
}

function advancePartitionEpoch(ctx: ControllerContext): void {
  ctx.set({ partitionEpoch: partitionEpochOf(ctx, ctx.state) + 1 });
}

function electLeader(ctx: ControllerContext): void {
  const { elr, epoch, fenced, isr, leader: previous } = ctx.state;
  const lastLeader = previous === '' ? ctx.state.last : previous;
  // If every replica with all committed records has restarted, the last known leader is the best remaining choice.
  const clean = isr.length + elr.length > 0 ? [...isr, ...elr] : [lastLeader];
  const unclean = ctx.params.unclean ? ctx.nodes('broker') : [];
  const [leader = ''] = without([...clean, ...unclean], ...fenced);
  if (leader === '' && previous === '') return;
  ctx.set({
    leader,
    epoch: epoch + 1,
    last: leader === '' ? lastLeader : '',
    ...(leader === '' || isr.includes(leader) ? {} : { isr: [leader], elr: without(elr, leader) }),
  });
  publish(ctx);
}

function partitionState({ state }: ControllerContext): Partition {
  const { leader, epoch, isr, elr, last } = state;
  return { leader, epoch, isr, elr, last, ...partitionEpochField(state) };
}

/** Sends the partition state to one broker. With a quorum, only a committed state may be sent. */
function sendPartition(ctx: ControllerContext, broker: string): void {
  const partition = hasQuorum(ctx) ? committedState(ctx) : partitionState(ctx);
  if (partition !== undefined) ctx.send(broker, 'Partition', partition);
}

/** Sends the partition state to all brokers. With a quorum, it is sent once Raft has committed it. */
function publish(ctx: ControllerContext): void {
  if (hasQuorum(ctx)) return propose(ctx, partitionState(ctx));
  for (const broker of ctx.nodes('broker')) ctx.send(broker, 'Partition', partitionState(ctx));
}
