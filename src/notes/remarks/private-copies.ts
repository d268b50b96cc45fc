/** Finds the remarks in study notes that were copied from notes that are now private. */
import { memoize } from '../../base/structures/memoize';
import { contentOfNote, mayShareAuthor } from './inserted-remarks';
import type { InsertedRemark } from './inserted-remarks';
import type { ReaderNote } from '../user/notes-file';
import { addressOfLocation } from './event-address';
import { isSameAddress } from './keyed-address';
import { quotedCaption } from './remark';
import { authorKeyOf } from './remark-comment';

/** A shorter text can be a part of an unrelated remark. */
const MIN_CONTAINED_CHARS = 20;
/** The share of the longer text's words that an edited copy keeps. */
const MIN_SHARED_WORDS = 0.6;

/** An edited remark counts if it has the step or most words of a private note. A copy of a shared note never counts. */
export function privateCopies(
  remarks: readonly InsertedRemark[],
  privateNotes: readonly ReaderNote[],
  sharedNotes: readonly ReaderNote[],
): InsertedRemark[] {
  const contentOf = memoize(contentOfNote);
  return remarks.filter(({ author, comment, location, words }) => {
    const isByAuthor = (note: ReaderNote): boolean =>
      note.text !== '' && (mayShareAuthor(note.author, author) || comment?.author === authorKeyOf(note.author));
    const isSource = ({ text }: ReaderNote): boolean => contentOf(text).textKey === comment?.text;
    const hasLocation = ({ heading, place }: ReaderNote): boolean =>
      location?.endsWith(quotedCaption(heading)) === true ||
      (place?.at !== undefined && comment !== undefined && isSameAddress(comment.address, addressOfLocation(place)));
    const [hidden, shared] = [privateNotes.filter(isByAuthor), sharedNotes.filter(isByAuthor)];
    if (hidden.length === 0 || shared.some(({ text }) => contentOf(text).words === words)) return false;
    // A stored remark can continue after an unpaired `%%`.
    const texts = hidden.flatMap(({ text }) => [contentOf(text).words, text.replace(/\s+/g, ' ')]);
    if (texts.some((text) => resembles(words, text))) return true;
    return hidden.some((note) => isSource(note) || hasLocation(note)) && !shared.some(isSource);
  });
}

/** The sentence has no private text, because it can end up in a build log. */
export function privateCopiesText(document: string, copies: readonly InsertedRemark[]): string {
  const lines = copies.map(({ line }) => line + 1).join(', ');
  return copies.length === 1
    ? `${document} has an inserted note that matches a private note, at line ${lines}.`
    : `${document} has inserted notes that match private notes, at lines ${lines}.`;
}

function resembles(remark: string, note: string): boolean {
  if (note.length >= MIN_CONTAINED_CHARS && remark.includes(note)) return true;
  const [inRemark, inNote] = [new Set(remark.split(' ')), new Set(note.split(' '))];
  const shared = [...inRemark].filter((word) => inNote.has(word));
  return shared.length >= MIN_SHARED_WORDS * Math.max(inRemark.size, inNote.size);
}
