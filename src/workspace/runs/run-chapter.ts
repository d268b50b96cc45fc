/** Gives a run its chapter, for *My Notes*, the marks in *Chapters*, *Present* and the exports. */
import { memoize } from '../../base/structures/memoize';
import { MODELS } from '../../models/registry';
import type { Gallery } from '../../notes/course/gallery';
import { pathFoldersOf } from '../../notes/matching/book-chapters';
import { placeOfFile } from '../../notes/matching/book-place';
import { namesakeOf } from '../../notes/course/namesake';
import { chapterOnPath } from '../../notes/course/paths';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import { folderOf } from '../../notes/user/run-name';
import { SILENT } from '../../scenario/parse/report';
import { readYaml, stringOf, valueAt } from '../../scenario/parse/yaml-tree';

/** Addresses are those of notes-owner.ts. */
export interface WorkspaceRuns {
  /** Returns the path from the workspace folder, or only the name of a file outside it. */
  pathOf(address: string): string;
  /** Returns undefined for a recording. */
  textOf(address: string): string | undefined;
  originalOf(address: string): string | undefined;
}

const MAX_CACHED_FOLDERS = 1_000;

const chaptersOfFolder = memoize(
  (folder: string) => pathFoldersOf(placeOfFile(`${folder}run.yaml`, [], '').chapters),
  MAX_CACHED_FOLDERS,
);

/** Returns a key of `CHAPTERS`, or ''. The name of the folder decides first, then the original, and then the model. */
export function chapterOfRun(gallery: Gallery, runs: WorkspaceRuns, address: string): string {
  if (address.startsWith(BUNDLED_PREFIX)) {
    const bundled = namesakeOf(gallery, address);
    return bundled === undefined ? '' : chapterOnPath(bundled);
  }
  const named = chaptersOfFolder(folderOf(runs.pathOf(address)));
  if (named.length === 1) return named[0]!;
  const original = runs.originalOf(address);
  const own = original === undefined ? chapterOfModel(gallery, runs, address) : chapterOfRun(gallery, runs, original);
  // A folder such as `ch5-6` names several chapters.
  return named.length === 0 || named.includes(own) ? own : named[0]!;
}

/** A copy has no link to its original, but it has its name and its model. */
function chapterOfModel(gallery: Gallery, runs: WorkspaceRuns, address: string): string {
  const model = stringOf(valueAt(readYaml(runs.textOf(address) ?? '', SILENT).root, 'model'));
  const namesake = namesakeOf(gallery, address);
  if (namesake !== undefined && namesake.model === model) return chapterOnPath(namesake);
  return MODELS.find(({ id }) => id === model)?.chapter ?? '';
}
