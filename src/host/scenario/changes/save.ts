/** Saving a diagram keeps its what-if. VS Code does not know about a what-if, so its own *Save* would write nothing. */
import { Disposable, TextDocumentSaveReason, commands, workspace } from 'vscode';
import type { Host } from '../../host';
import { isSameUri } from '../../uris';
import type { View } from '../../view/views';
import type { Changes } from './changes';

export function registerSave({ views, onError }: Host, changes: Changes): Disposable {
  const activeWhatIf = (): View | undefined =>
    [...views.all].find((view) => view.panel.active && changes.hasWhatIf(view));
  /** The view for which *File > Save* is in progress. */
  let saving: View | undefined;
  return Disposable.from(
    commands.registerCommand('faultline.save', async () => {
      const view = activeWhatIf();
      const isClean = view !== undefined && !(await workspace.openTextDocument(view.uri)).isDirty;
      if (!isClean) await commands.executeCommand('workbench.action.files.save');
      if (view !== undefined) await changes.keep(view).catch(onError);
    }),
    // Only *Save* writes a document that is not dirty. Any other save may come from Auto Save, a task or a test run.
    workspace.onWillSaveTextDocument(({ document, reason }) => {
      const view = reason === TextDocumentSaveReason.Manual && !document.isDirty ? activeWhatIf() : undefined;
      saving = view && isSameUri(view.uri, document.uri) ? view : undefined;
    }),
    workspace.onDidSaveTextDocument(({ uri }) => {
      if (saving !== undefined && isSameUri(saving.uri, uri)) changes.keep(saving).catch(onError);
      saving = undefined;
    }),
  );
}
