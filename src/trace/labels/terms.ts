/**
 * Finds glossary terms in any text, such as a note, a diagram label or a comment in a scenario, so that the same rule
 * applies everywhere.
 */
import { escapeRegExp } from '../../base/escape-regexp';

/** A glossary entry. */
export interface Term {
  /** The anchor of its heading on the glossary page. */
  readonly anchor: string;
  readonly title: string;
  readonly russian?: string;
  /** The lower-case forms that match the term, including plurals. */
  readonly forms: readonly string[];
  /** The explanation as plain text, two to four sentences. */
  readonly text: string;
}

/** Returns the title of a term in a hover: `Lease (аренда)`. */
export function termTitle({ title, russian }: Term): string {
  return russian === undefined ? title : `${title} (${russian})`;
}

/** An occurrence of a term at [start, end). */
interface FoundTerm {
  readonly start: number;
  readonly end: number;
  readonly term: Term;
}

/** Returns the non-overlapping terms in a text, in order. At each offset the longest term wins. */
export type TermFinder = (text: string) => readonly FoundTerm[];

/**
 * Creates a finder that ignores case and treats hyphens as spaces. It does not match inside a word or an identifier
 * such as `lease_id`.
 */
export function termFinder(terms: readonly Term[]): TermFinder {
  const byForm = new Map<string, Term>();
  for (const term of terms)
    for (const form of term.forms) if (!byForm.has(normalize(form))) byForm.set(normalize(form), term);
  if (byForm.size === 0) return () => [];
  // Alternatives are tried in order, so the longest come first.
  const forms = [...byForm.keys()]
    .sort((a, b) => b.length - a.length)
    .map((form) => escapeRegExp(form).replaceAll(' ', '[\\s-]+'));
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_-])(?:${forms.join('|')})(?![\\p{L}\\p{N}_]|-[\\p{L}\\p{N}])`, 'giu');
  return (text) =>
    Array.from(text.matchAll(pattern), (match) => ({
      start: match.index,
      end: match.index + match[0].length,
      term: byForm.get(normalize(match[0]))!,
    }));
}

/**
 * Returns a form and its plural: `quorum`, `quorums`; `safety property`, `safety properties`. Most words in -s have
 * none.
 */
export function withPlural(form: string): string[] {
  if (/s$/.test(form)) return /(ss|us)$/.test(form) ? [form, `${form}es`] : [form];
  if (/[^aeiou]y$/.test(form)) return [form, `${form.slice(0, -1)}ies`];
  return [form, /(x|ch|sh)$/.test(form) ? `${form}es` : `${form}s`];
}

function normalize(form: string): string {
  return form.toLowerCase().replace(/[\s-]+/gu, ' ');
}
