/** Recognizes an entry of a bibliography. Its title names topics, but explains none of them. */

const YEAR = /\b(?:19|20)\d\d\b/;
/** The words of a list of authors, as in “Seth Gilbert and Nancy Lynch” or “Gray, J., et al.” */
const AUTHORS = String.raw`\p{Lu}[\p{L}.'’-]*(?:,? (?:\p{Lu}[\p{L}.'’-]*|and|&|et al\.|van|von|de|и|и др\.))`;
/** A sentence can also cite a paper, so each form describes the start or the end of the whole text. */
const FORMS = [
  // [12] Leslie Lamport…
  /^\[\d{1,3}\]:? [\p{Lu}“"«]/u,
  // Seth Gilbert and Nancy Lynch: “Brewer’s Conjecture…
  new RegExp(`^${AUTHORS}{1,20}[:,.] [“"«]`, 'u'),
  // Lamport, L. (1978). Time, clocks…
  new RegExp(String.raw`^${AUTHORS}{1,20},? \(?\d{4}[a-z]?\)?[.:] `, 'u'),
  // … pages 51–59, 2002. doi:10.1145/564585.564601
  /[.,] (?:doi: ?\S+|ISBN:? [\dX-]+|(?:pp\.|pages|с\.) ?\d+[-–]+\d+(?:, (?:\p{L}+ )?\d{4})?)\.?$/iu,
];
const MAX_ENTRY_CHARS = 500;

export function isBibliographyEntry(text: string): boolean {
  if (text.length > MAX_ENTRY_CHARS || !YEAR.test(text)) return false;
  const plain = text.replace(/[*_]/g, '');
  return FORMS.some((form) => form.test(plain));
}
