/** The My Notes view: the user's notes by chapter and run. It reads the workspace only once it is expanded. */
import { Disposable, EventEmitter, commands, window } from 'vscode';
import type { TreeDataProvider } from 'vscode';
import { notesIndex } from '../../documents/notes-index';
import type { Host } from '../../host';
import type { AuthorFilter, NoteItem } from './note-items';
import type { OwnNote } from './own-notes';

export function registerNotesView(host: Host): Disposable {
  const changed = new EventEmitter<undefined>();
  const refresh = (): void => changed.fire(undefined);
  let watching: { dispose(): void } | undefined;
  let author: AuthorFilter;
  const provider: TreeDataProvider<NoteItem> = {
    onDidChangeTreeData: changed.event,
    async getChildren(item) {
      if (item) return item.children;
      watching ??= notesIndex().onChange(refresh);
      return (await import('./note-items')).noteItems(host, author);
    },
    getTreeItem: ({ row }) => row,
  };
  const tree = window.createTreeView('faultline.myNotes', { treeDataProvider: provider, showCollapseAll: true });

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
    new Disposable(() => watching?.dispose()),
  );
}
