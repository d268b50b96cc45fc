/**
 * Tests a line for many literals at once, to reject the lines that no rule can match. It is the search of Wu and
 * Manber: the last three bytes of a window say how far the window can move, so most bytes are never read.
 */
import { addTo } from '../../base/collections';
import { encodeUtf8, encodeUtf8Into } from '../../base/utf8';
import { MAX_CHARS } from './expression';
import type { Expression } from './expression';

/** The window has this many bytes. Shorter literals, and those beyond ASCII, are searched one by one. */
const WINDOW = 8;
const FITS_WINDOW = new RegExp(`^[ -~]{${WINDOW},}$`);
const HASHES = 1 << 15;
const bytes = new Uint8Array(3 * MAX_CHARS);

export function literalFilter(expressions: readonly Expression[]): (line: string) => boolean {
  const literals = [...new Set(expressions.flatMap((expression) => expression.literals))];
  const others = literals.filter((literal) => !FITS_WINDOW.test(literal));
  const shifts = new Uint8Array(HASHES).fill(WINDOW - 2);
  const byHash = new Map<number, Uint8Array[]>();
  for (const literal of literals.filter((each) => FITS_WINDOW.test(each)).map(encodeUtf8)) {
    for (let end = 2; end < WINDOW; end++)
      shifts[hashAt(literal, end)] = Math.min(shifts[hashAt(literal, end)]!, WINDOW - 1 - end);
    addTo(byHash, hashAt(literal, WINDOW - 1), literal);
  }
  // Engines index bytes three times faster than the characters of a string.
  return (line) =>
    search(bytes, encodeUtf8Into(line, bytes), shifts, byHash) || others.some((literal) => line.includes(literal));
}

function search(
  text: Uint8Array,
  length: number,
  shifts: Uint8Array,
  byHash: ReadonlyMap<number, Uint8Array[]>,
): boolean {
  for (let end = WINDOW - 1; end < length;) {
    const hash = hashAt(text, end);
    const shift = shifts[hash]!;
    const start = end - WINDOW + 1;
    if (shift === 0)
      for (const literal of byHash.get(hash)!) {
        let n = 0;
        while (n < literal.length && start + n < length && literal[n] === text[start + n]) n++;
        if (n === literal.length) return true;
      }
    end += shift || 1;
  }
  return false;
}

/** Hashes the three bytes that end at an index. */
function hashAt(text: Uint8Array, end: number): number {
  return ((text[end - 2]! << 10) ^ (text[end - 1]! << 5) ^ text[end]!) & (HASHES - 1);
}
