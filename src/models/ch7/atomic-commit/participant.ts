/** A participant may abort unilaterally until it votes Yes. It then holds its lock until it learns the decision. */
import type { Context, Message, Process } from '../../../kernel/api/process';
import { forceWrite, LOG, readLog } from './state';
import type { Decision, Messages, Params, ParticipantState } from './state';

type ParticipantContext = Context<ParticipantState, Params, Messages>;

export const participant: Process<ParticipantState, Params, Messages> = {
  init: () => ({ state: 'working', holds: 'x', readers: [] }),
  files: () => ({ [LOG]: [] }),

  onStart(ctx) {
    if (ctx.params.patience > 0) ctx.setTimer('patience', ctx.params.patience);
  },

  onRestart(ctx) {
    const records = readLog(ctx.disk);
    if (records.includes('committed')) return finish(ctx, 'committed');
    if (records.includes('aborted') || !records.includes('prepared')) return finish(ctx, 'aborted');
    // A heuristic decision is final: the locks were released, so a restart must not return to the prepared state.
    if (ctx.lie('heuristic-abort') !== undefined) {
      forceWrite(ctx.disk, 'aborted');
      return finish(ctx, 'aborted');
    }
    // The participant voted Yes before the crash, so it is in doubt.
    ctx.set({ state: 'prepared' });
    inquire(ctx);
  },

  onMessage(
    ctx,
    { from, type, body, isRetransmission }: Message<Messages, 'Prepare' | 'Commit' | 'Abort' | 'Inquire' | 'Read'>,
  ) {
    switch (type) {
      case 'Prepare':
        return onPrepare(ctx, from);
      case 'Commit':
        return onDecision(ctx, from, 'committed');
      case 'Abort':
        return onDecision(ctx, from, 'aborted', isRetransmission);
      case 'Inquire':
        return onInquire(ctx, from);
      case 'Read':
        return onRead(ctx, from, body);
    }
  },

  onTimer(ctx, { name }) {
    const { state } = ctx.state;
    if (name === 'patience' && state === 'working') finish(ctx, 'aborted');
    else if (name === 'in doubt' && state === 'prepared') inquire(ctx);
  },
};

function onPrepare(ctx: ParticipantContext, coordinator: string): void {
  const { state } = ctx.state;
  // The vote is already determined, by an earlier Prepare or by a unilateral abort.
  if (state !== 'working') return ctx.send(coordinator, state === 'aborted' ? 'No' : 'Yes');
  if (ctx.params.refuse === ctx.self) {
    if (ctx.params.variant === 'presumed-nothing') forceWrite(ctx.disk, 'aborted');
    finish(ctx, 'aborted');
    return ctx.send(coordinator, 'No');
  }
  ctx.cancelTimer('patience');
  // The vote must survive a crash, because the coordinator may commit on the basis of it.
  forceWrite(ctx.disk, 'prepared');
  ctx.set({ state: 'prepared' });
  ctx.send(coordinator, 'Yes');
  if (ctx.lie('heuristic-abort') !== undefined) return finish(ctx, 'aborted');
  startInDoubtTimer(ctx);
}

/** Handles Commit or Abort, from the coordinator or from another participant. */
function onDecision(ctx: ParticipantContext, from: string, decision: Decision, isRetransmission = false): void {
  const { state } = ctx.state;
  if (state === 'aborted' && decision === 'committed') return ctx.ignore('has aborted');
  // The presumed decision is neither forced nor acknowledged.
  const isPresumed = ctx.params.variant === (decision === 'committed' ? 'presumed-commit' : 'presumed-abort');
  if (state === 'prepared') {
    ctx.cancelTimer('in doubt');
    if (isPresumed) ctx.disk.append(LOG, decision);
    else forceWrite(ctx.disk, decision);
    finish(ctx, decision);
  } else if (state === 'working' && decision === 'aborted') {
    finish(ctx, 'aborted');
  }
  // The coordinator repeats Abort until it has any response. It has none if the vote was not sent, or did not arrive.
  const hasVotedYes = readLog(ctx.disk).includes('prepared');
  const isVoteMissing = isRetransmission && state === 'aborted';
  const needsAck = !isPresumed || !hasVotedYes || isVoteMissing;
  if (needsAck && ctx.nodes('coordinator').includes(from)) ctx.send(from, 'Ack');
}

/** Cooperative termination: sends the decision if it is known. A participant that has not voted aborts first. */
function onInquire(ctx: ParticipantContext, from: string): void {
  if (ctx.state.state === 'prepared') return ctx.ignore('is in doubt itself');
  if (ctx.state.state === 'working') finish(ctx, 'aborted');
  ctx.send(from, ctx.state.state === 'committed' ? 'Commit' : 'Abort');
}

function onRead(ctx: ParticipantContext, client: string, { id }: Messages['Read']): void {
  ctx.set({ readers: [...ctx.state.readers, { client, id }] });
  serveReaders(ctx);
}

function inquire(ctx: ParticipantContext): void {
  const peers = ctx.params.ask ? ctx.nodes('participant').filter((node) => node !== ctx.self) : [];
  for (const node of [...ctx.nodes('coordinator'), ...peers]) ctx.send(node, 'Inquire');
  startInDoubtTimer(ctx);
}

function startInDoubtTimer(ctx: ParticipantContext): void {
  ctx.setTimer('in doubt', 2 * ctx.params.timeout);
}

/** Applies the decision and releases the lock. */
function finish(ctx: ParticipantContext, decision: Decision): void {
  ctx.set({ state: decision, holds: '' });
  serveReaders(ctx);
}

/** Responds to the pending reads unless the row is locked. */
function serveReaders(ctx: ParticipantContext): void {
  const { holds, readers, state } = ctx.state;
  if (holds !== '' || readers.length === 0) return;
  ctx.set({ readers: [] });
  for (const { client, id } of readers) ctx.send(client, 'Value', { id, value: state === 'committed' ? 'new' : 'old' });
}
