/**
 * Inserts and removes entries and items of block-style maps and lists.
 *
 * A new line is appended to the previous line, not prepended to the next one. Comments above the next item then stay
 * with it, and a file without a final newline does not gain one.
 */
import type { Entry, ListTree, MapTree } from '../parse/yaml-tree';
import {
  columnOf,
  endOfLines,
  isBlankLine,
  isCommentLine,
  isFirstOnLine,
  lineBefore,
  lineEnd,
  lineStart,
  nextLine,
  spaces,
} from './text-lines';
import type { SourceDocument } from './document';
import type { TextEdit } from './text-edit';

/** Inserts an item (its text starting at the dash) at `index`. */
export function insertLine({ text, style }: SourceDocument, list: ListTree, index: number, item: string): TextEdit {
  const column = columnOf(text, list.span.start);
  const before = list.items[index - 1];
  if (before !== undefined) {
    const end = endOfLines(text, before.span.end, column);
    return { start: end, end, text: style.eol + spaces(column) + item };
  }
  // Comments above the first item belong to that item, so insert above them.
  let above = lineBefore(text, list.span.start);
  let commented = false;
  while (above >= 0 && isCommentLine(text, above)) {
    commented = true;
    above = lineBefore(text, above);
  }
  if (commented && above >= 0) return { start: above, end: above, text: style.eol + spaces(column) + item };
  const { start } = list.span;
  return { start, end: start, text: item + style.eol + spaces(column) };
}

/** Removes an item, including its trailing comment. */
export function removeLine({ text }: SourceDocument, list: ListTree, index: number): TextEdit {
  const column = columnOf(text, list.span.start);
  const { start, end } = list.items[index]!.span;
  let dash = lineStart(text, start);
  while (dash > list.span.start && !isDash(text, dash, column)) dash = lineStart(text, lineBefore(text, dash));
  return deleteLines(text, dash, end);
}

/**
 * When a blank line precedes a new entry: never, if one follows the insertion point, or if the previous entry has one
 * on both sides.
 */
export type Gap = 'none' | 'as-next' | 'as-both';

/** Inserts an entry (its text starting at the key) after the last present key of `precedingKeys`, or else first. */
export function insertEntry(
  { text, style }: SourceDocument,
  map: MapTree,
  precedingKeys: ReadonlySet<string>,
  entry: string,
  gap: Gap,
): TextEdit {
  const first = map.entries[0]!;
  const column = columnOf(text, first.keySpan.start);
  const index = map.entries.findLastIndex(({ key }) => precedingKeys.has(key));
  if (index < 0)
    return { start: first.keySpan.start, end: first.keySpan.start, text: entry + style.eol + spaces(column) };
  const end = endOfLines(text, blockEntryEnd(map.entries[index]!), column);
  const needsBlankLine =
    gap !== 'none' && hasGap(text, map, index) && (gap === 'as-next' || index === 0 || hasGap(text, map, index - 1));
  return { start: end, end, text: (needsBlankLine ? style.eol : '') + style.eol + spaces(column) + entry };
}

/** Removes an entry. At the top level, it also removes one of two blank lines that would become adjacent. */
export function removeEntryLines({ text }: SourceDocument, map: MapTree, index: number, isTop: boolean): TextEdit {
  const entry = map.entries[index]!;
  const { start } = entry.keySpan;
  const end = blockEntryEnd(entry);
  // The first key of a list item shares its line with the dash.
  const next = map.entries[index + 1];
  if (!isFirstOnLine(text, start)) return { start, end: next?.keySpan.start ?? end, text: '' };
  const edit = deleteLines(text, start, isTop ? endOfLines(text, end, columnOf(text, start)) : end);
  const above = lineBefore(text, edit.start);
  const blankAbove = above >= 0 && edit.end > edit.start && isBlankLine(text, above);
  if (!isTop || !blankAbove || (edit.end < text.length && !isBlankLine(text, edit.end))) return edit;
  return { ...edit, start: lineStart(text, above) };
}

/** Whether removing the entry would delete a comment, other than the trailing comment of its only item. */
export function hasComments(text: string, entry: Entry): boolean {
  const { value, keySpan } = entry;
  const only = value.kind === 'list' ? value.items[0] : value.kind === 'map' ? value.entries[0]?.value : undefined;
  const end = blockEntryEnd(entry);
  const all = endOfLines(text, end, columnOf(text, keySpan.start));
  const head = text.slice(
    keySpan.end,
    value.kind === 'scalar' ? value.span.start : Math.max(value.span.start, keySpan.end),
  );
  const inside =
    only === undefined ? '' : text.slice(value.span.start, only.span.start) + text.slice(only.span.end, end);
  return head.includes('#') || inside.includes('#') || all > lineEnd(text, end);
}

/** Returns the end offset of an entry's value, or of its colon if it has no value. */
export function blockEntryEnd({ keySpan, value }: Entry): number {
  return value.span.end > keySpan.end ? value.span.end : keySpan.end + 1;
}

/** Whether a blank line separates the entry from the next one, or from the previous one if it is the last. */
function hasGap(text: string, map: MapTree, index: number): boolean {
  const next = map.entries[index + 1];
  if (next !== undefined) return hasBlankLine(text, blockEntryEnd(map.entries[index]!), next.keySpan.start);
  const previous = map.entries[index - 1];
  return previous !== undefined && hasBlankLine(text, blockEntryEnd(previous), map.entries[index]!.keySpan.start);
}

function hasBlankLine(text: string, from: number, to: number): boolean {
  return /\n[ \t]*\r?\n/.test(text.slice(lineEnd(text, from), to));
}

function deleteLines(text: string, from: number, to: number): TextEdit {
  const start = lineStart(text, from);
  const end = nextLine(text, to);
  if (end < text.length || lineEnd(text, to) < end) return { start, end, text: '' };
  // The deleted line had no final newline, so remove the newline of the previous line.
  const above = lineBefore(text, start);
  return { start: above < 0 ? start : above, end, text: '' };
}

function isDash(text: string, line: number, column: number): boolean {
  const index = line + column + (line === 0 && text.startsWith('\ufeff') ? 1 : 0);
  return text[index] === '-' && /^\s*$/.test(text.slice(line, index));
}
