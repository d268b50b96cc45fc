/**
 * Normalizes text files to UTF-8 with line feeds. UTF-16 is detected, and invalid UTF-8 is read as windows-1252. If the
 * first line ends in a lone carriage return, all carriage returns become line feeds.
 */
import { UTF16_HEAD, createUtf16, detectUtf16 } from './utf16';
import { concatBytes, decodeUtf8, encodeUtf8, isUtf8, utf8SplitPoint } from '../../base/utf8';
import { repairUtf8 } from './windows1252';

const EMPTY = new Uint8Array(0);
const LINE_FEED = 0x0a;
const RETURN = 0x0d;
export const GUESSED_ENCODING_NOTE =
  'The file is not in UTF-8, so it was read as windows-1252. If letters look wrong, save the file in UTF-8.';

export interface TextNormalizer {
  /** Converts the next chunk, which may end anywhere, to UTF-8. Returns only complete characters. */
  decode(chunk: Uint8Array): Uint8Array;
  /** Returns the bytes that are still buffered. */
  end(): Uint8Array;
  /** True if the input contained invalid UTF-8. */
  readonly guessed: boolean;
}

export function createTextNormalizer(): TextNormalizer {
  let pending: Uint8Array = EMPTY;
  let started = false;
  let utf16: ReturnType<typeof createUtf16> | undefined;
  let lineEndings: 'unknown' | 'feeds' | 'returns' = 'unknown';
  let guessed = false;
  return {
    decode: (chunk) => decode(chunk, false),
    end: () => decode(EMPTY, true),
    get guessed() {
      return guessed;
    },
  };

  function decode(chunk: Uint8Array, last: boolean): Uint8Array {
    let bytes = pending.length === 0 ? chunk : concatBytes([pending, chunk]);
    pending = EMPTY;
    if (!started) {
      if (!last && bytes.length < UTF16_HEAD) {
        pending = bytes;
        return EMPTY;
      }
      started = true;
      const kind = detectUtf16(bytes);
      if (kind !== undefined) utf16 = createUtf16(kind);
    }
    if (utf16 !== undefined) return normalizeLineEndings(encodeUtf8(utf16(bytes) + (last ? utf16() : '')));
    const end = last ? bytes.length : completeLength(bytes);
    pending = bytes.slice(end);
    bytes = bytes.subarray(0, end);
    if (!isUtf8(bytes)) {
      guessed = true;
      bytes = repairUtf8(bytes);
    }
    return normalizeLineEndings(bytes);
  }

  /** Returns the length of the convertible prefix. A trailing CR is excluded, because it may be half of a CRLF. */
  function completeLength(bytes: Uint8Array): number {
    return lineEndings === 'unknown' && bytes.at(-1) === RETURN ? bytes.length - 1 : utf8SplitPoint(bytes);
  }

  function normalizeLineEndings(bytes: Uint8Array): Uint8Array {
    if (lineEndings === 'unknown') {
      const feed = bytes.indexOf(LINE_FEED);
      const at = (feed < 0 ? bytes : bytes.subarray(0, feed)).indexOf(RETURN);
      if (at >= 0 && at !== feed - 1) lineEndings = 'returns';
      else if (feed >= 0) lineEndings = 'feeds';
    }
    return lineEndings === 'returns' ? bytes.map((byte) => (byte === RETURN ? LINE_FEED : byte)) : bytes;
  }
}

/** Decodes a whole file. */
export function decodeFileText(bytes: Uint8Array): string {
  const normalizer = createTextNormalizer();
  return decodeUtf8(normalizer.decode(bytes)) + decodeUtf8(normalizer.end());
}
