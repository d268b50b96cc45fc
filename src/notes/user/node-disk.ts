/** The disk of the notes search on Node. The caller passes `node:fs/promises`, because the core also runs in browsers. */
import { isAppleDouble } from '../../base/files/file-names';
import type { Disk, DiskEntry } from './notes-search';

interface Kind {
  isFile(): boolean;
  isDirectory(): boolean;
  isSymbolicLink(): boolean;
}

interface Dirent extends Kind {
  readonly name: string;
}

export interface NodeFiles {
  readdir(path: string, options: { withFileTypes: true }): Promise<Dirent[]>;
  stat(path: string): Promise<Kind & { readonly size: number }>;
  lstat(path: string): Promise<Kind>;
  readFile(path: string): Promise<Uint8Array>;
  realpath(path: string): Promise<string>;
}

/** `pathOf` converts an address to a path of the system. */
export function nodeDisk(files: NodeFiles, pathOf: (address: string) => string): Disk {
  /** Windows lists every entry of a OneDrive folder as a link, so `lstat` must confirm a link. */
  async function resolveLink(folder: string, name: string): Promise<DiskEntry[]> {
    const path = pathOf(folder + name);
    try {
      const own = await files.lstat(path);
      const isLink = own.isSymbolicLink();
      const kind = isLink ? await files.stat(path) : own;
      return isListed(kind) ? [{ name, isFolder: kind.isDirectory(), isLink }] : [];
    } catch {
      // The link is dangling or cyclic.
      return [];
    }
  }

  return {
    async list(folder) {
      // A link in a title can be any text, so every failure is expected.
      const entries = await files.readdir(pathOf(folder), { withFileTypes: true }).catch(() => undefined);
      if (entries === undefined) return undefined;
      const listed: DiskEntry[] = [];
      const links: Promise<DiskEntry[]>[] = [];
      for (const entry of entries) {
        if (isAppleDouble(entry.name)) continue;
        if (entry.isSymbolicLink()) links.push(resolveLink(folder, entry.name));
        else if (isListed(entry)) listed.push({ name: entry.name, isFolder: entry.isDirectory(), isLink: false });
      }
      return links.length === 0 ? listed : listed.concat((await Promise.all(links)).flat());
    },
    async read(file, maxBytes) {
      const { size } = await files.stat(pathOf(file));
      return size > maxBytes ? undefined : files.readFile(pathOf(file));
    },
    realFolder: (folder) =>
      files.realpath(pathOf(folder)).then(
        (path) => path.replaceAll('\\', '/').replace(/\/?$/, '/'),
        () => undefined,
      ),
  };
}

/** A named pipe or a device is omitted, because reading it would not end. */
function isListed(kind: Kind): boolean {
  return kind.isFile() || kind.isDirectory();
}
