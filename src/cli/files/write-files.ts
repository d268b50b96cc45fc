/**
 * The only writer of files on the command line. It refuses to replace an input. A failed or interrupted write leaves
 * the previous files, and no fragment.
 */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { reservedNameProblem } from '../../base/files/file-names';
import { commit, discard, fill, findDestination, removeFile, stage } from '../../base/files/staged-file';
import type { Content, Destination, FileSystem, StagedFile } from '../../base/files/staged-file';
import { fileErrorCause } from '../../base/files/error-cause';
import { isFileError } from './file-error';
import { withCleanup } from '../interrupt';
import { EXIT } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { isInput } from './read-files';

/** A failed or refused write. Its message is for the user. */
export class WriteError extends Error {
  readonly status: ExitStatus;

  constructor(message: string, status: ExitStatus = EXIT.cannotWrite) {
    super(message);
    this.status = status;
  }
}

export interface Output {
  readonly write: (path: string, text: string) => void;
  readonly createFolder: (path: string) => void;
}

const SYSTEM: FileSystem = { fs, path: { dirname, resolve }, tmpdir, randomUUID, sleep };
const CHUNK_BYTES = 1024 * 1024;

/** Throws if the command has read the file. Every write checks this, so a call only moves the error before long work. */
export function checkNotInput(path: string | undefined): void {
  if (path !== undefined && isInput(path))
    throw new WriteError(`--out would overwrite the input ${path}`, EXIT.wrongInput);
}

/** Throws if the write would create a file or folder whose name Windows reserves. An existing one can be written. */
function checkNewNames(path: string): void {
  for (let entry = resolve(path); entry !== dirname(entry) && !fs.existsSync(entry); entry = dirname(entry)) {
    const problem = reservedNameProblem(basename(entry));
    if (problem !== undefined) throw new WriteError(`cannot write ${path}: ${problem}`, EXIT.wrongInput);
  }
}

/** Writes all the files that `produce` names, or none. */
export async function writeFiles(produce: (output: Output) => void): Promise<void> {
  const [files, folders] = [new Map<string, [string]>(), [] as string[]];
  produce({ write: (path, text) => files.set(path, [text]), createFolder: (path) => folders.push(path) });
  // A pipe can block, so it is written before the signal handlers are installed.
  for (const [path, [text]] of files)
    await attempt(path, () => {
      if (destinationOf(path) !== undefined) return;
      fs.writeFileSync(path, text);
      files.delete(path);
    });
  await replaceFiles(files, folders);
}

/**
 * Writes the output of `produce`, which may exceed the memory, to one file. Until it is complete, the output is in an
 * unlinked file. An interrupt therefore needs no handler, which would have to wait for a running simulation.
 */
export async function streamToFile<T>(
  path: string,
  produce: (out: Io['out'], keepPreviousFile: () => void) => Promise<T>,
): Promise<T> {
  let sink: Sink | undefined;
  let isRefused = false;
  try {
    const result = await produce(
      (text) => attempt(path, async () => fs.writeFileSync((sink ??= await openSink(path)).descriptor, text)),
      () => void (isRefused = true),
    );
    if (sink?.isSpool === true && !isRefused) await replaceFiles(new Map([[path, chunksOf(sink.descriptor)]]), []);
    return result;
  } finally {
    if (sink !== undefined) await attempt(path, () => fs.closeSync(sink!.descriptor));
  }
}

interface Sink {
  readonly descriptor: number;
  /** False for a pipe or a device, which is written directly. */
  readonly isSpool: boolean;
}

async function openSink(path: string): Promise<Sink> {
  const destination = destinationOf(path);
  if (destination === undefined) return { descriptor: fs.openSync(path, 'w'), isSpool: false };
  let spool: StagedFile | undefined;
  const unlink = (): void => spool && discard(SYSTEM, spool);
  return withCleanup(unlink, () => ({ descriptor: (spool = stage(SYSTEM, destination)).descriptor, isSpool: true }));
}

function* chunksOf(descriptor: number): Content {
  const buffer = Buffer.alloc(CHUNK_BYTES);
  for (let at = 0, length; (length = fs.readSync(descriptor, buffer, 0, CHUNK_BYTES, at)) > 0; at += length)
    yield buffer.subarray(0, length);
}

/** Writes temporary files, and moves them to their targets once all are complete. */
async function replaceFiles(files: ReadonlyMap<string, Content>, folders: readonly string[]): Promise<void> {
  const staged = new Map<string, StagedFile>();
  let newFolders: string[] = [];
  const cleanUp = (): void => {
    for (const file of staged.values()) discard(SYSTEM, file);
    for (const folder of newFolders) removeFolder(folder);
  };
  await withCleanup(cleanUp, async () => {
    for (const folder of folders)
      await attempt(folder, () => {
        checkNewNames(folder);
        const created = fs.mkdirSync(folder, { recursive: true });
        if (created !== undefined) newFolders.unshift(created);
      });
    for (const [path, content] of files)
      await attempt(path, async () => {
        const file = stage(SYSTEM, destinationOf(path)!);
        staged.set(path, file);
        await fill(SYSTEM, file, content);
      });
    // Unless a file is locked, the commits do not return to the event loop, so a signal cannot separate them.
    for (const [path, file] of staged) await attempt(path, () => commit(SYSTEM, file));
    newFolders = [];
  });
}

function removeFolder(folder: string): void {
  for (const path of fs.readdirSync(folder).map((name) => join(folder, name)))
    if (fs.lstatSync(path).isDirectory()) removeFolder(path);
    else removeFile(SYSTEM, path);
  fs.rmdirSync(folder);
}

async function attempt(path: string, action: () => unknown): Promise<void> {
  try {
    await action();
  } catch (error) {
    throw isFileError(error) ? new WriteError(`cannot write ${path}: ${fileErrorCause(error)}`) : error;
  }
}

/** Returns undefined for a pipe or a device. Throws if the file must not be replaced. */
function destinationOf(path: string): Destination | undefined {
  // The prefix `\\.\` of a named pipe or a device on Windows. To `stat` a pipe would use up its connection.
  if (path.startsWith('//./')) return undefined;
  checkNotInput(path);
  checkNewNames(path);
  return findDestination(SYSTEM, path);
}
