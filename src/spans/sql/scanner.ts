/** Separates the code of an SQL query from its comments, texts and quoted names, in one pass from left to right. */
import { memoize } from '../../base/structures/memoize';
import type { Quoting } from './dialects';

export interface Piece {
  /** `unreadable` is the rest of a query, from the first piece whose end is unknown. */
  readonly kind: 'code' | 'comment' | 'text' | 'name' | 'unreadable';
  readonly source: string;
}

const QUOTED_KINDS = ['comment', 'text', 'name', 'unreadable'] as const;
/** The rest of a longer query is not read. The forms that repeat a group need stack space for each repetition. */
export const MAX_SQL_CHARS = 1_000_000;

const patternOf = memoize(({ comments, texts, names, openings }: Quoting): RegExp => {
  const oneOf = (forms: readonly RegExp[]): string => forms.map(({ source }) => source).join('|') || '[]';
  const forms = [oneOf(comments), oneOf(texts), oneOf(names), `(?:${oneOf(openings)})[^]*`];
  return new RegExp(QUOTED_KINDS.map((kind, n) => `(?<${kind}>${forms[n]})`).join('|'), 'gi');
});

/** The sources of the pieces add up to the query. */
export function scanSql(query: string, quoting: Quoting): Piece[] {
  const pattern = patternOf(quoting);
  // Without openings, no form has a group that repeats for each character.
  const scanned = quoting.openings.length === 0 ? query : query.slice(0, MAX_SQL_CHARS);
  const pieces: Piece[] = [];
  let end = (pattern.lastIndex = 0);
  for (let match; (match = pattern.exec(scanned)) !== null; end = pattern.lastIndex) {
    const { index, groups } = match;
    if (index > end) pieces.push({ kind: 'code', source: scanned.slice(end, index) });
    pieces.push({ kind: QUOTED_KINDS.find((kind) => groups![kind] !== undefined)!, source: match[0] });
  }
  if (end < scanned.length) pieces.push({ kind: 'code', source: scanned.slice(end) });
  if (scanned.length < query.length) pieces.push({ kind: 'unreadable', source: query.slice(scanned.length) });
  return pieces;
}

/** Joins pieces. Those of a kind in `replacements` become that text. */
export function joinPieces(pieces: readonly Piece[], replacements: { readonly [K in Piece['kind']]?: string }): string {
  let joined = '';
  for (const { kind, source } of pieces) joined += replacements[kind] ?? source;
  return joined;
}
