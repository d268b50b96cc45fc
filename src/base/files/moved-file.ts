/**
 * Resolves a path that a move has broken, for notes files, variants, `extend` and Markdown links. A file name alone is
 * weak evidence, because each chapter's folder can have its own `homework.scenario.yaml`.
 */

/** All paths have slashes, and the same root. */
export interface BrokenLink {
  /** The path at which the link expects its file. */
  readonly target: string;
  /** The title of the linked run, if the link stores it. */
  readonly title?: string | undefined;
  /** Set for the link of a notes file, which a reader can keep in any folder. */
  readonly notesFile?: string;
}

/** A file with the name of the link's target. */
export interface Namesake {
  readonly path: string;
  readonly title?: string | undefined;
}

export interface Move {
  readonly found?: string;
  /** The files that the link may mean. */
  readonly candidates: readonly string[];
  /** Several candidates have equal evidence. */
  readonly isAmbiguous: boolean;
  /** The file name is the only evidence for `found`. */
  readonly isGuess?: true;
}

/** Returns the runs of the notes files that link to a missing path. Undefined if no notes file has that link. */
export type NotesEvidence = (target: string) => readonly string[] | undefined;

const MAX_LISTED_CANDIDATES = 3;

export function findMoved(link: BrokenLink, namesakes: readonly Namesake[]): Move {
  const candidates = supportedPaths(link, namesakes);
  if (candidates.length === 0) return { candidates: namesakes.map(({ path }) => path), isAmbiguous: false };
  if (candidates.length > 1) return { candidates, isAmbiguous: true };
  return { found: candidates[0]!, candidates, isAmbiguous: false };
}

/** Resolves a link without a title. Notes files store the title of their run, so the link follows them. */
export function findMovedRun(target: string, paths: readonly string[], notes?: NotesEvidence): Move {
  const move = findMoved(
    { target },
    paths.map((path) => ({ path })),
  );
  const annotated = move.found === undefined && paths.length > 0 ? notes?.(target) : undefined;
  const candidates = paths.filter((path) => annotated?.includes(path));
  return candidates.length === 1 ? { found: candidates[0]!, candidates, isAmbiguous: false } : move;
}

/** Resolves the original of a variant. If it has no notes, the rule for a notes file without a title applies. */
export function findMovedOriginal(target: string, paths: readonly string[], notes?: NotesEvidence): Move {
  const move = findMovedRun(target, paths, notes);
  const candidates = paths.filter((path) => !differInNumbers(path, target));
  const canGuess = move.found === undefined && candidates.length === 1 && notes?.(target) === undefined;
  return canGuess ? { found: candidates[0]!, candidates, isAmbiguous: false, isGuess: true } : move;
}

function supportedPaths({ target, title, notesFile }: BrokenLink, namesakes: readonly Namesake[]): string[] {
  const hasBothTitles = (namesake: Namesake): boolean => title !== undefined && namesake.title !== undefined;
  const confirmed = namesakes.filter((each) => hasBothTitles(each) && each.title === title).map(({ path }) => path);
  if (confirmed.length > 0) return preferAdjacent(confirmed, notesFile);

  const unchecked = namesakes.filter((each) => !hasBothTitles(each)).map(({ path }) => path);
  if (notesFile === undefined)
    return unchecked.filter((path) => addsFolders(path, target) || addsFolders(target, path));
  const outsideSeries = unchecked.filter((path) => !differInNumbers(path, target));
  return preferAdjacent(outsideSeries, notesFile);
}

function preferAdjacent(paths: string[], file: string | undefined): string[] {
  const adjacent = paths.filter((path) => file !== undefined && folderKey(path) === folderKey(file));
  return adjacent.length > 0 ? adjacent : paths;
}

/** Whether `longer` has all folders of `shorter` in their order, as `2026/ch8/answers/a` has those of `ch8/a`. */
function addsFolders(longer: string, shorter: string): boolean {
  const remaining = foldersOf(shorter);
  for (const folder of foldersOf(longer)) if (folder === remaining[0]) remaining.shift();
  return remaining.length === 0;
}

/** Whether two files are in different folders of a series, such as `week-1` and `week-2`. */
function differInNumbers(one: string, other: string): boolean {
  const seriesOf = (path: string): string => folderKey(path).replace(/\d+/g, '0');
  return folderKey(one) !== folderKey(other) && seriesOf(one) === seriesOf(other);
}

function foldersOf(path: string): string[] {
  return path.normalize().split('/').slice(0, -1);
}

function folderKey(path: string): string {
  return foldersOf(path).join('/');
}

/** Returns the predicate for a file that was not found: “is ambiguous: it can be a/x or b/x”. */
export function notFoundText(move: Move, displayed: (path: string) => string): string {
  if (move.candidates.length === 0) return 'is missing';
  const choices = candidatesText(move, displayed);
  return move.isAmbiguous ? `is ambiguous: it can be ${choices}` : `is missing; check whether it is now ${choices}`;
}

export function candidatesText({ candidates }: Move, displayed: (path: string) => string): string {
  const listed = candidates.map(displayed).sort().slice(0, MAX_LISTED_CANDIDATES);
  if (candidates.length > MAX_LISTED_CANDIDATES) listed.push('another file');
  return listed.join(' or ');
}

export function foundText(written: string, found: string): string {
  return `${written} is missing, so ${found} is used`;
}
