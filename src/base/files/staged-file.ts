/**
 * Replaces a local file by a complete temporary one, so that a failed or killed write leaves a whole file. Its links,
 * owner, permissions and extended attributes stay. The caller passes the parts of Node, because the core also runs in
 * browsers.
 */

interface Stats {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly nlink: number;
  readonly size: number;
  readonly mtimeMs: number;
  isFile(): boolean;
  isSymbolicLink(): boolean;
}

export interface FileSystem {
  readonly fs: {
    readonly constants: { readonly W_OK: number };
    statSync(path: string, options: { throwIfNoEntry: false }): Stats | undefined;
    lstatSync(path: string, options: { throwIfNoEntry: false }): Stats | undefined;
    accessSync(path: string, mode: number): void;
    realpathSync(path: string): string;
    readlinkSync(path: string): string;
    mkdirSync(path: string, options: { recursive: true }): unknown;
    openSync(path: string, flags: string, mode?: number): number;
    closeSync(descriptor: number): void;
    readFileSync(path: string): Uint8Array;
    readSync(descriptor: number, buffer: Uint8Array): number;
    writeFileSync(file: string | number, bytes: Uint8Array): void;
    writeFile(descriptor: number, chunk: string | Uint8Array, done: (error: unknown) => void): void;
    fsync(descriptor: number, done: (error: unknown) => void): void;
    fsyncSync(descriptor: number): void;
    chownSync(path: string, uid: number, gid: number): void;
    chmodSync(path: string, mode: number): void;
    linkSync(existing: string, link: string): void;
    renameSync(from: string, to: string): void;
    unlinkSync(path: string): void;
  };
  readonly path: { dirname(path: string): string; resolve(...paths: string[]): string };
  readonly tmpdir: () => string;
  readonly randomUUID: () => string;
  readonly sleep: (ms: number) => Promise<unknown>;
}

export type Content = Iterable<string | Uint8Array>;

/** A regular file that may not exist yet. `target` is its path after symbolic links. */
export interface Destination {
  readonly target: string;
  readonly previous: Stats | undefined;
}

export interface StagedFile extends Destination {
  readonly temporary: string;
  /** The name of the previous file while the temporary file has its place. */
  readonly parked: string;
  readonly descriptor: number;
}

/** Matches an open descriptor of a process, to which `/dev/stdout` links. A rename would detach its file. */
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/[^/]+)\/fd\//;
/** On Windows, a virus scanner or a sync client opens each changed file for a moment. Any access then fails with these. */
const LOCK_CODES = ['EPERM', 'EACCES', 'EBUSY'];
const RETRY_DELAYS_MS = [10, 20, 50, 100, 200, 400, 800, 1_000, 1_000, 1_500];
const OWNER_BITS = 0o700;
const CHUNK_BYTES = 1024 * 1024;

/** Returns undefined for a folder, a pipe or a device. Throws if the file is read-only. */
export function findDestination(system: FileSystem, path: string): Destination | undefined {
  const { fs } = system;
  const previous = fs.statSync(path, { throwIfNoEntry: false });
  const target = previous?.isFile() === false || path.endsWith('/') ? undefined : linkTarget(system, path);
  if (target === undefined) return undefined;
  // A rename would replace a read-only file.
  if (previous !== undefined) fs.accessSync(target, fs.constants.W_OK);
  return { target, previous };
}

/** Follows symbolic links, also to a file that does not exist yet. Returns undefined for an open descriptor. */
function linkTarget(system: FileSystem, link: string): string | undefined {
  const { fs, path } = system;
  if (DESCRIPTOR_PATH.test(link)) return undefined;
  if (fs.lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return link;
  return linkTarget(system, path.resolve(fs.realpathSync(path.dirname(link)), fs.readlinkSync(link)));
}

/** Creates and opens the temporary file. */
export function stage({ fs, path, tmpdir, randomUUID }: FileSystem, { target, previous }: Destination): StagedFile {
  const newPathIn = (folder: string): string => path.resolve(folder, `.faultline-${randomUUID()}.tmp`);
  const stageIn = (folder: string): StagedFile => {
    const temporary = newPathIn(folder);
    const descriptor = fs.openSync(temporary, 'wx+', previous === undefined ? 0o666 : 0o600);
    return { descriptor, temporary, parked: newPathIn(path.dirname(target)), target, previous };
  };
  try {
    return stageIn(path.dirname(target));
  } catch (error) {
    // A file can be writable in a read-only folder. On a full disk, the copy from another folder would damage it.
    if (previous === undefined || hasCode(error, ['ENOSPC', 'EDQUOT'])) throw error;
    return stageIn(tmpdir());
  }
}

function hasCode(error: unknown, codes: readonly string[]): boolean {
  return codes.includes((error as { readonly code?: string }).code ?? '');
}

/** Writes the temporary file, and closes it. */
export async function fill({ fs }: FileSystem, { descriptor }: StagedFile, content: Content): Promise<void> {
  const call = (start: (done: (error: unknown) => void) => void): Promise<void> =>
    new Promise((resolve, reject) => start((error) => (error ? reject(error) : resolve())));
  try {
    for (const chunk of content) await call((done) => fs.writeFile(descriptor, chunk, done));
    // A network file system may report a full disk only here.
    await call((done) => fs.fsync(descriptor, done));
  } finally {
    fs.closeSync(descriptor);
  }
}

/**
 * Gives the target the content of the temporary file. Resolves to false, and changes nothing, if `mayReplace` returns
 * false. Only the wait for a lock returns to the event loop, and `mayReplace` is called again after it.
 */
export async function commit(
  system: FileSystem,
  staged: StagedFile,
  mayReplace = (): boolean => true,
): Promise<boolean> {
  const result = await retryWhileLocked(system, () => (mayReplace() ? replaceContent(system, staged) : 'refused'));
  // The target has its new content, so no later failure is one of the write.
  if (typeof result === 'object') await restoreParkedFile(system, staged, result).catch(() => {});
  for (const path of [staged.temporary, staged.parked])
    await retryWhileLocked(system, () => removeFile(system, path)).catch(() => {});
  return result !== 'refused';
}

async function retryWhileLocked<T>({ sleep }: FileSystem, action: () => T): Promise<T> {
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return action();
    } catch (error) {
      if (!hasCode(error, LOCK_CODES)) throw error;
    }
    await sleep(delayMs);
  }
  return action();
}

/**
 * Node can neither read nor copy an access control list or an extended attribute, so an existing file must keep its
 * inode. A hard link parks that inode while the temporary file, which only its owner may use, has the target's name.
 * Returns the status of that substitute, or 'done' if there is none.
 */
function replaceContent(system: FileSystem, { temporary, parked, target }: StagedFile): Stats | 'done' {
  const { fs } = system;
  const previous = fs.statSync(target, { throwIfNoEntry: false });
  if (previous === undefined) {
    fs.renameSync(temporary, target);
    return 'done';
  }
  // No substitute can protect the other hard links.
  if (previous.nlink === 1)
    try {
      fs.chownSync(temporary, previous.uid, previous.gid);
      fs.chmodSync(temporary, previous.mode & OWNER_BITS);
      const substitute = fs.statSync(temporary, { throwIfNoEntry: false })!;
      fs.linkSync(target, parked);
      fs.renameSync(temporary, target);
      return substitute;
    } catch {
      // The file has another owner, is in a read-only folder, is a mount point, is open on Windows, or cannot be linked.
    }
  overwrite(system, target, temporary);
  return 'done';
}

/** Gives the parked file the new content, and then its name. If another program has written the target, that stays. */
async function restoreParkedFile(system: FileSystem, { parked, target }: StagedFile, substitute: Stats): Promise<void> {
  const { fs } = system;
  await retryWhileLocked(system, () => copyContent(system, target, parked));
  await retryWhileLocked(system, () => {
    const current = fs.statSync(target, { throwIfNoEntry: false });
    if (current?.mtimeMs === substitute.mtimeMs && current.size === substitute.size) fs.renameSync(parked, target);
  });
}

/** `copyFileSync` would also copy the permissions. The file may exceed the memory. */
function copyContent({ fs }: FileSystem, source: string, destination: string): void {
  const withFile = (path: string, flags: string, use: (descriptor: number) => void): void => {
    const descriptor = fs.openSync(path, flags);
    try {
      use(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  };
  const buffer = new Uint8Array(CHUNK_BYTES);
  withFile(source, 'r', (from) =>
    withFile(destination, 'w', (to) => {
      for (let length; (length = fs.readSync(from, buffer)) > 0;) fs.writeFileSync(to, buffer.subarray(0, length));
      fs.fsyncSync(to);
    }),
  );
}

/** Copies a file's content into `target`, and restores the previous content if that fails. */
function overwrite({ fs }: FileSystem, target: string, source: string): void {
  const [before, after] = [fs.readFileSync(target), fs.readFileSync(source)];
  try {
    fs.writeFileSync(target, after);
  } catch (error) {
    fs.writeFileSync(target, before);
    throw error;
  }
}

/** Removes the temporary files of a write. A failure must not replace the result of that write, so it is ignored. */
export function discard(system: FileSystem, { temporary, parked }: StagedFile): void {
  for (const path of [temporary, parked])
    try {
      removeFile(system, path);
    } catch {}
}

/** `rmSync` is not used: on Windows, Node 24 up to 24.13.0 silently keeps a file whose path is not ASCII. */
export function removeFile({ fs }: FileSystem, path: string): void {
  if (fs.lstatSync(path, { throwIfNoEntry: false }) !== undefined) fs.unlinkSync(path);
}
