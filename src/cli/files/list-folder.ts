/** Lists folders on the command line, without the `._*` files of macOS. The notes search has its own disk (node-disk.ts). */
import { lstatSync, readdirSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { join } from 'node:path';
import { isAppleDouble } from '../../base/files/file-names';
import { isFileError } from './file-error';

/** The root can be a home folder. */
const MAX_SEARCHED_FOLDERS = 5_000;

export function namesIn(folder: string): string[] {
  return readdirSync(folder).filter((name) => !isAppleDouble(name));
}

/** Returns the names of the subfolders, without links to folders. */
export function subfoldersOf(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries.filter((entry) => !isAppleDouble(entry.name) && isSubfolder(folder, entry)).map(({ name }) => name);
}

export function pathsNamed(root: string, name: string): string[] {
  return pathsMatching(root, (each) => each.normalize() === name.normalize());
}

/**
 * Returns the paths from `root` of the matching files, outside hidden folders, linked folders and `node_modules`.
 * Returns none if there are too many folders, because a partial result could hide an ambiguity.
 */
export function pathsMatching(root: string, matches: (name: string) => boolean): string[] {
  const paths: string[] = [];
  const folders = [''];
  for (const folder of folders) {
    if (folders.length > MAX_SEARCHED_FOLDERS) return [];
    for (const entry of readableEntries(join(root, folder))) {
      if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
      if (isSubfolder(join(root, folder), entry)) folders.push(`${folder}${entry.name}/`);
      else if (matches(entry.name)) paths.push(folder + entry.name);
    }
  }
  return paths;
}

function readableEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    if (isFileError(error)) return [];
    throw error;
  }
}

/** A listing reports every entry of a OneDrive folder as a link. `lstat` has the true type. */
function isSubfolder(folder: string, entry: Dirent): boolean {
  if (!entry.isSymbolicLink()) return entry.isDirectory();
  try {
    return lstatSync(join(folder, entry.name)).isDirectory();
  } catch {
    // The entry is locked, or was deleted after the listing.
    return false;
  }
}
