/**
 * Routes the commands `undo` and `redo` to a view's text field or what-if. VS Code sends them to the document of a custom
 * editor, also from the Edit menu, so they are overridden while the active view needs them.
 *
 * Meanwhile the manifest binds the keys to `default:undo` and `default:redo`, so that they still work in the side bar.
 */
import { Disposable, commands } from 'vscode';
import type { FieldCommand } from '../../rpc/messages';
import type { View } from './views';

const COMMANDS: readonly FieldCommand[] = ['undo', 'redo'];

let override: { readonly view: View; readonly registration: Disposable } | undefined;

export function setEditingField(view: View, isEditing: boolean): void {
  if (isEditing === (override?.view === view)) return;
  override?.registration.dispose();
  override = undefined;
  const isOverridden = isEditing && view.panel.active;
  void commands.executeCommand('setContext', 'faultline.editingField', isOverridden);
  if (!isOverridden) return;
  const stop = (): void => setEditingField(view, false);
  const registration = Disposable.from(
    ...COMMANDS.flatMap((command) => overrideCommand(view, command)),
    view.panel.onDidChangeViewState(() => view.panel.active || stop()),
    view.panel.onDidDispose(stop),
  );
  override = { view, registration };
}

/** Runs VS Code's own command, because the view has nothing to undo or redo. */
export async function runDefault(command: FieldCommand): Promise<void> {
  if (COMMANDS.includes(command)) await commands.executeCommand(`default:${command}`);
}

function overrideCommand(view: View, command: FieldCommand): Disposable[] {
  try {
    return [commands.registerCommand(command, () => view.send({ type: 'fieldCommand', command }))];
  } catch {
    // Another extension overrides the command.
    return [];
  }
}
