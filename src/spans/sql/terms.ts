/** Turns the pieces of a query into terms, and nests them by their parentheses. */
import type { Piece } from './scanner';

export interface Term {
  /** The term in lower case if it is a symbol or one unquoted word, `(` for a group, `?` for a value, or else empty. */
  readonly word: string;
  /** The parts of a name such as `shop."orders"`, without their quotes. */
  readonly path?: readonly string[];
  /** The terms inside parentheses or brackets. */
  readonly inner?: readonly Term[];
  /** The term with the space before it, and without quotes. That of a group is its opening character. */
  readonly code: string;
}

export interface Terms {
  readonly terms: readonly Term[];
  /** False if the query ends inside a group, or closes one that it has not opened. */
  readonly isBalanced: boolean;
  /** True if the terms end at a group that is nested too deeply. */
  readonly isTooDeep?: boolean;
}

/** The groups are the space, a parameter such as `%(id)s`, `%s`, `:id` or `@id`, a word, and a symbol. */
const TOKEN = /(\s*)(?:(%\(\w+\)s|%s\b|(?<![:\w@])[:@]\w+)|(#{0,2}[\p{L}_][\p{L}\p{M}\d_$#]*)|(@@\w+|\.\.\.|\S))/gu;
/** A quoted name that would be a keyword without its quotes. */
const KEYWORD =
  /^(?:select|insert|update|delete|merge|truncate|exec(?:ute)?|rollback|from|where|set|into|values|if|output|returning|case|and|or|not|do|conflict)$/i;
const CLOSING: Readonly<Record<string, string>> = { '(': ')', '[': ']' };
/** The terms are read by recursion. */
export const MAX_DEPTH = 100;

export function termsOf(pieces: readonly Piece[]): Terms {
  const terms: Term[] = [];
  const open: Term[][] = [];
  let current = terms;
  for (const token of tokensOf(pieces)) {
    if (token.word === '(' || token.word === '[') {
      if (open.push(current) > MAX_DEPTH) return { terms, isBalanced: false, isTooDeep: true };
      const inner: Term[] = [];
      current.push({ ...token, inner });
      current = inner;
    } else if (token.word === ')' || token.word === ']') {
      if (open.length === 0) return { terms, isBalanced: false };
      current = open.pop()!;
    } else append(current, token);
  }
  return { terms, isBalanced: open.length === 0 };
}

function tokensOf(pieces: readonly Piece[]): Term[] {
  const tokens: Term[] = [];
  let space = '';
  for (const { kind, source } of pieces) {
    if (kind === 'name') tokens.push(quotedName(source, space));
    else if (kind === 'code') {
      for (const [code, before, parameter, word, symbol] of source.matchAll(TOKEN)) {
        if (parameter !== undefined) tokens.push({ word: '?', code: `${before}?` });
        else if (word !== undefined) tokens.push({ word: word.toLowerCase(), path: [word], code });
        else tokens.push({ word: symbol === '...' ? '…' : symbol!, code });
      }
    } else if (kind !== 'comment') {
      const word = kind === 'text' ? '?' : '…';
      tokens.push({ word, code: space + word });
    }
    space = kind === 'code' && source.endsWith(' ') ? ' ' : '';
  }
  return tokens;
}

function quotedName(source: string, space: string): Term {
  const quote = source.at(-1)!;
  const name = source.slice(1, -1).replaceAll(quote + quote, quote);
  return { word: '', path: [name], code: space + name.replace(/[^\p{L}\d_]/gu, '_').replace(KEYWORD, '$&_') };
}

/** Joins the parts of a qualified name, so that none of them is taken for a keyword. SQL Server allows `shop..orders`. */
function append(terms: Term[], token: Term): void {
  const dots = terms.at(-1)?.word !== '.' ? 0 : terms.at(-2)?.word === '.' ? 2 : 1;
  const qualifier = dots === 0 ? undefined : terms.at(-1 - dots);
  if (token.path === undefined || qualifier?.path === undefined || qualifier.path.length > 3) terms.push(token);
  else {
    terms.length -= 1 + dots;
    const path = [...qualifier.path, ...(dots === 2 ? [''] : []), ...token.path];
    terms.push({ word: '', path, code: `${qualifier.code}.${token.code.trim()}` });
  }
}

export function codeOfTerms(terms: readonly Term[]): string {
  let joined = '';
  for (const { word, code, inner } of terms)
    joined += inner === undefined ? code : code + codeOfTerms(inner) + CLOSING[word];
  return joined.trim();
}

/** Returns the runs of terms between the separators. */
export function splitTerms(terms: readonly Term[], isSeparator: (word: string) => boolean): Term[][] {
  const runs: Term[][] = [[]];
  for (const term of terms) {
    if (isSeparator(term.word)) runs.push([]);
    else runs.at(-1)!.push(term);
  }
  return runs;
}

export function wordSet(words: string): ReadonlySet<string> {
  return new Set(words.split(/\s+/));
}
