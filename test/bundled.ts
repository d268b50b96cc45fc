/** Lists the bundled files in the same way as the build. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../scripts/shell.mjs';
import type { Files } from '../src/scenario/parse/extend';
import { GLOSSARY, buildGallery } from '../src/notes/course/gallery';
import type { Gallery } from '../src/notes/course/gallery';

export { root };

export interface BundledFile {
  /** Relative to the project root, with forward slashes. */
  readonly path: string;
  readonly text: string;
  /** Resolves the files that this one extends. */
  readonly files: Files;
}

const cache = new Map<string, readonly BundledFile[]>();

/** Returns the files under media/ with the given suffix, except the puzzles and starters, sorted by path. */
export function bundledFiles(suffix: string): readonly BundledFile[] {
  const files =
    cache.get(suffix) ??
    readdirSync(join(root, 'media'), { recursive: true })
      .map((name) => `media/${String(name).replaceAll('\\', '/')}`)
      .filter((path) => path.endsWith(suffix) && !/^media\/(?:puzzles|starters)\//.test(path))
      .sort()
      .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8'), files: { at: path, read: readBundled } }));
  cache.set(suffix, files);
  return files;
}

function readBundled(path: string): string | undefined {
  return existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : undefined;
}

/** Returns the scenario id, which is the file name without its extension. */
export function idOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1).replace('.scenario.yaml', '');
}

const FLAGSHIPS: ReadonlySet<string> = new Set([
  'reply-lost',
  'last-write-loses',
  'raft-election',
  'isolation-write-skew',
  'rebalance-partitions',
]);

/** Returns whether a sample of the diagrams must include this scenario. */
export function isFlagship({ path }: BundledFile): boolean {
  return FLAGSHIPS.has(idOf(path));
}

let gallery: Gallery | undefined;

/** Builds the index of the bundled content, as the build does, once per worker. */
export function bundledGallery(): Gallery {
  if (gallery !== undefined) return gallery;
  const topics = readdirSync(join(root, 'media/topics')).map((name) => `media/topics/${name}`);
  const others = [GLOSSARY, ...topics].map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
  gallery = buildGallery([...['.scenario.yaml', '.md', '.log', '.otlp.jsonl'].flatMap(bundledFiles), ...others]);
  return gallery;
}
