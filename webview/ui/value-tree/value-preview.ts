/**
 * Formats a value as one line of syntax-highlighted tokens. If the line is too long, unchanged children are omitted
 * before changed ones.
 */
import type { Plain } from '../../../src/trace/trace';
import { childCount, childrenOf, valuesEqual } from './value-diff';
import type { ValueChild } from './value-diff';
import { timeOf } from '../../../src/trace/labels/field-labels';
import { shortText, truncatedLine } from '../../../src/base/wording/text';

type TokenKind = 'name' | 'string' | 'number' | 'boolean' | 'null' | 'sign';

export interface PreviewToken {
  readonly text: string;
  readonly tone: TokenKind;
  readonly changed: boolean;
}

const STRING_LIMIT = 80;
const KEY_LIMIT = 40;

/**
 * Returns the tokens of a line of about `limit` characters. Changes are marked only if `compare` is true. The field
 * `name` can imply the unit of a number.
 */
export function previewTokens(
  value: Plain,
  before: Plain | undefined,
  compare: boolean,
  limit: number,
  name = '',
): PreviewToken[] {
  const line = new Line(limit);
  write(line, value, before, compare, 0, name);
  return line.tokens;
}

/** Joins tokens into plain text, for measuring and for screen readers. */
export function tokensText(tokens: readonly PreviewToken[]): string {
  return tokens.map((token) => token.text).join('');
}

class Line {
  readonly tokens: PreviewToken[] = [];
  length = 0;
  constructor(readonly limit: number) {}

  add(text: string, tone: TokenKind, changed = false): void {
    this.tokens.push({ text, tone, changed });
    this.length += text.length;
  }
  get remaining(): number {
    return this.limit - this.length;
  }
}

function write(
  line: Line,
  value: Plain,
  before: Plain | undefined,
  compare: boolean,
  depth: number,
  name: string,
): void {
  const differs = compare && (before === undefined || !valuesEqual(value, before));
  if (typeof value === 'string') {
    line.add(shortText(value, Math.max(8, Math.min(STRING_LIMIT, line.remaining))), 'string', differs);
  } else if (value === null || typeof value !== 'object') {
    line.add(
      timeOf(name, value) ?? String(value),
      value === null ? 'null' : typeof value === 'number' ? 'number' : 'boolean',
      differs,
    );
  } else {
    const list = Array.isArray(value);
    const size = childCount(value);
    if (size === 0) line.add(list ? '[]' : '{}', 'sign', differs);
    else if (depth >= 3) line.add(list ? `[${size}]` : `{${size}}`, 'sign', differs);
    else writeChildren(line, childrenOf(value, before), list, compare, depth);
  }
}

function writeChildren(
  line: Line,
  children: readonly ValueChild[],
  list: boolean,
  compare: boolean,
  depth: number,
): void {
  line.add(list ? '[' : '{', 'sign');
  const changedChild = (child: ValueChild): boolean =>
    compare && (child.before === undefined || !valuesEqual(child.value, child.before));
  let changesLeft = compare ? children.reduce((count, child) => count + (changedChild(child) ? 1 : 0), 0) : 0;
  let skipped = false;
  let written = 0;
  for (const child of children) {
    const marked = changesLeft > 0 && changedChild(child);
    if (marked) changesLeft -= 1;
    // Reserve space for later changed children.
    const available = line.remaining - (changesLeft > 0 && !marked ? 24 : 6);
    if (available < (written === 0 ? 0 : 8) && !(marked && written < 12 && line.remaining > -40)) {
      if (!skipped) {
        if (written > 0) line.add(', ', 'sign');
        line.add('…', 'sign');
        written += 1;
      }
      skipped = true;
      if (changesLeft === 0) break;
      continue;
    }
    if (written > 0) line.add(', ', 'sign');
    if (!list) {
      line.add(truncatedLine(child.name, KEY_LIMIT), 'name', marked);
      line.add(': ', 'sign');
    } else if (skipped) {
      line.add(`${child.name}: `, 'sign');
    }
    skipped = false;
    write(line, child.value, child.before, compare, depth + 1, list ? '' : child.name);
    written += 1;
  }
  line.add(list ? ']' : '}', 'sign');
}
