/** The addresses and the disk of the notes search in the editor. */
import { FileType, Uri, workspace } from 'vscode';
import { nodeDisk } from '../../notes/user/node-disk';
import type { NodeFiles } from '../../notes/user/node-disk';
import type { Disk } from '../../notes/user/notes-search';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import type { GitSystem } from '../../workspace/git/git';
import { bundledUri, isBundled } from '../bundled-files';
import { mapConcurrently, readDirectory } from '../files';
import { segmentsOf } from '../uris';

/** The file system of the Node host. */
export interface LocalFiles {
  readonly files: NodeFiles;
  readonly platform: string;
  readonly gitSystem?: () => GitSystem;
}

/** Returns the address of a file in the rule of notes-owner.ts. */
export function addressOfUri(uri: Uri): string {
  return `${uri.scheme}:${isBundled(uri) ? '' : `//${uri.authority.toLowerCase()}`}${segmentsOf(uri).join('/')}`;
}

export function uriAt(address: string): Uri {
  if (address.startsWith(BUNDLED_PREFIX)) return bundledUri(address.slice(BUNDLED_PREFIX.length));
  const [, scheme = '', authority = '', path] = /^([^:]*):\/\/([^/]*)(.*?)\/?$/s.exec(address)!;
  return Uri.from({ scheme, authority, path: path || '/' });
}

/** Local files are read directly, because each call of `workspace.fs` costs a round trip to the window. */
export function workspaceDisk(local: LocalFiles | undefined): Disk {
  if (local === undefined) return VSCODE_DISK;
  const direct = nodeDisk(local.files, (address) => uriAt(address).fsPath);
  const diskOf = (address: string): Disk => (address.startsWith('file:') ? direct : VSCODE_DISK);
  return {
    async list(folder) {
      const entries = await diskOf(folder).list(folder);
      // On macOS, VS Code composes the names of files, and the file system accepts both forms.
      if (local.platform !== 'darwin') return entries;
      return entries?.map((entry) => ({ ...entry, name: entry.name.normalize() }));
    },
    read: (file, maxBytes) => diskOf(file).read(file, maxBytes),
    realFolder: (folder) => diskOf(folder).realFolder(folder),
  };
}

const VSCODE_DISK: Disk = {
  async list(folder) {
    const entries = await readDirectory(uriAt(folder)).catch(() => undefined);
    if (entries === undefined) return undefined;
    return mapConcurrently(entries, async ([name, type]) => ({
      name,
      isFolder: (type & FileType.Directory) !== 0,
      isLink: hasLinkBit(type) && (await isLink(uriAt(folder + name))),
    }));
  },
  async read(file, maxBytes) {
    const { size } = await workspace.fs.stat(uriAt(file));
    return size > maxBytes ? undefined : workspace.fs.readFile(uriAt(file));
  },
  realFolder: async () => undefined,
};

/** Windows lists every entry of a OneDrive folder as a link, so `stat` must confirm a link. */
function isLink(uri: Uri): Thenable<boolean> {
  return workspace.fs.stat(uri).then(
    ({ type }) => hasLinkBit(type),
    () => true,
  );
}

function hasLinkBit(type: FileType): boolean {
  return (type & FileType.SymbolicLink) !== 0;
}
