/**
 * Decodes UTF-16, which some shells write when output is redirected to a file. It is detected by a byte order mark or
 * by alternating zero bytes.
 */
import { encodeUtf8 } from '../../base/files/utf8';

export type Utf16 = 'utf-16le' | 'utf-16be';

// Available in every supported engine (Encoding Standard), but not declared in the ECMAScript library.
declare const TextDecoder: new (
  label: Utf16,
  options: { readonly ignoreBOM: true },
) => {
  decode(bytes?: Uint8Array, options?: { readonly stream: true }): string;
};

/** Number of bytes needed to detect UTF-16. */
export const UTF16_HEAD = 4;

/** Returns the UTF-16 variant of a file that starts with these bytes, or undefined if it is not UTF-16. */
export function detectUtf16([a, b, c, d]: Uint8Array): Utf16 | undefined {
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  if (a && b === 0 && c && d === 0) return 'utf-16le';
  return a === 0 && b && c === 0 && d ? 'utf-16be' : undefined;
}

/** Returns a streaming decoder; calling it without a chunk flushes it. A byte order mark is kept as U+FEFF. */
export function createUtf16(kind: Utf16): (chunk?: Uint8Array) => string {
  const decoder = new TextDecoder(kind, { ignoreBOM: true });
  return (chunk) => (chunk === undefined ? decoder.decode() : decoder.decode(chunk, { stream: true }));
}

/** Converts UTF-16 to UTF-8. Other input is returned unchanged. */
export function asUtf8(bytes: Uint8Array): Uint8Array {
  const kind = detectUtf16(bytes);
  return kind === undefined ? bytes : encodeUtf8(createUtf16(kind)(bytes));
}
