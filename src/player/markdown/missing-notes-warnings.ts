/** Words the differences between the remarks of a deck's documents and the notes files. */
import { countText } from '../../base/wording/count';
import type { MissingNote, PageList } from '../page-list';

/** Returns one warning for each document that lacks notes. */
export function missingNotesWarnings({ missingNotes, environment }: PageList): string[] {
  return [...new Set(missingNotes.map(({ file }) => file))].flatMap((file) => {
    const own = missingNotes.filter((note) => note.file === file);
    return countWarning(environment.nameOf(file), own) ?? [];
  });
}

/** A folder, a link and a block show the notes files, also for a remark that was deleted from the document. */
export async function notesFileDisclosures(list: PageList): Promise<string[]> {
  if (list.missingNotes.length === 0) return [];
  const titles = await pagesWithNotesFiles(list);
  const shown = list.missingNotes.filter(({ run }) => titles.has(run));
  if (shown.length === 0) return [];
  const documents = new Set(shown.map(({ file }) => list.environment.nameOf(file)));
  const pages = new Set(shown.map(({ run }) => `“${titles.get(run)!}”`));
  const parts = [
    `The export can include notes that are deleted, edited or missing in ${[...documents].join(', ')},`,
    `because the notes files of the same run are shown on ${pages.size === 1 ? 'page' : 'the pages'} ${[...pages].join(', ')}.`,
    'To omit a note, delete it from its notes file.',
  ];
  return [parts.join(' ')];
}

/** Resolves to the title of one such page, by the workspace key of its run. */
async function pagesWithNotesFiles(list: PageList): Promise<Map<string, string>> {
  const workspace = (await list.environment.workspace!())!;
  const titles = new Map<string, string>();
  for (const { id, title } of list.pages) {
    const address = list.sources.get(id);
    if (address !== undefined && !list.insertedPages.has(id)) titles.set(await workspace.keyOf(address), title);
  }
  return titles;
}

function countWarning(document: string, notes: readonly MissingNote[]): string | undefined {
  const missing = notes.filter(({ is }) => is === 'missing');
  const unchecked = notes.filter(({ is }) => is === 'unchecked');
  const sentences: string[] = [];
  if (missing.length > 0)
    sentences.push(
      `${document} lacks ${countText(missing.length, 'public note')} on its inserted pictures: ${byAuthor(missing)}.`,
    );
  if (unchecked.length > 0)
    sentences.push(
      `${document} may lack up to ${countText(unchecked.length, 'public note')} on pictures that show a part of a recording: ${byAuthor(unchecked)}.`,
    );
  if (sentences.length === 0) return undefined;
  return `${sentences.join(' ')} The count includes deleted remarks. To add a note, run “Refresh Diagrams in This File”.`;
}

function byAuthor(notes: readonly MissingNote[]): string {
  const counts = new Map<string | undefined, number>();
  for (const { author } of notes) counts.set(author, (counts.get(author) ?? 0) + 1);
  return Array.from(counts, ([author, count]) => `${count} ${author ? `by ${author}` : 'unsigned'}`).join(', ');
}
