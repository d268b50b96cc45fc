/**
 * Parses the search language into a query, and reports problems with their locations.
 *
 *     kind:lose type:Vote node:n1 term>3 "free text"     all of these
 *     -kind:timer        negation          a or b, ( )    alternatives
 *     t>1.5s  t:10ms..2s  #14  i:14..30                   times and event numbers
 *     body.term>=3  term>3                                a field by path, or by name at any depth
 *     from:a to:b name:timeout is:fault field:*           `*` is a wildcard
 *
 * The parser never throws. Input with an error yields no query.
 */
import { EVENT_KINDS, LOSE_REASONS } from '../../kernel/event';
import { nearest } from '../../base/wording/suggest';
import { TIME_UNITS, parseAmount } from './amount';
import { lex } from './lex';
import type { Span, Token } from './lex';
import { COMPARED_TRAITS, TRAITS, matchesGlob } from './query';
import type { Comparison, Query } from './query';
import type { Vocabulary } from './vocabulary';

export interface FindProblem extends Span {
  /**
   * `unfinished`: further typing may fix it. `unknown`: the query is valid, but the trace has no such name, so nothing
   * matches.
   */
  readonly severity: 'error' | 'unfinished' | 'unknown';
  readonly message: string;
  /** Suggested replacement for the range. */
  readonly suggestion?: string;
}

export interface ParsedQuery {
  /** Undefined if the input has an error or is unfinished. */
  readonly query: Query | undefined;
  readonly problems: readonly FindProblem[];
}

/** Maximum length of a search. */
const MAX_QUERY_CHARS = 2_000;
const MAX_DEPTH = 40;

type FieldToken = Extract<Token, { readonly type: 'field' }>;

/** Parses a search. With a vocabulary, it also reports names that do not occur in the trace. */
export function parseQuery(text: string, vocabulary?: Vocabulary): ParsedQuery {
  if (text.length > MAX_QUERY_CHARS) {
    const message = `a search can have at most ${MAX_QUERY_CHARS} characters`;
    return { query: undefined, problems: [{ severity: 'error', message, start: MAX_QUERY_CHARS, end: text.length }] };
  }
  const problems: FindProblem[] = [];
  const parser = createParser(lex(text), problems, vocabulary);
  const query = parser.whole();
  return { query: problems.some(({ severity }) => severity !== 'unknown') ? undefined : query, problems };
}

function createParser(tokens: readonly Token[], problems: FindProblem[], vocabulary: Vocabulary | undefined) {
  let at = 0;

  function parseAll(): Query {
    const parts: Query[] = [];
    while (at < tokens.length) {
      parts.push(parseOr(0));
      const rest = tokens[at];
      if (rest === undefined) break;
      at++;
      if (rest.type === 'close') report(rest, 'error', 'this bracket was not opened');
    }
    return joined('all', parts);
  }

  function parseOr(depth: number): Query {
    const parts = [parseAnd(depth)];
    while (tokens[at]?.type === 'or') {
      const or = tokens[at++]!;
      if (isEnd(tokens[at])) report(or, 'unfinished', 'a word is missing after “or”');
      parts.push(parseAnd(depth));
    }
    return joined('any', parts);
  }

  function parseAnd(depth: number): Query {
    const parts: Query[] = [];
    const first = tokens[at];
    if (first?.type === 'or')
      report(first, 'error', 'a word is missing before “or”. To search for “or” itself, put it in quotes');
    for (;;) {
      const token = tokens[at];
      if (token === undefined || token.type === 'close' || token.type === 'or') break;
      if (token.type === 'and') {
        at++;
        continue;
      }
      parts.push(parseTerm(depth));
    }
    return joined('all', parts);
  }

  function parseTerm(depth: number): Query {
    const token = tokens[at++]!;
    switch (token.type) {
      case 'not': {
        // Negations cancel out in pairs. A loop avoids deep recursion on a long run of them.
        let odd = true;
        while (tokens[at]?.type === 'not') {
          at++;
          odd = !odd;
        }
        if (isEnd(tokens[at])) {
          report(token, 'unfinished', 'a word is missing after “not”');
          return { is: 'everything' };
        }
        const operand = parseTerm(depth);
        return odd ? { is: 'not', of: operand } : operand;
      }
      case 'open': {
        if (depth >= MAX_DEPTH) {
          report(token, 'error', `brackets are nested more than ${MAX_DEPTH} levels deep`);
          at = tokens.length;
          return { is: 'everything' };
        }
        const inner = parseOr(depth + 1);
        if (tokens[at]?.type === 'close') at++;
        else report(token, 'unfinished', 'this bracket is not closed');
        return inner;
      }
      case 'field':
        return fieldOf(token);
      case 'text':
        return token.text === '' ? { is: 'everything' } : { is: 'text', text: token.text.toLowerCase() };
      default:
        return { is: 'everything' };
    }
  }

  function fieldOf(token: FieldToken): Query {
    const name = token.name.toLowerCase();
    if (token.value === '' && !token.quoted) {
      report(token, 'unfinished', `a value is missing after “${token.name}${token.sign}”`);
      return { is: 'everything' };
    }
    switch (name) {
      case 'kind':
        return withEquality(token, kindOf(token));
      case 'is':
        return withEquality(token, traitOf(token));
      case 'node': {
        checkName(token, vocabulary?.nodes, 'node');
        return withEquality(token, { is: 'node', name: patternOf(token) });
      }
      case 'type': {
        checkName(token, vocabulary?.types, 'message');
        return withEquality(token, { is: 'label', name: patternOf(token), messages: true });
      }
      case 'name':
      case 'label': {
        checkName(token, vocabulary?.names, 'name');
        return withEquality(token, { is: 'label', name: patternOf(token), messages: false });
      }
      case 't':
      case 'time':
        return { is: 'time', than: timeOf(token) };
      case 'i':
      case 'event':
        return { is: 'index', than: numberOf(token) };
      case 'from':
      case 'to': {
        checkName(token, vocabulary?.nodes, 'node');
        return { is: 'end', end: name, than: comparisonOf(token) };
      }
      default:
        return otherField(token, name);
    }
  }

  function otherField(token: FieldToken, name: string): Query {
    const path = name.split('.').filter((part) => part !== '');
    const last = path[path.length - 1]!;
    if (
      vocabulary !== undefined &&
      vocabulary.fields.length > 0 &&
      !vocabulary.fields.some((field) => field.toLowerCase() === last)
    ) {
      const closest = nearest(last, [...vocabulary.fields, ...FIXED_FIELDS]);
      const suggestion =
        closest === undefined ? undefined : token.name.slice(0, token.name.length - last.length) + closest;
      report(token.nameAt, 'unknown', `no field “${last}” was seen`, suggestion);
    }
    if (
      name === 'reason' &&
      token.op === '=' &&
      !token.value.includes('*') &&
      !(LOSE_REASONS as readonly string[]).includes(token.value.toLowerCase())
    ) {
      report(
        token.valueAt,
        'unknown',
        `messages are not lost for the reason “${token.value}”`,
        nearest(token.value, LOSE_REASONS),
      );
    }
    return { is: 'field', path, than: comparisonOf(token) };
  }

  function kindOf(token: FieldToken): Query {
    const pattern = patternOf(token);
    const codes = EVENT_KINDS.flatMap((kind, code) => (matchesGlob(pattern, kind) ? [code] : []));
    if (codes.length === 0)
      report(token.valueAt, 'error', `no kind “${token.value}”`, nearest(token.value, EVENT_KINDS));
    return { is: 'kind', codes };
  }

  function traitOf(token: FieldToken): Query {
    const value = token.value.toLowerCase();
    const trait = [...TRAITS, ...COMPARED_TRAITS].find((each) => each === value);
    if (trait !== undefined) {
      const needsComparison =
        vocabulary !== undefined && vocabulary.compared !== true && COMPARED_TRAITS.some((each) => each === trait);
      if (needsComparison) report(token.valueAt, 'unknown', `only in a comparison, an event can be “${token.value}”`);
      return { is: 'trait', trait };
    }
    const allowed = vocabulary?.compared === true ? [...TRAITS, ...COMPARED_TRAITS] : TRAITS;
    report(
      token.valueAt,
      'error',
      `an event cannot be “${token.value}”; it can be ${allowed.join(', ')}`,
      nearest(token.value, allowed),
    );
    return { is: 'everything' };
  }

  /** Applies `!=`, and rejects ordering operators, which names do not support. */
  function withEquality(token: FieldToken, query: Query): Query {
    if (token.op === '!=') return { is: 'not', of: query };
    if (token.op !== '=')
      report(
        token,
        'error',
        `“${token.name}” has no order; write ${token.name}:${token.value}`,
        `${token.name}:${token.value}`,
      );
    return query;
  }

  function timeOf(token: FieldToken): Comparison {
    const comparison = comparisonOf(token, true);
    if (comparison.number === undefined) {
      const bare = parseAmount(token.value) !== undefined;
      const message = bare
        ? `a time needs a unit: ${TIME_UNITS}`
        : 'a time is a number with a unit, such as 200ms or 1.5s';
      report(token.valueAt, 'error', message, bare ? `${token.value}ms` : undefined);
    }
    return comparison;
  }

  function numberOf(token: FieldToken): Comparison {
    const comparison = comparisonOf(token);
    if (comparison.number === undefined)
      report(token.valueAt, 'error', 'events are numbered from 0: write #14 or i:14');
    return comparison;
  }

  function comparisonOf(token: FieldToken, timeOnly = false): Comparison {
    const { op, value, quoted } = token;
    const text = value.toLowerCase();
    const range = quoted ? null : /^(.+?)\.\.(.+)$/.exec(value);
    const from = quoted ? undefined : parseAmount(range?.[1] ?? value);
    const upTo = range === null ? undefined : parseAmount(range[2]!);
    if (timeOnly && (from?.isTime === false || upTo?.isTime === false)) return { op, text };
    if (op === '=' || op === '!=') {
      if (range !== null)
        return from === undefined || upTo === undefined
          ? { op, text }
          : { op, text, number: from.value, upTo: upTo.value };
      return from === undefined ? { op, text } : { op, text, number: from.value };
    }
    if (from === undefined || range !== null) {
      if (!timeOnly)
        report(token.valueAt, 'error', `“${token.sign}” compares numbers: write 3, or a time such as 200ms`);
      return { op, text };
    }
    return { op, text, number: from.value };
  }

  /** Reports a name that does not occur in the trace. */
  function checkName(token: FieldToken, names: readonly string[] | undefined, noun: string): void {
    if (names === undefined || names.length === 0 || token.op !== '=') return;
    const pattern = patternOf(token);
    if (names.some((each) => matchesGlob(pattern, each.toLowerCase()))) return;
    // For a prefix of a name, suggest a wildcard instead of a spelling correction.
    const isPrefix = names.some((each) => each.toLowerCase().startsWith(pattern.text));
    report(
      token.valueAt,
      'unknown',
      `no ${noun} “${token.value}” in this trace`,
      isPrefix ? quoteSearchValue(`${token.value}*`) : nearest(token.value, names),
    );
  }

  function report({ start, end }: Span, severity: FindProblem['severity'], message: string, suggestion?: string): void {
    problems.push({ start, end, severity, message, ...(suggestion === undefined ? {} : { suggestion }) });
  }

  return { whole: parseAll };
}

const FIXED_FIELDS = ['kind', 'node', 'type', 'name', 'from', 'to', 'is'];

/** Quotes a value if necessary, so that it is lexed as one token. */
export function quoteSearchValue(value: string): string {
  return /^[^\s()"]+$/.test(value) ? value : `"${value.replace(/[\\"]/g, '\\$&')}"`;
}

function patternOf({ value }: FieldToken): { readonly text: string } {
  return { text: value.toLowerCase() };
}

function isEnd(token: Token | undefined): boolean {
  return token === undefined || token.type === 'close' || token.type === 'or';
}

function joined(is: 'all' | 'any', parts: readonly Query[]): Query {
  if (parts.length === 0) return { is: 'everything' };
  return parts.length === 1 ? parts[0]! : { is, of: parts };
}
