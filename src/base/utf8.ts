/**
 * UTF-8 encoding and decoding, of whole texts or of chunks that may split a character. Invalid bytes decode to U+FFFD.
 */

// Available in every supported engine (Encoding Standard), but not declared in the ECMAScript library.
declare const TextDecoder: new (
  label: 'utf-8',
  options: { readonly ignoreBOM: true; readonly fatal?: true },
) => {
  decode(bytes: Uint8Array): string;
};
declare const TextEncoder: new () => { encode(text: string): Uint8Array };

export interface Utf8Decoder {
  decode(chunk: Uint8Array): string;
  /** Flushes an incomplete character at the end of the input. */
  end(): string;
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const strict = new TextDecoder('utf-8', { ignoreBOM: true, fatal: true });
const encoder = new TextEncoder();

/** Decodes a complete text. A byte order mark is kept as U+FEFF. */
export function decodeUtf8(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

export function encodeUtf8(text: string): Uint8Array {
  return encoder.encode(text);
}

export function isUtf8(bytes: Uint8Array): boolean {
  if (isAscii(bytes)) return true;
  try {
    strict.decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** Checks four bytes at a time, except for the unaligned bytes at both ends. */
function isAscii(bytes: Uint8Array): boolean {
  const first = Math.min(bytes.length, (4 - (bytes.byteOffset % 4)) % 4);
  const words = new Uint32Array(
    bytes.buffer,
    bytes.byteOffset + (bytes.length > first ? first : -(bytes.byteOffset % 4)),
    (bytes.length - first) >> 2,
  );
  for (let at = 0; at < words.length; at++) if ((words[at]! & 0x80808080) !== 0) return false;
  for (let at = 0; at < first; at++) if (bytes[at]! >= 0x80) return false;
  for (let at = first + words.length * 4; at < bytes.length; at++) if (bytes[at]! >= 0x80) return false;
  return true;
}

const MAX_CHAR_BYTES = 4;

/**
 * Engines decode whole buffers much faster than streams, so each chunk is split at a character boundary and decoded in
 * one call. The remainder is prepended to the next chunk. A byte order mark is kept as U+FEFF.
 */
export function createUtf8Decoder(): Utf8Decoder {
  let pending: Uint8Array = new Uint8Array(0);
  return {
    decode(chunk) {
      const bytes = pending.length === 0 ? chunk : concatBytes([pending, chunk]);
      const end = utf8SplitPoint(bytes);
      pending = bytes.slice(end);
      return decodeUtf8(bytes.subarray(0, end));
    },
    end() {
      const rest = decodeUtf8(pending);
      pending = new Uint8Array(0);
      return rest;
    },
  };
}

/** Returns a safe split point: the start of the last character if it may be incomplete, otherwise the length. */
export function utf8SplitPoint(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(MAX_CHAR_BYTES, bytes.length); back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte < 0x80) break;
    if (byte >= 0xc0) return bytes.length - back;
  }
  return bytes.length;
}

/** Returns the chunks as one array. A single chunk is not copied. */
export function concatBytes(chunks: readonly Uint8Array[]): Uint8Array {
  if (chunks.length === 1) return chunks[0]!;
  const all = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    all.set(chunk, at);
    at += chunk.length;
  }
  return all;
}
