/**
 * Repairs invalid UTF-8. In program output it is nearly always windows-1252, in a whole file or in single log lines.
 */
import { encodeUtf8 } from '../../base/utf8';

/**
 * Characters for the bytes 0x80 to 0x9f; unassigned bytes map to control characters. From 0xa0 on, the byte equals the
 * code point.
 */
const HIGH_CHARS = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ';
const AS_UTF8: readonly Uint8Array[] = Array.from({ length: 128 }, (_, k) =>
  encodeUtf8(HIGH_CHARS[k] ?? String.fromCharCode(0x80 + k)),
);

/** Keeps valid UTF-8 sequences and converts every other byte from windows-1252 to UTF-8. */
export function repairUtf8(bytes: Uint8Array): Uint8Array {
  const repaired = new Uint8Array(3 * bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length;) {
    const size = sequenceLength(bytes, at);
    if (size === 0) {
      const encoded = AS_UTF8[bytes[at++]! - 0x80]!;
      repaired.set(encoded, length);
      length += encoded.length;
      continue;
    }
    for (const end = at + size; at < end; at++) repaired[length++] = bytes[at]!;
  }
  return repaired.slice(0, length);
}

/** Returns the byte length of the character at `at`, or 0 if it is not valid UTF-8 (Unicode 16, table 3-7). */
function sequenceLength(bytes: Uint8Array, at: number): 0 | 1 | 2 | 3 | 4 {
  const first = bytes[at]!;
  if (first < 0x80) return 1;
  const continues = (k: number, from = 0x80, to = 0xbf): boolean => bytes[at + k]! >= from && bytes[at + k]! <= to;
  if (first >= 0xc2 && first <= 0xdf) return continues(1) ? 2 : 0;
  if (first >= 0xe0 && first <= 0xef)
    return continues(1, first === 0xe0 ? 0xa0 : 0x80, first === 0xed ? 0x9f : 0xbf) && continues(2) ? 3 : 0;
  if (first >= 0xf0 && first <= 0xf4)
    return continues(1, first === 0xf0 ? 0x90 : 0x80, first === 0xf4 ? 0x8f : 0xbf) && continues(2) && continues(3)
      ? 4
      : 0;
  return 0;
}
