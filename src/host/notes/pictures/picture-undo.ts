/**
 * Reverts a picture when the edit of its document is undone, and restores it on redo. The file is no part of the
 * `WorkspaceEdit`, because VS Code asks for a confirmation before it undoes an edit of two files.
 */
import { Disposable, TextDocumentChangeReason, workspace } from 'vscode';
import type { TextDocument, Uri } from 'vscode';
import { linkPath } from '../../../notes/markdown/markdown-text';
import { exists, nameOf, readText } from '../../files';
import type { Host } from '../../host';
import { writeVerified } from '../../write-file';
import { isSameUri } from '../../uris';

export interface ChangedPicture {
  readonly picture: Uri;
  readonly svg: string;
  /** Undefined for a new file. */
  readonly before: string | undefined;
  readonly document: TextDocument;
  /** The text of the document before the insertion. */
  readonly textBefore: string;
}

const tracked = new Map<ChangedPicture, Disposable>();
/** Two changes of one picture can be undone faster than the file is written. */
let pending = Promise.resolve();

export function revertOnUndo(host: Host, change: ChangedPicture): void {
  const { picture, svg, before, document, textBefore } = change;
  const textAfter = document.getText();
  const name = linkPath(nameOf(picture));
  const hasLink = (each: TextDocument): boolean => each.getText().includes(name);
  let isUndone = false;
  let isDeleted = false;

  if (before === undefined) stopTracking((other) => isSameUri(other.picture, picture));
  const subscription = Disposable.from(
    workspace.onDidChangeTextDocument(({ document: changed, reason }) => {
      if (changed !== document) return;
      const isToggled = isUndone
        ? isRedone()
        : reason === TextDocumentChangeReason.Undo && document.getText() === textBefore;
      if (!isToggled) return;
      isUndone = !isUndone;
      pending = pending.then(isUndone ? revert : restore).catch(host.onError);
    }),
    workspace.onDidSaveTextDocument((saved) => {
      if (saved === document && isUndone && before === undefined) pending = pending.then(remove).catch(host.onError);
    }),
    workspace.onDidCloseTextDocument((closed) => closed === document && stopTracking((other) => other === change)),
  );
  tracked.set(change, subscription);

  function isRedone(): boolean {
    return before === undefined ? hasLink(document) : document.getText() === textAfter;
  }

  function revert(): Promise<void> {
    return before === undefined ? remove() : replace(svg, before);
  }

  async function replace(expected: string, content: string): Promise<void> {
    if ((await exists(picture)) && (await readText(picture)) === expected) await writeVerified(picture, content);
  }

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
    if (before !== undefined) return replace(before, svg);
    if (isDeleted && !(await exists(picture))) await writeVerified(picture, svg);
    isDeleted = false;
  }
}

/** A picture that is inserted into a second document must outlast an undo in the first. */
export function keepIfShared(picture: Uri, document: TextDocument): void {
  stopTracking((change) => isSameUri(change.picture, picture) && change.document !== document);
}

function stopTracking(matches: (change: ChangedPicture) => boolean): void {
  for (const change of [...tracked.keys()].filter(matches)) {
    tracked.get(change)!.dispose();
    tracked.delete(change);
  }
}
