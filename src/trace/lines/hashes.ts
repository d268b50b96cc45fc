/** The 32-bit hashes of lines. Notes files store them, so they must never change. */

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const SEPARATOR = 0xffff;
const BASE = 0x9e3779b1;

/** FNV-1a over UTF-16 code units. A result can be the `seed` of the next text. */
export function hashText(text: string, seed = FNV_OFFSET): number {
  let hash = seed;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), FNV_PRIME);
  return mixed(hash ^ SEPARATOR);
}

/** Adds an item to the hash of a sequence. The empty sequence has the hash 0. */
export function extended(hash: number, item: number): number {
  return mixed(Math.imul(hash, BASE) + item);
}

/** Returns a number from 1 that has at most this many digits in base 36. So 0 can stand for an absent hash. */
export function shortened(hash: number, digits: number): number {
  return ((hash >>> 0) % (valueCount(digits) - 1)) + 1;
}

/** Returns how many numbers have at most this many digits in base 36. */
function valueCount(digits: number): number {
  return digits === 0 ? 1 : 36 * valueCount(digits - 1);
}

function mixed(hash: number): number {
  const product = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return product ^ (product >>> 13);
}
