/**
 * Searches raw lines for words and values without parsing them. Valid only for lines accepted by the fast path
 * (quick.ts). These have no whitespace, escapes or exponents, so every quote delimits a string and a quoted name before
 * a colon is a field.
 */
import type { SearchWord } from '../../trace/trace';
import { decodeUtf8 } from '../../base/files/utf8';

const LINE_FEED = 0x0a;
const QUOTE = 0x22;
const COMMA = 0x2c;
const MINUS = 0x2d;
const COLON = 0x3a;
const OPEN_BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;

/** Case-insensitive search of the line that starts at `from`. Returns 1 if found, -1 if absent, and 0 if undecided. */
export function lineContainsWord(bytes: Uint8Array, from: number, word: SearchWord): -1 | 0 | 1 {
  const at = find(bytes, from, word);
  if (at === UNDECIDED) return 0;
  return at === NOT_FOUND ? -1 : 1;
}

const values: (string | number | boolean | null)[] = [];

/** Returns the values of all fields with this quoted name, or undefined if one is not a scalar or needs the parser. */
export function valuesOfName(
  bytes: Uint8Array,
  from: number,
  name: SearchWord,
): readonly (string | number | boolean | null)[] | undefined {
  values.length = 0;
  for (let at = from; ;) {
    const found = find(bytes, at, name);
    if (found === NOT_FOUND) return values;
    if (found === UNDECIDED) return undefined;
    at = found + name.lower.length;
    // Without a colon, the match is a string value and not a key.
    if (bytes[at] !== COLON) continue;
    if (!readScalar(bytes, at + 1)) return undefined;
  }
}

/** Appends the scalar at `from` to `values`. Returns false if it needs the parser. */
function readScalar(bytes: Uint8Array, from: number): boolean {
  const first = bytes[from]!;
  if (first === QUOTE) {
    const end = bytes.indexOf(QUOTE, from + 1);
    for (let k = from + 1; k < end; k++) if (bytes[k]! >= 0x80 || bytes[k] === BACKSLASH) return false;
    values.push(decodeUtf8(bytes.subarray(from + 1, end)));
    return true;
  }
  if (first === OPEN_BRACE || first === OPEN_BRACKET) return false;
  let end = from;
  let number = 0;
  let isInteger = first !== MINUS;
  for (let byte = first; byte !== COMMA && byte !== CLOSE_BRACE && byte !== CLOSE_BRACKET; byte = bytes[++end]!) {
    if (byte >= 48 && byte <= 57) number = number * 10 + byte - 48;
    else isInteger = false;
  }
  if (isInteger && end - from <= 15) values.push(number);
  else values.push(JSON.parse(decodeUtf8(bytes.subarray(from, end))) as number | boolean | null);
  return true;
}

const NOT_FOUND = -1;
/** The line has an escape, or a non-ASCII character that may fold to an ASCII letter. */
const UNDECIDED = -2;

function find(bytes: Uint8Array, from: number, { lower, upper }: SearchWord): number {
  const first = lower[0]!;
  const firstUpper = upper[0]!;
  for (let at = from; at < bytes.length; at++) {
    const byte = bytes[at]!;
    if (byte === first || byte === firstUpper) {
      let k = 1;
      while (k < lower.length && (bytes[at + k] === lower[k] || bytes[at + k] === upper[k])) k++;
      if (k === lower.length) return at;
    }
    if (byte === LINE_FEED) return NOT_FOUND;
    if (byte >= 0x80 || byte === BACKSLASH) return UNDECIDED;
  }
  return NOT_FOUND;
}
