/**
 * Prefilters for searches in long recordings, so that most events need not be parsed. A prefilter is a text that a
 * matching line must contain: a field name, or the text of the search.
 */
import type { SearchWord } from '../trace';

/** Keys and values that the file format itself puts in a line. */
const FORMAT_TEXT =
  'i t node kind cause msg to type body from reason timer name due set role true false null send deliver lose timer-set timer-cancel state dropped partition receiver-down queue-full in-flight sender-down';
const FORMAT_WORDS: ReadonlySet<string> = new Set(FORMAT_TEXT.split(' '));

/** Returns the longest name of the path as a quoted JSON key, or undefined if JSON might escape it. */
export function nameWord(path: readonly string[]): SearchWord | undefined {
  const names = path.filter((name) => /^[a-z0-9_.$-]+$/.test(name) && !/^\d+$/.test(name));
  if (names.length === 0) return undefined;
  return wordOf(`"${names.reduce((longest, name) => (name.length > longest.length ? name : longest))}"`);
}

/** Returns whether the file format itself uses this name. */
export function isFormatWord(name: string): boolean {
  return FORMAT_WORDS.has(name);
}

/** Returns whether a lower-case text cannot come from the keys, punctuation, ids or times of a line. */
export function isOnlyInData(text: string): boolean {
  // A line has no spaces between its fields, so a text with a space can only match inside a string.
  return /^[a-z][a-z0-9 ]*$/.test(text) && (text.includes(' ') || !FORMAT_TEXT.includes(text));
}

/** Returns whether a value contains a lower-case text, in a key or in a value at any depth. */
export function containsText(value: unknown, text: string): boolean {
  if (value === null || typeof value !== 'object') return String(value).toLowerCase().includes(text);
  if (Array.isArray(value)) return value.some((item) => containsText(item, text));
  for (const name in value)
    if (containsText(name, text) || containsText((value as { readonly [name: string]: unknown })[name], text))
      return true;
  return false;
}

/** Encodes a text for a raw search. Only ASCII must be exact, because a line with other characters is parsed. */
export function wordOf(text: string): SearchWord {
  const bytes = (each: string): Uint8Array => Uint8Array.from(each, (char) => Math.min(char.charCodeAt(0), 0xff));
  return { lower: bytes(text), upper: bytes(text.toUpperCase()) };
}
