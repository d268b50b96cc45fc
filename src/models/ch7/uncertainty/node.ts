/** A database node. It is the gateway for its clients, and the leaseholder that stores all versions of some keys. */
import type { Process, Timer } from '../../../kernel/api/process';
import { DUPLICATE } from '../../parts/calls';
import { measureOffsets, onCompare, onCompared } from './clock';
import type { ClientRequest, IgnoreReason, Messages, NodeMessage, Route } from './messages';
import { onGet, onRead, onUncertain, onValue } from './reading';
import type { NodeContext, NodeState, Params } from './state';
import {
  onAsk,
  onFinish,
  onIntend,
  onIntended,
  onIntentTimeout,
  onPut,
  onTransactionTimeout,
  onWrite,
  onWriteTogether,
  startIntentTimer,
} from './writing';

/** The timer `compare` has no data. The others belong to a transaction or to an intent. */
type NodeTimer = Timer<null | { readonly tx: string } | { readonly key: string }>;

export const node: Process<NodeState, Params, Messages> = {
  init: () => ({
    versions: {},
    intents: {},
    committedUs: {},
    clockUs: 0,
    readings: {},
    writings: {},
    held: {},
    restarts: 0,
    aheadUs: {},
    stopped: false,
  }),
  stable: ['versions', 'intents', 'committedUs', 'clockUs', 'restarts'],

  onStart: measureOffsets,

  onRestart(ctx) {
    measureOffsets(ctx);
    for (const key of Object.keys(ctx.state.intents)) startIntentTimer(ctx, key);
  },

  onTimer(ctx, { data }: NodeTimer) {
    if (ctx.state.stopped) return;
    if (data === null) measureOffsets(ctx);
    else if ('tx' in data) onTransactionTimeout(ctx, data.tx, createRoute(ctx));
    else onIntentTimeout(ctx, data.key, createRoute(ctx));
  },

  onMessage(ctx, message: NodeMessage) {
    if (ctx.state.stopped && isClientRequest(message))
      return ctx.send(message.from, 'Stopped', { id: message.body.id });
    if (ctx.state.stopped) return ctx.ignore('has stopped');
    // A write that is applied again gets a new timestamp, and hides the writes in between.
    const reason = message.isDuplicate && isWrite(message) ? DUPLICATE : dispatch(ctx, message, createRoute(ctx));
    if (typeof reason === 'string') ctx.ignore(reason);
  },
};

function isClientRequest(message: NodeMessage): message is ClientRequest {
  return message.type === 'Read' || message.type === 'Write' || message.type === 'WriteTogether';
}

function isWrite({ type }: NodeMessage): boolean {
  return type === 'Write' || type === 'WriteTogether' || type === 'Put';
}

function dispatch(ctx: NodeContext, { from, type, body }: NodeMessage, route: Route): IgnoreReason {
  switch (type) {
    case 'Read':
      return onRead(ctx, from, body, route);
    case 'Get':
      return onGet(ctx, from, body, route);
    case 'Value':
      return onValue(ctx, from, body, route);
    case 'Uncertain':
      return onUncertain(ctx, from, body, route);
    case 'Write':
      return onWrite(ctx, from, body, route);
    case 'Put':
      return onPut(ctx, from, body);
    case 'WriteTogether':
      return onWriteTogether(ctx, from, body, route);
    case 'Intend':
      return onIntend(ctx, from, body, route);
    case 'Intended':
      return onIntended(ctx, body, route);
    case 'Ask':
      return onAsk(ctx, from, body, route);
    case 'Finish':
      return onFinish(ctx, body, route);
    case 'Compare':
      return onCompare(ctx, from, body);
    case 'Compared':
      return onCompared(ctx, from, body);
  }
}

function createRoute(ctx: NodeContext): Route {
  const route: Route = (to, message) => {
    if (to === ctx.self) dispatch(ctx, { ...message, from: message.from ?? ctx.self }, route);
    else ctx.send(to, message.type, message.body);
  };
  return route;
}
