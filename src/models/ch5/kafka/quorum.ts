/**
 * The controller quorum (KIP-500, KIP-595): a decision of the active controller takes effect when a majority has stored
 * it, and another controller takes over after a crash. Election and replication reuse the Raft model, with the
 * partition state as the value of each command. In Kafka the other controllers fetch the log; here the leader pushes
 * it, as in Raft.
 */
import type { Plain } from '../../../base/plain';
import type { Message, Timer } from '../../../kernel/api/process';
import type { Messages as RaftMessages } from '../../ch8/raft/messages';
import { server } from '../../ch8/raft/server';
import { initial } from '../../ch8/raft/state';
import type { Params as RaftParams, ServerContext } from '../../ch8/raft/state';
import type { ControllerContext, Partition, QuorumMessages } from './state';

/** Approximately Kafka's controller.quorum.election.timeout.ms and controller.quorum.fetch.timeout.ms. */
const RAFT_PARAMS: RaftParams = {
  electionTimeoutMin: 1_000_000,
  electionTimeoutMax: 2_000_000,
  heartbeatInterval: 500_000,
  syncTime: 0,
  preVote: false,
  onlyCurrentTerm: true,
  noOp: false,
  quorum: 0,
  start: 'leader',
  clientTimeout: 1_000_000,
  clientRetry: 1_000_000,
};
/** The key of the partition state in Raft's state machine. */
const PARTITION_KEY = 'partition';

// Raft declares its values as numbers, but only stores them. Here they are partition states.
const toRaftValue = (partition: Plain): number => partition as number;
const fromRaftValue = (value: Plain | undefined): Partition | undefined => value as Partition | undefined;

export function hasQuorum(ctx: ControllerContext): boolean {
  return ctx.nodes('controller').length > 1;
}

export function isActive(ctx: ControllerContext): boolean {
  return !hasQuorum(ctx) || ctx.state.quorum?.role === 'leader';
}

export function startRaft(ctx: ControllerContext): void {
  const { quorum } = ctx.state;
  if (quorum === undefined) {
    ctx.set({ quorum: initial });
    return server.onStart!(raftContext(ctx));
  }
  // Only Raft's persistent state survives a restart.
  const { currentTerm, votedFor, log } = quorum;
  ctx.set({ quorum: { ...initial, currentTerm, votedFor, log } });
  server.onRestart!(raftContext(ctx));
}

export function onRaftMessage(ctx: ControllerContext, message: Message<RaftMessages>): void {
  server.onMessage!(raftContext(ctx), message);
}

export function onRaftTimer(ctx: ControllerContext, timer: Timer): void {
  server.onTimer!(raftContext(ctx), timer);
}

/** Appends a partition state to the Raft log. The brokers receive it when it is committed. */
export function propose(ctx: ControllerContext, partition: Partition): void {
  const serial = ctx.state.quorum!.log.length + 1;
  const body = { serial, op: 'put', key: PARTITION_KEY, value: toRaftValue(partition) } as const;
  onRaftMessage(ctx, { from: ctx.self, type: 'ClientRequest', body });
}

/** Returns the last partition state that this controller knows to be committed. */
export function committedState(ctx: ControllerContext): Partition | undefined {
  return fromRaftValue(ctx.state.quorum?.values[PARTITION_KEY]?.at(-1));
}

/** Returns the last partition state in this controller's log, which may be uncommitted. */
export function latestState(ctx: ControllerContext): Partition | undefined {
  return fromRaftValue(ctx.state.quorum?.log.at(-1)?.command?.value);
}

/**
 * Adapts a controller's context for a Raft server: its state is the field `quorum`, and its client replies go to the
 * brokers.
 */
function raftContext(ctx: ControllerContext): ServerContext {
  return {
    self: ctx.self,
    params: RAFT_PARAMS,
    disk: ctx.disk,
    get state() {
      return ctx.state.quorum!;
    },
    nodes: () => ctx.nodes('controller'),
    set: (change) => ctx.set({ quorum: { ...ctx.state.quorum!, ...change } }),
    atomically: (effects) => ctx.atomically(effects),
    become: (role) => ctx.become(role),
    send(to, type, ...[body]) {
      if (type !== 'ClientReply')
        return ctx.send(to, type as keyof QuorumMessages, body as QuorumMessages[keyof QuorumMessages]);
      for (const broker of ctx.nodes('broker')) ctx.send(broker, 'Partition', committedState(ctx)!);
    },
    setTimer: (name, afterUs, data) => ctx.setTimer(name, afterUs, data),
    work: (name, forUs, data) => ctx.work(name, forUs, data),
    cancelTimer: (timer) => ctx.cancelTimer(timer),
    clock: (which) => ctx.clock(which),
    random: (below) => ctx.random(below),
    power: (node, on) => ctx.power(node, on),
    return: (operation, status, result, more) => ctx.return(operation, status, result, more),
    vote: (round, candidate, granted) => ctx.vote(round, candidate, granted),
    quorum: (round, votes, need, members) => ctx.quorum(round, votes, need, members),
    // The `Partition` messages to the brokers already show each commit in the trace.
    decide: () => undefined,
    note: (text, see) => ctx.note(text, see),
    ignore: (reason) => ctx.ignore(reason),
    lie: (behaviour) => ctx.lie(behaviour),
  };
}
