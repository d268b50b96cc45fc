/**
 * Rejects most of the text that cannot contain one of some names, by substrings alone. The matcher is too slow for all lines of
 * all study notes.
 */
import { memoize } from '../../base/structures/memoize';
import type { Name } from './names';
import { synonymsOf } from './tokens';

/** `text` and `context` must be in lower case. */
export type NameFilter = (text: string, context: string) => boolean;

/** The start of a stem is also the start of its words. Its end may differ: “durability” has the stem “durabl”. */
const PREFIX_CHARS = 5;
/** In a text up to this length, a name may have a typo, or an enclosing item may supply one of its words. */
const MAX_TITLE_CHARS = 50;
const MAX_SHORT_PREFIX_CHARS = 3;
const LETTER = /[a-zа-я]/;
/** The keywords of a name are at most this far from each other. */
const MAX_DISTANCE_CHARS = 60;

export function nameFilterOf(names: readonly Name[]): NameFilter {
  // Each keyword is a list of prefixes, one for each synonym.
  const keywordsOfNames = names.map(({ keywords }) => keywords.map(({ stem }) => synonymsOf(stem).map(prefixOf)));
  const anyKeyword = new RegExp([...new Set(keywordsOfNames.flat(2))].sort().reverse().join('|'), 'g');
  return (text, context) => {
    const found = [...text.matchAll(anyKeyword)].filter(({ 0: prefix, index }) => mayBeWord(text, index, prefix));
    if (found.length === 0) return false;
    const positionsOf = memoize((prefix: string) =>
      found
        .filter((match) => match[0].startsWith(prefix) && (prefix.length > 1 || match[0] === prefix))
        .map(({ index }) => index),
    );
    return keywordsOfNames.some((keywords) => {
      const present: number[][] = [];
      let missing: readonly string[] | undefined;
      for (const prefixes of keywords) {
        const positions = prefixes.length === 1 ? positionsOf(prefixes[0]!) : prefixes.flatMap(positionsOf);
        if (positions.length > 0) present.push(positions);
        else if (missing === undefined) missing = prefixes;
        else return false;
      }
      const isComplete =
        missing === undefined || text.length <= MAX_TITLE_CHARS || missing.some((each) => context.includes(each));
      return isComplete && areClose(present);
    });
  };
}

/** A longer prefix may follow a letter, as in “SnowflakeServer”. A single letter, as in “w + r”, must stand alone. */
function mayBeWord(text: string, index: number, prefix: string): boolean {
  const isLetterAt = (at: number): boolean => LETTER.test(text.charAt(at));
  if (prefix.length > MAX_SHORT_PREFIX_CHARS) return true;
  return !isLetterAt(index - 1) && (prefix.length > 1 || !isLetterAt(index + 1));
}

/** Whether the keywords occur near each other. Of three or more, one may be anywhere in the text. */
function areClose(positions: readonly (readonly number[])[]): boolean {
  const needed = Math.min(positions.length, Math.max(2, positions.length - 1));
  const isNear = (at: number, others: readonly number[]): boolean =>
    others.some((other) => Math.abs(other - at) <= MAX_DISTANCE_CHARS);
  return positions.flat().some((at) => positions.filter((others) => isNear(at, others)).length >= needed);
}

/** Returns a text as the filter needs it. */
export function foldedText(text: string): string {
  return text.toLowerCase().replaceAll('ё', 'е');
}

/** The stemmer can add or change a final letter: “writing” has the stem “write”, and “retry” has “retri”. */
function prefixOf(stem: string): string {
  return stem.replace(/(?<=..)(?:[ei]|(?<=b)l)$/, '').slice(0, PREFIX_CHARS);
}
