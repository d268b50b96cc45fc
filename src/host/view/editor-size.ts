/** Enlarges the editor at the user's request. The state belongs to the window, so any view can restore the layout. */
import { commands, window } from 'vscode';
import type { View, Views } from './views';
import { hideParts, showParts } from './workbench-parts';
import type { RunCommand, WorkbenchPart } from './workbench-parts';

const run: RunCommand = (command) => commands.executeCommand(command);

let hiddenParts: readonly WorkbenchPart[] = [];
let isChanging = false;

/** A new page assumes that the editor is not enlarged. */
export function sendEditorSize(view: View): void {
  if (hiddenParts.length > 0) view.send({ type: 'editorSize', isEnlarged: true });
}

export function enlargeEditor(views: Views, view: View, isLow: boolean): Promise<void> {
  return changeLayout(views, view, async () => {
    if (hiddenParts.length > 0) return;
    hiddenParts = await hideParts(run, isLow);
    if (hiddenParts.length === 0)
      void window.showInformationMessage('This window has no side bar to hide. Enlarge the window, or zoom out.');
  });
}

export function restoreLayout(views: Views, view: View): Promise<void> {
  return changeLayout(views, view, async () => {
    await showParts(run, hiddenParts);
    hiddenParts = [];
  });
}

/** The commands apply to the active group, and can move the focus. A request during a change is ignored. */
async function changeLayout(views: Views, { panel }: View, change: () => Promise<void>): Promise<void> {
  if (isChanging) return;
  isChanging = true;
  try {
    panel.reveal();
    await change();
    await run('workbench.action.focusActiveEditorGroup');
  } finally {
    isChanging = false;
  }
  for (const view of views.all) view.send({ type: 'editorSize', isEnlarged: hiddenParts.length > 0 });
}
