/** The only writer of files on the command line. A failed write leaves the previous files, and no fragment. */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileErrorCause, isFileError } from './file-error';

/** An error of the file system on output. Its message is for the user. */
export class WriteError extends Error {}

export interface Output {
  /** The first call for a path starts its new content, and further calls append to it. */
  readonly write: (path: string, text: string) => void;
  readonly createFolder: (path: string) => void;
}

interface PendingFile {
  readonly descriptor: number;
  /** Undefined for a pipe or a device, which is written directly. */
  readonly staged?: StagedFile;
}

interface StagedFile {
  readonly temporary: string;
  readonly target: string;
  readonly previous: fs.Stats | undefined;
}

/** Matches an open descriptor of a process, to which `/dev/stdout` links. A rename would detach its file. */
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/[^/]+)\/fd\//;

/** Collects the output of `produce` in temporary files, and moves them to their targets once all are complete. */
export async function writeFiles<T>(produce: (output: Output) => T | Promise<T>): Promise<T> {
  const files = new Map<string, PendingFile>();
  const unclosed = new Set<number>();
  let newFolders: string[] = [];
  try {
    const result = await produce({
      write: (path, text) =>
        attempt(path, () => {
          if (!files.has(path)) files.set(path, open(path));
          const { descriptor } = files.get(path)!;
          unclosed.add(descriptor);
          fs.writeFileSync(descriptor, text);
        }),
      createFolder: (path) =>
        attempt(path, () => {
          const created = fs.mkdirSync(path, { recursive: true });
          if (created !== undefined) newFolders.push(created);
        }),
    });
    for (const [path, { descriptor, staged }] of files)
      attempt(path, () => {
        // A network file system may report a full disk only here.
        if (staged) fs.fsyncSync(descriptor);
        unclosed.delete(descriptor);
        fs.closeSync(descriptor);
      });
    for (const [path, { staged }] of files) if (staged) attempt(path, () => commit(staged));
    newFolders = [];
    return result;
  } finally {
    for (const descriptor of unclosed) fs.closeSync(descriptor);
    for (const { staged } of files.values()) if (staged) fs.rmSync(staged.temporary, { force: true });
    for (const folder of newFolders) fs.rmSync(folder, { recursive: true, force: true });
  }
}

function attempt(path: string, action: () => void): void {
  try {
    action();
  } catch (error) {
    throw isFileError(error) ? new WriteError(`cannot write ${path}: ${fileErrorCause(error)}`) : error;
  }
}

function open(path: string): PendingFile {
  // The prefix `\\.\` of a named pipe or a device on Windows. To `stat` a pipe would use up its connection.
  if (path.startsWith('//./')) return { descriptor: fs.openSync(path, 'w') };
  const previous = fs.statSync(path, { throwIfNoEntry: false });
  const target = previous?.isFile() === false || path.endsWith('/') ? undefined : linkTarget(path);
  if (target === undefined) return { descriptor: fs.openSync(path, 'w') };
  // A rename would replace a read-only file.
  if (previous !== undefined) fs.accessSync(target, fs.constants.W_OK);
  const stageIn = (folder: string): PendingFile => {
    const temporary = join(folder, `.faultline-${randomUUID()}.tmp`);
    const descriptor = fs.openSync(temporary, 'wx', previous === undefined ? 0o666 : 0o600);
    return { descriptor, staged: { temporary, target, previous } };
  };
  try {
    return stageIn(dirname(target));
  } catch (error) {
    if (previous === undefined) throw error;
    // A file can be writable in a read-only folder.
    return stageIn(tmpdir());
  }
}

/** Follows symbolic links, also to a file that does not exist yet. Returns undefined for an open descriptor. */
function linkTarget(path: string): string | undefined {
  if (DESCRIPTOR_PATH.test(path)) return undefined;
  if (fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return linkTarget(resolve(fs.realpathSync(dirname(path)), fs.readlinkSync(path)));
}

function commit({ temporary, target, previous }: StagedFile): void {
  if (previous === undefined) return fs.renameSync(temporary, target);
  // A rename would detach the other hard links.
  if (previous.nlink > 1) return overwrite(target, temporary);
  try {
    fs.chownSync(temporary, previous.uid, previous.gid);
    fs.chmodSync(temporary, previous.mode);
    fs.renameSync(temporary, target);
  } catch {
    // The file has another owner, is in a read-only folder, is a mount point, or is open on Windows.
    overwrite(target, temporary);
  }
}

/** Copies a file's content into `target`, and restores the previous content if that fails. */
function overwrite(target: string, source: string): void {
  const [before, after] = [fs.readFileSync(target), fs.readFileSync(source)];
  try {
    fs.writeFileSync(target, after);
  } catch (error) {
    fs.writeFileSync(target, before);
    throw error;
  }
}
