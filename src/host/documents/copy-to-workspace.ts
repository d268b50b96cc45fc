/** Copies a bundled scenario into the workspace, where it can be edited. */
import { Uri, window, workspace } from 'vscode';
import { writeVerified } from '../write-file';
import { exists, readText } from '../files';
import { currentText, loadExtendedFiles, mayExtend, workspaceFolderOf } from './extended-files';
import { targetColumn } from '../active-file';
import { openDiagram } from '../open';
import { freeName } from '../free-name';
import { isWritable } from '../writable';

/** Copies the file, the files it extends and the user's notes, and opens the copy. Prompts for the folder if there are several. */
export async function copyToWorkspace(source: Uri): Promise<Uri | undefined> {
  // Prefer the editor's text, which may be unsaved.
  const text = (await currentText(source)) ?? (await readText(source));
  const column = targetColumn();
  // A scenario of the workspace stays in its folder, where its relative paths are valid.
  const folder = folderInWorkspace(source);
  const target = folder ? await freeUri(folder, nameOf(source)) : await chooseScenarioTarget(nameOf(source));
  if (!target) return undefined;
  await writeVerified(target, folder ? text : await withBase(source, text, Uri.joinPath(target, '..')));
  await (await import('./copy-side-notes')).copySideNotes(source, target);
  await openDiagram(target, column);
  return target;
}

/**
 * Copies the extended files into the folder, renaming them on a conflict, and returns the text with `extend` updated.
 */
async function withBase(source: Uri, text: string, folder: Uri): Promise<string> {
  const [base] = (mayExtend(text) ? await loadExtendedFiles(source, text) : undefined)?.uris ?? [];
  const content = base && (await currentText(base));
  if (base === undefined || content === undefined) return text;
  const baseText = await withBase(base, content, folder);
  const isTaken = async (name: string): Promise<boolean> => {
    const uri = Uri.joinPath(folder, name);
    return (await exists(uri)) && (await currentText(uri)) !== baseText;
  };
  const name = await freeName(nameOf(base), isTaken);
  if (!(await exists(Uri.joinPath(folder, name)))) await writeVerified(Uri.joinPath(folder, name), baseText);
  const { withExtendPath: extending } = await import('../../scenario/parse/extend');
  return extending(text, name);
}

export function nameOf({ path }: Uri): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns a URI for a new file: an unused name in a workspace folder. */
export async function chooseScenarioTarget(name: string): Promise<Uri | undefined> {
  const folders = workspace.workspaceFolders ?? [];
  // Without a folder, use the save dialog, which also confirms overwriting.
  if (folders.length === 0) {
    return window.showSaveDialog({
      defaultUri: Uri.from({ scheme: 'file', path: `/${name}` }),
      saveLabel: 'Save Copy',
      filters: { Scenarios: ['yaml'] },
    });
  }
  const folder =
    folders.length === 1
      ? folders[0]
      : await window.showWorkspaceFolderPick({ placeHolder: 'Select a folder for the copy' });
  if (!folder) return undefined;
  return freeUri(folder.uri, name);
}

export async function freeUri(folder: Uri, name: string): Promise<Uri> {
  return Uri.joinPath(folder, await freeName(name, (candidate) => exists(Uri.joinPath(folder, candidate))));
}

/** Returns the folder of a file or an untitled document, if that folder is writable and in the workspace. */
export function folderInWorkspace(uri: Uri): Uri | undefined {
  const root = workspaceFolderOf(uri);
  return root && isWritable(root) ? Uri.joinPath(root.with({ path: uri.path }), '..') : undefined;
}
