/**
 * A remark on a story or a log whose address only counts events. It takes the line identity that its note gets.
 *
 *     At the second send from shop to alice with name hash:da09e3
 */
import type { EventRule } from '../trace/match';
import { keyedAddress } from '../notes/remarks/keyed-address';
import type { PinnedRemark } from '../notes/remarks/letters';
import type { Remark } from '../notes/remarks/remark';
import { authorKeyOf, parseAddress } from '../notes/remarks/remark-comment';
import { isCopiedFrom } from '../notes/remarks/remark-status';

export function isCounted({ comment }: Pick<PinnedRemark, 'comment'>): boolean {
  const rule = comment && ruleAt(comment.address);
  return rule !== undefined && rule.line === undefined;
}

/** Returns the note of a counted remark, if the line of that note is known. `remarks` are all remarks of the place. */
export function identifiedNoteOf(
  remark: PinnedRemark,
  remarks: readonly PinnedRemark[],
  notes: readonly Remark[],
): Remark | undefined {
  const note = isCounted(remark) ? sourceOf(remark, remarks, notes) : undefined;
  return ruleAt(note?.address ?? '')?.line !== undefined ? note : undefined;
}

function sourceOf(
  remark: PinnedRemark,
  remarks: readonly PinnedRemark[],
  notes: readonly Remark[],
): Remark | undefined {
  const { address, author } = remark.comment!;
  const sources = notes.filter((note) => isCopiedFrom(remark, note));
  const isAtItsEvent = (note: Remark): boolean => note.event >= 0 && note.event === remark.event;
  // The text of the note has changed.
  if (sources.length === 0) return notes.find((note) => authorKeyOf(note.author) === author && isAtItsEvent(note));
  const isOnlyCopy = remarks.every((each) => each.comment?.address === address || !isCopiedFrom(each, sources[0]!));
  if (sources.length === 1 && isOnlyCopy) return sources[0];
  // The author has written one text on several events.
  const counted = sources.filter((note) => countOf(note.address) === countOf(address));
  return counted.length === 1 ? counted[0] : counted.find(isAtItsEvent);
}

/** A note keeps its count beside its identity. The label is omitted, because the remark has only its fingerprint. */
function countOf(address: string): string {
  const { kind, node, from, to, nth = 1 } = ruleAt(keyedAddress(address)) ?? {};
  return JSON.stringify([kind, node, from, to, nth]);
}

function ruleAt(address: string): EventRule | undefined {
  return parseAddress(address)?.at;
}
