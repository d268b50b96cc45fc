/** Collects the notes of the whole workspace, for the search and the My Notes view. */
import type { Uri } from 'vscode';
import { isOwnNote } from '../../../base/wording/link-note';
import { memoize } from '../../../base/structures/memoize';
import type { NoteLocation } from '../../../notes/user/location-heading';
import { inDateOrder, pinOf } from '../../../notes/user/pins';
import { find } from '../../../trace/match';
import { allNotesFiles } from '../../documents/notes-files';
import { uriAt } from '../../documents/notes-index';
import type { IndexedFile } from '../../documents/notes-index';
import { openRun, viewOfPart } from '../../documents/open-run';
import { pinnedReaderNotes } from '../../documents/pinned-reader-notes';
import { workspaceVariants } from '../../documents/variants';
import type { WorkspaceVariants } from '../../documents/variants';
import { withPrivateMarks } from '../../documents/private-notes';
import { mapConcurrently } from '../../files';
import type { Host } from '../../host';
import { byBookOrder, createRunHeads } from '../../export/notebook';
import type { RunHead } from '../../export/notebook';
import { storedScenario } from '../../scenario/run/stored-scenario';
import { splitPart } from '../../../notes/user/part-heading';

export interface OwnNote extends RunHead {
  readonly place: NoteLocation;
  /** Display text of the note's location. Empty for an event in a scenario file, whose caption needs a run. */
  readonly where: string;
  /** Markdown. */
  readonly text: string;
  readonly author: string | undefined;
  readonly date: string | undefined;
  readonly isPrivate?: true | undefined;
  /** False for a note that came with a copy of a bundled scenario. */
  readonly isOwn: boolean;
}

/** Resolves to the notes in the book's order of their runs, and in order of date within a run. */
export async function ownNotes(host: Host): Promise<OwnNote[]> {
  const headOf = createRunHeads(await host.gallery());
  const headAt = memoize((address: string) => headOf(uriAt(address)));
  const files = await withPrivateMarks(await allNotesFiles());
  const written = await mapConcurrently(files, async ({ notes, runs: [run] }): Promise<OwnNote[]> => {
    if (run === undefined) return [];
    const head = await headAt(run);
    return notes.map(({ place = {}, heading, text, author, date, isPrivate }) => ({
      ...head,
      place,
      where: heading,
      text,
      author,
      date,
      isPrivate,
      isOwn: true,
    }));
  });
  const variants = await workspaceVariants();
  const inline = await mapConcurrently([...variants.files.values()], (file) => inlineNotes(variants, file, headOf));
  return inDateOrder([...written, ...inline].flat())
    .filter(({ text }) => text !== '')
    .sort(byBookOrder);
}

/** Opens the run of a note at its step. A note without an event in that run is shown in the list of notes. */
export async function openOwnNote(host: Host, { run, place, where, text }: OwnNote): Promise<void> {
  const { part } = splitPart(where);
  const view = (await openRun(host, run)) ? await viewOfPart(host, run, part) : undefined;
  if (view?.feed.run === undefined) return;
  const { trace, notes } = view.feed.run;
  const { pin } = pinOf(place);
  const pinned = (await pinnedReaderNotes(run, trace, notes)).find(
    (note) => note.text === text && note.pin === pin && note.part === part,
  );
  const event = pinned?.event ?? (place.at ? find(trace, place.at) : -1);
  view.send(event < 0 ? { type: 'command', command: 'showNotes' } : { type: 'goTo', event });
}

async function inlineNotes(
  variants: WorkspaceVariants,
  { uri, address, text: source = '' }: IndexedFile,
  headOf: (run: Uri) => Promise<RunHead>,
): Promise<OwnNote[]> {
  // The key is indented under `also`.
  if (!/^ *notes\s*:/m.test(source)) return [];
  const { scenario } = await storedScenario(variants, address);
  // Spans beyond the end of the text belong to an extended file, which is scanned separately.
  const notes = (scenario?.notes ?? []).filter(({ span }) => span.end <= source.length);
  const head = await headOf(uri);
  return notes.map((note) => ({
    ...head,
    place: { at: note.at, until: note.until, lane: note.lane },
    where: note.lane === undefined ? '' : `Lane ${note.lane}`,
    text: note.text ?? '',
    author: note.author,
    date: note.date,
    isOwn: isOwnNote(note),
  }));
}
