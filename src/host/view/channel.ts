/**
 * The host's end of the message channel to one view: sends typed messages, and receives typed messages and requests.
 *
 * Incoming messages are validated. Only our own script runs in the page, but it processes data from files, and a bug
 * there must not cause an exception here.
 */
import type { HostMessage, Request, Requests, ViewMessage } from '../../rpc/messages';

/** The part of a webview that the channel needs. */
export interface Transport {
  postMessage(message: unknown): PromiseLike<boolean>;
  onDidReceiveMessage(listener: (message: unknown) => void): { dispose(): void };
}

type Notification = Exclude<ViewMessage, { readonly type: 'request' }>;
type NotificationHandlers = { readonly [M in Notification as M['type']]: (message: M) => void | Promise<void> };
type RequestHandlers = {
  readonly [K in keyof Requests]: (args: Requests[K]['args']) => Requests[K]['result'] | Promise<Requests[K]['result']>;
};
export type ViewHandlers = NotificationHandlers & { readonly requests: RequestHandlers };

/** An expected request failure with a user-facing message, such as a request for an outdated run. It is not logged. */
export class RequestError extends Error {}

type Response =
  | { readonly type: 'response'; readonly result: unknown }
  | { readonly type: 'failure'; readonly message: string };

export interface Channel {
  /** Resolves when the message has reached the page, or to false if the page is hidden or closed. */
  post(message: HostMessage): PromiseLike<boolean>;
  /** Handles a request that the view has not sent yet. */
  respond(request: Request): Promise<Response>;
  dispose(): void;
}

/** Connects handlers to a view. `onError` receives unexpected errors. */
export function openChannel(transport: Transport, handlers: ViewHandlers, onError: (error: unknown) => void): Channel {
  const post = (message: HostMessage): PromiseLike<boolean> => transport.postMessage(message);

  const respond = async ({
    method,
    args,
  }: {
    readonly method?: unknown;
    readonly args?: unknown;
  }): Promise<Response> => {
    try {
      if (!isKeyOf(handlers.requests, method) || args === null || typeof args !== 'object') {
        throw new Error(`unknown request ${String(method)}`);
      }
      const handle = handlers.requests[method] as (args: unknown) => unknown;
      return { type: 'response', result: await handle(args) };
    } catch (error) {
      if (!(error instanceof RequestError)) onError(error);
      return { type: 'failure', message: error instanceof Error ? error.message : String(error) };
    }
  };

  const receive = async (message: unknown): Promise<void> => {
    if (message === null || typeof message !== 'object' || !('type' in message)) return;
    if (message.type === 'request') {
      const { id, method, args } = message as { id?: unknown; method?: unknown; args?: unknown };
      if (typeof id === 'number') await post({ ...(await respond({ method, args })), id });
    } else if (message.type !== 'requests' && isKeyOf(handlers, message.type)) {
      const handle = handlers[message.type] as (message: unknown) => void | Promise<void>;
      await handle(message);
    }
  };

  const subscription = transport.onDidReceiveMessage((message) => {
    receive(message).catch(onError);
  });
  return { post, respond, dispose: () => subscription.dispose() };
}

function isKeyOf<T extends object>(table: T, key: unknown): key is keyof T & string {
  return typeof key === 'string' && Object.hasOwn(table, key);
}
