/** Producers and consumers send their requests to the leader, and try the next broker after a timeout. */
import type { Message, Process } from '../../../kernel/api/process';
import { acceptResponse, expireRequest, sendRequest } from '../../parts/calls';
import type { OperationOf } from '../../parts/handler-types';
import type { ClientContext, ClientState, Messages, Operations, Params } from './state';

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ waiting: {}, leader: '', silent: '', offset: 0 }),
  stable: ['offset'],

  onInvoke(ctx, { id, name, args }: OperationOf<Operations>) {
    if (name === 'dequeue') return sendRequest(ctx, id, leaderOf(ctx), 'Poll', { offset: ctx.state.offset });
    if (ctx.params.acks !== '0') return sendRequest(ctx, id, leaderOf(ctx), 'Produce', { value: args.value });
    ctx.send(leaderOf(ctx), 'Produce', { value: args.value, id });
    ctx.return(id, 'ok');
  },

  onMessage(ctx, response: Message<Messages, 'Produced' | 'NotEnoughReplicas' | 'NotLeader' | 'Records'>) {
    const { from, type, body } = response;
    // A redirect to no broker, or to the one that just timed out, is useless: wait for the timeout instead.
    if (type === 'NotLeader' && (body.leader === '' || body.leader === ctx.state.silent))
      return ctx.ignore('names nobody who answers');
    const call = acceptResponse(ctx, response);
    if (call === undefined) return;
    const { operation, attempt } = call;
    if (type === 'NotLeader') return sendRequest(ctx, operation, body.leader, call.type, call.body, { attempt });
    ctx.set({ leader: from, silent: '' });
    if (type === 'NotEnoughReplicas')
      return ctx.return(operation, body.afterAppend === true ? 'unknown' : 'fail', 'not enough replicas');
    if (type === 'Produced') return ctx.return(operation, 'ok');
    // Overlapping polls return the same record, which advances the offset only once.
    if (body.value !== null && call.type === 'Poll' && call.body.offset === ctx.state.offset)
      ctx.set({ offset: ctx.state.offset + 1 });
    ctx.return(operation, 'ok', body.value);
  },

  onTimer(ctx, timer) {
    const { operation, to, type, body, attempt } = expireRequest(ctx, timer);
    if (attempt > ctx.params.retries) return ctx.return(operation, 'unknown');
    const brokers = ctx.nodes('broker');
    ctx.set({ silent: to });
    const next = brokers[(brokers.indexOf(to) + 1) % brokers.length]!;
    sendRequest(ctx, operation, next, type, body, { attempt: attempt + 1 });
  },
};

function leaderOf(ctx: ClientContext): string {
  return ctx.state.leader || ctx.nodes('broker')[0]!;
}
