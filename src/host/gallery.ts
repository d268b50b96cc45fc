/** The index of bundled scenarios and notes. It is generated at build time and loaded on first use. */
import { Uri, workspace } from 'vscode';
import { memoizeLoad } from '../base/structures/memoize';
import type { Gallery, GalleryFile } from '../notes/course/gallery';
import { bundledUri } from './bundled-files';

/** Returns a loader that caches the index. It rejects if the extension package is broken, or if its download fails. */
export function galleryOf(extensionUri: Uri): () => Promise<Gallery> {
  return memoizeLoad<void, Gallery>(() => read(Uri.joinPath(extensionUri, 'dist', 'gallery.json')));
}

async function read(uri: Uri): Promise<Gallery> {
  const bytes = await workspace.fs.readFile(uri);
  return JSON.parse(new TextDecoder().decode(bytes)) as Gallery;
}

/** Paths of all bundled files, relative to `media`. */
export function bundledPaths({ scenarios, notes, glossary, logs }: Gallery): string[] {
  return [...[...scenarios, ...notes, ...logs].map(inMedia), ...(glossary.length > 0 ? [GLOSSARY_PATH] : [])];
}

/** Path of the glossary, relative to `media`. */
export const GLOSSARY_PATH = 'notes/glossary.md';

/** Returns the URI of a bundled scenario, note or log. */
export function uriOf(entry: GalleryFile): Uri {
  return bundledUri(inMedia(entry));
}

function inMedia({ path }: GalleryFile): string {
  return path.replace(/^media\//, '');
}
