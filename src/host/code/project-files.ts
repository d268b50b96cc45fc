/** Writes the files of a protocol or a puzzle into the workspace, and opens the code beside its diagram. */
import { Uri, ViewColumn, commands, window, workspace } from 'vscode';
import { writeVerified } from '../write-file';
import { exists } from '../files';
import type { Host } from '../host';
import { SCENARIO_EDITOR, openWithWordWrap } from '../open';
import { isWritable } from '../writable';
import { packageUri } from './package-uri';
import { API_FILE, PENDING_PROJECT } from './project-names';
import type { PendingProject } from './project-names';

export interface Project {
  /** The text of each file, by name. */
  readonly files: { readonly [name: string]: string };
  /** The names of the two files to open. */
  readonly code: string;
  readonly scenario: string;
  /** The code's fraction of the editor's width. It applies only if the editor was not split, and closes the side bar. */
  readonly codeShare?: number;
}

/**
 * Returns the workspace folder for a project at one of `paths`: one that already has it, or else the user's choice. Without an
 * open folder, the user selects any folder, which `createProject` then opens.
 */
export async function chooseRoot(...paths: readonly string[]): Promise<Uri | undefined> {
  const roots = (workspace.workspaceFolders ?? []).filter(({ uri }) => isWritable(uri));
  if (roots.length === 1) return roots[0]!.uri;
  for (const path of paths) for (const { uri } of roots) if (await exists(Uri.joinPath(uri, path))) return uri;
  if (roots.length > 1) {
    const items = roots.map(({ name, uri }) => ({ label: name, uri }));
    return (await window.showQuickPick(items, { placeHolder: 'Select a folder for the files' }))?.uri;
  }
  const picked = await window.showOpenDialog({
    title: 'Code runs only in an open folder. Select a folder for the files',
    openLabel: 'Create and Open',
    canSelectFiles: false,
    canSelectFolders: true,
  });
  return picked?.[0];
}

/** Writes the files that are missing, never an existing one, and opens the project. Resolves to the scenario's URI. */
export async function createProject(host: Host, root: Uri, path: string, project: Project): Promise<Uri> {
  const folder = Uri.joinPath(root, path);
  const files = { [API_FILE]: await readBundledText(`media/api/${API_FILE}`), ...project.files };
  await workspace.fs.createDirectory(folder);
  for (const [name, text] of Object.entries(files)) {
    const uri = Uri.joinPath(folder, name);
    if (!(await exists(uri))) await writeVerified(uri, text);
  }
  const [code, scenario] = [Uri.joinPath(folder, project.code), Uri.joinPath(folder, project.scenario)];
  const { codeShare } = project;
  if (workspace.getWorkspaceFolder(folder) !== undefined) await openProject(code, scenario, codeShare);
  else {
    // Opening a folder restarts the extension, which then opens the project.
    await host.memory.update(PENDING_PROJECT, [
      code.toString(),
      scenario.toString(),
      codeShare,
    ] satisfies PendingProject);
    await commands.executeCommand('vscode.openFolder', root);
  }
  return scenario;
}

/** Opens the code on the left, with the focus, and the diagram on the right. */
export async function openProject(code: Uri, scenario: Uri, codeShare: number | undefined): Promise<void> {
  const wasSplit = window.tabGroups.all.length > 1;
  const showCode = (): Thenable<unknown> =>
    window.showTextDocument(code, { viewColumn: ViewColumn.One, preview: false });
  await openWithWordWrap(code, showCode);
  const options = { viewColumn: ViewColumn.Two, preview: false, preserveFocus: true };
  await commands.executeCommand('vscode.openWith', scenario, SCENARIO_EDITOR, options);
  // A new group becomes active despite `preserveFocus`, and an active diagram would scroll the task out of view.
  if (window.tabGroups.activeTabGroup.viewColumn !== ViewColumn.One) await showCode();
  // A change of the layout focuses the active group. A diagram would take that focus later, when its page has loaded.
  if (codeShare !== undefined && !wasSplit) await widenCodeColumn(codeShare);
}

/** On a laptop, the lines of a puzzle or a starter fit only without the side bar, and in the larger of two columns. */
async function widenCodeColumn(share: number): Promise<void> {
  await commands.executeCommand('workbench.action.closeSidebar');
  if (window.tabGroups.all.length === 2)
    await commands.executeCommand('vscode.setEditorLayout', {
      orientation: 0,
      groups: [{ size: share }, { size: 1 - share }],
    });
}

/** Reads a file of the extension package. */
export async function readBundledText(path: string): Promise<string> {
  return new TextDecoder().decode(await workspace.fs.readFile(packageUri(path)));
}
