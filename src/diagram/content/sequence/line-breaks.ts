/** Breaks a text of a sequence diagram into lines. An export estimates the widths, and the view measures them. */

type Measure = (text: string) => number;

/** A space after punctuation or before a bracket, except within a list such as “a, b and c”. */
const CLAUSE_END = /(?<=[:.;]) |(?<=,) (?!(?:[^ ,]+, ){0,9}[^ ,]+ (?:and|or) )| (?=[([])/;

/** Breaks between clauses if that needs no more lines, and otherwise into lines of about equal length. */
export function breakLines(text: string, maxEm: number, wordEm: number, widthEm: Measure): string[] {
  if (widthEm(text) <= maxEm) return [text];
  // A number stays with its unit, and an operator with its right operand.
  const words = text
    .split(/(?<![≥≤✓✗→←·=]) (?!(?:[µm]?s|min|%)(?:[ ,.:)]|$))/)
    .flatMap((word) => split(word, wordEm, widthEm));
  const { length } = fill(words, maxEm, widthEm);
  for (const boundary of [/ (?=[([])/, /(?<=[:.;]) | (?=[([])/, CLAUSE_END]) {
    const clauses = fill(text.split(boundary), maxEm, widthEm);
    if (clauses.length <= length && clauses.every((line) => widthEm(line) <= maxEm)) return clauses;
  }
  let em = maxEm;
  while (em > 1 && fill(words, em - 1, widthEm).length === length) em--;
  return fill(words, em, widthEm);
}

function split(word: string, maxEm: number, widthEm: Measure): string[] {
  return widthEm(word) <= maxEm ? [word] : fill([...word], maxEm, widthEm, '');
}

export function fill(parts: readonly string[], maxEm: number, widthEm: Measure, separator = ' '): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const joined = `${lines.at(-1)}${separator}${part}`;
    if (lines.length > 0 && widthEm(joined) <= maxEm) lines[lines.length - 1] = joined;
    else lines.push(part);
  }
  return lines;
}

/** Estimates a width by character class, because capitals or Cyrillic would overflow a box sized for the average. */
export function estimatedEm(text: string): number {
  let em = 0;
  for (const character of text) {
    if (' .,:;()’ijlft'.includes(character)) em += 0.32;
    else if (character > '\u2e7f' || 'mwMW%@жшщюЖШЩЮ'.includes(character)) em += 1;
    else em += character === character.toLowerCase() ? 0.58 : 0.72;
  }
  return em;
}
