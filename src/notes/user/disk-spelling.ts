/** Finds the disk's spelling of a path. Windows and macOS open a file by other spellings too, but addresses are compared. */
import { foldedPath } from '../../base/files/file-names';
import { entryNames } from './notes-search';
import type { Disk } from './notes-search';

/** `path` is relative to the folder `root`, and must exist. A segment that its folder does not list is kept. */
export async function diskSpelling(disk: Disk, root: string, path: string): Promise<string> {
  let folder = root;
  for (const segment of path.split('/')) {
    const names = await entryNames(disk, folder);
    const listed = names.includes(segment) ? segment : names.find((name) => foldedPath(name) === foldedPath(segment));
    folder += `${listed ?? segment}/`;
  }
  return folder.slice(0, -1);
}
