/**
 * Bidirectional isolation of right-to-left names. Without it, `sends Charge to` a Hebrew name `: 10 ms` shows the
 * number on the wrong side of the name. Only displayed text is isolated; text that is compared or searched stays
 * unchanged.
 */

/** U+2068 FIRST STRONG ISOLATE and U+2069 POP DIRECTIONAL ISOLATE. */
const OPEN = '\u2068';
const CLOSE = '\u2069';
/** Letters of Hebrew, Arabic, Syriac, Thaana, N'Ko and the adjacent right-to-left scripts. */
const LETTER =
  '[\\u05be-\\u05f4\\u0608-\\u064a\\u066d-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\u{10800}-\\u{10fff}\\u{1e800}-\\u{1efff}]';
const RTL_LETTER = new RegExp(LETTER, 'u');
/** A right-to-left run: letters with their marks, digits and joiners. Spaces count only between two letters. */
const RTL_RUN = new RegExp(
  `${LETTER}(?:${LETTER}|\\p{M}|[\\p{N}_'.-]+(?=${LETTER})|[_-]?\\p{N}+| +(?=${LETTER}))*`,
  'gu',
);

/** Wraps every right-to-left run of the text in isolate characters. */
export function isolateRtl(text: string): string {
  return RTL_LETTER.test(text) ? text.replace(RTL_RUN, (run) => `${OPEN}${run}${CLOSE}`) : text;
}
