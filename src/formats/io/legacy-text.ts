/** Converts invalid UTF-8. It is nearly always in a Windows encoding, in a whole file or in single log lines. */
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../base/files/utf8';
import { HIGH_CHARACTERS, decodeWindows, detectEncoding } from '../../base/files/windows-encodings';
import type { DetectedEncoding, WindowsEncoding } from '../../base/files/windows-encodings';

const LINE_FEED = 0x0a;
const SAMPLE_LENGTH = 64 * 1024;
const AS_UTF8: readonly Uint8Array[] = Array.from(HIGH_CHARACTERS['windows-1252'], (each) => encodeUtf8(each));

/** Detects the encoding from the first lines that are not valid UTF-8. */
export function detectLegacyEncoding(bytes: Uint8Array): DetectedEncoding {
  let sample = '';
  for (const line of linesOf(bytes)) {
    if (isLegacyLine(line)) sample += decodeUtf8(repairUtf8(line.subarray(0, SAMPLE_LENGTH)));
    if (sample.length > SAMPLE_LENGTH) break;
  }
  return detectEncoding(sample);
}

export function legacyToUtf8(bytes: Uint8Array, encoding: WindowsEncoding): Uint8Array {
  if (encoding === 'windows-1252') return repairUtf8(bytes);
  // Windows-1251 is converted by line, because parts of its words, such as “Её”, are valid UTF-8.
  return concatBytes(
    Array.from(linesOf(bytes), (line) => (isLegacyLine(line) ? encodeUtf8(decodeWindows(line, encoding)) : line)),
  );
}

function* linesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(LINE_FEED, start) + 1 || bytes.length;
    yield bytes.subarray(start, end);
    start = end;
  }
}

/** `isUtf8` would cost an exception for each line. */
function isLegacyLine(line: Uint8Array): boolean {
  for (let at = 0; at < line.length;) {
    const size = sequenceLength(line, at);
    if (size === 0) return true;
    at += size;
  }
  return false;
}

/** Keeps valid UTF-8 sequences and converts every other byte from windows-1252 to UTF-8. */
function repairUtf8(bytes: Uint8Array): Uint8Array {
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
