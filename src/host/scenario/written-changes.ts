/** Writes changes to a scenario's document, and keeps the last change of each document for its banner. */
import { Range, WorkspaceEdit, commands, workspace } from 'vscode';
import type { Disposable, TextDocument, Uri } from 'vscode';
import type { ChangeMade } from '../../rpc/messages';
import type { TextEdit } from '../../scenario/edit/text-edit';
import type { Host } from '../host';
import { openSource } from '../open';
import type { View } from '../view/views';
import type { ScenarioStore } from './scenario-store';

export interface WrittenChanges extends Disposable {
  /** Applies an edit through the editor. Resolves to the reason for a failure, or to undefined. */
  write(document: TextDocument, edit: TextEdit, made: WrittenChange): Promise<string | undefined>;
  /** Returns whether the view's document has not been edited since its last change. */
  hasLast(view: View): boolean;
  /** Sends the last change to a view, unless it was dismissed. */
  sendLast(view: View): void;
  onLast(view: View, document: TextDocument, action: 'show' | 'undo' | 'dismiss'): Promise<void>;
}

/** A document's last change, valid until the next edit. */
interface LastChange {
  readonly version: number;
  readonly made: WrittenChange;
  /** Set once the user has dismissed the change's banner, so that other views of the document do not show it again. */
  dismissed?: true;
}

type WrittenChange = ChangeMade & { readonly line: number };

export function createWrittenChanges(host: Host, store: ScenarioStore): WrittenChanges {
  const lastChanges = new Map<string, LastChange>();
  const subscriptions = [
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      const last = lastChanges.get(document.uri.toString());
      if (contentChanges.length === 0 || last === undefined || last.version === document.version) return;
      lastChanges.delete(document.uri.toString());
      broadcastChange(document.uri, undefined);
    }),
    workspace.onDidCloseTextDocument(({ uri }) => void lastChanges.delete(uri.toString())),
  ];

  return {
    async write(document, edit, made) {
      store.of(document).startNewEdit();
      if (!(await apply(document, edit))) return 'VS Code rejected the edit';
      lastChanges.set(document.uri.toString(), { version: document.version, made });
      broadcastChange(document.uri, made);
      return undefined;
    },
    hasLast: (view) => lastChanges.has(view.uri.toString()),
    sendLast(view) {
      const last = lastChanges.get(view.uri.toString());
      if (last !== undefined && last.dismissed !== true) view.send({ type: 'changed', change: last.made });
    },
    async onLast(view, document, action) {
      const last = lastChanges.get(view.uri.toString());
      if (last === undefined) return;
      if (action === 'dismiss') return void (last.dismissed = true);
      if (action === 'show') {
        const { range } = document.lineAt(Math.min(document.lineCount, last.made.line) - 1);
        return openSource(view.uri, undefined, range);
      }
      if (document.version !== last.version) return;
      view.panel.reveal();
      await commands.executeCommand('undo');
    },
    dispose() {
      for (const each of subscriptions) each.dispose();
    },
  };

  function broadcastChange(uri: Uri, made: ChangeMade | undefined): void {
    for (const view of host.views.all)
      if (view.uri.toString() === uri.toString()) view.send({ type: 'changed', change: made });
  }
}

function apply(document: TextDocument, { start, end, text }: TextEdit): Thenable<boolean> {
  const edit = new WorkspaceEdit();
  edit.replace(document.uri, new Range(document.positionAt(start), document.positionAt(end)), text);
  return workspace.applyEdit(edit);
}
