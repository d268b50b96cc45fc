/**
 * Abbreviates node names. Generated names often share a prefix (`42795@storeThread[worker-1,5,main]`) and would be
 * identical if truncated at the end, so their prefix is elided instead.
 */
import { firstWhere } from '../../../base/structures/binary-search';
import { addTo } from '../../../base/structures/collections';

/** Whether there is space for a text. */
export type Fits = (text: string) => boolean;

/**
 * The distinguishing part of a name: `at` is the offset of the first character that differs from all other names, and
 * `from` is the offset at which to start showing it.
 */
interface DistinctPart {
  readonly at: number;
  readonly from: number;
  /** The length of the prefix that distinguishes names with the same suffix, such as `api pid 7` and `web pid 7`. */
  readonly lead: number;
}

/** A name before and after the truncation of its end. */
interface Abbreviation {
  readonly short: string;
  readonly fitted: string;
}

/** Maximum context before the distinguishing character: `server-1` is clearer than `1`. */
const MAX_CONTEXT = 8;
/** Maximum length of the end that is kept when the middle of a name is elided. */
const MAX_END_CHARS = 24;

/** The first letter of a word. */
const WORD = /(?<![\p{L}\p{N}])[\p{L}\p{N}]/gu;

function findDistinctParts(names: readonly string[]): readonly DistinctPart[] {
  const parts = firstDifferences(names).map((at, k) => ({ at, from: wordBefore(names[k]!, at), lead: 0 }));
  const byTail = new Map<string, number[]>();
  parts.forEach(({ from }, k) => addTo(byTail, names[k]!.slice(from), k));
  for (const equal of byTail.values()) {
    if (equal.length === 1) continue;
    const differences = firstDifferences(equal.map((k) => names[k]!));
    equal.forEach((k, index) => (parts[k]!.lead = Math.min(parts[k]!.from, differences[index]! + 1)));
  }
  return parts;
}

/** Returns for each name the offset of the first character that differs from all other names. */
function firstDifferences(names: readonly string[]): number[] {
  // In sorted order, a name shares its longest prefix with one of its neighbours.
  const order = names.map((_, k) => k).sort((a, b) => (names[a]! < names[b]! ? -1 : names[a]! > names[b]! ? 1 : 0));
  const found = new Array<number>(names.length);
  let before = 0;
  order.forEach((k, index) => {
    const next = order[index + 1];
    const after = next === undefined ? 0 : sharedPrefixLength(names[k]!, names[next]!);
    found[k] = Math.max(before, after);
    before = after;
  });
  return found;
}

/**
 * Returns the name, or `…` and its tail if the distinguishing part would not fit. The caller truncates the end.
 */
function shortName(name: string, { at, from, lead }: DistinctPart, fits: Fits): string {
  if (from === 0 || fits(name) || fits(`${name.slice(0, at + 1)}…`)) return name;
  const tail = `…${name.slice(from)}`;
  // A number alone is no name, so it keeps as much of the start as fits.
  let start = /\p{L}/u.test(tail) ? lead : Math.max(lead, Math.min(from, MAX_CONTEXT));
  while (start > Math.max(1, lead) && !fits(name.slice(0, start) + tail)) start--;
  return name.slice(0, start) + tail;
}

function sharedPrefixLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a.charCodeAt(length) === b.charCodeAt(length)) length++;
  return length;
}

/** Returns the earliest word start within `MAX_CONTEXT` characters before `at`, or that limit if there is none. */
function wordBefore(name: string, at: number): number {
  const earliest = Math.max(0, at - MAX_CONTEXT);
  WORD.lastIndex = earliest;
  return WORD.exec(name.slice(0, at + 1))?.index ?? earliest;
}

/** Returns the names, each truncated until it fits. Different names stay different. */
export function fitNames(names: readonly string[], fits: Fits): string[] {
  return abbreviate(names, fits).map(({ fitted }) => fitted);
}

/** Abbreviates names so that they stay different if the caller truncates their ends, to the width of `fits` or more. */
export function distinctNames(names: readonly string[], fits: Fits): string[] {
  return abbreviate(names, fits).map(({ short }) => short);
}

function abbreviate(names: readonly string[], fits: Fits): Abbreviation[] {
  const abbreviations = findDistinctParts(names).map((part, k) => {
    const short = shortName(names[k]!, part, fits);
    return { short, fitted: truncated(short, '', fits) };
  });
  const byText = new Map<string, number[]>();
  abbreviations.forEach(({ fitted }, k) => addTo(byText, fitted, k));
  const taken = new Set(byText.keys());
  for (const equal of byText.values()) {
    if (equal.length === 1) continue;
    const originals = equal.map((k) => names[k]!);
    const replacements = distinctByEnds(originals, taken, fits) ?? numbered(originals, taken, fits);
    replacements.forEach((text, index) => {
      taken.add(text);
      abbreviations[equal[index]!] = { short: text, fitted: text };
    });
  }
  return abbreviations;
}

/** Elides the middle of the names, and keeps the shortest suffix that distinguishes them. */
function distinctByEnds(names: readonly string[], taken: ReadonlySet<string>, fits: Fits): string[] | undefined {
  for (let length = 1; length <= MAX_END_CHARS; length++) {
    const texts = names.map((name) => {
      const characters = [...name];
      return truncated(characters.slice(0, -length).join(''), characters.slice(-length).join(''), fits);
    });
    if (new Set(texts).size === names.length && texts.every((text) => fits(text) && !taken.has(text))) return texts;
  }
  return undefined;
}

function numbered(names: readonly string[], taken: ReadonlySet<string>, fits: Fits): string[] {
  let number = 0;
  return names.map((name) => {
    let text: string;
    do text = truncated(name, ` (${++number})`, fits);
    while (taken.has(text));
    return text;
  });
}

/** Truncates `start` until it fits with `end`. At least one character of it remains. */
function truncated(start: string, end: string, fits: Fits): string {
  if (fits(start + end)) return start + end;
  const characters = [...start];
  const textOf = (length: number): string => `${characters.slice(0, length).join('').trimEnd()}…${end}`;
  return textOf(firstWhere(2, Math.max(2, characters.length), (length) => !fits(textOf(length))) - 1);
}
