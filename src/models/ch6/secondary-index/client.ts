/** A client sends each request to the shards that it needs, and waits for all of them. */
import { withEntry, withoutEntry } from '../../../base/structures/persistent';
import type { Message, Process, Timer } from '../../../kernel/api/process';
import type { OperationOf } from '../../parts/handler-types';
import { shardOf } from './state';
import type { ClientState, Messages, Operations, Params } from './state';

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ requests: {} }),

  onInvoke(ctx, operation: OperationOf<Operations>) {
    const { id, name, args } = operation;
    const missing = recipientsOf(operation, ctx.nodes('shard'), ctx.params);
    for (const shard of missing) {
      if (name === 'put') ctx.send(shard, 'Put', { id, ...args });
      else ctx.send(shard, 'Query', { id, ...args });
    }
    const timer = ctx.setTimer('timeout', ctx.params.timeout, id);
    ctx.set({ requests: withEntry(ctx.state.requests, id, { missing, keys: name === 'put' ? null : [], timer }) });
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Stored' | 'Matches'>) {
    const { requests } = ctx.state;
    const request = requests[body.id];
    if (!request?.missing.includes(from)) return ctx.ignore('no longer waiting');
    const missing = request.missing.filter((shard) => shard !== from);
    const keys = type === 'Matches' ? [...request.keys!, ...body.keys].sort() : null;
    if (missing.length > 0) return ctx.set({ requests: withEntry(requests, body.id, { ...request, missing, keys }) });
    ctx.cancelTimer(request.timer);
    ctx.set({ requests: withoutEntry(requests, body.id) });
    ctx.return(body.id, 'ok', keys ?? undefined);
  },

  onTimer(ctx, { data: id }: Timer<number>) {
    const isWrite = ctx.state.requests[id]!.keys === null;
    ctx.set({ requests: withoutEntry(ctx.state.requests, id) });
    ctx.return(id, isWrite ? 'unknown' : 'fail');
  },
};

function recipientsOf(
  { name, args }: OperationOf<Operations>,
  shards: readonly string[],
  { index }: Params,
): readonly string[] {
  if (name === 'put') return [shardOf(args.key, shards)];
  return index === 'local' ? shards : [shardOf(args.term, shards)];
}
