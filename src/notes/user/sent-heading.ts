/**
 * The end of a note's heading that has the `sent` of its rules: `(sent second)`, and `(up to sent third)` for the end of
 * a range. It is visible text.
 */
import { ordinal } from '../../base/wording/count';
import { parseOrdinal } from './location-heading';
import type { NoteLocation } from './location-heading';

const SENT = /\s\((up\sto\s)?sent\s(\w+)\)/g;

export function sentSuffix({ at, until }: NoteLocation): string {
  const start = at?.sent === undefined ? '' : ` (sent ${ordinal(at.sent)})`;
  return until?.sent === undefined ? start : `${start} (up to sent ${ordinal(until.sent)})`;
}

/** Moves the numbers from the visible heading into the rules of its location. */
export function splitSent(title: string, location: NoteLocation): { heading: string; place: NoteLocation } {
  const place = { ...location };
  const heading = title.replace(SENT, (text: string, upTo: string | undefined, word: string) => {
    const end = upTo === undefined ? 'at' : 'until';
    const [rule, sent] = [place[end], parseOrdinal(word)];
    if (sent === undefined || (rule?.kind !== 'deliver' && rule?.kind !== 'lose')) return text;
    place[end] = { ...rule, nth: rule.nth ?? 1, sent };
    return '';
  });
  return { heading, place };
}
