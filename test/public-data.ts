/** Finds the histories, logs and traces of other projects. docs/contributing.md lists their origins. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { root } from '../scripts/shell.mjs';

/** Returns the path of a file or folder in FAULTLINE_TEST_DATA, or undefined if it is not there. */
export function publicData(path: string): string | undefined {
  const folder = process.env['FAULTLINE_TEST_DATA'];
  if (!folder) return undefined;
  const full = resolve(root, folder, path);
  return existsSync(full) ? full : undefined;
}
