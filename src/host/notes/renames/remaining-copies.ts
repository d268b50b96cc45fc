/** After notes have become private, removes their remarks from the shared documents of the workspace, or keeps them. */
import { window, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { countText } from '../../../base/wording/count';
import { listText } from '../../../base/wording/list';
import { truncatedLine } from '../../../base/wording/text';
import { decisionsIn, remarkComment } from '../../../notes/remarks/decisions';
import { DocumentDraft } from '../../../notes/remarks/document-draft';
import { remarksIn } from '../../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../../notes/remarks/inserted-remarks';
import { privateCopies } from '../../../notes/remarks/private-copies';
import type { ReaderNote } from '../../../notes/user/notes-file';
import { isNotesFile } from '../../../notes/user/notes-name';
import { additionTo } from '../../../notes/user/picture-edit';
import { editBetween } from '../../../scenario/edit/text-edit';
import { editFile } from '../../documents/edit-file';
import { allNotesFiles } from '../../documents/notes-files';
import { forgetIgnoreRules, isPrivateFile } from '../../documents/private-notes';
import { remarksText } from '../../export/remarks';
import { latestTextOf, mapConcurrently, unsavedTextOf } from '../../files';
import type { Renamed } from '../../files';
import { isSameUri } from '../../uris';
import { reasonOf } from '../editing/write-notes-file';
import { removeLetters } from '../pictures/picture-letters';
import { markdownFiles } from './moved-references';

interface SharedDocument {
  readonly uri: Uri;
  readonly name: string;
  readonly copies: readonly InsertedRemark[];
}

const [REMOVE, KEEP] = ['Remove', 'Keep Public'];
const MAX_LISTED_COPIES = 10;
const MAX_LISTED_CHARS = 50;

/** `moves` are those of notes files. */
export async function withdrawMovedNotes(moves: readonly Renamed[]): Promise<void> {
  forgetIgnoreRules();
  const hidden: Uri[] = [];
  for (const { oldUri, newUri } of moves)
    if (!isSameUri(oldUri, newUri) && (await isPrivateFile(newUri))) hidden.push(newUri);
  if (hidden.length === 0) return;
  const files = (await allNotesFiles()).filter(({ uri }) => hidden.some((each) => isSameUri(each, uri)));
  await withdrawNotes(
    files.flatMap(({ storedNotes }) => storedNotes),
    moves,
  );
}

/** Asks once about all remarks that were copied from `notes`. Without an answer, no document changes. */
export async function withdrawNotes(notes: readonly ReaderNote[], moves: readonly Renamed[] = []): Promise<void> {
  const documents = await documentsWithCopies(notes, moves);
  const choice = documents.length === 0 ? undefined : await ask(documents);
  if (choice === undefined) return;
  const problems: string[] = [];
  for (const document of documents) {
    const problem = await edit(document, choice === REMOVE).catch(reasonOf);
    if (problem !== undefined) problems.push(`${document.name} is not updated on disk: ${problem}`);
  }
  if (problems.length > 0) void window.showWarningMessage(remarksText([], problems));
  else if (choice === REMOVE) void window.showInformationMessage(remarksText([], [removalText(documents)]));
}

async function documentsWithCopies(notes: readonly ReaderNote[], moves: readonly Renamed[]): Promise<SharedDocument[]> {
  const files = await allNotesFiles();
  const isPrivate = await mapConcurrently(files, ({ uri }) => isPrivateFile(uri));
  const sharedNotes = files.flatMap(({ storedNotes }, k) => (isPrivate[k] ? [] : storedNotes));
  const candidates = (await markdownFiles(moves)).filter(({ path }) => !isNotesFile(path));
  const found = await mapConcurrently(candidates, async (uri): Promise<SharedDocument[]> => {
    const copies = privateCopies(remarksIn((await latestTextOf(uri)) ?? ''), notes, sharedNotes);
    return copies.length === 0 || (await isPrivateFile(uri))
      ? []
      : [{ uri, name: workspace.asRelativePath(uri), copies }];
  });
  return found.flat().sort((a, b) => a.name.localeCompare(b.name));
}

function ask(documents: readonly SharedDocument[]): Thenable<string | undefined> {
  const rows = documents.flatMap(({ name, copies }) =>
    copies.map(({ line, words }) => `${name}, line ${line + 1}: “${truncatedLine(words, MAX_LISTED_CHARS)}”`),
  );
  // A long list would push the buttons out of the window.
  const listed =
    rows.length <= MAX_LISTED_COPIES
      ? rows
      : documents.map(({ name, copies }) => `${name}, lines ${copies.map(({ line }) => line + 1).join(', ')}`);
  const detail = `An inserted note is a copy. It stays public although its original is now private.\n\n${listed.join('\n')}`;
  const question = `Also remove ${countText(rows.length, 'inserted note')} from ${namesOf(documents)}?`;
  return window.showWarningMessage(question, { modal: true, detail }, REMOVE, KEEP);
}

/** Resolves to the reason why the file does not have the change, or to undefined. */
async function edit({ uri, copies }: SharedDocument, removes: boolean): Promise<string | undefined> {
  const isConfirmed = ({ author, textKey }: InsertedRemark): boolean =>
    copies.some((copy) => copy.author === author && copy.textKey === textKey);
  let before = '';
  const problem = await editFile(uri, (markdown) => {
    before = markdown;
    // The document can change while the question is open.
    const current = remarksIn(markdown).filter(isConfirmed);
    if (current.length < copies.length)
      return { ok: false, message: 'its inserted notes have changed in the meantime' };
    const draft = removes ? withoutCopies(markdown, current) : withDecisionToKeep(markdown, current);
    return { ok: true, edit: editBetween(markdown, draft.textWithOwnLineEndings()) };
  });
  if (problem === undefined && removes) await removeLetters(uri, before, isConfirmed);
  return problem ?? (unsavedTextOf(uri) === undefined ? undefined : 'it has unsaved edits. Save it');
}

function withoutCopies(markdown: string, copies: readonly InsertedRemark[]): DocumentDraft {
  const draft = new DocumentDraft(markdown);
  // A remark can quote another one.
  const isNested = ({ line }: InsertedRemark): boolean => copies.some((outer) => outer.line < line && line < outer.end);
  for (const copy of copies) if (!isNested(copy)) draft.remove(copy);
  return draft;
}

/** Without this decision, the author's own exports would omit a remark that every other clone exports. */
function withDecisionToKeep(markdown: string, copies: readonly InsertedRemark[]): DocumentDraft {
  const draft = new DocumentDraft(markdown);
  const { isPublished } = decisionsIn(markdown);
  for (const copy of copies)
    if (!isPublished(copy)) draft.apply(additionTo(markdown, copy.line, remarkComment('publish', copy)));
  return draft;
}

function removalText(documents: readonly SharedDocument[]): string {
  const count = documents.reduce((sum, { copies }) => sum + copies.length, 0);
  return `Removed ${countText(count, 'inserted note')} from ${namesOf(documents)}.`;
}

function namesOf(documents: readonly SharedDocument[]): string {
  return documents.length > 3 ? countText(documents.length, 'document') : listText(documents.map(({ name }) => name));
}
