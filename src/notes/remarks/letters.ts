/** Assigns the letters of one place in a document: A to Z, and then AA. */
import { memoize } from '../../base/structures/memoize';
import type { Trace } from '../../trace/trace';
import { eventAt, isUnconfirmedAddress } from './event-address';
import type { InsertedRemark } from './inserted-remarks';

export interface PinnedRemark extends InsertedRemark {
  /** -1 if the comment names no event of the run. */
  readonly event: number;
  /** Set if it has no event because it does not store its line, and several lines fit. */
  readonly isUnconfirmed?: true | undefined;
}

interface Lettered {
  readonly event: number;
  readonly letter: string | undefined;
}

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** `part` is the reference that the picture of the remarks stores. */
export function pinRemarks(remarks: readonly InsertedRemark[], trace: Trace, part?: string): PinnedRemark[] {
  const eventOf = memoize((address: string) => eventAt(trace, address, 'at', part));
  return remarks.map((remark) => {
    const { comment } = remark;
    const event = comment ? eventOf(comment.address) : -1;
    const isUnconfirmed = event < 0 && comment !== undefined && isUnconfirmedAddress(trace, comment.address);
    return { ...remark, event, ...(isUnconfirmed && { isUnconfirmed }) };
  });
}

/**
 * Returns the letter of each event. The first remark with a letter keeps it for its event. An event whose letter is
 * taken gets the next free one, and so does each of `newEvents`. The letter of a remark without an event is not free.
 */
export function assignLetters(remarks: readonly Lettered[], newEvents: readonly number[] = []): Map<number, string> {
  const letters = new Map<number, string>();
  const lettered = remarks.filter(({ letter }) => letter !== undefined);
  const taken = new Set<string>();
  for (const { event, letter } of lettered) {
    if (letters.has(event) || taken.has(letter!)) continue;
    taken.add(letter!);
    if (event >= 0) letters.set(event, letter!);
  }
  // A gap is not filled, because the text can still mention the letter of a deleted remark.
  let last = Math.max(0, ...lettered.map(({ letter }) => numberOf(letter!)));
  for (const event of [...lettered.map((remark) => remark.event), ...newEvents.toSorted((a, b) => a - b)])
    if (event >= 0 && !letters.has(event)) letters.set(event, letterOf(++last));
  return letters;
}

function numberOf(letter: string): number {
  return [...letter].reduce((number, char) => number * ALPHABET.length + ALPHABET.indexOf(char) + 1, 0);
}

function letterOf(number: number): string {
  if (number === 0) return '';
  return letterOf(Math.floor((number - 1) / ALPHABET.length)) + ALPHABET[(number - 1) % ALPHABET.length]!;
}
