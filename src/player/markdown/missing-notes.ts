/** Finds the public notes that the inserted pictures of a document lack. It reads no trace. */
import { remarkBody } from '../../notes/markdown/inserted-quotes';
import { insertionsIn } from '../../notes/remarks/inserted-remarks';
import type { LinkedPicture } from '../../notes/remarks/inserted-remarks';
import { placesOf, remarksOnRun } from '../../notes/remarks/places';
import type { Place } from '../../notes/remarks/places';
import type { Remark } from '../../notes/remarks/remark';
import { remarkStatuses } from '../../notes/remarks/remark-status';
import { withoutCopies } from '../../notes/user/identical-notes';
import type { PictureMarker } from '../../notes/user/inserted-picture';
import type { ReaderNote } from '../../notes/user/notes-file';
import { splitPart } from '../../notes/user/part-heading';
import { picturePath } from '../../notes/user/picture-path';
import type { Workspace } from '../environment';
import type { PageList } from '../page-list';
import { PageError } from '../run/embed-run';
import { linkedRun } from '../workspace/moved-link';
import type { MarkdownSource } from './markdown-source';

interface InsertedPicture {
  readonly address: string;
  readonly marker: PictureMarker;
}

interface InsertedRun {
  readonly id: string;
  readonly links: readonly LinkedPicture[];
  readonly picture: InsertedPicture;
  /** Set for a subtree, a branch or a selection of files. Only the trace tells whether a note is in such a part. */
  readonly isPartial: boolean;
}

/** The fields of a recording's settings that select its notes. */
interface StoredPart {
  readonly reference?: unknown;
  readonly subtree?: unknown;
  readonly branches?: unknown;
  readonly files?: unknown;
}

export async function recordMissingNotes(
  list: PageList,
  file: string,
  { markdown, pictures }: Pick<MarkdownSource, 'markdown' | 'pictures'>,
): Promise<void> {
  const inserted = new Map<string | undefined, InsertedPicture>();
  for (const [src, { address, marker }] of pictures)
    if (address !== undefined && marker !== undefined) inserted.set(picturePath(src), { address, marker });
  const workspace = inserted.size === 0 ? undefined : await list.environment.workspace?.();
  if (workspace === undefined || workspace.annotations.length === 0) return;

  const insertions = insertionsIn(markdown);
  const places = placesOf(insertions, (path) => inserted.get(path)?.marker);
  const recorded = new Set<ReaderNote>();
  for (const { id, links, picture, isPartial } of runsOf(places, inserted)) {
    const run = await runKeyOf(list, workspace, picture);
    if (run === undefined) continue;
    // The picture of another part of the recording can have the remark.
    const candidates = isPartial ? insertions.remarks : remarksOnRun(insertions.remarks, id, links);
    const remarks = candidates.map((remark) => ({ ...remark, event: -1 }));
    const notes = notesOn(workspace, run, picture.marker);
    for (const [k, { isPresent, isEdited }] of remarkStatuses(notes.map(unpinnedRemark), remarks).entries()) {
      const note = notes[k]!;
      if (isPresent || recorded.has(note)) continue;
      recorded.add(note);
      const is = isEdited ? 'edited' : isPartial ? 'unchecked' : 'missing';
      list.missingNotes.push({ file, run, author: note.author, is });
    }
  }
}

/** Whole runs come first, so that a note that they lack does not count as unchecked. */
function runsOf(places: readonly Place[], inserted: ReadonlyMap<string | undefined, InsertedPicture>): InsertedRun[] {
  const runs = Array.from(new Set(places.map(({ run }) => run)), (id): InsertedRun => {
    const links = places.flatMap((place) => (place.run === id ? place.pictures : []));
    const picture = inserted.get(links[0]!.path)!;
    const { subtree, branches, files } = storedPartOf(picture.marker);
    return { id, links, picture, isPartial: (subtree ?? branches ?? files) !== undefined };
  });
  return runs.sort((a, b) => Number(a.isPartial) - Number(b.isPartial));
}

function notesOn(workspace: Workspace, run: string, marker: PictureMarker): ReaderNote[] {
  const { reference } = storedPartOf(marker);
  const notesFiles = workspace.annotations
    .filter(({ runs }) => runs.includes(run))
    .map(({ notesFile, notes }) => ({ address: notesFile, notes }));
  return withoutCopies(notesFiles)
    .flatMap(({ notes }) => notes)
    .filter(({ heading, text }) => (splitPart(heading).part ?? reference) === reference && remarkBody(text) !== '');
}

/** Resolves to undefined for a picture without a valid link. */
async function runKeyOf(
  list: PageList,
  workspace: Workspace,
  { address, marker }: InsertedPicture,
): Promise<string | undefined> {
  try {
    return marker.path === '' ? undefined : await workspace.keyOf(await linkedRun(list, marker.path, address));
  } catch (error) {
    if (error instanceof PageError) return undefined;
    throw error;
  }
}

function storedPartOf({ settings }: PictureMarker): StoredPart {
  try {
    return (JSON.parse(settings) as { readonly part?: StoredPart }).part ?? {};
  } catch {
    return {};
  }
}

/** Without a location, a note is matched to a remark by its author and its text. */
function unpinnedRemark({ author, text }: ReaderNote): Remark {
  return { author, text, isOwn: false, event: -1, address: '', location: '', description: undefined };
}
