/** Collects the notes of the whole workspace, for the search and the My Notes view. */
import type { Uri } from 'vscode';
import { isOwnNote, withShownLink } from '../../../base/wording/link-note';
import { memoize } from '../../../base/structures/memoize';
import type { NoteLocation } from '../../../notes/user/location-heading';
import { inDateOrder, pinOf } from '../../../notes/user/pins';
import { allNotesFiles } from '../../documents/notes-files';
import { uriAt } from '../../documents/notes-index';
import type { IndexedFile } from '../../documents/notes-index';
import { openRun } from '../../documents/open-run';
import { workspaceVariants } from '../../documents/variants';
import type { WorkspaceVariants } from '../../documents/variants';
import { withPrivateMarks } from '../../documents/private-notes';
import { mapConcurrently } from '../../files';
import type { Host } from '../../host';
import { byBookOrder, createRunHeads } from '../../export/notebook';
import type { RunHead } from '../../export/notebook';
import { storedScenario } from '../../scenario/run/stored-scenario';
import { splitPart } from '../../../notes/user/part-heading';
import { goToNote } from './go-to-note';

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

/** Opens the run of a note at its step. */
export async function openOwnNote(host: Host, { run, place, where, text }: OwnNote): Promise<void> {
  const { part } = splitPart(where);
  if (await openRun(host, run)) await goToNote(host, run, { part, pin: pinOf(place).pin, text }, place.at);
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
    text: withShownLink(note.text ?? ''),
    author: note.author,
    date: note.date,
    isOwn: isOwnNote(note),
  }));
}
