/**
 * Tracks the text that the user last saved manually in each open scenario. Auto-saves, after a delay or on focus
 * change, do not count, so that changes since the last manual save can still be kept as a variant.
 */
import { Disposable, TextDocumentSaveReason, languages, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { SCENARIO_FILES } from '../documents/scenario-files';

export interface SavedTexts extends Disposable {
  /** Returns undefined if the document was already dirty when it was opened. */
  of(document: TextDocument): string | undefined;
}

interface Entry {
  text: string | undefined;
  /** Text from a change that did not make the document dirty. If it stays clean, this was a reload from disk. */
  reloaded: string | undefined;
  /** Text at the time the document became clean. This was a revert, unless a save event follows. */
  reverted: string | undefined;
  /** Text of the last auto-save. */
  autoSaved: string | undefined;
  /** Whether the save in progress is manual. */
  isManualSave: boolean;
}

export function watchSavedTexts(): SavedTexts {
  const entries = new Map<string, Entry>();
  const track = (document: TextDocument): void => {
    if (languages.match(SCENARIO_FILES, document) === 0) return;
    entries.set(document.uri.toString(), {
      text: document.isDirty ? undefined : document.getText(),
      reloaded: undefined,
      reverted: undefined,
      autoSaved: undefined,
      isManualSave: false,
    });
  };
  const find = (document: TextDocument): Entry | undefined => entries.get(document.uri.toString());
  workspace.textDocuments.forEach(track);
  const subscription = Disposable.from(
    workspace.onDidOpenTextDocument(track),
    workspace.onDidCloseTextDocument(({ uri }) => void entries.delete(uri.toString())),
    workspace.onWillSaveTextDocument(({ document, reason }) => {
      const entry = find(document);
      if (entry) entry.isManualSave = reason === TextDocumentSaveReason.Manual;
    }),
    workspace.onDidSaveTextDocument((document) => {
      const entry = find(document);
      if (entry === undefined) return;
      const text = document.getText();
      if (entry.isManualSave) {
        entry.text = text;
        entry.reloaded = undefined;
        entry.autoSaved = undefined;
      } else entry.autoSaved = text;
      entry.reverted = undefined;
      entry.isManualSave = false;
    }),
    workspace.onDidChangeTextDocument(({ document, contentChanges, reason }) => {
      const entry = find(document);
      if (entry === undefined) return;
      if (document.isDirty) entry.reloaded = undefined;
      else if (contentChanges.length > 0) {
        // The change event precedes the dirty flag, which a second event reports.
        entry.text = entry.reloaded ?? entry.reverted ?? entry.text;
        entry.reverted = undefined;
        if (reason === undefined) entry.reloaded = document.getText();
      } else if (document.getText() !== entry.autoSaved) entry.reverted = document.getText();
    }),
  );
  return {
    of: (document) => find(document)?.reloaded ?? find(document)?.text,
    dispose() {
      subscription.dispose();
      entries.clear();
    },
  };
}
