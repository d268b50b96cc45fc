/**
 * Normalizes text files to UTF-8 with line feeds. UTF-16 is detected, and invalid UTF-8 is read as Windows-1251 or
 * Windows-1252. If the first line ends in a lone carriage return, all carriage returns become line feeds.
 */
import { UTF16_HEAD, createUtf16, detectUtf16 } from './utf16';
import { concatBytes, decodeUtf8, encodeUtf8, isUtf8, utf8SplitPoint } from '../../base/files/utf8';
import type { DetectedEncoding } from '../../base/files/windows-encodings';
import { detectLegacyEncoding, legacyToUtf8 } from './legacy-text';

const EMPTY = new Uint8Array(0);
const LINE_FEED = 0x0a;
const RETURN = 0x0d;
/** An incomplete line in a legacy encoding is buffered up to this length, because detection needs whole words. */
const MAX_PENDING_BYTES = 4096;

export interface DecodedFile {
  readonly text: string;
  /** Undefined for UTF-8 and UTF-16. */
  readonly encoding: DetectedEncoding | undefined;
}

export interface TextNormalizer {
  /** Converts the next chunk, which may end anywhere, to UTF-8. Returns only complete characters. */
  decode(chunk: Uint8Array): Uint8Array;
  /** Converts the bytes that are still buffered, and the last chunk. */
  end(chunk?: Uint8Array): Uint8Array;
  /** Set if the input contained invalid UTF-8. */
  readonly encoding: DetectedEncoding | undefined;
}

export function createTextNormalizer(): TextNormalizer {
  let pending: Uint8Array = EMPTY;
  let started = false;
  let utf16: ReturnType<typeof createUtf16> | undefined;
  let lineEndings: 'unknown' | 'feeds' | 'returns' = 'unknown';
  let encoding: DetectedEncoding | undefined;
  return {
    decode: (chunk) => decode(chunk, false),
    end: (chunk = EMPTY) => decode(chunk, true),
    get encoding() {
      return encoding;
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
    let end = last ? bytes.length : completeLength(bytes);
    const isValid = isUtf8(bytes.subarray(0, end));
    if (!last && (!isValid || encoding !== undefined)) {
      const lineStart = bytes.lastIndexOf(LINE_FEED) + 1;
      if (bytes.length - lineStart <= MAX_PENDING_BYTES) end = lineStart;
    }
    pending = bytes.slice(end);
    bytes = bytes.subarray(0, end);
    if (!isValid) {
      if (encoding?.isClear !== true) encoding = detectLegacyEncoding(bytes);
      bytes = legacyToUtf8(bytes, encoding.name);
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

export function decodeFile(bytes: Uint8Array): DecodedFile {
  const normalizer = createTextNormalizer();
  const text = decodeUtf8(normalizer.end(bytes));
  return { text, encoding: normalizer.encoding };
}

/** The result may be a guess, so save it only through `inSameEncoding`. */
export function decodeFileText(bytes: Uint8Array): string {
  return decodeFile(bytes).text;
}

export function encodingNote({ name }: DetectedEncoding): string {
  return `The file is not in UTF-8, so it was read as ${name}. If letters look wrong, save the file in UTF-8.`;
}

/** Returns a warning if the encoding is a guess. */
export function guessWarning(fileName: string, { encoding }: DecodedFile): string | undefined {
  if (encoding === undefined || encoding.isClear) return undefined;
  return `${fileName} is not in UTF-8, and its encoding was guessed as ${encoding.name}. If letters look wrong, save the file in UTF-8.`;
}
