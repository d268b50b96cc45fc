/** The saved state of the span tree, and of the sequence diagram of spans. */
import type { SavedFolds } from '../../../src/trace/span-report/tree-folds';

export const SPAN_VIEWS = ['auto', 'tree', 'timeline'] as const;
export type SpanView = (typeof SPAN_VIEWS)[number];

export interface TreeState {
  /** Whether the trace opens as a tree until the user chooses a view. */
  readonly isDefault: boolean;
  /** The scroll position. Undefined until the tree has been shown for the current focus. */
  readonly topPx?: number | undefined;
  /** The folds of the whole trace, and those of the last focus. */
  readonly folds?: SavedFolds | undefined;
  readonly focusFolds?: SavedFolds | undefined;
}

/** Returns the saved folds for a focus or for the whole trace, if there are any. */
export function savedFoldsOf(tree: TreeState, focusSpan: number | undefined): SavedFolds | undefined {
  if (focusSpan === undefined) return tree.folds;
  return tree.focusFolds?.focus === focusSpan ? tree.focusFolds : undefined;
}

export function readTreeState(stored: unknown): TreeState {
  const from = (stored ?? {}) as { readonly [K in keyof TreeState]?: unknown };
  const [folds, focusFolds] = [readFolds(from.folds), readFolds(from.focusFolds)];
  return {
    isDefault: from.isDefault === true,
    ...(typeof from.topPx === 'number' && from.topPx >= 0 && { topPx: from.topPx }),
    ...(folds && { folds }),
    ...(focusFolds && { focusFolds }),
  };
}

function readFolds(stored: unknown): SavedFolds | undefined {
  const { focus, spans, unfolded, partial } = (stored ?? {}) as { readonly [K in keyof SavedFolds]?: unknown };
  if (typeof focus !== 'number' || typeof spans !== 'number' || !Array.isArray(unfolded)) return undefined;
  const keysIn = (list: readonly unknown[]): number[] => list.filter((key) => typeof key === 'number');
  return { focus, spans, unfolded: keysIn(unfolded), ...(Array.isArray(partial) && { partial: keysIn(partial) }) };
}

/** The finding that the sequence diagram marks, and its opened folds. They apply to one root among this many spans. */
export interface IncidentState {
  readonly spans: number;
  readonly root: number;
  readonly finding: number | undefined;
  readonly opened: readonly number[];
}

export function readIncidentState(stored: unknown): IncidentState | undefined {
  const { spans, root, finding, opened } = (stored ?? {}) as { readonly [K in keyof IncidentState]?: unknown };
  if (typeof spans !== 'number' || typeof root !== 'number' || !Array.isArray(opened)) return undefined;
  const ids = opened.filter((id) => typeof id === 'number');
  return { spans, root, finding: typeof finding === 'number' ? finding : undefined, opened: ids };
}
