/** Selects the document and the line for the recording that a view shows. */
import { window, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { isNotesFile } from '../../../notes/user/notes-name';
import type { Host } from '../../host';
import { isSameUri } from '../../uris';
import { requestScene } from '../../view/shown-scene';
import type { View } from '../../view/views';
import { linksOf } from './insertion';
import type { Insertion } from './insertion';
import { pickHeadingLine } from './pick-heading';
import { readIllustrated } from './picture-file';
import { recordingRun } from './recording-run';
import type { ShownRecording } from './recording-run';
import { checkTarget, cursorOf, isEditable } from './study-place';
import type { StudyPlace } from './study-place';
import { chooseDocument, lastTarget } from './target-file';

/** `chosen` is the place of *Insert Diagram…*. Resolves to undefined if the user cancels. */
export async function recordingInsertion(host: Host, view: View, chosen?: StudyPlace): Promise<Insertion | undefined> {
  const shown = await shownRecording(view);
  const editors = window.visibleTextEditors.filter(
    ({ document }) => isDocument(document) && !isSameUri(document.uri, view.uri),
  );
  const cursors = editors.flatMap((editor) => cursorOf(editor) ?? []);
  const place = chosen ?? (cursors.length === 1 ? cursors[0] : undefined);
  if (place !== undefined) return { ...(await prepare(place.document)), ...place };

  const last = await lastTarget(host, 'recording');
  const inLast = last && (await prepare(await workspace.openTextDocument(last)));
  if (inLast?.line !== undefined) return { ...inLast, line: inLast.line };
  const uri = await chooseDocument(
    host,
    editors.map(({ document }) => document.uri),
  );
  if (uri === undefined) return undefined;
  const prepared = await prepare(await workspace.openTextDocument(uri));
  const line = prepared.line ?? (await pickHeadingLine(prepared.document));
  return line === undefined ? undefined : { ...prepared, line };

  /** `line` is that of an earlier picture of the recording. */
  async function prepare(
    document: TextDocument,
  ): Promise<Omit<Insertion, 'line'> & { readonly line: number | undefined }> {
    await checkTarget(document);
    const { run, look } = await recordingRun(host, shown, document);
    const [earlier] = linksOf(await readIllustrated(document), run);
    return { run, look, document, line: earlier?.line, extendsExisting: chosen === undefined };
  }
}

async function shownRecording(view: View): Promise<ShownRecording> {
  const { run, progress } = view.feed;
  if (run === undefined || run.trace.length === 0) throw new Error('the recording has no events');
  const scene = await requestScene(view);
  if (scene.run !== run.number || progress !== undefined)
    throw new Error('the recording is still being read. Try again');
  return { uri: view.uri, run, scene };
}

function isDocument(document: TextDocument): boolean {
  return document.languageId === 'markdown' && isEditable(document) && !isNotesFile(document.uri.path);
}
