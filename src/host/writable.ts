/** Detects read-only documents, such as one side of a Git diff. */
import { workspace } from 'vscode';
import type { Uri } from 'vscode';

/** Whether a file can be edited. */
export function isWritable({ scheme }: Uri): boolean {
  return workspace.fs.isWritableFileSystem(scheme) === true;
}
