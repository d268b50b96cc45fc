/** The selected spans of a span trace. The selection is saved in the view state, and lasts until the next step. */
import { runToEnd } from '../../../src/base/job';
import { focusOn, isInFocus } from '../../../src/trace/span-report/focus';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { findingSelection, initialSelection, rowSelection, timeRows } from '../../../src/trace/span-report/selection';
import type { SpanSelection } from '../../../src/trace/span-report/selection';
import { treeRowsOf } from '../../../src/trace/span-report/tree-rows';
import { stepSelection } from '../../../src/trace/story/span-steps';
import { setFocus } from './span-focus';
import type { CurrentStep } from '../steps/current-step';
import type { StoreState } from '../store-state';
import { DEFAULT_VIEW } from '../view/view-state';
import type { SavedSelection } from '../view/view-state';
import type { VisibilityController } from '../visibility/hidden';

/** Goes to the event `at`, by default to the first one of the first span. */
export function selectSpans(state: StoreState, current: CurrentStep, selection: SpanSelection, at?: number): void {
  const spans = state.run?.explanation?.spans;
  const [span] = selection.spans;
  if (spans === undefined || span === undefined) return;
  // A span without events, such as one without times, leaves the step unchanged.
  const event = at ?? spans.firstEvent[span] ?? -1;
  current.goTo(event < 0 ? state.step : event, { selection, saved: savedOf(selection, span) });
}

/** Selects the new root. A wider focus selects the previous root instead, so that the user keeps their place. */
export function explainFrom(state: StoreState, hidden: VisibilityController, current: CurrentStep, span: number): void {
  const previous = state.run?.explanation;
  if (previous === undefined || span === previous.root) return;
  setFocus(state, hidden, span);
  const isWider = previous.focus !== undefined && isInFocus(state.run!.explanation!, previous.root);
  selectSpans(state, current, { spans: [isWider ? previous.root : span] });
}

/**
 * Call when the current run has received its explanation. Restores the selection if the view showed this trace before.
 * Otherwise resets the zoom and selects the first finding, unless the user or the host has already chosen an event.
 */
export function startSelection(state: StoreState, hidden: VisibilityController, current: CurrentStep): void {
  const { run } = state;
  if (run?.explanation === undefined) return;
  const { explanation } = run;
  const { trace } = explanation.summary;
  const isFollowing = run.info.executions?.isFollowing === true;
  // Late spans can add a worse finding, so a followed trace opens again whenever it grows.
  if (state.view.traceId === trace && !isFollowing) {
    const { focusSpan = Infinity } = state.view;
    if (focusSpan < explanation.spans.length) run.explanation = runToEnd(focusOn(explanation, focusSpan));
    if (run.explanation.focus !== undefined) hidden.refreshFocus();
    if (current.hasMoved) state.view = { ...state.view, selection: undefined };
    state.spanSelection = restore(run.explanation, state.view.selection);
    return state.notify('step');
  }
  state.view = {
    ...state.view,
    traceId: trace,
    focusSpan: undefined,
    selection: undefined,
    timeline: DEFAULT_VIEW.timeline,
    tree: DEFAULT_VIEW.tree,
  };
  if (current.hasMoved) return;
  selectSpans(state, current, { ...initialSelection(explanation), ...(isFollowing && { isAutomatic: true }) });
}

function savedOf({ finding, row, step, spans }: SpanSelection, span: number): SavedSelection {
  if (finding !== undefined) return { of: 'finding', index: finding };
  if (step !== undefined && step.repetition === undefined && spans.length > 1) return { of: 'group', index: span };
  return row === undefined ? { of: 'span', index: span } : { of: 'row', index: row };
}

function restore(explanation: Explanation, saved: SavedSelection | undefined): SpanSelection | undefined {
  if (saved === undefined) return undefined;
  const { of, index } = saved;
  if (of === 'finding') return index < explanation.findings.length ? findingSelection(explanation, index) : undefined;
  if (of === 'row') return index < timeRows(explanation).length ? rowSelection(explanation, index) : undefined;
  if (index >= explanation.spans.length) return undefined;
  return (of === 'group' ? groupSelection(explanation, index) : undefined) ?? { spans: [index] };
}

function groupSelection(explanation: Explanation, member: number): SpanSelection | undefined {
  const rows = treeRowsOf(explanation);
  const row = rows.parent[rows.rowOf[member]!] ?? -1;
  return rows.isGroup[row] === 1 ? stepSelection(rows, { row, phase: 'whole' }) : undefined;
}
