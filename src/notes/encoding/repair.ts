/**
 * Repairs mojibake: UTF-8 or Windows-1251 that was decoded with the wrong code page and saved again.
 *
 * Valid UTF-8 is no proof of damage: the French “l’école” is valid in Mac Roman, and the Russian “Её” in Windows-1251.
 * A text therefore needs a match that correct text does not produce. Ambiguous matches then depend on their context.
 * ASCII characters never change, so line numbers stay valid. A round trip through a library's code page would damage
 * the correct lines of a file that has both kinds.
 */
import { encodeUtf8 } from '../../base/files/utf8';
import { hasRussianFrequencies } from './windows-code-pages';
import { CODE_PAGES } from './code-pages';
import type { CodePage } from './code-pages';
import { restoreCyrillic } from './cyrillic';

export interface RepairedText {
  readonly text: string;
  /** The name of the code page that caused the damage. Undefined if the text is unchanged. */
  readonly codePage: string | undefined;
}

/** A text can be misread repeatedly, and its parts in different code pages. */
const MAX_PASSES = 4;
/** The `codePage` of the only damage whose original is not UTF-8. */
const GARBLED_CYRILLIC = 'Windows-1251 was read as Windows-1252';
const NON_ASCII = /[\u0080-\uFFFF]/;
const NON_ASCII_RUNS = /[\u0080-\uFFFF]+/g;
/** Notes on encodings quote mojibake as code. */
const CODE = /```[^]*?```|`[^`\n]+`/g;
/** Three letters of one script: Cyrillic, Greek, Hebrew, Arabic, Chinese and Japanese, or Korean. */
const WORD = /[Ѐ-џ]{3}|[Ά-ώ]{3}|[\u05D0-\u05EA]{3}|[\u0621-\u064A]{3}|[\u3001-\u30FF\u4E00-\u9FFF]{3}|[가-힣]{3}/;
/** Typographic punctuation, arrows, mathematical signs, emoji and the byte order mark. */
const SYMBOL = /[\u2010-\u2026€№←-⇔−≈-≥✅-❌\uFEFF\u{1F300}-\u{1FAFF}]/u;
const ACCENTED_LETTERS = /^[ß-öø-ÿ]+$/;
const COMMON_CHARACTERS = /^[\u00A0-ÿœЀ-џ]+$/;
/** In Mac Roman, the correct “—über” would become “џber”. */
const MIXED_WORD = /^[Ѐ-џ][a-z]$/;
/** A letter before punctuation, as in “план В»”, a dash before a letter, or the root of a symbol. */
const NATURAL_PAIR = /^(?:\p{L}[\u00A0«»“”‘’…–—]|[–—][àéÀÉ]|√[πµΩ∑∂∫])$/u;

export function repairText(original: string): RepairedText {
  if (isGarbledCyrillic(original)) return { text: restoreCyrillic(original), codePage: GARBLED_CYRILLIC };
  let text = original;
  let codePage: string | undefined;
  for (let pass = 0; pass < MAX_PASSES && NON_ASCII.test(text); pass++) {
    const cause = causeOfDamage(text);
    if (cause === undefined) break;
    codePage ??= cause.name;
    text = isAllMisread(text, cause) ? decodeAll(text, cause) : text.replace(/.+/g, (line) => repairLine(line, cause));
  }
  return { text, codePage: text === original ? undefined : codePage };
}

export function damageNotice(fileName: string, codePage: string): string {
  const cause = codePage === GARBLED_CYRILLIC ? codePage : `UTF-8 was read as ${codePage}`;
  return `${fileName} has a damaged encoding: ${cause}. Faultline uses the repaired text.`;
}

/** Converts a column of a repaired line to that of the original line. */
export function originalColumn(original: string, repaired: string, column: number): number {
  if (original === repaired) return column;
  const originalRuns = original.match(NON_ASCII_RUNS) ?? [];
  let shift = 0;
  for (const [k, { 0: run, index }] of [...repaired.matchAll(NON_ASCII_RUNS)].entries()) {
    if (index >= column) break;
    const originalRun = originalRuns[k] ?? run;
    if (originalRun.length === run.length) continue;
    // Each byte became one character.
    const prefix = run.slice(0, column - index);
    const share = encodeUtf8(prefix).length / encodeUtf8(run).length;
    shift += Math.round(share * originalRun.length) - prefix.length;
  }
  return column + shift;
}

function isGarbledCyrillic(text: string): boolean {
  if (!/[À-ÿ]{3}/.test(text)) return false;
  // Misread UTF-8 has runs of accented letters too.
  const runs = text.replace(CODE, ' ').match(/[A-Za-z\u0080-\uFFFF]+/g) ?? [];
  const candidates = runs.filter((run) => !CODE_PAGES.some((page) => isAllMisread(run, page)));
  return hasRussianFrequencies(candidates.join(' '));
}

function causeOfDamage(text: string): CodePage | undefined {
  const causes = CODE_PAGES.filter(
    (page) => hasCertainMatch(text, page) && hasCertainMatch(text.replace(CODE, ' '), page),
  );
  // A part of one code page's mojibake can be valid in another one by chance.
  return causes.find((page) => isAllMisread(text, page)) ?? causes[0];
}

function repairLine(line: string, page: CodePage): string {
  const isDamaged = hasCertainMatch(line, page);
  const isUniform = isAllMisread(line, page);
  if (isDamaged && isUniform) return decodeAll(line, page);
  if (!isDamaged && !isUniform) return line;
  return line.replace(page.sequences, (match: string, at: number) =>
    isCertain(line, match, at, page) || isProbable(line, match, at, page) ? page.decode(match)! : match,
  );
}

function decodeAll(text: string, page: CodePage): string {
  return text.replace(page.sequences, (match) => page.decode(match) ?? match);
}

function isAllMisread(text: string, page: CodePage): boolean {
  return !NON_ASCII.test(text.replace(/^\uFEFF/, '').replace(page.sequences, ''));
}

function hasCertainMatch(text: string, page: CodePage): boolean {
  for (const { 0: match, index } of text.matchAll(page.sequences)) if (isCertain(text, match, index, page)) return true;
  return false;
}

function isCertain(text: string, match: string, at: number, page: CodePage): boolean {
  const decoded = page.decode(match);
  if (decoded === undefined || NATURAL_PAIR.test(match)) return false;
  if (SYMBOL.test(decoded)) return true;
  if (WORD.test(decoded)) return new Set(decoded).size > 1;
  if (ACCENTED_LETTERS.test(decoded)) return /[A-Za-z][a-z]/.test(neighboursOf(text, match, at, 2));
  // The result of one pass over twice misread text is mojibake too.
  return decoded.length > 1 && CODE_PAGES.some((inner) => hasCertainMatch(decoded, inner));
}

/** Whether a match is a short word or a sign, and not a part of a correct word. */
function isProbable(text: string, match: string, at: number, page: CodePage): boolean {
  if (NATURAL_PAIR.test(match) || NON_ASCII.test(neighboursOf(text, match, at, 1))) return false;
  const decoded = page.decode(match) ?? '';
  return COMMON_CHARACTERS.test(decoded) && !MIXED_WORD.test(decoded + text.charAt(at + match.length));
}

/** Returns `count` characters from each side of a match. */
function neighboursOf(text: string, match: string, at: number, count: number): string {
  const end = at + match.length;
  return text.slice(Math.max(0, at - count), at) + text.slice(end, end + count);
}
