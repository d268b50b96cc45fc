/** *Present* and *Export as Web Page…*: the player of a chapter, a diagram, a Markdown file or a folder. */
import { CancellationError, ProgressLocation, Uri, ViewColumn, commands, env, window, workspace } from 'vscode';
import type { WebviewPanel } from 'vscode';
import { countText } from '../../base/wording/count';
import { CHAPTERS, chapterName, chapterStem } from '../../notes/course/chapters';
import { runName } from '../../notes/user/run-name';
import { buildDeck } from '../../player/build-deck';
import type { BuiltDeck, DeckInput } from '../../player/build-deck';
import { playerHtml } from '../../player/html/document';
import type { PlayerTarget } from '../../player/html/document';
import type { Publication } from '../../workspace/publish/publication';
import { activeFile } from '../active-file';
import { isScenario } from '../compare/compare-sides';
import { LIVE_SCHEME } from '../documents/live-scheme';
import { orphanWarnings } from '../documents/notes-files';
import { studyKind } from '../documents/study-files';
import type { Host } from '../host';
import { saveFolder, unusedFile } from '../save-location';
import { bookEdition } from '../settings';
import { canOpenExternally } from '../uris';
import { WriteError, writeVerified } from '../write-file';
import { withChosenChapter } from './choose-chapter';
import { showReport } from './export-report';
import type { ExportReport } from './export-report';
import { nameOf, playerEnvironment } from './player-environment';
import type { DeckSource } from './player-environment';
import { offerChapters } from './present-chapters';
import { takeNotes } from './present-notes';
import type { AskForNote } from './present-notes';
import { openPublication } from './publication';
import { createSelection } from './quotation-list';
import type { Selection } from './quotation-list';
import { remarksText } from './remarks';
import { screenOf, visibleViewOf } from './screen';
import type { Screen } from './screen';
import { previewedFiles } from '../documents/previewed-files';
import { inView } from '../../player/view-choices';

type SelectedSource = DeckSource & { readonly selection: Selection };

const OPEN = 'Open';
const ADD_DIAGRAMS = 'Add Diagrams';
const SKIPPED_DIAGRAMS = 'Faultline added no diagrams to the chapters that have inserted pictures.';

/** Resolves to whether the player opened. */
export async function present(
  host: Host,
  argument: unknown,
  selected: unknown,
  askForNote: AskForNote,
): Promise<boolean> {
  const input = await inputOf(host, argument, selected);
  const source = input && (await sourceOf(host, withCursor(input), createSelection('Present')));
  return source !== undefined && openPlayer(host, source, askForNote);
}

/** Resolves to undefined if the input is the live diagram, and that is still empty. */
async function sourceOf(host: Host, input: DeckInput, selection: Selection): Promise<SelectedSource | undefined> {
  const view = visibleViewOf(host.views, 'files' in input ? input.files : []);
  if (view?.uri.scheme !== LIVE_SCHEME || view.feed.run !== undefined)
    return { input, screen: await screenOf(view), selection };
  void window.showInformationMessage('No trace has arrived yet.');
  return undefined;
}

function createPlayerPanel(title: string): WebviewPanel {
  return window.createWebviewPanel('faultline.player', title, ViewColumn.Active, {
    enableScripts: true,
    localResourceRoots: [],
    // The page has the position and the answers.
    retainContextWhenHidden: true,
  });
}

async function openPlayer(host: Host, source: SelectedSource, askForNote: AskForNote): Promise<boolean> {
  const { input } = source;
  const publication = await publicationOf(host, input);
  const built = await source.selection.complete(() =>
    build(host, source, publication, 'webview', 'Preparing the presentation'),
  );
  if (built === undefined) return false;
  const panel = createPlayerPanel(built.deck.title);
  takeNotes(host, panel, built, () => publicationOf(host, input), askForNote);
  panel.webview.html = built.html;
  offerChapters(host, panel, input, (other) => openPlayer(host, { ...source, input: other }, askForNote));
  const warnings = [...built.disclosures, ...built.errors, ...built.omissions, ...publication.warnings()];
  if (warnings.length === 0 && !built.hasSkippedDiagrams) return true;
  const choice =
    warnings.length === 0
      ? window.showInformationMessage(SKIPPED_DIAGRAMS, ADD_DIAGRAMS)
      : showReport(
          { warnings, contents: built.hasSkippedDiagrams ? [SKIPPED_DIAGRAMS] : [] },
          built.hasSkippedDiagrams ? [ADD_DIAGRAMS] : [],
        );
  repeatWithDiagrams(
    host,
    choice,
    source,
    async (illustrated) => (await openPlayer(host, illustrated, askForNote)) && panel.dispose(),
  );
  return true;
}

function repeatWithDiagrams(
  host: Host,
  choice: Thenable<string | undefined>,
  source: SelectedSource,
  repeat: (illustrated: SelectedSource) => Promise<unknown>,
): void {
  Promise.resolve(choice)
    .then(
      (action) =>
        action === ADD_DIAGRAMS && repeat({ ...source, input: { ...source.input, skipsIllustratedChapters: false } }),
    )
    .catch((error: unknown) => {
      if (error instanceof WriteError) void window.showErrorMessage(`${error.message}.`);
      else host.onError(error);
    });
}

/** Resolves to whether a file was written. A `target` in the argument replaces all prompts. */
export async function exportPlayer(host: Host, argument: unknown, selected: unknown): Promise<boolean> {
  const whole = await inputOf(host, argument, selected);
  if (whole === undefined) return false;
  const { target } = (argument ?? {}) as { readonly target?: unknown };
  const input = target instanceof Uri ? whole : await withChosenChapter(whole);
  const selection = createSelection(target instanceof Uri ? undefined : 'Export as Web Page');
  const source = input && (await sourceOf(host, input, selection));
  if (source === undefined) return false;
  const file = target instanceof Uri ? target : await chooseTarget(host, source.input);
  return file !== undefined && writePlayer(host, source, await publicationOf(host, source.input), file);
}

function withCursor(input: DeckInput): DeckInput {
  const editor = window.activeTextEditor;
  if (editor === undefined || !('files' in input) || input.files[0] !== editor.document.uri.toString()) return input;
  return { ...input, cursorLine: editor.selection.active.line };
}

/** A run whose sequence diagram is on screen is presented and exported in that view. */
function shownViewOf(screen: Screen | undefined): 'sequence' | undefined {
  // A document with a Mermaid diagram can have inserted pictures too, which keep their kinds.
  return screen?.isSequence === true && screen.run.info.authoredLines === undefined ? 'sequence' : undefined;
}

function publicationOf(host: Host, input: DeckInput): Promise<Publication> {
  return openPublication(host, 'files' in input ? input.files.map((file) => Uri.parse(file)) : []);
}

export async function writePlayer(
  host: Host,
  source: SelectedSource,
  publication: Publication,
  target: Uri,
): Promise<boolean> {
  const built = await source.selection.complete(() =>
    build(host, source, publication, 'file', `Exporting ${nameOf(target)}`),
  );
  if (built === undefined) return false;
  await writeVerified(target, built.html);
  const { disclosures, errors, omissions, hasSkippedDiagrams } = built;
  const report = {
    summary: `Exported ${nameOf(target)}: ${countText(built.deck.pages.length, 'page')}.`,
    warnings: [
      ...disclosures,
      ...errors,
      ...omissions,
      ...publication.warnings(),
      ...(await orphanWarnings()),
      ...built.warnings,
    ],
    contents: [...publication.contents(), ...(hasSkippedDiagrams ? [SKIPPED_DIAGRAMS] : [])],
  };
  repeatWithDiagrams(
    host,
    reportExport(target, report, hasSkippedDiagrams ? [ADD_DIAGRAMS] : []),
    source,
    async (illustrated) => writePlayer(host, illustrated, await publicationOf(host, source.input), target),
  );
  return true;
}

/** Offers to open the file. Resolves to the selected action. */
export async function reportExport(
  target: Uri,
  report: ExportReport,
  actions: readonly string[] = [],
): Promise<string | undefined> {
  const choice = await showReport(report, [OPEN, ...actions]);
  if (choice === OPEN) await openExport(target);
  return choice;
}

async function openExport(target: Uri): Promise<void> {
  if (target.path.endsWith('.md')) await commands.executeCommand('markdown.showPreview', target);
  else if (target.scheme !== 'file' || env.remoteName !== undefined) await openInTab(target);
  else if (canOpenExternally(target)) await env.openExternal(target);
  else await commands.executeCommand('revealFileInOS', target);
}

/** A browser cannot open a remote file, and the text editor would show the source of a page. */
async function openInTab(target: Uri): Promise<void> {
  if (!target.path.endsWith('.html')) return commands.executeCommand('vscode.open', target);
  const html = new TextDecoder().decode(await workspace.fs.readFile(target));
  createPlayerPanel(nameOf(target)).webview.html = html;
}

/** Resolves to undefined if the user cancels, or if no page can be built. */
async function build(
  host: Host,
  source: SelectedSource,
  publication: Publication,
  target: PlayerTarget,
  title: string,
): Promise<(BuiltDeck & { readonly html: string }) | undefined> {
  try {
    return await window.withProgress(
      { location: ProgressLocation.Notification, title, cancellable: true },
      async (progress, token) => {
        const environment = await playerEnvironment(host, source, publication, token, (message) =>
          progress.report({ message }),
        );
        const deck = await buildDeck({ skipsIllustratedChapters: true, ...source.input }, environment);
        const built = inView(deck, shownViewOf(source.screen));
        source.selection.offer(built.quotations);
        if (built.errors.length < built.deck.pages.length)
          return { ...built, html: await playerHtml(built.deck, environment, target, built.pictures) };
        void window.showErrorMessage(remarksText([...built.errors, ...built.omissions], publication.warnings()));
        return undefined;
      },
    );
  } catch (error) {
    if (error instanceof CancellationError) return undefined;
    throw error;
  }
}

/** The argument is a file with the selection of the Explorer, a row of the side bar, or the id of a chapter. */
async function inputOf(host: Host, argument: unknown, selected: unknown): Promise<DeckInput | undefined> {
  if (typeof argument === 'string' && CHAPTERS.has(argument)) return { chapter: argument };
  const row = (argument ?? {}) as { readonly uri?: unknown; readonly chapter?: { readonly id: string } };
  if (row.chapter !== undefined) return { chapter: row.chapter.id };
  const files = [selected].flat().filter((each) => each instanceof Uri);
  if (files.length > 1) return { files: files.map(String), title: nameOf(Uri.joinPath(files[0]!, '..')) };
  const named = [argument, row.uri].find((each) => each instanceof Uri);
  const previewed = named === undefined ? previewedFiles() : [];
  if (previewed.length > 1) return chooseNamesake(previewed);
  const file = named ?? previewed[0] ?? (await presentableFile(host));
  if (file !== undefined) return { files: [file.toString()] };
  const chapters = [...CHAPTERS.keys()].map((id) => {
    const [label, description] = chapterName(id, bookEdition());
    return { id, label, description };
  });
  const chosen = await window.showQuickPick(chapters, { placeHolder: 'Select a chapter' });
  return chosen && { chapter: chosen.id };
}

async function chooseNamesake(files: readonly Uri[]): Promise<DeckInput | undefined> {
  const items = files.map((uri) => ({ label: workspace.asRelativePath(uri), uri }));
  const chosen = await window.showQuickPick(items, { placeHolder: 'Select the file of this preview' });
  return chosen && { files: [chosen.uri.toString()] };
}

async function presentableFile({ views }: Host): Promise<Uri | undefined> {
  const file = activeFile(views);
  const isDiagram = file !== undefined && (isScenario(file) || file === views.active()?.uri);
  const document = window.activeTextEditor?.document;
  const isNotes = document !== undefined && (await studyKind(document)) !== undefined;
  return isDiagram || isNotes || document?.languageId === 'markdown' ? file : undefined;
}

async function chooseTarget(host: Host, input: DeckInput): Promise<Uri | undefined> {
  const first = 'files' in input ? Uri.parse(input.files[0]!) : undefined;
  const stem =
    'chapter' in input
      ? chapterStem(input.chapter, bookEdition())
      : (input.title ?? runName(nameOf(first!)).replace(/\.\w+$/, ''));
  const suffix = 'files' in input && input.notesChapter !== undefined ? `-ch${input.notesChapter}` : '';
  const parent = first && Uri.joinPath(first, '..');
  // The parent of a workspace folder is outside the workspace.
  const isInWorkspace = parent !== undefined && workspace.getWorkspaceFolder(parent) !== undefined;
  const folder = saveFolder(host, isInWorkspace ? parent : undefined);
  return window.showSaveDialog({
    saveLabel: 'Export',
    filters: { HTML: ['html'] },
    ...(folder && { defaultUri: await unusedFile(folder, `${stem}${suffix}.html`) }),
  });
}
