/** Relates the files of an exported folder to the published notes of the workspace. */
import { baseName } from '../../base/files/relative-path';
import { isScenarioFile } from '../../base/files/scenario-file';
import { isNotesFile } from '../../notes/user/notes-name';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import type { Environment, FolderFile } from '../environment';

/** A notes file of a folder whose recording is neither the folder nor one of its listed files. */
export interface StrayNotes {
  readonly path: string;
  readonly runs: readonly string[];
}

export interface FolderNotes {
  /** The files of the folder that have notes. */
  readonly annotated: ReadonlySet<FolderFile>;
  readonly isFolderAnnotated: boolean;
  readonly stray: readonly StrayNotes[];
}

export async function folderNotes(
  environment: Environment,
  folder: string,
  files: readonly FolderFile[],
): Promise<FolderNotes> {
  const workspace = await environment.workspace?.();
  if (workspace === undefined) return { annotated: new Set(), isFolderAnnotated: false, stray: [] };
  const annotatedRuns = new Set(workspace.annotations.flatMap(({ runs }) => runs));
  const names = new Set([...annotatedRuns].map(baseName));
  const listed = new Map<string, FolderFile>();
  for (const file of files)
    if (isNotesFile(file.path) || names.has(baseName(file.path))) listed.set(await workspace.keyOf(file.address), file);

  const folderKey = await workspace.keyOf(folder);
  // The export adds a scenario or a bundled recording from anywhere, or reports that it is private.
  const isCovered = (run: string): boolean =>
    run === folderKey || listed.has(run) || isScenarioFile(run) || run.startsWith(BUNDLED_PREFIX);
  return {
    annotated: new Set([...annotatedRuns].flatMap((run) => listed.get(run) ?? [])),
    isFolderAnnotated: annotatedRuns.has(folderKey),
    stray: workspace.annotations.flatMap(({ notesFile, runs }) =>
      listed.has(notesFile) && !runs.some(isCovered) ? { path: listed.get(notesFile)!.path, runs } : [],
    ),
  };
}

/** Resolves to the paths of the files whose runs have no page. Another input or a document can add such a page. */
export async function omittedNotesFiles(
  environment: Environment,
  stray: readonly StrayNotes[],
  shownAddresses: Iterable<string>,
): Promise<string[]> {
  if (stray.length === 0) return [];
  const workspace = (await environment.workspace!())!;
  const shown = new Set(await Promise.all(Array.from(shownAddresses, (address) => workspace.keyOf(address))));
  return stray.flatMap(({ path, runs }) => (runs.some((run) => shown.has(run)) ? [] : path)).sort();
}
