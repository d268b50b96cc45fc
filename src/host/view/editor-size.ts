/** Enlarges the editor at the user's request. The state belongs to the window, so any view can restore the layout. */
import { commands, window } from 'vscode';
import type { EditorSize } from '../../rpc/messages';
import type { View, Views } from './views';
import { hideParts, showParts } from './workbench-parts';
import type { HiddenParts, RunCommand } from './workbench-parts';

const run: RunCommand = (command, ...args) => commands.executeCommand(command, ...args);

let hidden: HiddenParts | undefined;
/** The view of the latest *Enlarge*, and its size since then. Only a page can measure both dimensions. */
let enlarged: WeakRef<View> | undefined;
let reached: EditorSize | undefined;
let isChanging = false;

export function editorSizeState(): { readonly isEnlarged: boolean; readonly reached: EditorSize | undefined } {
  return { isEnlarged: hidden !== undefined, reached };
}

/** A new page assumes that the editor is not enlarged. */
export function sendEditorSize(view: View): void {
  if (hidden !== undefined) view.send({ type: 'editorSize', ...editorSizeState() });
}

export function recordEditorSize(views: Views, view: View, size: EditorSize): void {
  if (view !== enlarged?.deref()) return;
  reached = size;
  for (const each of views.all) sendEditorSize(each);
}

export function enlargeEditor(views: Views, view: View, isLow: boolean): Promise<void> {
  return changeLayout(views, view, async () => {
    hidden = await hideParts(run, isLow, hidden);
    enlarged = new WeakRef(view);
    if (hidden === undefined)
      void window.showInformationMessage('This window has no side bar to hide. Enlarge the window, or zoom out.');
  });
}

export function restoreLayout(views: Views, view: View): Promise<void> {
  return changeLayout(views, view, async () => {
    if (hidden !== undefined) await showParts(run, hidden);
    hidden = undefined;
  });
}

/** The commands apply to the active group, and can move the focus. A request during a change is ignored. */
async function changeLayout(views: Views, { panel }: View, change: () => Promise<void>): Promise<void> {
  if (isChanging) return;
  isChanging = true;
  try {
    panel.reveal(panel.viewColumn);
    await change();
    await run('workbench.action.focusActiveEditorGroup');
  } finally {
    isChanging = false;
  }
  reached = undefined;
  for (const view of views.all) view.send({ type: 'editorSize', isEnlarged: hidden !== undefined });
}
