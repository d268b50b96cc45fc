/**
 * The coordinator collects the votes and decides. The transaction commits when the commit record is durable.
 *
 * The forced writes and acknowledgements of each variant follow Lampson and Lomet, "A New Presumed Commit Optimization
 * for Two Phase Commit", §2 and §3.
 */
import type { Context, Message, Process } from '../../../kernel/api/process';
import { DUPLICATE } from '../../parts/calls';
import { forceWrite, LOG, readLog } from './state';
import type { CoordinatorState, Decision, Messages, Params } from './state';

type CoordinatorContext = Context<CoordinatorState, Params, Messages>;

const MIN_RESEND_INTERVAL_US = 100_000;

export const coordinator: Process<CoordinatorState, Params, Messages> = {
  optional: ['silent'],
  retransmissionTimer: 'resend',
  init: () => ({ decision: 'none', client: '', id: 0, yes: [], acks: [] }),
  files: () => ({ [LOG]: [] }),

  onMessage(ctx, { from, type, body, isDuplicate }: Message<Messages, 'Transact' | 'Yes' | 'No' | 'Ack' | 'Inquire'>) {
    switch (type) {
      case 'Transact':
        return onTransact(ctx, from, body, isDuplicate);
      case 'Yes':
        return onYes(ctx, from);
      case 'No':
        return onNo(ctx, from);
      case 'Ack':
        return onAck(ctx, from);
      case 'Inquire':
        return onInquire(ctx, from);
    }
  },

  onTimer(ctx, { name }) {
    if (name === 'resend') return abortSilent(ctx, ctx.state.silent!);
    if (ctx.state.decision === 'none') decide(ctx, name === 'decide' ? 'committed' : 'aborted');
  },

  onRestart(ctx) {
    const records = readLog(ctx.disk);
    if (records.includes('commit')) {
      ctx.set({ decision: 'committed', yes: ctx.nodes('participant') });
      // The acknowledgements were lost in the crash, so Commit is sent again. Presumed commit does not need them.
      if (!records.includes('end') && ctx.params.variant !== 'presumed-commit') broadcast(ctx, 'Commit');
    } else if (records.length > 0) {
      ctx.set({ decision: 'aborted' });
      if (!records.includes('end')) abortSilent(ctx, ctx.nodes('participant'));
    }
  },
};

function onTransact(ctx: CoordinatorContext, client: string, { id }: Messages['Transact'], isDuplicate = false): void {
  if (ctx.state.client !== '') return ctx.ignore('one transaction is enough here');
  // A restart has aborted the transaction by presumption. A second attempt would count the late votes of the first.
  if (isDuplicate) return ctx.ignore(DUPLICATE);
  ctx.set({ client, id });
  // Without this record, a transaction that is interrupted by a crash would be presumed committed.
  if (ctx.params.variant === 'presumed-commit') forceWrite(ctx.disk, 'begin');
  broadcast(ctx, 'Prepare');
  ctx.setTimer('votes', ctx.params.timeout);
}

function onYes(ctx: CoordinatorContext, from: string): void {
  // The vote has crossed the Abort. If that is lost, the participant will inquire.
  if (removeSilent(ctx, from)) return ctx.ignore('has decided');
  // A late vote does not count, but its sender is in doubt and needs the decision.
  if (!isCollectingVotes(ctx.state)) return sendDecision(ctx, from);
  if (ctx.state.yes.includes(from)) return ctx.ignore('has counted this vote');
  const participants = ctx.nodes('participant');
  const yes = [...ctx.state.yes, from];
  ctx.set({ yes });
  ctx.quorum('votes', yes, participants.length, participants);
  if (yes.length === participants.length) ctx.work('decide', ctx.params.write);
}

function onNo(ctx: CoordinatorContext, from: string): void {
  removeSilent(ctx, from);
  if (ctx.state.decision !== 'none') return ctx.ignore('has decided');
  decide(ctx, 'aborted', from);
}

/** After the last acknowledgement the coordinator may forget the transaction. The end record is not forced. */
function onAck(ctx: CoordinatorContext, from: string): void {
  removeSilent(ctx, from);
  const acks = [...new Set([...ctx.state.acks, from])];
  ctx.set({ acks });
  const { yes, silent = [] } = ctx.state;
  const records = readLog(ctx.disk);
  const isAcknowledged = silent.length === 0 && yes.every((participant) => acks.includes(participant));
  if (isAcknowledged && records.length > 0 && !records.includes('end')) ctx.disk.append(LOG, 'end');
}

function onInquire(ctx: CoordinatorContext, from: string): void {
  if (isCollectingVotes(ctx.state)) return ctx.ignore('has not decided yet');
  removeSilent(ctx, from);
  sendDecision(ctx, from);
}

function isCollectingVotes({ decision, client }: CoordinatorState): boolean {
  return decision === 'none' && client !== '';
}

/** `noVoter` is a participant that voted No. It has already aborted, so it is not sent the decision. */
function decide(ctx: CoordinatorContext, decision: Decision, noVoter?: string): void {
  const { client, id, yes } = ctx.state;
  ctx.cancelTimer('votes');
  ctx.cancelTimer('decide');
  if (decision === 'committed') forceWrite(ctx.disk, 'commit');
  else if (ctx.params.variant === 'presumed-nothing') forceWrite(ctx.disk, 'abort');
  ctx.set({ decision });
  ctx.decide(decision);
  for (const participant of yes) if (participant !== noVoter) sendDecision(ctx, participant);
  const silent = ctx.nodes('participant').filter((each) => each !== noVoter && !yes.includes(each));
  if (silent.length > 0) abortSilent(ctx, silent);
  if (client !== '') ctx.send(client, 'Result', { id, decision });
}

/** A participant that has not received Prepare never inquires, so Abort is repeated until the participant responds. */
function abortSilent(ctx: CoordinatorContext, silent: readonly string[]): void {
  ctx.set({ silent });
  for (const participant of silent) ctx.send(participant, 'Abort');
  ctx.setTimer('resend', Math.max(2 * ctx.params.timeout, MIN_RESEND_INTERVAL_US));
}

/** Records a response from a participant. Returns whether it had been silent. */
function removeSilent(ctx: CoordinatorContext, participant: string): boolean {
  if (ctx.state.silent?.includes(participant) !== true) return false;
  const silent = ctx.state.silent.filter((each) => each !== participant);
  ctx.set({ silent });
  if (silent.length === 0) ctx.cancelTimer('resend');
  return true;
}

/** A transaction of which the coordinator has no record is presumed aborted. */
function sendDecision(ctx: CoordinatorContext, to: string): void {
  ctx.send(to, ctx.state.decision === 'committed' ? 'Commit' : 'Abort');
}

function broadcast(ctx: CoordinatorContext, type: 'Prepare' | 'Commit'): void {
  for (const participant of ctx.nodes('participant')) ctx.send(participant, type);
}
