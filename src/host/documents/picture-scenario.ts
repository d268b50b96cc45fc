/** Converts between the scenario of an inserted picture and the path that the picture stores. */
import { Uri, workspace } from 'vscode';
import { isBundled } from '../bundled-files';
import { exists } from '../files';
import { pathBetween } from '../uris';
import { linkedFile, nameInLink } from './run-address';

/** The path starts at the workspace folder if `from` is in the same one, and is relative otherwise. */
export function scenarioPath(scenario: Uri, from: Uri): string {
  const folder = workspace.getWorkspaceFolder(scenario);
  const isSameFolder = folder !== undefined && folder.index === workspace.getWorkspaceFolder(from)?.index;
  const isSameDisk = scenario.scheme === from.scheme && scenario.authority === from.authority;
  return isBundled(scenario) || isSameFolder || !isSameDisk ? nameInLink(scenario) : pathBetween(from, scenario);
}

/**
 * Resolves to the scenario that `picture` names, if it exists. A stored path can start at the scenario's workspace
 * folder without naming that folder, so the other folders are tried too, and exactly one must have the file.
 * `locate` maps each candidate to its current URI.
 */
export async function findScenario(
  path: string,
  picture: Uri,
  locate: (candidate: Uri) => Uri = (candidate) => candidate,
): Promise<Uri | undefined> {
  const linked = linkedFile(path, picture);
  if (linked !== undefined && (await exists(locate(linked)))) return locate(linked);
  if (!path.startsWith('/')) return undefined;
  const found: Uri[] = [];
  for (const folder of workspace.workspaceFolders ?? []) {
    const candidate = locate(Uri.joinPath(folder.uri, path));
    if (await exists(candidate)) found.push(candidate);
  }
  return found.length === 1 ? found[0] : undefined;
}
