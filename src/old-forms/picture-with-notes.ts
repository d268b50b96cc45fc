/**
 * An inserted picture that has the readers' notes drawn into it, each after its byline.
 *
 *     <text class="page-note">Anna: Why does alice retry?</text>
 */

/** Matches the text before the first colon of a numbered note. */
const NOTE_PREFIX = /<\/text><text class="page-note"[^>]*>([^<:]+): /g;
const BYLINE = /^(?:Reader’s note|\S+|\p{Lu}\S*(?: \p{Lu}\S*)*)$/u;

/**
 * Whether a redrawn picture lacks the readers' notes of the stored one. A note may have been deleted since, so a single
 * word or a capitalized name counts like one of the known `authors`.
 */
export function losesReaderNotes(before: string, after: string, authors: readonly string[]): boolean {
  const prefixesIn = (svg: string): string[] => Array.from(svg.matchAll(NOTE_PREFIX), (match) => match[1]!);
  const kept = new Set(prefixesIn(after));
  return prefixesIn(before).some((prefix) => !kept.has(prefix) && (authors.includes(prefix) || BYLINE.test(prefix)));
}
