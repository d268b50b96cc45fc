/**
 * The rule by which the editor, the exports and the command line find notes: a run shows every notes file that names it.
 *
 * 1. The link in the title names the run.
 * 2. A broken link is resolved by moved-file.ts, with the run's title that the link stores.
 * 3. A file without a link names its run by its file name.
 *
 * An address is an absolute path with slashes, and `faultline:/…` for a bundled run. A folder ends with a slash.
 * Names are compared in composed form (NFC), because archives and macOS can decompose a letter such as “й”.
 * A name in another case matches if no file has the exact name, because Windows and macOS open such a link.
 */
import { isScenarioFile, scenarioFileNames } from '../../base/files/scenario-file';
import { addTo } from '../../base/structures/collections';
import { foldedPath } from '../../base/files/file-names';
import { memoize } from '../../base/structures/memoize';
import { findMoved, foundText, notFoundText } from '../../base/files/moved-file';
import type { Move, Namesake, NotesEvidence } from '../../base/files/moved-file';
import { baseName } from '../../base/files/relative-path';
import { NOTES_EXTENSION, comparableName } from './notes-name';
import { BUNDLED_PREFIX } from './notes-title';
import { folderOf, runName } from './run-name';

export interface WorkspaceFiles {
  readonly roots: readonly string[];
  /** The addresses of the bundled scenarios and recordings. */
  readonly bundled: readonly string[];
  namesIn(folder: string): Promise<readonly string[]>;
  /** `name` also matches names in another case or composition. */
  filesNamed(name: string): Promise<readonly string[]>;
  /** Resolves to the `title` in the file of a scenario, if it has one. */
  titleOf?(scenario: string): Promise<string | undefined>;
}

export interface Owner {
  /** The runs that show the file. Lists have it under the first run, and only that run adds notes to it. */
  readonly runs: readonly string[];
  /** The runs that the file may mean, if its run is ambiguous. */
  readonly candidates?: readonly string[];
  /** The reason why no run shows the file. */
  readonly problem?: string;
  /** A clause that says how a broken link was resolved. */
  readonly guess?: string;
  /** The address to which a broken link leads. */
  readonly missingRun?: string;
}

export function notesEvidenceOf(owners: readonly Owner[]): NotesEvidence {
  return (target) => {
    const linking = owners.filter(({ missingRun }) => missingRun?.normalize() === target.normalize());
    return linking.length === 0 ? undefined : linking.flatMap(({ runs }) => runs);
  };
}

/** `link` is the path in the title of the file, and `title` is its `storedRunTitle`. */
export type OwnerRule = (file: string, link: string | undefined, title?: string) => Promise<Owner>;

/** A cheap test that excludes most files before the rule is applied. */
export function mayName(file: string, link: string | undefined, run: string): boolean {
  const name = comparableName(run);
  return comparableName(link ?? '') === name || comparableName(file).startsWith(`${runName(name)}.`);
}

function composedName(path: string): string {
  return baseName(path).normalize();
}

/** The rule lists each folder once, so it does not see later changes. */
export function createOwnerRule(files: WorkspaceFiles): OwnerRule {
  const bundled = new Map(files.bundled.map((run) => [baseName(run), [run]]));
  const runsIn = memoize(async (folder: string) => runsByName(folder, await files.namesIn(folder)));
  const adjacent = async (file: string, name: string): Promise<readonly string[]> =>
    (await runsIn(folderOf(file))).get(foldedPath(name)) ?? [];
  /** Resolves to the address of a run with the name as the disk spells it, or to undefined if there is no such run. */
  const existing = async (run: string): Promise<string | undefined> =>
    closestSpelling(run, await adjacent(run, composedName(run)));
  const rootOf = (file: string): string | undefined => files.roots.find((root) => file.startsWith(root));
  const displayed = (run: string): string => run.slice(rootOf(run)?.length);
  const withTitle = memoize(async (path: string): Promise<Namesake> => {
    const title = isScenarioFile(path) ? await files.titleOf?.(path) : undefined;
    return { path, title: comparableTitle(title) };
  });

  return async (file, link, title) => {
    const stem = composedName(file).slice(0, -NOTES_EXTENSION.length);
    const namesakes = await namesakesOf(file, stem);
    if (link === undefined) return namesakes.length > 0 ? { runs: namesakes } : byStem(stem);
    const name = composedName(link);
    if (link.startsWith(BUNDLED_PREFIX)) {
      // Up to version 0.3, the adjacent copy of a bundled scenario wrote into the file of its original.
      const isAdjacentCopy = (run: string): boolean => folderOf(run) === folderOf(file) && composedName(run) === name;
      const runs = [...(bundled.get(foldedPath(name)) ?? []), ...namesakes.filter(isAdjacentCopy)];
      return runs.length > 0 ? { runs } : onlyOf([], name);
    }
    const linked = await byLink(file, link, comparableTitle(title));
    // A run and its notes file that were renamed or copied outside VS Code still have the old title.
    const renamed = namesakes.filter(
      (run) => runName(composedName(run)) !== runName(name) && isFolder(run) === isFolder(link),
    );
    if (renamed.length > 0) return { runs: [...new Set([...renamed, ...linked.runs])] };
    if (linked.runs.length > 0 || stem.startsWith(`${runName(name)}.`) || stem === runName(name)) return linked;
    const withoutAuthor = folderOf(file) + stem.replace(/\.[^.]*$/, '') + name.slice(runName(name).length);
    const run = await existing(withoutAuthor);
    return run === undefined ? linked : { runs: [run] };
  };

  /** Returns the adjacent runs that have the name of the file. A scenario has priority over other runs. */
  async function namesakesOf(file: string, stem: string): Promise<readonly string[]> {
    const hasStem = (run: string): boolean => [composedName(run), runName(composedName(run))].includes(stem);
    const runs = (await adjacent(file, stem)).filter(hasStem);
    const scenario = runs.filter(isScenarioFile).sort()[0];
    if (scenario !== undefined) return [scenario];
    return files.roots.includes(folderOf(file)) ? [...runs, ...(bundled.get(scenarioNames(stem)[0]!) ?? [])] : runs;
  }

  async function byStem(stem: string): Promise<Owner> {
    const names = new Set([...scenarioNames(stem), `${stem}.trace.jsonl`, ...(stem.includes('.') ? [stem] : [])]);
    const found = await Promise.all([...names].map((name) => files.filesNamed(name)));
    const runs = [...found.flat(), ...(bundled.get(foldedPath(scenarioNames(stem)[0]!)) ?? [])];
    return onlyOf(preferExact(runs, [...names]), stem);
  }

  async function byLink(file: string, link: string, title: string | undefined): Promise<Owner> {
    const target = resolved(link.startsWith('/') ? (rootOf(file) ?? folderOf(file)) : folderOf(file), link);
    const name = composedName(target);
    const run = (await respelled(target, file)) ?? (await existing(target));
    if (run !== undefined) return { runs: [run] };

    const paths = new Set(preferExact(await files.filesNamed(name), [name]));
    // The folder of the notes file can be outside the workspace.
    const neighbour = await existing(folderOf(file) + name);
    if (neighbour !== undefined) paths.add(neighbour);
    const move = findMoved({ target, title, notesFile: file }, await Promise.all([...paths].map(withTitle)));
    if (move.found !== undefined)
      return { runs: [move.found], guess: foundText(link, displayed(move.found)), missingRun: target };
    // A scenario with the title may be the renamed run or a copy of it, so it is only proposed.
    const renamed = move.isAmbiguous || title === undefined ? [] : await scenariosTitled(title, folderOf(target));
    return { ...withoutRun(renamed.length > 0 ? { ...move, candidates: renamed } : move, name), missingRun: target };
  }

  async function scenariosTitled(title: string, folder: string): Promise<string[]> {
    if (rootOf(folder) === undefined) return [];
    const paths = new Set([...(await runsIn(folder)).values()].flat());
    const runs = await Promise.all([...paths].map(withTitle));
    return runs.filter((run) => run.title === title).map(({ path }) => path);
  }

  /** Resolves to the file of the workspace whose folders differ from those of `target` at most in their spelling. */
  async function respelled(target: string, file: string): Promise<string | undefined> {
    // The folders of the notes file already have the disk's spelling.
    if (file.startsWith(folderOf(target))) return undefined;
    const run = closestSpelling(target, await files.filesNamed(composedName(target)));
    // The index of the workspace notices a deletion with a delay.
    return run && existing(run);
  }

  function onlyOf(runs: readonly string[], name: string): Owner {
    if (runs.length === 1) return { runs };
    return withoutRun({ candidates: runs, isAmbiguous: runs.length > 1 }, name);
  }

  function withoutRun(move: Move, name: string): Owner {
    const predicate = notFoundText(move, displayed);
    if (move.isAmbiguous) return { runs: [], candidates: move.candidates, problem: `its run ${predicate}` };
    return { runs: [], problem: `its run ${name} ${predicate}` };
  }
}

/** A formatter can change the punctuation and the spaces of a title. */
export function comparableTitle(title: string | undefined): string | undefined {
  return title
    ?.normalize()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** Returns the warning of an export about a notes file that no run shows. */
export function orphanWarning(path: string, problem: string): string {
  return `The notes in ${path} are not included, because ${problem}.`;
}

/** Returns the warning about a notes file that is not parsed completely. */
export function omissionWarning(path: string, omission: string): string {
  return `Not all notes in ${path} are shown, because ${omission}.`;
}

/** Indexes the entries of a folder by their folded names, with and without the extension. */
function runsByName(folder: string, names: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const runs = new Map<string, string[]>();
  for (const name of new Set(names)) {
    if (name.endsWith(NOTES_EXTENSION)) continue;
    for (const key of new Set([name, runName(name)].map(foldedPath))) addTo(runs, key, folder + name);
  }
  return runs;
}

/** Returns the one of `addresses` that is `wanted`, or else differs only in composition, or else only in case. */
export function closestSpelling(wanted: string, addresses: readonly string[]): string | undefined {
  if (addresses.includes(wanted)) return wanted;
  return (
    addresses.find((each) => each.normalize() === wanted.normalize()) ??
    addresses.find((each) => foldedPath(each) === foldedPath(wanted))
  );
}

/** Returns the runs that have one of the names in the same case, or else all runs. */
function preferExact(runs: readonly string[], names: readonly string[]): readonly string[] {
  const exact = runs.filter((run) => names.includes(composedName(run)));
  return exact.length > 0 ? exact : runs;
}

/** A folder of logs is a run too. Its name has no extension. */
function isFolder(run: string): boolean {
  return !baseName(run).includes('.');
}

function scenarioNames(stem: string): readonly string[] {
  return scenarioFileNames(stem.replace(/\.(?:bundled|scenario\.ya?ml)$/, ''));
}

/** A path cannot leave its file system: `..` stops at the root. */
export function resolved(folder: string, path: string): string {
  const root = /^(?:[^/]*\/\/)?[^/]*\//.exec(folder)![0];
  const segments: string[] = [];
  for (const segment of `${folder.slice(root.length)}${path}`.split('/'))
    if (segment === '..') segments.pop();
    else if (segment !== '.' && segment !== '') segments.push(segment);
  return root + segments.join('/');
}
