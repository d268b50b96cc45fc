/**
 * Access to bundled content: the index that the build generates and the files that it lists. Both are located relative
 * to the executable.
 */
import { join, resolve, sep } from 'node:path';
import { memoize } from '../../base/structures/memoize';
import type { Gallery, GalleryScenario } from '../../notes/course/gallery';
import { joinPath } from '../files/paths';
import { readUtf8Sync } from '../files/read-files';

const packageRoot = join(__dirname, '..');

let loaded: Gallery | undefined;

/** Returns the index of bundled content. Throws if it is missing, which means an incomplete build or installation. */
export function gallery(): Gallery {
  loaded ??= JSON.parse(readUtf8Sync(join(__dirname, 'gallery.json'))) as Gallery;
  return loaded;
}

export function bundledScenario(id: string): GalleryScenario | undefined {
  return gallery().scenarios.find((scenario) => scenario.id === id);
}

/** Returns the absolute path of a bundled file. An export compares each of its runs with all bundled scenarios. */
export const bundledPath = memoize((path: string): string => joinPath(packageRoot, path));

/** Returns whether a file is one of the bundled recordings, which have no private values. */
export function isBundledSample(path: string): boolean {
  return resolve(path).startsWith(join(resolve(packageRoot), 'media', 'traces', sep));
}

export function version(): string {
  return (JSON.parse(readUtf8Sync(join(packageRoot, 'package.json'))) as { version: string }).version;
}
