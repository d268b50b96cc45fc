/** Leader election: RequestVote (figure 2), the election restriction (§5.4.1), and pre-vote (dissertation, §9.6). */
import { isUpToDate, termAt } from './log';
import type { PreVote, PreVoteReply, RequestVote, RequestVoteReply } from './messages';
import { appendEntry, broadcast, syncLeaderLog } from './replication';
import { adoptTerm, initialLeaderState, restartElectionTimer, transitionTo } from './roles';
import { peers, quorumSize, respond, servers } from './state';
import type { ServerContext } from './state';

export function onElectionTimeout(ctx: ServerContext): void {
  if (ctx.params.preVote) startPreVote(ctx);
  else startElection(ctx);
}

/**
 * Figure 2, candidates: "increment currentTerm, vote for self, reset election timer, send RequestVote to all other
 * servers".
 */
function startElection(ctx: ServerContext): void {
  const term = ctx.state.currentTerm + 1;
  transitionTo(ctx, 'candidate', { currentTerm: term, votedFor: ctx.self, votes: { [ctx.self]: true }, leader: null });
  ctx.vote(term, ctx.self, true);
  restartElectionTimer(ctx);
  if (hasQuorum(ctx, term)) return becomeLeader(ctx);
  requestVotes(ctx);
}

function startPreVote(ctx: ServerContext): void {
  transitionTo(ctx, 'pre-candidate', { votes: { [ctx.self]: true }, leader: null });
  restartElectionTimer(ctx);
  if (hasQuorum(ctx, { preVote: ctx.state.currentTerm + 1 })) return startElection(ctx);
  requestVotes(ctx);
}

/** Requests a vote from each server that has not replied, and schedules a retry, because messages get lost (§5.1). */
export function requestVotes(ctx: ServerContext): void {
  const { role, currentTerm, log, votes } = ctx.state;
  const lastEntry = { lastLogIndex: log.length, lastLogTerm: termAt(log, log.length)! };
  for (const server of peers(ctx)) {
    if (votes[server] !== undefined) continue;
    if (role === 'candidate') ctx.send(server, 'RequestVote', { term: currentTerm, ...lastEntry });
    else ctx.send(server, 'PreVote', { term: currentTerm + 1, ...lastEntry });
  }
  ctx.cancelTimer('ask again');
  ctx.setTimer('ask again', ctx.params.heartbeatInterval);
}

export function onRequestVote(
  ctx: ServerContext,
  candidate: string,
  { term, lastLogIndex, lastLogTerm }: RequestVote,
): void {
  if (term > ctx.state.currentTerm) adoptTerm(ctx, term);
  const { currentTerm, log } = ctx.state;
  if (term < currentTerm) ctx.ignore('stale term');
  const voteGranted = canVoteFor(ctx, candidate, term) && isUpToDate(log, lastLogTerm, lastLogIndex);
  ctx.vote(term, candidate, voteGranted);
  if (voteGranted) {
    ctx.set({ votedFor: candidate });
    restartElectionTimer(ctx);
  }
  respond(ctx, { to: candidate, type: 'RequestVoteReply', body: { term: currentTerm, voteGranted } });
}

export function onRequestVoteReply(ctx: ServerContext, voter: string, { term, voteGranted }: RequestVoteReply): void {
  if (term > ctx.state.currentTerm) return adoptTerm(ctx, term);
  if (term < ctx.state.currentTerm) return ctx.ignore('stale term');
  if (ctx.state.role !== 'candidate') return ctx.ignore('election is over');
  // A vote is never withdrawn, so a refusal from this voter responds to a request of an earlier term.
  if (!voteGranted && ctx.state.votes[voter] === true) return ctx.ignore('response to an earlier request');
  if (recordVote(ctx, voter, voteGranted) && hasQuorum(ctx, term)) becomeLeader(ctx);
}

/**
 * Grants a pre-vote if the server would grant the real vote and has not heard from a leader within the minimum election
 * timeout. This keeps a disconnected server from disrupting a working leader.
 */
export function onPreVote(ctx: ServerContext, candidate: string, { term, lastLogIndex, lastLogTerm }: PreVote): void {
  const { currentTerm, log } = ctx.state;
  const voteGranted =
    canVoteFor(ctx, candidate, term) && isUpToDate(log, lastLogTerm, lastLogIndex) && !hasLiveLeader(ctx);
  ctx.vote({ preVote: term }, candidate, voteGranted);
  ctx.send(candidate, 'PreVoteReply', { term: currentTerm, asked: term, voteGranted });
}

export function onPreVoteReply(ctx: ServerContext, voter: string, { term, asked, voteGranted }: PreVoteReply): void {
  if (term > ctx.state.currentTerm) return adoptTerm(ctx, term);
  if (asked !== ctx.state.currentTerm + 1) return ctx.ignore('stale term');
  if (ctx.state.role !== 'pre-candidate') return ctx.ignore('election is over');
  if (recordVote(ctx, voter, voteGranted) && hasQuorum(ctx, { preVote: asked })) startElection(ctx);
}

/** Whether the server's vote in a term is still available to the candidate. */
function canVoteFor(ctx: ServerContext, candidate: string, term: number): boolean {
  const { currentTerm, votedFor } = ctx.state;
  return term > currentTerm || (term === currentTerm && (votedFor === null || votedFor === candidate));
}

function hasLiveLeader(ctx: ServerContext): boolean {
  const { role, heardUs } = ctx.state;
  if (role === 'leader') return true;
  return heardUs !== null && ctx.clock('monotonic').readingUs - heardUs < ctx.params.electionTimeoutMin;
}

/** Records a reply. Returns true if it adds a vote. */
function recordVote(ctx: ServerContext, voter: string, voteGranted: boolean): boolean {
  const { votes } = ctx.state;
  if (votes[voter] === voteGranted) {
    ctx.ignore('already counted');
    return false;
  }
  ctx.set({ votes: { ...votes, [voter]: voteGranted } });
  return voteGranted;
}

/** Counts the granted votes and records the count in the trace. */
function hasQuorum(ctx: ServerContext, round: number | { readonly preVote: number }): boolean {
  const granted = Object.keys(ctx.state.votes).filter((voter) => ctx.state.votes[voter]);
  const need = quorumSize(ctx);
  ctx.quorum(round, granted, need, servers(ctx));
  return granted.length >= need;
}

/** "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server" (figure 2, leaders). */
function becomeLeader(ctx: ServerContext): void {
  transitionTo(ctx, 'leader', { leader: ctx.self, votes: {}, ...initialLeaderState(ctx) });
  if (ctx.params.noOp) appendEntry(ctx, null);
  else {
    broadcast(ctx);
    syncLeaderLog(ctx);
  }
  ctx.setTimer('heartbeat', ctx.params.heartbeatInterval);
}
