/**
 * Restores Windows-1251 that was read as Windows-1252 and saved as UTF-8. The file may also have correct text that was
 * added later.
 */
import { encodeUtf8 } from '../../base/files/utf8';
import { decodeWindows, encodeWindows } from './windows-code-pages';

const NON_ASCII_RUNS = /[\u0080-\uFFFF]+/g;
const GARBLED_WORD = /[À-ÿ]{3}|(?<![A-Za-zÀ-ÿ])[À-ÿ]{2}(?![A-Za-z])/;
const CORRECT_WORD = /[A-Za-z][À-ÿ]|[À-ÿ][A-Za-z]|[А-я]{2}/;
/** Sequences such as “Её” and “Д»” are valid UTF-8 by accident, so each was saved as one character. */
const ACCIDENTAL_UTF8 = /^[А-я][ёЁіІїЇєЄ\u00A0«»“”’…–—]+$/;

export function restoreCyrillic(text: string): string {
  return text.replace(/.+/g, (line) => {
    const isCorrect = CORRECT_WORD.test(line) && !GARBLED_WORD.test(line);
    return isCorrect ? line : line.replace(NON_ASCII_RUNS, restoreRun);
  });
}

function restoreRun(run: string): string {
  const hasOtherScript = /[α-ωА-яЁё─-◿]|[\u4E00-\u9FFF]{2}/.test(run) && !/[À-ÿ]/.test(run);
  return run === '×' || hasOtherScript ? run : Array.from(run, restoreCharacter).join('');
}

function restoreCharacter(character: string): string {
  // “Ÿ” is either the Russian “Её” or the much rarer Serbian “џ”.
  const byte = character === 'Ÿ' ? undefined : encodeWindows(character, 'windows-1252');
  if (byte !== undefined) return decodeWindows(byte, 'windows-1251');
  const sequence = decodeWindows(encodeUtf8(character), 'windows-1251');
  return character !== '\uFEFF' && ACCIDENTAL_UTF8.test(sequence) ? sequence : character;
}
