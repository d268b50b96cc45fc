/** The only writer of inserted pictures and of the text that belongs to them, so no command skips the privacy check. */
import { EndOfLine, Range, WorkspaceEdit, workspace } from 'vscode';
import type { DocumentDraft } from '../../../notes/remarks/document-draft';
import { hasMergeConflict } from '../../../notes/user/inserted-picture';
import { losesReaderNotes } from '../../../old-forms/picture-with-notes';
import { editBetween } from '../../../scenario/edit/text-edit';
import { encodingObstacle } from '../../documents/encoding-guard';
import { readerNotesOf } from '../../documents/notes-files';
import { exists, nameOf, readText } from '../../files';
import type { Host } from '../../host';
import { isSameText, writeVerified } from '../../write-file';
import type { DrawnRun } from './drawn-run';
import { updateCaptions } from './picture-caption';
import type { Illustrated } from './picture-file';
import type { PlaceContent, PlannedPicture } from './picture-plan';
import { keepIfShared, revertOnUndo } from './picture-undo';
import { confirmPrivateSource } from './source-consent';
import type { Action } from './source-consent';

type Snapshot = Pick<Illustrated, 'document' | 'markdown'>;

export interface WrittenPicture extends PlannedPicture {
  /** The replaced content. Undefined for a new file. */
  readonly before: string | undefined;
  readonly hadReaderNotes: boolean;
}

/** Resolves to undefined if the run is private and the user declines. */
export async function writePlace(
  host: Host,
  action: Action,
  illustrated: Illustrated,
  { run, key, draft }: PlaceContent,
  pictures: readonly PlannedPicture[],
): Promise<WrittenPicture[] | undefined> {
  const { document, markdown, files } = illustrated;
  if (!(await confirmPrivateSource(host, action, run, [document.uri, ...pictures.map(({ uri }) => uri)])))
    return undefined;
  const isEdited = !isSameText(markdown, draft.text());
  if (isEdited) await checkEditable(illustrated);
  const written: WrittenPicture[] = [];
  for (const picture of pictures) written.push(await writePicture(picture, run));
  if (isEdited) await applyDraft(illustrated, draft);
  for (const { uri, svg, before } of written) {
    keepIfShared(uri, document);
    if (isEdited && !isSameText(before ?? '', svg))
      revertOnUndo(host, { picture: uri, svg, before, document, textBefore: markdown });
  }
  // The first letter moves a picture to a new file, but its caption still has the verdict of the old file.
  const previous = [...files.values()].find(({ marker }) => marker.run === key)?.svg ?? '';
  for (const { path, svg, before = previous } of written)
    await updateCaptions(document, path, { before, svg }, run.caption);
  return written;
}

/** Applies all changes as one edit. */
export async function applyDraft(snapshot: Snapshot, draft: DocumentDraft): Promise<void> {
  const { document, markdown } = snapshot;
  await checkEditable(snapshot);
  const whole = document.eol === EndOfLine.CRLF ? draft.text().replaceAll('\n', '\r\n') : draft.text();
  const { start, end, text } = editBetween(markdown, whole);
  const edit = new WorkspaceEdit();
  edit.replace(document.uri, new Range(document.positionAt(start), document.positionAt(end)), text);
  if (!(await workspace.applyEdit(edit))) throw new Error('VS Code rejected the edit');
}

/** Returns the sentences that report what the new pictures have replaced. */
export function replacementNotices(pictures: readonly WrittenPicture[]): string[] {
  const namesOf = (some: readonly WrittenPicture[]): string =>
    some.length > 2 ? `${some.length} pictures` : some.map(({ uri }) => nameOf(uri)).join(' and ');
  const conflicted = namesOf(pictures.filter(({ before = '' }) => hasMergeConflict(before)));
  const annotated = namesOf(pictures.filter(({ hadReaderNotes }) => hadReaderNotes));
  const notices: string[] = [];
  if (conflicted !== '') notices.push(`Redrew ${conflicted}, which had a merge conflict.`);
  if (annotated !== '')
    notices.push(`Removed readers’ notes from ${annotated}. Notes are now inserted as text below a picture.`);
  return notices;
}

async function checkEditable({ document, markdown }: Snapshot): Promise<void> {
  const obstacle = await encodingObstacle(document);
  if (obstacle !== undefined) throw new Error(obstacle);
  if (document.getText() !== markdown) throw new Error(`${nameOf(document.uri)} changed during the command. Try again`);
}

/** An unchanged picture is not written, so it keeps the line endings of its checkout. */
async function writePicture(picture: PlannedPicture, run: DrawnRun): Promise<WrittenPicture> {
  const { uri, svg } = picture;
  const before = (await exists(uri)) ? await readText(uri) : undefined;
  const isChanged = !isSameText(before ?? '', svg);
  if (isChanged) await writeVerified(uri, svg);
  if (!isChanged || before === undefined || run.source === 'recording')
    return { ...picture, before, hadReaderNotes: false };
  const authors = (await readerNotesOf(run.uri)).flatMap(({ author }) => author ?? []);
  return { ...picture, before, hadReaderNotes: losesReaderNotes(before, svg, authors) };
}
