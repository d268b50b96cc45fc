/**
 * The inline script of a view's page. It sends `ready` while the browser still loads and compiles the view's bundle,
 * which saves one round trip to the host. It buffers messages and keys until the bundle takes them.
 */
import type { ViewMessage } from '../../rpc/messages';

const READY: ViewMessage = { type: 'ready' };

/** Defines `takePageStart()`, which webview/main.ts calls once. */
export const PAGE_START_SCRIPT = `{
  const start = { api: acquireVsCodeApi(), messages: [], keys: [] };
  const buffering = new AbortController();
  addEventListener('message', (event) => start.messages.push(event.data), { signal: buffering.signal });
  addEventListener('keydown', (event) => start.keys.push(event), { signal: buffering.signal });
  window.takePageStart = () => {
    buffering.abort();
    delete window.takePageStart;
    return start;
  };
  start.api.postMessage(${JSON.stringify(READY)});
}`;
