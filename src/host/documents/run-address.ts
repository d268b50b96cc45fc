/**
 * Converts between files and their paths in links. Paths start at the workspace root, so a link works wherever it is
 * pasted.
 */
import { Uri, workspace } from 'vscode';
import { baseName } from '../../base/files/relative-path';
import { BUNDLED_SCHEME, isBundled } from '../bundled-files';

/**
 * Returns an unencoded path such as `/ch8/reply-lost.scenario.yaml` or `faultline:/scenarios/…`. For a file outside the
 * workspace, returns only its name.
 */
export function nameInLink(uri: Uri): string {
  if (isBundled(uri)) return `${BUNDLED_SCHEME}:${uri.path}`;
  const folder = workspace.getWorkspaceFolder(uri);
  if (folder === undefined) return baseName(uri.path);
  return uri.path.slice(folder.uri.path.replace(/\/$/, '').length);
}

/**
 * Resolves the decoded `path` of a link in `from`. Returns undefined if it needs a workspace folder and there is none.
 */
export function linkedFile(path: string, from: Uri): Uri | undefined {
  if (path.startsWith(`${BUNDLED_SCHEME}:/`))
    return Uri.from({ scheme: BUNDLED_SCHEME, path: path.slice(BUNDLED_SCHEME.length + 1) });
  const folder = (workspace.getWorkspaceFolder(from) ?? workspace.workspaceFolders?.[0])?.uri;
  if (path.startsWith('/')) return folder && Uri.joinPath(folder, path);
  if (from.scheme === 'untitled') return folder && Uri.joinPath(folder, path);
  return Uri.joinPath(from, '..', path);
}
