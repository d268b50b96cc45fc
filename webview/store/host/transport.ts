/**
 * The webview's side of the RPC protocol, and access to its persisted state.
 *
 * The page's inline script (src/host/view/page-start.ts) has already sent `ready`, and has buffered the host's messages.
 */
import type { HostMessage, Requests, ViewMessage } from '../../../src/rpc/messages';
import { monitorHost } from './host-monitor';

/** VS Code's API for a webview, restricted to one view of the page. */
export interface ViewApi {
  postMessage(message: ViewMessage): void;
  getState(): unknown;
  setState(state: object): void;
}

export interface Transport {
  send(message: ViewMessage): void;
  /** Rejects with the host's error message if the request fails. */
  request<K extends keyof Requests>(method: K, args: Requests[K]['args']): Promise<Requests[K]['result']>;
  /** Handles the messages of a control's preview. The host's own runs are ignored until `endPreview`. */
  showPreview(messages: readonly HostMessage[]): void;
  endPreview(): void;
  /** Returns the last state saved in this tab. It survives a window reload. */
  getState(): unknown;
  /** Saves the state for this tab, and sends it to the host for the next tab that opens the file. */
  setState(state: object): void;
}

const RUN_MESSAGES: readonly HostMessage['type'][] = ['open', 'columns', 'complete', 'annotations', 'ghost'];

/** Connects a view to the host. `onMessage` gets every message that is passed to `receive`, except responses. */
export function connect(
  api: ViewApi,
  onMessage: (message: HostMessage) => void,
  onResponsiveChange: (isResponsive: boolean) => void,
): Transport & { receive(message: HostMessage): void } {
  const pending = new Map<number, { resolve(result: unknown): void; reject(reason: Error): void }>();
  let lastId = 0;
  let isPreviewing = false;
  /** The results that came with the message that is being handled, by request. Later, they could be stale. */
  const prefetched = new Map<string, unknown>();
  const ping = (): void => api.postMessage({ type: 'request', id: ++lastId, method: 'ping', args: {} });
  const monitor = monitorHost(ping, onResponsiveChange);

  return {
    receive(message) {
      monitor.messageReceived();
      if (!isPreviewing || !RUN_MESSAGES.includes(message.type)) receive(message);
      if (pending.size > 0) monitor.expectMessage();
    },
    send: post,
    request: (method, args) =>
      new Promise((resolve, reject) => {
        const key = keyOf({ method, args });
        if (prefetched.has(key)) return resolve(prefetched.get(key) as Requests[typeof method]['result']);
        const id = ++lastId;
        pending.set(id, { resolve: resolve as (result: unknown) => void, reject });
        post({ type: 'request', id, method, args } as ViewMessage);
      }),
    showPreview(preview) {
      isPreviewing = true;
      for (const message of preview) receive(message);
    },
    endPreview() {
      if (isPreviewing) post({ type: 'previewEnded' });
      isPreviewing = false;
    },
    getState: () => api.getState(),
    setState(state) {
      api.setState(state);
      post({ type: 'viewChanged', view: state });
    },
  };

  function post(message: ViewMessage): void {
    monitor.expectMessage();
    api.postMessage(message);
  }

  function receive(message: HostMessage): void {
    if (message.type === 'response' || message.type === 'failure') {
      const request = pending.get(message.id);
      pending.delete(message.id);
      if (message.type === 'response') request?.resolve(message.result);
      else request?.reject(new Error(message.message));
      return;
    }
    if (message.type === 'complete')
      for (const { request, result } of message.prefetched ?? []) prefetched.set(keyOf(request), result);
    try {
      onMessage(message);
    } finally {
      prefetched.clear();
    }
  }
}

function keyOf({ method, args }: { readonly method: string; readonly args: object }): string {
  return `${method} ${JSON.stringify(args)}`;
}
