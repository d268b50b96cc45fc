/** Relates the notes on a run to the remarks that were copied from them. */
import { contentOfNote, mayShareAuthor } from './inserted-remarks';
import type { InsertedRemark } from './inserted-remarks';
import { isSameAddress } from './keyed-address';
import type { PinnedRemark } from './letters';
import { remarksOnRun } from './places';
import type { Place } from './places';
import type { Remark } from './remark';
import { authorKeyOf, parseAddress } from './remark-comment';

export interface RemarkStatus {
  readonly remark: Remark;
  readonly isPresent: boolean;
  /** Whether a remark was copied from the current text of the note, and then edited. */
  readonly isEdited: boolean;
  /** An unedited remark at the same location whose note has changed, or one whose note was attached again. */
  readonly outdated: PinnedRemark | undefined;
  /** The inserted remarks that may be other wordings of this one. */
  readonly rivals: readonly InsertedRemark[];
}

export function remarkStatuses(remarks: readonly Remark[], inserted: readonly PinnedRemark[]): RemarkStatus[] {
  const sources = sourcesOf(inserted, remarks);
  const present = new Set(sources.values());
  const unclaimed = new Set(inserted.filter((each) => !sources.has(each) && isUnedited(each)));
  const edited = new Set(inserted.filter((each) => !sources.has(each) && !isUnedited(each)));
  return remarks.map((remark) => {
    if (present.has(remark)) return { remark, isPresent: true, isEdited: false, outdated: undefined, rivals: [] };
    const rivals = inserted.filter((each) => mayShareAuthor(each.author, remark.author) && isRival(each, remark));
    const outdated = rivals.find((each) => unclaimed.has(each) && each.comment!.author === authorKeyOf(remark.author));
    if (outdated !== undefined) unclaimed.delete(outdated);
    const copy = [...rivals, ...edited].find((each) => edited.has(each) && isCopiedFrom(each, remark));
    if (copy !== undefined) edited.delete(copy);
    return { remark, isPresent: false, isEdited: copy !== undefined, outdated, rivals };
  });

  function isRival(each: PinnedRemark, remark: Remark): boolean {
    if (each.comment !== undefined) return !sources.has(each) && (isAt(each, remark) || wasAttachedAgain(each, remark));
    if (each.isDamaged && sources.has(each)) return false;
    const own = sources.get(each)?.location ?? each.location;
    if (own === remark.location) return true;
    if (each.picture === undefined) return false;
    // An old label has no step, and an edit of the scenario can renumber the steps.
    if (own === undefined || !remarks.some(({ location }) => location === own)) return true;
    return firstStepOf(own) === firstStepOf(remark.location);
  }
}

/** The notes on a run, and the function that finds the events of its remarks. */
export interface PinnedNotes {
  readonly notes: readonly Remark[];
  pin(remarks: readonly InsertedRemark[]): PinnedRemark[];
}

/** A changed note belongs to each place that has its remark, and any other note only to the first place of its run. */
export function statusesAt(
  { places, remarks }: { readonly places: readonly Place[]; readonly remarks: readonly InsertedRemark[] },
  place: Place,
  { notes, pin }: PinnedNotes,
): RemarkStatus[] {
  const links = places.flatMap((each) => (each.run === place.run ? each.pictures : []));
  const ofRun = remarksOnRun(remarks, place.run, links);
  const local = remarkStatuses(notes, pin(place.remarks));
  const inDocument = ofRun.length === place.remarks.length ? local : remarkStatuses(notes, pin(ofRun));
  return local.flatMap((status, k) => {
    if (status.outdated !== undefined) return status;
    const elsewhere = inDocument[k]!;
    if (place.pictures[0] !== links[0] || elsewhere.outdated !== undefined) return [];
    return isNewOrChanged(elsewhere) ? status : elsewhere;
  });
}

/** *Refresh* offers such a note. */
export function isNewOrChanged({ isPresent, isEdited }: RemarkStatus): boolean {
  return !isPresent && !isEdited;
}

export function isCopiedFrom({ comment }: InsertedRemark, { author, text }: Remark): boolean {
  return comment?.author === authorKeyOf(author) && comment.text === contentOfNote(text).textKey;
}

export function isUnedited({ comment, author, textKey }: InsertedRemark): boolean {
  return comment?.text === textKey && comment.author === authorKeyOf(author);
}

function isAt({ comment, event, location }: PinnedRemark, remark: Remark): boolean {
  if (comment === undefined) return location === remark.location;
  return event < 0 ? isSameAddress(comment.address, remark.address) : event === remark.event;
}

/** Whether a remark on a story or a log has lost its line, or was inserted without one, while its note has an event. */
function wasAttachedAgain(copy: PinnedRemark, remark: Remark): boolean {
  if (copy.event >= 0 || remark.event < 0 || !isUnedited(copy) || !isCopiedFrom(copy, remark)) return false;
  const { at = parseAddress(remark.address)?.at } = parseAddress(copy.comment!.address) ?? {};
  return at?.line !== undefined;
}

/** Two events of one step can have different captions. A location without a step is returned unchanged. */
function firstStepOf(location: string): string {
  return /^steps? (\d+)/.exec(location)?.[1] ?? location;
}

/** Pairs each copy with its note. A copy at another location stands for at most one note, because texts can repeat. */
function sourcesOf(inserted: readonly PinnedRemark[], remarks: readonly Remark[]): Map<PinnedRemark, Remark> {
  const sources = new Map<PinnedRemark, Remark>();
  const unpaired = new Map(remarks.map((remark) => [remark, contentOfNote(remark.text)]));
  for (const needsLocation of [true, false])
    for (const [remark, { words, textKey }] of unpaired) {
      const copies = inserted
        .filter((each) => !sources.has(each) && (isUnedited(each) ? each.textKey === textKey : each.words === words))
        .filter(
          (each) => each.comment?.author === authorKeyOf(remark.author) || mayShareAuthor(each.author, remark.author),
        );
      const paired = needsLocation
        ? copies.filter((each) => isAt(each, remark))
        : copies.filter((each) => !wasAttachedAgain(each, remark)).slice(0, 1);
      for (const copy of paired) sources.set(copy, remark);
      if (paired.length > 0) unpaired.delete(remark);
    }
  return sources;
}
