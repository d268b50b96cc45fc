/** Log replication: AppendEntries (figure 2), the commitment rule (§5.3, §5.4.2), and applying committed entries. */
import { mergeEntries, termAt } from './log';
import type { Command } from './log';
import type { AppendEntries, AppendEntriesReply } from './messages';
import { adoptTerm, follow } from './roles';
import { peers, quorumSize, respond, servers, syncsInstantly } from './state';
import type { ServerContext, ServerState } from './state';

/** A write of the leader's log up to `index`, started in `term`. */
export type LogSync = { readonly term: number; readonly index: number };

/** Appends a command to the leader's log and replicates it. */
export function appendEntry(ctx: ServerContext, command: Command | null): void {
  ctx.set({ log: [...ctx.state.log, { term: ctx.state.currentTerm, command }] });
  broadcast(ctx);
  if (syncsInstantly(ctx)) advanceCommit(ctx, ctx.state.log.length);
  else syncLeaderLog(ctx);
}

/** Writes the leader's log in parallel with replication. The leader counts toward a quorum only after the write. */
export function syncLeaderLog(ctx: ServerContext): void {
  const { currentTerm: term, log } = ctx.state;
  if (!syncsInstantly(ctx) && log.length > 0) ctx.work('own sync', ctx.params.syncTime, { term, index: log.length });
}

export function onLeaderLogSynced(ctx: ServerContext, { term, index }: LogSync): void {
  const { role, currentTerm, matchIndex } = ctx.state;
  if (role !== 'leader' || currentTerm !== term || index <= (matchIndex[ctx.self] ?? 0)) return;
  ctx.set({ matchIndex: { ...matchIndex, [ctx.self]: index } });
  advanceCommit(ctx, index);
}

export function broadcast(ctx: ServerContext): void {
  for (const server of peers(ctx)) sendEntries(ctx, server);
}

export function onHeartbeatTimeout(ctx: ServerContext): void {
  broadcast(ctx);
  ctx.setTimer('heartbeat', ctx.params.heartbeatInterval);
}

/** Sends all entries from `nextIndex` on. A request without entries is a heartbeat. */
function sendEntries(ctx: ServerContext, server: string): void {
  const { currentTerm, log, nextIndex, commitIndex } = ctx.state;
  const prevLogIndex = nextIndex[server]! - 1;
  ctx.send(server, 'AppendEntries', {
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex)!,
    entries: log.slice(prevLogIndex),
    leaderCommit: commitIndex,
  });
}

/** Figure 2, AppendEntries RPC, receiver implementation; the numbered comments are its steps. */
export function onAppendEntries(ctx: ServerContext, leader: string, request: AppendEntries): void {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (term > ctx.state.currentTerm) adoptTerm(ctx, term);
  if (term < ctx.state.currentTerm) {
    ctx.ignore('stale term'); // 1
    return rejectAppend(ctx, leader, prevLogIndex);
  }
  follow(ctx, leader);
  const { log } = ctx.state;
  if (termAt(log, prevLogIndex) !== prevLogTerm) return rejectAppend(ctx, leader, prevLogIndex); // 2
  ctx.set({ log: mergeEntries(log, prevLogIndex, entries) }); // 3, 4
  const lastNewEntry = prevLogIndex + entries.length;
  respond(ctx, { to: leader, type: 'AppendEntriesReply', body: { term, success: true, index: lastNewEntry } });
  commitTo(ctx, Math.min(leaderCommit, lastNewEntry)); // 5
}

function rejectAppend(ctx: ServerContext, leader: string, prevLogIndex: number): void {
  const body = { term: ctx.state.currentTerm, success: false, index: prevLogIndex };
  respond(ctx, { to: leader, type: 'AppendEntriesReply', body });
}

export function onAppendEntriesReply(
  ctx: ServerContext,
  follower: string,
  { term, success, index }: AppendEntriesReply,
): void {
  if (term > ctx.state.currentTerm) return adoptTerm(ctx, term);
  if (term < ctx.state.currentTerm || ctx.state.role !== 'leader') return ctx.ignore('stale term');
  const { nextIndex, matchIndex } = ctx.state;
  if (!success) {
    if (nextIndex[follower] !== index + 1) return ctx.ignore('already corrected');
    // A rejection carries the follower's term, so it may respond to a request of an earlier term. The logs match up to
    // `matchIndex`, so a rejection there is such a response. Above it, a needless retry is harmless.
    if (index <= matchIndex[follower]!) return ctx.ignore('response to an earlier request');
    ctx.set({ nextIndex: { ...nextIndex, [follower]: index } });
    return sendEntries(ctx, follower);
  }
  if (index < matchIndex[follower]!) return ctx.ignore('already known');
  const hasAdvanced = index > matchIndex[follower]!;
  ctx.set({ matchIndex: { ...matchIndex, [follower]: index }, nextIndex: { ...nextIndex, [follower]: index + 1 } });
  if (hasAdvanced) advanceCommit(ctx, index);
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term ==
 * currentTerm: set commitIndex = N" (figure 2, leaders). `index` is the new `matchIndex` of one server.
 */
function advanceCommit(ctx: ServerContext, index: number): void {
  const { currentTerm, log, commitIndex } = ctx.state;
  if (index <= commitIndex) return;
  const replicas = servers(ctx).filter((server) => matchIndexOf(ctx, server) >= index);
  const need = quorumSize(ctx);
  ctx.quorum({ term: currentTerm, index }, replicas, need, servers(ctx));
  if (replicas.length < need) {
    // A server that has this entry also has the earlier ones, and one of those may have reached a quorum.
    const highest = quorumMatchIndex(ctx);
    if (highest > commitIndex && canCommitByCounting(ctx, highest)) advanceCommit(ctx, highest);
    return;
  }
  if (!canCommitByCounting(ctx, index)) {
    if (replicas.length === need)
      ctx.note(
        `entry ${index} is on ${replicas.length} servers, but it is of term ${termAt(log, index)}: not committed by counting (§5.4.2)`,
      );
    return;
  }
  commitTo(ctx, index);
}

/** §5.4.2: a leader commits only entries of its own term by counting replicas. */
function canCommitByCounting(ctx: ServerContext, index: number): boolean {
  return !ctx.params.onlyCurrentTerm || termAt(ctx.state.log, index) === ctx.state.currentTerm;
}

/** Returns the highest index that a quorum has stored. */
function quorumMatchIndex(ctx: ServerContext): number {
  const indexes = servers(ctx).map((server) => matchIndexOf(ctx, server));
  return indexes.sort((a, b) => b - a)[quorumSize(ctx) - 1] ?? 0;
}

/** Returns the highest index that the leader knows to be durable on a server, including itself. */
function matchIndexOf(ctx: ServerContext, server: string): number {
  return server === ctx.self && syncsInstantly(ctx) ? ctx.state.log.length : (ctx.state.matchIndex[server] ?? 0);
}

/** Sets `commitIndex` and applies the newly committed entries to the state machine (figure 2, all servers). */
function commitTo(ctx: ServerContext, commitIndex: number): void {
  const { log, lastApplied, role } = ctx.state;
  if (commitIndex <= ctx.state.commitIndex) return;
  const entries = log.slice(lastApplied, commitIndex);
  let machine: StateMachine = ctx.state;
  for (const { command } of entries) machine = applyCommand(machine, command);
  ctx.set({ commitIndex, lastApplied: commitIndex, values: machine.values, sessions: machine.sessions });
  entries.forEach(({ term, command }, i) => {
    ctx.decide({ index: lastApplied + 1 + i, term, command });
    if (role === 'leader' && command !== null) replyToClient(ctx, command);
  });
}

type StateMachine = Pick<ServerState, 'values' | 'sessions'>;

/** Executes a command, unless the session shows that it is a duplicate (§8). */
function applyCommand({ values, sessions }: StateMachine, command: Command | null): StateMachine {
  if (command === null) return { values, sessions };
  const { client, serial, op, key, value } = command;
  if ((sessions[client]?.serial ?? 0) >= serial) return { values, sessions };
  const before = values[key] ?? [];
  const result = op === 'put' ? [value!] : op === 'append' ? [...before, value!] : before;
  return {
    values: op === 'get' ? values : { ...values, [key]: result },
    sessions: { ...sessions, [client]: { serial, result } },
  };
}

/** Sends the result of a command, if it is the client's most recent one. */
export function replyToClient(ctx: ServerContext, { client, serial }: Command): void {
  const session = ctx.state.sessions[client];
  if (session?.serial === serial) ctx.send(client, 'ClientReply', { serial, result: session.result });
}
