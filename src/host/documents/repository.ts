/** Detects a Git repository, in which other members may change the same files. */
import { Uri, workspace } from 'vscode';
import { exists, nameOf } from '../files';
import { isSameUri, pathInside } from '../uris';

/** The scheme of a repository on GitHub or Azure Repos that is opened without a clone. It has no `.git` folder. */
const VIRTUAL_REPOSITORY_SCHEME = 'vscode-vfs';

let ceilings: readonly Uri[] = [];

/** Takes the value of `GIT_CEILING_DIRECTORIES`. `npm start` sets it, because its default folder is in Faultline's clone. */
export function setGitCeilings(paths: string | undefined, platform: string): void {
  const list = paths?.split(platform === 'win32' ? ';' : ':') ?? [];
  ceilings = list.filter((path) => path !== '').map((path) => Uri.file(path));
}

/** A workspace inside a hidden folder of a repository, such as `.cache`, is normally not committed. */
export async function isInRepository(folder: Uri): Promise<boolean> {
  if (folder.scheme === VIRTUAL_REPOSITORY_SCHEME) return true;
  const root = workspace.getWorkspaceFolder(folder)?.uri;
  let current = folder;
  // A parent folder may be unreadable.
  while (!(await exists(Uri.joinPath(current, '.git')).catch(() => false))) {
    const parent = Uri.joinPath(current, '..');
    const isBelowRoot = root !== undefined && pathInside(root, parent) !== undefined;
    if (parent.path === current.path || (!isBelowRoot && nameOf(current).startsWith('.'))) return false;
    if (ceilings.some((ceiling) => isSameUri(ceiling, parent))) return false;
    current = parent;
  }
  return true;
}
