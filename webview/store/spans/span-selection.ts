/** The selected spans of a span trace. The selection is saved in the view state, and lasts until the next step. */
import { runToEnd } from '../../../src/base/job';
import { openingFinding, opensAsSequence } from '../../../src/trace/incident/opening';
import { focusOn, isInFocus } from '../../../src/trace/span-report/focus';
import type { Explanation } from '../../../src/trace/span-report/explanation';
import { findingSelection, initialSelection, rowSelection, timeRows } from '../../../src/trace/span-report/selection';
import type { SpanSelection } from '../../../src/trace/span-report/selection';
import { treeRowsOf } from '../../../src/trace/span-report/tree-rows';
import { stepSelection } from '../../../src/trace/story/span-steps';
import { incidentState, shownIncident, wantsIncident } from './shown-incident';
import { setFocus } from './span-focus';
import type { CurrentStep } from '../steps/current-step';
import type { Run } from '../store';
import type { StoreState } from '../store-state';
import { DEFAULT_VIEW } from '../view/view-state';
import type { SavedSelection } from '../view/view-state';
import type { VisibilityController } from '../visibility/hidden';

/** Goes to the event `at`. By default, that is the marked result of a finding's picture, or else the first span's start. */
export function selectSpans(state: StoreState, current: CurrentStep, selection: SpanSelection, at?: number): void {
  const spans = state.run?.explanation?.spans;
  const [span] = selection.spans;
  if (spans === undefined || span === undefined) return;
  if (at === undefined) chooseIncident(state, selection);
  // A span without events, such as one without times, leaves the step unchanged.
  const event = at ?? resultEvent(state, selection) ?? spans.firstEvent[span] ?? -1;
  const spanKey = state.run?.explanation?.keys?.spans[span];
  const saved = { ...savedOf(selection, span), ...(spanKey !== undefined && { spanKey }) };
  current.goTo(event < 0 ? state.step : event, { selection, saved });
}

/** A finding selects its picture, and a row of the time table the opening one. Any other selection keeps the picture. */
function chooseIncident(state: StoreState, { finding, row }: SpanSelection): void {
  if ((finding ?? row) === undefined) return;
  state.view = { ...state.view, incident: incidentState(state.run!.explanation!, finding, []) };
}

function resultEvent({ run, view }: StoreState, { finding }: SpanSelection): number | undefined {
  const isDrawn = finding !== undefined && wantsIncident(run, view);
  return isDrawn ? shownIncident(run!, view).incident.result?.event : undefined;
}

/** Selects the new root. A wider focus selects the previous root instead, so that the user keeps their place. */
export function explainFrom(state: StoreState, hidden: VisibilityController, current: CurrentStep, span: number): void {
  const previous = state.run?.explanation;
  if (previous === undefined || previous.together !== undefined || span === previous.root) return;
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
  if (run !== undefined && run.info.hasSpans !== true && run.info.authoredLines === undefined) leaveIncident(state);
  if (run?.explanation === undefined) return;
  const { explanation } = run;
  const { trace } = explanation.summary;
  switchTogetherView(state, explanation);
  if (explanation.together !== undefined) return startTogether(state, current, run, explanation);
  const isFollowing = run.info.executions?.isFollowing === true;
  // Late spans can add a worse finding, so a followed trace opens again whenever it grows.
  if (state.view.traceId === trace && !isFollowing) {
    const { focusSpan: savedFocus, focusKey } = state.view;
    const focusSpan = savedFocus === undefined ? undefined : spanWith(explanation, savedFocus, focusKey);
    if (focusSpan !== savedFocus) state.view = { ...state.view, focusSpan };
    if (focusSpan !== undefined) run.explanation = runToEnd(focusOn(explanation, focusSpan));
    if (run.explanation.focus !== undefined) hidden.refreshFocus();
    if (current.hasMoved) state.view = { ...state.view, selection: undefined };
    const restored = restore(run.explanation, state.view.selection);
    // Further spans can change the index of the marked finding.
    if (restored?.finding !== undefined && state.view.incident?.spans !== explanation.spans.length)
      chooseIncident(state, restored);
    state.spanSelection = restored;
    return state.notify('step');
  }
  state.view = {
    ...state.view,
    traceId: trace,
    focusSpan: undefined,
    selection: undefined,
    timeline: DEFAULT_VIEW.timeline,
    tree: DEFAULT_VIEW.tree,
    incident: undefined,
  };
  if (run.info.comparison === undefined) chooseOpeningTab(state, opensAsSequence(explanation));
  if (current.hasMoved) return;
  const marked = wantsIncident(run, state.view) ? openingFinding(explanation) : undefined;
  const first = marked === undefined ? initialSelection(explanation) : findingSelection(explanation, marked);
  selectSpans(state, current, { ...first, ...(isFollowing && { isAutomatic: true }) });
}

/** Other requests open at their result. The same requests keep their selection, such as after a reload. */
function startTogether(state: StoreState, current: CurrentStep, run: Run, explanation: Explanation): void {
  const { incident, selection } = state.view;
  const isSame = incident?.spans === explanation.spans.length && incident.root === explanation.root;
  const choice = isSame ? incident : incidentState(explanation, undefined, []);
  state.view = { ...state.view, traceId: explanation.summary.trace, incident: choice };
  // A selection that is no step would open the *Span* tab in place of the requests.
  const restored = isSame && !current.hasMoved ? restore(explanation, selection) : undefined;
  state.spanSelection = restored && { ...restored, isStep: true };
  if (restored !== undefined || current.hasMoved) return state.notify('step');
  const { result, steps } = shownIncident(run, state.view).incident;
  const step = steps.find(({ events }) => events[0] === result?.event) ?? steps[0];
  if (step !== undefined) selectSpans(state, current, { spans: [step.span], isStep: true }, step.events[0]);
}

/** *All traces* has no analysis, so it does not keep the view that an incident has opened. */
function leaveIncident(state: StoreState): void {
  if (!state.view.openedAsSequence || state.view.traceId === undefined) return;
  state.view = { ...state.view, traceId: undefined };
  chooseOpeningTab(state, false);
}

/** An incident opens as its sequence diagram, and any other trace as its timeline, until the user chooses a view. */
function chooseOpeningTab(state: StoreState, openedAsSequence: boolean): void {
  const { view } = state;
  const hasLeftTab = view.tab !== (view.openedAsSequence ? 'sequence' : 'diagram');
  if (view.isTabChosen === true || hasLeftTab || view.spanView !== 'auto' || view.axisChosen) {
    state.view = { ...view, isTabChosen: true };
    return;
  }
  if (openedAsSequence === view.openedAsSequence) return;
  state.view = { ...view, openedAsSequence, tab: openedAsSequence ? 'sequence' : 'diagram' };
  state.notify('view');
}

/** Several requests open as a sequence diagram, beside their overview. One request returns to its view and its span. */
function switchTogetherView(state: StoreState, { together, summary }: Explanation): void {
  const { view } = state;
  const { tab, tabBeforeTogether } = view;
  if ((together === undefined) === (tabBeforeTogether === undefined)) return;
  const sideTab = together === undefined && view.traceId === summary.trace ? 'span' : undefined;
  state.view =
    tabBeforeTogether === undefined
      ? { ...view, tab: 'sequence', tabBeforeTogether: tab, sideTab, tabOpen: false, focusSpan: undefined }
      : { ...view, tab: tabBeforeTogether, tabBeforeTogether: undefined, sideTab };
  state.notify('view');
}

function savedOf({ finding, row, step, spans }: SpanSelection, span: number): SavedSelection {
  if (finding !== undefined) return { of: 'finding', index: finding };
  if (step !== undefined && step.repetition === undefined && spans.length > 1) return { of: 'group', index: span };
  return row === undefined ? { of: 'span', index: span } : { of: 'row', index: row };
}

function restore(explanation: Explanation, saved: SavedSelection | undefined): SpanSelection | undefined {
  if (saved === undefined) return undefined;
  const { of, index, spanKey } = saved;
  const span = spanWith(explanation, index, spanKey);
  if (of === 'span' || of === 'group') {
    if (span === undefined) return undefined;
    return (of === 'group' ? groupSelection(explanation, span) : undefined) ?? { spans: [span] };
  }
  const { length } = of === 'finding' ? explanation.findings : timeRows(explanation);
  const select = of === 'finding' ? findingSelection : rowSelection;
  const same = index < length ? select(explanation, index) : undefined;
  if (spanKey === undefined || same?.spans[0] === span) return same;
  if (span === undefined) return undefined;
  // Further spans can change the order of the findings and of the rows.
  const moved = Array.from({ length }, (_, other) => select(explanation, other)).find(({ spans }) => spans[0] === span);
  return moved ?? { spans: [span] };
}

/** Returns the span that had an index, or undefined if it is gone. A saved state can lack the key. */
function spanWith({ spans, keys }: Explanation, index: number, key: number | undefined): number | undefined {
  const span = key === undefined || keys === undefined || keys.spans[index] === key ? index : keys.spans.indexOf(key);
  return span >= 0 && span < spans.length ? span : undefined;
}

function groupSelection(explanation: Explanation, member: number): SpanSelection | undefined {
  const rows = treeRowsOf(explanation);
  const row = rows.parent[rows.rowOf[member]!] ?? -1;
  return rows.isGroup[row] === 1 ? stepSelection(rows, { row, phase: 'whole' }) : undefined;
}
