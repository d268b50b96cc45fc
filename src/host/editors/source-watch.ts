/** Loads source-sync.ts when the text of a view's scenario or story first appears, which keeps activation fast. */
import { Disposable, window } from 'vscode';
import type { Host } from '../host';
import type { OpenScenario } from '../scenario/open/open-scenario';
import { isSameUri } from '../uris';
import type { View } from '../view/views';
import type { SourceSync } from './source-sync';

export function watchSource(host: Host, view: View, open: OpenScenario | undefined): SourceSync {
  let sync: SourceSync | undefined;
  let isDisposed = false;
  const subscriptions = Disposable.from(
    window.onDidChangeVisibleTextEditors(loadIfShown),
    view.feed.changed(loadIfShown),
  );
  loadIfShown();
  return {
    resend: () => sync?.resend(),
    dispose() {
      isDisposed = true;
      subscriptions.dispose();
      sync?.dispose();
    },
  };

  function loadIfShown(): void {
    const hasLines = open !== undefined || view.feed.run?.info.authoredLines !== undefined;
    if (!hasLines || !window.visibleTextEditors.some(({ document }) => isSameUri(document.uri, view.uri))) return;
    subscriptions.dispose();
    import('./source-sync')
      .then(({ startSourceSync }) => {
        if (!isDisposed) sync ??= startSourceSync(host, view, open);
      })
      .catch(host.onError);
  }
}
