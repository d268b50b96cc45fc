/**
 * The client side of request and response. A call is a pending request: it ends with its response or with a timeout.
 *
 * Requests and responses carry the id of the operation in the field `id`. It is the same in every attempt, so a server
 * can detect a retry.
 */
import type { Plain, PlainObject } from '../../base/plain';
import { withEntry, withoutEntry } from '../../base/structures/persistent';
import type { Context, MessageTypes, Timer } from '../../kernel/api/process';

/** The reason for ignoring a message that has `isDuplicate`. */
export const DUPLICATE = 'duplicate on this connection';

/** The body of a request without its `id`, which `sendRequest` adds. */
export type RequestBody<B> = B extends unknown ? Omit<B, 'id'> : never;

type Pending<D extends Plain> = {
  readonly operation: number;
  readonly to: string;
  readonly attempt: number;
  readonly timer: number;
  /** Data that the client needs to continue the operation after the response. */
  readonly then?: D;
};

/** A pending request of one of the message types `T`. Testing `type` narrows `body`. `D` is the type of `then`. */
export type Call<M extends MessageTypes = MessageTypes, T extends keyof M = keyof M, D extends Plain = Plain> = {
  readonly [K in T & string]: Pending<D> & { readonly type: K; readonly body: RequestBody<M[K]> };
}[T & string];

/** The pending requests of a client, by operation id. They are stored in the state field `waiting`. */
export type Calls<M extends MessageTypes = MessageTypes, T extends keyof M = keyof M, D extends Plain = Plain> = {
  readonly [operation: string]: Call<M, T, D>;
};

type AnyCall = Pending<Plain> & { readonly type: string; readonly body: PlainObject };
type Caller<C extends AnyCall, M extends MessageTypes> = Context<
  { waiting: { readonly [operation: string]: C } },
  { readonly timeout: number },
  M
>;

/** Sends a request and starts the timer `timeout`, which doubles with each attempt (exponential backoff). */
export function sendRequest<C extends AnyCall, M extends MessageTypes, T extends C['type'] & keyof M>(
  caller: Caller<C, M>,
  operation: number,
  to: string,
  type: T,
  body: RequestBody<M[T]>,
  { attempt = 1, then }: { readonly attempt?: number; readonly then?: C['then'] } = {},
): void {
  // The signature has checked the body against the message type.
  const ctx = caller as Caller<AnyCall, MessageTypes>;
  ctx.send<string>(to, type, { ...body, id: operation });
  let timeoutUs = ctx.params.timeout;
  for (let i = 1; i < attempt; i++) timeoutUs *= 2;
  const timer = ctx.setTimer('timeout', timeoutUs, operation);
  const call = { operation, to, type, body, attempt, timer, ...(then === undefined ? {} : { then }) };
  ctx.set({ waiting: withEntry(ctx.state.waiting, operation, call) });
}

/**
 * Ends and returns the call that a response belongs to. A late response is ignored and returns undefined.
 *
 * If an operation makes several calls, `requestTypes` lists the request types for each response type, so that a
 * duplicate of an earlier response does not end the next call.
 */
export function acceptResponse<C extends AnyCall, M extends MessageTypes>(
  ctx: Caller<C, M>,
  response: { readonly type: string; readonly body: { readonly id: number } },
  requestTypes?: { readonly [responseType: string]: readonly string[] },
): C | undefined {
  const call = ctx.state.waiting[response.body.id];
  if (call === undefined || requestTypes?.[response.type]?.includes(call.type) === false) {
    ctx.ignore('no longer waiting');
    return undefined;
  }
  ctx.cancelTimer(call.timer);
  removeCall(ctx, call);
  return call;
}

/** Ends and returns the call whose timer `timeout` has fired. */
export function expireRequest<C extends AnyCall, M extends MessageTypes>(ctx: Caller<C, M>, timer: Timer): C {
  const call = ctx.state.waiting[Number(timer.data)]!;
  removeCall(ctx, call);
  return call;
}

function removeCall<C extends AnyCall, M extends MessageTypes>(ctx: Caller<C, M>, { operation }: C): void {
  ctx.set({ waiting: withoutEntry(ctx.state.waiting, operation) });
}
