/**
 * All writes of user data. Each one is verified, because VS Code reports success even if a full disk has truncated the
 * file.
 */
import { Uri, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { reservedNameProblem } from '../base/files/file-names';
import { baseName } from '../base/files/relative-path';
import { isNotesFile } from '../notes/user/notes-name';

/** A write that failed. Its message is for the user. */
export class WriteError extends Error {}

/** Larger files are not kept in memory as a backup. They are exports, which can be repeated. */
const MAX_BACKUP_BYTES = 16 * 1024 * 1024;
/** Longer than a running Auto Save takes. */
const SAVE_TIMEOUT_MS = 3_000;

/**
 * Writes a file, or throws a `WriteError`. After a failure, an existing file gets its previous content back, and a new
 * one is removed.
 */
export async function writeVerified(uri: Uri, content: string | Uint8Array): Promise<void> {
  const previousSize = await sizeOf(uri);
  if (previousSize === undefined) await checkNewNames(uri);
  const backup = previousSize === undefined || previousSize > MAX_BACKUP_BYTES ? undefined : await bytesOf(uri);
  const cause = await tryWrite(uri, typeof content === 'string' ? new TextEncoder().encode(content) : content);
  if (cause === undefined) return;
  const isRestored = await restore(uri, previousSize, backup);
  const name = baseName(uri.path);
  throw new WriteError(`${name} could not be saved${isRestored ? '' : ' and may be incomplete'}: ${cause}`);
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

/** Saves a document, and resolves to whether the file has its whole text. */
export async function saveVerified(document: TextDocument): Promise<boolean> {
  // `save` also returns false if Auto Save is writing the text or has written it, so the content of the file decides.
  const isAccepted = await document.save();
  if (!isAccepted && document.isDirty) await waitForSave(document);
  const { uri, encoding } = document;
  const bytes = await bytesOf(uri);
  return bytes !== undefined && isSameText(await workspace.decode(bytes, { encoding }), document.getText());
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
    return error instanceof Error ? error.message : String(error);
  }
  return (await sizeOf(uri)) === bytes.length ? undefined : 'the disk may be full';
}

/** Resolves to whether the file is as it was before the write. */
async function restore(uri: Uri, previousSize: number | undefined, backup: Uint8Array | undefined): Promise<boolean> {
  if (previousSize === undefined) {
    await workspace.fs.delete(uri).then(undefined, () => {});
    return (await sizeOf(uri)) === undefined;
  }
  if (backup === undefined) return false;
  const current = await bytesOf(uri);
  const isIntact = current?.length === backup.length && current.every((byte, i) => byte === backup[i]);
  return isIntact || (await tryWrite(uri, backup)) === undefined;
}

export function sizeOf(uri: Uri): Thenable<number | undefined> {
  return workspace.fs.stat(uri).then(
    ({ size }) => size,
    () => undefined,
  );
}

function bytesOf(uri: Uri): Thenable<Uint8Array | undefined> {
  return workspace.fs.readFile(uri).then(undefined, () => undefined);
}
