/** Resolves a folder or several files, one log per node, to one input. */
import { statSync } from 'node:fs';
import { readFile, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { FolderError, joinFiles, logsIn } from '../formats/files/folder';
import type { Files } from '../formats/files/folder';
import { fileErrorCause, isFileError } from './file-error';
import type { InputLookup } from './input';
import { keepContent } from './piped-input';

export const LOCAL_FILES: Files = {
  isFolder: async (path) => (await stat(path)).isDirectory(),
  list: async (path) => (await readdir(path)).map((name) => ({ name, isFolder: isFolder(join(path, name)) })),
  size: async (path) => (await stat(path)).size,
  read: (path) => readFile(path),
};

/** True if the names are a folder or several files. */
export function isJoinedInput(names: readonly string[]): boolean {
  return names.length > 1 || isFolder(names[0]!);
}

/** Reads the files. The result is read like a pipe, and has the format `files`. */
export async function joinInput(names: readonly string[]): Promise<InputLookup> {
  const path = names.length === 1 ? names[0]! : `${names[0]} and ${names.length - 1} more`;
  try {
    const bytes = await joinFiles(await logsIn(names, LOCAL_FILES), LOCAL_FILES);
    keepContent(path, bytes);
    return { path, size: bytes.length, displayPath: path };
  } catch (error) {
    if (error instanceof FolderError) return { message: error.message };
    if (isFileError(error)) return { message: `cannot read ${error.path ?? path}: ${fileErrorCause(error)}` };
    throw error;
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    // Reading the path reports the cause.
    return false;
  }
}
