// Writes dist/gallery.json, the index of the bundled scenarios, notes and logs, so that the extension and the CLI can
// list them without reading every file. src/notes/course/gallery.ts builds the index; this script supplies the files.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importSource } from './import-source.mjs';
import { root } from '../shell.mjs';

export async function writeGallery() {
  const { buildGallery } = await importSource("export { buildGallery } from './src/notes/course/gallery';");
  writeFileSync(join(root, 'dist', 'gallery.json'), `${JSON.stringify(buildGallery(bundledFiles()))}\n`);
}

/** Returns the scenarios, topics, logs and notes under media/, sorted by path. Puzzles and starters are excluded. */
function bundledFiles() {
  const media = join(root, 'media');
  if (!existsSync(media)) return [];
  return readdirSync(media, { recursive: true })
    .map((name) => String(name).replaceAll('\\', '/'))
    .filter((name) => /\.(yaml|log|jsonl|md)$/.test(name) && !/^(?:puzzles|starters)\//.test(name))
    .sort()
    .map((name) => ({ path: `media/${name}`, text: readFileSync(join(media, name), 'utf8') }));
}
