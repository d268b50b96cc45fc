/** Helpers for the suite: the extension's API, workspace files, and waiting for conditions. */
import * as vscode from 'vscode';
import type { Api } from '../../../src/host/api';
import { assert, awaiting } from './harness';

export async function extensionApi(): Promise<Api> {
  const extension = vscode.extensions.getExtension<Api>('faultline.faultline');
  assert(extension, 'the extension is not installed');
  return extension.activate();
}

/** Returns the URI of a workspace file. */
export function inWorkspace(path: string): vscode.Uri {
  const folder = vscode.workspace.workspaceFolders?.[0];
  assert(folder, 'no workspace folder is open');
  return vscode.Uri.joinPath(folder.uri, path);
}

export function bundled(path: string): vscode.Uri {
  return vscode.Uri.from({ scheme: 'faultline', path: `/${path}` });
}

/** Writes a workspace file and opens its document without showing it. */
export async function fileWith(path: string, text: string): Promise<vscode.TextDocument> {
  const uri = inWorkspace(path);
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
  return vscode.workspace.openTextDocument(uri);
}

/** Replaces the first occurrence of `from`, as typing in an editor would. */
export async function typeIn(document: vscode.TextDocument, from: string, to: string): Promise<void> {
  const at = document.getText().indexOf(from);
  assert(at >= 0, `the text has no ${from}`);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, new vscode.Range(document.positionAt(at), document.positionAt(at + from.length)), to);
  assert(await vscode.workspace.applyEdit(edit), 'the edit was rejected');
}

/** Keeps the what-if of the active view in a new file. Returns its lines, and deletes the file. */
export async function keptLines(): Promise<string[]> {
  const uri = await vscode.commands.executeCommand<vscode.Uri>('faultline.keepVariant', 'variant.scenario.yaml');
  const text = new TextDecoder().decode(await vscode.workspace.fs.readFile(uri));
  await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
  await vscode.workspace.fs.delete(uri);
  return text.split('\n').map((line) => line.trim());
}

/** Deletes a workspace file if it exists. */
export async function removeFile(path: string): Promise<void> {
  try {
    await vscode.workspace.fs.delete(inWorkspace(path));
  } catch (error) {
    assert(error instanceof vscode.FileSystemError, String(error));
  }
}

/** Evaluates `condition` now and after each event, and resolves to its first result other than undefined or false. */
export function until<T>(
  event: (listener: () => void) => { dispose(): void },
  condition: () => T | undefined | false,
): Promise<T> {
  awaiting(condition);
  return new Promise((resolve) => {
    const check = (): boolean => {
      const found = condition();
      if (found === undefined || found === false) return false;
      subscription.dispose();
      resolve(found);
      return true;
    };
    const subscription = event(check);
    check();
  });
}

/** Polls until `condition` is truthy. Use it only where VS Code has no event for `until`. */
export async function poll(condition: () => unknown): Promise<void> {
  awaiting(condition);
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 25));
}

/** Waits until a document is no longer dirty, which VS Code may report some time after the save. */
export function untilSaved(document: vscode.TextDocument): Promise<boolean> {
  const { onDidSaveTextDocument, onDidChangeTextDocument } = vscode.workspace;
  return until(
    (listener) => vscode.Disposable.from(onDidSaveTextDocument(listener), onDidChangeTextDocument(listener)),
    () => !document.isDirty,
  );
}

/** Enables Auto Save with a delay so short that it races with other saves, or disables it, which is the default. */
export async function autoSave(when: 'afterDelay' | 'off'): Promise<void> {
  const files = vscode.workspace.getConfiguration('files');
  await files.update('autoSaveDelay', when === 'afterDelay' ? 1 : undefined, vscode.ConfigurationTarget.Global);
  await files.update('autoSave', when, vscode.ConfigurationTarget.Global);
}

/** Waits until Faultline's diagnostics for a file satisfy `matches`. */
export function problemsOf(
  uri: vscode.Uri,
  matches: (found: readonly vscode.Diagnostic[]) => boolean,
): Promise<readonly vscode.Diagnostic[]> {
  return until(
    (listener) => vscode.languages.onDidChangeDiagnostics(listener),
    () => {
      const found = vscode.languages.getDiagnostics(uri).filter(({ source }) => source === 'faultline');
      return matches(found) && found;
    },
  );
}

/** Opens a file in its default editor or in `viewType`, and waits until the view reports its current event. */
export async function openView(uri: vscode.Uri, viewType?: string): Promise<void> {
  const api = await extensionApi();
  if (viewType === undefined) await vscode.commands.executeCommand('vscode.open', uri);
  else await vscode.commands.executeCommand('vscode.openWith', uri, viewType);
  await stepOf(uri, (step) => step !== undefined);
  assert(
    api.views().some((view) => view.uri.toString() === uri.toString() && view.active),
    `${uri.path} is not the active view`,
  );
}

/** Waits until the current event of a file's view satisfies `matches`, and returns its index. */
export async function stepOf(uri: vscode.Uri, matches: (step: number | undefined) => boolean): Promise<number> {
  const api = await extensionApi();
  return until(
    (listener) => api.onDidChangeViews(listener),
    () => {
      const step = api.views().find((view) => view.uri.toString() === uri.toString())?.step;
      return matches(step) && step !== undefined ? step : undefined;
    },
  );
}

export async function closeAll(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closeAllEditors');
}

export const IN_WORKER = typeof WorkerGlobalScope !== 'undefined';
