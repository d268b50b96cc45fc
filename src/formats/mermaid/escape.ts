/**
 * Escapes text for Mermaid. Characters that could end a statement, start a comment or directive, or be read as markup
 * become character codes, which Mermaid decodes after parsing.
 */
import { isolateRtl } from '../../base/bidi';
import { truncateText, oneLine } from '../../base/text';

/** Letters, digits, spaces and the punctuation that has no meaning in Mermaid or HTML. */
const SAFE = /^[\p{L}\p{N} _.,=()[\]{}/+*|→…✗“”‘’-]$/u;

/** A colon in a text is safe unless the text has one of these keywords, which Mermaid searches for before parsing. */
const COLON_KEYWORDS = /wrap|style|classdef/i;

/** Escapes a name as one truncated line. An empty name becomes a placeholder. */
export function mermaidName(text: string, maxChars: number): string {
  return escapeLine(text, maxChars, false);
}

/** Escapes the text of a message or note as one truncated line. An empty text becomes a placeholder. */
export function mermaidText(text: string, maxChars: number): string {
  return escapeLine(text, maxChars, !COLON_KEYWORDS.test(text));
}

function escapeLine(text: string, maxChars: number, allowColons: boolean): string {
  const line = truncateText(oneLine(text), maxChars).trim();
  if (line === '') return '(no text)';
  const characters = [...isolateRtl(line)];
  return characters
    .map((character, at) => {
      const isSafe = SAFE.test(character) || (allowColons && character === ':' && at > 0 && characters[at + 1] === ' ');
      return isSafe ? character : code(character);
    })
    .join('');
}

function code(character: string): string {
  const point = character.codePointAt(0)!;
  // A lone surrogate is not a valid character.
  return `#${point >= 0xd800 && point <= 0xdfff ? 0xfffd : point};`;
}
