/**
 * All writes of user data. A local file is replaced by a complete temporary file. Any other file is written in place,
 * because `workspace.fs.rename` first deletes its target and closes the target's editors. Such a write is verified,
 * because VS Code reports success even if a full disk has truncated the file.
 */
import { Uri, ViewColumn, window, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { fileErrorCause } from '../base/files/error-cause';
import { reservedNameProblem } from '../base/files/file-names';
import { baseName } from '../base/files/relative-path';
import { commit, discard, fill, findDestination, stage } from '../base/files/staged-file';
import type { FileSystem } from '../base/files/staged-file';
import { isNotesFile } from '../notes/user/notes-name';

/** A write that failed. Its message is for the user. */
export class WriteError extends Error {}

/** The bytes of a file, or undefined if it does not exist. */
export type Stored = Uint8Array | undefined;

/** Longer than a running Auto Save takes. */
const SAVE_TIMEOUT_MS = 3_000;
/** A full disk truncates a write at a multiple of this size. */
const SECTOR_BYTES = 512;
const LINE_FEED = 0x0a;
const DISK_FULL = 'the disk may be full';

/** The web host has none. */
let localSystem: FileSystem | undefined;

export function setLocalFileSystem(system: FileSystem): void {
  localSystem = system;
}

/** Writes a file, or throws a `WriteError`. After a failure, an existing file is as before, and a new one is absent. */
export async function writeVerified(uri: Uri, content: string | Uint8Array): Promise<void> {
  await write(uri, content, undefined);
}

/** Like `writeVerified`, but resolves to false and writes nothing if the file is no longer `expected`. */
export function writeIfUnchanged(uri: Uri, content: string | Uint8Array, expected: Stored): Promise<boolean> {
  return write(uri, content, (current) => isSameFile(current, expected));
}

type Condition = ((current: Stored) => boolean) | undefined;

async function write(uri: Uri, content: string | Uint8Array, condition: Condition): Promise<boolean> {
  await checkNewNames(uri);
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  try {
    const system = uri.scheme === 'file' ? localSystem : undefined;
    return await (system ? replaceLocal(system, uri.fsPath, bytes, condition) : writeInPlace(uri, bytes, condition));
  } catch (error) {
    if (error instanceof WriteError) throw error;
    throw new WriteError(`${baseName(uri.path)} could not be saved: ${causeOf(error)}`);
  }
}

async function replaceLocal(
  system: FileSystem,
  path: string,
  bytes: Uint8Array,
  condition: Condition,
): Promise<boolean> {
  const { fs } = system;
  const destination = findDestination(system, path);
  if (destination === undefined) throw new Error('it is not a regular file');
  const { target, previous } = destination;
  if (previous === undefined) fs.mkdirSync(system.path.dirname(target), { recursive: true });
  const staged = stage(system, destination);
  try {
    await fill(system, staged, [bytes]);
    // The check and the commit do not return to the event loop, so they are microseconds apart.
    const read = (): Stored => fs.statSync(target, { throwIfNoEntry: false }) && fs.readFileSync(target);
    return await commit(system, staged, () => condition?.(read()) ?? true);
  } finally {
    discard(system, staged);
  }
}

async function writeInPlace(uri: Uri, bytes: Uint8Array, condition: Condition): Promise<boolean> {
  const before = (await sizeOf(uri)) === undefined ? undefined : await workspace.fs.readFile(uri);
  if (condition?.(before) === false) return false;
  const cause = await tryWrite(uri, bytes);
  if (cause === undefined) return true;
  const isWhole = await undoTruncation(uri, bytes, before);
  throw new WriteError(`${baseName(uri.path)} could not be saved${isWhole ? '' : ' and may be incomplete'}: ${cause}`);
}

/** Throws if writing a new file would create a file or folder whose name Windows reserves. */
async function checkNewNames(uri: Uri): Promise<void> {
  const names = uri.path.split('/');
  for (const [k, name] of names.entries()) {
    // A new notes file has a portable name, but Undo must restore a deleted one under the name that it had.
    const problem = isNotesFile(name) ? undefined : reservedNameProblem(name);
    if (problem === undefined) continue;
    const entry = Uri.joinPath(uri, '../'.repeat(names.length - 1 - k));
    if ((await sizeOf(entry)) === undefined) throw new WriteError(`${name} could not be saved: ${problem}`);
  }
}

/**
 * Saves a document whose file has the bytes `before`, and resolves to whether the file has the document's whole text. A
 * truncated file gets those bytes back. If that fails, it rejects with a `WriteError`.
 */
export async function saveVerified(document: TextDocument, before: Stored): Promise<boolean> {
  // `save` also returns false if Auto Save is writing the text or has written it, so the content of the file decides.
  const isAccepted = await document.save();
  if (!isAccepted && document.isDirty) await waitForSave(document);
  const { uri, encoding } = document;
  const text = document.getText();
  const bytes = await bytesOf(uri);
  if (bytes !== undefined && isSameText(await workspace.decode(bytes, { encoding }), text)) return true;
  if (await undoTruncation(uri, await workspace.encode(text, { encoding }), before)) return false;
  // The document has the only complete text.
  await window.showTextDocument(document, { viewColumn: ViewColumn.Beside, preserveFocus: true, preview: false });
  throw new WriteError(`${baseName(uri.path)} could not be saved and may be incomplete: ${DISK_FULL}`);
}

/** Resolves when the document is saved, or after a timeout. */
function waitForSave(document: TextDocument): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timeout);
      subscription.dispose();
      resolve();
    };
    const subscription = workspace.onDidSaveTextDocument((saved) => {
      if (saved === document) done();
    });
    const timeout = setTimeout(done, SAVE_TIMEOUT_MS);
  });
}

/** Compares two texts, ignoring the style of their line endings. */
export function isSameText(a: string, b: string): boolean {
  return a.replaceAll(/\r\n?/g, '\n') === b.replaceAll(/\r\n?/g, '\n');
}

/** Resolves to the cause of a failure, or to undefined. */
async function tryWrite(uri: Uri, bytes: Uint8Array): Promise<string | undefined> {
  try {
    await workspace.fs.writeFile(uri, bytes);
  } catch (error) {
    return causeOf(error);
  }
  return (await sizeOf(uri)) === bytes.length ? undefined : DISK_FULL;
}

function causeOf(error: unknown): string {
  return error instanceof Error ? fileErrorCause(error) : String(error);
}

/**
 * Restores `before` if the file has only the start of `written`. Any other content is another program's, and stays.
 * Resolves to false if the file remains truncated.
 */
async function undoTruncation(uri: Uri, written: Uint8Array, before: Stored): Promise<boolean> {
  const current = await bytesOf(uri);
  if (current === undefined || !isTruncated(current, written, before)) return true;
  if (before !== undefined) return (await tryWrite(uri, before)) === undefined;
  await workspace.fs.delete(uri).then(undefined, () => {});
  return (await sizeOf(uri)) === undefined;
}

function isTruncated(current: Uint8Array, written: Uint8Array, before: Stored): boolean {
  if (isSameFile(current, before) || current.length >= written.length || !startsWith(written, current)) return false;
  // Another program has deleted the last lines.
  const isShortened = before !== undefined && startsWith(before, current) && current.at(-1) === LINE_FEED;
  return !isShortened || current.length % SECTOR_BYTES === 0;
}

function isSameFile(a: Stored, b: Stored): boolean {
  return a === undefined || b === undefined ? a === b : a.length === b.length && startsWith(a, b);
}

function startsWith(bytes: Uint8Array, start: Uint8Array): boolean {
  return start.every((byte, i) => byte === bytes[i]);
}

export function sizeOf(uri: Uri): Thenable<number | undefined> {
  return workspace.fs.stat(uri).then(
    ({ size }) => size,
    () => undefined,
  );
}

export function bytesOf(uri: Uri): Thenable<Stored> {
  return workspace.fs.readFile(uri).then(undefined, () => undefined);
}
