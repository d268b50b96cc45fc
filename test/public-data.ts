/** Finds public histories, logs and traces. See fixtures/public/README.md. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../scripts/shell.mjs';

const FOLDERS = [join(root, 'test/fixtures/public'), process.env['FAULTLINE_TEST_DATA'] ?? []].flat();

/** Returns the path of a file or folder, or undefined if this checkout lacks it. */
export function publicData(path: string): string | undefined {
  return FOLDERS.map((folder) => join(folder, path)).find((each) => existsSync(each));
}
