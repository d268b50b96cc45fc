/**
 * The inline script of a view's page. It sends `ready`, and buffers messages and keys until the bundle takes them.
 *
 * VS Code gives a page neither messages nor the focus before its `load` event, which a script element in the HTML would
 * delay. So the HTML only preloads the bundle, and the run arrives while the browser parses it.
 */
import type { ViewMessage } from '../../rpc/messages';

const READY: ViewMessage = { type: 'ready', isLoading: true };

/** Runs the preloaded bundle, and defines `takePageStart()`, which webview/main.ts calls once. */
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

  const bundle = document.createElement('script');
  bundle.nonce = document.currentScript.nonce;
  bundle.src = document.getElementById('bundle').href;
  addEventListener('load', () => {
    document.head.append(bundle);
    // The browser would request the icon font only when it draws the first icon. Without the font, icons stay blank.
    document.fonts.load('16px codicon').catch(() => {});
  });
}`;
