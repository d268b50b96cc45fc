/**
 * Finds the workspace files of a recorded location, whose path is often that of a container or another machine. An equal
 * file name alone is no evidence, because many services have an `app.js`.
 */
import { Uri, workspace } from 'vscode';
import { addTo } from '../../../base/structures/collections';
import type { RecordedFrames, RecordedLocation } from '../../../trace/source-location';
import { isInstalledInProject } from '../../../trace/stacks/libraries';
import { exists, latestTextOf, mapConcurrently, nameOf, readDirectory } from '../../files';
import { hasOtherNamespace, hasPackageOf, isNamedByPackage } from './declared-package';
import { isNameOf } from './file-rank';

type Services = Omit<RecordedFrames, 'frames'>;

export interface FileMatch {
  readonly uri: Uri;
  /** The number of equal segments at the end of both paths. */
  readonly length: number;
  /** The folder of the project in the workspace, and its absolute path where the program ran. */
  readonly project?: { readonly folder: string; readonly recorded: string };
}

const MANIFEST =
  /^(?:package\.json|deno\.jsonc?|pyproject\.toml|setup\.(?:py|cfg)|requirements\.txt|Pipfile|go\.mod|Cargo\.toml|pom\.xml|build\.(?:gradle(?:\.kts)?|sbt)|Gemfile|composer\.json|mix\.exs|Dockerfile|.+\.(?:cs|fs|vb)proj)$/;
/** The path of an installed package, as in `site-packages/shop/pay.py`. */
const INSTALLED_PATH = /^.*\/(node_modules|(?:site|dist)-packages|vendor|go\/src)\/(.+\/.+)$/;

/** Returns the file at the recorded path, if the program ran in this workspace. */
export async function exactFile({ path }: RecordedLocation): Promise<Uri | undefined> {
  if (!isAbsolute(path) || segmentsOf(path).includes('..')) return undefined;
  const uri = Uri.file(path);
  return workspace.getWorkspaceFolder(uri) !== undefined && (await exists(uri).catch(() => false)) ? uri : undefined;
}

/** Like `exactFile`, but only the folders inside the workspace can show that the file belongs to a library. */
export async function ownExactFile(frame: RecordedLocation): Promise<Uri | undefined> {
  if (frame.isLibrary !== true) return exactFile(frame);
  const relative = segmentsOf(workspace.asRelativePath(Uri.file(frame.path), false));
  return isInstalledInProject(relative.join('/')) ? undefined : exactFile(frame);
}

/** Returns the file of a supposed library's frame, if it is in a project whose recorded folder other frames have shown. */
export async function matchInProjects({ path }: RecordedLocation, known: readonly FileMatch[]): Promise<FileMatch[]> {
  const recorded = segmentsOf(path);
  if (!isAbsolute(path) || recorded.includes('..')) return [];
  for (const project of new Map(known.map((each) => [JSON.stringify(each.project), each.project])).values()) {
    const depth = segmentsOf(project?.recorded ?? '').length;
    if (project?.recorded !== recorded.slice(0, depth).join('/')) continue;
    const relative = recorded.slice(depth);
    if (isInstalledInProject(relative.join('/'))) continue;
    const uri = Uri.joinPath(Uri.parse(project.folder), ...relative);
    if (await exists(uri).catch(() => false)) return [{ uri, length: relative.length, project }];
  }
  return [];
}

/** Returns false for a frame that no file can match by its name, so that the name needs no search. */
export function canMatch(frame: RecordedLocation): boolean {
  return frame.isLibrary !== true || isNamedByPackage(frame) || INSTALLED_PATH.test(frame.path.replaceAll('\\', '/'));
}

/** `files` have the name of the frame's file. Among several matches, the service decides, and then the longest path. */
export async function matchingFiles(
  frame: RecordedLocation,
  files: readonly Uri[],
  services: Services,
): Promise<FileMatch[]> {
  const recorded = segmentsOf(frame.path);
  const byRank = new Map<number, Uri[]>();
  for (const file of files) {
    const isOwn = namesService(foldersOf(file), services.service);
    addTo(byRank, commonLength(file, recorded) + (isOwn ? recorded.length : 0), file);
  }
  // A workspace can have hundreds of `index.js`, and each check reads the disk.
  for (const [, equal] of [...byRank].sort(([a], [b]) => b - a)) {
    const matches = await mapConcurrently(equal, (file) => matchOf(file, frame, services));
    if (matches.some((match) => match !== undefined)) return matches.filter((match) => match !== undefined);
  }
  return [];
}

async function matchOf(uri: Uri, frame: RecordedLocation, services: Services): Promise<FileMatch | undefined> {
  const recorded = segmentsOf(frame.path);
  const length = commonLength(uri, recorded);
  const textOf = async (): Promise<string> => (await latestTextOf(uri)) ?? '';
  if (isNamedByPackage(frame))
    return hasPackageOf(frame, { path: uri.path, text: await textOf() }) ? { uri, length } : undefined;
  if (await isSourceOfInstalled(uri, frame)) return { uri, length };
  if (frame.isLibrary === true) return undefined;
  if (frame.function !== undefined && uri.path.endsWith('.cs') && hasOtherNamespace(frame, await textOf()))
    return undefined;
  // Each of these folders has the file at a path that is a suffix of the recorded one.
  for (let up = length; up > 0; up--) {
    const [folder, prefix] = [folderAbove(uri, up), recorded.slice(0, -up)];
    if (!isWorkspaceRoot(folder) && (!(await hasManifest(folder)) || (await isOtherProject(folder, prefix, services))))
      continue;
    const project = { folder: folder.toString(), recorded: prefix.join('/') };
    return isAbsolute(frame.path) ? { uri, length, project } : { uri, length };
  }
  return undefined;
}

/** The package must be at the top of its project, because `app/redis/client.py` is not the package `redis`. */
async function isSourceOfInstalled(file: Uri, { path }: RecordedLocation): Promise<boolean> {
  const [, store, installed] = INSTALLED_PATH.exec(path.replaceAll('\\', '/')) ?? [];
  if (installed === undefined || !file.path.endsWith(`/${installed}`)) return false;
  const depth = segmentsOf(installed).length;
  if (store === 'node_modules') return hasManifest(folderAbove(file, depth - (installed.startsWith('@') ? 2 : 1)));
  const top = folderAbove(file, depth);
  return isWorkspaceRoot(top) || nameOf(top) === 'src' || hasManifest(top);
}

function folderAbove(file: Uri, levels: number): Uri {
  return Uri.joinPath(file, '../'.repeat(levels - 1) + '..');
}

async function hasManifest(folder: Uri): Promise<boolean> {
  return (await readDirectory(folder).catch(() => [])).some(([name]) => MANIFEST.test(name));
}

function isAbsolute(path: string): boolean {
  return /^(?:[A-Za-z]:)?[\\/]/.test(path);
}

/** Whether a project is evidently not that of the service. `prefix` is the recorded path of its folder. */
async function isOtherProject(
  project: Uri,
  prefix: readonly string[],
  { service: own, services: all }: Services,
): Promise<boolean> {
  const folders = segmentsOf(workspace.asRelativePath(project, false));
  if (own === undefined || namesService(folders, own) || prefix.at(-1) === nameOf(project)) return false;
  if (all.some((other) => namesService([nameOf(project)], other)) || namesService(prefix, own)) return true;
  const siblings = await readDirectory(Uri.joinPath(project, '..')).catch(() => []);
  return namesService(
    siblings.map(([name]) => name),
    own,
  );
}

function namesService(names: readonly string[], service: string | undefined): boolean {
  return service !== undefined && names.some((name) => isNameOf(name, service));
}

function isWorkspaceRoot(folder: Uri): boolean {
  return workspace.workspaceFolders?.some(({ uri }) => uri.toString() === folder.toString()) === true;
}

/** In a workspace with several roots, the first is the name of the root. */
function foldersOf(file: Uri): string[] {
  return segmentsOf(workspace.asRelativePath(file)).slice(0, -1);
}

/** Returns the number of equal segments at the end of both paths. */
function commonLength(file: Uri, recorded: readonly string[]): number {
  const segments = segmentsOf(file.path);
  let length = 0;
  while (length < recorded.length && segments.at(-1 - length) === recorded.at(-1 - length)) length++;
  return length;
}

export function segmentsOf(path: string): string[] {
  return path.split(/[\\/]/).filter((segment) => segment !== '' && segment !== '.');
}
