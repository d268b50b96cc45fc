/** Relates the notes on a run to the remarks that were copied from them. */
import type { PinnedNote } from '../../rpc/messages';
import { contentOfNote, mayShareAuthor } from './inserted-remarks';
import type { InsertedRemark } from './inserted-remarks';
import type { PinnedRemark } from './letters';
import type { Remark } from './remark';
import { authorKeyOf } from './remark-comment';

export interface RemarkStatus {
  readonly remark: Remark;
  readonly isPresent: boolean;
  /** An unedited remark at the same location, whose note has changed. */
  readonly outdated: PinnedRemark | undefined;
  /** The inserted remarks that may be other wordings of this one. */
  readonly rivals: readonly InsertedRemark[];
}

export function remarkStatuses(remarks: readonly Remark[], inserted: readonly PinnedRemark[]): RemarkStatus[] {
  const sources = sourcesOf(inserted, remarks);
  const present = new Set(sources.values());
  const unclaimed = new Set(inserted.filter((each) => !sources.has(each) && isUnedited(each)));
  return remarks.map((remark) => {
    if (present.has(remark)) return { remark, isPresent: true, outdated: undefined, rivals: [] };
    const rivals = inserted.filter((each) => mayShareAuthor(each.author, remark.author) && isRival(each, remark));
    const outdated = rivals.find((each) => unclaimed.has(each) && each.comment!.author === authorKeyOf(remark.author));
    if (outdated !== undefined) unclaimed.delete(outdated);
    return { remark, isPresent: false, outdated, rivals };
  });

  function isRival(each: PinnedRemark, remark: Remark): boolean {
    if (each.comment !== undefined) return !sources.has(each) && isAt(each, remark);
    if (each.isDamaged && sources.has(each)) return false;
    const own = sources.get(each)?.location ?? each.location;
    if (own === remark.location) return true;
    if (each.picture === undefined) return false;
    // An old label has no step, and an edit of the scenario can renumber the steps.
    if (own === undefined || !remarks.some(({ location }) => location === own)) return true;
    return firstStepOf(own) === firstStepOf(remark.location);
  }
}

/** Returns the keys of the notes for which a remark stands: its source, and a note with its current text. */
export function sourceKeysOf({ comment, textKey, event }: PinnedRemark): string[] {
  return comment === undefined ? [] : [comment.text, textKey].map((text) => `${comment.author} ${text} ${event}`);
}

/** Omits the readers' notes that a document shows as remarks. */
export function withoutSources(notes: readonly PinnedNote[], sourceKeys: readonly string[]): readonly PinnedNote[] {
  if (sourceKeys.length === 0) return notes;
  const keyOf = ({ author, text = '', event }: PinnedNote): string =>
    `${authorKeyOf(author)} ${contentOfNote(text).textKey} ${event}`;
  return notes.filter((note) => note.isInNotesFile !== true || !sourceKeys.includes(keyOf(note)));
}

function isUnedited({ comment, author, textKey }: InsertedRemark): boolean {
  return comment?.text === textKey && comment.author === authorKeyOf(author);
}

function isAt({ comment, event, location }: PinnedRemark, remark: Remark): boolean {
  if (comment === undefined) return location === remark.location;
  return event < 0 ? comment.address === remark.address : event === remark.event;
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
      const paired = needsLocation ? copies.filter((each) => isAt(each, remark)) : copies.slice(0, 1);
      for (const copy of paired) sources.set(copy, remark);
      if (paired.length > 0) unpaired.delete(remark);
    }
  return sources;
}
