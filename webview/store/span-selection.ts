/** The selected spans of a span trace. The selection is saved in the view state, and lasts until the next step. */
import type { Explanation } from '../../src/explain/result/explanation';
import { findingSelection, initialSelection, rowSelection } from '../../src/explain/result/selection';
import type { SpanSelection } from '../../src/explain/result/selection';
import type { CurrentStep } from './steps/current-step';
import type { StoreState } from './store-state';
import { DEFAULT_VIEW } from './view-state';
import type { SavedSelection } from './view-state';

export function selectSpans(state: StoreState, current: CurrentStep, selection: SpanSelection): void {
  const spans = state.run?.explanation?.spans;
  const [span] = selection.spans;
  if (spans === undefined || span === undefined) return;
  // A span without events, such as one without times, leaves the step unchanged.
  const event = spans.firstEvent[span] ?? -1;
  current.goTo(event < 0 ? state.step : event, { selection, saved: savedOf(selection, span) });
}

/**
 * Call when the current run has received its explanation. Restores the selection if the view showed this trace before.
 * Otherwise resets the zoom and selects the first finding, unless the user or the host has already chosen an event.
 */
export function startSelection(state: StoreState, current: CurrentStep): void {
  const explanation = state.run?.explanation;
  if (explanation === undefined) return;
  const { trace } = explanation.summary;
  if (state.view.traceId === trace) {
    if (current.hasMoved) state.view = { ...state.view, selection: undefined };
    state.spanSelection = restore(explanation, state.view.selection);
    return state.notify('step');
  }
  state.view = { ...state.view, traceId: trace, selection: undefined, timeline: DEFAULT_VIEW.timeline };
  if (!current.hasMoved) selectSpans(state, current, initialSelection(explanation));
}

function savedOf({ finding, row }: SpanSelection, span: number): SavedSelection {
  if (finding !== undefined) return { of: 'finding', index: finding };
  return row === undefined ? { of: 'span', index: span } : { of: 'row', index: row };
}

function restore(explanation: Explanation, saved: SavedSelection | undefined): SpanSelection | undefined {
  if (saved === undefined) return undefined;
  const { of, index } = saved;
  if (of === 'finding') return index < explanation.findings.length ? findingSelection(explanation, index) : undefined;
  if (of === 'row') return index < explanation.time.length ? rowSelection(explanation, index) : undefined;
  return index < explanation.spans.length ? { spans: [index] } : undefined;
}
