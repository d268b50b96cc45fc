/** The notebook of a workspace: the runs that its readers wrote or annotated, in the book's order. */
import { RelativePattern, Uri } from 'vscode';
import type { CancellationToken } from 'vscode';
import { isOwnNote } from '../../base/wording/link-note';
import { MODELS } from '../../models/registry';
import type { Gallery } from '../../notes/course/gallery';
import { namesakeOf } from '../../notes/course/namesake';
import { withoutCopies } from '../../notes/user/identical-notes';
import { isNotesFile } from '../../notes/user/notes-name';
import { runName } from '../../notes/user/run-name';
import { chapterOnPath, inBookOrder } from '../../notes/course/paths';
import type { Publication } from '../../workspace/publish/publication';
import { PUZZLES } from '../../puzzles/catalogue';
import { parseScenario } from '../../scenario/parse/parse';
import { setupHash } from '../../scenario/same-outcome';
import type { Scenario } from '../../scenario/scenario';
import { isBundled } from '../bundled-files';
import { loadScenarioFiles } from '../code/protocol-files';
import { annotatedRuns, allNotesFiles } from '../documents/notes-files';
import { EXCLUDED_FILES, addressOfUri, notesIndex, uriAt } from '../documents/notes-index';
import { chapterAt } from '../documents/run-chapters';
import { workspaceVariants } from '../documents/variants';
import type { WorkspaceVariants } from '../documents/variants';
import { exists, findFiles, isFolder, latestTextOf, mapConcurrently, nameOf } from '../files';
import { uriOf } from '../gallery';
import { pathInside } from '../uris';

export interface RunHead {
  readonly run: Uri;
  readonly title: string;
  /** The result of `chapterOfRun`. */
  readonly chapter: string;
  /** The position in the book. */
  readonly rank: number;
}

const SCENARIO_FILE = /\.scenario\.ya?ml$/;
const SCENARIOS = '**/*.{scenario.yaml,scenario.yml}';

/** Resolves to the selected runs, the runs of selected notes files, and the notebooks of selected folders. */
export async function notebookRuns(
  sources: readonly Uri[] | 'workspace',
  publication: Publication,
  gallery: Gallery,
  token?: CancellationToken,
): Promise<Uri[]> {
  notesIndex().invalidate();
  const runs: Uri[] = [];
  for (const uri of sources === 'workspace' ? [undefined] : sources) {
    if (uri === undefined || (await isFolder(uri)))
      runs.push(...(await runsInFolder(uri, publication, gallery, token)));
    else runs.push(...(isNotesFile(uri.path) ? (await annotatedRuns([uri])).map(({ run }) => run) : [uri]));
  }
  const distinct = [...new Map(runs.map((uri) => [uri.toString(), uri])).values()];
  const published = await mapConcurrently(distinct, async (uri) =>
    (await isPublished(uri, publication)) ? [uri] : [],
  );
  return (await mapConcurrently(published.flat(), createRunHeads(gallery))).sort(byBookOrder).map(({ run }) => run);
}

async function isPublished(run: Uri, publication: Publication): Promise<boolean> {
  const key = addressOfUri(await notesIndex().respelled(run));
  if ((await publication.check(key)) !== undefined) return false;
  const text = SCENARIO_FILE.test(run.path) ? await latestTextOf(run) : undefined;
  const uris = text === undefined ? [] : ((await loadScenarioFiles(run, text))?.uris ?? []);
  const dependencies = await mapConcurrently(uris, async (uri) => ((await exists(uri)) ? [addressOfUri(uri)] : []));
  return (await publication.checkDependencies(key, dependencies.flat())) === undefined;
}

/** A copy or a variant follows the bundled scenario that it is named after. Another scenario ends its chapter. */
export function createRunHeads(gallery: Gallery): (run: Uri) => Promise<RunHead> {
  const book = inBookOrder(gallery);
  let variants: Promise<WorkspaceVariants> | undefined;
  return async (run) => {
    const chapter = chapterAt(gallery, await (variants ??= workspaceVariants()), addressOfUri(run));
    const original = namesakeOf({ scenarios: book }, run.path);
    if (original && isBundled(run)) return { run, title: original.title, chapter, rank: book.indexOf(original) };
    const scenario = await scenarioOf(run);
    const isDerived = original !== undefined && original.model === scenario?.world.model.id;
    const followsOriginal = isDerived && chapterOnPath(original) === chapter;
    const previous = book.findLastIndex((each) => (followsOriginal ? each === original : each.chapter === chapter));
    return {
      run,
      title: scenario?.title || runName(run.path),
      chapter,
      rank: previous < 0 ? book.length : previous + 0.5,
    };
  };
}

export function byBookOrder(a: RunHead, b: RunHead): number {
  return a.rank - b.rank || Number(a.run.path > b.run.path) - Number(a.run.path < b.run.path);
}

/** Resolves to undefined for a recording, and for a scenario with errors. */
async function scenarioOf(uri: Uri): Promise<Scenario | undefined> {
  const text = SCENARIO_FILE.test(uri.path) ? await latestTextOf(uri) : undefined;
  return text === undefined
    ? undefined
    : parseScenario(text, MODELS, (await loadScenarioFiles(uri, text))?.files).scenario;
}

/** An annotated run is in a folder if its own file or a notes file is. Without a folder, searches the workspace. */
async function runsInFolder(
  folder: Uri | undefined,
  publication: Publication,
  gallery: Gallery,
  token?: CancellationToken,
): Promise<Uri[]> {
  const isInside = (uri: Uri): boolean => folder === undefined || pathInside(folder, uri) !== undefined;
  const files = await mapConcurrently(await allNotesFiles(), async (file) => {
    const {
      uri,
      address,
      storedNotes,
      runs: [run],
    } = file;
    const isWanted = run !== undefined && storedNotes.length > 0 && [uri, uriAt(run)].some(isInside);
    return isWanted && (await publication.check(address)) === undefined
      ? [{ address, notes: storedNotes, run: uriAt(run) }]
      : [];
  });
  const originals = withoutCopies(files.flat(), ({ run }) => nameOf(run));
  const runs = originals.flatMap(({ notes, run }) => (notes.length > 0 ? run : []));
  const pattern = folder ? new RelativePattern(folder, SCENARIOS) : SCENARIOS;
  const found = await findFiles(pattern, EXCLUDED_FILES, undefined, token);
  // A selected folder is exported even if the search of the workspace skips it.
  const isSearched =
    folder === undefined || (await notesIndex().withoutSkipped([Uri.joinPath(folder, 'file')])).length > 0;
  for (const uri of isSearched ? await notesIndex().withoutSkipped(found) : found)
    if (token?.isCancellationRequested !== true && !(await isUntouchedCopy(uri, gallery))) runs.push(uri);
  return runs;
}

/** The texts are not compared, because a copy may be from a version with other titles and notes. */
async function isUntouchedCopy(uri: Uri, { scenarios }: Gallery): Promise<boolean> {
  const scenario = await scenarioOf(uri);
  if (scenario?.notes.some(isOwnNote)) return false;
  const isBuiltIn = scenario !== undefined && scenario.world.model.sources === undefined;
  if (!isBuiltIn) return PUZZLES.some((puzzle) => puzzle.scenarios.includes(nameOf(uri)));
  const names = [runName(uri.path), runName(uri.path).replace(/-\d+$/, '')];
  const originals = scenarios.filter(({ id, title }) => names.includes(id) || title === scenario.title);
  return (await mapConcurrently(originals.map(uriOf), scenarioOf)).some(
    (original) => original !== undefined && setupHash(original.world) === setupHash(scenario.world),
  );
}
