/** Writes the files of a puzzle or of a new protocol, with the API's type declarations. Existing files are kept. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundledPath } from './bundled';
import { statusAfterWrite, tryWrite } from './commands/explore-output';
import { EXIT, formatLines } from './io';
import type { ExitStatus, Io } from './io';

const API_FILE = 'faultline.d.ts';

/** Prints one line per file, between the lines `first` and `last`. */
export async function writeProject(
  folder: string,
  files: ReadonlyMap<string, string>,
  { first, last }: { readonly first?: string; readonly last: string },
  io: Io,
): Promise<ExitStatus> {
  const texts = new Map(files).set(API_FILE, readFileSync(bundledPath(`media/api/${API_FILE}`), 'utf8'));
  const missing = [...texts.keys()].filter((name) => !existsSync(join(folder, name)));
  const result = tryWrite(folder, () => {
    mkdirSync(folder, { recursive: true });
    for (const name of missing) writeFileSync(join(folder, name), texts.get(name)!, { flag: 'wx' });
  });
  if (result.error !== undefined) return statusAfterWrite(io, result, EXIT.ok);
  const written = [...texts.keys()].map(
    (name) => `${missing.includes(name) ? 'Written' : 'Kept'}: ${join(folder, name)}`,
  );
  await io.out(formatLines([...(first === undefined ? [] : [first]), ...written, last]));
  return EXIT.ok;
}
