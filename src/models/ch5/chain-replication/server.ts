/**
 * A server of the chain receives updates from its predecessor and forwards them to its successor. The tail responds.
 */
import { appended, withoutFirst } from '../../../base/structures/persistent';
import type { Process } from '../../../kernel/api/process';
import type { TimerOf } from '../../parts/handler-types';
import { byRequest } from './state';
import type { Messages, Params, ServerContext, ServerState } from './state';

export const server: Process<ServerState, Params, Messages> = {
  init: () => ({ place: 'out', before: '', after: '', history: [], acked: 0, queue: [] }),

  onStart(ctx) {
    const chain = ctx.nodes('server');
    const index = chain.indexOf(ctx.self);
    setNeighbours(ctx, { before: chain[index - 1] ?? '', after: chain[index + 1] ?? '' });
  },

  // Servers are fail-stop: a restarted server has lost its history, so it must not rejoin the chain.
  onRestart: (ctx) => ctx.become('out'),

  onMessage(ctx, { from, type, body }) {
    if (ctx.state.place === 'out') return ctx.ignore('has failed and is out');
    switch (type) {
      case 'Ping':
        return ctx.send(from, 'Pong');
      case 'Update':
        return onUpdate(ctx, from, body);
      case 'Query':
        return onQuery(ctx, from, body);
      case 'Forward':
        return onForward(ctx, body);
      case 'Again':
        return repeatResponse(ctx, body.request, body.client);
      case 'Ack':
        return acknowledge(ctx, body.number);
      case 'BecomeHead':
        return onBecomeHead(ctx);
      case 'BecomeTail':
        return onBecomeTail(ctx);
      case 'NewPredecessor':
        return onNewPredecessor(ctx, from, body);
      case 'NewSuccessor':
        return onNewSuccessor(ctx, body);
      default:
        return;
    }
  },

  onTimer(ctx, { name, data }: TimerOf<{ query: { client: string; id: number }; update: null; forward: null }>) {
    if (name === 'query')
      ctx.send(data.client, 'Reply', { id: data.id, value: ctx.state.history.at(-1)?.value ?? null });
    else applyNextUpdate(ctx);
  },
};

const isHead = (ctx: ServerContext): boolean => ctx.state.before === '';
const isTail = (ctx: ServerContext): boolean => ctx.state.after === '';
const lastReceived = ({ history, queue }: ServerState): number => history.length + queue.length;

function onUpdate(ctx: ServerContext, client: string, { id: request, value }: Messages['Update']): void {
  if (!isHead(ctx)) return ctx.ignore('is not the head');
  const { history, queue } = ctx.state;
  if (byRequest.has(queue, request)) return ctx.ignore('works on it already');
  if (byRequest.has(history, request)) return repeatResponse(ctx, request, client);
  ctx.set({ queue: appended(queue, { request, client, value }) });
  ctx.work('update', ctx.params.update);
  if (ctx.params.answers === 'head') ctx.send(client, 'Done', { id: request });
}

function onQuery(ctx: ServerContext, client: string, { id }: Messages['Query']): void {
  if (!isTail(ctx)) return ctx.ignore('is not the tail');
  ctx.work('query', ctx.params.query, { client, id });
}

function onForward(ctx: ServerContext, { number, ...entry }: Messages['Forward']): void {
  const { history, queue } = ctx.state;
  if (number !== lastReceived(ctx.state) + 1)
    return ctx.ignore(number > history.length ? 'something is missing before it' : 'already seen');
  ctx.set({ queue: appended(queue, entry) });
  ctx.work('forward', ctx.params.forward);
}

function applyNextUpdate(ctx: ServerContext): void {
  const entry = ctx.state.queue[0]!;
  ctx.set({ history: appended(ctx.state.history, entry), queue: withoutFirst(ctx.state.queue) });
  if (isTail(ctx)) return commitHistory(ctx);
  ctx.send(ctx.state.after, 'Forward', { number: ctx.state.history.length, ...entry });
}

/** An update that the tail has applied is on every server, so it can be acknowledged. */
function commitHistory(ctx: ServerContext): void {
  const { acked, history } = ctx.state;
  if (ctx.params.answers === 'tail')
    for (const { client, request } of history.slice(acked)) ctx.send(client, 'Done', { id: request });
  acknowledge(ctx, history.length);
}

function acknowledge(ctx: ServerContext, number: number): void {
  if (number <= ctx.state.acked) return;
  ctx.set({ acked: number });
  if (!isHead(ctx)) ctx.send(ctx.state.before, 'Ack', { number });
}

/**
 * Handles the retry of an applied update: the tail repeats its response. If the update has not reached the tail yet,
 * the original response is still to come.
 */
function repeatResponse(ctx: ServerContext, request: number, client: string): void {
  if (!isTail(ctx)) ctx.send(ctx.state.after, 'Again', { request, client });
  else if (byRequest.has(ctx.state.history, request)) ctx.send(client, 'Done', { id: request });
}

function onBecomeHead(ctx: ServerContext): void {
  setNeighbours(ctx, { before: '' });
  for (const client of ctx.nodes('client')) ctx.send(client, 'Chain', { head: ctx.self });
}

function onBecomeTail(ctx: ServerContext): void {
  setNeighbours(ctx, { after: '' });
  commitHistory(ctx);
  for (const client of ctx.nodes('client')) ctx.send(client, 'Chain', { tail: ctx.self });
}

function onNewPredecessor(ctx: ServerContext, master: string, { server }: Messages['NewPredecessor']): void {
  setNeighbours(ctx, { before: server });
  ctx.send(master, 'LastReceived', { number: lastReceived(ctx.state) });
  if (ctx.state.acked > 0) ctx.send(server, 'Ack', { number: ctx.state.acked });
}

function onNewSuccessor(ctx: ServerContext, { server, after }: Messages['NewSuccessor']): void {
  setNeighbours(ctx, { after: server });
  if (!ctx.params.resend) return;
  for (const [i, entry] of ctx.state.history.slice(after).entries())
    ctx.send(server, 'Forward', { number: after + i + 1, ...entry });
}

function setNeighbours(ctx: ServerContext, change: Partial<Pick<ServerState, 'before' | 'after'>>): void {
  const { after, before } = { ...ctx.state, ...change };
  const place = before === '' ? (after === '' ? 'alone' : 'head') : after === '' ? 'tail' : 'middle';
  ctx.set({ ...change, place });
  ctx.become(place);
}
