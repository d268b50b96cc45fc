/**
 * Handles links from a Markdown preview to a location in a run: this editor opens the diagram there and closes itself.
 */
import { Uri, window } from 'vscode';
import type { Disposable } from 'vscode';
import { BUNDLED_SCHEME } from '../../bundled-files';
import type { Host } from '../../host';

export function registerLocationEditor(host: Host): Disposable {
  return window.registerCustomEditorProvider('faultline.place', {
    openCustomDocument: (uri) => ({ uri, dispose: () => undefined }),
    async resolveCustomEditor({ uri }, panel) {
      const [{ openRunLocation: openPlace }, { parseLocationFileName: readPlaceName }] = await Promise.all([
        import('./run-locations'),
        import('../../../notes/user/location-name'),
      ]);
      const location = readPlaceName(uri.path);
      if (location === undefined) void window.showWarningMessage('This link doesn’t lead to a scenario or trace.');
      else
        await openPlace(
          host,
          location.bundled
            ? Uri.from({ scheme: BUNDLED_SCHEME, path: location.path })
            : uri.with({ path: location.path }),
          location.fragment,
        );
      panel.dispose();
    },
  });
}
