/**
 * Notes in *Present*: **A** asks for the text above the presentation, which then shows a public note. No editor opens,
 * because a diagram shows the reader's private notes.
 */
import { Uri, window } from 'vscode';
import type { WebviewPanel } from 'vscode';
import type { BuiltDeck } from '../../player/build-deck';
import type { CardsUpdate, ChapterRequest, NoteRequest } from '../../player/deck';
import type { LoadedRun } from '../../workspace/environment';
import { sharedNotes } from '../../notes/user/shared-notes';
import { playerNotes } from '../../player/html/note-html';
import type { Publication } from '../../workspace/publish/publication';
import { notesOnShownLanes } from '../../sharing/hidden-lanes';
import type { Host } from '../host';
import { LIVE_SCHEME } from '../documents/live-scheme';
import { isMermaidPreview } from './mermaid-preview';
import { publishedNotes } from './publication';
import { withoutOtherParts } from '../../trace/file-parts';
import { remarkBody } from '../../notes/markdown/inserted-quotes';
import type { ReaderNote } from '../../notes/user/notes-file';
import type { PinnedNote } from '../../rpc/messages';
import { readerNotesOf } from '../documents/notes-files';

/** Resolves when the note is saved or cancelled. `event` is -1 for the whole run. */
export type AskForNote = (host: Host, uri: Uri, run: LoadedRun, event: number) => Promise<void>;

const WHAT_IF = 'A what-if in a presentation is not saved, so it cannot have notes. Undo it, and press A again.';
const NO_RUN = 'A note belongs to a run in a file. Go to a page with a scenario or a saved trace, and press A again.';

/** A publication caches the ignore rules, which a private note can change, so each update opens a new one. */
export function takeNotes(
  host: Host,
  panel: WebviewPanel,
  { sources, runs, insertedPages, deck }: Pick<BuiltDeck, 'sources' | 'runs' | 'insertedPages' | 'deck'>,
  openPublication: () => Promise<Publication>,
  askForNote: AskForNote,
): void {
  /** For the page of an inserted picture, the keys of the notes that existed when A was first pressed. */
  const earlierNotes = new Map<string, ReadonlySet<string>>();
  /** The runs of the pages on which the presenter has pressed A, by the id of the page. */
  const annotated = new Map<string, Uri>();

  async function addNote({ page = '', event = -1, isWhatIf }: NoteRequest): Promise<void> {
    if (isWhatIf || runs.get(page)?.isWhatIf === true) return void window.showInformationMessage(WHAT_IF);
    const address = sources.get(page);
    const uri = address === undefined ? undefined : Uri.parse(address);
    if (uri === undefined || uri.scheme === LIVE_SCHEME || isMermaidPreview(uri))
      return void window.showInformationMessage(NO_RUN);
    if (insertedPages.has(page) && !earlierNotes.has(page))
      earlierNotes.set(page, new Set((await readerNotesOf(uri)).map(keyOf)));
    annotated.set(page, uri);
    await askForNote(host, uri, runs.get(page)!, event);
    await sendCards();
  }

  async function sendCards(): Promise<void> {
    for (const [page, uri] of annotated) {
      const run = runs.get(page)!;
      const own = withoutOtherParts(await publishedNotes(await openPublication(), uri, run), run.trace);
      const published = sharedNotes(notesOnShownLanes(own, run), run.trace);
      const earlier = earlierNotes.get(page);
      const added = published.filter((note) => note.isInNotesFile === true && !earlier?.has(keyOf(note)));
      const remarks = deck.pages.find(({ id }) => id === page)?.run?.notes ?? [];
      const notes = earlier === undefined ? playerNotes(published) : [...remarks, ...playerNotes(added)];
      const update: CardsUpdate = { page, cards: notes.filter(({ byline }) => byline !== undefined) };
      await panel.webview.postMessage(update);
    }
  }

  panel.webview.onDidReceiveMessage((request: ChapterRequest | NoteRequest) =>
    'type' in request ? undefined : addNote(request).catch(host.onError),
  );
  panel.onDidChangeViewState(() => panel.active && sendCards().catch(host.onError));
  panel.onDidDispose(() => annotated.clear());
}

/** A published note has no Obsidian comments, so the key has none either. */
function keyOf({
  author,
  date,
  text = '',
}: Partial<Pick<ReaderNote | PinnedNote, 'author' | 'date' | 'text'>>): string {
  return JSON.stringify([author, date, remarkBody(text).trim()]);
}
