/** Ctrl+S in a diagram keeps its what-if. VS Code's own *Save* does nothing while the document has no unsaved edits. */
import { commands } from 'vscode';
import type { Disposable } from 'vscode';
import type { Host } from '../../host';
import type { Changes } from './changes';

export function registerSave({ views, onError }: Host, changes: Changes): Disposable {
  return commands.registerCommand('faultline.save', async () => {
    const view = views.active();
    await commands.executeCommand('workbench.action.files.save');
    if (view !== undefined && changes.hasWhatIf(view)) await changes.keep(view).catch(onError);
  });
}
