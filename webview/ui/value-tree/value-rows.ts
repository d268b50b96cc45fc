/**
 * Flattens a record into the rows of a tree, with expansion, truncation of long lists and change marks. It is pure, so
 * that large values can be tested without a DOM.
 */
import type { Plain, PlainObject } from '../../../src/trace/trace';
import { timeOf } from '../../../src/trace/labels/field-labels';
import { shortText, truncatedLine } from '../../../src/base/wording/text';
import { childCount, childrenOf, countRemoved, valuesEqual } from './value-diff';
import type { ValueChild } from './value-diff';
import { previewTokens, tokensText } from './value-preview';
import type { PreviewToken } from './value-preview';

/** `inside`: a descendant changed. */
export type ChangeMark = 'none' | 'changed' | 'added' | 'inside';

export interface ValueRow {
  /** Unique, and stable across steps. */
  readonly path: string;
  /** 1-based. */
  readonly depth: number;
  readonly name: string;
  readonly tokens: readonly PreviewToken[];
  readonly mark: ChangeMark;
  /** Short text of the previous value, if the value was replaced. */
  readonly previousText?: string;
  /** Number of children that were removed; absent if none. */
  readonly removed?: number;
  readonly expandable: boolean;
  readonly open: boolean;
  /** The full text of an expanded long string. */
  readonly full?: string;
  /** Set on a placeholder row: the number of omitted children that it represents. */
  readonly hidden?: number;
  /** 1-based position among `size` siblings. */
  readonly position: number;
  readonly size: number;
}

export interface RowsOptions {
  /** The record at the previous step. If absent, `changed` determines the marks. */
  readonly previous?: PlainObject;
  /** Top-level fields to mark when there is no `previous`. */
  readonly changed?: readonly string[];
  /** Returns whether a row is expanded, given the default for it. */
  readonly isOpen: (path: string, suggested: boolean) => boolean;
  /** Returns the number of children to show for a list or record. */
  readonly shown: (path: string) => number;
  /** Approximate number of characters available for a value. */
  readonly maxChars: number;
}

/** Number of children shown of a long list until the user expands it: the first few, the last few and any changes. */
export const DEFAULT_CHILD_LIMIT = 12;
/** The limit for brief trees, when many are shown together. */
export const BRIEF_CHILD_LIMIT = 6;
/** Strings up to this length fit even a narrow panel, so they are not expandable. */
const MAX_INLINE_STRING = 24;
/** Records with a preview up to this length are collapsed by default. */
const MAX_INLINE_PREVIEW = 44;
const MAX_DEPTH = 24;

/** Returns the rows of a record in depth-first order. */
export function valueRows(record: PlainObject, options: RowsOptions): ValueRow[] {
  const rows: ValueRow[] = [];
  const { previous } = options;
  for (const { child, position, size } of withPositions(childrenOf(record, previous))) {
    const isListedAsChanged = previous === undefined && (options.changed?.includes(child.name) ?? false);
    addRow(rows, child, '', 1, position, size, previous !== undefined, isListedAsChanged, options);
  }
  return rows;
}

function addRow(
  rows: ValueRow[],
  child: ValueChild,
  parent: string,
  depth: number,
  position: number,
  size: number,
  compare: boolean,
  isListedAsChanged: boolean,
  options: RowsOptions,
): void {
  const path = `${parent}/${child.name.replace(/~/g, '~0').replace(/\//g, '~1')}`;
  const { value, before } = child;
  const children = childCount(value);
  const long = typeof value === 'string' && value.length > MAX_INLINE_STRING;
  const expandable = (children > 0 && depth < MAX_DEPTH) || long;
  const tokens = previewTokens(value, before, compare, options.maxChars, child.name);
  const suggested = depth === 1 && children > 0 && tokensText(tokens).length > MAX_INLINE_PREVIEW;
  const open = expandable && options.isOpen(path, suggested);
  const mark = isListedAsChanged ? 'changed' : compare ? markOf(value, before) : 'none';
  rows.push({
    path,
    depth,
    name: child.name,
    tokens: open && children > 0 ? summary(value, children) : tokens,
    mark,
    removed: mark === 'inside' ? countRemoved(value, before) || undefined : undefined,
    previousText:
      mark === 'changed' && before !== undefined ? (timeOf(child.name, before) ?? shortText(before, 32)) : undefined,
    expandable,
    open,
    full: open && long ? value : undefined,
    position,
    size,
  });
  if (!open || children === 0) return;
  const all = childrenOf(value, before);
  const picked = selectChildren(all, options.shown(path), compare);
  for (const { child: inner, position: innerPosition, size: innerSize } of withPositions(all)) {
    const gap = picked.gapBefore.get(innerPosition - 1);
    if (gap !== undefined) rows.push(gapRow(path, depth + 1, gap, innerPosition, innerSize));
    if (picked.has(innerPosition - 1))
      addRow(rows, inner, path, depth + 1, innerPosition, innerSize, compare, false, options);
  }
}

function markOf(value: Plain, before: Plain | undefined): ChangeMark {
  if (before === undefined) return 'added';
  if (valuesEqual(value, before)) return 'none';
  const bothRecords = childCount(value) > 0 && childCount(before) > 0 && Array.isArray(value) === Array.isArray(before);
  return bothRecords ? 'inside' : 'changed';
}

function summary(value: Plain, children: number): PreviewToken[] {
  const noun = Array.isArray(value) ? (children === 1 ? 'entry' : 'entries') : children === 1 ? 'field' : 'fields';
  return [{ text: `${children} ${noun}`, tone: 'sign', changed: false }];
}

function gapRow(path: string, depth: number, hidden: number, position: number, size: number): ValueRow {
  // Names practically never contain NUL, so this path is unique.
  return {
    path: `${path}\u0000${position}`,
    depth,
    name: '',
    tokens: [],
    mark: 'none',
    expandable: true,
    open: false,
    hidden,
    position,
    size,
  };
}

/** Selects the children of a long list to show, and counts the omitted ones before each of them. */
function selectChildren(children: readonly ValueChild[], shown: number, compare: boolean) {
  const count = children.length;
  const gapBefore = new Map<number, number>();
  if (count <= shown) return { has: () => true, gapBefore };
  const tail = Math.ceil(shown * 0.4);
  const head = Math.max(1, shown - tail - 1);
  const extra = new Set<number>();
  for (let i = head; compare && i < count - tail && extra.size < 6; i++) {
    const child = children[i]!;
    if (child.before === undefined || !valuesEqual(child.value, child.before)) extra.add(i);
  }
  const kept = (i: number): boolean => i < head || i >= count - tail || extra.has(i);
  // Show a single entry instead of a placeholder, which would take the same space.
  const has = (i: number): boolean => kept(i) || (kept(i - 1) && kept(i + 1));
  let omitted = 0;
  for (let i = 0; i < count; i++) {
    if (!has(i)) {
      omitted += 1;
    } else if (omitted > 0) {
      gapBefore.set(i, omitted);
      omitted = 0;
    }
  }
  return { has, gapBefore };
}

function* withPositions(
  children: readonly ValueChild[],
): Generator<{ child: ValueChild; position: number; size: number }> {
  for (let i = 0; i < children.length; i++) yield { child: children[i]!, position: i + 1, size: children.length };
}

/** Formats a field name for display. Names come from files, and may be long or contain control characters. */
export function rowName(name: string): string {
  return truncatedLine(name, 60);
}
