/**
 * Deletes a new picture when its insertion is undone, and restores it with its link. The file is no part of the
 * `WorkspaceEdit`, because VS Code asks for a confirmation before it undoes an edit of two files.
 */
import { Disposable, TextDocumentChangeReason, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { linkPath } from '../../../notes/markdown/markdown-text';
import { exists, nameOf, readText } from '../../files';
import type { Host } from '../../host';
import { writeVerified } from '../../write-file';

export interface CreatedPicture {
  readonly picture: Uri;
  readonly svg: string;
  readonly document: TextDocument;
  /** The text of the document before the insertion. */
  readonly textBefore: string;
}

/** The subscriptions of each created picture, by its URI. */
const tracked = new Map<string, { readonly document: TextDocument; readonly subscription: Disposable }>();

export function deleteOnUndo(host: Host, { picture, svg, document, textBefore }: CreatedPicture): void {
  const name = linkPath(nameOf(picture));
  const hasLink = (each: TextDocument): boolean => each.getText().includes(name);
  let isUndone = false;
  let isDeleted = false;
  let pending = Promise.resolve();

  stopTracking(picture);
  const subscription = Disposable.from(
    workspace.onDidChangeTextDocument(({ document: changed, reason }) => {
      if (changed !== document) return;
      const isToggled = isUndone
        ? hasLink(document)
        : reason === TextDocumentChangeReason.Undo && document.getText() === textBefore;
      if (!isToggled) return;
      isUndone = !isUndone;
      pending = pending.then(isUndone ? remove : restore).catch(host.onError);
    }),
    workspace.onDidSaveTextDocument((saved) => {
      if (saved === document && isUndone) pending = pending.then(remove).catch(host.onError);
    }),
    workspace.onDidCloseTextDocument((closed) => closed === document && stopTracking(picture)),
  );
  tracked.set(picture.toString(), { document, subscription });

  async function remove(): Promise<void> {
    const isUnchanged = (await exists(picture)) && (await readText(picture)) === svg;
    // The documents of an output channel or of a Git revision can also have the name.
    const editable = workspace.textDocuments.filter((each) => each.isUntitled || each.uri.scheme === picture.scheme);
    if (!isUnchanged || editable.some(hasLink) || (await isLinkedOnDisk())) return;
    await workspace.fs.delete(picture);
    isDeleted = true;
  }

  /** The user can still discard the undo, so a saved link keeps its picture until the next save. */
  async function isLinkedOnDisk(): Promise<boolean> {
    return !document.isUntitled && (await exists(document.uri)) && (await readText(document.uri)).includes(name);
  }

  async function restore(): Promise<void> {
    if (isDeleted && !(await exists(picture))) await writeVerified(picture, svg);
    isDeleted = false;
  }
}

/** A picture that is inserted into a second document must outlast an undo in the first. */
export function keepIfShared(picture: Uri, document: TextDocument): void {
  if (tracked.get(picture.toString())?.document !== document) stopTracking(picture);
}

function stopTracking(picture: Uri): void {
  tracked.get(picture.toString())?.subscription.dispose();
  tracked.delete(picture.toString());
}
