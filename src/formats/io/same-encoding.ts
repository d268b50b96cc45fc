/** Encodes the edited text of a file so that the rest keeps its bytes, even if the encoding was guessed wrongly. */
import { encodeUtf8 } from '../../base/files/utf8';
import { encodeWindows } from '../../base/files/windows-encodings';
import { decodeFile, decodeFileText } from './normalize';
import { detectUtf16 } from './utf16';
import type { Utf16 } from './utf16';

/** These characters have the same bytes in the encodings Windows-1250 to Windows-1258. */
const SHARED_PUNCTUATION = '‘’“”„«»–—…•·°±µ\u00A0';

/**
 * `edited` is the changed result of `decodeFileText(original)`. Returns undefined if the file mixes encodings, if its
 * encoding lacks a character, or if the bytes of a new character would depend on a guess.
 */
export function inSameEncoding(original: Uint8Array, edited: string): Uint8Array | undefined {
  const utf16 = detectUtf16(original);
  if (utf16 !== undefined) return encodeUtf16(edited, utf16);
  const { text, encoding } = decodeFile(original);
  if (encoding === undefined) return encodeUtf8(edited);
  const restored = encodeWindows(text, encoding.name);
  const isReversible = restored?.length === original.length && restored.every((byte, at) => byte === original[at]);
  if (!isReversible) return undefined;
  const bytes = encodeWindows(edited, encoding.name);
  if (bytes === undefined || !hasNewLetters(text, edited)) return bytes;
  // The edit may have removed the words that identified the encoding.
  return encoding.isClear && decodeFileText(bytes) === edited ? bytes : undefined;
}

function hasNewLetters(text: string, edited: string): boolean {
  const nonAscii = new RegExp(`(?:(?![${SHARED_PUNCTUATION}])[\u0080-\uFFFF])+`, 'g');
  const known = new Set(text.match(nonAscii));
  return (edited.match(nonAscii) ?? []).some((run) => !known.has(run));
}

function encodeUtf16(text: string, kind: Utf16): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let at = 0; at < text.length; at++) view.setUint16(2 * at, text.charCodeAt(at), kind === 'utf-16le');
  return new Uint8Array(view.buffer);
}
