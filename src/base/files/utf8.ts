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
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, bytes: Uint8Array): { readonly written: number };
};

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

/** Encodes as much of a text as fits, and returns the number of bytes. */
export function encodeUtf8Into(text: string, bytes: Uint8Array): number {
  return encoder.encodeInto(text, bytes).written;
}

/** Validates in slices, because the decoder is fast but allocates the text. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    for (let rest = bytes; rest.length > 0;) {
      const end = rest.length > SLICE_BYTES ? utf8SplitPoint(rest.subarray(0, SLICE_BYTES)) : rest.length;
      strict.decode(rest.subarray(0, end));
      rest = rest.subarray(end);
    }
    return true;
  } catch {
    return false;
  }
}

const SLICE_BYTES = 32 * 1024;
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
