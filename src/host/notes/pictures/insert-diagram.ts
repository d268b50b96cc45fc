/** *Insert Diagram…* in a text editor, and *Insert into Study Notes* or *Insert into Document* in a diagram. */
import { Range, TextEditorRevealType, Uri, ViewColumn, window, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { errorMessage } from '../../../base/problem';
import { imageLinksIn } from '../../../notes/user/picture-edit';
import type { ImageLink } from '../../../notes/user/picture-edit';
import { localPath } from '../../../notes/user/picture-path';
import { titleOf } from '../../../trace/trace';
import { linkedFile } from '../../documents/run-address';
import { hasStudyLanguage } from '../../documents/study-choices';
import { exists } from '../../files';
import { uriOf } from '../../gallery';
import type { Host } from '../../host';
import type { ListedFile } from '../../listed-file';
import { SCENARIO_EDITOR, openSource } from '../../open';
import type { Changes } from '../../scenario/changes/changes';
import { pickScenario } from '../../scenario/commands/pick-scenario';
import type { View } from '../../view/views';
import { isUnsaved } from '../editing/note-destination';
import { scenariosForLine } from '../study/line-scenarios';
import { insertPicture } from './insertion';
import type { Insertion } from './insertion';
import { checkTarget, studyPlaceFor } from './study-place';
import { scenarioRun } from './scenario-run';
import { rememberTarget } from './target-file';

type Place = Omit<Insertion, 'run' | 'look'>;

/** The command's argument. The defaults are a prompt for the scenario, the active editor and its cursor. */
export interface InsertDiagramArgs {
  /** Id of a bundled scenario. */
  readonly scenario?: string;
  readonly document?: string;
  readonly line?: number;
}

/** Resolves to the URI of the picture, or to undefined if nothing was inserted. */
export async function insertDiagram(host: Host, changes: Changes, args: InsertDiagramArgs): Promise<Uri | undefined> {
  const editor = window.activeTextEditor;
  const document =
    typeof args.document === 'string'
      ? await workspace.openTextDocument(Uri.parse(args.document, true))
      : editor?.document;
  if (document === undefined || !hasStudyLanguage(document)) {
    void window.showInformationMessage('Open a Markdown or text file first. The picture is written next to it.');
    return undefined;
  }
  const selection = typeof args.line !== 'number' && editor?.document === document ? editor.selection : undefined;
  const broken = selection && (await brokenImageIn(document, selection));
  const requestedLine = typeof args.line === 'number' ? args.line : (broken?.line ?? lastLineOf(selection));
  const line = Math.max(0, Math.min(requestedLine, document.lineCount - 1));
  const obstacle = await pendingNoteObstacle(host);
  if (obstacle !== undefined) return reportFailure(new Error(obstacle));
  const bundled = (await host.gallery()).scenarios.find(({ id }) => id === args.scenario);
  const source = bundled ? uriOf(bundled) : await pickSource(host, document, line);
  return source && insert(host, changes, source, { document, line, broken }).catch(reportFailure);
}

/** Inserts the run of the active diagram. Resolves like `insertDiagram`. */
export async function insertRun(host: Host, changes: Changes): Promise<Uri | undefined> {
  const view = visibleRun(host);
  if (view === undefined) return reportFailure(new Error('open the diagram of a scenario or a recording first'));
  try {
    const obstacle = await pendingNoteObstacle(host);
    if (obstacle !== undefined) throw new Error(obstacle);
    if (isRecording(view)) return await insertRecording(host, view);
    const place = await studyPlaceFor(host, view);
    return place && (await insert(host, changes, view, { ...place, extendsExisting: true }));
  } catch (error) {
    return reportFailure(error);
  }
}

/** Waits for the notes that are being saved. Resolves to the reason why an insertion would omit one, if any. */
async function pendingNoteObstacle({ views }: Host): Promise<string | undefined> {
  for (const { pendingNote, feed } of views.all) {
    if (pendingNote === undefined) continue;
    // A note on a what-if can move that run to another file and view.
    if (feed.run !== undefined && isUnsaved(feed.run)) return 'your note is still being saved. Try again';
    if ((await pendingNote).problem !== '') return 'your note was not saved. Its form shows the reason';
  }
  return undefined;
}

function visibleRun(host: Host): View | undefined {
  const view = host.views.active();
  return view?.feed.run !== undefined && (view.viewType === SCENARIO_EDITOR || isRecording(view)) ? view : undefined;
}

function isRecording({ viewType }: View): boolean {
  return /^faultline\.(?:trace|recording|live)$/.test(viewType);
}

/** Offers the visible diagram first, and then the what-ifs of hidden tabs, which no file has. */
async function pickSource(host: Host, document: TextDocument, line: number): Promise<View | Uri | undefined> {
  const visible = visibleRun(host);
  const whatIfs = [...host.views.all].filter(
    ({ viewType, feed }) => viewType === SCENARIO_EDITOR && feed !== visible?.feed && feed.run?.info.isWhatIf,
  );
  const open = (visible ? [visible, ...whatIfs] : whatIfs).map((view) => ({
    label: titleOf(view.feed.run!.trace),
    description: isUnsaved(view.feed.run!) ? 'your what-if' : '',
    file: { uri: view.uri, kind: 'scenario' } satisfies ListedFile,
    view,
  }));
  const chosen = await pickScenario(host, 'scenarios', scenariosForLine(host, document, line), open);
  return open.find(({ file }) => file === chosen)?.view ?? chosen?.uri;
}

async function insert(host: Host, changes: Changes, source: View | Uri, place: Place): Promise<Uri | undefined> {
  if (!(source instanceof Uri) && isRecording(source)) return insertRecording(host, source, place);
  await checkTarget(place.document);
  const kind = source instanceof Uri || source.isSequence !== true ? 'space-time' : 'sequence';
  const scenario = source instanceof Uri ? source : await storedRunOf(source, changes);
  if (scenario === undefined) return undefined;
  const equalVariants = source instanceof Uri ? [] : source.feed.run?.equalVariants;
  const run = await scenarioRun(host, scenario, place.document);
  return insertAndReveal(host, { ...place, run, look: { kind, settings: '' }, equalVariants });
}

async function insertRecording(host: Host, view: View, place?: Place): Promise<Uri | undefined> {
  const insertion = await (await import('./recording-insertion')).recordingInsertion(host, view, place);
  return insertion && insertAndReveal(host, insertion);
}

async function insertAndReveal(host: Host, insertion: Insertion): Promise<Uri | undefined> {
  const inserted = await insertPicture(host, insertion);
  if (inserted === undefined) return undefined;
  await rememberTarget(host, insertion.run.source, insertion.document.uri);
  await reveal(insertion.document, inserted.range, host.views.active()?.panel.viewColumn);
  return inserted.picture;
}

/** Resolves to the file that has the view's run. A what-if is kept as a variant, and stays in the view. */
async function storedRunOf(view: View, changes: Changes): Promise<Uri | undefined> {
  const { run } = view.feed;
  const isChanged = changes.hasWhatIf(view) || (run !== undefined && isUnsaved(run));
  return isChanged ? changes.keep(view, { target: 'variant', staysInView: true }) : view.uri;
}

/** The text gets the focus, so that *Undo* reverts the insertion and not the what-if. */
export async function reveal(
  document: TextDocument,
  range: Range,
  diagramColumn: ViewColumn | undefined,
): Promise<void> {
  const column = diagramColumn === ViewColumn.One ? ViewColumn.Beside : ViewColumn.One;
  // A cursor at the end of a long line would scroll the editor sideways.
  await openSource(document.uri, column, new Range(range.start, range.start), diagramColumn);
  const lines = new Range(range.start.line, 0, range.end.line, 0);
  for (const editor of window.visibleTextEditors)
    if (editor.document === document) editor.revealRange(lines, TextEditorRevealType.InCenterIfOutsideViewport);
}

function reportFailure(error: unknown): undefined {
  void window.showErrorMessage(`The diagram was not inserted: ${errorMessage(error)}.`);
  return undefined;
}

/** A selection of whole lines ends at the start of the next line. Without a selection, the picture goes to the end. */
function lastLineOf(selection: Range | undefined): number {
  if (selection === undefined) return Infinity;
  const { start, end } = selection;
  return end.character === 0 ? Math.max(start.line, end.line - 1) : end.line;
}

/** Resolves to the first image link that the selection touches, and whose local file does not exist. */
async function brokenImageIn(document: TextDocument, selection: Range): Promise<ImageLink | undefined> {
  for (const link of imageLinksIn(document.getText()).filter((each) => touches(selection, each))) {
    const path = localPath(link.src.replace(/[?#].*/s, ''));
    if (path === undefined) continue;
    // Without a workspace folder, a leading slash means the root of the disk.
    const file = linkedFile(path, document.uri) ?? document.uri.with({ path });
    if (!(await exists(file))) return link;
  }
  return undefined;
}

function touches(selection: Range, { line, start, end }: ImageLink): boolean {
  if (line < selection.start.line || line > lastLineOf(selection)) return false;
  if (line === selection.start.line && end < selection.start.character) return false;
  return line < selection.end.line || start <= selection.end.character;
}
