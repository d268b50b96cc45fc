/** Reports the notes on the diagrams of a Markdown file. The editor shows them, but the document's pages do not. */
import { orphanWarning } from '../../notes/user/notes-owner';
import type { Environment } from '../environment';
import type { DeckFile } from './deck-files';

export async function documentNotesWarnings(files: readonly DeckFile[], environment: Environment): Promise<string[]> {
  const documents = files.filter(({ isMarkdown }) => isMarkdown);
  const workspace = documents.length === 0 ? undefined : await environment.workspace?.();
  if (workspace === undefined) return [];
  const keys = new Set(await Promise.all(documents.map(({ address }) => workspace.keyOf(address))));
  return workspace.annotations
    .filter(({ runs }) => runs.some((run) => keys.has(run)))
    .map(({ notesFile }) => orphanWarning(workspace.pathOf(notesFile), 'their diagram is inside a Markdown file'));
}
