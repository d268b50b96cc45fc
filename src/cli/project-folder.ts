/** Writes the files of a puzzle or of a new protocol, with the API's type declarations. Existing files are kept. */
import { lstatSync } from 'node:fs';
import { bundledPath } from './bundled';
import { EXIT, formatLines } from './io';
import type { ExitStatus, Io } from './io';
import { joinPath } from './paths';
import { readUtf8Sync } from './read-files';
import { writeFiles } from './write-files';

const API_FILE = 'faultline.d.ts';

/** Prints one line per file, between the lines `first` and `last`. */
export async function writeProject(
  folder: string,
  files: ReadonlyMap<string, string>,
  { first, last }: { readonly first?: string; readonly last: string },
  io: Io,
): Promise<ExitStatus> {
  const texts = new Map(files).set(API_FILE, readUtf8Sync(bundledPath(`media/api/${API_FILE}`)));
  const missing = [...texts.keys()].filter((name) => !isEntry(joinPath(folder, name)));
  await writeFiles(({ write, createFolder }) => {
    createFolder(folder);
    for (const name of missing) write(joinPath(folder, name), texts.get(name)!);
  });
  const written = [...texts.keys()].map(
    (name) => `${missing.includes(name) ? 'Written' : 'Kept'}: ${joinPath(folder, name)}`,
  );
  await io.out(formatLines([...(first === undefined ? [] : [first]), ...written, last]));
  return EXIT.ok;
}

/** Like `existsSync`, but also true for a dangling symbolic link. */
function isEntry(path: string): boolean {
  try {
    lstatSync(path);
    return true;
  } catch {
    return false;
  }
}
