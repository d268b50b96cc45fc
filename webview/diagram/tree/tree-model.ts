/** The state of the span tree in a view: its rows, its folds and its current row. It has no DOM. */
import type { Explanation } from '../../../src/trace/span-report/explanation';
import type { SpanSelection } from '../../../src/trace/span-report/selection';
import {
  firstFolds,
  positionOf,
  restoreFolds,
  rowOfSelection,
  saveFolds,
  unfoldAncestors,
  visibleRows,
} from '../../../src/trace/span-report/tree-folds';
import type { Unfolded } from '../../../src/trace/span-report/tree-folds';
import { childRows, isWithin, treeRowsOf } from '../../../src/trace/span-report/tree-rows';
import type { TreeRows } from '../../../src/trace/span-report/tree-rows';
import type { Store } from '../../store/store';
import { savedFoldsOf } from '../../store/span-view';

export interface TreeModel {
  readonly rows: TreeRows;
  readonly unfolded: Unfolded;
  /** The visible rows. A change of the folds replaces the array. */
  readonly visible: Int32Array;
  /** The position in `visible` of the selection, or else of the current step. A folded row represents its spans. */
  readonly current: number;
  select(row: number): void;
  toggle(row: number): void;
  /** Unfolds the ancestors of the selection. */
  revealSelection(): void;
}

/** Applies the saved folds, or else those of the first view for a window of `windowRows`. */
export function createTreeModel(store: Store, explanation: Explanation, windowRows: number): TreeModel {
  const rows = treeRowsOf(explanation);
  const saved = savedFoldsOf(store.view.tree, store.view.focusSpan);
  const unfolded = saved === undefined ? firstFolds(rows, windowRows) : restoreFolds(rows, saved, windowRows);
  let visible: Int32Array;
  /** The row that the user selected last. A selection alone cannot tell a group from its first member. */
  let chosen: { readonly selection: SpanSelection; readonly row: number } | undefined;
  applyFolds();

  return {
    rows,
    unfolded,
    get visible() {
      return visible;
    },
    get current() {
      return positionOf(visible, currentRow());
    },
    select,
    toggle(row) {
      if (rows.childCount[row] === 0) return;
      unfolded[row] = 1 - unfolded[row]!;
      applyFolds();
      const current = currentRow();
      if (unfolded[row] === 0 && current !== row && isWithin(rows, current, row)) select(row);
    },
    revealSelection() {
      const row = currentRow();
      if (visible[positionOf(visible, row)] === row) return;
      unfoldAncestors(rows, unfolded, row);
      applyFolds();
    },
  };

  function currentRow(): number {
    const { spanSelection: selection, step } = store;
    if (selection !== undefined && selection === chosen?.selection) return chosen.row;
    const row = selection === undefined ? rows.rowOf[explanation.spanOfEvent[step]!] : rowOfSelection(rows, selection);
    // An event of the caller of a focused span has no row.
    return Math.max(0, row ?? 0);
  }

  function select(row: number): void {
    const members = rows.isGroup[row] === 1 ? childRows(rows, row) : [row];
    chosen = { selection: { spans: members.map((member) => rows.span[member]!) }, row };
    store.selectSpans(chosen.selection);
  }

  function applyFolds(): void {
    visible = visibleRows(rows, unfolded);
    const folds = saveFolds(rows, unfolded);
    const { tree } = store.view;
    store.persistView({ tree: folds.focus < 0 ? { ...tree, folds } : { ...tree, focusFolds: folds } });
  }
}
