/** The names of notes files: `RUN.AUTHOR.notes.md`, or `RUN.notes.md` for notes without an author. */
import { foldedPath, isAppleDouble, portableName } from '../../base/files/file-names';
import { baseName } from '../../base/files/relative-path';
import { encodeUtf8 } from '../../base/files/utf8';
import { runName } from './run-name';

export const MARKDOWN_FILE = /\.(?:md|markdown)$/i;
export const NOTES_EXTENSION = '.notes.md';
/** A larger notes file is not read. */
export const MAX_NOTES_FILE_BYTES = 16 * 1024 * 1024;
export const TOO_LARGE = 'the file is larger than 16 MB';
const MAX_AUTHOR_LETTERS = 24;
/** File systems allow 255 bytes, and a name that is in use gets a suffix. */
const MAX_NAME_BYTES = 230;
const SHORTENED_RUN_LETTERS = 24;

export function isNotesFile(path: string): boolean {
  return path.endsWith(NOTES_EXTENSION) && !isAppleDouble(path);
}

/** Returns the form in which the name of a notes file is compared with that of its run. */
export function comparableName(path: string): string {
  return foldedPath(portableName(baseName(path)));
}

/** Yields the names for a new notes file, in order of preference. `author` may be ''. */
export function* notesFileNames(run: string, author: string): Generator<string, never> {
  const suffix = suffixOf(author);
  const fits = encodeUtf8(runName(run) + suffix).length <= MAX_NAME_BYTES;
  const stem = fits ? runName(run) : Array.from(runName(run)).slice(0, SHORTENED_RUN_LETTERS).join('');
  yield portableName(stem + suffix);
  if (fits) yield portableName(baseName(run) + suffix);
  for (let number = 2; ; number++) yield portableName(`${stem}.${number}${suffix}`);
}

/** Whether the name of a notes file is one for this author. For '', that depends on the name of the run. */
export function isNamedFor(file: string, run: string, author: string): boolean {
  if (author !== '') return foldedPath(file).endsWith(foldedPath(suffixOf(author)));
  const stem = comparableName(file).slice(0, -NOTES_EXTENSION.length);
  const runFile = comparableName(run);
  return stem === runFile || [stem, stem.replace(/\.(?:\d+|bundled)$/, '')].includes(runName(runFile));
}

/** Two spellings are one author if they give the same file name. */
export function isSameAuthor(a: string, b: string): boolean {
  return suffixOf(a) === suffixOf(b);
}

/** Returns the author whose new notes go into a file: '' for no author, and undefined if several authors share it. */
export function authorOfFile(file: string, run: string, authors: readonly string[]): string | undefined {
  const named = [...authors, ''].find((author) => isNamedFor(file, run, author));
  return named ?? authorInName(file, run) ?? (new Set(authors).size === 1 ? authors[0] : undefined);
}

/** `RUN.AUTHOR.notes.md` belongs to its author, also if it has only unsigned notes or copies of another author's. */
function authorInName(file: string, run: string): string | undefined {
  const stem = comparableName(file).slice(0, -NOTES_EXTENSION.length);
  const runFile = comparableName(run);
  if (!stem.startsWith(`${runName(runFile)}.`) || runFile.startsWith(`${stem}.`)) return undefined;
  const name = stem.slice(stem.lastIndexOf('.') + 1);
  return /^\d*$/.test(name) ? undefined : name;
}

/** Returns a name as the author line of a note stores it. */
export function storedAuthor(author: string): string {
  return author.replace(/[*,\s]+/g, ' ').trim();
}

/**
 * Only letters, digits and hyphens are kept, in lower case, because some file systems ignore case. A name that loses
 * characters gets a checksum, so that two such names still have different files.
 */
function suffixOf(author: string): string {
  if (author === '') return NOTES_EXTENSION;
  const name = author.toLowerCase().normalize().replaceAll(' ', '-');
  const words = name.match(/[\p{L}\p{M}\p{N}_]+/gu) ?? [];
  const kept = Array.from(words.join('-')).slice(0, MAX_AUTHOR_LETTERS).join('');
  const checksum = Array.from(name).reduce((sum, char) => (sum * 131 + char.codePointAt(0)!) % 1_679_609, 0);
  const isExact = kept === name && !/^(?:\d+|bundled)$/.test(name);
  return `.${isExact ? kept : `${kept || 'author'}-${checksum.toString(36)}`}${NOTES_EXTENSION}`;
}
