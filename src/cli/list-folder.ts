/** Lists folders on the command line, without the `._*` files of macOS. The notes search has its own disk (node-disk.ts). */
import { lstatSync, readdirSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { join } from 'node:path';
import { isAppleDouble } from '../base/file-names';

export function namesIn(folder: string): string[] {
  return readdirSync(folder).filter((name) => !isAppleDouble(name));
}

/** Returns the names of the subfolders, without links to folders. */
export function subfoldersOf(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries.filter((entry) => !isAppleDouble(entry.name) && isSubfolder(folder, entry)).map(({ name }) => name);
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
