/** Ends a what-if when its last diagram closes, unless the diagram closed because its file was moved or deleted. */
import { Disposable, window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { nameOf } from '../documents/copy-to-workspace';
import { exists } from '../files';
import type { Host } from '../host';
import { SCENARIO_EDITOR, openDiagram } from '../open';
import { pathInside } from '../uris';
import type { ScenarioStore } from './scenario-store';
import { savedUriOf } from './what-if-memory';

export function watchWhatIfLifetime({ views, onError }: Host, store: ScenarioStore): Disposable {
  const { whatIfs } = store;
  return Disposable.from(
    views.changed.on((view) => {
      if (!views.all.has(view) && view.viewType === SCENARIO_EDITOR) onClosed(view.uri).catch(onError);
    }),
    workspace.onDidDeleteFiles(({ files }) => {
      for (const uri of whatIfs.files())
        if (files.some((deleted) => pathInside(deleted, uri) !== undefined)) offerToKeep(uri).catch(onError);
    }),
  );

  async function onClosed(uri: Uri): Promise<void> {
    if (whatIfs.of(uri).length === 0) return;
    const isUntitled = uri.scheme === 'untitled';
    // An untitled document is replaced by its file when it is saved. A scheme without a file system throws.
    const wasReplaced = await exists(savedUriOf(uri)).then(
      (isThere) => isThere === isUntitled,
      () => false,
    );
    if (!wasReplaced && ![...views.all].some((view) => view.uri.toString() === uri.toString())) end(uri);
  }

  /** The what-if stays stored if the user declines, so that it returns with the file. */
  async function offerToKeep(uri: Uri): Promise<void> {
    const steps = whatIfs.of(uri);
    const keep = 'Keep as a Variant…';
    if ((await window.showWarningMessage(`The deleted file ${nameOf(uri)} has a what-if.`, keep)) !== keep) return;
    const { keepVariant } = await import('./keep-variant');
    const target = await keepVariant(uri, steps, { promptsForName: true, mayExtend: false });
    if (target === undefined) return;
    end(uri);
    await openDiagram(target);
  }

  function end(uri: Uri): void {
    const scenario = store.find(uri);
    scenario?.setWhatIf([], scenario.whatIf);
    whatIfs.set(uri, []);
  }
}
