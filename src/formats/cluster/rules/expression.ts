/**
 * Regular expressions of pattern files. They run on the bounded matcher, because they are untrusted. That matcher is
 * slow, so it sees only the lines that contain a literal part of the expression.
 */
import { createMatcher } from '../../../base/regex/match';
import { isPatternError, parsePattern } from '../../../base/regex/parse';
import type { Node, PatternError } from '../../../base/regex/parse';

/** The text of each named group. It is empty for a group that did not participate. */
export type Groups = { readonly [name: string]: string };

export interface Expression {
  readonly names: readonly string[];
  /** Every match contains one of these texts. They include '' if no literal is required. */
  readonly literals: readonly string[];
  /** Total number of matcher steps so far. */
  readonly steps: number;
  /** Number of lines on which the matcher reached its limit. They count as not matched. */
  readonly abandoned: number;
  first(line: string): Groups | undefined;
  all(line: string): Groups[];
}

/** Only this much of a line is matched. */
export const MAX_CHARS = 16_000;
const MAX_STEPS_PER_LINE = 500_000;
const MAX_MATCHES = 100;

export function compileExpression(source: string): Expression | PatternError {
  const pattern = parsePattern(source);
  if (isPatternError(pattern)) return pattern;
  const matcher = createMatcher(pattern);
  if (matcher === undefined) return { offset: 0, message: 'the counts in braces make the expression too large' };
  const { names } = matcher;
  const literals = requiredLiterals(pattern.root);
  let abandoned = 0;
  const find = (line: string, from: number): { readonly groups: Groups; readonly end: number } | undefined => {
    const text = line.slice(0, MAX_CHARS);
    const match = matcher.find(text, from, text.length, MAX_STEPS_PER_LINE);
    if (match === 'too long') abandoned++;
    if (match === 'too long' || match === undefined) return undefined;
    const groups = Object.fromEntries(names.map((name) => [name, match.group(name) ?? '']));
    return { groups, end: Math.max(match.end, match.start + 1) };
  };
  return {
    names,
    literals,
    get steps() {
      return matcher.steps;
    },
    get abandoned() {
      return abandoned;
    },
    first: (line) => (literals.some((literal) => line.includes(literal)) ? find(line, 0)?.groups : undefined),
    all(line) {
      const found: Groups[] = [];
      for (let match = find(line, 0); match !== undefined && found.length < MAX_MATCHES;) {
        found.push(match.groups);
        match = match.end < Math.min(line.length, MAX_CHARS) ? find(line, match.end) : undefined;
      }
      return found;
    },
  };
}

/** Compiles an expression that the parser of pattern files has validated. */
export function validExpression(source: string): Expression {
  const expression = compileExpression(source);
  if ('message' in expression) throw new Error(`invalid expression ${source}: ${expression.message}`);
  return expression;
}

/** Of the sets of texts that a match must contain one of, returns the set whose shortest text is longest. */
function requiredLiterals(node: Node): readonly string[] {
  switch (node.kind) {
    case 'choice':
      return node.options.flatMap(requiredLiterals);
    case 'group':
      return requiredLiterals(node.body);
    case 'repeat':
      return node.min > 0 ? requiredLiterals(node.body) : [''];
    case 'sequence': {
      const shortest = (texts: readonly string[]): number => Math.min(...texts.map(({ length }) => length));
      let best: readonly string[] = [''];
      let run = '';
      for (const item of node.items) {
        const character = characterOf(item);
        run = character === undefined ? '' : run + character;
        const texts = character === undefined ? requiredLiterals(item) : [run];
        if (shortest(texts) > shortest(best)) best = texts;
      }
      return best;
    }
    default:
      return [characterOf(node) ?? ''];
  }
}

function characterOf(node: Node): string | undefined {
  if (node.kind !== 'set' || node.set.negated || node.set.ranges.length !== 1) return undefined;
  const [first, last] = node.set.ranges[0]!;
  return first === last ? String.fromCharCode(first) : undefined;
}
