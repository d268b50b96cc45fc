/**
 * A client sends each request to the slot's owner according to its cached map. It follows redirects with the same
 * request id.
 */
import type { Message, Process } from '../../../kernel/api/process';
import { acceptResponse, expireRequest, sendRequest } from '../../parts/calls';
import type { RequestBody } from '../../parts/calls';
import type { OperationOf } from '../../parts/handler-types';
import { slotOf } from './state';
import type { ClientContext, ClientState, KeyRequest, Messages, Operations, Params, Request } from './state';

export const client: Process<ClientState, Params, Messages> = {
  init: () => ({ waiting: {}, map: {} }),

  onInvoke(ctx, { id, name, args }: OperationOf<Operations, 'add' | 'get'>) {
    sendToOwner(ctx, id, name === 'add' ? 'Add' : 'Get', args, 1);
  },

  onMessage(ctx, response: Message<Messages, 'Answer' | 'Moved' | 'Ask'>) {
    // A target that has received no key yet redirects back to the source. Following that would loop without a limit, so
    // the client waits for its timeout and retries.
    if (response.type === 'Moved' && ctx.state.waiting[response.body.id]?.body.asking === true)
      return ctx.ignore('redirect loop');
    const call = acceptResponse(ctx, response);
    if (call === undefined) return;
    const { operation, type, body, attempt } = call;
    if (response.type === 'Answer') return ctx.return(operation, 'ok', response.body.total);
    const { node } = response.body;
    // `Ask` redirects only this request: the old node still owns the slot and has the rest of its keys.
    if (response.type === 'Ask') return sendRequest(ctx, operation, node, type, { ...body, asking: true }, { attempt });
    ctx.set({ map: { ...ctx.state.map, [slotOf(body.key, ctx.params)]: node } });
    sendToOwner(ctx, operation, type, body, attempt);
  },

  onTimer(ctx, timer) {
    const { operation, type, body, attempt } = expireRequest(ctx, timer);
    if (attempt > ctx.params.retries) return ctx.return(operation, 'unknown');
    sendToOwner(ctx, operation, type, body, attempt + 1);
  },
};

/** Sends a request to the owner of its slot according to the client's map. */
function sendToOwner(
  ctx: ClientContext,
  operation: number,
  type: Request['type'],
  { asking: _, ...body }: RequestBody<KeyRequest>,
  attempt: number,
): void {
  const node = ctx.state.map[slotOf(body.key, ctx.params)] ?? ctx.nodes('node')[0]!;
  sendRequest(ctx, operation, node, type, body, { attempt });
}
