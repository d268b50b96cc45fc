/**
 * “Search Notes…”: searches the user's notes, the chapter notes and the glossary while typing. A user's note opens in
 * the diagram at its event; other results open at their section.
 */
import type { QuickPickItem } from 'vscode';
import { lookUpFigures, missingTexts } from '../../../notes/book/look-up';
import type { BookMatch } from '../../../notes/book/look-up';
import type { Gallery } from '../../../notes/course/gallery';
import { searchableNote } from '../../../notes/search/note-sections';
import type { NoteSection } from '../../../notes/search/note-sections';
import { createNoteSearch, sectionOfFigure } from '../../../notes/search/notes';
import type { NoteHit } from '../../../notes/search/notes';
import { runName } from '../../../notes/user/run-name';
import type { Host } from '../../host';
import { openNoteAt } from '../../open';
import { createSearchPick, separator } from '../../search-pick';
import { bookEdition } from '../../settings';
import { loadBundledSearch } from '../../bundled-search';
import type { OwnNote } from './own-notes';

type Choice = QuickPickItem & { readonly see?: string; readonly note?: OwnNote };

/** Maximum number of user notes listed for an empty query, so that the chapters remain visible. */
const MAX_INITIAL_NOTES = 10;

/** Shows the quick pick, prefilled with `query`. Resolves once it is shown and populated. */
export async function promptSearchNotes(host: Host, query = ''): Promise<void> {
  const view = host.views.active();
  const gallery = await host.gallery();
  const searchBundled = await loadBundledSearch(host);
  let searchOwn = (_query: string): NoteHit[] => [];
  let own: readonly { readonly section: NoteSection; readonly note: OwnNote }[] = [];
  const pick = createSearchPick<Choice>('Words in your notes, the chapter notes and the glossary');
  const list = (): void => {
    const limit = pick.value.trim() === '' ? MAX_INITIAL_NOTES : Infinity;
    const written = searchOwn(pick.value)
      .slice(0, limit)
      .map(({ section, excerpt }): Choice => {
        const { note } = own.find((each) => each.section === section)!;
        return {
          label: section.title,
          description: runName(note.run.path) + (note.isPrivate ? ' (private)' : ''),
          detail: [note.where, excerpt].filter((part) => part !== '').join(': '),
          alwaysShow: true,
          note,
        };
      });
    const figures = lookUpFigures(gallery, pick.value, bookEdition());
    const bundled =
      figures.length > 0
        ? figureChoices(gallery, figures)
        : searchBundled(pick.value).map(({ section, excerpt }): Choice => ({
            ...choice(section, excerpt),
            see: section.see,
          }));
    pick.items =
      written.length === 0
        ? bundled
        : [separator('Your notes'), ...written, separator('Chapter notes and glossary'), ...bundled];
  };
  pick.value = query;
  pick.onDidChangeValue(list);
  pick.onDidAccept(async () => {
    const [chosen] = pick.activeItems;
    pick.hide();
    if (chosen?.note !== undefined) await (await import('./own-notes')).openOwnNote(host, chosen.note);
    else if (chosen?.see === undefined) return;
    else if (view && host.views.all.has(view)) view.send({ type: 'showPage', see: chosen.see });
    else await openNoteAt(chosen.see);
  });
  let hidden = false;
  pick.onDidHide(() => {
    hidden = true;
    pick.dispose();
  });
  list();
  pick.busy = true;
  pick.show();
  // Load the workspace's notes in the background, and on every search: there may be many, and they change.
  const { ownNotes } = await import('./own-notes');
  const notes = await ownNotes(host);
  if (hidden) return;
  own = notes.map((note) => ({
    note,
    section: searchableNote(note.text, [note.author, runName(note.run.path), note.where].filter(Boolean).join(' · ')),
  }));
  searchOwn = createNoteSearch(
    own.map(({ section }) => section),
    gallery,
  );
  pick.busy = false;
  if (own.length > 0) list();
}

function choice({ title, of }: Pick<NoteSection, 'title' | 'of'>, excerpt: string): Choice {
  // `alwaysShow` keeps the quick pick's own filter from hiding our search results.
  return { label: title, description: of === title ? '' : of, detail: excerpt, alwaysShow: true };
}

function figureChoices(gallery: Gallery, figures: readonly BookMatch[]): Choice[] {
  const sections = figures.flatMap((figure): Choice[] => {
    const see = sectionOfFigure(gallery, figure);
    if (see === undefined) return [];
    const [page, anchor] = see.split('#');
    const note = gallery.notes.find((each) => each.page === page)!;
    const { title } = note.sections.find((each) => each.anchor === anchor)!;
    return [{ ...choice({ title, of: note.title }, `${figure.label} · ${figure.scenarios[0]!.title}`), see }];
  });
  return [...sections, ...missingTexts(figures).map((label) => ({ label, alwaysShow: true }))];
}
