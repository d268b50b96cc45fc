/**
 * Tests a line for many literals at once, to reject the lines that no rule can match. It reads the line in words of
 * four bytes. A literal of at least seven bytes covers a whole word, which is one of its first four 4-grams.
 */
import { addTo } from '../../../base/structures/collections';
import { encodeUtf8, encodeUtf8Into } from '../../../base/files/utf8';
import { MAX_CHARS } from './expression';
import type { Expression } from './expression';

/** A literal that contains a word at `offset`. */
interface Candidate {
  readonly bytes: Uint8Array;
  readonly offset: number;
}

const WORD_BYTES = 4;
/** Shorter literals, and those beyond ASCII, are searched one by one. */
const COVERS_WORD = /^[ -~]{7,}$/;
const HASH_BITS = 14;
/** The current line in UTF-8. */
const words = new Int32Array(MAX_CHARS);
const text = new Uint8Array(words.buffer);

export function literalFilter(expressions: readonly Expression[]): (line: string) => boolean {
  const literals = [...new Set(expressions.flatMap((expression) => expression.literals))];
  const others = literals.filter((literal) => !COVERS_WORD.test(literal));
  const byHash = new Map<number, Candidate[]>();
  for (const bytes of literals.filter((literal) => COVERS_WORD.test(literal)).map(encodeUtf8))
    for (let offset = 0; offset < WORD_BYTES; offset++)
      addTo(byHash, hashOf(new Int32Array(bytes.slice(offset, offset + WORD_BYTES).buffer)[0]!), { bytes, offset });
  const isUsed = new Uint8Array(1 << HASH_BITS);
  for (const hash of byHash.keys()) isUsed[hash] = 1;

  return (line) => {
    const length = encodeUtf8Into(line, text);
    for (let n = 0, count = length >> 2; n < count; n++) {
      const hash = hashOf(words[n]!);
      if (isUsed[hash] === 1)
        for (const { bytes, offset } of byHash.get(hash)!)
          if (occursAt(bytes, n * WORD_BYTES - offset, length)) return true;
    }
    return others.some((literal) => line.includes(literal));
  };
}

function occursAt(bytes: Uint8Array, start: number, length: number): boolean {
  if (start < 0 || start + bytes.length > length) return false;
  for (let n = bytes.length - 1; n >= 0; n--) if (bytes[n] !== text[start + n]) return false;
  return true;
}

/** Fibonacci hashing. */
function hashOf(word: number): number {
  return Math.imul(word, 0x9e3779b1) >>> (32 - HASH_BITS);
}
