/** Finds where new blocks can follow an existing block without changing its lists, quotes and folds. */
import type { Token } from 'markdown-it';

export interface InsertionPoint {
  /** The zero-based line after which the new blocks go. */
  readonly line: number;
  /** Keeps the new blocks in the enclosing list item, so that the list continues after them. */
  readonly indent: string;
  /** The delimiter that a code block or a comment lacks. Without it, that block would contain the new ones. */
  readonly closer?: string | undefined;
}

const TAB_COLUMNS = 4;
/** More than four spaces after the marker start a code block. */
const LIST_MARKER = /^( *(?:[-+*]|\d{1,9}[.)]))( {1,4}(?=\S))?/;
const LIST_TOKEN = /^(?:bullet_list|ordered_list|list_item)_open$/;
const CONTAINER_TAG = /<(\/?)(?:details|div|section|blockquote|center|table)(?=[\s>])/gi;

/** Returns the outermost block of a line that is not a list, such as a paragraph or a whole quote. */
export function undividedBlockAt(tokens: readonly Token[], line: number): Token | undefined {
  return tokens.find((token) => containsLine(token, line) && !LIST_TOKEN.test(token.type));
}

/** Returns the point after a block, or after a line that is in no block. */
export function pointAfter(tokens: readonly Token[], lines: readonly string[], block: Token | number): InsertionPoint {
  if (typeof block === 'number') return pointAfterLine(tokens, lines, block);
  const [start, end] = block.map!;
  let line = end - 1;
  while (line > start && lines[line]!.trim() === '') line--;
  return { line, indent: indentAt(tokens, lines, start, block.level), closer: missingCloser(block) };
}

/** Returns 1 for each HTML container, such as a fold, that a token opens, and -1 for each one that it closes. */
export function containerTagsOf(token: Token): number[] {
  const html = (token.children ?? [token]).filter(({ type }) => type.startsWith('html_'));
  const tags = html.flatMap(({ content }) => [...content.replace(/<!--.*?(?:-->|$)/gs, '').matchAll(CONTAINER_TAG)]);
  return tags.map(([, slash]) => (slash === '' ? 1 : -1));
}

function pointAfterLine(tokens: readonly Token[], lines: readonly string[], line: number): InsertionPoint {
  // The empty last line of a file is in no block, even if the previous block is unclosed.
  const previous = undividedBlockAt(tokens, line - 1);
  if (previous !== undefined && missingCloser(previous) !== undefined) return pointAfter(tokens, lines, previous);
  return { line, indent: indentAt(tokens, lines, line, Infinity) };
}

function indentAt(tokens: readonly Token[], lines: readonly string[], line: number, level: number): string {
  const items = tokens.filter(
    (each) => each.type === 'list_item_open' && each.level < level && containsLine(each, line),
  );
  let column = 0;
  for (const { map } of items) {
    const [, marker = '', spaces = ' '] = LIST_MARKER.exec(withoutTabs(lines[map![0]]!).slice(column)) ?? [];
    column += marker.length + spaces.length;
  }
  return ' '.repeat(column);
}

export function missingCloser({ type, content, markup, map }: Token): string | undefined {
  if (type === 'html_block') return /^\s*<!--/.test(content) && !content.includes('-->') ? '-->' : undefined;
  if (type !== 'fence') return undefined;
  const contentLines = content.match(/[^\n]*\n|[^\n]+/g)?.length ?? 0;
  return map![1] - map![0] < contentLines + 2 ? markup : undefined;
}

function withoutTabs(line: string): string {
  return line.split('\t').reduce((text, part) => text + ' '.repeat(TAB_COLUMNS - (text.length % TAB_COLUMNS)) + part);
}

function containsLine({ map }: Token, line: number): boolean {
  return map !== null && map[0] <= line && line < map[1];
}
