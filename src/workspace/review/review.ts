/** The difference between a document and the public notes on its runs, for *Refresh*, the export and *Present*. */
import { memoize } from '../../base/structures/memoize';
import { decisionsIn, remarkComment, skipComment } from '../../notes/remarks/decisions';
import type { Decisions } from '../../notes/remarks/decisions';
import { contentOfNote, insertionsIn, mayShareAuthor } from '../../notes/remarks/inserted-remarks';
import type { InsertedRemark, Insertions, LinkedPicture } from '../../notes/remarks/inserted-remarks';
import { isSameAddress } from '../../notes/remarks/keyed-address';
import { placesOf } from '../../notes/remarks/places';
import type { Place } from '../../notes/remarks/places';
import type { Remark } from '../../notes/remarks/remark';
import { authorKeyOf } from '../../notes/remarks/remark-comment';
import { isNewOrChanged, isUnedited, remarkStatuses, statusesAt } from '../../notes/remarks/remark-status';
import type { PinnedNotes, RemarkStatus } from '../../notes/remarks/remark-status';
import { defaultRunKey } from '../../notes/user/inserted-picture';
import type { Environment } from '../environment';
import { picturedElsewhere, storedPictures } from './pictured-runs';
import type { PicturedRun } from './pictured-runs';
import type { PrivateRemarks } from './private-remarks';
import { storedNotesOf, unpinned } from './stored-notes';
import type { StoredNotes } from './stored-notes';
import { unpicturedRuns } from './unpictured-runs';
import type { UnpicturedRun } from './unpictured-runs';

export interface ReviewedText {
  readonly address: string;
  /** The text with its Obsidian comments. */
  readonly markdown: string;
  /** Returns the public notes at their events, if the run is loaded. Other notes are compared by their headings. */
  pinnedNotesOf?(picture: LinkedPicture): PinnedNotes | undefined;
  /** Selects the zero-based lines of a chapter. By default, the whole document is reviewed. */
  readonly includesLine?: (line: number) => boolean;
}

interface Row {
  /** The comment that stores the choice not to offer this row again. */
  readonly decision: string;
}

/** A new or changed note on a picture. */
export interface NoteDifference extends Row {
  readonly kind: 'note';
  readonly run: string;
  readonly picture: LinkedPicture;
  readonly status: RemarkStatus;
  /** Whether the note may be outside the part of a recording that the picture shows. */
  readonly isUnchecked: boolean;
}

/** A note on a run without a picture. */
export interface UnpicturedNote extends Row, UnpicturedRun {
  readonly kind: 'unpictured';
  readonly note: Remark;
}

interface RemarkDifference extends Row {
  readonly kind: 'gone' | 'private';
  readonly remark: InsertedRemark;
}

export type Difference = NoteDifference | UnpicturedNote | RemarkDifference;

export interface Review {
  /** The undecided differences. */
  readonly differences: readonly Difference[];
  /** The remarks whose notes are gone, also the edited and the decided ones. In another clone, such a note may be private. */
  readonly orphans: readonly InsertedRemark[];
  /** The runs of the pictures that lack a note or its exact text, also by a decision. */
  readonly abridgedRuns: ReadonlySet<string>;
}

/** The review of a document in an export. */
export interface DocumentReview extends Review, PrivateRemarks {
  /** The name of the document. */
  readonly name: string;
}

interface ReviewedDocument extends ReviewedText, Insertions {
  readonly places: readonly Place[];
  runOf(place: Place): PicturedRun | undefined;
}

interface Context {
  readonly document: ReviewedDocument;
  readonly stored: StoredNotes;
  readonly decisions: Decisions;
}

/** It loads no run. Rejects with an `ExportRefusal` if a notes file of the document's runs has a merge conflict. */
export async function reviewDocument(environment: Environment, text: ReviewedText): Promise<Review> {
  const { includesLine = () => true } = text;
  const insertions = insertionsIn(text.markdown);
  const isEmpty = insertions.pictures.length + insertions.remarks.length === 0;
  const workspace = isEmpty ? undefined : await environment.workspace?.();
  if (workspace === undefined) return { differences: [], orphans: [], abridgedRuns: new Set() };
  const files = await storedPictures(environment, workspace, text.address, insertions.pictures);
  const document: ReviewedDocument = {
    ...text,
    ...insertions,
    places: placesOf(insertions, (path) => files.get(path)?.marker),
    runOf: ({ pictures }) => files.get(pictures[0]!.path)!.run,
  };
  const stored = storedNotesOf(workspace, environment.gallery);
  const context = { document, stored, decisions: decisionsIn(document.markdown) };
  const copies = (await environment.privateRemarks?.(document.remarks.filter(({ line }) => includesLine(line)))) ?? [];
  const places = document.places.filter(({ pictures }) => includesLine(pictures[0]!.line));
  const compared = places.map((place) => comparePlace(context, place));

  const path = workspace.pathOf(await workspace.keyOf(document.address));
  const unpictured = unpicturedRuns({ ...document, path }, stored, environment.gallery)
    .filter(({ picture }) => includesLine(picture.line))
    .flatMap((run) => unpicturedNotes(context, run));
  const elsewhere =
    unpictured.length === 0 ? [] : await picturedElsewhere(environment, workspace, document.address, unpictured);
  const homework = unpictured.filter(({ run }) => !elsewhere.includes(run));
  for (const { run } of homework) stored.checkConflicts(run);

  const { isKept, isPublished } = context.decisions;
  const undecided = (kind: RemarkDifference['kind'], remarks: readonly InsertedRemark[]): RemarkDifference[] => {
    const [isDecided, verb] = kind === 'private' ? ([isPublished, 'publish'] as const) : ([isKept, 'keep'] as const);
    return remarks.flatMap((remark) =>
      isDecided(remark) ? [] : { kind, remark, decision: remarkComment(verb, remark) },
    );
  };
  const gone = compared.flatMap((place) => place.gone).filter((remark) => !copies.includes(remark));
  return {
    differences: [
      ...undecided('private', copies),
      ...compared.flatMap(({ offered }) => offered),
      ...homework,
      ...undecided('gone', gone),
    ],
    orphans: compared.flatMap(({ orphans }) => orphans).filter((remark) => !copies.includes(remark)),
    abridgedRuns: new Set(compared.flatMap(({ abridgedRun }) => abridgedRun ?? [])),
  };
}

/** The editor also finds the run of a picture in another workspace folder. */
const UNLISTED_RUN: PicturedRun = { key: '', reference: undefined, isPartial: false };

interface ComparedPlace {
  readonly offered: readonly NoteDifference[];
  readonly orphans: readonly InsertedRemark[];
  /** The orphans that *Refresh* may remove. */
  readonly gone: readonly InsertedRemark[];
  readonly abridgedRun?: string | undefined;
}

function comparePlace({ document, stored, decisions }: Context, place: Place): ComparedPlace {
  const pinned = document.pinnedNotesOf?.(place.pictures[0]!);
  const run = document.runOf(place) ?? (pinned && UNLISTED_RUN);
  if (run === undefined) return { offered: [], orphans: [], gone: [] };
  stored.checkConflicts(run.key);
  const isUnchecked = pinned === undefined && run.isPartial;
  const candidates = pinned ?? { notes: stored.notesOn(run.key, run.reference), pin: unpinned };
  // The picture of another part of the recording can have the remark.
  const statuses = isUnchecked
    ? remarkStatuses(candidates.notes, unpinned(document.remarks))
    : statusesAt(document, place, candidates);
  const scope = stored.lessonKeyOf(run.key) ?? place.run;
  const offered = statuses
    .filter((status) => isNewOrChanged(status) && !decisions.isSkipped(scope, status.remark))
    .map((status): NoteDifference => ({
      kind: 'note',
      run: run.key,
      picture: place.pictures[0]!,
      status,
      isUnchecked,
      decision: skipComment(scope, status.remark, status.outdated),
    }));

  // A remark can be a copy of a note on an equal variant, or on another part of its recording.
  const sources = [...candidates.notes, ...stored.notesOnFamily(run.key)];
  // The note of an edited remark may only have changed.
  const mayHaveChanged = ({ comment }: InsertedRemark): boolean =>
    comment === undefined ||
    sources.some(
      ({ author, address }) => authorKeyOf(author) === comment.author && isSameAddress(address, comment.address),
    );
  const isOrphan = (remark: InsertedRemark): boolean =>
    (isUnedited(remark) || !mayHaveChanged(remark)) &&
    !offered.some(({ status }) => status.outdated?.line === remark.line) &&
    !sources.some((note) => isCopyOf(remark, note)) &&
    !candidates.notes.some((note) => decisions.isPreferred(remark, scope, note));
  const isProven = run !== UNLISTED_RUN && stored.isCompletelyRead(run.key);
  const orphans = isProven || !stored.hasNotesFiles ? place.remarks.filter(isOrphan) : [];
  return {
    offered,
    orphans,
    gone: isProven ? orphans.filter(isUnedited) : [],
    abridgedRun: statuses.every(({ isPresent }) => isPresent) ? undefined : run.key,
  };
}

function unpicturedNotes({ document, stored, decisions }: Context, unpictured: UnpicturedRun): UnpicturedNote[] {
  const { run } = unpictured;
  const scope = stored.lessonKeyOf(run) ?? defaultRunKey(run);
  const ofEqualVariants = document.places.flatMap((place) => {
    const key = document.runOf(place)?.key;
    if (key === undefined || stored.rootOf(key) !== stored.rootOf(run)) return [];
    return place.remarks.filter((remark) => !stored.notesOn(key).some((note) => isCopyOf(remark, note)));
  });
  const ofDeletedPicture = document.remarks.filter(({ comment }) => comment?.run === defaultRunKey(run));
  return remarkStatuses(stored.notesOn(run), unpinned([...ofEqualVariants, ...ofDeletedPicture]))
    .filter((status) => isNewOrChanged(status) && !decisions.isSkipped(scope, status.remark))
    .map(({ remark: note }) => ({ ...unpictured, kind: 'unpictured', note, decision: skipComment(scope, note) }));
}

const MAX_CACHED_NOTES = 2_000;
const textKeyOf = memoize((text: string) => contentOfNote(text).textKey, MAX_CACHED_NOTES);

function isCopyOf({ author, comment }: InsertedRemark, note: Remark): boolean {
  const isByAuthor = comment?.author === authorKeyOf(note.author) || mayShareAuthor(author, note.author);
  return isByAuthor && comment?.text === textKeyOf(note.text);
}
