/** The place of a view in a webview. A file has its panel alone, while the lessons of a course tab share one. */
import { Uri } from 'vscode';
import type { WebviewPanel } from 'vscode';
import type { ViewData } from '../../rpc/page';
import { withBatching } from './batching';
import type { Transport } from './channel';
import { newNonce, pageHtml } from './page';
import type { CoursePlace, ViewPanel } from './views';

export interface Slot {
  readonly panel: ViewPanel;
  readonly transport: Transport;
  readonly course?: CoursePlace;
  /** Starts the view in the page. */
  load(data: ViewData): void;
  /** Runs `action` immediately, or for a prepared lesson when the reader moves to it. */
  whenRevealed(action: () => void): void;
}

/**
 * The views of one extension host share a nonce, because it is part of the key of Chromium's cache of compiled scripts.
 * With its own nonce, each view would compile the bundle again.
 */
let nonce: string | undefined;

export function slotOfPanel(extensionUri: Uri, panel: WebviewPanel): Slot {
  const { webview } = panel;
  const dist = Uri.joinPath(extensionUri, 'dist');
  const file = (name: string): string => webview.asWebviewUri(Uri.joinPath(dist, name)).toString();
  return {
    panel,
    transport: withBatching(webview),
    load(data) {
      webview.options = { enableScripts: true, localResourceRoots: [dist] };
      nonce ??= newNonce();
      const files = { script: file('webview.js'), style: file('webview.css'), mermaid: file('mermaid.js') };
      webview.html = pageHtml(webview, files, nonce, data.left, data);
    },
    whenRevealed: (action) => action(),
  };
}
