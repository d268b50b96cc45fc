/** Asks for a note on the current step of a presentation, and saves it. A cancelled text is kept. */
import { window } from 'vscode';
import type { Uri } from 'vscode';
import { addReaderNote } from '../../../notes/user/edit-notes-file';
import { noteRuleFor } from '../../../notes/user/event-rule';
import type { LoadedRun } from '../../../workspace/environment';
import { shownEventCaption } from '../../../trace/story/shown-caption';
import { cleanAuthor, configuredAuthor, dateFor, rememberAuthor } from '../../documents/note-author';
import { defaultFoldersOf } from '../../documents/notes-files';
import type { Host } from '../../host';
import { appendNote, shareVariantOf, textProblem } from './append-note';
import { keepDraft, takeDraft } from './kept-drafts';
import { NO_FOLDER, isPrivateByDefault, rememberPrivacy, targetOfNote } from './note-destination';
import { headingOf, locationOf, notesFileTitleOf } from './note-location';
import { proposedAuthor, unsignedNoteWarning } from './unsigned-notes';
import { showNoteBox } from './note-box';
import type { TypedNote } from './note-box';

const STATUS_MS = 6_000;

/** `stepEvent` is -1 on a page without steps. */
export async function askForNote(host: Host, uri: Uri, run: LoadedRun, stepEvent: number): Promise<void> {
  if (defaultFoldersOf(uri).length === 0) return void window.showWarningMessage(`To write a note, ${NO_FOLDER}.`);
  const author = configuredAuthor() || (await askForAuthor(host, uri));
  if (author === undefined) return;
  const byDefault = await isPrivateByDefault(host, () => targetOfNote(host, uri, author, undefined, undefined));
  const kept = await takeDraft(host.memory, uri, ({ isPrivate }) => !isPrivate);
  const event = stepEvent < run.trace.length ? stepEvent : -1;
  const cancelled = await showNoteBox({
    title: event < 0 ? 'Note on the whole run' : `Note on this step: ${shownEventCaption(run.trace, event)}`,
    text: kept?.text ?? '',
    isPrivate: kept === undefined && byDefault,
    save,
  });
  if (cancelled === undefined) return;
  await keepDraft(host.memory, uri, { ...cancelled, event });
  const where = cancelled.isPrivate ? 'The note form of your diagram' : 'The key A';
  window.setStatusBarMessage(`The note is not saved. ${where} will reopen its text.`, STATUS_MS);

  async function save({ text: typed, isPrivate }: TypedNote): Promise<string | undefined> {
    const text = typed.trim();
    const place = locationOf(run, event < 0 ? { on: 'whole' } : { on: 'event', event }, noteRuleFor)!;
    const note = { place, caption: headingOf(run, place), text, ...(author && { author, date: dateFor(author) }) };
    const file = textProblem(text) ?? (await targetOfNote(host, uri, author!, undefined, isPrivate));
    const destination = { run: uri, title: notesFileTitleOf(run.trace), file, isPrivate };
    const problem = await appendNote(host, destination, (notes) => addReaderNote(notes, note));
    if (problem !== undefined) return problem;
    if (isPrivate !== byDefault && kept === undefined) await rememberPrivacy(host, isPrivate);
    if (!isPrivate) await shareVariantOf(host, uri);
    window.setStatusBarMessage(`Saved the ${isPrivate ? 'private ' : ''}note.`, STATUS_MS);
    return undefined;
  }
}

/** Asks once in each repository, where unsigned notes conflict. Resolves to undefined if the user cancels. */
async function askForAuthor(host: Host, uri: Uri): Promise<string | undefined> {
  const value = (await proposedAuthor(host, uri)) ?? '';
  if ((await unsignedNoteWarning(host.memory, uri)) === undefined) return '';
  const prompt = 'Unsigned notes of two members conflict in Git. Without a name, your notes stay unsigned.';
  const typed = await window.showInputBox({ title: 'Your name for notes', value, prompt, ignoreFocusOut: true });
  if (typed === undefined) return undefined;
  await rememberAuthor(cleanAuthor(typed));
  return cleanAuthor(typed);
}
