/** Finds notes files on the command line, with the editor's search (notes-search.ts) and rule (notes-owner.ts). */
import { existsSync, statSync } from 'node:fs';
import { lstat, readdir, realpath, stat } from 'node:fs/promises';
import { dirname, isAbsolute, parse, resolve } from 'node:path';
import { isScenarioFile } from '../../base/files/scenario-file';
import { addTo } from '../../base/structures/collections';
import { foldedPath } from '../../base/files/file-names';
import { baseName } from '../../base/files/relative-path';
import { NOT_UTF8, decodeFile, decodeFileText } from '../../formats/io/normalize';
import type { DecodedFile } from '../../formats/io/normalize';
import { diskSpelling } from '../../notes/user/disk-spelling';
import { nodeDisk } from '../../notes/user/node-disk';
import { MAX_NOTES_FILE_BYTES, isNotesFile } from '../../notes/user/notes-name';
import {
  createOwnerRule,
  mayName,
  notesEvidenceOf,
  omissionWarning,
  orphanWarning,
} from '../../notes/user/notes-owner';
import type { Owner } from '../../notes/user/notes-owner';
import { entryNames, incompleteSearchWarning, searchFiles } from '../../notes/user/notes-search';
import { BUNDLED_PREFIX, storedRunTitle, titleLink } from '../../notes/user/notes-title';
import { folderOf } from '../../notes/user/run-name';
import { scenarioTitle } from '../../notes/user/scenario-title';
import { parseNotesFile, unreadNotesFile } from '../../notes/user/notes-file';
import type { ReaderNote } from '../../notes/user/notes-file';
import type { FolderContent, Workspace } from '../../workspace/environment';
import { createPublication } from '../../workspace/publish/publication';
import type { Publication } from '../../workspace/publish/publication';
import { bundledPath, gallery } from '../inputs/bundled';
import { fileErrorCause } from '../../base/files/error-cause';
import { isFileError } from './file-error';
import { joinPath, withSlashes } from './paths';
import { displayed, publishHost } from '../export/publish-host';
import { readBytesSync } from './read-files';

export interface WorkspaceNotes {
  readonly publication: Publication;
  /** Resolves to the address of a path in the publication and in the workspace. */
  keyOf(path: string): Promise<string>;
  /** Resolves to the published notes on the run at a path, which may be that of a bundled run. */
  notesOf(path: string): Promise<ReaderNote[]>;
  /** Resolves to the files in and below a folder, and the other scenarios and bundled recordings on which they have notes. */
  contentOf(folder: string): Promise<FolderContent>;
  workspace(): Promise<Workspace>;
  /** Resolves to a warning for each notes file that no run shows, or that is not parsed completely. */
  warnings(): Promise<string[]>;
  /** Resolves to the warnings about the files that are not parsed completely, or whose encoding is a guess. */
  omissions(): Promise<string[]>;
}

interface NotesFile extends Owner {
  readonly address: string;
  readonly notes: readonly ReaderNote[];
  readonly source?: string;
  readonly omission?: string | undefined;
}

const DISK = nodeDisk(
  { lstat, readdir, realpath, stat, readFile: async (path) => readBytesSync(path) },
  (path) => path,
);

/** The workspace is the Git repository of the input. Without one, it is the working directory or the input's folder. */
export async function workspaceNotes(input: string, bases: readonly string[] = []): Promise<WorkspaceNotes> {
  const cwd = await spelledFolder('.');
  const home = existsSync(input) ? await spelledFolder(statSync(input).isDirectory() ? input : dirname(input)) : cwd;
  const root = repositoryOf(home) ?? (home.startsWith(cwd) ? cwd : home);
  const search = searchFiles(DISK, root);
  const byName = search.then(({ files: found }) => groupedByName(found));
  const { scenarios: lessons, logs: samples } = gallery();
  const bundled = new Map(
    [...lessons, ...samples].map(({ path }) => [bundledPath(path), path.replace('media/', BUNDLED_PREFIX)]),
  );
  const ownerOf = createOwnerRule({
    roots: [root, cwd, home],
    bundled: [...bundled.values()],
    namesIn: (folder) => entryNames(DISK, folder),
    filesNamed: async (name) => (await byName).get(foldedPath(name)) ?? [],
    titleOf: async (scenario) => scenarioTitle(textOrNothing(scenario)),
  });
  const files = search.then(({ files: found }) => Promise.all(found.filter(isNotesFile).sort().map(read)));
  const bundledPaths = new Map([...bundled].map(([path, run]) => [run, path]));
  const foundFiles = search.then(({ files: found }) => new Set(found));
  const addressOf = (run: string): string => bundledPaths.get(run) ?? displayed(run);
  /** The files that `notesOf` has read outside the workspace. */
  const adjacentFiles = new Map<string, NotesFile>();
  const isFolder = existsSync(input) && statSync(input).isDirectory();
  // The working directory is a workspace folder even if its repository ignores it, like `my-notes` of `npm start`.
  const isWorkspaceFolder = cwd.startsWith(root) && home.startsWith(cwd);
  const publication = await createPublication(publishHost(DISK), {
    named: [isFolder ? home : await keyOf(input), ...(await Promise.all(bases.map(keyOf)))],
    workspace: isWorkspaceFolder ? [root, cwd] : [root],
  });

  return {
    publication,
    keyOf,
    async notesOf(path) {
      const run = await keyOf(path);
      // The default folder of the run's notes can be outside the workspace.
      const folder = bundled.has(path) ? cwd : folderOf(run);
      const addresses = new Set((await files).map(({ address }) => address));
      const outside = (await entryNames(DISK, folder))
        .map((name) => folder + name)
        .filter((file) => isNotesFile(file) && !addresses.has(file) && mayName(file, undefined, run));
      const adjacent = await Promise.all(outside.map(read));
      for (const file of adjacent) adjacentFiles.set(file.address, file);
      const shown = [...(await files), ...adjacent].filter(({ runs }) => runs.includes(run));
      return publication.notesIn(shown);
    },
    async contentOf(folder) {
      const start = await spelledFolder(folder);
      const { files: found, unreadable, isComplete } = await (start === root ? search : searchFiles(DISK, start));
      const pathOf = (address: string): string => address.slice(start.length);
      const own = found.map(pathOf).map((path) => ({ address: joinPath(folder, path), path }));
      const annotated = (await files).flatMap(({ address: file, runs: [run = ''] }) => {
        const isExported = isScenarioFile(run) || bundledPaths.has(run);
        if (!file.startsWith(start) || run.startsWith(start) || !isExported) return [];
        return { address: addressOf(run), path: folderOf(pathOf(file)) + baseName(run), notesFile: file };
      });
      return { files: [...own, ...annotated], unreadable: unreadable.map(pathOf), isComplete };
    },
    async workspace() {
      const keys = (await search).files.filter((file) => isScenarioFile(file));
      const pathOf = (key: string): string => (key.startsWith(root) ? key.slice(root.length) : baseName(key));
      const scenarios = keys.map((key) => ({ key, path: pathOf(key), text: textOrNothing(key) }));
      const annotations = (await files).flatMap(({ address, runs, notes, source }) =>
        runs.length > 0 ? { notesFile: address, runs, notes, source } : [],
      );
      const notesFiles = (await files).map(({ address, runs, omission, problem }) => ({
        key: address,
        runs,
        isComplete: (omission ?? problem) === undefined,
      }));
      return {
        scenarios,
        annotations,
        notesFiles,
        notesEvidence: notesEvidenceOf(await files),
        files: async () => (await search).files,
        textOf: async (key) => textOrNothing(key),
        pathOf,
        keyOf,
        addressOf,
      };
    },
    warnings: async () => [
      ...((await search).isComplete ? [] : [incompleteSearchWarning(root)]),
      ...(await omissions()),
      ...(await files).flatMap(({ address, problem }) =>
        problem === undefined ? [] : orphanWarning(displayed(address), problem),
      ),
    ],
    omissions,
  };

  async function keyOf(path: string): Promise<string> {
    const address = withSlashes(resolve(path));
    const media = folderAddress(bundledPath('media'));
    // Only an absolute path refers to a bundled file. A relative one is a file of the workspace.
    if (isAbsolute(path) && address.startsWith(media)) return BUNDLED_PREFIX + address.slice(media.length);
    return (await foundFiles).has(address) ? address : spelledAddress(path);
  }

  async function omissions(): Promise<string[]> {
    return [...(await files), ...adjacentFiles.values()].flatMap(({ address, omission }) =>
      omission === undefined ? [] : [omissionWarning(displayed(address), omission)],
    );
  }

  async function read(address: string): Promise<NotesFile> {
    try {
      const bytes = await DISK.read(address, MAX_NOTES_FILE_BYTES);
      const decoded = bytes && decodeFile(bytes);
      const { source, notes, omission } = notesOf(decoded);
      const owner =
        notes.length === 0 ? { runs: [] } : await ownerOf(address, titleLink(source), storedRunTitle(source));
      return { address, source, notes, omission, ...owner };
    } catch (error) {
      if (!isFileError(error)) throw error;
      return { address, notes: [], runs: [], problem: `the file cannot be read: ${fileErrorCause(error)}` };
    }
  }
}

function notesOf(decoded: DecodedFile | undefined): ReturnType<typeof parseNotesFile> {
  if (decoded === undefined) return unreadNotesFile();
  return decoded.isLossy ? unreadNotesFile(`the file ${NOT_UTF8}`) : parseNotesFile(decoded.text);
}

/** An unreadable scenario is no variant. If it is an input, its page reports the cause. */
function textOrNothing(address: string): string {
  try {
    return statSync(address).size > MAX_NOTES_FILE_BYTES ? '' : decodeFileText(readBytesSync(address));
  } catch (error) {
    if (isFileError(error)) return '';
    throw error;
  }
}

/** Resolves to the address of an existing file in the disk's spelling, which the addresses of the search have. */
function spelledAddress(path: string): Promise<string> {
  const absolute = resolve(path);
  const { root } = parse(absolute);
  const drive = withSlashes(root).replace(/^[a-z]:/, (letter) => letter.toUpperCase());
  return diskSpelling(DISK, drive, withSlashes(absolute.slice(root.length)));
}

async function spelledFolder(path: string): Promise<string> {
  return folderAddress(await spelledAddress(path));
}

function folderAddress(path: string): string {
  return withSlashes(resolve(path)).replace(/\/?$/, '/');
}

function repositoryOf(folder: string): string | undefined {
  if (existsSync(`${folder}.git`)) return folder;
  const parent = folderAddress(dirname(folder));
  return parent === folder ? undefined : repositoryOf(parent);
}

function groupedByName(files: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const byName = new Map<string, string[]>();
  for (const file of files) addTo(byName, foldedPath(baseName(file)), file);
  return byName;
}
