/** The My Notes view: the study notes, and the notes by chapter and run. It reads the workspace only once expanded. */
import { Disposable, EventEmitter, commands, window } from 'vscode';
import type { TreeDataProvider } from 'vscode';
import { notesIndex } from '../../documents/notes-index';
import { ignoreRulesChanged } from '../../documents/private-notes';
import type { Host } from '../../host';
import { onDidChangeEdition } from '../../settings';
import type { AuthorFilter, NoteItem } from './note-items';
import type { OwnNote } from './own-notes';

/** Each keystroke changes the study notes. */
const DEBOUNCE_MS = 500;

export function registerNotesView(host: Host): Disposable {
  const changed = new EventEmitter<undefined>();
  const refresh = (): void => changed.fire(undefined);
  let watching: { dispose(): void } | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let author: AuthorFilter;
  const provider: TreeDataProvider<NoteItem> = {
    onDidChangeTreeData: changed.event,
    async getChildren(item) {
      if (item) return item.children;
      watching ??= Disposable.from(
        notesIndex().onChange(refresh),
        ignoreRulesChanged.on(refresh),
        onDidChangeEdition(refresh),
        notesIndex().onMarkdownChange(refreshLater),
      );
      return (await import('./note-items')).noteItems(host, author);
    },
    getTreeItem: ({ row }) => row,
  };
  const tree = window.createTreeView('faultline.myNotes', { treeDataProvider: provider, showCollapseAll: true });

  function refreshLater(): void {
    clearTimeout(timer);
    timer = setTimeout(refresh, DEBOUNCE_MS);
  }

  async function filterByAuthor(): Promise<void> {
    const chosen = await (await import('./note-items')).pickAuthor(host);
    if (chosen === undefined) return;
    author = chosen.author;
    tree.description = author === undefined ? '' : chosen.label;
    refresh();
  }

  return Disposable.from(
    changed,
    tree,
    commands.registerCommand('faultline.filterNotesByAuthor', filterByAuthor),
    commands.registerCommand('faultline.openOwnNote', async (note: OwnNote) =>
      (await import('./own-notes')).openOwnNote(host, note),
    ),
    new Disposable(() => {
      clearTimeout(timer);
      watching?.dispose();
    }),
  );
}
