/** A node serves the slots that it owns, and can migrate a slot while requests for it arrive. */
import { appended, withEntry } from '../../../base/structures/persistent';
import type { Message, Operation, Process } from '../../../kernel/api/process';
import { parsePairs } from '../../parts/pairs';
import { slotOf } from './state';
import type { Item, Messages, Move, NodeContext, NodeState, Operations, Params, Request } from './state';

/** Interval at which unacknowledged keys are sent again. */
const RESEND_US = 500_000;

export const node: Process<NodeState, Params, Messages> = {
  init: () => ({ items: {}, map: {}, moving: null, steps: 0, arriving: [], taken: {}, held: [], served: null }),
  stable: ['items', 'map', 'moving', 'steps', 'arriving', 'taken'],

  setUp(ctx) {
    if (ctx.self !== ctx.nodes('node')[0]) return;
    ctx.set({
      items: Object.fromEntries(
        [...parsePairs(ctx.params.stock)].map(([key, total]) => [key, { total: Number(total) || 0, done: {} }]),
      ),
    });
  },

  onRestart(ctx) {
    if (ctx.state.moving !== null) sendKeys(ctx);
  },

  onInvoke(ctx, { id, args: { key, to } }: Operation<Operations['move']>) {
    const slot = slotOf(key, ctx.params);
    const isValidTarget = to !== ctx.self && ctx.nodes('node').includes(to);
    const canMove = ctx.state.moving === null && ownerOf(ctx, slot) === ctx.self && isValidTarget;
    if (canMove) startNextStep(ctx, { slot, to, operation: id });
    else ctx.return(id, 'fail', 'cannot move it');
  },

  onMessage(ctx, { from, type, body }: Message<Messages, 'Add' | 'Get' | 'Keys' | 'Taken'>) {
    if (type === 'Keys') onKeys(ctx, from, body);
    else if (type === 'Taken') onTaken(ctx, body);
    else onRequest(ctx, { ...body, type, client: from });
  },

  onTimer: sendKeys,
};

function ownerOf(ctx: NodeContext, slot: number): string {
  return ctx.state.map[slot] ?? ctx.nodes('node')[0]!;
}

function onRequest(ctx: NodeContext, request: Request): void {
  const { items, moving, arriving } = ctx.state;
  const { client, id, key } = request;
  const slot = slotOf(key, ctx.params);
  const owner = ownerOf(ctx, slot);
  if (!ctx.params.redirect) return serve(ctx, request);
  if (owner !== ctx.self)
    return request.asking === true && arriving.includes(slot)
      ? serve(ctx, request)
      : ctx.send(client, 'Moved', { id, slot, node: owner });
  if (moving?.slot !== slot || ctx.params.handover === 'copy-then-switch') return serve(ctx, request);
  if (moving.sent[key] !== undefined) return ctx.set({ held: appended(ctx.state.held, request) });
  if (items[key] !== undefined) return serve(ctx, request);
  ctx.send(client, 'Ask', { id, slot, node: moving.to });
}

function serve(ctx: NodeContext, { client, type, id, key, amount = 0 }: Request): void {
  const item: Item = ctx.state.items[key] ?? { total: 0, done: {} };
  const storedResponse = ctx.params.ids ? item.done[id] : undefined;
  if (type === 'Get' || storedResponse !== undefined)
    return ctx.send(client, 'Answer', { id, total: storedResponse ?? item.total });
  const total = item.total + amount;
  ctx.set({
    items: withEntry(ctx.state.items, key, { total, done: ctx.params.ids ? withEntry(item.done, id, total) : {} }),
    served: { key, total },
  });
  ctx.send(client, 'Answer', { id, total });
}

/** Sends the next key of the slot, or all keys at once. The last step transfers the ownership. */
function startNextStep(ctx: NodeContext, { slot, to, operation }: Pick<Move, 'slot' | 'to' | 'operation'>): void {
  const keys = Object.entries(ctx.state.items).filter(([key]) => slotOf(key, ctx.params) === slot);
  const atOnce = ctx.params.handover === 'copy-then-switch';
  const sent = Object.fromEntries(atOnce ? keys : keys.slice(0, 1));
  const step = ctx.state.steps + 1;
  ctx.set({ steps: step, moving: { slot, to, operation, step, sent, last: atOnce || keys.length <= 1 } });
  sendKeys(ctx);
}

function sendKeys(ctx: NodeContext): void {
  const { to, slot, step, sent, last } = ctx.state.moving!;
  ctx.send(to, 'Keys', { slot, step, items: sent, last });
  ctx.setTimer('again', RESEND_US);
}

function onKeys(ctx: NodeContext, from: string, { slot, step, items, last }: Messages['Keys']): void {
  if (step > (ctx.state.taken[from] ?? 0)) {
    // The slot is migrating back before its own migration was acknowledged. The sender will retry.
    if (ctx.state.moving?.slot === slot) return ctx.ignore('still hands over this slot');
    ctx.set({
      items: { ...ctx.state.items, ...items },
      arriving: [...ctx.state.arriving.filter((each) => each !== slot), ...(last ? [] : [slot])],
      taken: { ...ctx.state.taken, [from]: step },
      ...(last ? { map: { ...ctx.state.map, [slot]: ctx.self } } : {}),
    });
  }
  ctx.send(from, 'Taken', { step });
}

/** Deletes the keys that the target has acknowledged, and redirects the requests that waited for them. */
function onTaken(ctx: NodeContext, { step }: Messages['Taken']): void {
  const { moving, held, items, map } = ctx.state;
  if (moving?.step !== step) return ctx.ignore('knows that already');
  ctx.cancelTimer('again');
  const remaining = Object.fromEntries(Object.entries(items).filter(([key]) => moving.sent[key] === undefined));
  if (moving.last) {
    ctx.set({ items: remaining, moving: null, map: { ...map, [moving.slot]: moving.to } });
    ctx.return(moving.operation, 'ok');
  } else {
    ctx.set({ items: remaining });
    startNextStep(ctx, moving);
  }
  if (held.length === 0) return;
  ctx.set({ held: [] });
  for (const request of held) onRequest(ctx, request);
}
