/** File access for the player in VS Code. An address is the string of a URI. */
import { CancellationError, FileSystemError, Uri, workspace } from 'vscode';
import type { CancellationToken } from 'vscode';
import { baseName } from '../../base/files/relative-path';
import { MODELS } from '../../models/registry';
import { isNotesFile } from '../../notes/user/notes-name';
import { folderOf } from '../../notes/user/run-name';
import type { DeckInput } from '../../player/build-deck';
import type { DocumentHost } from '../../player/html/document';
import { PageError } from '../../workspace/page-error';
import { checkLength } from '../../player/run/embed-run';
import type { Environment, FolderContent, LoadedRun, Workspace } from '../../workspace/environment';
import type { Publication } from '../../workspace/publish/publication';
import { publishedEnvironment } from '../../workspace/publish/published-environment';
import { openDraft } from '../../scenario/edit/draft';
import { isBundled } from '../bundled-files';
import { loadScenarioFiles } from '../code/protocol-files';
import { runJob } from '../code/run-job';
import { shownWhatIf } from '../code/shown-what-if';
import { isScenario, openSide } from '../compare/compare-sides';
import { reportDamage } from '../documents/encoding-repair';
import { addressOfUri, notesIndex, uriAt } from '../documents/notes-index';
import { linkedFile } from '../documents/run-address';
import { workspacePathOf } from '../documents/run-chapters';
import { allNotesFiles, annotatedRuns, isOrphaned } from '../documents/notes-files';
import { exists, isFolder, readDecoded, unsavedTextOf } from '../files';
import { uriOf } from '../gallery';
import type { Host } from '../host';
import { isStudyNotes, studyPath } from '../documents/study-files';
import { bookEdition } from '../settings';
import { documentHost } from './document-host';
import { pathInside } from '../uris';
import type { LiveRun } from '../view/feed';
import { keyOf, publishedNotes, publishedReaderNotes } from './publication';
import type { Selection } from './quotation-list';
import type { Screen } from './screen';
import { notesEvidenceOf } from '../../notes/user/notes-owner';

export interface DeckSource {
  readonly input: DeckInput;
  /** Set if the input is one file whose diagram is visible. */
  readonly screen?: Screen | undefined;
  /** Without it, the deck quotes no recorded text, and has no further request. */
  readonly selection?: Selection;
}

/** After cancellation, the methods reject with a `CancellationError`. If `input` is one scenario, its what-if is exported. */
export async function playerEnvironment(
  host: Host,
  source: DeckSource,
  publication: Publication,
  token: CancellationToken,
  onProgress: (name: string) => void,
): Promise<Environment & DocumentHost> {
  const { input, selection } = source;
  const full: Environment & DocumentHost = {
    gallery: await host.gallery(),
    edition: bookEdition(),
    ...(selection && { quoted: selection.quoted }),
    bundled: (path) => uriOf({ path }).toString(),
    linked(path, from) {
      const uri = linkedFile(path, Uri.parse(from));
      if (uri === undefined) throw new PageError(`${path} needs an open folder`);
      return uri.toString();
    },
    isOutside(address, document) {
      const uri = Uri.parse(address);
      return !isBundled(uri) && pathInside(Uri.joinPath(Uri.parse(document), '..'), uri) === undefined;
    },
    nameOf: (address) => nameOf(Uri.parse(address)),
    async list(address) {
      const folder = Uri.parse(address);
      return (await isFolder(folder)) ? contentOf(folder) : undefined;
    },
    exists: (address) => exists(Uri.parse(address)),
    readText: (address) => textOf(Uri.parse(address)),
    async readBytes(address, maxBytes) {
      try {
        const uri = Uri.parse(address);
        return (await workspace.fs.stat(uri)).size > maxBytes ? undefined : await workspace.fs.readFile(uri);
      } catch (error) {
        throw error instanceof FileSystemError ? unreadable(Uri.parse(address)) : error;
      }
    },
    loadRun: (address, mode) =>
      loadRun(host, Uri.parse(address), source, mode === undefined ? publication : undefined, token),
    notesOf: (address) => publishedReaderNotes(publication, [Uri.parse(address)]),
    async workspace() {
      const only = 'files' in input && input.files.length === 1 ? Uri.parse(input.files[0]!) : undefined;
      return only && (await shownWhatIf(host.views, only)) ? undefined : readWorkspace();
    },
    async studyPathOf(address, markdown) {
      const uri = Uri.parse(address);
      return !isBundled(uri) && (await isStudyNotes(uri, markdown)) ? studyPath({ uri }) : undefined;
    },
    onProgress,
    onDamage: (address, codePage) => reportDamage(Uri.parse(address), codePage),
    ...documentHost(host, token),
  };
  return publishedEnvironment(full, publication, (address) => keyOf(Uri.parse(address)));
}

export function nameOf({ path }: Uri): string {
  return baseName(path.replace(/\/$/, ''));
}

async function contentOf(folder: Uri): Promise<FolderContent> {
  const { files, unreadable: unreadableFolders, isComplete } = await notesIndex().searchFolder(folder);
  const prefixLength = addressOfUri(folder).length + 1;
  const pathOf = (file: string): string => file.slice(prefixLength);
  const own = files.map(pathOf).map((path) => ({ address: Uri.joinPath(folder, path).toString(), path }));
  const annotated = (await annotatedRuns(files.filter(isNotesFile).map(uriAt)))
    .filter(({ run }) => (isScenario(run) || isBundled(run)) && pathInside(folder, run) === undefined)
    .map(({ file, run }) => ({ address: run.toString(), path: folderOf(pathOf(file)) + nameOf(run), notesFile: file }));
  return { files: [...own, ...annotated], unreadable: unreadableFolders.map(pathOf), isComplete };
}

async function readWorkspace(): Promise<Workspace> {
  const files = await notesIndex().scenarios();
  const notesFiles = await allNotesFiles();
  return {
    scenarios: files.map(({ address: key, text = '' }) => ({ key, path: workspacePathOf(key), text })),
    notesEvidence: notesEvidenceOf(notesFiles),
    annotations: notesFiles.flatMap(({ address, storedNotes, runs, source }) =>
      storedNotes.length > 0 ? { notesFile: address, runs, notes: storedNotes, source } : [],
    ),
    notesFiles: notesFiles.map((file) => ({
      key: file.address,
      runs: file.runs,
      isComplete: file.omission === undefined && !isOrphaned(file),
    })),
    files: () => notesIndex().addresses(),
    textOf: async (key) => (await notesIndex().read(uriAt(key)))?.text ?? '',
    keyOf: (address) => keyOf(Uri.parse(address)),
    pathOf: workspacePathOf,
    addressOf: (key) => uriAt(key).toString(),
  };
}

function unreadable(uri: Uri): PageError {
  return new PageError(`${nameOf(uri)} doesn’t exist or cannot be read`);
}

async function textOf(uri: Uri): Promise<string> {
  const untitled = workspace.textDocuments.find((each) => each.isUntitled && each.uri.toString() === uri.toString());
  const unsaved = untitled?.getText() ?? unsavedTextOf(uri);
  const saved = await readDecoded(uri).catch((error: unknown) => {
    if (unsaved !== undefined) return { text: unsaved, obstacle: undefined };
    throw error instanceof FileSystemError ? unreadable(uri) : error;
  });
  if (saved.obstacle !== undefined) throw new PageError(saved.obstacle);
  return unsaved ?? saved.text;
}

/** Without a publication, no notes file is read. */
async function loadRun(
  host: Host,
  uri: Uri,
  { input, screen, selection }: DeckSource,
  publication: Publication | undefined,
  token: CancellationToken,
): Promise<LoadedRun> {
  const isOnlyInput = 'files' in input && String(input.files) === uri.toString();
  const whatIf = isOnlyInput ? await shownWhatIf(host.views, uri) : undefined;
  // An open diagram shows the trace and the layout that the user selected.
  const feed = [...host.views.all].find((view) => view.uri.toString() === uri.toString())?.feed;
  const own = isOnlyInput ? screen : undefined;
  const shown = own?.run ?? feed?.run;
  const isShown = !isScenario(uri) && shown?.over === true && shown.compared === undefined;
  if (whatIf?.run.over === false) throw new PageError('the what-if is still running');
  const shownRun = whatIf?.run ?? (isShown ? shown : undefined);
  const { run, problems } = shownRun ? { run: shownRun, problems: feed?.problems } : await readRun(host, uri, token);
  const { trace, missing } = run;
  const inline = run.notes.filter(({ isInNotesFile }) => isInNotesFile !== true);
  const all = publication === undefined ? inline : await publishedNotes(publication, uri, run);
  if (!isScenario(uri))
    return {
      trace,
      notes: all,
      missing,
      problems,
      spanView: own?.spanView,
      hiddenLanes: own?.hiddenLanes,
      includesDiagram: selection?.includesDiagram,
      isSample: isBundled(uri),
    };
  const text = whatIf?.text ?? (await textOf(uri));
  const opened = openDraft(text, MODELS, (await loadScenarioFiles(uri, text))?.files);
  if (!opened.ok) throw new PageError(opened.message);
  const { draft } = opened;
  const loaded = { trace, notes: all, draft, isWhatIf: whatIf !== undefined };
  if (draft.scenario.world.model.sources === undefined) return loaded;
  checkLength(trace);
  const experiments = await runJob('experiments', { scenario: draft.scenario }, undefined, token);
  if (experiments === undefined) throw new CancellationError();
  return { ...loaded, experiments };
}

async function readRun(
  host: Host,
  uri: Uri,
  token: CancellationToken,
): Promise<{ run: LiveRun; problems: LoadedRun['problems'] }> {
  const side = await openSide({ uri: uri.toString() }, { of: () => undefined }, host.onError).catch(() => undefined);
  if (side === undefined) throw unreadable(uri);
  let listener: { dispose(): void } | undefined;
  try {
    await Promise.race([side.settled(), new Promise((resolve) => (listener = token.onCancellationRequested(resolve)))]);
    if (token.isCancellationRequested) throw new CancellationError();
    const { run, problems } = side.feed;
    const error = problems.find(({ severity }) => severity === 'error');
    if (error !== undefined) throw new PageError(`${nameOf(uri)}, line ${error.line}: ${error.message}`);
    if (run === undefined) throw unreadable(uri);
    return { run, problems };
  } finally {
    listener?.dispose();
    side.dispose();
  }
}
