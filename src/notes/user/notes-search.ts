/**
 * The search for notes files and their runs, for the editor and the command line. It enters hidden folders, ignored
 * folders, submodules and linked folders, because readers keep notes there. It skips the Trash, the other worktrees of a
 * repository, and the folders of package managers.
 *
 * Addresses are those of notes-owner.ts. A folder ends with a slash.
 */
import { baseName } from '../../base/files/relative-path';
import { decodeUtf8 } from '../../base/files/utf8';
import { folderOf } from './run-name';

export interface DiskEntry {
  readonly name: string;
  /** For a symbolic link, this describes the target. */
  readonly isFolder: boolean;
  readonly isLink: boolean;
}

export interface Disk {
  /** Omits the `._*` files of macOS. Resolves to undefined if the folder cannot be read. */
  list(folder: string): Promise<readonly DiskEntry[] | undefined>;
  /** Resolves to undefined for a file of more than `maxBytes`, without reading it. Rejects if the file cannot be read. */
  read(file: string, maxBytes: number): Promise<Uint8Array | undefined>;
  /** Resolves to a folder's path without symbolic links, or to undefined if the file system cannot tell. */
  realFolder(folder: string): Promise<string | undefined>;
}

export interface SearchResult {
  readonly files: readonly string[];
  /** The folders that were found but not entered. */
  readonly skipped: readonly string[];
  /** The folders that could not be listed, for example without the permission. */
  readonly unreadable: readonly string[];
  readonly isComplete: boolean;
}

/** The root can be a home folder or the root of a disk. */
const MAX_FOLDERS = 100_000;
const CONCURRENT_LISTINGS = 64;
const MAX_GIT_FILE_BYTES = 4_096;
const TOOL_FOLDER = /\/(?:node_modules|\.git)\/$/;
/** The Trash of Linux, macOS, Windows, Synology, Obsidian, Logseq and Syncthing. */
const TRASH_FOLDER =
  /\/(?:share\/Trash|\.Trash(?:es|-\d+)?|\$RECYCLE\.BIN|#recycle|logseq\/(?:\.recycle|bak)|\.stversions)\/$/i;
/** Git stores a linked worktree in `worktrees/NAME`, and a submodule in `modules/PATH`. */
const WORKTREE_SUFFIX = /(?<!\/modules)\/worktrees\/([^/]+)\/?$/;

/** Lists the files below `start`, which is `root` or a folder inside it. The root itself is never skipped. */
export async function searchFiles(disk: Disk, root: string, start = root): Promise<SearchResult> {
  const files: string[] = [];
  const skipped: string[] = [];
  const unreadable: string[] = [];
  /** The real paths of the root and of the linked folders that were entered. */
  const entered = [await disk.realFolder(root)].filter((path) => path !== undefined);
  const folders: string[] = [];
  const links: string[] = [];
  (start === root || !(await isLink(disk, start)) ? folders : links).push(start);

  let listed = 0;
  while (listed < MAX_FOLDERS && (listed < folders.length || links.length > 0)) {
    // Links come last, so that a folder with two paths is found by its real one.
    if (listed === folders.length) await enterLink(links.shift()!);
    const batch = folders.slice(listed, listed + CONCURRENT_LISTINGS);
    listed += batch.length;
    await Promise.all(batch.map(visit));
    links.sort();
  }
  return { files, skipped, unreadable, isComplete: listed === folders.length && links.length === 0 };

  async function visit(folder: string): Promise<void> {
    if (folder !== root && hasSkippedName(folder)) return void skipped.push(folder);
    const entries = await disk.list(folder);
    if (entries === undefined) return void unreadable.push(folder);
    const hasGitFile = entries.some(({ name, isFolder }) => name === '.git' && !isFolder);
    if (folder !== root && hasGitFile && (await isOtherWorktree(disk, folder))) return void skipped.push(folder);
    for (const entry of entries) {
      if (entry.isFolder) (entry.isLink ? links : folders).push(`${folder}${entry.name}/`);
      else files.push(folder + entry.name);
    }
  }

  async function enterLink(link: string): Promise<void> {
    const real = await disk.realFolder(link);
    // Without real paths, a cycle ends at a link inside a linked folder.
    const path = real ?? link;
    const overlaps = entered.some((other) => path.startsWith(other) || other.startsWith(path));
    if (overlaps || hasSkippedName(path)) return void skipped.push(link);
    entered.push(path);
    folders.push(link);
  }
}

/** Resolves to no names if the folder cannot be read. */
export async function entryNames(disk: Disk, folder: string): Promise<string[]> {
  return (await disk.list(folder))?.map(({ name }) => name) ?? [];
}

/** Whether the search omits a file or folder below `root`. `skipped` are the folders that it has skipped so far. */
export function isSkipped(address: string, root: string, skipped: ReadonlySet<string>): boolean {
  for (let folder = folderOf(address); folder.length > root.length; folder = parentOf(folder))
    if (skipped.has(folder) || hasSkippedName(folder)) return true;
  return false;
}

export function incompleteSearchWarning(root: string): string {
  return `Only the first ${MAX_FOLDERS} folders of ${root} were searched for notes.`;
}

function hasSkippedName(folder: string): boolean {
  return TOOL_FOLDER.test(folder) || TRASH_FOLDER.test(folder);
}

function parentOf(folder: string): string {
  return folderOf(folder.slice(0, -1));
}

async function isLink(disk: Disk, folder: string): Promise<boolean> {
  const [real, realParent] = await Promise.all([disk.realFolder(folder), disk.realFolder(parentOf(folder))]);
  return real !== undefined && real !== `${realParent}${baseName(folder.slice(0, -1))}/`;
}

/** Whether a folder is a linked worktree of the repository that contains it. */
async function isOtherWorktree(disk: Disk, folder: string): Promise<boolean> {
  const gitDir = await gitDirOf(disk, folder);
  const name = WORKTREE_SUFFIX.exec(gitDir)?.[1];
  if (name === undefined) return false;
  for (let outer = parentOf(folder); outer !== '' && !outer.endsWith('//'); outer = parentOf(outer)) {
    const git = (await disk.list(outer))?.find((entry) => entry.name === '.git');
    if (git === undefined) continue;
    // Names are compared instead of paths, which change if the repository is moved or mounted in a container.
    if (git.isFolder) return (await entryNames(disk, `${outer}.git/worktrees/`)).includes(name);
    // The outer folder is a worktree or a submodule, unless it only holds the worktrees of a bare repository.
    const outerGitDir = await gitDirOf(disk, outer);
    return /\/(?:worktrees|modules)\//.test(outerGitDir) && commonDirOf(gitDir).endsWith(commonDirOf(outerGitDir));
  }
  return false;
}

function commonDirOf(gitDir: string): string {
  return gitDir.replace(WORKTREE_SUFFIX, '').replace(/^(?:\.\.\/)+/, '');
}

/** Resolves to the path in the `.git` file of a folder, or to ''. */
async function gitDirOf(disk: Disk, folder: string): Promise<string> {
  const bytes = await disk.read(`${folder}.git`, MAX_GIT_FILE_BYTES).catch(() => undefined);
  return /^gitdir: (.+)/.exec(decodeUtf8(bytes ?? new Uint8Array()))?.[1]?.trim() ?? '';
}
