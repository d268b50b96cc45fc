/**
 * A replica of the register. Only the mode `refuse` is linearizable. It uses the two phases of Attiya, Bar-Noy and
 * Dolev: query a majority, then store the newest value on a majority. The mode `follow` runs writes through the same
 * phases, with the first replica as the only voter.
 */
import type { Process } from '../../../kernel/api/process';
import type { TimerOf } from '../../parts/handler-types';
import { isNewer } from '../../parts/tags';
import type { Messages, Params, ReplicaContext, ReplicaState, Round, Tagged } from './state';

const INITIAL: Tagged = { value: null, tag: { count: 0, by: '' } };

export const replica: Process<ReplicaState, Params, Messages> = {
  init: () => ({ ...INITIAL, given: 0, written: [], rounds: {} }),
  stable: ['value', 'tag', 'given', 'written'],

  onStart(ctx) {
    const { mode, gossip } = ctx.params;
    if (mode === 'answer' || (mode === 'follow' && isFirst(ctx))) ctx.setTimer('gossip', gossip);
  },

  onMessage(ctx, { from, type, body, isDuplicate }) {
    // A request starts at most one round, also across a restart. A second round would apply a write again, or count the
    // late responses to the first round, which have the same id.
    if (type === 'Write' || type === 'Read') {
      const needsRound = type === 'Write' || ctx.params.mode === 'refuse';
      if (isKnown(ctx.state, body.id) || (needsRound && isDuplicate)) return ctx.ignore('knows that');
    }
    switch (type) {
      case 'Read':
        return onRead(ctx, from, body);
      case 'Write':
        return onWrite(ctx, from, body);
      case 'Get':
        return ctx.send(from, 'Got', { id: body.id, ...storedValue(ctx.state) });
      case 'Put':
        storeIfNewer(ctx, body);
        return ctx.send(from, 'Stored', { id: body.id });
      case 'Got':
        return countVote(ctx, 'get', from, body.id, { value: body.value, tag: body.tag });
      case 'Stored':
        return countVote(ctx, 'put', from, body.id);
      case 'Gossip':
        return storeIfNewer(ctx, body);
      default:
        return;
    }
  },

  onTimer(ctx, { name, data }: TimerOf<{ timeout: number; gossip: null }>) {
    if (name === 'timeout') onTimeout(ctx, data);
    else gossip(ctx);
  },
};

const isKnown = ({ rounds, written }: ReplicaState, id: number): boolean =>
  rounds[id] !== undefined || written.includes(id);
const isFirst = (ctx: ReplicaContext): boolean => ctx.nodes('replica')[0] === ctx.self;
const storedValue = ({ value, tag }: ReplicaState): Tagged => ({ value, tag });

function onRead(ctx: ReplicaContext, client: string, { id }: Messages['Read']): void {
  if (ctx.params.mode === 'refuse') startRound(ctx, id, { client, write: null });
  else ctx.send(client, 'Value', { id, value: ctx.state.value });
}

function onWrite(ctx: ReplicaContext, client: string, { id, value }: Messages['Write']): void {
  if (ctx.params.mode !== 'answer') return startRound(ctx, id, { client, write: value });
  storeIfNewer(ctx, { value, tag: { count: ctx.state.tag.count + 1, by: ctx.self } });
  ctx.set({ written: [...ctx.state.written, id] });
  ctx.send(client, 'Written', { id });
}

function gossip(ctx: ReplicaContext): void {
  if (ctx.state.tag.count > 0)
    for (const peer of ctx.nodes('replica')) if (peer !== ctx.self) ctx.send(peer, 'Gossip', storedValue(ctx.state));
  ctx.setTimer('gossip', ctx.params.gossip);
}

function storeIfNewer(ctx: ReplicaContext, { value, tag }: Tagged): void {
  if (isNewer(tag, ctx.state.tag)) ctx.set({ value, tag });
}

/** Returns the replicas that count towards a quorum. */
function voters(ctx: ReplicaContext): readonly string[] {
  const all = ctx.nodes('replica');
  return ctx.params.mode === 'follow' ? all.slice(0, 1) : all;
}

function startRound(ctx: ReplicaContext, id: number, request: Pick<Round, 'client' | 'write'>): void {
  const timer = ctx.setTimer('timeout', ctx.params.timeout, id);
  startPhase(ctx, id, { ...request, timer, phase: 'get', newest: INITIAL, votes: [] });
}

function startPhase(ctx: ReplicaContext, id: number, round: Round): void {
  const { phase, newest } = round;
  ctx.set({ rounds: { ...ctx.state.rounds, [id]: round } });
  for (const voter of voters(ctx)) {
    if (voter === ctx.self) continue;
    if (phase === 'get') ctx.send(voter, 'Get', { id });
    else ctx.send(voter, 'Put', { id, ...newest });
  }
  if (!voters(ctx).includes(ctx.self)) return;
  if (phase === 'put') storeIfNewer(ctx, newest);
  countVote(ctx, phase, ctx.self, id, phase === 'get' ? storedValue(ctx.state) : undefined);
}

function countVote(
  ctx: ReplicaContext,
  phase: Round['phase'],
  from: string,
  id: number,
  reported: Tagged = INITIAL,
): void {
  const before = ctx.state.rounds[id];
  if (before?.phase !== phase) return ctx.ignore('no longer waiting');
  if (before.votes.includes(from)) return ctx.ignore('already counted');
  const round: Round = {
    ...before,
    votes: [...before.votes, from],
    newest: isNewer(reported.tag, before.newest.tag) ? reported : before.newest,
  };
  ctx.set({ rounds: { ...ctx.state.rounds, [id]: round } });
  const majority = Math.floor(voters(ctx).length / 2) + 1;
  ctx.quorum(`${phase} ${id}`, round.votes, majority, voters(ctx));
  if (round.votes.length < majority) return;
  if (phase === 'get') return startPutPhase(ctx, id, round);
  ctx.cancelTimer(round.timer);
  endRound(ctx, id);
  if (round.write === null) ctx.send(round.client, 'Value', { id, value: round.newest.value });
  else ctx.send(round.client, 'Written', { id });
}

/** A read writes back the value that it found; otherwise a later read could return an older one. */
function startPutPhase(ctx: ReplicaContext, id: number, round: Round): void {
  const { newest, write } = round;
  const count = Math.max(newest.tag.count, ctx.state.given) + 1;
  if (write !== null) ctx.set({ given: count });
  startPhase(ctx, id, {
    ...round,
    phase: 'put',
    votes: [],
    newest: write === null ? newest : { value: write, tag: { count, by: ctx.self } },
  });
}

function onTimeout(ctx: ReplicaContext, id: number): void {
  const round = ctx.state.rounds[id]!;
  endRound(ctx, id);
  // A write that was sent to other replicas may still take effect.
  ctx.send(round.client, 'Refuse', { id, begun: round.write !== null && round.phase === 'put' });
}

function endRound(ctx: ReplicaContext, id: number): void {
  const { [id]: round, ...rounds } = ctx.state.rounds;
  ctx.set({ rounds, ...(round!.write === null ? {} : { written: [...ctx.state.written, id] }) });
}
