/**
 * Converts a semantic change of a scenario into one text edit, at the position where an author would make it.
 *
 * This module knows nothing about faults or networks: a change addresses a value by its path, and the schema determines
 * how that value is written.
 */
import type { Model } from '../../kernel/api/model';
import type { ScenarioValue } from '../schema/scenario';
import { entryAt } from '../parse/yaml-tree';
import type { Entry, ListTree, MapTree, Tree } from '../parse/yaml-tree';
import type { Change } from './change';
import { insertInBrackets, removeFromBrackets } from './flow-style';
import type { Gap } from './block-style';
import { blockEntryEnd, hasComments, insertEntry, insertLine, removeEntryLines, removeLine } from './block-style';
import { columnOf, endOfLines, isBlock, lineBefore, lineEnd } from './text-lines';
import type { SourceDocument } from './document';
import { renderAfterKey, dashOf, renderFlow, renderListItem, renderFlowPair, sectionOf } from './render';
import type { RenderHints } from './render';
import { keyText } from './scalar';
import { minimizeEdit } from './text-edit';
import type { TextEdit } from './text-edit';
import { keysOf, shapeAt, toOutputNode } from './written';
import type { Path, OutputNode } from './written';

/**
 * Returns the edit, or undefined if the path cannot be located in the text. `value` must have been parsed from `doc`.
 */
export function changeToEdit(
  doc: SourceDocument,
  value: ScenarioValue,
  model: Model,
  change: Change,
): TextEdit | undefined {
  const edit = change.do === 'remove' ? removeAt(doc, change.path) : writeValue(doc, value, model, change);
  return edit && minimizeEdit(doc.text, edit);
}

/** Writes a value at its path, creating any missing parent collections. */
function writeValue(
  doc: SourceDocument,
  value: ScenarioValue,
  model: Model,
  change: Exclude<Change, { readonly do: 'remove' }>,
): TextEdit | undefined {
  const fullPath = change.do === 'insert' ? [...change.path, change.at] : change.path;
  let tree: Tree = doc.root;
  for (let depth = 0; depth < fullPath.length; depth++) {
    const step = fullPath[depth]!;
    const path = fullPath.slice(0, depth + 1);
    const child = childOf(tree, step);
    const isLast = depth === fullPath.length - 1;
    if (!isLast && child !== undefined && !isEmpty(child)) {
      tree = child;
      continue;
    }
    const nested = fullPath
      .slice(depth + 1)
      .reduceRight<unknown>((inner, key) => (typeof key === 'number' ? [inner] : { [key]: inner }), change.value);
    const node = toOutputNode(shapeAt(path, value, model), nested, model, parentOf(value, path));
    const keys = keysOf(shapeAt(fullPath.slice(0, depth), value, model));
    if (typeof step === 'number') return tree.kind === 'list' ? putItem(doc, tree, step, node, path) : undefined;
    return tree.kind === 'map' ? putEntry(doc, tree, step, node, path, keys) : undefined;
  }
  return undefined;
}

function putItem(doc: SourceDocument, list: ListTree, index: number, node: OutputNode, path: Path): TextEdit {
  const { text, style } = doc;
  const neighbour = list.items[index - 1] ?? list.items[0];
  const block = isBlock(text, list);
  const hints: RenderHints = { example: neighbour, ...sectionOf(path), inBrackets: !block };
  if (block) {
    const column = columnOf(text, list.span.start);
    return insertLine(
      doc,
      list,
      index,
      renderListItem(doc, node, hints, column, dashOf(text, list), valueColumn(text, list)),
    );
  }
  const pad = node.kind === 'map' ? style.bracketMapPad : style.bracketPad;
  return insertInBrackets(
    doc,
    list.span,
    list.items.map(({ span }) => span),
    index,
    renderFlow(doc, node, neighbour),
    pad,
  );
}

function putEntry(
  doc: SourceDocument,
  map: MapTree,
  key: string,
  node: OutputNode,
  path: Path,
  keys: readonly string[],
): TextEdit | undefined {
  const { text, style } = doc;
  const block = isBlock(text, map);
  const existing = entryAt(map, key);
  const hints: RenderHints = { example: existing?.value, ...sectionOf(path), inBrackets: !block };
  if (existing !== undefined) return replace(doc, existing, node, hints);
  const precedingKeys = new Set(
    keys.includes(key) ? keys.slice(0, keys.indexOf(key)) : map.entries.map((entry) => entry.key),
  );
  if (block) {
    const column = columnOf(text, map.entries[0]!.keySpan.start);
    return insertEntry(
      doc,
      map,
      precedingKeys,
      `${keyText(key, style)}:${renderAfterKey(doc, node, hints, column)}`,
      gapFor(path, node),
    );
  }
  const parts = map.entries.map(spanOf);
  const index = map.entries.findLastIndex((entry) => precedingKeys.has(entry.key)) + 1;
  return insertInBrackets(doc, map.span, parts, index, renderFlowPair(doc, key, node), style.bracePad);
}

function replace(doc: SourceDocument, entry: Entry, node: OutputNode, hints: RenderHints): TextEdit | undefined {
  const { text } = doc;
  const { keySpan, value } = entry;
  const column = columnOf(text, keySpan.start);
  if (isEmpty(value)) {
    // An empty section may contain comments. Block content goes after them, flow content directly after the colon.
    const next = renderAfterKey(doc, node, { ...hints, example: undefined }, column);
    if (value.span.end > value.span.start) {
      const rest = text.slice(value.span.end, lineEnd(text, value.span.end));
      const colon = colonEnd(text, keySpan.end);
      const isCommented = text.slice(colon, value.span.start).includes('#');
      // After a comment, the block content starts at the line of the empty brackets.
      const start = isCommented ? lineBefore(text, value.span.start) : colon;
      if (/^\s/.test(next) && !next.startsWith(' ') && rest.trim() === '')
        return { start, end: value.span.end, text: next };
      return { ...value.span, text: renderFlow(doc, node) };
    }
    const colon = colonEnd(text, keySpan.end);
    if (next.startsWith(' ')) return { start: colon, end: colon, text: next };
    const end = endOfLines(text, colon, column);
    return { start: end, end, text: next };
  }
  if (value.kind === 'scalar' && hints.inBrackets === false) {
    const colon = colonEnd(text, keySpan.end);
    const next = renderAfterKey(doc, node, hints, column);
    // The span of a block scalar includes its final newline, which must be kept.
    const block = /^[|>]/.test(text.slice(value.span.start, value.span.start + 1));
    const end = block
      ? value.span.start + text.slice(value.span.start, value.span.end).trimEnd().length
      : value.span.end;
    if (block || next.includes('\n')) {
      if (text.slice(colon, value.span.start).includes('#')) return undefined;
      // A trailing comment stays on the first line, because the following lines are scalar content.
      const first = text.slice(block ? value.span.start : end, lineEnd(text, block ? value.span.start : end));
      const comment = /[ \t]+#.*/.exec(first)?.[0] ?? '';
      const head = /^ [|>]\S*/.exec(next)?.[0] ?? next;
      return { start: colon, end: block ? end : end + comment.length, text: head + comment + next.slice(head.length) };
    }
  }
  const oneLine = renderFlow(doc, node, value);
  if (!isBlock(text, value)) return { ...value.span, text: oneLine };
  const rendered = renderAfterKey(doc, node, hints, column, columnOf(text, value.span.start) - column);
  const colon = colonEnd(text, keySpan.end);
  const between = text.slice(colon, value.span.start);
  if (between.includes('#')) return { ...value.span, text: rendered.trimStart() };
  return { start: colon, end: value.span.end, text: rendered };
}

/** A top-level section gets a blank line if the other sections have one; a scalar only if every key has one. */
function gapFor(path: Path, node: OutputNode): Gap {
  if (path.length > 1) return 'none';
  return node.kind === 'map' || node.kind === 'list' ? 'as-next' : 'as-both';
}

function removeAt(doc: SourceDocument, path: Path): TextEdit | undefined {
  const { text, root } = doc;
  const ancestors: Tree[] = [root];
  for (const step of path) {
    const child: Tree | undefined = childOf(ancestors.at(-1)!, step);
    if (child === undefined) return undefined;
    ancestors.push(child);
  }
  // Also remove parents that would become empty, unless they contain a comment.
  let depth = path.length;
  while (depth > 1 && typeof path[depth - 2] === 'string' && sizeOf(ancestors[depth - 1]!) === 1) {
    const entry = entryAt(ancestors[depth - 2], path[depth - 2] as string);
    if (entry === undefined || hasComments(text, entry)) break;
    depth--;
  }
  const container = ancestors[depth - 1]!;
  const step = path[depth - 1]!;
  const block = isBlock(text, container);
  if (container.kind === 'list' && typeof step === 'number') {
    return block
      ? removeLine(doc, container, step)
      : removeFromBrackets(
          doc,
          container.span,
          container.items.map(({ span }) => span),
          step,
        );
  }
  if (container.kind !== 'map') return undefined;
  const index = container.entries.findIndex(({ key }) => key === step);
  return block
    ? removeEntryLines(doc, container, index, depth === 1)
    : removeFromBrackets(doc, container.span, container.entries.map(spanOf), index);
}

function childOf(tree: Tree, step: string | number): Tree | undefined {
  if (typeof step === 'number') return tree.kind === 'list' ? tree.items[step] : undefined;
  return entryAt(tree, step)?.value;
}

function sizeOf(tree: Tree): number {
  return tree.kind === 'list' ? tree.items.length : tree.kind === 'map' ? tree.entries.length : 0;
}

function isEmpty(tree: Tree): boolean {
  return tree.kind === 'scalar' ? tree.value === null : sizeOf(tree) === 0;
}

function spanOf(entry: Entry): { readonly start: number; readonly end: number } {
  return { start: entry.keySpan.start, end: blockEntryEnd(entry) };
}

function parentOf(value: ScenarioValue, path: Path): unknown {
  return path
    .slice(0, -1)
    .reduce<unknown>(
      (parent, step) => (parent as { readonly [step: string | number]: unknown } | undefined)?.[step],
      value,
    );
}

function colonEnd(text: string, keyEnd: number): number {
  const colon = text.indexOf(':', keyEnd);
  return colon < 0 ? keyEnd : colon + 1;
}

/** Returns the column of the values if a list of single-key items aligns them despite keys of different length. */
function valueColumn(text: string, list: ListTree): number | undefined {
  const columns = new Set<number>();
  const lengths = new Set<number>();
  for (const item of list.items) {
    const only = item.kind === 'map' && item.entries.length === 1 && isBlock(text, item) ? item.entries[0]! : undefined;
    if (only === undefined || isBlock(text, only.value)) return undefined;
    columns.add(columnOf(text, only.value.span.start));
    lengths.add(only.keySpan.end - only.keySpan.start);
  }
  return columns.size === 1 && lengths.size > 1 ? [...columns][0] : undefined;
}
