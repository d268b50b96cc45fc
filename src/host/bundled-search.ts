/** The search over the chapter notes and the glossary. Its index is built once, on first use. */
import { workspace } from 'vscode';
import { memoizeLoad } from '../base/structures/memoize';
import { searchableSections, searchableTerms } from '../notes/search/note-sections';
import { createNoteSearch } from '../notes/search/notes';
import { uriOf } from './gallery';
import type { Host } from './host';

export const loadBundledSearch = memoizeLoad(async (host: Host) => {
  const gallery = await host.gallery();
  const pages = gallery.notes.map(async (note) =>
    searchableSections(note.page, new TextDecoder().decode(await workspace.fs.readFile(uriOf(note)))),
  );
  return createNoteSearch([...(await Promise.all(pages)).flat(), ...searchableTerms(gallery.glossary)], gallery);
});
