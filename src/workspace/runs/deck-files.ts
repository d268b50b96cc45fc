/** Selects the files of a deck from its inputs, which may be folders with subfolders. */
import { baseName } from '../../base/files/relative-path';
import { TEXT_FILE } from '../../notes/matching/plain-text';
import { hasCopyName } from '../../notes/user/identical-notes';
import { folderOf, runName } from '../../notes/user/run-name';
import type { Environment, FolderFile } from '../environment';
import { folderNotes } from './folder-notes';
import type { StrayNotes } from './folder-notes';
import { isMarkdown } from './markdown-files';

export interface DeckFile extends FolderFile {
  /**
   * An `input` was named by the user, and a `listed` file is directly in such a folder. An `optional` file never fails
   * the export, because a subfolder can hold anything, such as an unfinished answer to a puzzle.
   */
  readonly role: 'input' | 'listed' | 'optional';
  readonly isMarkdown?: boolean;
  /** The only chapter of a Markdown file that the deck shows. */
  readonly notesChapter?: number | undefined;
}

export interface DeckFiles {
  /** Only the optional files are limited to `MAX_FILES`. */
  readonly files: readonly DeckFile[];
  /** A sentence for each group of files that is not included. */
  readonly omissions: readonly string[];
  readonly strayNotes: readonly StrayNotes[];
}

export const MAX_FILES = 200;
const MAX_LISTED_NAMES = 10;
/** The files of a folder that get pages. A notes file belongs to its run. */
const PAGE_FILE =
  /\.(?:scenario\.ya?ml|jsonl|(?:otlp|jaeger|zipkin|trace)\.json|har|edn|shiviz|mmd|puml)$|(?<!\.notes)\.md$/i;
/** Many PlantUML files have no sequence diagram, so such a file must not fail the export of its folder. */
const OPTIONAL_FILE = /\.puml$/i;
const DATA_FILE = /\.(?:json|ndjson|log|txt|pb|gz|zst)$/i;

export async function deckFiles(inputs: readonly string[], environment: Environment): Promise<DeckFiles> {
  const { list, nameOf } = environment;
  const direct: DeckFile[] = [];
  const below: FolderFile[] = [];
  const data: string[] = [];
  const unreadable: string[] = [];
  const strayNotes: StrayNotes[] = [];
  const omissions: string[] = [];
  for (const input of inputs) {
    const content = await list(input);
    if (content === undefined) {
      direct.push({ address: input, path: nameOf(input), role: 'input' });
      continue;
    }
    if (!content.isComplete) omissions.push(`${nameOf(input)} has too many subfolders, so some were not searched.`);
    for (const path of content.unreadable.toSorted()) unreadable.push(path || `${nameOf(input)}/`);
    const { annotated, isFolderAnnotated, stray } = await folderNotes(environment, input, content.files);
    const isShown = (file: FolderFile): boolean => isPage(file) || annotated.has(file);
    const pages = content.files.filter(isShown).sort(byFolderAndName);
    const others = pathsOf(content.files.filter((file) => !isShown(file))).filter((path) => DATA_FILE.test(path));
    const own = withoutRepeats(
      pages.filter(({ path }) => !isNested(path)),
      [],
    );
    // A folder with logs and no run of its own is one recording, unless that only repeats the page of an annotated log.
    const dataFiles = content.files.filter((file) => !isPage(file) && DATA_FILE.test(file.path));
    const repeatsPage = dataFiles.length === 1 && others.length === 0 && !isFolderAnnotated;
    const isRecording =
      own.every(isOptional) && !repeatsPage && dataFiles.some(({ path }) => !isNested(path) && path.endsWith('.log'));
    if (isRecording) direct.push({ address: input, path: nameOf(input), role: 'listed' });
    for (const file of own) direct.push({ ...file, role: isOptional(file) ? 'optional' : 'listed' });
    strayNotes.push(...stray.filter(({ path }) => !isInCopy(path)));
    for (const file of pages) if (isNested(file.path)) below.push(file);
    if (!isRecording) for (const path of others.sort()) if (!isInCopy(path)) data.push(path);
  }

  const originals = below.filter(({ path }) => !isInCopy(path));
  const nested = withoutRepeats(originals, direct);
  const copies = withoutRepeats(below, [...direct, ...originals]);
  const room = Math.max(0, MAX_FILES - direct.length);
  const textFiles = data.filter((path) => TEXT_FILE.test(path));
  const otherData = data.filter((path) => !TEXT_FILE.test(path));
  omissions.push(
    ...omission('the folder cannot be read', unreadable),
    ...omission(`an export has at most ${MAX_FILES} files`, pathsOf(nested.slice(room))),
    ...omission('the folder is hidden or looks like a copy', [...new Set(pathsOf(copies).map(folderOf))]),
    ...omission('the name is not that of a run', otherData),
    ...omission('a .txt file is read only if you select the file itself', textFiles),
  );
  const optional = nested.slice(0, room).map((file): DeckFile => ({ ...file, role: 'optional' }));
  const files: DeckFile[] = [];
  for (const file of [...direct, ...optional])
    files.push({ ...file, isMarkdown: await isMarkdown(environment, file.address) });
  return { files, omissions, strayNotes };
}

export function isPageOrDataFile(path: string): boolean {
  return PAGE_FILE.test(path) || DATA_FILE.test(path);
}

/** A file that is listed for its notes is a run, whatever its name. */
function isPage({ path, notesFile }: FolderFile): boolean {
  return notesFile !== undefined || PAGE_FILE.test(path);
}

/** A file that gets a page only for its notes, such as a log, can have any content. */
function isOptional(file: FolderFile): boolean {
  return OPTIONAL_FILE.test(file.path) || !isPage(file);
}

function isNested(path: string): boolean {
  return path.includes('/');
}

export function isInCopy(path: string): boolean {
  return isNested(path) && hasCopyName(folderOf(path));
}

function pathsOf(files: readonly FolderFile[]): string[] {
  return files.map(({ path }) => path);
}

/** Several folders can have notes on one bundled scenario, and a selection can have a folder and its subfolder. */
function withoutRepeats(files: readonly FolderFile[], included: readonly FolderFile[]): FolderFile[] {
  const seen = new Set(included.map(({ address }) => address));
  return files.filter(({ address }) => !seen.has(address) && seen.add(address));
}

function byFolderAndName({ path: a }: FolderFile, { path: b }: FolderFile): number {
  const compare = (x: string, y: string): number => x.localeCompare(y, 'en', { numeric: true });
  return compare(folderOf(a), folderOf(b)) || compare(runName(a), runName(b)) || compare(baseName(a), baseName(b));
}

export function omission(reason: string, names: readonly string[]): string[] {
  if (names.length === 0) return [];
  const more = names.length > MAX_LISTED_NAMES ? ` and ${names.length - MAX_LISTED_NAMES} more` : '';
  return [`Not included, because ${reason}: ${names.slice(0, MAX_LISTED_NAMES).join(', ')}${more}.`];
}
